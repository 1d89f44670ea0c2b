// One trader as an officer sees it: the enrolments that are in progress, the company's details and its people.
import {Ledger, Row} from '../api/ledger';
import {pause} from '../api/log_stream';
import {Invitation, invitations} from '../api/office';
import {personWithKey} from '../api/person_names';
import {certificatesPage} from '../frame/search';
import {Child, h, link, replace} from '../ui/dom';
import {backLink, card, emptyState, facts, menu, pageHead} from '../ui/layout';
import {navigationSignal, redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {day, translate} from '../words/words';

import {managesTraders, reviewRegistration, reviewRevocation, reviewSecondApproval} from './approvals';
import {confirmationCode} from './codes';
import {Directory, keyStatus, pendingInvitations, statusTag, Trader, traderName, traderStatus} from './directory';
import {invitationPollMs} from './enrol';
import {editCompany, invitePerson} from './invitations';
import {linkDetails} from './links';
import {displayName, editButton, personCell} from './person';
import {reviewRemoval} from './removal';
import {ActionButton, actionButtons, confirmCancellation, taskCard} from './steps';
import {missingRecordsAlert} from './trader_list';

interface View {
  ledger: Ledger;
  directory: Directory;
  trader: Trader;
  canSign: boolean;  ///< false for an office under rules that leave the keys of traders to the root key
  button: ActionButton;
}

const activeKeys = ({ledger, trader}: View) => trader.keys.filter((key) => keyStatus(ledger, key) === 'active');
const awaitingKeys = ({ledger, trader}: View) =>
    trader.keys.filter((key) => keyStatus(ledger, key) === 'needs_second_approval');

function openInvitationCard({ledger, trader, directory, button}: View, invitation: Invitation): HTMLElement {
  const renewal = {earlier: invitation, lostKey: invitation.replaces};
  return taskCard('enrolment_link_title', invitation.person?.name, linkDetails(ledger, invitation), [
    button('create_new_link', () => invitePerson(ledger, directory, trader, renewal)),
    button('cancel_invitation', () => confirmCancellation(ledger, invitation))
  ]);
}

function codeCheck(publicKey: string): Child {
  return [
    h('div', {}, h('small', {}, translate('confirmation_code')), confirmationCode(publicKey)),
    h('p', {}, translate('confirmation_code_for_officer'))
  ];
}

function submittedKeyCard(view: View, invitation: Invitation): HTMLElement {
  const {canSign, button} = view;
  const content =
      [codeCheck(invitation.public_key ?? ''), canSign ? null : alertBox('progress', translate('root_key_approves'))];
  return taskCard(
      invitation.replaces ? 'replacement_key_title' : 'submitted_key_title', invitation.person?.name, content, [
        canSign ? button('approve_key', () => reviewRegistration(view.ledger, view.trader, invitation), 'primary') :
                  null,
        button('reject_key', () => confirmCancellation(view.ledger, invitation))
      ]);
}

function secondApprovalCard({ledger, trader, button}: View, key: Row<'keys'>): HTMLElement {
  const isRegistrant = key['registered_by'] === ledger.key?.publicKey;
  const explanation = translate(isRegistrant ? 'second_approval_by_another' : 'second_approval_text');
  const name = personWithKey(trader.people, key['public_key'])?.name;
  return taskCard('second_approval_title', name, [h('p', {}, explanation), codeCheck(String(key['public_key']))], [
    isRegistrant ? null : button('approve_key', () => reviewSecondApproval(ledger, trader, key), 'primary'),
    button('reject_key', () => reviewRevocation(ledger, trader, key))
  ]);
}

function detailsCard({ledger, trader, directory, button}: View): HTMLElement {
  const {company} = trader;
  const notifications = translate(company?.wants_mail ? 'notifications_on' : 'notifications_off');
  const given = (text: string, dir: string) =>
      text ? h('bdi', {class: 'lines', dir}, text) : translate('detail_not_given');
  const content = !company ? emptyState(translate('no_company_details')) : facts([
    [translate('paper_party_address'), given(company.address, 'auto')],
    [translate('company_email_label'), given(company.email, 'ltr')],
    [translate('field_contact_phone'), given(company.phone, 'ltr')],
    [translate('mail_notifications_label'), directory.sendsMail ? notifications : null]
  ]);
  const edit = button(company ? 'edit_details' : 'add_details', () => editCompany(ledger, directory, trader), 'link');
  return card(translate('nav_company'), content, edit);
}

function keyActions(view: View, key: Row<'keys'>): Child {
  const {ledger, trader, directory, canSign, button} = view;
  const person = personWithKey(trader.people, key['public_key']);
  const name = person && displayName(person);
  const isLive = ['active', 'not_yet_valid'].includes(keyStatus(ledger, key));
  const replaceKey = () => invitePerson(ledger, directory, trader, {lostKey: String(key['public_key'])});
  const remove = person ? button('remove', () => reviewRemoval(ledger, person), 'link destructive', name) :
                          button('revoke_trader_key', () => reviewRevocation(ledger, trader, key), 'link destructive');
  return h(
      'div', {class: 'row key-actions noprint'}, editButton(ledger, person, button),
      isLive && directory.hasOfficeRecords ? button('replace_lost_key', replaceKey, 'link', name) : null,
      isLive && canSign ? remove : null);
}

function keysCard(view: View): HTMLElement {
  const {ledger, trader, canSign, directory: {hasOfficeRecords}} = view;
  const holder = (key: Row<'keys'>) => {
    const person = personWithKey(trader.people, key['public_key']);
    return person && personCell(ledger, person);
  };
  const keyLink = ({public_key: key}: Row<'keys'>) =>
      link(`/record/key/${key}`, h('code', {dir: 'ltr'}, `${String(key).slice(0, 16)}…`));
  const status = (key: Row<'keys'>) => [statusTag(keyStatus(ledger, key)), h('small', {}, day(key['revoked']))];
  const action = translate('actions');
  const columns: Column<Row<'keys'>>[] = [
    ...hasOfficeRecords ? [{label: translate('person_column'), cell: holder, isUnlabelled: true}] : [],
    {label: translate('field_public_key'), cell: keyLink},
    {label: translate('key_registered_column'), cell: (key) => day(key['registered'])},
    {label: translate('record_state'), cell: status},
    {label: action, header: h('span', {class: 'sr'}, action), cell: (key) => keyActions(view, key), isUnlabelled: true},
  ];
  const keys = [...trader.keys].sort(
      (one, other) => String(other['registered'] ?? '').localeCompare(String(one['registered'] ?? '')));
  return card(translate(hasOfficeRecords ? 'nav_people' : 'trader_keys_title'), [
    keys.length > 0 ? dataTable(columns, keys) : emptyState(translate('no_trader_keys')),
    canSign || keys.length === 0 ? null : h('footer', {}, h('small', {}, translate('root_key_revokes')))
  ]);
}

function headActions(view: View): Child {
  const {ledger, trader, directory, button} = view;
  const isEnrolling = pendingInvitations(trader).length + awaitingKeys(view).length > 0;
  const canInvite = directory.hasOfficeRecords;
  const isUrgent = !isEnrolling && activeKeys(view).length === 0;
  const earlier = trader.invitations[0]?.state === 'expired' && isUrgent ? trader.invitations[0] : undefined;
  const invite = () => invitePerson(ledger, directory, trader, {earlier});
  const party = ledger.key?.party ?? '';
  return [
    canInvite ? button(earlier ? 'create_new_link' : 'invite_person', invite, isUrgent ? 'primary' : undefined) : null,
    menu(
        translate('more_actions'),
        [
          link(certificatesPage({exporter: party, exporter_trader: trader.id}), translate('view_trader_exports')),
          link(certificatesPage({importer: party, importer_trader: trader.id}), translate('view_trader_imports'))
        ])
  ];
}

/// Redraws the page when the trader has used an open invitation, because the officer may be waiting on the telephone.
/// It also does so when the e-mail with the link fails, or gets through after all.
async function redrawOnChange(
    ledger: Ledger, page: HTMLElement, open: Invitation[], signal: AbortSignal): Promise<void> {
  for (await pause(invitationPollMs, signal); !signal.aborted; await pause(invitationPollMs, signal)) {
    const latest = await invitations(ledger).catch(() => []);
    const hasChanged = open.some(
        (shown) => latest.some(
            (one) => one.id === shown.id && (one.state !== 'open' || one.mail_failing !== shown.mail_failing)));
    if (hasChanged && !signal.aborted && !page.querySelector('.step')) return redraw();
  }
}

export async function showTrader(
    ledger: Ledger, page: HTMLElement, directory: Directory, trader: Trader): Promise<void> {
  const signal = navigationSignal();
  const problems = h('div');
  const button = actionButtons(problems);
  const view: View = {ledger, directory, trader, button, canSign: await managesTraders(ledger)};
  const pending = pendingInvitations(trader);
  const status = statusTag(traderStatus(ledger, trader));
  replace(
      page, backLink('/traders', translate('nav_traders')),
      pageHead(
          traderName(trader), {lead: translate('trader_id_lead', {id: trader.id}), status, actions: headActions(view)}),
      problems, missingRecordsAlert(directory),
      trader.company?.mail_failing || pending.some((one) => one.mail_failing && !one.person) ?
          alertBox('attention', translate('company_mail_failing')) :
          null,
      trader.company?.mail_stopped ? alertBox('attention', translate('company_mail_stopped')) : null,
      pending.map((one) => one.state === 'open' ? openInvitationCard(view, one) : submittedKeyCard(view, one)),
      awaitingKeys(view).map((key) => secondApprovalCard(view, key)),
      directory.hasOfficeRecords ? detailsCard(view) : null, keysCard(view));
  const open = pending.filter(({state}) => state === 'open');
  if (open.length > 0 && page.isConnected) void redrawOnChange(ledger, page, open, signal);
}
