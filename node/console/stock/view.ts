// What the lists of the stock page share: their data, the filters, and the button that loads more rows.
import {Ledger} from '../api/ledger';
import {Stock, StockFilter} from '../issuing/stock';
import {Names} from '../records/correction_changes';
import {Child, h, replace} from '../ui/dom';
import {showLoaded} from '../ui/failures';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

/// A list shows this many rows at first, and this many more on each request.
export const pageRows = 100;

export interface StockView {
  ledger: Ledger;
  stock: Stock;
  names: Names;
  nowMs: number;  ///< the ledger's time
  showsOwner: boolean;
  formPath: string|undefined;  ///< the page that starts a re-export; undefined if the key cannot export
}

/// What the user has entered on the page.
export interface StockInput {
  filter: StockFilter;
  selected: string[];
}

/// The input of the latest visit, for a redraw and for the browser's Back button. It may name companies, so the
/// browser's history gets only the visit's id.
let kept: {visit: number, publicKey: string|undefined, input: StockInput}|undefined;

/// Returns the input of this entry in the browser's history, which begins with the `owner` and `origins` in the
/// address. The page updates the returned object.
export function keptInput({key}: Ledger): StockInput {
  const {visit} = (history.state ?? {}) as {visit?: number};
  if (kept && kept.visit === visit && kept.publicKey === key?.publicKey) return kept.input;
  const {owner = '', origins = ''} = Object.fromEntries(new URLSearchParams(location.search));
  kept = {visit: Math.random(), publicKey: key?.publicKey, input: {filter: {owner, origins}, selected: []}};
  history.replaceState({visit: kept.visit}, '');
  return kept.input;
}

export const isFiltered = (filter: StockFilter) => Object.values(filter).some(Boolean);

/// Renders a list whose first choice selects everything. It has `chosen` even if `values` no longer do, so that the
/// user can see and clear that filter.
export function filterList(
    name: string, all: string, values: string[], labelOf: (value: string) => string, chosen = ''): HTMLSelectElement {
  const options = [...new Set([...values, chosen])].filter(Boolean).map(
      (value) => h('option', {value, selected: value === chosen}, labelOf(value)));
  options.sort((one, other) => one.text.localeCompare(other.text));
  return h('select', {name, 'aria-label': all}, h('option', {value: ''}, all), options);
}

/// Says which goods the filter by origin leaves out, or returns null if there is no such filter.
export function originNotice({origin, origins}: StockFilter): Child {
  if (origins) return h('div', {class: 'pad'}, alertBox('attention', translate('origin_filter_exact')));
  if (!origin || origin === 'unknown') return null;
  return h('div', {class: 'pad'}, alertBox('progress', translate('origin_filter_declared')));
}

/// Renders a button that replaces the content of `list` with the result of `loadLonger`. The button has a place of its
/// own, so that a failure leaves the loaded rows alone.
export function moreButton(list: HTMLElement, text: string, loadLonger: () => Promise<Child>): HTMLElement {
  const load = async () => {
    const longer = await loadLonger();
    if (place.isConnected) replace(list, longer);
    return null;
  };
  const button = h('button', {type: 'button', click: () => void showLoaded(place, load)}, text);
  const place: HTMLElement = h('div', {class: 'pad'}, button);
  return place;
}
