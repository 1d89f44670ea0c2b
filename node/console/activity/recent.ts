// The card with the newest entries of the activity log.
import {searchActivity} from '../api/activity';
import {Ledger} from '../api/ledger';
import {h, link} from '../ui/dom';
import {showLoaded} from '../ui/failures';
import {card} from '../ui/layout';
import {translate} from '../words/words';

import {activityTable} from './entries';

const recentEntries = 5;

/// Never throws: a failure appears in the card.
export async function recentActivity(ledger: Ledger): Promise<HTMLElement> {
  const place = h('div', {});
  await showLoaded(place, async () => activityTable(await searchActivity(ledger, {}, recentEntries)));
  return card(translate('nav_activity'), place, link('/activity', translate('activity_view_all')));
}
