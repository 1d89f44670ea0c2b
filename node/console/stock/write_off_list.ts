// The list "Polishing and losses", from which an office can undo a write-off.
import {choicePage, correctionPage} from '../api/corrections';
import {ColumnName, Query, responseRowsMax, Row, Sum, tableToDownload, unlessRefused} from '../api/ledger';
import {amountOf} from '../proof/decode';
import {choiceLabel} from '../records/labels';
import {enteredWeight, mayWriteOff, newestFirst, originsOfRow, writeOffSources} from '../records/write_offs';
import {downloadButton, saveCsv} from '../tables/table_view';
import {Child, h, link, replace} from '../ui/dom';
import {showLoaded} from '../ui/failures';
import {emptyState} from '../ui/layout';
import {tag} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {amount, day, translate} from '../words/words';

import {filterList, moreButton, pageRows, StockInput, StockView} from './view';

type Owner = Pick<Query<'written_off'>, 'participant'|'trader'>;

const order = '-write_off_date';

function conditionsOf({stock}: StockView, {filter}: StockInput): Owner {
  const {participant = '', owner: trader = filter.owner} = stock.own;
  return {participant, ...trader ? {trader} : {}};
}

/// Loads the page that follows `before`. The node sorts by one column only, so a day that spans several pages is loaded
/// again, by its times of entry.
async function loadPage({ledger}: StockView, conditions: Owner, before: Row<'written_off'>[]):
    Promise<{rows: Row<'written_off'>[], more: boolean}> {
  const {rows, more} =
      await ledger.table('written_off', {...conditions, order, limit: pageRows, offset: before.length});
  const dates = [...new Set(rows.map((row) => String(row['write_off_date'])))];
  const days = await Promise.all(dates.map((date, at) => {
    const isOfDay = (row: Row<'written_off'>) => row['write_off_date'] === date;
    const [own, offset] = [rows.filter(isOfDay), before.filter(isOfDay).length];
    if (offset === 0 && !(more && at === dates.length - 1)) return newestFirst(own);
    return ledger.query(
        'written_off', {...conditions, write_off_date: date, order: '-entered', limit: own.length, offset});
  }));
  return {rows: days.flat(), more};
}

/// `pending` has the corrections that wait for a signature.
function statusCell({ledger}: StockView, pending: Row<'corrections'>[], {id, cancelled}: Row<'written_off'>): Child {
  if (cancelled) return tag('waiting', translate('write_off_undone'), 'back');
  const undo = pending.find(({about}) => about === id);
  if (undo)
    return link(correctionPage(String(undo['id'])), tag('attention', translate('write_off_undo_pending'), 'clock'));
  const [href, text] = [choicePage(`write-off/${id}`, 'cancel'), translate('write_off_undo')];
  return mayWriteOff(ledger) ? h('a', {href, class: 'noprint', 'aria-label': `${text}, ${id}`}, text) : null;
}

function columnsOf(
    view: StockView, pending: Row<'corrections'>[], total: Sum<'write_offs'>): Column<Row<'written_off'>>[] {
  const {names, showsOwner} = view;
  // The record lists lots that may belong to other traders, so a members-only network does not show it to a trader.
  const name = ({id}: Row<'written_off'>) =>
      h('bdi', {class: 'whole'}, showsOwner ? link(`/record/write-off/${id}`, id) : id);
  const what = (row: Row<'written_off'>) =>
      [h('b', {}, choiceLabel(String(row['kind']))), h('small', {}, name(row)),
       row['cause'] ? h('small', {}, h('q', {dir: 'auto'}, row['cause'])) : null];
  const goods = (row: Row<'written_off'>) => showsOwner && row['trader'] ?
      [h('bdi', {}, names.companies.ofTrader(row['trader'])), h('small', {}, originsOfRow(row, names))] :
      originsOfRow(row, names);
  const weight = (row: Row<'written_off'>) => h(row['cancelled'] ? 'del' : 'b', {}, amount(enteredWeight(row)));
  const status = translate('changed_state');
  return [
    {label: translate('kind_write_off'), cell: what, total: translate('paper_total'), isUnlabelled: true},
    {label: translate('list_date'), cell: (row) => h('span', {class: 'whole'}, day(row['write_off_date']))},
    {label: translate(showsOwner ? 'stock_owner_and_origin' : 'section_origin'), cell: goods},
    {label: translate('field_sources'), cell: writeOffSources},
    {
      label: translate('list_weight'),
      cell: weight,
      total: amount(Number(total['weight_centicarats'] ?? 0)),
      isNumber: true
    },
    {
      label: status,
      header: h('span', {class: 'sr'}, status),
      cell: (row) => statusCell(view, pending, row),
      isUnlabelled: true
    },
  ];
}

async function download({ledger, names}: StockView, conditions: Owner): Promise<void> {
  const {rows} = await tableToDownload(ledger, 'written_off', {...conditions, order});
  const text = (column: ColumnName<'written_off'>) => (row: Row<'written_off'>) => String(row[column] ?? '');
  const flag = (column: ColumnName<'written_off'>) => (row: Row<'written_off'>) =>
      translate(row[column] ? 'yes' : 'no');
  const columns: [string, (row: Row<'written_off'>) => string][] = [
    [translate('kind_write_off'), text('id')],
    [translate('list_date'), text('write_off_date')],
    [translate('field_stock_trader'), ({trader}) => names.companies.ofTrader(trader)],
    [translate('field_kind'), ({kind}) => choiceLabel(String(kind))],
    [translate('section_origin'), (row) => originsOfRow(row, names)],
    [translate('list_weight'), (row) => amountOf(BigInt(enteredWeight(row)))],
    [translate('field_sources'), text('sources')],
    [translate('allocated_mark'), flag('allocated')],
    [translate('write_off_undone'), flag('cancelled')],
    [translate('field_stock_write_off_cause'), text('cause')],
  ];
  await saveCsv(
      'write-offs.csv',
      [columns.map(([label]) => label), ...newestFirst(rows).map((row) => columns.map(([, cell]) => cell(row)))]);
}

/// Throws Refusal.
export async function writeOffList(view: StockView, input: StockInput): Promise<Child> {
  const {ledger, names, showsOwner} = view;
  const participant = ledger.key?.party ?? '';
  const undos = {participant, action: 'correct.write_off', state: 'pending', limit: responseRowsMax};
  const [traders, pending] = await Promise.all([
    showsOwner ? ledger.query('traders', {participant}) : [],
    showsOwner ? unlessRefused(ledger.query('corrections', undos), []) : []
  ]);
  const list = h('div', {id: 'write-offs'});
  const load = async(conditions: Owner, before: Row<'written_off'>[] = []): Promise<Child> => {
    const [page, total] = await Promise.all(
        [loadPage(view, conditions, before), ledger.sums('write_offs', {...conditions, cancelled: 0})]);
    const rows = [...new Map([...before, ...page.rows].map((row) => [row['id'], row])).values()];
    if (rows.length === 0) return emptyState(translate('write_offs_none'));
    const more = page.more ? moreButton(list, translate('list_show_more'), () => load(conditions, rows)) : null;
    return [dataTable(columnsOf(view, pending, total), rows), more];
  };
  const owner = filterList(
      'owner', translate('stock_all_owners'), traders.map(({trader}) => String(trader)),
      (one) => names.companies.ofTrader(one), input.filter.owner);
  owner.addEventListener('input', () => {
    input.filter = {owner: owner.value};
    void showLoaded(list, () => load(conditionsOf(view, input)));
  });
  replace(list, await load(conditionsOf(view, input)));
  const upload =
      mayWriteOff(ledger) ? h('a', {href: '/import', class: 'btn'}, translate('other_way_spreadsheet')) : null;
  const csv = downloadButton(() => download(view, conditionsOf(view, input)));
  return [
    h('div', {class: 'pad row noprint'}, showsOwner ? owner : null, h('div', {class: 'end row'}, upload, csv)), list
  ];
}
