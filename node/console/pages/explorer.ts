// The ledger explorer.
import {Ledger} from '../api/ledger';

export async function showExplorer(_ledger: Ledger, _page: HTMLElement, _subject: string): Promise<void> {}
