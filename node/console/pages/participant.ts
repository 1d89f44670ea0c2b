// The page of one participant or observer: /participant/CODE.
import {Ledger} from '../api/ledger';
import {contextOf} from '../governance/context';
import {showParty} from '../governance/party_page';

export async function showParticipant(ledger: Ledger, page: HTMLElement, code: string): Promise<void> {
  await showParty(await contextOf(ledger), page, code);
}
