// The stock that is available for re-export. A trader sees only the lots that it imported.
import {loadCompanyNames} from '../api/company_names';
import {Ledger} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {Stock} from '../issuing/stock';
import {isFiltered, keptInput, Listing, loadListing, stockList, stockTotals} from '../issuing/stock_list';
import {h, replace} from '../ui/dom';
import {emptyState, pageHead} from '../ui/layout';
import {translate} from '../words/words';

export async function showStock(ledger: Ledger, page: HTMLElement): Promise<void> {
  const isTrader = ledger.key?.kind === 'trader';
  const input = keptInput(ledger);
  const [countries, companies] = await Promise.all([localizedNames(ledger), loadCompanyNames(ledger)]);
  const view = {
    ledger,
    stock: new Stock(ledger, countries, companies),
    nowMs: Date.parse(ledger.status.ledger_time),
    showsOwner: !isTrader,
    formPath: isTrader        ? '/apply' :
        ledger.key?.exporting ? '/new' :
                                undefined
  };
  const [summary, first, filtered] = await Promise.all([
    view.stock.summary(), loadListing(view, {}), isFiltered(input.filter) ? loadListing(view, input.filter) : undefined,
    view.stock.load(input.selected)
  ]);
  const totals = summary && stockTotals(view, summary, first);
  const showTotals = (listing: Listing) =>
      summary && totals?.replaceChildren(...stockTotals(view, summary, listing).children);
  replace(
      page, pageHead(translate(isTrader ? 'nav_my_stock' : 'nav_stock'), {
        lead: translate(isTrader ? 'stock_lead_trader' : 'stock_lead')
      }),
      first.lots.length === 0 ? h('div', {class: 'card'}, emptyState(translate('stock_empty'))) :
                                [totals, stockList(view, summary, filtered ?? first, input, showTotals)]);
}
