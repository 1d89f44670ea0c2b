// A block in the explorer: /block/HEIGHT_OR_DIGEST.
import {Ledger} from '../api/ledger';
import {showBlockPage} from '../explorer/block_page';
import {contextOf} from '../governance/context';

export async function showBlock(ledger: Ledger, page: HTMLElement, subject: string): Promise<void> {
  await showBlockPage(await contextOf(ledger), page, subject);
}
