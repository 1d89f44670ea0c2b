// The page Network: whether the network is recording, and which validators are online.
import {Ledger} from '../api/ledger';
import {contextOf} from '../governance/context';
import {showNetwork} from '../governance/network_page';

export async function showNode(ledger: Ledger, page: HTMLElement): Promise<void> {
  await showNetwork(await contextOf(ledger), page);
}
