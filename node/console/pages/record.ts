// The page of any ledger record: /record/KIND/ID.
import {correctionPage} from '../api/corrections';
import {Ledger} from '../api/ledger';
import {contextOf} from '../governance/context';
import {showLedgerRecord} from '../governance/record_page';
import {redirect} from '../ui/router';

export async function showRecord(ledger: Ledger, page: HTMLElement, key: string): Promise<void> {
  if (key.startsWith('document/')) return redirect(`/${key}`);
  if (key.startsWith('correction/')) return redirect(correctionPage(key.slice('correction/'.length)));
  await showLedgerRecord(await contextOf(ledger), page, key);
}
