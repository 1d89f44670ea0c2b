// Certificate search, and the search box in the header. The node searches numbers, seals and companies. This module
// adds the countries and states that the text names in the user's language.
import {Ledger, Query, Refusal, Table} from '../api/ledger';
import {plainSigns} from '../formats/codes';
import {h} from '../ui/dom';
import {navigate} from '../ui/router';
import {translate, translateName} from '../words/words';

import {localizedNames} from './check';

/// A text with fewer letters than this matches only a whole name of a country or state.
const partLettersMin = 4;

/// Returns the URL of the certificate list with these conditions.
export function certificatesPage(query: Query = {}): string {
  const conditions = new URLSearchParams(query as Record<string, string>).toString();
  return `/certificates${conditions ? '?' : ''}${conditions}`;
}

/// Reduces a text to its letters and digits, in lower case and without accents, for comparison with other such keys.
export function searchKey(text: string): string {
  return plainSigns(text).normalize('NFKD').toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');
}

/// Returns the states of a certificate, each with its localised name.
export async function certificateStates(ledger: Ledger): Promise<[string, string][]> {
  const choices = (await ledger.schema()).messages['CertificateRecord']?.find(({json}) => json === 'state')?.choices;
  return (choices ?? [])
      .map((one) => String(Array.isArray(one) ? one[1] : one))
      .map((one) => [one, translateName(one)]);
}

/// Returns the codes whose name is `text`, or else those in whose name a word begins with `text`.
function codesNamed(text: string, names: [string, string][]): string {
  const key = searchKey(text);
  const begins = (name: string) =>
      name.split(/[\s-]+/).some((_, at, words) => searchKey(words.slice(at).join('')).startsWith(key));
  const same = names.filter(([, name]) => searchKey(name) === key);
  const found = same.length > 0 || key.length < partLettersMin ? same : names.filter(([, name]) => begins(name));
  return found.map(([code]) => code).join(',');
}

/// Returns the certificates that match `text`: exact matches first, then the newest. Throws Refusal.
export async function searchCertificates(ledger: Ledger, text: string): Promise<Table> {
  const [countries, states] = await Promise.all([localizedNames(ledger), certificateStates(ledger)]);
  const named = Object.entries({or_country: codesNamed(text, [...countries]), or_state: codesNamed(text, states)})
                    .filter(([, codes]) => codes);
  try {
    return await ledger.fullTable('search', {text, ...Object.fromEntries(named)});
  } catch (error) {
    // The local console may relay to a node of an older release, which accepts only the text.
    if (named.length === 0 || !(error instanceof Refusal) || error.reason !== 'BAD_REQUEST') throw error;
    return ledger.fullTable('search', {text});
  }
}

/// Opens the only certificate that matches, or the only one that has exactly this number or seal. Otherwise opens the
/// list, which also explains a failed search.
async function find(ledger: Ledger, text: string): Promise<void> {
  const {rows} = await searchCertificates(ledger, text).catch(() => ({rows: []}));
  const exact = rows.filter((row) => row['is_exact'] && ['number', 'seal'].includes(String(row['found_by'])));
  const [only, ...others] = exact.length > 0 ? exact : rows;
  navigate(only && others.length === 0 ? `/certificate/${only['number']}` : certificatesPage({text}));
}

export function searchBox(ledger: Ledger): HTMLElement {
  const input =
      h('input', {type: 'search', name: 'text', 'aria-label': translate('find'), placeholder: translate('find_what')});
  const submit = (event: Event) => {
    event.preventDefault();
    const text = input.value.trim();
    if (text)
      void find(ledger, text);
    else
      navigate(certificatesPage());
  };
  return h('form', {role: 'search', submit}, input);
}
