// Marks a published total in dollars as proven, reported or held back.
import {Child, h} from '../parts/dom';
import {translate} from '../words/words';

/// "partial" is a proven total that lacks some values.
const statuses = ['proven', 'reported', 'held_back', 'partial'] as const;
export type Status = typeof statuses[number];

export function asStatus(value: unknown): Status|undefined {
  return statuses.find((status) => status === value);
}

export function statusBadge(status: Status): HTMLElement {
  return h('span', {class: `badge ${status}`}, translate(`total_${status}`));
}

/// Renders one line of explanation for each status that occurs in `used`.
export function statusLegend(used: unknown[]): Child {
  return statuses.filter((status) => used.includes(status))
      .map((status) => h('p', {class: 'help'}, translate(`total_${status}_text`)));
}
