// The building blocks of a page: its heading, cards, lists of facts, tabs, menus and empty states.
import {count, TextKey, translate} from '../words/words';

import {Child, h} from './dom';
import {icon} from './icons';

/// Renders a page's only <h1>, which also becomes the title of the browser's tab. Only one of the `actions` may have
/// the class "primary".
export function pageHead(
    title: string, {lead, status, actions}: {lead?: Child, status?: Child, actions?: Child} = {}): HTMLElement {
  return h(
      'div', {class: 'head row'},
      h('div', {}, h('div', {class: 'row'}, h('h1', {tabindex: -1}, title), status), lead ? h('p', {}, lead) : null),
      actions ? h('div', {class: 'row end acts noprint'}, actions) : null);
}

export function backLink(address: string, text: string): HTMLElement {
  return h('p', {class: 'noprint'}, h('a', {href: address}, icon('back'), text));
}

/// Renders a card with a heading. `aside` appears at the end of the heading's line. Tables, lists and alerts fill the
/// card's width; wrap other content in padded(). `style` is a further class.
export function card(title: Child, content: Child, aside?: Child, style = ''): HTMLElement {
  return h(
      'section', {class: `card ${style}`.trim()},
      h('header', {class: 'row'}, h('h2', {}, title), aside ? h('div', {class: 'end row noprint'}, aside) : null),
      content);
}

export function padded(...content: Child[]): HTMLElement {
  return h('div', {class: 'pad stack'}, content);
}

/// Renders pairs of a label and a value. Pairs without a value are omitted.
export function facts(pairs: [string, Child][]): HTMLElement {
  const given = pairs.filter(([, value]) => value !== null && value !== undefined && value !== '');
  return h(
      'dl', {class: 'pad facts'}, given.map(([label, value]) => h('div', {}, h('dt', {}, label), h('dd', {}, value))));
}

/// Renders one headline figure of a <dl> with the class "stats".
export function figure(label: TextKey, value: Child, note?: Child): HTMLElement {
  return h('div', {}, h('dt', {}, translate(label)), h('dd', {}, value, note ? h('small', {}, note) : null));
}

/// Renders a number beside a heading, tab or link. An urgent count is red. Null is a number that could not be loaded.
export function countBadge(counted: number|null, isUrgent = false): HTMLElement {
  if (counted === null) return h('span', {class: 'count', title: translate('load_failed')}, '?');
  return h('span', {class: isUrgent && counted > 0 ? 'count blocked' : 'count'}, count(counted));
}

export interface Tab {
  address: string;
  text: string;
  isCurrent: boolean;
  count?: number|null;
  isUrgent?: boolean;
}

/// Renders links to the lists of one card. `label` names the group for screen readers.
export function tabs(label: string, all: Tab[]): HTMLElement {
  const tab = ({address, text, isCurrent, count: counted, isUrgent}: Tab) =>
      h('a', {href: address, 'aria-current': isCurrent && 'true'}, text,
        counted === undefined ? null : [' ', countBadge(counted, isUrgent)]);
  return h('nav', {class: 'tabs', 'aria-label': label}, all.map(tab));
}

/// Renders a button that opens a list of links and buttons, or null if the list is empty. The items in `apart` come
/// last, below their own heading.
export function menu(
    label: string, items: Child[], apart?: {heading: string, items: Child[]}, style = 'btn'): HTMLElement|null {
  const [first, last] = [items.filter(Boolean), apart?.items.filter(Boolean) ?? []];
  if (first.length + last.length === 0) return null;
  const close = () => element.open = false;
  const element: HTMLDetailsElement =
      h('details', {class: 'menu', keydown: (event) => (event as KeyboardEvent).key === 'Escape' && close()},
        h('summary', {class: style}, label, icon('down')),
        h('ul', {class: 'card', click: close}, first.map((item) => h('li', {}, item)),
          last.length > 0 ? h('li', {class: 'apart'}, h('small', {}, apart?.heading)) : null,
          last.map((item) => h('li', {class: 'destructive'}, item))));
  return element;
}

/// Replaces an empty table or list. `text` says what is empty, and `next` is a link or a hint on what to do.
export function emptyState(text: string, next?: Child): HTMLElement {
  return h('p', {class: 'pad empty'}, text, next ? [' ', next] : null);
}
