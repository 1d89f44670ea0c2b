// The list of lots, with its filters, totals, download and the selection of lots for a re-export.
import {concernsColumn, concernSummary} from '../concerns/chips';
import {Assessments, loadConcerns} from '../concerns/load';
import {blockedTag, caratsLeft, declarationOf, drawableOf, isBlocked, isStopped, Lot, lotName, StockFilter, StockSummary, StockTotals} from '../issuing/stock';
import {amountOf} from '../proof/decode';
import {dayMs} from '../proof/wire';
import {hasWriteOffs, mayWriteOff, originsOfRow, writeOffFormPage} from '../records/write_offs';
import {downloadButton, saveCsv} from '../tables/table_view';
import {Child, h, replace} from '../ui/dom';
import {showLoaded} from '../ui/failures';
import {emptyState} from '../ui/layout';
import {Column, dataTable} from '../ui/table';
import {afterTyping} from '../ui/typing';
import {actionLabel, amount, carats, count, day, translate, translateCount, translateName} from '../words/words';

import {filterList, isFiltered, moreButton, originNotice, pageRows, StockInput, StockView} from './view';

/// The most lots that can be selected, because their names go into the address of the form.
const selectedMax = 100;

/// The pages of one filter's lots that are loaded.
export interface Listing {
  filter: StockFilter;
  lots: Lot[];
  more: boolean;
  assessments: Assessments;
  totals: Pick<StockTotals, 'lots'|'leftCenticarats'>|undefined;  ///< of all pages; undefined if unknown
}

const frozenOf = (lots: Lot[]) => lots.reduce((sum, {frozenCenticarats}) => sum + frozenCenticarats, 0);
export const totalOf = (lots: Lot[]) => lots.reduce((sum, {leftCenticarats}) => sum + leftCenticarats, 0);

/// Loads the first page of a filter's lots, or the page that follows `before`. Throws Refusal.
export async function loadListing({ledger, stock}: StockView, filter: StockFilter, before?: Listing): Promise<Listing> {
  const page = await stock.page(filter, pageRows, before?.lots.length);
  const sources = page.lots.map(({source}) => source);
  const [assessed, totals] =
      await Promise.all([loadConcerns(ledger, sources), page.more ? stock.totals(filter) : undefined]);
  const lots = [...before?.lots.filter(({source}) => !sources.includes(source)) ?? [], ...page.lots];
  return {
    filter,
    lots,
    more: page.more,
    assessments: (source) => before && !sources.includes(source) ? before.assessments(source) : assessed(source),
    totals: page.more ? totals : {lots: lots.length, leftCenticarats: totalOf(lots)}
  };
}

function ageInDays({since}: Lot, nowMs: number): number {
  return Math.max(0, Math.floor((nowMs - Date.parse(since)) / dayMs) || 0);
}

async function download({ledger, stock, showsOwner, nowMs}: StockView, filter: StockFilter): Promise<void> {
  const lots = await stock.lotsToDownload(filter);
  const assessments = await loadConcerns(ledger, lots.map(({source}) => source));
  const blocked = (lot: Lot) => {
    if (isBlocked(lot, assessments)) return translate('yes');
    if (lot.frozenCenticarats > 0) return carats(lot.frozenCenticarats);
    return assessments(lot.source).failed ? concernSummary(assessments(lot.source)) : '';
  };
  const columns: [string, (lot: Lot) => string][] = [
    [translate('stock_lot'), (lot) => lot.source],
    [translate('stock_owner'), (lot) => lot.ownerName],
    [translate('field_exporter'), (lot) => lot.partnerName],
    [translate('section_origin'), (lot) => lot.originNames.join('; ')],
    [translate('stock_since'), (lot) => lot.since.slice(0, 10)],
    [translate('stock_age_days'), (lot) => String(ageInDays(lot, nowMs))],
    [translate('stock_left'), (lot) => amountOf(BigInt(lot.leftCenticarats))],
    [translateName('vouched_by'), (lot) => lot.motion ? declarationOf(lot) : translateName(lot.vouchedBy)],
    [translate('stock_frozen'), blocked],
    [translate('concerns'), (lot) => concernSummary(assessments(lot.source))],
  ];
  if (!hasWriteOffs(ledger)) columns.push([translate('stock_is_upper_bound'), () => translate('yes')]);
  const shown = columns.filter(([label]) => showsOwner || label !== translate('stock_owner'));
  await saveCsv('stock.csv', [shown.map(([label]) => label), ...lots.map((lot) => shown.map(([, cell]) => cell(lot)))]);
}

/// The lots that the user has ticked. They stay selected when a filter hides them.
class Selection {
  readonly bar = h('div', {class: 'pad row bulk', hidden: true});
  private readonly lots = new Map<string, Lot>();

  /// The lots of `input.selected` must be loaded.
  constructor(
      private readonly view: StockView, private readonly input: StockInput, private readonly untickAll: () => void) {
    for (const lot of input.selected.flatMap((source) => view.stock.lot(source) ?? [])) this.lots.set(lot.source, lot);
  }

  /// Also deselects the lots that have got a stop, because they have no box to untick.
  column({lots, assessments}: Listing): Column<Lot> {
    for (const lot of lots.filter((one) => isStopped(one, assessments))) this.lots.delete(lot.source);
    this.showBar();
    const label = translate('stock_select');
    const cell = (lot: Lot) => isStopped(lot, assessments) ? null : this.checkbox(lot);
    return {label, header: h('span', {class: 'sr'}, label), cell, isUnlabelled: true};
  }

  private checkbox(lot: Lot): HTMLElement {
    const toggle = () => {
      box.checked &&= this.lots.size < selectedMax;
      if (box.checked)
        this.lots.set(lot.source, lot);
      else
        this.lots.delete(lot.source);
      this.showBar();
    };
    const label = translate('stock_select_named', {number: lot.source});
    const box: HTMLInputElement = h(
        'input',
        {type: 'checkbox', value: lot.source, checked: this.lots.has(lot.source), 'aria-label': label, change: toggle});
    return box;
  }

  private showBar(): void {
    const lots = [...this.lots.values()];
    const clear = () => {
      this.lots.clear();
      this.showBar();
      this.untickAll();
    };
    const sources = new URLSearchParams(lots.map(({source}) => ['source', source]));
    const summary = translate('stock_selected', {count: count(lots.length), weight: carats(totalOf(lots))});
    const {ledger, formPath} = this.view;
    const start = (path: string, text: string) => h('a', {class: 'btn', href: `${path}?${sources}`}, text);
    this.input.selected = [...this.lots.keys()];
    this.bar.hidden = lots.length === 0;
    replace(
        this.bar, h('b', {role: 'status'}, summary),
        h('button', {type: 'button', class: 'link', click: clear}, translate('queue_clear_selection')),
        h('div', {class: 'end row'},
          mayWriteOff(ledger) ? start(writeOffFormPage, actionLabel('stock.write_off')) : null,
          formPath && start(formPath, translateCount('stock_reexport', lots.length))));
  }
}

function lotColumns({showsOwner, nowMs}: StockView, {assessments, totals}: Listing): Column<Lot>[] {
  const owner = ({owner: trader, ownerName}: Lot) => trader ?
      [h('bdi', {}, ownerName), ownerName === trader ? null : h('small', {}, trader)] :
      h('span', {class: 'soft'}, translate('not_reported'));
  const since = (lot: Lot) => [day(lot.since), h('small', {}, translateCount('stock_age', ageInDays(lot, nowMs)))];
  return [
    {
      label: translate('stock_lot'),
      cell: (lot) => [lotName(lot, true), isBlocked(lot, assessments) ? blockedTag() : null],
      total: totals && translateCount('stock_lots_total', totals.lots),
      isUnlabelled: true
    },
    ...showsOwner ? [{label: translate('stock_owner'), cell: owner}] : [],
    {label: translate('section_origin'), cell: (lot) => lot.originNames.join(', ')},
    {label: translate('stock_since'), cell: since},
    {label: translate('stock_left'), cell: caratsLeft, isNumber: true, total: totals && amount(totals.leftCenticarats)},
    concernsColumn((lot) => assessments(lot.source)),
  ];
}

/// Renders the totals of all lots. The listing must have no filter. What is available is known only if the listing
/// has all lots, because the node assesses lots one by one. Otherwise the stops are only a lower bound.
function lotTotals({nowMs}: StockView, summary: StockSummary, {lots, more, assessments}: Listing): HTMLElement {
  const isAssessed = !more && lots.every(({source}) => !assessments(source).failed);
  const frozen = more ? summary.frozenCenticarats : frozenOf(lots);
  const withStop = lots.filter((lot) => isStopped(lot, assessments));
  const stopped = withStop.reduce((sum, lot) => sum + drawableOf(lot), frozen);
  // A lot can have frozen carats without a stop.
  const stoppedLabel = translate(frozen > frozenOf(withStop) ? 'changed_frozen_carats' : 'stock_stopped');
  const knownStops =
      stopped > 0 ? translate('stock_stopped_least', {weight: carats(stopped)}) : translate('stock_stopped_unknown');
  const oldest = lots.reduce((days, lot) => Math.max(days, ageInDays(lot, nowMs)), 0);
  const stat = (label: string, ...value: Child[]) => h('div', {}, h('dt', {}, label), h('dd', {}, value));
  return h(
      'dl', {class: 'stats'},
      isAssessed ? stat(translate('stock_available'), carats(totalOf(lots) - stopped)) :
                   stat(translate('paper_total'), carats(summary.leftCenticarats)),
      isAssessed && (stopped > 0 || lots.length > pageRows) ? stat(stoppedLabel, carats(stopped)) : null,
      isAssessed ? null : stat(stoppedLabel, knownStops, h('small', {}, translate('stock_stopped_hint'))),
      stat(translate('stock_lots'), count(summary.lots)),
      stat(translate('stock_oldest'), translateCount('stock_age', oldest)));
}

/// The value in the list of origins that stands for the exact origins in the page's address.
const exactOrigins = 'exact';

/// Renders the filters, which update `input` and then call `search`.
function filters(
    {stock, names, showsOwner}: StockView, summary: StockSummary, input: StockInput, search: () => void): Child {
  const {filter} = input;
  const {origins = ''} = filter;
  const label = translate('stock_filter');
  const text = h('input', {type: 'search', name: 'text', class: 'grow', 'aria-label': label, placeholder: label});
  text.value = filter.text ?? '';
  const owner = filterList(
      'owner', translate('stock_all_owners'), summary.owners, (one) => names.companies.ofTrader(one), filter.owner);
  const originName = (one: string) => one === exactOrigins ?
      translate('stock_only_origins', {list: originsOfRow({origins}, names)}) :
      stock.originName(one);
  const origin = filterList(
      'origin', translate('stock_all_origins'), summary.origins, originName, origins ? exactOrigins : filter.origin);
  const change = () => {
    const mined = origin.value === exactOrigins ? {origins} : {origin: origin.value};
    input.filter = {text: text.value, owner: owner.value, ...mined};
    search();
  };
  for (const control of [text, owner, origin]) control.addEventListener('input', change);
  return [text, showsOwner ? owner : null, origin];
}

/// `oldest` is the first page of all lots. Throws Refusal.
export async function lotList(view: StockView, oldest: Listing, input: StockInput): Promise<Child> {
  const {ledger, stock, formPath} = view;
  if (oldest.lots.length === 0) return emptyState(translate('stock_empty'));
  const [summary, first] = await Promise.all([
    stock.summary(), isFiltered(input.filter) ? loadListing(view, input.filter) : oldest, stock.load(input.selected)
  ]);
  const totals = h('div', {}, lotTotals(view, summary, oldest));
  const list = h('div');
  const untick = () => list.querySelectorAll('input').forEach((box) => box.checked = false);
  const selection = formPath || mayWriteOff(ledger) ? new Selection(view, input, untick) : undefined;
  const search = afterTyping(() => void showLoaded(list, async () => render(await loadListing(view, input.filter))));
  const loadLonger = async (listing: Listing) => {
    const longer = await loadListing(view, listing.filter, listing);
    if (!isFiltered(longer.filter)) replace(totals, lotTotals(view, summary, longer));
    return render(longer);
  };
  const render = (listing: Listing): Child => {
    if (listing.lots.length === 0) return [originNotice(listing.filter), emptyState(translate('stock_no_match'))];
    const columns = [...selection ? [selection.column(listing)] : [], ...lotColumns(view, listing)];
    return [
      originNotice(listing.filter), stock.ignoredWordsNote(listing.filter.text), dataTable(columns, listing.lots),
      listing.more ? moreButton(list, translate('stock_show_more'), () => loadLonger(listing)) : null
    ];
  };
  replace(list, render(first));
  const csv = h('div', {class: 'end'}, downloadButton(() => download(view, input.filter)));
  return [
    totals, h('div', {class: 'pad row noprint'}, filters(view, summary, input, search), csv), selection?.bar, list
  ];
}
