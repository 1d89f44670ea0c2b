// An envelope.
import {Ledger} from '../api/ledger';

export async function showEnvelope(_ledger: Ledger, _page: HTMLElement, _subject: string): Promise<void> {}
