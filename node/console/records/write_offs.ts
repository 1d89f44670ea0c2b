// Who may enter a write-off, and how one appears on a page. The rows are those of the table `written_off`.
import {EventSince} from 'generated/rules';

import {forEachConcurrently} from '../api/batches';
import {correctionPage} from '../api/corrections';
import {Cells, ColumnName, Ledger, Row, tablePage, unlessRefused} from '../api/ledger';
import {isCertificateId} from '../formats/codes';
import {hundredths} from '../proof/wire';
import {Child, h, link} from '../ui/dom';
import {card, facts} from '../ui/layout';
import {Column, dataTable} from '../ui/table';
import {amount, capitalized, carats, day, translate, translateCount} from '../words/words';

import {certificateLink} from './certificate_link';
import {Names} from './correction_changes';
import {choiceLabel} from './labels';
import {originsIn, originsText, territoryName} from './origins';

export const writeOffsPage = '/stock?list=write-offs';
export const writeOffFormPage = '/stock/write-off';
/// A longer list of sources is folded.
const shownSourcesMax = 2;
/// A lot's page lists this many write-offs, each of which takes a request, and links to the others.
const lotWriteOffsMax = 25;

export const hasWriteOffs = (ledger: Ledger) => ledger.supports({since: EventSince.stockWriteOff});
export const mayWriteOff = (ledger: Ledger) => hasWriteOffs(ledger) && ledger.key?.kind === 'body';

export function originsOfRow(row: Cells<'origins'>, {participants}: Names): string {
  return capitalized(originsText(originsIn(row), (code) => territoryName(code, participants)));
}

/// Sorts `rows` by date, and then by time of entry.
export function newestFirst(rows: Row<'written_off'>[]): Row<'written_off'>[] {
  const timeOf = (row: Row<'written_off'>, column: ColumnName<'written_off'>) => Date.parse(String(row[column]));
  return rows.sort(
      (one, other) => timeOf(other, 'write_off_date') - timeOf(one, 'write_off_date') ||
          timeOf(other, 'entered') - timeOf(one, 'entered'));
}

export function writeOffSources({sources, allocated}: Row<'written_off'>): Child {
  const items = String(sources ?? '').split('; ').filter(Boolean).map((entry) => {
    const [source = '', weight = '0'] = entry.split(':');
    const name = isCertificateId(source) ? certificateLink(source) : h('bdi', {}, source);
    return h('li', {}, name, ' · ', h('bdi', {class: 'whole'}, carats(Number(hundredths(weight)))));
  });
  const list = h('ul', {}, items);
  const summary = h('summary', {}, translateCount('stock_view_lots', items.length));
  return [
    allocated ? h('small', {}, translate('allocated_mark')) : null,
    items.length > shownSourcesMax ? h('details', {}, summary, list) : list
  ];
}

/// Returns undefined unless `record` is the state key of a write-off. Throws Refusal.
export async function loadWriteOff(ledger: Ledger, record: string): Promise<Row<'written_off'>|undefined> {
  const [kind, id = ''] = record.split('/');
  return kind === 'write-off' ? (await ledger.query('written_off', {id}))[0] : undefined;
}

/// Returns the weight that was entered, in hundredths of a carat, even if the write-off was undone.
export const enteredWeight = (row: Row<'written_off'>) =>
    Number(row[row['cancelled'] ? 'undone_centicarats' : 'weight_centicarats']);

export function writeOffCard(row: Row<'written_off'>, names: Names): HTMLElement {
  const {kind, trader, write_off_date: date, cause} = row;
  const pairs: [string, Child][] = [
    [choiceLabel(String(kind)), carats(enteredWeight(row))],
    [translate('list_date'), day(date)],
    [translate('field_stock_trader'), trader && h('bdi', {}, names.companies.ofTrader(trader))],
    [translate('section_origin'), originsOfRow(row, names)],
    [translate('field_sources'), writeOffSources(row)],
    [translate('field_stock_write_off_cause'), cause && h('bdi', {}, cause)],
  ];
  return card(translate('kind_write_off'), facts(pairs));
}

/// Lists the write-offs of an import or a declared lot, including undone ones. Returns null if the reader sees none,
/// and for a trader, who cannot see them all. Throws Refusal.
export async function lotWriteOffsCard(ledger: Ledger, number: string): Promise<Child> {
  if (!hasWriteOffs(ledger) || ledger.key?.kind === 'trader') return null;
  const draws =
      await unlessRefused(ledger.query('write_offs_sources', {number, order: '-key', limit: lotWriteOffsMax + 1}), []);
  if (draws.length === 0) return null;
  const rows: Row<'written_off'>[] = [];
  await forEachConcurrently(draws.slice(0, lotWriteOffsMax), async (draw) => {
    rows.push(
        {...await loadWriteOff(ledger, `write-off/${draw['key']}`) as Row<'written_off'>, ...draw, id: draw['key']});
  });
  const name = ({id, kind}: Row<'written_off'>) =>
      [link(`/record/write-off/${id}`, h('bdi', {}, id)), h('small', {}, choiceLabel(String(kind)))];
  const weight = ({weight_centicarats: taken, cancelled, last_correction: undo}: Row<'written_off'>) => cancelled ?
      [h('del', {}, amount(taken)), h('small', {}, link(correctionPage(String(undo)), translate('write_off_undone')))] :
      amount(taken);
  const columns: Column<Row<'written_off'>>[] = [
    {label: translate('kind_write_off'), cell: name, isUnlabelled: true},
    {label: translate('list_date'), cell: (row) => day(row['write_off_date'])},
    {label: translate('list_weight'), cell: weight, isNumber: true},
  ];
  const all = h('footer', {}, link(tablePage('write_offs_sources', {number}), translate('list_show_more')));
  return card(
      translate('stock_write_offs'), [dataTable(columns, newestFirst(rows)), draws.length > rows.length ? all : null]);
}
