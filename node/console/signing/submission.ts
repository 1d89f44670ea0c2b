// Signs one event once, and resends the same signed bytes until the ledger accepts or refuses them. A second signature
// would have another nonce, so the ledger could accept the event twice. Until its outcome is known, the envelope is
// stored encrypted in the browser, so that it survives a reload.
import {cipherOf, discardSavedInput, readRecord, recordName, writeRecord} from '../account/input_storage';
import {sendEnvelope} from '../api/envelopes';
import {Ledger, refusalFrom} from '../api/ledger';
import {waitForTablesIfReachable} from '../api/table_lag';
import {Fields, fromHex, toHex} from '../proof/wire';

import {signWithoutPrices} from './encryption';

/// Maximum number of envelopes without an outcome that are stored per key. The oldest is dropped first.
const unansweredMax = 20;

export class Submission {
  /// The event's identity: its JSON text with sorted fields.
  private readonly name: string;
  private signed: Uint8Array|undefined;

  /// `events` are signed together. `event` is their plaintext, which stays the same if they are encrypted again.
  constructor(private readonly ledger: Ledger, event: Fields, private readonly events: Fields[]) {
    this.name = JSON.stringify(Object.keys(event).sort().map((field) => [field, event[field]]));
  }

  /// Returns true if this key already signed the same event and no outcome is known. send() then resends that envelope.
  async isUnanswered(): Promise<boolean> {
    return await this.earlier() !== undefined;
  }

  /// Resolves when the event is final. Throws the ledger's refusal, or the failure of a request. Can be called again.
  async send(): Promise<void> {
    const earlier = await this.earlier();
    let outcome = earlier && await this.sendAndRemember(earlier);
    // Signing again is safe if the earlier envelope has expired: had the ledger accepted it, the outcome would be
    // "final" at any age.
    if (!outcome || outcome.refusal?.reason === 'ENVELOPE_EXPIRED')
      outcome = await this.sendAndRemember((await signWithoutPrices(this.ledger, [this.events]))[0] as Uint8Array);
    if (outcome.refusal) throw refusalFrom(outcome.refusal);
    await waitForTablesIfReachable(this.ledger, outcome.log_index ?? 0);
  }

  private async sendAndRemember(envelope: Uint8Array) {
    await this.remember(envelope);
    const outcome = await sendEnvelope(this.ledger, envelope);
    await this.remember(undefined);
    return outcome;
  }

  private async earlier(): Promise<Uint8Array|undefined> {
    if (this.signed) return this.signed;
    const stored = (await this.stored()).all[this.name];
    return typeof stored === 'string' ? fromHex(stored) : undefined;
  }

  private async remember(envelope: Uint8Array|undefined): Promise<void> {
    this.signed = envelope;  // allows a retry from this page even if the browser cannot store anything
    const {id, cipher, all} = await this.stored();
    const kept = Object.entries(all).filter(([name]) => name !== this.name);
    if (envelope) kept.push([this.name, toHex(envelope)]);
    const record = {time: new Date().toISOString(), fields: Object.fromEntries(kept.slice(-unansweredMax))};
    if (kept.length === 0)
      discardSavedInput(id);
    else if (cipher)
      await writeRecord(id, record, cipher).catch(() => undefined);
  }

  /// Loads the key's envelopes that have no outcome yet, as a map from event identity to hex bytes.
  private async stored(): Promise<{id: string, cipher: CryptoKey|undefined, all: Fields}> {
    const [id, cipher] =
        [recordName(this.ledger, 'unanswered', ''), this.ledger.key && await cipherOf(this.ledger.key)];
    return {id, cipher, all: (cipher && await readRecord(id, cipher).catch(() => undefined))?.fields ?? {}};
  }
}
