// Verifies an evidence file.
import {Ledger} from '../api/ledger';

export async function showVerify(_ledger: Ledger, _page: HTMLElement, _subject: string): Promise<void> {}
