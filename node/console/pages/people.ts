// /people: the officers and administrators of the signed-in user's government.
import {recentActivity} from '../activity/recent';
import {Ledger} from '../api/ledger';
import {keptPeople} from '../api/person_names';
import {managesOfficers, showStaff} from '../people/people_page';
import {h, link, replace} from '../ui/dom';
import {emptyState, pageHead} from '../ui/layout';
import {redirect} from '../ui/router';
import {translate} from '../words/words';

export async function showPeople(ledger: Ledger, page: HTMLElement): Promise<void> {
  if (ledger.key?.kind === 'trader') return redirect('/company');
  const staff = await keptPeople(ledger);
  if (!staff) {
    const explanation = emptyState(translate('people_elsewhere'), link('/today', translate('nav_queue')));
    return replace(page, pageHead(translate('nav_people')), h('div', {class: 'card'}, explanation));
  }
  const activity = h('div');
  await showStaff(ledger, page, staff, activity);
  if (managesOfficers(ledger)) replace(activity, await recentActivity(ledger));
}
