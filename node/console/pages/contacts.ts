// The authorities' contact details.
import {Ledger} from '../api/ledger';

export async function showContacts(_ledger: Ledger, _page: HTMLElement, _subject: string): Promise<void> {}
