// The page Statistics: charts and a map of the trade of the selected participant and year.
import {Ledger} from '../api/ledger';
import {contextOf} from '../governance/context';
import {showTradeCharts} from '../governance/trade_charts';

export async function showFigures(ledger: Ledger, page: HTMLElement): Promise<void> {
  await showTradeCharts(await contextOf(ledger), page);
}
