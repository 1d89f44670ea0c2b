// The page of any ledger record: /record/KIND/ID.
import {Ledger} from '../api/ledger';
import {contextOf} from '../governance/context';
import {showLedgerRecord} from '../governance/record_page';

export async function showRecord(ledger: Ledger, page: HTMLElement, key: string): Promise<void> {
  await showLedgerRecord(await contextOf(ledger), page, key);
}
