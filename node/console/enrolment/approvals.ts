// The reviews with which officers register, approve and revoke the keys of traders.
import {Ledger, Row} from '../api/ledger';
import {Invitation, invitations} from '../api/office';
import {personWithKey} from '../api/person_names';
import {companyNameDigest} from '../keys/company_digest';
import {Fields, fromHex} from '../proof/wire';
import {warningsAbout} from '../signing/completion';
import {reviewExactEvents} from '../signing/event_review';
import {Child, h} from '../ui/dom';
import {card, facts} from '../ui/layout';
import {TextKey, translate} from '../words/words';

import {confirmationCode} from './codes';
import {Trader, traderName} from './directory';
import {personFacts} from './person';
import {finishWith} from './steps';

/// Returns true if the signed-in key can register and revoke the keys of traders. Offices can only under newer rules.
export async function managesTraders(ledger: Ledger): Promise<boolean> {
  const register = (await ledger.schema()).events.find(({name}) => name === 'key.register');
  return ledger.key?.kind === 'root' || (register?.later_signed_by ?? []).some((signer) => ledger.supports(signer));
}

/// Returns the company name to which a key's `digest` commits, or undefined if the node has no name for the key. Throws
/// if the name and its salt do not produce the digest, because the officer would then sign for another name.
function verifiedName({company}: Trader, publicKey: string, digest: unknown): string|undefined {
  const registered = company?.registered_names.find((one) => one.public_key === publicKey);
  if (registered && companyNameDigest(fromHex(registered.salt), registered.name) !== digest)
    throw new Error(translate('name_digest_differs'));
  return registered?.name;
}

function keyCard(title: TextKey, trader: Trader, name: string, publicKey: string, ...more: [string, Child][]): Child {
  const person =
      personWithKey(trader.people, publicKey) ?? trader.invitations.find((one) => one.public_key === publicKey)?.person;
  return card(
      translate(title), facts([
        ...personFacts(person), [translate('list_company'), h('bdi', {}, name)], [translate('field_trader'), trader.id],
        ...more, [translate('field_public_key'), h('code', {}, publicKey)]
      ]));
}

function newKeyCard(trader: Trader, name: string, publicKey: string): Child {
  return keyCard(
      'new_key_title', trader, name, publicKey, [translate('confirmation_code'), confirmationCode(publicKey)]);
}

function renamedWarnings(trader: Trader, name: string): string[] {
  return name === traderName(trader) ? [] : [translate('company_renamed', {company: traderName(trader)})];
}

/// Returns the event that registers an invitation's key. Rules version 1 has no proof of ownership.
export async function registration(ledger: Ledger, invitation: Invitation): Promise<Fields> {
  const {kind, office, trader, exporting = false, importing = false, public_key = '', private_digest, proof = ''} =
      invitation;
  const {events, messages} = await ledger.schema();
  const fields = messages[events.find(({name}) => name === 'key.register')?.message ?? ''] ?? [];
  const hasProof = fields.some((field) => field.name === 'proof' && ledger.supports(field));
  return {
    action: 'key.register',
    ...kind === 'officer' ? {kind: 'body', holder: office, exporting, importing} : {kind: 'trader', holder: trader},
    public_key,
    private_digest,
    ...hasProof ? {proof} : {}
  };
}

async function checkNotCancelled(ledger: Ledger, invitation: Invitation): Promise<void> {
  const latest = (await invitations(ledger)).find(({id}) => id === invitation.id);
  if (latest?.state === 'cancelled') throw new Error(translate('submitted_key_cancelled'));
}

/// Opens the review that registers a submitted key. The same signature revokes the key that it replaces. Neither the
/// review nor the signature proceeds if the invitation has been cancelled meanwhile.
export async function reviewRegistration(ledger: Ledger, trader: Trader, invitation: Invitation): Promise<void> {
  await checkNotCancelled(ledger, invitation);
  const {public_key: publicKey = '', private_digest: digest, replaces} = invitation;
  const name = verifiedName(trader, publicKey, digest);
  if (name === undefined) throw new Error(translate('name_digest_differs'));
  const lost = trader.keys.filter((key) => key['public_key'] === replaces && !key['revoked'])
                   .map((key) => String(key['public_key']));
  const events =
      [await registration(ledger, invitation), ...lost.map((key) => ({action: 'key.revoke', public_key: key}))];
  const finish = async () => {
    const record = await ledger.record(`key/${publicKey}`).catch(() => undefined);
    finishWith(!record ? 'sent' : record['awaits_approval'] ? 'key_needs_second_approval' : 'trader_key_approved');
  };
  await reviewExactEvents(ledger, events, {
    content: [newKeyCard(trader, name, publicKey), lost.map((key) => keyCard('lost_key_title', trader, name, key))],
    hidesFields: true,
    hasNoDraft: true,
    warnings: renamedWarnings(trader, name),
    meaning: translate('approval_meaning'),
    signLabel: translate(lost.length > 0 ? 'sign_key_replacement' : 'sign_trader_approval'),
    beforeSigning: () => checkNotCancelled(ledger, invitation),
    done: () => void finish()
  });
}

/// Opens the review with which a second officer approves a key that is already on the ledger.
export async function reviewSecondApproval(ledger: Ledger, trader: Trader, key: Row<'keys'>): Promise<void> {
  const publicKey = String(key['public_key']);
  const name = verifiedName(trader, publicKey, key['private_digest']) ?? traderName(trader);
  await reviewExactEvents(ledger, [{action: 'key.approve', public_key: publicKey}], {
    content: newKeyCard(trader, name, publicKey),
    hidesFields: true,
    hasNoDraft: true,
    warnings: renamedWarnings(trader, name),
    meaning: translate('approval_meaning'),
    signLabel: translate('sign_trader_approval'),
    done: () => finishWith('trader_key_approved')
  });
}

/// Opens the review that revokes a key.
export async function reviewRevocation(ledger: Ledger, trader: Trader, key: Row<'keys'>): Promise<void> {
  const publicKey = String(key['public_key']);
  const event = {action: 'key.revoke', public_key: publicKey};
  await reviewExactEvents(ledger, [event], {
    content: keyCard('revoked_key_title', trader, traderName(trader), publicKey),
    hidesFields: true,
    hasNoDraft: true,
    warnings: await warningsAbout(ledger, event),
    meaning: translate('revocation_meaning'),
    signLabel: translate('sign_trader_revocation'),
    done: () => finishWith('trader_key_revoked')
  });
}
