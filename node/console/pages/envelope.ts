// An envelope in the explorer: /envelope/ID.
import {Ledger} from '../api/ledger';
import {showEnvelopePage} from '../explorer/envelope_page';
import {contextOf} from '../governance/context';

export async function showEnvelope(ledger: Ledger, page: HTMLElement, subject: string): Promise<void> {
  await showEnvelopePage(await contextOf(ledger), page, subject);
}
