// Signs events once, and resends the same bytes until the ledger accepts or refuses them. A second signature would have
// another nonce, so the ledger could accept the events twice. Each envelope is stored before it is sent.
import {Outcome, sendEnvelope, sendEnvelopes} from '../api/envelopes';
import {isUnavailable, Ledger, Refusal, refusalFrom} from '../api/ledger';
import {waitForTablesIfReachable} from '../api/table_lag';
import {envelopeIdOf} from '../proof/envelope';
import {Fields} from '../proof/wire';

import {signWithoutPrices} from './encryption';
import {FollowUp, reserveFor} from './follow_up';
import {ResendCheck} from './resend_check';
import {closeSignature, decidedOutcomes} from './settlement';
import {dropSignature, entryOf, keepSignature, Signature} from './signature_store';
import {moveLength} from './write_off_move';

/// Signs an envelope for each list of events, and stores them. Close or drop the signature once all have an outcome.
/// `all` must not be empty.
export async function signAndKeep(
    ledger: Ledger, all: Fields[][], followUp: FollowUp, page?: string): Promise<Signature> {
  const envelopes = await signWithoutPrices(ledger, all);
  const entries = envelopes.map((envelope, at) => entryOf(envelope, all[at]?.[moveLength(all[at] ?? [])] ?? {}));
  const signature = {id: envelopeIdOf(envelopes[0] as Uint8Array), signedMs: Date.now(), entries, followUp, page};
  await keepSignature(ledger, signature);
  return signature;
}

/// Sends the signature's envelopes again, and returns their outcomes. Throws ResendWarning if `check` objects, and
/// Refusal if a request fails or the office refuses to reserve the number of an application. The outcome is then still
/// unknown.
export async function resend(ledger: Ledger, signature: Signature, check: ResendCheck): Promise<Outcome[]> {
  try {
    await check.run();
    await reserveFor(ledger, signature.followUp);
  } catch (error) {
    // The office also refuses if this envelope has approved the application.
    const outcomes = await decidedOutcomes(ledger, signature);
    if (outcomes) return outcomes;
    throw error;
  }
  const envelopes = signature.entries.map(({envelope}) => envelope);
  return envelopes.length === 1 ? [await sendEnvelope(ledger, envelopes[0] as Uint8Array)] :
                                  sendEnvelopes(ledger, envelopes);
}

/// The envelope of one review.
export class Submission {
  private signature: Signature|undefined;
  private check: ResendCheck|undefined;
  private readonly page = location.pathname + location.search;

  constructor(private readonly ledger: Ledger, private readonly events: Fields[], private readonly followUp: FollowUp) {
  }

  /// True if the events are signed and no outcome is known. send() then resends that envelope.
  get isUnanswered(): boolean {
    return this.signature !== undefined;
  }

  /// Resolves when the events are final, with the text of any problem in their follow-up. Throws the ledger's refusal,
  /// or the failure of a request. Can be called again.
  async send(): Promise<string|undefined> {
    const {ledger} = this;
    const outcomes =
        this.signature ? await resend(ledger, this.signature, this.check as ResendCheck) : [await this.signAndSend()];
    const problem = await closeSignature(ledger, this.signature as Signature, outcomes);
    this.signature = undefined;
    const [{refusal, log_index: logIndex = 0}] = outcomes as [Outcome];
    if (refusal) throw refusalFrom(refusal);
    await waitForTablesIfReachable(ledger, logIndex);
    return problem;
  }

  private async signAndSend(): Promise<Outcome> {
    const {ledger} = this;
    await reserveFor(ledger, this.followUp);
    const signature = this.signature = await signAndKeep(ledger, [this.events], this.followUp, this.page);
    this.check = new ResendCheck(ledger, signature);
    return sendEnvelope(ledger, signature.entries[0]?.envelope as Uint8Array).catch(async (error: unknown) => {
      // A node that rejects the request itself, for example for its size, has not kept the envelope.
      if (error instanceof Refusal && !error.isFailure && !isUnavailable(error)) {
        this.signature = undefined;
        await dropSignature(ledger, signature);
      }
      throw error;
    });
  }
}
