// The page that shows any ledger table for reading, printing and download: /table/NAME?CONDITIONS.
// See deploy/manual/reference/tables.md.
import {Ledger, Query, Row, tablePage} from '../api/ledger';
import {figureColumns} from '../charts/anomalies';
import {papersLink} from '../parts/certificate_link';
import {officerField, officerName, signsFor} from '../parts/officer';
import {certificateFilter} from '../parts/search';
import {tableLegend} from '../parts/table_cells';
import {csvButton, missingIn, nameOf, shownColumns, tableOf, yearbook} from '../parts/table_view';
import {isOneSided} from '../parts/vouching';
import {h, link, replace} from '../ui/dom';
import {amount, count, day, moment, TextKey, translate, translateName} from '../words/words';

const titles: Partial<Record<string, TextKey>> = {
  today: 'nav_today',
  certificates: 'table_certificates',
  parcels: 'table_certificates',
  search: 'table_certificates',
  stock: 'stock_title',
  participants: 'roll',
  decisions: 'decisions',
  measures: 'table_measures',
  anomalies: 'odd_title',
  published: 'table_published',
  totals: 'table_totals',
  yearbook: 'nav_figures',
};

/// Returns a readable description of each query condition.
function conditions(query: Query): string[] {
  return Object.entries(query).map(([name, value]) => {
    const [column = '', end] = name.split('.');
    const text = String(value);
    const shown = /^\d{4}-/.test(text) ? day(text) : translateName(text);
    return end ? translate(end === 'from' ? 'table_from' : 'table_to', {name: nameOf(column), value: shown}) :
                 `${nameOf(column)}: ${shown}`;
  });
}

/// Returns the columns of a list of certificates that add nothing to the other columns. Lists are wide, so they name
/// vouchers only if some are one-sided.
function redundantColumns(rows: Row[]): string[] {
  const usual = ['vouched_by', 'receipt_vouched_by'].filter((column) => !rows.some((row) => isOneSided(row[column])));
  return ['printed_number', ...usual];
}

const isPartial = (row: Row) => ['coverage', 'export_coverage', 'import_coverage', 'note'].some(
    (column) => row[column] === 'partial');

export async function showTable(ledger: Ledger, page: HTMLElement, name: string): Promise<void> {
  const {order, limit = '100', offset = '0', ...filters} = Object.fromEntries(new URLSearchParams(location.search));
  const sorted: Query = {...filters, ...order ? {order} : {}};
  const table = await ledger.table(name, {...sorted, limit, offset});
  const isPart = table.more || Number(offset) > 0;
  const isFound = name === 'parcels';
  const all = isPart || isFound ? await ledger.sums(name, filters) : {};
  const at = (first: number) => tablePage(name, {...sorted, limit, offset: Math.max(first, 0)});
  const title = titles[name];
  // Hide the columns that the query filters by equality, because they are the same in all rows. Also hide
  // `figureColumns`, whose values already appear in an anomaly's `detail` text.
  const hidden = [...figureColumns, ...title === 'table_certificates' ? redundantColumns(table.rows) : []];
  if (table.rows.some(({origins}) => origins)) hidden.push('origin');
  const missing = missingIn(ledger, name, table);
  const columns =
      shownColumns(table, table.rows, missing).filter((column) => !(column in filters) && !hidden.includes(column));
  const isBook = table.columns.includes('section');
  const signs = isBook && signsFor(ledger, filters['participant']);
  if (!isBook) page.classList.add('broad');
  replace(
      page, h('h1', {}, title ? translate(title) : translateName(name)),
      h('p', {class: 'soft'},
        [ledger.status.network_name, moment(ledger.status.ledger_time), ...conditions(filters)].map(
            (part, at) => [at > 0 ? ' · ' : '', h('bdi', {}, part)]),
        isPart ? ` · ${translate('table_part', {
          first: count(Number(offset) + 1),
          last: count(Number(offset) + table.rows.length),
          all: count(all['rows'])
        })}` :
                 ''),
      h('p', {class: 'row noprint'}, csvButton(ledger, name, sorted),
        h('button', {type: 'button', click: () => print()}, translate('print')),
        isFound ? papersLink(table.rows.map((row) => String(row['number']))) : null,
        Number(offset) > 0 ? link(at(Number(offset) - Number(limit)), translate('table_earlier')) : null,
        table.more ? link(at(Number(offset) + Number(limit)), translate('table_more')) : null),
      isFound ?
          [
            await certificateFilter(ledger, sorted),
            h('p', {class: 'lead'}, `${count(all['rows'])} ${translate('register_certificates')} · `,
              // The sum is empty if the user may not see the value of some certificates.
              all['value_cents'] === undefined ?
                  [
                    `${amount(all['weight_centicarats'])} ${translate('carats')}`,
                    missing && all['rows'] ? ` · ${translate('confidential_sum')}` : ''
                  ] :
                  translate('sum', {carats: amount(all['weight_centicarats']), usd: amount(all['value_cents'])}))
          ] :
          null,
      table.rows.some(isPartial) ? h('p', {class: 'warning'}, translate('partial_rows')) : null,
      table.rows.length === 0 ? h('p', {}, translate('nothing')) :
          isBook              ? yearbook(table, signs ? officerName(ledger) : '', missing) :
                                tableOf(table.rows, columns, missing),
      missing && tableLegend(table.rows, columns, missing), signs ? officerField(ledger, page) : null);
}
