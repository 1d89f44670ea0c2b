// One trader as an officer sees it: the enrolment that is in progress, the company's details and its keys.
import {Ledger, Row} from '../api/ledger';
import {pause} from '../api/log_stream';
import {cancelInvitation, Invitation, invitations} from '../api/office';
import {certificatesPage} from '../frame/search';
import {Child, h, link, replace} from '../ui/dom';
import {formCard, messageOf, showErrors, unsaved} from '../ui/fields';
import {backLink, card, emptyState, facts, menu, padded, pageHead} from '../ui/layout';
import {navigationSignal, redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {openStep, showNotice} from '../ui/step';
import {Column, dataTable} from '../ui/table';
import {day, moment, TextKey, translate} from '../words/words';

import {managesTraders, reviewRegistration, reviewRevocation, reviewSecondApproval} from './approvals';
import {confirmationCode} from './codes';
import {Directory, keyStatus, pendingInvitations, statusTag, Trader, traderName, traderStatus} from './directory';
import {invitationPollMs} from './enrol';
import {editCompany, freshLink, inviteAgain} from './invitations';
import {missingRecordsAlert} from './trader_list';

interface View {
  ledger: Ledger;
  directory: Directory;
  trader: Trader;
  canSign: boolean;  ///< false for an office under rules that leave the keys of traders to the root key
  /// Renders a button. If `action` throws, the error appears at the top of the page.
  button: (text: TextKey, action: () => unknown, style?: 'primary'|'link') => HTMLElement;
}

const activeKeys = ({ledger, trader}: View) => trader.keys.filter((key) => keyStatus(ledger, key) === 'active');
const awaitingKeys = ({ledger, trader}: View) =>
    trader.keys.filter((key) => keyStatus(ledger, key) === 'needs_second_approval');

/// Asks before it cancels an invitation, or rejects the key that was submitted for it.
function confirmCancellation({ledger, trader}: View, {id, state}: Invitation): void {
  const [action, consequence, result]: [TextKey, TextKey, TextKey] = state === 'open' ?
      ['cancel_invitation', 'cancel_invitation_text', 'invitation_cancelled'] :
      ['reject_key', 'reject_key_text', 'key_rejected'];
  const cancel = async () => {
    await cancelInvitation(ledger, id);
    redraw();
    showNotice(translate(result));
  };
  const place = openStep();
  const form = formCard(unsaved, h('p', {}, translate(consequence)), translate(action), cancel);
  replace(place, h('div', {class: 'narrow stack'}, pageHead(translate(action), {lead: traderName(trader)}), form));
  place.querySelector('h1')?.focus();
}

function taskCard(title: TextKey, content: Child, buttons: Child): HTMLElement {
  const element = card(translate(title), [padded(content), h('footer', {class: 'row acts noprint'}, buttons)]);
  element.classList.add('enrolment');
  return element;
}

function openInvitationCard(view: View, invitation: Invitation): HTMLElement {
  const {ledger, trader, directory, button} = view;
  const content = [
    freshLink(ledger, invitation) ?? h('p', {}, translate('link_not_shown_again')),
    h('small', {}, translate('link_expiry', {time: moment(invitation.expires)}))
  ];
  return taskCard('enrolment_link_title', content, [
    button('create_new_link', () => inviteAgain(ledger, trader, directory.sendsMail, invitation.replaces)),
    button('cancel_invitation', () => confirmCancellation(view, invitation))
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
  return taskCard(invitation.replaces ? 'replacement_key_title' : 'submitted_key_title', content, [
    canSign ? button('approve_key', () => reviewRegistration(view.ledger, view.trader, invitation), 'primary') : null,
    button('reject_key', () => confirmCancellation(view, invitation))
  ]);
}

function secondApprovalCard({ledger, trader, button}: View, key: Row): HTMLElement {
  const isRegistrant = key['registered_by'] === ledger.key?.publicKey;
  const explanation = translate(isRegistrant ? 'second_approval_by_another' : 'second_approval_text');
  return taskCard('second_approval_title', [h('p', {}, explanation), codeCheck(String(key['public_key']))], [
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
    [translate('company_address_label'), given(company.address, 'auto')],
    [translate('company_email_label'), given(company.email, 'ltr')],
    [translate('company_phone_label'), given(company.phone, 'ltr')],
    [translate('mail_notifications_label'), directory.sendsMail ? notifications : null]
  ]);
  const edit =
      button(company ? 'edit_details' : 'add_details', () => editCompany(ledger, trader, directory.sendsMail), 'link');
  return card(translate('nav_company'), content, edit);
}

function keyActions(view: View, key: Row): Child {
  const {ledger, trader, directory, canSign, button} = view;
  if (!['active', 'not_yet_valid'].includes(keyStatus(ledger, key))) return null;
  const replaceKey = () => inviteAgain(ledger, trader, directory.sendsMail, String(key['public_key']));
  const revoke = () => reviewRevocation(ledger, trader, key);
  return h(
      'div', {class: 'row key-actions noprint'},
      directory.hasOfficeRecords ? button('replace_lost_key', replaceKey) : null,
      canSign ? button('revoke_trader_key', revoke) : null);
}

function keysCard(view: View): HTMLElement {
  const {ledger, trader, canSign} = view;
  const keyLink = ({public_key: key}: Row) =>
      link(`/record/key/${key}`, h('code', {dir: 'ltr'}, `${String(key).slice(0, 16)}…`));
  const status = (key: Row) => [statusTag(keyStatus(ledger, key)), h('small', {}, day(key['revoked']))];
  const action = translate('actions');
  const columns: Column<Row>[] = [
    {label: translate('public_key_label'), cell: keyLink},
    {label: translate('key_registered_column'), cell: (key) => day(key['registered'])},
    {label: translate('trader_status_label'), cell: status},
    {label: action, header: h('span', {class: 'sr'}, action), cell: (key) => keyActions(view, key), isUnlabelled: true},
  ];
  const keys = [...trader.keys].sort(
      (one, other) => String(other['registered'] ?? '').localeCompare(String(one['registered'] ?? '')));
  return card(translate('trader_keys_title'), [
    keys.length > 0 ? dataTable(columns, keys) : emptyState(translate('no_trader_keys')),
    canSign || keys.length === 0 ? null : h('footer', {}, h('small', {}, translate('root_key_revokes')))
  ]);
}

function headActions(view: View): Child {
  const {ledger, trader, directory, button} = view;
  const canInvite = directory.hasOfficeRecords && pendingInvitations(trader).length + awaitingKeys(view).length === 0;
  const hasKey = activeKeys(view).length > 0;
  const invite = () => inviteAgain(ledger, trader, directory.sendsMail);
  const party = ledger.key?.party ?? '';
  return [
    canInvite && !hasKey ? button('create_new_link', invite, 'primary') : null,
    menu(
        translate('more_actions'),
        [
          link(certificatesPage({exporter: party, exporter_trader: trader.id}), translate('view_trader_exports')),
          link(certificatesPage({importer: party, importer_trader: trader.id}), translate('view_trader_imports')),
          canInvite && hasKey ? button('add_trader_key', invite) : null
        ])
  ];
}

/// Redraws the page when the trader has used an open invitation, because the officer may be waiting on the telephone.
/// It also does so when the e-mail with the link fails, or gets through after all.
async function redrawOnChange(
    ledger: Ledger, page: HTMLElement, shown: Invitation, signal: AbortSignal): Promise<void> {
  for (await pause(invitationPollMs, signal); !signal.aborted; await pause(invitationPollMs, signal)) {
    const latest = (await invitations(ledger).catch(() => [])).find((one) => one.id === shown.id);
    const hasChanged = latest && (latest.state !== 'open' || latest.mail_failing !== shown.mail_failing);
    if (hasChanged && !signal.aborted && !page.querySelector('.step')) return redraw();
  }
}

export async function showTrader(
    ledger: Ledger, page: HTMLElement, directory: Directory, trader: Trader): Promise<void> {
  const signal = navigationSignal();
  const problems = h('div');
  const button: View['button'] = (text, action, style) => {
    const run = async () => {
      showErrors(problems, []);
      element.disabled = true;
      await Promise.resolve().then(action).catch(
          (error: unknown) => showErrors(problems, [{message: messageOf(error)}]));
      element.disabled = false;
    };
    const element: HTMLButtonElement =
        h('button', {type: 'button', class: style, click: () => void run()}, translate(text));
    return element;
  };
  const view: View = {ledger, directory, trader, button, canSign: await managesTraders(ledger)};
  const pending = pendingInvitations(trader);
  const status = statusTag(traderStatus(ledger, trader));
  replace(
      page, backLink('/traders', translate('nav_traders')),
      pageHead(
          traderName(trader), {lead: translate('trader_id_lead', {id: trader.id}), status, actions: headActions(view)}),
      problems, missingRecordsAlert(directory),
      trader.company?.mail_failing || pending[0]?.mail_failing ?
          alertBox('attention', translate('company_mail_failing')) :
          null,
      pending.map((one) => one.state === 'open' ? openInvitationCard(view, one) : submittedKeyCard(view, one)),
      awaitingKeys(view).map((key) => secondApprovalCard(view, key)),
      directory.hasOfficeRecords ? detailsCard(view) : null, keysCard(view));
  const open = pending.find(({state}) => state === 'open');
  if (open && page.isConnected) void redrawOnChange(ledger, page, open, signal);
}
