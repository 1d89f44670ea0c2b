// The stock by trader and origin: what was received, re-exported and written off, and what remains.
import {ColumnName, Query, responseRowsMax, Row, tableToDownload} from '../api/ledger';
import {concernChips} from '../concerns/chips';
import {downloadNote} from '../concerns/download_note';
import {StockFilter} from '../issuing/stock';
import {amountOf} from '../proof/decode';
import {originsIn} from '../records/origins';
import {hasWriteOffs, originsOfRow} from '../records/write_offs';
import {downloadButton, saveCsv} from '../tables/table_view';
import {Child, h, replace} from '../ui/dom';
import {showLoaded} from '../ui/failures';
import {emptyState} from '../ui/layout';
import {Column, dataTable} from '../ui/table';
import {amount, carats, translate, translateCount} from '../words/words';

import {Listing, loadListing, totalOf} from './lots';
import {filterList, isFiltered, moreButton, originNotice, pageRows, StockInput, StockView} from './view';

const table = 'stock_balances';
/// Begins those values in the list of origins that include mixed goods.
const mixedOrNot = '+';

type Figure = [label: string, column: ColumnName<typeof table>];

/// Returns the label and the table's column of each figure. Closed stock appears only if `rows` have some.
function figuresOf({ledger}: StockView, rows: Row<typeof table>[]): Figure[] {
  const traded: Figure[] = [
    [translate('stock_received'), 'received_centicarats'], [translate('stock_reexported'), 'reexported_centicarats']
  ];
  if (!hasWriteOffs(ledger)) return [...traded, [translate('stock_remaining_most'), 'left_centicarats']];
  const hasClosed = rows.some((row) => Number(row['closed_centicarats'] ?? 0) > 0);
  const closed: Figure[] = hasClosed ? [[translate('stock_closed'), 'closed_centicarats']] : [];
  return [
    ...traded, [translate('stock_written_off'), 'written_off_centicarats'], ...closed,
    [translate('stock_remaining'), 'left_centicarats']
  ];
}

/// `total` has the sums of all balances.
export function balanceTotals(view: StockView, total: Row<'stock_balances'>): HTMLElement {
  const stat = ([label, column]: Figure) => {
    const hasDeclared = column === 'received_centicarats' && view.showsOwner;
    return h(
        'div', {}, h('dt', {}, hasDeclared ? translate('stock_received_all') : label),
        h('dd', {}, carats(total[column] ?? 0)));
  };
  return h('dl', {id: 'stock-totals', class: 'card stats'}, figuresOf(view, [total]).map(stat));
}

const ownerOf = ({owner}: Row<'stock_balances'>) => String(owner ?? '');
const isSubtotal = (row: Row<'stock_balances'>) => !('origins' in row);
const ownerName = ({names}: StockView, row: Row<'stock_balances'>) =>
    names.companies.ofTrader(ownerOf(row)) || translate('stock_no_owner');

function conditionsOf({stock}: StockView, {owner, origin, origins}: StockFilter): Query<typeof table> {
  return {...owner ? {owner} : {}, ...origin ? {mined_in: origin} : {}, ...origins ? {origins} : {}, ...stock.own};
}

/// Renders the stops and checks of a row's lots. The node assesses lots one by one, so only those of `listing` are
/// known.
function concernsCell({lots, assessments}: Listing, row: Row<'stock_balances'>): Child {
  const origins = JSON.stringify(originsIn(row));
  const own = lots.filter((lot) => lot.owner === ownerOf(row) && JSON.stringify(lot.origins) === origins);
  const openOf = (source: string) => assessments(source).concerns.filter(({level}) => level !== 'note');
  const affected = own.filter(({source}) => openOf(source).length > 0);
  const byKind = new Map(affected.flatMap(({source}) => openOf(source)).map((one) => [one.level + one.code, one]));
  const unchecked = Number(row['lots']) - own.filter(({source}) => !assessments(source).failed).length;
  const extent = translateCount('stock_in_lots', affected.length, {weight: carats(totalOf(affected))});
  const frozen = Number(row['frozen_centicarats'] ?? 0);
  return [
    affected.length > 0 ? [concernChips({concerns: [...byKind.values()], unchecked: []}), h('small', {}, extent)] :
                          null,
    frozen > 0 ? h('small', {class: 'warn'}, translate('stock_part_frozen', {weight: carats(frozen)})) : null,
    unchecked > 0 ? h('small', {}, translateCount('stock_unchecked', unchecked)) : null
  ];
}

function actionCell(view: StockView, row: Row<'stock_balances'>): Child {
  const [owner, lots] = [ownerOf(row), Number(row['lots'] ?? 0)];
  const action = (href: string, text: string, ...subject: string[]) =>
      h('a', {href, 'aria-label': [text, ownerName(view, row), ...subject].join(', ')}, text);
  if (lots === 0) return null;
  if (isSubtotal(row))
    return owner && view.formPath ? action(`${view.formPath}?reexport=${owner}`, translate('stock_reexport_for')) :
                                    null;
  const query = new URLSearchParams({list: 'lots', owner, origins: String(row['origins'])});
  // No filter selects the lots without an owner, so that list may have more.
  const text = owner ? translateCount('stock_view_lots', lots) : translate('stock_view_all_lots');
  return action(`/stock?${query}`, text, originsOfRow(row, view.names));
}

/// `owners` has the sums for each owner, which also cover the rows that are not loaded.
function balanceTable(
    view: StockView, owners: Row<'stock_balances'>[], rows: Row<'stock_balances'>[], listing: Listing): HTMLElement {
  const figure = ([label, column]: Figure): Column<Row<'stock_balances'>> => ({
    label: translate('stock_in_carats', {label}),
    cell: (row) => h(column === 'left_centicarats' ? 'b' : 'span', {}, amount(Number(row[column] ?? 0))),
    total: amount(owners.reduce((sum, row) => sum + Number(row[column] ?? 0), 0)),
    isNumber: true
  });
  const name = (row: Row<'stock_balances'>) => isSubtotal(row) ?
      h('bdi', {class: 'owner'}, ownerName(view, row)) :
      h('span', {class: view.showsOwner && 'part'}, originsOfRow(row, view.names));
  const action = translate('list_action');
  const columns: Column<Row<'stock_balances'>>[] = [
    {
      label: translate(view.showsOwner ? 'stock_owner_and_origin' : 'section_origin'),
      cell: name,
      total: translate('paper_total'),
      isUnlabelled: true
    },
    ...figuresOf(view, owners).map(figure),
    {label: translate('concerns'), cell: (row) => isSubtotal(row) ? null : concernsCell(listing, row)}, {
      label: action,
      header: h('span', {class: 'sr'}, action),
      cell: (row) => actionCell(view, row),
      isNumber: true,
      isUnlabelled: true
    }
  ];
  const group = (owner: Row<'stock_balances'>) => {
    const own = rows.filter((row) => ownerOf(row) === ownerOf(owner));
    return own.length > 0 && view.showsOwner ? [owner, ...own] : own;
  };
  return dataTable(columns, owners.flatMap(group));
}

async function download(view: StockView, filter: StockFilter): Promise<void> {
  const {rows} = await tableToDownload(view.ledger, table, conditionsOf(view, filter));
  const figures = figuresOf(view, rows);
  const labels = figures.map(([label]) => translate('stock_in_carats', {label}));
  const line = (row: Row<'stock_balances'>) =>
      [ownerName(view, row), originsOfRow(row, view.names),
       ...figures.map(([, column]) => amountOf(BigInt(row[column] ?? 0))), String(row['lots'] ?? 0)];
  const heading = [translate('stock_owner'), translate('section_origin'), ...labels, translate('stock_lots')];
  await saveCsv('stock-balances.csv', [heading, ...rows.map(line)]);
}

function originFilter(value: string): StockFilter {
  return value.startsWith(mixedOrNot) ? {origin: value.slice(mixedOrNot.length)} : {origins: value};
}

/// Offers each set of origins, and each single origin together with its mixed goods.
function originList({stock, names}: StockView, sets: string[], chosen: StockFilter): HTMLSelectElement {
  const label = (value: string) => {
    const {origin} = originFilter(value);
    return origin ? translate('stock_mixed_or_not', {name: stock.originName(origin)}) :
                    translate('stock_only_origins', {list: originsOfRow({origins: value}, names)});
  };
  const single = sets.flatMap((set) => set.split('; ')).map((origin) => mixedOrNot + origin);
  return filterList(
      'origins', translate('stock_all_origins'), [...single, ...sets], label,
      chosen.origin ? mixedOrNot + chosen.origin : chosen.origins);
}

/// `oldest` is the first page of all lots. Throws Refusal.
export async function balanceList(view: StockView, oldest: Listing, input: StockInput): Promise<Child> {
  const {ledger, stock, names} = view;
  const [allOwners, allOrigins] = await Promise.all([
    ledger.query(table, {...stock.own, sums: 'owner'}),
    ledger.query(table, {...stock.own, sums: 'origins', limit: responseRowsMax})
  ]);
  if (allOwners.length === 0) return emptyState(translate('stock_empty'));
  const list = h('div', {id: 'balances'});
  const load = async(filter: StockFilter, before: Row<'stock_balances'>[] = []): Promise<Child> => {
    const conditions = conditionsOf(view, filter);
    const [page, owners, listing] = await Promise.all([
      ledger.table(table, {...conditions, order: 'owner', limit: pageRows, offset: before.length}),
      isFiltered(filter) ? ledger.query(table, {...conditions, sums: 'owner'}) : [...allOwners],
      isFiltered(filter) && oldest.more ? loadListing(view, filter) : oldest
    ]);
    const rows = [...before, ...page.rows];
    if (rows.length === 0) return [originNotice(filter), emptyState(translate('stock_no_match'))];
    // The node sorts by pseudonym. A list with several pages keeps that order, so that new rows appear at its end.
    if (!page.more && before.length === 0)
      owners.sort(
          (one, other) => Number(!ownerOf(one)) - Number(!ownerOf(other)) ||
              ownerName(view, one).localeCompare(ownerName(view, other)));
    const more = page.more ? moreButton(list, translate('list_show_more'), () => load(filter, rows)) : null;
    return [originNotice(filter), balanceTable(view, owners, rows, listing), more];
  };
  const owner = filterList(
      'owner', translate('stock_all_owners'), allOwners.map(ownerOf), (one) => names.companies.ofTrader(one),
      input.filter.owner);
  const origins = originList(view, allOrigins.map((row) => String(row['origins'])), input.filter);
  const changeFilter = () => {
    input.filter = {owner: owner.value, ...originFilter(origins.value)};
    void showLoaded(list, () => load(input.filter));
  };
  replace(list, await load(input.filter));
  const csv = h('div', {class: 'end row'}, downloadNote(), downloadButton(() => download(view, input.filter)));
  return [
    h('div', {class: 'pad row noprint', input: changeFilter}, view.showsOwner ? owner : null, origins, csv), list,
    h('footer', {class: 'soft'}, translate('stock_no_sales'))
  ];
}
