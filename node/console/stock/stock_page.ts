// The stock page: its stops, its totals, and one of its three lists. A trader sees only the lots that it imported.
import {loadCompanyNames} from '../api/company_names';
import {Ledger} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {concernTitle, hasStop} from '../concerns/concern';
import {Lot, Stock} from '../issuing/stock';
import {hasWriteOffs, mayWriteOff, writeOffFormPage} from '../records/write_offs';
import {choiceInAddress, refuseOtherParameters} from '../ui/address';
import {Child, h, link, replace, withWholeIds} from '../ui/dom';
import {pageHead, Tab, tabs} from '../ui/layout';
import {alertBox} from '../ui/status';
import {actionLabel, carats, count, day, translate} from '../words/words';

import {balanceList, balanceTotals} from './balances';
import {Listing, loadListing, lotList} from './lots';
import {keptInput, StockView} from './view';
import {writeOffList} from './write_off_list';

/// The alert names this many lots with a stop, and counts the others.
const namedStopsMax = 3;
const lotsPage = '/stock?list=lots';

async function loadView(ledger: Ledger): Promise<StockView> {
  const isTrader = ledger.key?.kind === 'trader';
  const [participants, companies] = await Promise.all([localizedNames(ledger), loadCompanyNames(ledger)]);
  const officersPath = ledger.key?.exporting ? '/new' : undefined;
  return {
    ledger,
    stock: new Stock(ledger, participants, companies),
    names: {participants, companies},
    nowMs: Date.parse(ledger.status.ledger_time),
    showsOwner: !isTrader,
    formPath: isTrader ? '/apply' : officersPath
  };
}

function heading({ledger, showsOwner, formPath}: StockView): HTMLElement {
  const actions = [
    mayWriteOff(ledger) ? h('a', {href: writeOffFormPage, class: 'btn'}, actionLabel('stock.write_off')) : null,
    formPath ? h('a', {href: `${formPath}?reexport`, class: 'btn primary'}, translate('stock_new_reexport')) : null
  ];
  const lead = translate(showsOwner ? 'stock_lead' : 'stock_lead_trader', {day: day(ledger.status.ledger_time)});
  return pageHead(translate(showsOwner ? 'nav_stock' : 'nav_my_stock'), {lead, actions});
}

function stopsAlert({showsOwner}: StockView, {lots, more, assessments}: Listing): Child {
  const stopped = lots.filter(({source}) => hasStop(assessments(source)));
  const limit = more ? h('p', {}, translate('stock_oldest_checked', {count: count(lots.length)})) : null;
  if (stopped.length === 0) return limit && alertBox('progress', limit);
  const line = ({source, partnerName, ownerName, leftCenticarats}: Lot) => {
    const stops = assessments(source).concerns.filter(({level}) => level === 'stop').map(concernTitle);
    const details = [...stops, showsOwner ? ownerName : '', carats(leftCenticarats)].filter(Boolean);
    return h(
        'p', {}, h('b', {}, withWholeIds(translate('stock_do_not_reexport', {number: source}))), ' ',
        details.map((text) => [h('bdi', {}, withWholeIds(text)), ' · ']),
        link(partnerName ? `/certificate/${source}` : lotsPage, translate('stock_view_concerns')));
  };
  const others = stopped.length - namedStopsMax;
  return alertBox(
      'blocked', stopped.slice(0, namedStopsMax).map(line),
      others > 0 ? h('p', {}, link(lotsPage, translate('earlier_more', {count: count(others)}))) : null, limit);
}

function upperBoundNote(ledger: Ledger): Child {
  if (hasWriteOffs(ledger)) return null;
  return alertBox('attention', h('b', {}, translate('stock_upper_bound')), ' ', translate('stock_upper_bound_text'));
}

/// Throws Refusal.
export async function showStockPage(ledger: Ledger, page: HTMLElement): Promise<void> {
  const input = keptInput(ledger);
  const view = await loadView(ledger);
  const [total, oldest] = await Promise.all([ledger.sums('stock_balances', view.stock.own), loadListing(view, {})]);
  const balances = {
    id: 'balances',
    text: translate(view.showsOwner ? 'stock_balances' : 'stock_balances_trader'),
    load: () => balanceList(view, oldest, input)
  };
  const lots = {
    id: 'lots',
    text: translate('stock_lots'),
    count: Number(total['lots'] ?? 0),
    load: () => lotList(view, oldest, input)
  };
  const writeOffs = {id: 'write-offs', text: translate('stock_write_offs'), load: () => writeOffList(view, input)};
  const lists = [balances, lots, ...hasWriteOffs(ledger) ? [writeOffs] : []];
  const wanted = choiceInAddress('list', lists.map(({id}) => id));
  refuseOtherParameters(['list', 'owner', ...wanted === writeOffs.id ? [] : ['origins']]);
  const current = lists.find(({id}) => id === wanted) ?? balances;
  const links = lists.map((list): Tab => ({...list, address: `/stock?list=${list.id}`, isCurrent: list === current}));
  replace(
      page, heading(view), stopsAlert(view, oldest), upperBoundNote(ledger), balanceTotals(view, total),
      h('section', {id: 'stock', class: 'card', 'data-restored': true}, tabs(translate('nav_stock'), links),
        await current.load()));
}
