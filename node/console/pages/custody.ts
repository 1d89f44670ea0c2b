// A certificate's chain of custody: /custody/NUMBER, with an id or a printed number.
import {Ledger} from '../api/ledger';
import {showCustodyPage} from '../custody/custody_page';
import {fetchEvidence, saveEvidence} from '../evidence/download';


export function showCustody(ledger: Ledger, page: HTMLElement, number: string): Promise<void> {
  return showCustodyPage(ledger, page, number, {fetchEvidence, saveEvidence});
}
