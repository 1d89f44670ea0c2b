// The name of the officer who signs printed documents by hand. The browser stores it per key, and prints it below the
// signature line.
import {Ledger, Row} from '../api/ledger';
import {h} from '../ui/dom';
import {field} from '../ui/fields';
import {translate} from '../words/words';

const storageKeyOf = ({key}: Ledger) => `kimberlite-officer ${key?.publicKey}`;

/// Returns the officer's name for the signed-in key, or an empty string if none is stored.
export function officerName(ledger: Ledger): string {
  return localStorage.getItem(storageKeyOf(ledger)) ?? '';
}

/// Returns true if the signed-in key is a root or office key of `party`. An officer's name is printed only on that
/// party's documents.
export function signsFor({key}: Ledger, party: Row[string]): boolean {
  return key !== undefined && key.party === party && ['root', 'body'].includes(key.kind);
}

/// Renders the input for the officer's name. Each change is stored and shown in the given documents at once.
export function officerField(ledger: Ledger, ...papers: HTMLElement[]): HTMLElement {
  const show = () => {
    localStorage.setItem(storageKeyOf(ledger), input.value.trim());
    for (const place of papers.flatMap((paper) => [...paper.querySelectorAll('.officer')]))
      place.textContent = input.value.trim();
  };
  const input = h('input', {name: 'officer', size: 32, autocomplete: 'name', value: officerName(ledger), input: show});
  return h('div', {class: 'noprint'}, field(translate('officer'), input));
}
