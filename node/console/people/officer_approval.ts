// The approval of an officer's key. The administrator who invites also sees the link and could use it, so each approver
// must type the code from the officer's screen.
import {Ledger} from '../api/ledger';
import {Invitation} from '../api/office';
import {People, people, Person, PersonKey} from '../api/people';
import {keptPeople, personWithKey} from '../api/person_names';
import {registration} from '../enrolment/approvals';
import {confirmationDigits} from '../enrolment/codes';
import {roleName} from '../enrolment/directory';
import {displayName, liveKeys, personFacts} from '../enrolment/person';
import {explainDailyLimit} from '../enrolment/removal';
import {actionButtons, confirmCancellation, finishWith} from '../enrolment/steps';
import {plainSigns} from '../formats/codes';
import {reviewExactEvents} from '../signing/event_review';
import {Child, h} from '../ui/dom';
import {field, formCard, unsaved} from '../ui/fields';
import {card, facts} from '../ui/layout';
import {openForm} from '../ui/step';
import {moment, translate} from '../words/words';

/// A key that waits for an approval. It has a `registered` key after the first approval, and an `invitation` if it was
/// created with a link.
export interface KeyRequest {
  person: Person;
  publicKey: string;
  invitation: Invitation|undefined;
  registered?: PersonKey;
}

export function requestsOf(person: Person): KeyRequest[] {
  const {invitation, keys} = person;
  const second = keys.filter(({status}) => status === 'needs_second_approval').map((registered) => {
    const publicKey = registered.public_key;
    return {person, publicKey, registered, invitation: invitation?.public_key === publicKey ? invitation : undefined};
  });
  return invitation?.state === 'submitted' ? [{person, invitation, publicKey: invitation.public_key ?? ''}, ...second] :
                                             second;
}

export function canApprove({key}: Ledger, {approval}: People, {registered}: KeyRequest): boolean {
  if (key?.kind !== 'administrator') return key?.kind === 'root';
  return approval === 'administrators' && registered?.registered_by !== key.publicKey;
}

/// Returns the number of keys that wait for the signed-in administrator. Throws Refusal.
export async function approvalCount(ledger: Ledger): Promise<number|undefined> {
  const staff = await keptPeople(ledger);
  return staff?.people.flatMap(requestsOf).filter((request) => canApprove(ledger, staff, request)).length;
}

/// Says which approval a request needs, and who can give it.
export function requestState(ledger: Ledger, staff: People, request: KeyRequest): string {
  const {registered} = request;
  if (!registered && ledger.key?.kind === 'root') return translate('approval_root_suffices');
  if (!registered) return translate(staff.approval === 'root' ? 'approval_by_root' : 'approval_first');
  if (registered.registered_by === ledger.key?.publicKey) return translate('approval_by_another');
  const first = personWithKey(staff.people, registered.registered_by);
  const name = first ? displayName(first) : translate('person_administrator');
  return translate('approval_second', {name, time: moment(registered.registered)});
}

/// The role of a registered key is the ledger's, because the first approver may have signed another than the invited.
function requestFacts({person, registered, invitation}: KeyRequest): [string, Child][] {
  return [
    ...personFacts(person), [translate('person_signs_for'), person.holder],
    [translate('person_role'), roleName(registered ?? invitation)]
  ];
}

const keyFact = (publicKey: string): [string, Child] => [translate('field_public_key'), h('code', {}, publicKey)];

async function checkNotCancelled(ledger: Ledger, {person, publicKey}: KeyRequest): Promise<void> {
  const waiting = (await people(ledger)).people.filter(({id}) => id === person.id).flatMap(requestsOf);
  if (!waiting.some((request) => request.publicKey === publicKey)) throw new Error(translate('approval_outdated'));
}

async function reviewApproval(ledger: Ledger, staff: People, request: KeyRequest): Promise<void> {
  const {person, publicKey, invitation, registered} = request;
  await checkNotCancelled(ledger, request);
  const lost = staff.people.flatMap(liveKeys).filter((key) => key.public_key === invitation?.replaces);
  const events = [
    invitation && !registered ? await registration(ledger, invitation) : {action: 'key.approve', public_key: publicKey},
    ...lost.map(({public_key}) => ({action: 'key.revoke', public_key}))
  ];
  const isLast = registered || ledger.key?.kind === 'root';
  await reviewExactEvents(ledger, events, {
    content: [
      card(translate('new_key_title'), facts([...requestFacts(request), keyFact(publicKey)])),
      lost.map((key) => card(translate('revoked_key_title'), facts([keyFact(key.public_key)])))
    ],
    hidesFields: true,
    hasNoDraft: true,
    meaning: translate('officer_approval_meaning'),
    signLabel: translate(lost.length > 0 ? 'sign_key_replacement' : 'sign_trader_approval'),
    beforeSigning: () => checkNotCancelled(ledger, request),
    recover: explainDailyLimit,
    done: () => finishWith(isLast ? 'officer_approved' : 'officer_approved_once', displayName(person))
  }).catch(explainDailyLimit);
}

async function reject(ledger: Ledger, request: KeyRequest): Promise<void> {
  const {publicKey, invitation, registered} = request;
  if (invitation && !registered) return confirmCancellation(ledger, invitation);
  await reviewExactEvents(ledger, [{action: 'key.revoke', public_key: publicKey}], {
    content: card(translate('revoked_key_title'), facts([...requestFacts(request), keyFact(publicKey)])),
    hidesFields: true,
    hasNoDraft: true,
    signLabel: translate('sign_trader_revocation'),
    recover: explainDailyLimit,
    done: () => finishWith('key_rejected')
  }).catch(explainDailyLimit);
}

/// The holder of a key from the command line has no confirmation code, and reads out the public key instead.
function codeForm(ledger: Ledger, staff: People, request: KeyRequest): HTMLElement {
  const {publicKey, invitation} = request;
  const code = h('input', {name: 'code', inputmode: invitation && 'numeric', autocomplete: 'off', dir: 'ltr'});
  const submit = async () => {
    const typed = plainSigns(code.value).replace(/[ -]/g, '').toLowerCase();
    if (typed === confirmationDigits(publicKey, 'body') || (!invitation && typed === publicKey))
      return reviewApproval(ledger, staff, request);
    return [{control: code, message: translate(typed ? 'approval_code_differs' : 'approval_code_hint')}];
  };
  const label = translate(invitation ? 'confirmation_code' : 'field_public_key');
  const content = field(label, code, {hint: translate('approval_code_hint')});
  return formCard(unsaved, content, translate('approve_key'), submit);
}

/// Opens the step in which an administrator, or the holder of the root key, approves or rejects a key.
export function openRequest(ledger: Ledger, staff: People, request: KeyRequest): void {
  const problems = h('div');
  openForm(
      translate('approval_title', {name: displayName(request.person)}), requestState(ledger, staff, request), problems,
      h('div', {class: 'card'}, facts(requestFacts(request))),
      canApprove(ledger, staff, request) ? codeForm(ledger, staff, request) : null,
      h('p', {}, actionButtons(problems)('reject_key', () => reject(ledger, request))));
}
