// A block.
import {Ledger} from '../api/ledger';

export async function showBlock(_ledger: Ledger, _page: HTMLElement, _subject: string): Promise<void> {}
