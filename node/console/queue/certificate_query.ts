// Loads one page of the certificate list, with the totals of all its pages. The node filters, sorts and adds up the
// view `parcels`. It cannot do so for a search, whose results are few enough for the browser.
import {Ledger, Query, Row, Table} from '../api/ledger';
import {searchCertificates} from '../parts/search';

import {PagedQuery} from './paging';

/// The node returns at most this many certificates for each kind of match (node/tables/search.h).
export const matchesMax = 500;

export interface CertificatePage {
  rows: Row[];
  totals: Row;            ///< `rows`, `weight_centicarats` and, unless some value is unknown, `value_cents`
  isCutShort: boolean;    ///< true if a search has more matches than the node returns
  all(): Promise<Table>;  ///< loads the rows of all pages
}

/// Returns the conditions for the first and last day of a month such as "2026-12", or none for any other text.
function issuedIn(month: string): Record<string, string> {
  const last = new Date(`${month}-01T00:00:00Z`);
  if (Number.isNaN(last.getTime())) return {};
  last.setUTCMonth(last.getUTCMonth() + 1, 0);
  return {'issued.from': `${month}-01`, 'issued.to': last.toISOString().slice(0, 10)};
}

/// Applies a condition as the node does. A date as the end of a range includes the whole day.
function meets(row: Row, name: string, wanted: string): boolean {
  const [column = '', end] = name.split('.');
  const value = row[column];
  if (value === undefined) return false;
  if (!end) return String(value) === wanted;
  const [own, bound] = typeof value === 'number' ? [value, Number(wanted)] : [value.slice(0, wanted.length), wanted];
  return end === 'from' ? own >= bound : own <= bound;
}

function sortedBy(rows: Row[], order: string): Row[] {
  const [column, direction] = order.startsWith('-') ? [order.slice(1), -1] : [order, 1];
  const compare = ({[column]: one = ''}: Row, {[column]: other = ''}: Row) => one < other ? -1 : Number(one > other);
  return [...rows].sort((one, other) => direction * compare(one, other));
}

function totalsOf(rows: Row[]): Row {
  const sum = (column: string) => rows.some((row) => row[column] === undefined) ?
      undefined :
      rows.reduce((all, row) => all + Number(row[column]), 0);
  return {rows: rows.length, weight_centicarats: sum('weight_centicarats'), value_cents: sum('value_cents')};
}

async function searched(
    ledger: Ledger, text: string, filters: Record<string, string>, query: PagedQuery): Promise<CertificatePage> {
  const found = await searchCertificates(ledger, text);
  const matching =
      found.rows.filter((row) => Object.entries(filters).every(([name, value]) => meets(row, name, value)));
  const rows = sortedBy(matching, String(query.order['order'] ?? ''));
  const columns = found.columns.filter((column) => !['found_by', 'is_exact'].includes(column));
  return {
    rows: rows.slice(query.offset, query.offset + query.limit),
    totals: totalsOf(rows),
    isCutShort: found.rows.length >= matchesMax,
    all: async () => ({columns, rows, more: false})
  };
}

/// Loads the page that `query` selects. Besides the columns of `parcels`, its conditions may be `text` and `month`.
/// Throws Refusal.
export async function loadCertificatePage(ledger: Ledger, query: PagedQuery): Promise<CertificatePage> {
  const {text = '', month = '', ...others} = query.conditions;
  const filters = {...others, ...issuedIn(month)};
  if (text.trim()) return searched(ledger, text.trim(), filters, query);
  const sorted: Query = {...filters, order: '-issued', ...query.order};
  const [{rows}, totals] = await Promise.all([
    ledger.table('parcels', {...sorted, limit: query.limit, offset: query.offset}), ledger.sums('parcels', filters)
  ]);
  return {rows, totals, isCutShort: false, all: () => ledger.fullTable('parcels', sorted)};
}
