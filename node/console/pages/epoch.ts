// An epoch.
import {Ledger} from '../api/ledger';

export async function showEpoch(_ledger: Ledger, _page: HTMLElement, _subject: string): Promise<void> {}
