// The page Statistics: the published figures and the ledger's trade, for the selected participant and year.
import {Ledger} from '../api/ledger';
import {contextOf} from '../governance/context';
import {showStatistics} from '../governance/figures_page';

export async function showFigures(ledger: Ledger, page: HTMLElement): Promise<void> {
  await showStatistics(await contextOf(ledger), page);
}
