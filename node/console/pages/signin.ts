// /signin: signs in, and leads to the first page of the key's role. /signin/key: the signed-in key.
import {isLocalConsole} from '../account/local_console';
import {Ledger} from '../api/ledger';
import {showOwnKey} from '../enrolment/own_key';
import {showSignInForm} from '../enrolment/sign_in_form';
import {startPageOf} from '../frame/navigation';
import {redirect} from '../ui/router';

export async function showSignIn(ledger: Ledger, page: HTMLElement, subject: string): Promise<void> {
  const {key} = ledger;
  if (!key) return showSignInForm(ledger, page, (holder) => redirect(startPageOf(holder)));
  if (subject === 'key' && !isLocalConsole()) return showOwnKey(ledger, page, key);
  if (page.isConnected) redirect(startPageOf(key));
}
