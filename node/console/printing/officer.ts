// The name of the officer who signs printed documents by hand. If the node has no name for the key, the officer
// types one, and the browser stores it.
import {Cell, Ledger} from '../api/ledger';
import {optional} from '../api/optional_data';
import {ownName} from '../api/person_names';
import {h} from '../ui/dom';
import {field} from '../ui/fields';
import {translate} from '../words/words';

const storageKeyOf = ({key}: Ledger) => `kimberlite-officer ${key?.publicKey}`;

const typedName = (ledger: Ledger) => localStorage.getItem(storageKeyOf(ledger)) ?? '';

/// Returns the name of the signed-in officer, or an empty string if it is unknown.
export async function officerName(ledger: Ledger): Promise<string> {
  return await optional(ownName(ledger), '') || typedName(ledger);
}

/// Returns true if the signed-in key is a root or office key of `party`. An officer's name is printed only on that
/// party's documents.
export function signsFor({key}: Ledger, party: Cell): boolean {
  return key !== undefined && key.party === party && ['root', 'body'].includes(key.kind);
}

/// Renders the input for the officer's name, or null if the node has the name. Each change is stored and shown in the
/// given documents at once.
export async function officerField(ledger: Ledger, ...papers: HTMLElement[]): Promise<HTMLElement|null> {
  if (await optional(ownName(ledger), '')) return null;
  const show = () => {
    localStorage.setItem(storageKeyOf(ledger), input.value.trim());
    for (const place of papers.flatMap((paper) => [...paper.querySelectorAll('.officer')]))
      place.textContent = input.value.trim();
  };
  const input = h('input', {name: 'officer', size: 32, autocomplete: 'name', value: typedName(ledger), input: show});
  return h('div', {class: 'noprint'}, field(translate('officer'), input));
}
