// Finds out what became of stored signatures, without sending them, and follows up those that are final.
import {settleSavedInput} from '../account/input_storage';
import {forEachConcurrently} from '../api/batches';
import {Outcome} from '../api/envelopes';
import {Ledger} from '../api/ledger';
import {waitForTablesIfReachable} from '../api/table_lag';
import {envelopeIdOf, expiryMsOf} from '../proof/envelope';
import {translate} from '../words/words';

import {completeFollowUp} from './follow_up';
import {dropSignature, keepSignature, keptSignatures, Signature} from './signature_store';

/// A block that was proposed just before an envelope's expiry can become final after it.
const expiryMarginMs = 5 * 60_000;

export interface Settlement {
  signature: Signature;
  outcomes?: Outcome[]|undefined;  ///< of its entries; absent if the ledger may still accept one
  problem?: string|undefined;      ///< what failed in the follow-up
}

/// Throws unless the envelope is final, refused or expired.
async function decidedOutcome(ledger: Ledger, envelope: Uint8Array): Promise<Outcome> {
  // The status must be older than the response. Otherwise the envelope could become final between the two.
  const {progressing, ledger_time: time} = ledger.status;
  const found = await ledger.envelopeOutcome(envelopeIdOf(envelope));
  if (found.outcome === 'final' || found.outcome === 'refused') return found as Outcome;
  if (!progressing || Date.parse(time) <= expiryMsOf(envelope) + expiryMarginMs) throw new Error('no outcome yet');
  return {outcome: 'refused', refusal: {reason: '', field: '', message: translate('earlier_expired')}};
}

/// Returns the outcomes of all entries, or undefined if one has none yet or the node does not respond.
export async function decidedOutcomes(ledger: Ledger, {entries}: Signature): Promise<Outcome[]|undefined> {
  const outcomes: Outcome[] = [];
  const ask = async ([at, {envelope}]: [number, {envelope: Uint8Array}]) =>
      void (outcomes[at] = await decidedOutcome(ledger, envelope));
  return forEachConcurrently([...entries.entries()], ask).then(() => outcomes, () => undefined);
}

/// Returns the text of any problem. The signature stays stored for as long as another attempt may succeed.
async function followUp(ledger: Ledger, signature: Signature): Promise<string|undefined> {
  const problem = await completeFollowUp(ledger, signature.followUp);
  if (!problem?.canRetry) {
    await dropSignature(ledger, signature);
    return problem?.text;
  }
  await keepSignature(ledger, {...signature, isFinal: true});
  return `${problem.text} ${translate('follow_up_retried')}`;
}

/// Ends a signature whose `outcomes` are known. Returns the text of any problem in its follow-up. Never throws.
export async function closeSignature(
    ledger: Ledger, signature: Signature, outcomes: Outcome[]): Promise<string|undefined> {
  for (const [at, entry] of signature.entries.entries())
    if (outcomes[at]?.outcome === 'final')
      for (const id of signature.followUp.savedInput?.[at] ?? []) settleSavedInput(id, signature.signedMs, entry);
  if (outcomes.every(({outcome}) => outcome === 'final')) return followUp(ledger, signature);
  await dropSignature(ledger, signature);
  return undefined;
}

/// Like closeSignature(), and also waits until the next page can show what was recorded.
export async function settleWith(ledger: Ledger, signature: Signature, outcomes: Outcome[]): Promise<Settlement> {
  const problem = await closeSignature(ledger, signature, outcomes);
  await waitForTablesIfReachable(ledger, Math.max(...outcomes.map(({log_index: logIndex = 0}) => logIndex)));
  return {signature, outcomes, problem};
}

/// Settles the signed-in key's stored signatures. A signature that was final before is returned only if its follow-up
/// fails again. Never throws.
export async function settleSignatures(ledger: Ledger): Promise<Settlement[]> {
  const settlements: Settlement[] = [];
  for (const signature of await keptSignatures(ledger)) {
    if (signature.isFinal) {
      const problem = await followUp(ledger, signature);
      if (problem) settlements.push({signature, outcomes: [{outcome: 'final'}], problem});
    } else {
      const outcomes = await decidedOutcomes(ledger, signature);
      settlements.push(outcomes ? await settleWith(ledger, signature, outcomes) : {signature});
    }
  }
  return settlements;
}
