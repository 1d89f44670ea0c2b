// Finds the page and the list on which an event or a kind of record belongs.
import {TextKey} from '../words/words';

import {Context} from './context';
import {decisionTabs, measureLists} from './decision_lists';
import {showDecisions, showMeasureLists, showMembership, showReportLists} from './list_pages';
import {List, ListTab} from './lists';
import {showNetwork} from './network_page';
import {leavingEvents, membershipTabs, networkLists, partyTabs} from './participant_lists';
import {showParty} from './party_page';
import {reportTabs} from './report_lists';

export interface Place {
  address: string;
  title: TextKey;
  lists: List[];
  show: (context: Context, page: HTMLElement) => Promise<void>;
}

/// Without a `pageTitle`, each tab is a page of its own.
function tabPlaces(
    path: string, pageTitle: TextKey|undefined, all: ListTab[],
    show: (context: Context, page: HTMLElement, tabId: string) => Promise<void>): Place[] {
  return all.map(({id, title, lists}) => ({
                   address: `${path}?list=${id}`,
                   title: pageTitle ?? title,
                   lists,
                   show: (context, page) => show(context, page, id)
                 }));
}

const decisions = tabPlaces('/scheme', 'nav_scheme', decisionTabs, showDecisions);
const sharedPlaces: Place[] = [
  ...decisions,
  ...tabPlaces('/reports', undefined, reportTabs, showReportLists),
  ...tabPlaces('/participants', 'nav_participants', membershipTabs, showMembership),
  {address: '/measures', title: 'nav_measures', lists: measureLists, show: showMeasureLists},
  {address: '/explorer', title: 'nav_explorer', lists: networkLists, show: showNetwork},
];

/// Returns the place that lists this kind of record, such as "motion".
export function placeOfRecord(record: string): Place|undefined {
  return sharedPlaces.find(({lists}) => lists.some((list) => list.record === record));
}

/// Returns the place that offers an event to the key of `party`, or that lists the record on which the event acts.
/// `on` is that record's key pattern. The default is the page Decisions.
export function placeOfEvent(event: string, on: string|undefined, party: string): Place {
  const own = tabPlaces(
      `/participant/${party}`, 'own_settings', partyTabs, (context, page, id) => showParty(context, page, party, id));
  const [overview, keys] = own;
  const record = on?.split('/')[0] ?? '';
  const offering = [...sharedPlaces, ...own].find(({lists}) => lists.some(({events}) => events?.includes(event)));
  const ofOwnPage = leavingEvents.includes(event) ? overview : record === 'key' ? keys : undefined;
  return offering ?? ofOwnPage ?? placeOfRecord(record) ?? decisions[0] as Place;
}
