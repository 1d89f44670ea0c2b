// The selection of a participant and a year, which the pages Statistics, Indicators and Reviews keep in their URL.
import {Selected, withQuery} from '../api/ledger';
import {choiceInAddress, textInAddress} from '../ui/address';
import {h} from '../ui/dom';
import {field} from '../ui/fields';
import {redraw} from '../ui/router';
import {language, translate} from '../words/words';

import {labelOf} from './cells';
import {Context} from './context';

type Option = [value: string, text: string];

function selectionIn(parameters: [string, string][]): Selected {
  return Object.fromEntries(parameters.filter(([name, value]) => ['participant', 'year'].includes(name) && value));
}

/// Returns the participant and year in the URL, as table conditions.
export function currentSelection(): Selected {
  return selectionIn([...new URLSearchParams(location.search)]);
}

/// Returns the selection in words, such as "India · 2007".
export function selectionName({nameOf}: Context, {participant, year}: Selected): string {
  return [
    participant ? nameOf(String(participant)) : translate('all_participants'), year ?? translate('all_years')
  ].join(' · ');
}

/// Returns the years in which the ledger has trade, newest first.
export async function tradeYears({ledger}: Context): Promise<string[]> {
  return (await ledger.query('flows', {sums: 'year', order: '-year'})).map(({year}) => String(year));
}

function selector(name: keyof Selected, options: Option[]): HTMLElement {
  const chosen = String(currentSelection()[name] ?? '');
  const option = ([value, text]: Option) => h('option', {value, selected: value === chosen}, text);
  return field(labelOf(name), h('select', {id: name, name}, options.map(option)));
}

/// Renders the selectors; without `years`, only that of the participant. A change calls only `draw`, so that the
/// keyboard focus is kept. Throws UnreadableAddress if the URL's participant or year is invalid.
export function selectionForm(
    {participants, nameOf}: Context, years: string[]|undefined, draw: () => Promise<void>): HTMLElement {
  choiceInAddress('participant', participants.map(({code}) => String(code)));
  textInAddress('year', /^\d{4}$/, 'address_year');
  const names = participants.map(({code}): Option => [String(code), nameOf(String(code))])
                    .sort(([, one], [, other]) => one.localeCompare(other, language));
  // The year in the URL may have figures only on another tab.
  const yearOptions =
      [...new Set([...years ?? [], String(currentSelection()['year'] ?? '')])].filter(Boolean).sort().reverse().map(
          (year): Option => [year, year]);
  const change = () => {
    const chosen = [...new FormData(form)].map(([name, value]): [string, string] => [name, String(value)]);
    const list = new URLSearchParams(location.search).get('list');
    history.pushState(null, '', withQuery(location.pathname, {...list ? {list} : {}, ...selectionIn(chosen)}));
    draw().catch(redraw);
  };
  const form: HTMLFormElement =
      h('form', {class: 'row selection noprint', change},
        selector('participant', [['', translate('all_participants')], ...names]),
        years && selector('year', [['', translate('all_years')], ...yearOptions]));
  return form;
}
