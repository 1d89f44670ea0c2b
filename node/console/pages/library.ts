// The library of documents: /library, and /library/DIGEST for what the ledger has on one file.
import {Ledger} from '../api/ledger';
import {contextOf} from '../governance/context';
import {checkFile} from '../library/file_check';
import {showLibraryPage} from '../library/library_page';

export async function showLibrary(ledger: Ledger, page: HTMLElement, digest: string): Promise<void> {
  await showLibraryPage(await contextOf(ledger), page, digest);
}

/// Covers the current page with the check of a file that the user dropped on it.
export function checkDroppedFile(ledger: Ledger, file: File): Promise<void> {
  return checkFile(file, () => contextOf(ledger));
}
