// A filter by month. It is a list, because Firefox and WebKit show <input type="month"> as a plain text box.
import {periodName, translate} from '../words/words';

import {textInAddress} from './address';
import {h} from './dom';
import {field} from './fields';

const monthsPerYear = 12;

/// Returns a month such as "2026-11" from the page's address. Throws UnreadableAddress for any other text.
export function monthInAddress(name: string): string|undefined {
  return textInAddress(name, /^[1-9]\d{3}-(0[1-9]|1[0-2])$/, 'address_month');
}

/// Returns the months from the date `last` back to the date `first`.
function monthsBetween(first: string, last: string): string[] {
  if (!first || !last) return [];
  const indexOf = (date: string) => Number(date.slice(0, 4)) * monthsPerYear + Number(date.slice(5, 7)) - 1;
  const monthAt = (index: number) =>
      `${Math.floor(index / monthsPerYear)}-${String(index % monthsPerYear + 1).padStart(2, '0')}`;
  return Array.from({length: indexOf(last) - indexOf(first) + 1}, (_, back) => monthAt(indexOf(last) - back));
}

/// Renders a list of the months between two dates, newest first. The month `chosen` is always among them.
export function monthField(label: string, name: string, first: string, last: string, chosen = ''): HTMLElement {
  const months = [...new Set([...monthsBetween(first, last), chosen])].filter(Boolean).sort().reverse();
  const options = months.map((month) => h('option', {value: month, selected: month === chosen}, periodName(month)));
  return field(label, h('select', {name}, h('option', {value: ''}, translate('library_all')), options));
}
