// The search box in the header, and links to the certificate list.
import {Ledger, Query} from '../api/ledger';
import {plainSigns} from '../formats/codes';
import {h} from '../ui/dom';
import {navigate} from '../ui/router';
import {translate} from '../words/words';

/// Returns the URL of the certificate list with these conditions.
export function certificatesPage(query: Query = {}): string {
  const conditions = new URLSearchParams(query as Record<string, string>).toString();
  return `/certificates${conditions ? '?' : ''}${conditions}`;
}

/// Reduces a text to its letters and digits, in lower case and without accents, for comparison with other such keys.
export function searchKey(text: string): string {
  return plainSigns(text).normalize('NFKD').toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');
}

/// Opens the only certificate that matches, or the only one that has exactly this number or seal. Otherwise opens the
/// list, which also explains a failed search.
async function find(ledger: Ledger, text: string): Promise<void> {
  // Exact matches come first, so two rows are enough to tell whether there is only one.
  const rows = await ledger.query('search', {text, limit: 2}).catch(() => []);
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
