// The list of certificates, with its search, filters, totals and downloads.
import {CompanyNames, loadCompanyNames} from '../api/company_names';
import {isConfidential} from '../api/confidentiality';
import {Ledger, Row, tableToDownload} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {concernsColumn} from '../concerns/chips';
import {loadConcerns} from '../concerns/load';
import {searchKey} from '../formats/codes';
import {certificatesPage} from '../frame/search';
import {certificateLink, papersLink, stateTag} from '../records/certificate_link';
import {originsIn, originsText, territoryName} from '../records/origins';
import {isOneSided} from '../records/vouching';
import {csvRows, downloadButton, saveCsv, workbookButton} from '../tables/table_view';
import {Child, h, link, replace} from '../ui/dom';
import {emptyState, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {amount, capitalized, carats, count, day, dollars, translate, translateCount, translateName} from '../words/words';

import {certificateFilters, focusLastFilter} from './certificate_filters';
import {issueDates, matchesMax, selectCertificates, Selection} from './certificate_query';
import {omittedGoods} from './omitted_goods';
import {describeQuery, PagedQuery, pagedQuery, pagingFooter} from './paging';

const sides = ['exporter', 'importer'] as const;

/// Loads the names of the companies. A node knows them only on its own participant's certificates.
function companiesOn(ledger: Ledger, rows: Row<'parcels'>[]): Promise<CompanyNames> {
  return loadCompanyNames(ledger, rows.filter((row) => sides.some((side) => row[side] === ledger.status.participant)));
}

/// Downloads all pages, with all columns and the names of the companies. The file is named after the page.
async function saveList(ledger: Ledger, list: Selection): Promise<void> {
  const table = await tableToDownload(ledger, 'parcels', list.query);
  const companies = await companiesOn(ledger, table.rows);
  const names = [
    [translate('list_exporting_company'), translate('list_importing_company')],
    ...table.rows.map((row) => sides.map((side) => companies.details(row, side)?.name ?? ''))
  ];
  const rows = csvRows(ledger, 'parcels', table).map((cells, at) => [...cells, ...names[at] ?? []]);
  await saveCsv(`${location.pathname.split('/').pop()}.csv`, rows);
}

/// Below the number, names a one-sided voucher, and the seals if the search text `text` is part of them.
function numberCell(row: Row<'parcels'>, text: string): Child {
  const voucher = [row['vouched_by'], row['receipt_vouched_by']].find(isOneSided);
  const seals = String(row['seals'] ?? '');
  const isFound = searchKey(text) !== '' && searchKey(seals).includes(searchKey(text));
  return [
    certificateLink(row['number']), isFound ? h('small', {}, translate('list_seals_found', {seals})) : null,
    voucher ? h('small', {}, translate('list_vouched_by', {side: translateName(String(voucher))})) : null
  ];
}

function columnsOf(
    ledger: Ledger, rows: Row<'parcels'>[], countries: Map<string, string>, companies: CompanyNames,
    text = ''): Column<Row<'parcels'>>[] {
  const party = (side: typeof sides[number]) => (row: Row<'parcels'>) =>
      [countries.get(String(row[side])) ?? row[side], h('small', {}, h('bdi', {}, companies.of(row, side)))];
  const value = ({value_cents: cents}: Row<'parcels'>) =>
      cents === undefined ? h('span', {class: 'soft'}, translate('confidential_short')) : amount(cents);
  const hasValues = isConfidential(ledger) || rows.some((row) => row['value_cents'] !== undefined);
  return [
    {label: translate('list_certificate'), cell: (row) => numberCell(row, text), isUnlabelled: true},
    {label: translate('list_from'), cell: party('exporter')}, {label: translate('list_to'), cell: party('importer')},
    {label: translate('list_weight'), cell: (row) => amount(row['weight_centicarats']), isNumber: true},
    ...hasValues ? [{label: translate('list_value'), cell: value, isNumber: true}] : [],
    {label: translate('record_state'), cell: (row) => stateTag(row['state'])}, {
      label: translate('list_issued'),
      cell: (row) => h('span', {class: 'whole'}, day(row['issue_date'] ?? row['issued']))
    }
  ];
}

function originsColumn(countries: Map<string, string>): Column<Row<'parcels'>> {
  const cell = (row: Row<'parcels'>) =>
      capitalized(originsText(originsIn(row), (code) => territoryName(code, countries)));
  return {label: translate('shares_origin'), cell};
}

function totalsLine(ledger: Ledger, {totals, meaning, query}: Selection, rows: Row<'parcels'>[]): HTMLElement {
  const cents = totals['value_cents'];
  const value = cents !== undefined ? dollars(cents) : isConfidential(ledger) ? translate('confidential_sum') : '';
  const amounts = [meaning, carats(totals['weight_centicarats']), value].filter(Boolean);
  return h(
      'div', {class: 'pad row bulk'},
      h('p', {role: 'status'}, h('b', {}, translateCount('list_certificates', Number(totals['rows']))),
        amounts.map((text) => [' · ', h('bdi', {}, text)]),
        'state' in query ? null : h('small', {}, translate('list_total_all_states'))),
      h('p', {class: 'end noprint'}, papersLink(rows.map((row) => String(row['number'])))));
}

function whyEmpty({key}: Ledger, {conditions, offset}: PagedQuery): HTMLElement {
  const clear = link(certificatesPage(), translate('list_clear_filters'));
  if (conditions['text']) return emptyState(translate('list_no_match', {text: conditions['text']}), clear);
  if (offset > 0 || Object.keys(conditions).length > 0) return emptyState(translate('list_none_filtered'), clear);
  return emptyState(translate('list_none'), key?.exporting ? link('/new', translate('queue_issue_certificate')) : null);
}

/// Returns the states of a certificate, with their localised names.
async function certificateStates(ledger: Ledger): Promise<Map<string, string>> {
  const choices = (await ledger.schema()).messages['CertificateRecord']?.find(({json}) => json === 'state')?.choices;
  const states = (choices ?? []).map((one) => String(Array.isArray(one) ? one[1] : one));
  return new Map(states.map((state) => [state, capitalized(translateName(state))]));
}

export async function showCertificateList(ledger: Ledger, page: HTMLElement): Promise<void> {
  const query = pagedQuery();
  const {conditions, order, limit, offset} = query;
  const [countries, states, dates] =
      await Promise.all([localizedNames(ledger), certificateStates(ledger), issueDates(ledger)]);
  const list = await selectCertificates(ledger, conditions, order, {party: countries, state: states});
  const table = await ledger.table('parcels', {...list.query, limit, offset});
  const {rows} = table;
  const total = Number(list.totals['rows']);
  const idOf = (row: Row<'parcels'>) => String(row['number']);
  const [companies, assessments] = await Promise.all([companiesOn(ledger, rows), loadConcerns(ledger, rows.map(idOf))]);
  const columns = [
    ...columnsOf(ledger, rows, countries, companies, conditions['text']),
    ...conditions['mined_in'] ? [originsColumn(countries)] : [],
    concernsColumn((row: Row<'parcels'>) => assessments(idOf(row)))
  ];
  const actions = rows.length === 0 ? null : [
    h('button', {type: 'button', class: 'desktop', click: () => print()}, translate('print')),
    workbookButton(ledger, 'parcels', list.query), downloadButton(() => saveList(ledger, list))
  ];
  const results = rows.length === 0 ?
      whyEmpty(ledger, query) :
      [totalsLine(ledger, list, rows), dataTable(columns, rows), pagingFooter(query, rows.length, total)];
  const isCutShort = 'text' in list.query && total >= matchesMax;
  const hasUnknown = isConfidential(ledger) && rows.some((row) => row['value_cents'] === undefined);
  replace(
      page, pageHead(translate('nav_certificates'), {actions}),
      h('p', {class: 'printed-conditions'}, describeQuery(ledger, conditions, countries)),
      isCutShort ? alertBox('attention', translate('list_cut_short', {count: count(matchesMax)})) : null,
      omittedGoods(table, conditions),
      h('section', {class: 'card'}, certificateFilters(query, countries, states, dates), results),
      hasUnknown ? h('p', {class: 'soft'}, translate('confidential_cells')) : null);
  focusLastFilter(page);
}
