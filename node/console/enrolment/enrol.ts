// The invited person's side of an enrolment. Each draw derives its step from the invitation and from the keys that are
// saved in this browser, so the user can reload the page, lose the connection or come back later at any point.
import {isLocalConsole} from '../account/local_console';
import {keyPage, leaveIfRevoked, whyBrowserCannotSign} from '../account/sign_in';
import {Ledger, Refusal} from '../api/ledger';
import {pause} from '../api/log_stream';
import {enrolment, Invitation} from '../api/office';
import {localizedNames} from '../api/participant_names';
import {startPageOf} from '../frame/navigation';
import {KeyStore, SavedKey} from '../keys/key_store';
import {Holder} from '../keys/keys';
import {Child, h, link, replace} from '../ui/dom';
import {formCard, unsaved} from '../ui/fields';
import {facts, pageHead} from '../ui/layout';
import {navigationSignal, redirect, redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {showNotice} from '../ui/step';
import {moment, TextKey, translate} from '../words/words';

import {confirmationCode} from './codes';
import {roleName} from './directory';
import {backupCard, createKey, needsBackup, requiredBackupCard, takeCreatedKey} from './new_key';
import {newPassphraseFields} from './passphrase';
import {personFacts} from './person';
import {savedKeyForm, savedKeyName, signInWithSavedKey} from './sign_in_form';

/// The interval at which a page asks for an invitation's state. The node limits the rate of these requests.
export const invitationPollMs = 5_000;

/// The reasons for which the node refuses a key because the invitation is no longer open.
const closedInvitationReasons = ['TOO_LATE', 'WRONG_STATE', 'EXISTS_ALREADY'];

/// The heading and the advice for each link that cannot be used.
const deadEnds = {
  incomplete: ['link_incomplete', 'link_incomplete_advice'],
  unknown: ['link_unknown', 'link_unknown_advice'],
  expired: ['link_expired', 'link_expired_advice'],
  cancelled: ['link_cancelled', 'link_cancelled_advice'],
  used: ['link_used', 'link_used_advice'],
} as const;

function show(page: HTMLElement, title: TextKey, lead: Child, ...content: Child[]): void {
  replace(page, h('div', {class: 'narrow stack'}, pageHead(translate(title), {lead}), content));
}

function showDeadEnd(page: HTMLElement, reason: keyof typeof deadEnds): void {
  const [title, advice] = deadEnds[reason];
  show(
      page, title, null, alertBox('attention', translate(advice)),
      h('p', {}, translate('already_enrolled'), ' ', link('/signin', translate('sign_in'))));
}

/// Returns the token of the link, or else that of the enrolment that this browser has started.
function currentToken(saved: SavedKey[]): string|undefined {
  // A message program may have taken the punctuation after the link for a part of it.
  if (location.hash) return /^#([0-9a-f]{64})\W*$/.exec(location.hash)?.[1];
  return (history.state as {token?: string} | null)?.token ?? saved.find((key) => key.enrolment)?.enrolment?.token;
}

/// Removes the token from the address bar. The history entry keeps it for a reload.
function hideToken(token: string): void {
  history.replaceState({token}, '', location.pathname);
}

/// Returns the invitation, or undefined if the node does not know the token. If the invitation is still open, first
/// submits the key that this browser saved for it.
async function loadInvitation(ledger: Ledger, token: string, key?: SavedKey): Promise<Invitation|undefined> {
  try {
    const invitation = await enrolment(ledger, token);
    if (invitation.state !== 'open' || !key?.enrolment) return invitation;
    return await enrolment(ledger, token, {public_key: key.publicKey, proof: key.enrolment.proof});
  } catch (error) {
    if (error instanceof Refusal && error.reason === 'NOT_FOUND') return undefined;
    if (error instanceof Refusal && closedInvitationReasons.includes(error.reason)) return enrolment(ledger, token);
    throw error;
  }
}

async function showForm(ledger: Ledger, page: HTMLElement, invitation: Invitation, token: string): Promise<void> {
  const {name, person, participant, office, replaces, expires} = invitation;
  const isForOfficer = invitation.kind === 'officer';
  const country = (await localizedNames(ledger).catch(() => undefined))?.get(participant) ?? participant;
  const passphrase = newPassphraseFields();
  const submit = async () => {
    if (passphrase.errors().length > 0) return passphrase.errors();
    await createKey(ledger, invitation, token, passphrase.value());
    hideToken(token);
    scrollTo(0, 0);
    return redraw();
  };
  const details = facts([
    ...personFacts(person),
    isForOfficer ? [translate('person_role'), roleName(invitation)] : [translate('list_company'), h('bdi', {}, name)],
    [
      translate(isForOfficer ? 'person_signs_for' : 'invited_by'),
      [country, office === participant ? null : h('small', {}, office)]
    ]
  ]);
  const mayBeInviter = ledger.key !== undefined && ledger.key.kind !== 'trader';
  show(
      page, replaces ? 'enrol_replace_title' : 'enrol_title', translate('enrol_lead'),
      mayBeInviter ? alertBox('attention', translate('enrol_not_for_officers')) : null,
      h('div', {class: 'card'}, details),
      formCard(
          unsaved, passphrase.fields, translate('create_key'), submit,
          translate('enrol_footnote', {time: moment(expires)})));
}

/// Redraws the page when the invitation leaves its present state.
async function redrawOnChange(ledger: Ledger, token: string, {state}: Invitation, signal: AbortSignal): Promise<void> {
  for (await pause(invitationPollMs, signal); !signal.aborted; await pause(invitationPollMs, signal)) {
    const latest = await enrolment(ledger, token).catch(() => undefined);  // the next request may succeed
    if (latest && latest.state !== state && !signal.aborted) return redraw();
  }
}

function showWaiting(page: HTMLElement, {state}: Invitation, key: SavedKey): void {
  const status = translate(state === 'submitted' ? 'enrol_waiting' : 'enrol_waiting_second');
  show(
      page, 'enrol_waiting_title', h('bdi', {}, savedKeyName(key)),
      h('div', {role: 'status'}, alertBox('waiting', status)),
      h('section', {class: 'card pad'}, h('h2', {}, translate('confirmation_code')),
        confirmationCode(key.publicKey, key.kind),
        h('p', {class: 'soft'},
          translate(key.kind === 'body' ? 'confirmation_code_for_invitee' : 'confirmation_code_for_trader'))),
      backupCard(key), h('small', {}, translate('enrol_come_back')));
}

async function finish(ledger: Ledger, page: HTMLElement, key: SavedKey): Promise<void> {
  if (ledger.key?.publicKey === key.publicKey) return redirect(startPageOf(key));
  const welcome = (holder: Holder) => {
    redirect(startPageOf(holder));
    showNotice(
        translate('enrol_complete'), ' ',
        link(holder.kind === 'trader' ? '/company' : keyPage, translate('back_up_key')));
  };
  // The user may still be signed in with the key that this one has replaced. Signing out draws the page again.
  await leaveIfRevoked(ledger);
  const pair = takeCreatedKey(key.publicKey);
  if (pair) return welcome(await signInWithSavedKey(ledger, key, pair));
  show(page, 'enrol_approved_title', translate('enrol_approved_lead'), savedKeyForm(ledger, [key], welcome));
}

/// Deletes keys of a closed invitation that never reached the ledger, so that the sign-in page does not offer them.
async function forgetUnregistered(ledger: Ledger, store: KeyStore, keys: SavedKey[]): Promise<void> {
  for (const key of keys)
    if (!await ledger.record(`key/${key.publicKey}`)) await store.forget(key);
}

export async function showEnrolment(ledger: Ledger, page: HTMLElement): Promise<void> {
  const signal = navigationSignal();
  const obstacle = isLocalConsole() ? translate('enrol_not_on_local_console') : await whyBrowserCannotSign();
  if (obstacle) return show(page, 'enrol_title', null, alertBox('blocked', obstacle));
  const store = new KeyStore(ledger.status.chain_id);
  const saved = await store.savedKeys().catch(() => []);
  const token = currentToken(saved);
  if (!token) return showDeadEnd(page, 'incomplete');
  const started = saved.filter((key) => key.enrolment?.token === token);
  const [created] = started;
  const lacksBackup = created !== undefined && await needsBackup(created);
  const invitation = await loadInvitation(ledger, token, lacksBackup ? undefined : created);
  if (!page.isConnected) return;  // the user has navigated elsewhere
  if (!invitation) return showDeadEnd(page, 'unknown');
  const {state} = invitation;
  if (state === 'open' && lacksBackup)
    return show(
        page, 'backup_required_title', translate('backup_required_text'), requiredBackupCard(ledger, created, redraw));
  if (state === 'open') return showForm(ledger, page, invitation, token);
  hideToken(token);
  const isClosed = state === 'expired' || state === 'cancelled';
  const own = isClosed ? undefined : saved.find(({publicKey}) => publicKey === invitation.public_key);
  await forgetUnregistered(ledger, store, started.filter((key) => key !== own));
  if (!own) return showDeadEnd(page, isClosed ? state : 'used');
  if (state === 'approved') return finish(ledger, page, own);
  showWaiting(page, invitation, own);
  void redrawOnChange(ledger, token, invitation, signal);
}
