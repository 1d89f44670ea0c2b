// The page Contacts: the published contact details of the participants' authorities.
import {Ledger} from '../api/ledger';
import {showContactDirectory} from '../governance/contacts_page';
import {contextOf} from '../governance/context';

export async function showContacts(ledger: Ledger, page: HTMLElement): Promise<void> {
  await showContactDirectory(await contextOf(ledger), page);
}
