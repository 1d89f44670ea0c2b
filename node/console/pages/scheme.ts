// The page Decisions: open matters, motions, meetings and working groups.
import {Ledger} from '../api/ledger';
import {contextOf} from '../governance/context';
import {showDecisions} from '../governance/list_pages';

export async function showScheme(ledger: Ledger, page: HTMLElement): Promise<void> {
  await showDecisions(await contextOf(ledger), page);
}
