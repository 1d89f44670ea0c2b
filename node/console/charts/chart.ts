// Bar charts. Each chart is an HTML table that shows the number next to its bar.
import {Child, h, link, svg} from '../ui/dom';
import {capitalized, count, translate} from '../words/words';

export interface Bar {
  label: Child;
  value: number|undefined;  ///< undefined if the figure was not reported
  records?: string;         ///< the address of the records behind the value
}

/// Number of the largest bars that largestBars() keeps apart.
const separateBarsMax = 12;

/// Returns the largest bars in descending order, and one more for the sum of all others. Omits bars without a length.
export function largestBars(all: Bar[]): Bar[] {
  const sorted = all.filter(({value}) => value).sort((one, other) => Number(other.value) - Number(one.value));
  if (sorted.length <= separateBarsMax + 1) return sorted;
  const others = sorted.splice(separateBarsMax);
  const value = others.reduce((sum, bar) => sum + Number(bar.value), 0);
  return [...sorted, {label: translate('figures_others', {count: others.length}), value}];
}

/// Renders what takes the place of a missing figure.
export function notReported(): HTMLElement {
  return h('span', {class: 'soft'}, translate('not_reported'));
}

function valueCell({value, records}: Bar): Child {
  if (value === undefined) return notReported();
  const text = count(Math.round(value));
  return records ? link(records, text) : text;
}

/// Renders a bar chart. The parameter `of` is the heading of the label column, and `unit` is the heading of the value
/// column.
export function bars(of: string, unit: string, all: Bar[]): HTMLElement {
  const highest = Math.max(1, ...all.map(({value = 0}) => value));
  const shape = ({value = 0}: Bar) => svg(
      'svg', {'aria-hidden': 'true'}, svg('rect', {width: `${Math.max(0, value) / highest * 100}%`, height: '100%'}));
  const row = (bar: Bar) =>
      h('tr', {}, h('th', {scope: 'row'}, bar.label), h('td', {}, shape(bar)), h('td', {class: 'n'}, valueCell(bar)));
  const heading =
      h('tr', {}, h('th', {scope: 'col'}, capitalized(of)), h('td'),
        h('th', {scope: 'col', class: 'n'}, capitalized(unit)));
  return h('table', {class: 'bars'}, h('thead', {}, heading), h('tbody', {}, all.map(row)));
}
