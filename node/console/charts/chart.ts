// Bar charts. Each chart is an HTML table that shows the number next to its bar.
import {Child, h, svg} from '../ui/dom';
import {capitalized, count} from '../words/words';

/// A bar's label and value.
export type Figure = [Child, number];

/// Renders a bar chart. The parameter `of` is the heading of the label column, and `unit` is the heading of the value
/// column.
export function bars(of: string, unit: string, figures: Figure[]): HTMLElement {
  const highest = Math.max(1, ...figures.map(([, value]) => value));
  return h(
      'table', {class: 'bars'},
      h('thead', {},
        h('tr', {}, h('th', {scope: 'col'}, capitalized(of)), h('td'),
          h('th', {scope: 'col', class: 'n'}, capitalized(unit)))),
      h('tbody', {},
        figures.map(
            ([name, value]) =>
                h('tr', {}, h('th', {scope: 'row'}, name),
                  h('td', {},
                    svg('svg', {'aria-hidden': 'true'},
                        svg('rect', {width: `${Math.max(0, value) / highest * 100}%`, height: '100%'}))),
                  h('td', {class: 'n'}, count(Math.round(value)))))));
}
