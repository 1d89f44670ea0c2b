// The list on the stock page, with its filters, totals, download and the selection of lots for a re-export.
import {Ledger} from '../api/ledger';
import {concernsColumn, concernSummary} from '../concerns/chips';
import {Assessments, loadConcerns} from '../concerns/load';
import {downloadButton, saveCsv} from '../tables/table_view';
import {Child, h, replace} from '../ui/dom';
import {showLoaded} from '../ui/failures';
import {emptyState} from '../ui/layout';
import {Column, dataTable} from '../ui/table';
import {afterTyping} from '../ui/typing';
import {amount, carats, count, day, translate, translateCount, translateName} from '../words/words';

import {decimalText} from './controls';
import {blockedTag, caratsLeft, isBlocked, isStopped, Lot, lotName, Stock, StockFilter, StockSummary, StockTotals} from './stock';

/// The list shows this many lots at first, and this many more on each request.
const pageRows = 100;
/// The most lots that can be selected, because their names go into the address of the form.
const selectedMax = 100;
const dayMs = 86_400_000;

export interface StockView {
  ledger: Ledger;
  stock: Stock;
  nowMs: number;  ///< the ledger's time
  showsOwner: boolean;
  formPath: string|undefined;  ///< the page that starts a re-export; undefined if the key cannot export
}

/// The pages of one filter's lots that are loaded.
export interface Listing {
  filter: StockFilter;
  lots: Lot[];
  more: boolean;
  assessments: Assessments;
  totals: Pick<StockTotals, 'lots'|'leftCenticarats'>|undefined;  ///< of all pages; undefined if unknown
}

/// What the user has entered on the page.
export interface StockInput {
  filter: StockFilter;
  selected: string[];
}

/// The input of the latest visit, for a redraw and for the browser's Back button. It may name companies, so the
/// browser's history gets only the visit's id.
let kept: {visit: number, publicKey: string|undefined, input: StockInput}|undefined;

/// Returns the input of this entry in the browser's history. The page updates the returned object.
export function keptInput({key}: Ledger): StockInput {
  const {visit} = (history.state ?? {}) as {visit?: number};
  if (kept && kept.visit === visit && kept.publicKey === key?.publicKey) return kept.input;
  kept = {visit: Math.random(), publicKey: key?.publicKey, input: {filter: {}, selected: []}};
  history.replaceState({visit: kept.visit}, '');
  return kept.input;
}

export const isFiltered = (filter: StockFilter) => Object.values(filter).some(Boolean);

const frozenOf = (lots: Lot[]) => lots.reduce((sum, {frozenCenticarats}) => sum + frozenCenticarats, 0);
const totalOf = (lots: Lot[]) => lots.reduce((sum, {leftCenticarats}) => sum + leftCenticarats, 0);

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

/// Renders a list whose first choice selects everything. `choices` are pairs of a value and a label.
function filterList(name: string, all: string, choices: [string, string][]): HTMLSelectElement {
  const sorted = [...new Map(choices)].sort(([, one], [, other]) => one.localeCompare(other));
  return h(
      'select', {name, 'aria-label': all}, h('option', {value: ''}, all),
      sorted.map(([value, label]) => h('option', {value}, label)));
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
    [translate('stock_exporting_country'), (lot) => lot.partnerName],
    [translate('stock_origin'), (lot) => lot.originNames.join('; ')],
    [translate('stock_since'), (lot) => lot.since.slice(0, 10)],
    [translate('stock_age_days'), (lot) => String(ageInDays(lot, nowMs))],
    [translate('stock_left'), (lot) => decimalText(BigInt(lot.leftCenticarats))],
    [translateName('vouched_by'), (lot) => translateName(lot.vouchedBy)],
    [translate('stock_frozen'), blocked],
    [translate('concerns'), (lot) => concernSummary(assessments(lot.source))],
  ];
  const shown = columns.filter(([label]) => showsOwner || label !== translate('stock_owner'));
  saveCsv('stock.csv', [shown.map(([label]) => label), ...lots.map((lot) => shown.map(([, cell]) => cell(lot)))]);
}

/// The lots that the user has ticked. They stay selected when a filter hides them.
class Selection {
  readonly bar = h('div', {class: 'pad row bulk', hidden: true});
  private readonly lots = new Map<string, Lot>();

  /// The lots of `input.selected` must be loaded.
  constructor(
      stock: Stock, private readonly input: StockInput, private readonly formPath: string,
      private readonly untickAll: () => void) {
    for (const lot of input.selected.flatMap((source) => stock.lot(source) ?? [])) this.lots.set(lot.source, lot);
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
    this.input.selected = [...this.lots.keys()];
    this.bar.hidden = lots.length === 0;
    replace(
        this.bar, h('b', {role: 'status'}, summary),
        h('button', {type: 'button', class: 'link', click: clear}, translate('stock_clear_selection')),
        h('a', {class: 'btn primary end', href: `${this.formPath}?${sources}`},
          translateCount('stock_reexport', lots.length)));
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
    {label: translate('stock_origin'), cell: (lot) => lot.originNames.join(', ')},
    {label: translate('stock_since'), cell: since},
    {label: translate('stock_left'), cell: caratsLeft, isNumber: true, total: totals && amount(totals.leftCenticarats)},
    concernsColumn((lot) => assessments(lot.source)),
  ];
}

/// Renders the totals of all lots. The listing must have no filter. What is available is known only if the listing
/// has all lots, because the node assesses lots one by one. Otherwise the stops are only a lower bound.
export function stockTotals(
    {nowMs}: StockView, summary: StockSummary, {lots, more, assessments}: Listing): HTMLElement {
  const isAssessed = !more && lots.every(({source}) => !assessments(source).failed);
  const frozen = more ? summary.frozenCenticarats : frozenOf(lots);
  const withStop = lots.filter((lot) => isStopped(lot, assessments));
  const stopped = frozen + totalOf(withStop) - frozenOf(withStop);
  // A lot can have frozen carats without a stop.
  const stoppedLabel = translate(frozen > frozenOf(withStop) ? 'changed_frozen_carats' : 'stock_stopped');
  const knownStops =
      stopped > 0 ? translate('stock_stopped_least', {weight: carats(stopped)}) : translate('stock_stopped_unknown');
  const oldest = lots.reduce((days, lot) => Math.max(days, ageInDays(lot, nowMs)), 0);
  const stat = (label: string, ...value: Child[]) => h('div', {}, h('dt', {}, label), h('dd', {}, value));
  return h(
      'dl', {class: 'card stats'},
      isAssessed ? stat(translate('stock_available'), carats(totalOf(lots) - stopped)) :
                   stat(translate('stock_total'), carats(summary.leftCenticarats)),
      isAssessed && (stopped > 0 || lots.length > pageRows) ? stat(stoppedLabel, carats(stopped)) : null,
      isAssessed ? null : stat(stoppedLabel, knownStops, h('small', {}, translate('stock_stopped_hint'))),
      stat(translate('stock_lots'), count(summary.lots)),
      stat(translate('stock_oldest'), translateCount('stock_age', oldest)));
}

/// `first` is the first page of `input.filter`. The lots of `input.selected` must be loaded. `showTotals` gets
/// each longer listing that has no filter.
export function stockList(
    view: StockView, summary: StockSummary|undefined, first: Listing, input: StockInput,
    showTotals: (listing: Listing) => void): HTMLElement {
  const {stock, showsOwner, formPath} = view;
  // A kept filter stays in its list even if its last lot has left the stock, so that the user can see and clear it.
  const withChosen = (all: string[] = [], chosen?: string) => chosen ? [...all, chosen] : all;
  const owners = withChosen(summary?.owners, input.filter.owner);
  const origins = withChosen(summary?.origins, input.filter.origin);
  const label = translate('stock_filter');
  const text = h('input', {type: 'search', name: 'text', class: 'grow', 'aria-label': label, placeholder: label});
  const owner =
      filterList('owner', translate('stock_all_owners'), owners.map((one) => [one, stock.companies.ofTrader(one)]));
  const origin =
      filterList('origin', translate('stock_all_origins'), origins.map((one) => [one, stock.originName(one)]));
  [text.value, owner.value, origin.value] =
      [input.filter.text ?? '', input.filter.owner ?? '', input.filter.origin ?? ''];
  const list = h('div');
  const untick = () => list.querySelectorAll('input').forEach((box) => box.checked = false);
  const selection = formPath ? new Selection(stock, input, formPath, untick) : undefined;

  const search = afterTyping(() => void showLoaded(list, async () => render(await loadListing(view, input.filter))));
  const changeFilter = () => {
    input.filter = {text: text.value, owner: owner.value, origin: origin.value};
    search();
  };
  // The button has a place of its own, so that a failure leaves the loaded rows alone.
  const moreButton = (listing: Listing) => {
    const load = async () => {
      const longer = await loadListing(view, listing.filter, listing);
      if (place.isConnected) replace(list, render(longer));
      if (!isFiltered(longer.filter)) showTotals(longer);
      return null;
    };
    const button =
        h('button', {type: 'button', click: () => void showLoaded(place, load)}, translate('stock_show_more'));
    const place: HTMLElement = h('div', {class: 'pad'}, button);
    return place;
  };
  const render = (listing: Listing): Child => {
    if (listing.lots.length === 0) return emptyState(translate('stock_no_match'));
    const columns = [...selection ? [selection.column(listing)] : [], ...lotColumns(view, listing)];
    return [
      stock.ignoredWordsNote(listing.filter.text), dataTable(columns, listing.lots),
      listing.more ? moreButton(listing) : null
    ];
  };
  replace(list, render(first));
  const csv = h('div', {class: 'end'}, downloadButton(() => download(view, input.filter)));
  return h(
      'section', {id: 'stock', class: 'card', 'data-restored': true},
      h('div', {class: 'pad row noprint', input: changeFilter}, text,
        summary ? [showsOwner ? owner : null, origin] : null, csv),
      selection?.bar, list);
}
