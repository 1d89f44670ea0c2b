// The navigation of each role, and the count of pending work in it.
import {Holder} from '../keys/keys';
import {countBadge} from '../ui/layout';
import {count} from '../words/words';

import {Navigation, publicNavigation, setTitlePrefix} from './header';

const queue: Navigation = [['today', 'nav_queue']];
const office: Navigation =
    [...queue, ['certificates', 'nav_certificates'], ['stock', 'nav_stock'], ['traders', 'nav_traders']];
const administrator: Navigation = [['people', 'nav_people'], ['activity', 'nav_activity'], ['privacy', 'nav_privacy']];
const verify: Navigation = [['', 'check']];
const more: Navigation = [['more', 'nav_more']];

/// The navigation by kind of key.
const navigations: Record<string, Navigation> = {
  body: [...office, ...verify, ...more],
  // One line has no space for the front page, to which the logo leads too.
  root: [...office, ...administrator, ...more],
  administrator,
  trader: [['my', 'nav_my'], ['stock', 'nav_my_stock'], ...verify, ['company', 'nav_company'], ...more],
  observer: [
    ...queue, ['certificates', 'nav_certificates'], ['indicators', 'nav_indicators'], ['figures', 'nav_figures'],
    ['audit', 'nav_audit'], ...more
  ],
};

/// The navigation of delegates and other keys that do not handle goods.
const otherNavigation: Navigation = [...queue, ['scheme', 'nav_scheme'], ...verify, ...more];

export function navigationOf(key: Holder|undefined): Navigation {
  return key ? navigations[key.kind] ?? otherNavigation : publicNavigation;
}

/// Returns the path of the page on which the key's holder starts.
export function startPageOf(key: Holder): string {
  return `/${navigationOf(key)[0]?.[0]}`;
}

/// Shows the number of pending tasks beside the first link, and in the title of the browser's tab. Shows a question
/// mark if the number is undefined, because no number would mean that there is nothing to do.
export function showPendingCount(counted: number|undefined): void {
  setTitlePrefix(counted === 0 ? '' : `(${counted === undefined ? '?' : count(counted)}) `);
  const first = document.querySelector('.nav a');
  first?.querySelector('.count')?.remove();
  if (counted !== 0) first?.append(' ', countBadge(counted ?? null));
}
