// The stock that is available for re-export. A trader sees only the lots that it imported.
import {loadCompanyNames} from '../api/company_names';
import {Ledger} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {loadConcerns} from '../concerns/load';
import {loadStock} from '../issuing/stock';
import {stockList, stockTotals} from '../issuing/stock_list';
import {h, replace} from '../ui/dom';
import {emptyState, pageHead} from '../ui/layout';
import {translate} from '../words/words';

export async function showStock(ledger: Ledger, page: HTMLElement): Promise<void> {
  const isTrader = ledger.key?.kind === 'trader';
  const [countries, companies] = await Promise.all([localizedNames(ledger), loadCompanyNames(ledger)]);
  const lots = await loadStock(ledger, countries, companies);
  const view = {
    lots,
    assessments: await loadConcerns(ledger, lots.map(({source}) => source)),
    nowMs: Date.parse(ledger.status.ledger_time),
    showsOwner: !isTrader,
    formPath: isTrader        ? '/apply' :
        ledger.key?.exporting ? '/new' :
                                undefined
  };
  const isEmpty = view.lots.length === 0;
  replace(
      page, pageHead(translate(isTrader ? 'nav_my_stock' : 'nav_stock'), {
        lead: translate(isTrader ? 'stock_lead_trader' : 'stock_lead')
      }),
      isEmpty ? h('div', {class: 'card'}, emptyState(translate('stock_empty'))) : [stockTotals(view), stockList(view)]);
}
