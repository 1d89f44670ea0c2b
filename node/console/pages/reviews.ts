// The page Reviews: review visits and recommendations.
import {Ledger} from '../api/ledger';
import {contextOf} from '../governance/context';
import {showReviewsPage} from '../governance/reviews_page';

export async function showReviews(ledger: Ledger, page: HTMLElement): Promise<void> {
  await showReviewsPage(await contextOf(ledger), page);
}
