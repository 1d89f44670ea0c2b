// The page Indicators: the anomalies of the selected participant and year.
import {Ledger} from '../api/ledger';
import {showAnomaliesPage} from '../governance/anomalies_page';
import {contextOf} from '../governance/context';

export async function showIndicators(ledger: Ledger, page: HTMLElement): Promise<void> {
  await showAnomaliesPage(await contextOf(ledger), page);
}
