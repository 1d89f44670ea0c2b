// The selection of a participant and a year, which the pages Statistics and Indicators keep in their URL.
import {Query} from '../api/ledger';
import {h} from '../ui/dom';
import {field} from '../ui/fields';
import {redraw} from '../ui/router';
import {language, translate} from '../words/words';

import {labelOf} from './cells';
import {Context} from './context';

type Option = [value: string, text: string];

function selectionIn(parameters: [string, string][]): Query {
  return Object.fromEntries(parameters.filter(([name, value]) => ['participant', 'year'].includes(name) && value));
}

/// Returns the participant and year in the URL, as table conditions.
export function currentSelection(): Query {
  return selectionIn([...new URLSearchParams(location.search)]);
}

/// Returns the address of the page at `path` with this selection.
export function withSelection(path: string, selection: Query): string {
  const conditions = new URLSearchParams(Object.entries(selection).map(([name, value]) => [name, String(value)]));
  return `${path}${conditions.toString() ? '?' : ''}${conditions}`;
}

/// Returns the years in which the ledger has trade, newest first.
export async function tradeYears({ledger}: Context): Promise<string[]> {
  return (await ledger.query('flows', {sums: 'year', order: '-year'})).map(({year}) => String(year));
}

function selector(name: string, options: Option[]): HTMLElement {
  const chosen = String(currentSelection()[name] ?? '');
  const option = ([value, text]: Option) => h('option', {value, selected: value === chosen}, text);
  return field(labelOf(name), h('select', {id: name, name}, options.map(option)));
}

/// Renders the selectors. A change calls only `draw`, so that the keyboard focus is kept.
export function selectionForm(
    {participants, nameOf}: Context, years: string[], draw: () => Promise<void>): HTMLElement {
  const names = participants.map(({code}): Option => [String(code), nameOf(String(code))])
                    .sort(([, one], [, other]) => one.localeCompare(other, language));
  const change = () => {
    const chosen = [...new FormData(form)].map(([name, value]): [string, string] => [name, String(value)]);
    history.pushState(null, '', withSelection(location.pathname, selectionIn(chosen)));
    draw().catch(redraw);
  };
  const form: HTMLFormElement =
      h('form', {class: 'row selection noprint', change},
        selector('participant', [['', translate('all_participants')], ...names]),
        selector('year', [['', translate('all_years')], ...years.map((year): Option => [year, year])]));
  return form;
}
