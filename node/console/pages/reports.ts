// The page Reports: statistics, annual reports, reviews, enforcement, mines and assistance.
import {Ledger} from '../api/ledger';
import {contextOf} from '../governance/context';
import {showReportLists} from '../governance/list_pages';

export async function showReports(ledger: Ledger, page: HTMLElement): Promise<void> {
  await showReportLists(await contextOf(ledger), page);
}
