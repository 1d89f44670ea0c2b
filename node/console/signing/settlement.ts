// Finds out what became of stored signatures, without sending them, and follows up those that are final.
import {settleSavedInput} from '../account/input_storage';
import {forEachConcurrently} from '../api/batches';
import {Outcome} from '../api/envelopes';
import {Ledger, unlessRefused} from '../api/ledger';
import {waitForTablesIfReachable} from '../api/table_lag';
import {envelopeIdOf, expiryMsOf} from '../proof/envelope';
import {translate} from '../words/words';

import {completeFollowUp} from './follow_up';
import {dropSignature, Entry, keepSignature, keptSignatures, Signature} from './signature_store';

/// A block that was proposed just before an envelope's expiry can become final after it.
const expiryMarginMs = 5 * 60_000;

export interface Settlement {
  signature: Signature;
  outcomes?: Outcome[]|undefined;  ///< of its entries; absent if the ledger may still accept one
  problem?: string|undefined;      ///< what failed in the follow-up
}

/// The events that give a certificate its number. The ledger never frees a number.
const numberingEvents = ['cert.issue', 'cert.replace'];

/// Returns true if another envelope has taken the entry's number. Only the row that names that envelope proves it: on a
/// node that is catching up, a certificate that appears between two requests may be the entry's own.
async function isNumberTaken(ledger: Ledger, {action, subject: number, envelope}: Entry): Promise<boolean> {
  if (!numberingEvents.includes(action)) return false;
  for (const event of numberingEvents) {
    const [row] = await unlessRefused(ledger.query('events', {number, action: event, limit: 1}), []);
    if (row?.['envelope_id']) return row['envelope_id'] !== envelopeIdOf(envelope);
  }
  return false;
}

const refusedBecause = (message: string): Outcome => ({outcome: 'refused', refusal: {reason: '', field: '', message}});

/// Throws unless the envelope is final, refused or expired, or has lost its number.
async function decidedOutcome(ledger: Ledger, entry: Entry): Promise<Outcome> {
  const {envelope, subject: number} = entry;
  // The status must be older than the response. Otherwise the envelope could become final between the two.
  const {progressing, ledger_time: time} = ledger.status;
  const found = await ledger.envelopeOutcome(envelopeIdOf(envelope));
  if (found.outcome === 'final' || found.outcome === 'refused') return found as Outcome;
  if (await isNumberTaken(ledger, entry)) return refusedBecause(translate('earlier_number_taken', {number}));
  if (!progressing || Date.parse(time) <= expiryMsOf(envelope) + expiryMarginMs) throw new Error('no outcome yet');
  return refusedBecause(translate('earlier_expired'));
}

/// Returns the outcomes of all entries, or undefined if one has none yet or the node does not respond.
export async function decidedOutcomes(ledger: Ledger, {entries}: Signature): Promise<Outcome[]|undefined> {
  const outcomes: Outcome[] = [];
  const ask = async ([at, entry]: [number, Entry]) => void (outcomes[at] = await decidedOutcome(ledger, entry));
  return forEachConcurrently([...entries.entries()], ask).then(() => outcomes, () => undefined);
}

/// Returns the text of any problem. The signature stays stored for as long as another attempt may succeed.
async function followUp(ledger: Ledger, signature: Signature): Promise<string|undefined> {
  const problem = await completeFollowUp(ledger, signature.followUp, signature.id);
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
  const isFinal = (_: unknown, at: number) => outcomes[at]?.outcome === 'final';
  const entries = signature.entries.filter(isFinal);
  // The number in a refused row may belong to another certificate, which must not get that row's names.
  const names = signature.followUp.names?.filter(isFinal);
  if (entries.length > 0) return followUp(ledger, {...signature, entries, followUp: {...signature.followUp, names}});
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
      if (problem) settlements.push({signature, outcomes: signature.entries.map(() => ({outcome: 'final'})), problem});
    } else {
      const outcomes = await decidedOutcomes(ledger, signature);
      settlements.push(outcomes ? await settleWith(ledger, signature, outcomes) : {signature});
    }
  }
  return settlements;
}
