// Icons. Each is decoration beside a text, so screen readers skip it.
import {svg} from './dom';

/// The icons of the public page. Each path is drawn with strokes on a grid of 16 by 16.
const publicPaths = {
  attention: 'M8 3.8v5M8 12v.1',
  check: 'm3.5 8.5 3 3 6-7',
  clock: 'M8 2a6 6 0 1 0 .01 0ZM8 5v3.2l2 1.3',
  info: 'M8 2a6 6 0 1 0 .01 0ZM8 7.5V11M8 5v.1',
  logo: 'M8 .8 14.3 4.4v7.2L8 15.2 1.7 11.6V4.4ZM8 .8l6.3 10.8H1.7Z',
  menu: 'M2 4h12M2 8h12M2 12h12',
  stop: 'M5.4 1.8h5.2l3.6 3.6v5.2l-3.6 3.6H5.4l-3.6-3.6V5.4ZM5.3 8h5.4',
  warn: 'M8 2 14.5 13.5h-13ZM8 6.5v3M8 11.5v.1',
};
const otherPaths = {
  back: 'M13.5 8h-11M6.5 4l-4 4 4 4',
  down: 'm4 6 4 4 4-4',
  download: 'M8 2v8M4.5 7 8 10.5 11.5 7M2.5 13.5h11',
  file: 'M3.5 1.8h5.7l3.3 3.3v9.1h-9ZM9 2v3.3h3.3',
  forward: 'M2.5 8h11M9.5 4l4 4-4 4',
  lock: 'M3.5 7h9v7h-9ZM5.5 7V4.5a2.5 2.5 0 0 1 5 0V7',
  pen: 'M3 13l.7-3L11 2.7 13.3 5 6 12.3Z',
  plus: 'M8 3v10M3 8h10',
  shield: 'M8 1.5 13.5 3.5v4c0 3.5-2.3 5.8-5.5 7-3.2-1.2-5.5-3.5-5.5-7v-4ZM5.7 8l1.7 1.7 3-3.4',
};
export type IconName = keyof typeof publicPaths|keyof typeof otherPaths;

let paths: Partial<Record<IconName, string>> = publicPaths;
/// Installs all icons. By default only those of the public page are available, so that its bundle stays small.
export function useAllIcons(): void {
  paths = {...publicPaths, ...otherPaths};
}

export function icon(name: IconName): SVGElement {
  return svg('svg', {class: `i i-${name}`, viewBox: '0 0 16 16', 'aria-hidden': 'true'}, svg('path', {d: paths[name]}));
}
