// The list of a government's officers and administrators, below the enrolments that are in progress.
import {Ledger, Row} from '../api/ledger';
import {pause} from '../api/log_stream';
import {optional} from '../api/optional_data';
import {People, people, Person, PersonStatus} from '../api/people';
import {personWithKey} from '../api/person_names';
import {roleName, statusTag, traderStatuses} from '../enrolment/directory';
import {invitationPollMs} from '../enrolment/enrol';
import {isFresh, linkDetails} from '../enrolment/links';
import {displayName, editButton, liveKeys, personCell} from '../enrolment/person';
import {reviewRemoval} from '../enrolment/removal';
import {ActionButton, actionButtons, confirmCancellation, taskCard} from '../enrolment/steps';
import {choiceInAddress} from '../ui/address';
import {Child, h, link, replace} from '../ui/dom';
import {icon} from '../ui/icons';
import {emptyState, pageHead, tabs} from '../ui/layout';
import {navigationSignal, redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {day, moment, TextKey, translate} from '../words/words';

import {canApprove, KeyRequest, openRequest, requestsOf, requestState} from './officer_approval';
import {openInvitation, roleOf} from './officer_invitation';

interface View {
  ledger: Ledger;
  staff: People;
  signatures: Row<'last_signatures'>[]|undefined;  ///< the last one of each key; undefined if they could not be loaded
  button: ActionButton;
}

const endedStatuses: PersonStatus[] = ['removed', 'expired', 'declined', 'cancelled'];

export const managesOfficers = ({key}: Ledger) => key?.kind === 'administrator' || key?.kind === 'root';

function requestAlert({ledger, staff, button}: View, request: KeyRequest, isPrimary: boolean): HTMLElement {
  const name = displayName(request.person);
  const text =
      h('div', {class: 'grow'}, h('h2', {}, translate('approval_needed', {name})),
        h('p', {}, requestState(ledger, staff, request)));
  const review =
      button('approval_review', () => openRequest(ledger, staff, request), isPrimary ? 'primary' : undefined, name);
  return alertBox('attention', h('div', {class: 'row key-request'}, text, review));
}

function linkCard({ledger, staff, button}: View, person: Person): Child {
  const {invitation} = person;
  if (invitation?.state !== 'open' || !(isFresh(ledger, invitation) || invitation.mail_failing)) return null;
  return taskCard('enrolment_link_title', person.name, linkDetails(ledger, invitation), [
    button('create_new_link', () => openInvitation(ledger, staff, person)),
    button('cancel_invitation', () => confirmCancellation(ledger, invitation))
  ]);
}

function actionsOf({ledger, staff, button}: View, person: Person): Child {
  const action = (text: TextKey, run: () => unknown, style = 'link') => button(text, run, style, displayName(person));
  const {invitation, kind} = person;
  const [request] = requestsOf(person);
  const hasKey = liveKeys(person).some(({status}) => status !== 'needs_second_approval');
  const remove = hasKey ? action('remove', () => reviewRemoval(ledger, person), 'link destructive') : null;
  if (kind === 'administrator') return ledger.key?.kind === 'root' ? remove : null;
  if (request) return [action('queue_review', () => openRequest(ledger, staff, request)), remove];
  const isInvited = invitation?.state === 'open' || person.status === 'link_expired';
  const invite = () => openInvitation(ledger, staff, person);
  return [
    hasKey || person.name ? action(hasKey && !isInvited ? 'officer_replace_key' : 'create_new_link', invite) : null,
    invitation && isInvited ? action('cancel_invitation', () => confirmCancellation(ledger, invitation)) : null, remove
  ];
}

function statusCell(person: Person): Child {
  const {status, invitation, keys} = person;
  const ended = endedStatuses.includes(status) ? keys.flatMap((key) => key.ended ?? []).sort().pop() : undefined;
  const note =
      invitation?.state === 'open' ? translate('person_link_expires', {day: day(invitation.expires)}) : day(ended);
  return [statusTag(status), h('small', {}, note)];
}

function lastSignature({signatures}: View, person: Person): Child {
  if (!signatures) return '?';
  const times = signatures.filter((row) => personWithKey([person], row['public_key'])).flatMap(({at}) => at ?? []);
  return times.length > 0 ? moment(times.sort().pop()) : h('span', {class: 'soft'}, translate('person_no_signature'));
}

function peopleTable(view: View, rows: Person[]): HTMLElement {
  const {ledger, button} = view;
  const role = (person: Person) =>
      [person.kind === 'administrator' ? translate('person_administrator') : roleName(roleOf(person)),
       h('small', {}, h('bdi', {}, person.holder))];
  const actions = (person: Person) =>
      h('div', {class: 'row key-actions noprint'}, editButton(ledger, person, button),
        managesOfficers(ledger) ? actionsOf(view, person) : null);
  const label = translate('actions');
  const columns: Column<Person>[] = [
    {label: translate('person_column'), cell: (person) => personCell(ledger, person), isUnlabelled: true},
    {label: translate('person_role'), cell: role},
    {label: translate('person_last_signature'), cell: (person) => lastSignature(view, person)},
    {label: translate('record_state'), cell: statusCell},
    {label, header: h('span', {class: 'sr'}, label), cell: actions, isUnlabelled: true},
  ];
  const rank = ({status}: Person) => traderStatuses.indexOf(status);
  const order = (one: Person, other: Person) => rank(one) - rank(other) || other.kind.localeCompare(one.kind) ||
      displayName(one).localeCompare(displayName(other));
  return dataTable(columns, [...rows].sort(order));
}

function rulesNote({ledger, staff}: View): Child {
  if (!staff.has_administrator_rules) return translate('people_rules_old');
  const appoint = ledger.key?.kind === 'root' ? [' ', link('/events/key.register', translate('people_appoint'))] : null;
  return [translate(staff.approval === 'root' ? 'people_rules_root' : 'people_rules'), appoint];
}

function listCard(view: View): HTMLElement {
  const showsRemoved = choiceInAddress('list', ['removed']) === 'removed';
  const listed = (isEnded: boolean) =>
      view.staff.people.filter(({status}) => endedStatuses.includes(status) === isEnded);
  const tab = (address: string, text: TextKey, isEnded: boolean) =>
      ({address, text: translate(text), isCurrent: isEnded === showsRemoved, count: listed(isEnded).length});
  const rows = listed(showsRemoved);
  return h(
      'section', {class: 'card', id: 'people'},
      tabs(
          translate('nav_people'),
          [tab('/people', 'people_current', false), tab('/people?list=removed', 'people_former', true)]),
      rows.length > 0 ? peopleTable(view, rows) : emptyState(translate('people_none')),
      h('footer', {}, h('p', {class: 'soft'}, rulesNote(view))));
}

/// Polls, because an administrator may be waiting on the telephone, and cannot follow a members-only log.
async function redrawOnChange({ledger, staff}: View, page: HTMLElement, signal: AbortSignal): Promise<void> {
  for (await pause(invitationPollMs, signal); !signal.aborted; await pause(invitationPollMs, signal)) {
    const latest = await people(ledger).catch(() => staff);  // the next request may succeed
    if (JSON.stringify(latest) !== JSON.stringify(staff) && !signal.aborted && !page.querySelector('.step'))
      return redraw();
  }
}

/// Shows the page, with `below` at its end.
export async function showStaff(ledger: Ledger, page: HTMLElement, staff: People, below: Child): Promise<void> {
  const signatures =
      await optional(ledger.query('last_signatures', {participant: ledger.status.participant}), undefined);
  const problems = h('div');
  const view = {ledger, staff, signatures, button: actionButtons(problems)};
  const requests = staff.people.flatMap(requestsOf).filter((request) => canApprove(ledger, staff, request));
  const links = staff.people.flatMap((person) => linkCard(view, person) ?? []);
  const click = () => openInvitation(ledger, staff);
  const invite =
      h('button', {type: 'button', class: requests.length + links.length === 0 && 'primary', click}, icon('plus'),
        translate('invite_officer'));
  replace(
      page,
      pageHead(
          translate('nav_people'), {lead: translate('people_lead'), actions: managesOfficers(ledger) ? invite : null}),
      problems, links, requests.map((request, at) => requestAlert(view, request, at + links.length === 0)),
      listCard(view), below);
  if (page.isConnected) void redrawOnChange(view, page, navigationSignal());
}
