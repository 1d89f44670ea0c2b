// How to audit the ledger.
import {Ledger} from '../api/ledger';

export async function showAudit(_ledger: Ledger, _page: HTMLElement, _subject: string): Promise<void> {}
