// The pages Decisions, Measures and Participants, and those under /reports.
import {h, replace} from '../ui/dom';
import {pageHead} from '../ui/layout';
import {translate} from '../words/words';

import {Context} from './context';
import {decisionTabs, measureLists} from './decision_lists';
import {proposeButton} from './event_forms';
import {listCards, tabBar, tabOf} from './lists';
import {membershipOverview} from './membership_overview';
import {membershipTabs} from './participant_lists';
import {reportTabs} from './report_lists';

/// In each of these functions, `tabId` overrides the tab in the URL.
export async function showDecisions(context: Context, page: HTMLElement, tabId?: string): Promise<void> {
  const tab = tabOf(decisionTabs, tabId);
  const actions = proposeButton(context);
  replace(
      page, pageHead(translate('nav_scheme'), {lead: translate('scheme_text'), actions}),
      tabBar('/scheme', decisionTabs, tab), await listCards(context, tab.lists));
}

export async function showReportLists(context: Context, page: HTMLElement, tabId?: string): Promise<void> {
  const {key} = context.ledger;
  const tab = tabOf(reportTabs, tabId);
  const ownParticipant = key?.kind === 'observer' ? undefined : key?.party;
  const importsStatistics = tab.id === 'statistics' && context.signer.offered(['stats.trade']).length > 0;
  const actions = importsStatistics ? h('a', {href: '/import', class: 'btn'}, translate('import_statistics')) : null;
  // An office cannot sign reports, and should not have to guess why it sees no button.
  const events = tab.lists.flatMap((list) => list.events ?? []);
  const needsOtherKey = key?.kind === 'body' && events.length > 0 && context.signer.offered(events).length === 0;
  const lead = needsOtherKey ? translate('reports_lead_office') : null;
  replace(page, pageHead(translate(tab.title), {lead, actions}), await listCards(context, tab.lists, ownParticipant));
}

export async function showMeasureLists(context: Context, page: HTMLElement): Promise<void> {
  replace(
      page, pageHead(translate('nav_measures'), {lead: translate('measures_lead'), actions: proposeButton(context)}),
      await listCards(context, measureLists));
}

export async function showMembership(context: Context, page: HTMLElement, tabId?: string): Promise<void> {
  const tab = tabOf(membershipTabs, tabId);
  const content = await Promise.all(
      [tab.id === 'participants' ? membershipOverview(context) : null, listCards(context, tab.lists)]);
  replace(
      page, pageHead(translate('nav_participants'), {
        lead: translate('participants_lead'),
        actions: h('a', {href: '/contacts', class: 'btn'}, translate('nav_contacts'))
      }),
      tabBar('/participants', membershipTabs, tab), content);
}
