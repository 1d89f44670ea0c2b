// Turns the URL of the certificate list into a query of the view `parcels`. The node searches numbers, seals and
// companies. This module resolves the names of countries and states in the user's language.
import {Ledger, Query, Sum} from '../api/ledger';
import {searchKey} from '../formats/codes';
import {monthInAddress} from '../ui/month_field';

/// The node's limit on the certificates of each kind of match (kSearchCandidatesMax in node/tables/search.h).
export const matchesMax = 20_000;
/// A text with fewer letters than this matches only a whole name.
const partLettersMin = 4;

/// Codes with their localised names, by the condition that takes such a code.
export type NamedCodes = Record<'party'|'state', Map<string, string>>;

export interface Selection {
  query: Query<'parcels'>;
  totals: Sum<'parcels'>;  ///< `rows`, `weight_centicarats` and, unless some value is unknown, `value_cents`
  meaning?: string;        ///< the country or state that the search text was taken for
}

/// Returns the conditions for the first and last day of a month such as "2026-12", or none without a month.
function issuedIn(month: string|undefined): Query<'parcels'> {
  if (!month) return {};
  const last = new Date(`${month}-01T00:00:00Z`);
  last.setUTCMonth(last.getUTCMonth() + 1, 0);
  return {'issue_date.from': `${month}-01`, 'issue_date.to': last.toISOString().slice(0, 10)};
}

/// Returns the first and last date of issue of all certificates, or empty texts if there are none. Throws Refusal.
export async function issueDates(ledger: Ledger): Promise<[first: string, last: string]> {
  const dateAt = async (direction: ''|'-') => {
    const [row] = await ledger.query('parcels', {order: `${direction}issue_date`, limit: 1});
    return String(row?.['issue_date'] ?? '');
  };
  return Promise.all([dateAt(''), dateAt('-')]);
}

/// Returns the query for the list's conditions, and its totals. Besides the columns of `parcels`, the conditions may be
/// `text` and `month`. A whole name of a country or state takes precedence over the node's search, and the beginning of
/// a word in such a name counts only if that search finds nothing. Throws Refusal or UnreadableAddress.
export async function selectCertificates(
    ledger: Ledger, conditions: Record<string, string>, order: Query<'parcels'>,
    names: NamedCodes): Promise<Selection> {
  const {text: typed = '', month: _, ...others} = conditions;
  const [text, key] = [typed.trim(), searchKey(typed)];
  const filters = {...others, ...issuedIn(monthInAddress('month'))};
  const select = async(more: Query<'parcels'>): Promise<Selection> => ({
    query: {...filters, ...more, order: '-issued', ...order},
    totals: await ledger.sums('parcels', {...filters, ...more})
  });
  const selectNamed = async (matches: (name: string) => boolean) => {
    const named = Object.entries(names).flatMap(
        ([condition, codes]) => [...codes].map(([code, meaning]) => ({condition, code, meaning})));
    const found = named.find(({condition, meaning}) => !(condition in filters) && matches(meaning));
    return found && {...await select({[found.condition]: found.code}), meaning: found.meaning};
  };
  const hasWord = (name: string) => key.length >= partLettersMin &&
      name.split(/[\s-]+/).some((_, at, words) => searchKey(words.slice(at).join('')).startsWith(key));
  if (!text) return select({});
  const found = await selectNamed((name) => searchKey(name) === key) ?? await select({text});
  return found.meaning || found.totals['rows'] ? found : await selectNamed(hasWord) ?? found;
}
