// A certificate's chain of custody.
import {Ledger} from '../api/ledger';

export async function showCustody(_ledger: Ledger, _page: HTMLElement, _subject: string): Promise<void> {}
