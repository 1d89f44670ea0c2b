// The work queue's text filter. The browser decides which tasks match. For the other pages of a long list, the node
// first selects the duties that may match.
import {Ledger} from '../api/ledger';
import {isOwnOfficer} from '../api/office';
import {searchKey} from '../formats/codes';
import {countryCodes} from '../formats/countries';
import {territoryName} from '../records/origins';

import {LongQueue} from './duties';
import {Names, Task, textsOfKind} from './tasks';

export type FilterNames = Pick<Names, 'countries'|'companies'>;

/// Limits for the conditions in one URL. The words beyond them are compared only in the browser.
const wordsMax = 5;
const codesPerWordMax = 50;

const wordsOf = (filter: string) => filter.split(/\s+/).map(searchKey).filter(Boolean);

/// Returns the tasks in which each word of the filter occurs.
export function tasksMatching(tasks: Task[], filter: string): Task[] {
  const words = wordsOf(filter);
  return tasks.filter(({subject, what, country, company, seals, details = []}) => {
    const texts = [subject, what, country, company, seals, ...details].map((text) => searchKey(text ?? ''));
    return words.every((word) => texts.some((text) => text.includes(word)));
  });
}

/// Returns conditions `text` of the view `work_queue` that select at least those tasks. The tables have neither the
/// names of companies nor localised names, so the conditions list their codes.
export function textConditions(
    ledger: Ledger, {counts}: LongQueue, {countries, companies}: FilterNames, filter: string): string[] {
  const territories = [...new Set([...countries.keys(), ...countryCodes()])];
  const kinds = counts.map(({duty_id: id}) => String(id));
  // A word without a digit may be a company's name, so only the office's own node gets it.
  const words = wordsOf(filter).filter((word) => isOwnOfficer(ledger) || /\d/.test(word));
  return words.slice(0, wordsMax).flatMap((word) => {
    const matches = (name: string) => searchKey(name).includes(word);
    const codes = [
      ...companies.tradersNamed(matches), ...territories.filter((code) => matches(territoryName(code, countries))),
      ...kinds.filter((kind) => textsOfKind(kind).some(matches))
    ];
    return codes.length > codesPerWordMax ? [] : [[word, ...codes].join(',')];
  });
}
