// An epoch in the explorer: /epoch/N.
import {Ledger} from '../api/ledger';
import {showEpochPage} from '../explorer/epoch_page';
import {contextOf} from '../governance/context';

export async function showEpoch(ledger: Ledger, page: HTMLElement, subject: string): Promise<void> {
  await showEpochPage(await contextOf(ledger), page, subject);
}
