// The list of stock within a form, from which the user adds the sources of a re-export or a write-off.
import {responseRowsMax} from '../api/ledger';
import {chipsIfAny} from '../concerns/chips';
import {Assessments, loadConcerns} from '../concerns/load';
import {h} from '../ui/dom';
import {showLoaded} from '../ui/failures';
import {emptyState} from '../ui/layout';
import {Column, dataTable} from '../ui/table';
import {afterTyping} from '../ui/typing';
import {count, day, translate} from '../words/words';

import {FormContext} from './form_context';
import {blockedTag, caratsLeft, isBlocked, isStopped, Lot, lotName, StockUse} from './stock';

/// The picker shows this many lots, oldest first. The filter finds the others.
const shownMax = 6;

/// `chosen` returns the sources that the form already has. `add` is called with the lot that the user picks. Call
/// `update` to load the list, and again after the sources have changed. `held` is as in Sources: those lots come
/// first, and their held carats count as available.
export function stockPicker(
    {ledger, stock, isTrader}: FormContext, use: StockUse, held: Map<string, number>, chosen: () => string[],
    add: (lot: Lot) => void): {element: HTMLElement, update: () => void} {
  const label = translate('stock_filter');
  const filter = h('input', {type: 'search', name: 'stock_filter', 'aria-label': label, placeholder: label});
  const list = h('div', {}, h('p', {class: 'pad soft'}, translate('loading')));
  const addButton = (lot: Lot) =>
      h('button', {
        type: 'button',
        'data-source': lot.source,
        'aria-label': translate('source_add_named', {number: lot.source}),
        click: () => add(lot)
      },
        translate('source_add'));
  const action = (lot: Lot, assessments: Assessments) => {
    if (use === 'write_off' || held.has(lot.source)) return addButton(lot);
    if (isBlocked(lot, assessments)) return blockedTag();
    return isStopped(lot, assessments) ? null : addButton(lot);
  };
  const owner = (lot: Lot) => isTrader || !lot.ownerName ? null : h('small', {}, h('bdi', {}, lot.ownerName));
  const columns = (assessments: Assessments): Column<Lot>[] =>
      [{
        label: translate('stock_lot'),
        cell: (lot) => [lotName(lot, false), owner(lot), chipsIfAny(assessments(lot.source))],
        isUnlabelled: true
      },
       {label: translate('section_origin'), cell: (lot) => lot.originNames.join(', ')},
       {label: translate('stock_since'), cell: (lot) => h('span', {class: 'whole'}, day(lot.since))},
       {label: translate('stock_left'), cell: caratsLeft, isNumber: true},
       {
         label: translate('source_add'),
         header: h('span', {class: 'sr'}, translate('source_add')),
         cell: (lot) => action(lot, assessments),
         isUnlabelled: true
       },
  ];
  const load = async () => {
    const [text, sources] = [filter.value, chosen()];
    // A search also finds frozen lots, so that the user learns why a lot cannot be added.
    const omitsFrozen = use === 'reexport' && text.trim() === '';
    const page = await stock.page({text, omitsFrozen}, Math.min(shownMax + sources.length, responseRowsMax));
    const unchosen = [...held.keys()].filter((source) => !sources.includes(source));
    const own = await stock.drawnLots(text.trim() ? unchosen : unchosen.slice(0, shownMax + 1), text);
    const listed = [...sources, ...own.map(({source}) => source)];
    const lots = [...own, ...page.lots.filter(({source}) => !listed.includes(source))].map(
        (lot) => ({...lot, leftCenticarats: lot.leftCenticarats + (held.get(lot.source) ?? 0)}));
    if (lots.length === 0) return emptyState(translate(text ? 'stock_no_match' : 'stock_none_to_add'));
    const shown = lots.slice(0, shownMax);
    const assessments = await loadConcerns(ledger, shown.map(({source}) => source));
    const more = h('small', {class: 'pad'}, translate('stock_more_to_filter', {shown: count(shown.length)}));
    return [
      stock.ignoredWordsNote(text), dataTable(columns(assessments), shown),
      page.more || lots.length > shownMax ? more : null
    ];
  };
  const draw = afterTyping(() => void showLoaded(list, load));
  let drawnFor = '';
  const update = () => {
    // Redrawing between the press and the release of a button would swallow its click.
    const wanted = JSON.stringify([filter.value, chosen()]);
    if (wanted === drawnFor) return;
    drawnFor = wanted;
    // Until the new rows arrive, a second click must not add the same lot again.
    list.inert = true;
    draw();
  };
  filter.addEventListener('input', update);
  // Enter in the filter must not submit the certificate form.
  filter.addEventListener('keydown', (event) => event.key === 'Enter' && event.preventDefault());
  const title = use === 'reexport' ? h('h3', {}, translate('stock_available')) : h('h2', {}, translate('nav_stock'));
  const header = h('header', {class: 'row'}, title, filter);
  return {element: h('div', {id: 'stock-picker', class: 'card'}, header, list), update};
}
