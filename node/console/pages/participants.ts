// The page Participants: governments, observers and applications for membership.
import {Ledger} from '../api/ledger';
import {contextOf} from '../governance/context';
import {showMembership} from '../governance/list_pages';

export async function showParticipants(ledger: Ledger, page: HTMLElement): Promise<void> {
  await showMembership(await contextOf(ledger), page);
}
