// The list on the stock page, with its filters, totals, download and the selection of lots for a re-export.
import {concernsColumn, concernSummary} from '../concerns/chips';
import {Assessments} from '../concerns/load';
import {saveCsv} from '../tables/table_view';
import {h, replace} from '../ui/dom';
import {icon} from '../ui/icons';
import {emptyState} from '../ui/layout';
import {Column, dataTable} from '../ui/table';
import {amount, carats, count, day, translate, translateCount, translateName} from '../words/words';

import {decimalText} from './controls';
import {caratsLeft, frozenTag, isStopped, Lot, lotName, lotsMatching} from './stock';

/// The list shows this many lots at first, and this many more on each request.
const pageRows = 100;
/// The most lots that can be selected, because their names go into the address of the form.
const selectedMax = 100;
const dayMs = 86_400_000;

export interface StockView {
  lots: Lot[];
  assessments: Assessments;
  nowMs: number;  ///< the ledger's time
  showsOwner: boolean;
  formPath: string|undefined;  ///< the page that starts a re-export; undefined if the key cannot export
}

const totalOf = (lots: Lot[]) => lots.reduce((sum, {leftCenticarats}) => sum + leftCenticarats, 0);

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

function download({showsOwner, nowMs, assessments}: StockView, lots: Lot[]): void {
  const columns: [string, (lot: Lot) => string][] = [
    [translate('stock_lot'), (lot) => lot.source],
    [translate('stock_owner'), (lot) => lot.ownerName],
    [translate('stock_exporting_country'), (lot) => lot.partnerName],
    [translate('stock_origin'), (lot) => lot.originNames.join('; ')],
    [translate('stock_since'), (lot) => lot.since.slice(0, 10)],
    [translate('stock_age_days'), (lot) => String(ageInDays(lot, nowMs))],
    [translate('stock_left'), (lot) => decimalText(BigInt(lot.leftCenticarats))],
    [translateName('vouched_by'), (lot) => translateName(lot.vouchedBy)],
    [translate('stock_frozen'), (lot) => lot.isFrozen ? translate('yes') : ''],
    [translate('concerns'), (lot) => concernSummary(assessments(lot.source))],
  ];
  const shown = columns.filter(([label]) => showsOwner || label !== translate('stock_owner'));
  saveCsv('stock.csv', [shown.map(([label]) => label), ...lots.map((lot) => shown.map(([, cell]) => cell(lot)))]);
}

/// The lots that the user has ticked. They stay selected when a filter hides them.
class Selection {
  readonly bar = h('div', {class: 'pad row bulk', hidden: true});
  private readonly lots = new Set<Lot>();

  constructor(private readonly formPath: string, private readonly redrawList: () => void) {}

  column(assessments: Assessments): Column<Lot> {
    const label = translate('stock_select');
    const cell = (lot: Lot) => isStopped(lot, assessments) ? null : this.checkbox(lot);
    return {label, header: h('span', {class: 'sr'}, label), cell, isUnlabelled: true};
  }

  private checkbox(lot: Lot): HTMLElement {
    const toggle = () => {
      box.checked &&= this.lots.size < selectedMax;
      if (box.checked)
        this.lots.add(lot);
      else
        this.lots.delete(lot);
      this.showBar();
    };
    const label = translate('stock_select_named', {number: lot.source});
    const box: HTMLInputElement =
        h('input',
          {type: 'checkbox', value: lot.source, checked: this.lots.has(lot), 'aria-label': label, change: toggle});
    return box;
  }

  private showBar(): void {
    const lots = [...this.lots];
    const clear = () => {
      this.lots.clear();
      this.showBar();
      this.redrawList();
    };
    const sources = new URLSearchParams(lots.map(({source}) => ['source', source]));
    const summary = translate('stock_selected', {count: count(lots.length), weight: carats(totalOf(lots))});
    this.bar.hidden = lots.length === 0;
    replace(
        this.bar, h('b', {role: 'status'}, summary),
        h('button', {type: 'button', class: 'link', click: clear}, translate('stock_clear_selection')),
        h('a', {class: 'btn primary end', href: `${this.formPath}?${sources}`},
          translateCount('stock_reexport', lots.length)));
  }
}

function lotColumns({showsOwner, nowMs, assessments}: StockView, matching: Lot[]): Column<Lot>[] {
  const owner = ({owner: trader, ownerName}: Lot) => trader ?
      [h('bdi', {}, ownerName), ownerName === trader ? null : h('small', {}, trader)] :
      h('span', {class: 'soft'}, translate('not_reported'));
  const since = (lot: Lot) => [day(lot.since), h('small', {}, translateCount('stock_age', ageInDays(lot, nowMs)))];
  return [
    {
      label: translate('stock_lot'),
      cell: (lot) => [lotName(lot, true), lot.isFrozen ? frozenTag() : null],
      total: translateCount('stock_lots_total', matching.length),
      isUnlabelled: true
    },
    ...showsOwner ? [{label: translate('stock_owner'), cell: owner}] : [],
    {label: translate('stock_origin'), cell: (lot) => lot.originNames.join(', ')},
    {label: translate('stock_since'), cell: since},
    {label: translate('stock_left'), cell: caratsLeft, isNumber: true, total: amount(totalOf(matching))},
    concernsColumn((lot) => assessments(lot.source)),
  ];
}

/// Renders the totals of all lots.
export function stockTotals({lots, nowMs, assessments}: StockView): HTMLElement {
  const stopped = totalOf(lots.filter((lot) => isStopped(lot, assessments)));
  const oldest = lots.reduce((days, lot) => Math.max(days, ageInDays(lot, nowMs)), 0);
  const stat = (label: string, value: string) => h('div', {}, h('dt', {}, label), h('dd', {}, value));
  return h(
      'dl', {class: 'card stats'}, stat(translate('stock_available'), carats(totalOf(lots) - stopped)),
      stopped > 0 ? stat(translate('stock_stopped'), carats(stopped)) : null,
      stat(translate('stock_lots'), count(lots.length)),
      stat(translate('stock_oldest'), translateCount('stock_age', oldest)));
}

export function stockList(view: StockView): HTMLElement {
  const {lots, showsOwner, formPath} = view;
  const label = translate('stock_filter');
  const text = h('input', {type: 'search', name: 'text', class: 'grow', 'aria-label': label, placeholder: label});
  const owned = lots.filter(({owner: trader}) => trader !== '');
  const owner = filterList('owner', translate('stock_all_owners'), owned.map((lot) => [lot.owner, lot.ownerName]));
  const origins = lots.flatMap(({originNames}) => originNames);
  const origin = filterList('origin', translate('stock_all_origins'), origins.map((name) => [name, name]));
  const list = h('div');
  let shownMax = pageRows;

  const matching = () => lotsMatching(lots, text.value)
                             .filter((lot) => owner.value === '' || lot.owner === owner.value)
                             .filter((lot) => origin.value === '' || lot.originNames.includes(origin.value));
  const showMore = () => {
    shownMax += pageRows;
    draw();
  };
  const draw = () => {
    const found = matching();
    const columns = [...selection ? [selection.column(view.assessments)] : [], ...lotColumns(view, found)];
    const more = h('button', {type: 'button', click: showMore}, translate('stock_show_more'));
    replace(
        list,
        found.length === 0 ? emptyState(translate('stock_no_match')) : dataTable(columns, found.slice(0, shownMax)),
        found.length > shownMax ? h('p', {class: 'pad'}, more) : null);
  };
  const selection = formPath ? new Selection(formPath, draw) : undefined;
  const csv =
      h('button', {type: 'button', class: 'link end', click: () => download(view, matching())}, icon('download'),
        translate('csv'));
  draw();
  return h(
      'section', {id: 'stock', class: 'card'},
      h('div', {class: 'pad row noprint', input: draw}, text, showsOwner ? owner : null, origin, csv), selection?.bar,
      list);
}
