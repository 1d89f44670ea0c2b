// The review that removes a person, by revoking all of the person's keys.
import {Ledger, Refusal} from '../api/ledger';
import {cancelInvitation} from '../api/office';
import {people, Person} from '../api/people';
import {personWithKey} from '../api/person_names';
import {warningsAbout} from '../signing/completion';
import {reviewExactEvents} from '../signing/event_review';
import {h} from '../ui/dom';
import {card, facts} from '../ui/layout';
import {translate} from '../words/words';

import {isPending} from './links';
import {displayName, liveKeys, personFacts} from './person';
import {finishWith} from './steps';

/// Throws `error`, but explains an administrator's daily limit, whose reason code otherwise means the write quota.
export function explainDailyLimit(error: unknown): never {
  const isLimit = error instanceof Refusal && error.reason === 'BALANCE_SPENT' && error.field.endsWith('public_key');
  throw isLimit ? new Error(translate('removal_limit')) : error;
}

/// Cancels the person's link for a further key, which a colleague could otherwise approve after the removal.
async function cancelLink(ledger: Ledger, {kind, holder, keys: [key]}: Person): Promise<void> {
  const latest = await people(ledger, kind === 'trader' ? holder : undefined);
  const invitation = personWithKey(latest.people, key?.public_key)?.invitation;
  if (invitation && isPending(invitation)) await cancelInvitation(ledger, invitation.id);
}

/// Opens the review. Throws if the ledger would refuse the removal.
export async function reviewRemoval(ledger: Ledger, person: Person): Promise<void> {
  const name = displayName(person);
  const events = liveKeys(person).map(({public_key}) => ({action: 'key.revoke', public_key}));
  const warnings = await Promise.all(events.map((event) => warningsAbout(ledger, event)));
  const details = facts([
    ...personFacts(person), [translate('person_signs_for'), person.holder],
    [translate('field_public_key'), events.map(({public_key: key}) => h('p', {}, h('code', {}, key)))]
  ]);
  await reviewExactEvents(ledger, events, {
    title: translate('removal_title', {name}),
    content: [
      card(translate('revoked_key_title'), details),
      ledger.key?.kind === 'administrator' ? h('p', {class: 'soft'}, translate('removal_limit')) : null
    ],
    hidesFields: true,
    hasNoDraft: true,
    warnings: [...new Set(warnings.flat())],
    meaning: translate('removal_meaning', {name}),
    signLabel: translate('sign_removal'),
    beforeSigning: () => cancelLink(ledger, person),
    recover: explainDailyLimit,
    done: () => finishWith('person_removed', name)
  }).catch(explainDailyLimit);
}
