// Review visits and recommendations.
import {Ledger} from '../api/ledger';

export async function showReviews(_ledger: Ledger, _page: HTMLElement, _subject: string): Promise<void> {}
