// Shows calculated weights as figures and as bar charts, always with their allocated and their uncertain part.
import {Child, h, svg} from '../ui/dom';
import {amount, carats, TextKey, translate} from '../words/words';

/// All amounts are in hundredths of a carat.
export interface Weight {
  counted: number;
  allocated: number;  ///< the part of `counted` that rests on an allocation
  possible: number;   ///< in addition to `counted`: undivided groups of origins that include the sought one
}

export function sumOf<R>(rows: R[], column: keyof R): number {
  return rows.reduce((sum, row) => sum + Number(row[column] ?? 0), 0);
}

/// Returns the rows for each value of a column, in the order of their first appearance.
export function groupedBy<R>(rows: R[], column: keyof R): [string, R[]][] {
  const groups = new Map<string, R[]>();
  for (const row of rows) {
    const value = String(row[column] ?? '');
    if (!groups.has(value)) groups.set(value, []);
    groups.get(value)?.push(row);
  }
  return [...groups];
}

function qualifications({allocated = 0, possible = 0}: Partial<Weight>): Child {
  const note = (text: TextKey, part: number) =>
      part > 0 ? h('small', {class: 'figure-note'}, translate(text, {weight: carats(part)})) : null;
  return [note('flows_allocated_part', allocated), note('flows_possible_part', possible)];
}

/// Renders a weight for a table's cell, without its unit.
export function weightCell(weight: Partial<Weight>): Child {
  return [amount(weight.counted), qualifications(weight)];
}

/// Renders one entry of a `dl.stats`.
export function figure(label: TextKey, ...value: Child[]): HTMLElement {
  return h('div', {}, h('dt', {}, translate(label)), h('dd', {}, value));
}

export function weightFigure(label: TextKey, weight: Partial<Weight>, note?: Child): HTMLElement {
  return figure(label, carats(weight.counted), qualifications(weight), note);
}

export interface WeightBar {
  label: Child;
  weight: Weight;
  beside?: Child;  ///< a second figure, which has no bar
}

export const largestFirst = (one: WeightBar, other: WeightBar) =>
    other.weight.counted - one.weight.counted || other.weight.possible - one.weight.possible;

/// The parts of a bar differ in pattern, so that they need no colour. A dashed line draws the stripes.
function shape({counted, allocated, possible}: Weight, highest: number): SVGElement {
  const at = (weight: number) => `${100 * weight / highest}%`;
  const part = (style: string, from: number, length: number) =>
      length > 0 ? svg('rect', {class: style, x: at(from), width: at(length), height: '100%'}) : null;
  const tracked = counted - allocated;
  return svg(
      'svg', {class: 'weight-bar', 'aria-hidden': 'true'}, part('tracked', 0, tracked),
      part('allocated', tracked, allocated), svg('line', {x1: at(tracked), x2: at(counted), y1: '50%', y2: '50%'}),
      part('possible', counted, possible));
}

function legend(bars: WeightBar[]): Child {
  const entry = (part: keyof Weight, text: TextKey, sample: Weight) =>
      bars.some(({weight}) => weight[part] > 0) ? [h('li', {}, shape(sample, 1), translate(text))] : [];
  const entries = [
    ...entry('allocated', 'reach_allocated', {counted: 1, allocated: 1, possible: 0}),
    ...entry('possible', 'flows_undivided', {counted: 0, allocated: 0, possible: 1})
  ];
  return entries.length > 0 ? h('ul', {class: 'pad row weight-legend'}, entries) : null;
}

/// Renders a bar chart as a table, in which each bar has its figures in words. `headings` names the labels, the weights
/// and, optionally, the second figures.
export function weightChart([labels, ...figures]: string[], bars: WeightBar[]): Child {
  const highest = Math.max(1, ...bars.map(({weight}) => weight.counted + weight.possible));
  const row = ({label, weight, beside}: WeightBar) =>
      h('tr', {}, h('th', {scope: 'row'}, h('div', {}, h('div', {}, label), shape(weight, highest))),
        h('td', {class: 'n'}, weightCell(weight)), beside ? h('td', {class: 'n'}, beside) : null);
  const heading =
      h('tr', {}, h('th', {scope: 'col'}, labels), figures.map((text) => h('th', {scope: 'col', class: 'n'}, text)));
  return [h('table', {class: 'weights'}, h('thead', {}, heading), h('tbody', {}, bars.map(row))), legend(bars)];
}
