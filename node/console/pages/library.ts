// The library of documents: /library, and /library/DIGEST for what the ledger has on one file.
import {Ledger} from '../api/ledger';
import {showSignInForm} from '../enrolment/sign_in_form';
import {contextOf} from '../governance/context';
import {checkFile} from '../library/file_check';
import {lists, showLibraryPage} from '../library/library_page';
import {choiceInAddress} from '../ui/address';
import {redraw} from '../ui/router';

export async function showLibrary(ledger: Ledger, page: HTMLElement, digest: string): Promise<void> {
  const needsKey = (choiceInAddress('list', lists) ?? 'published') !== 'published';
  if (needsKey && !ledger.key) return showSignInForm(ledger, page, redraw);
  await showLibraryPage(await contextOf(ledger), page, digest);
}

/// Covers the current page with the check of a file that the user dropped on it.
export function checkDroppedFile(ledger: Ledger, file: File): Promise<void> {
  return checkFile(file, () => contextOf(ledger));
}
