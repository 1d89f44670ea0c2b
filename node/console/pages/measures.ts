// The page Measures: embargoes, suspensions and national import bans.
import {Ledger} from '../api/ledger';
import {contextOf} from '../governance/context';
import {showMeasureLists} from '../governance/list_pages';

export async function showMeasures(ledger: Ledger, page: HTMLElement): Promise<void> {
  await showMeasureLists(await contextOf(ledger), page);
}
