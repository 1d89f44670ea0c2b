// The page of one document: /document/PARTY-DIGEST.
import {Ledger} from '../api/ledger';
import {contextOf} from '../governance/context';
import {showDocumentPage} from '../library/document_page';

export async function showDocument(ledger: Ledger, page: HTMLElement, id: string): Promise<void> {
  await showDocumentPage(await contextOf(ledger), page, id);
}
