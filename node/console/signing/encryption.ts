// Builds and checks the event to sign on a network with confidential values. The node or the local console encrypts the
// price. The page takes only the encrypted value from its response, and opens that value again with the returned seed.
import {isConfidential} from '../api/confidentiality';
import {signEnvelopes} from '../api/envelopes';
import {fetchBytes, Ledger, Refusal, refusalFrom} from '../api/ledger';
import {prove} from '../api/proofs';
import {fetchSeeds, openWith} from '../checking/openings';
import {carriesValue, hasPrice, isUnset, kindOf, valueField, withoutPrices} from '../proof/prices';
import {OpenedValue, openValue} from '../proof/value';
import {encode, Fields, hundredths, Json, Schema, toHex} from '../proof/wire';
import {translate} from '../words/words';

import {Completed} from './completion';

/// Returns true if the opened value has the event's prices. If `isPartial` is set, the event may omit some of them.
function hasAmounts(event: Fields, {cents, lineCents}: OpenedValue, isPartial: boolean): boolean {
  const agrees = (usd: Json|undefined, opened: bigint|undefined) =>
      isUnset(usd) ? isPartial : hundredths(String(usd)) === opened;
  const lines = (event['hs'] ?? []) as Fields[];
  return agrees(event['usd'], cents) && (lines.length === 0 || lines.length === lineCents.length) &&
      lines.every((line, at) => agrees(line['usd'], lineCents[at]));
}

/// Checks completed events before they are signed. It caches proofs, so create one for each form submission or upload.
export class EncryptionCheck {
  private readonly serials = new Map<string, Promise<number>>();

  constructor(private readonly ledger: Ledger) {}

  /// Returns the event to sign, which is the completed event itself on a network with plaintext values. Throws Refusal
  /// if the price could not be encrypted, or if the encrypted value fails a check.
  async eventToSign({typed, event, refusal, encrypted, first}: Completed): Promise<Fields> {
    if (!isConfidential(this.ledger)) return event;
    if (refusal) throw refusalFrom(refusal);
    const schema = await this.ledger.schema();
    const bare = withoutPrices(schema, event);
    if (!carriesValue(schema, kindOf(schema, event))) return bare;
    if (first) {
      await this.checkTotal(event, first, encrypted ? hundredths(String(event['usd'])) : 0n);
      await this.checkSerials(schema, event, typed, first.value);
      bare['first_value'] = first.value;
    }
    // A correction without a value keeps the one that is on the ledger, and its review shows no change of the price.
    if (!encrypted && String(event['action']).startsWith('correct.')) return bare;
    // So does the confirmation of a receipt that the exporter recorded.
    if (!encrypted && event['action'] === 'receipt.confirm' &&
        (await this.certificateOf(event))?.['receipt_vouched_by'] === 'exporter_only')
      return bare;
    const opened = encrypted && openValue(encrypted.value, this.ledger.status.chain_id, encrypted.seed);
    const isReduced = encrypted?.withoutSupplements && !event['without_supplements'];
    if (opened && isReduced) opened.cents += await this.receivedCents(event, (at) => at > 0);
    if (!opened || !hasAmounts(event, opened, false) || !hasAmounts(typed, opened, true))
      throw new Refusal('VALUE_NOT_ENCRYPTED', '', translate('encryption_differs'));
    await this.checkSerials(schema, event, typed, encrypted.value);
    return {...bare, [valueField]: encrypted.value, ...isReduced ? {without_supplements: true} : {}};
  }

  /// Throws Refusal unless the first delivery and the event's own are together worth as much as before.
  private async checkTotal(event: Fields, first: {value: Fields, seed: string}, laterCents: bigint): Promise<void> {
    const before = await this.receivedCents(event, (at, id) => at === 0 || id === event['supplement']);
    if (openValue(first.value, this.ledger.status.chain_id, first.seed)?.cents !== before - laterCents)
      throw new Refusal('VALUE_NOT_ENCRYPTED', '', translate('encryption_differs'));
  }

  /// Returns the value of the selected deliveries of a receipt. Throws Refusal unless all of those open.
  private async receivedCents(event: Fields, selects: (at: number, id?: Json) => boolean): Promise<bigint> {
    const [certificate, seeds] =
        await Promise.all([this.certificateOf(event), fetchSeeds(this.ledger, String(event['number']))]);
    let cents = 0n;
    const {received_values: values = [], deliveries = []} = (certificate ?? {}) as Record<string, Fields[]>;
    for (const [at, value] of values.entries()) {
      if (!selects(at, deliveries[at + deliveries.length - values.length]?.['id'])) continue;
      const opened = openWith(seeds, this.ledger.status.chain_id, value);
      if (!opened) throw new Refusal('VALUE_NOT_ENCRYPTED', '', translate('encryption_differs'));
      cents += opened.cents;
    }
    return cents;
  }

  /// Throws Refusal unless the value names the current viewing keys of the certificate's two sides.
  private async checkSerials(schema: Schema, event: Fields, typed: Fields, value: Fields): Promise<void> {
    const certificate = await this.certificateOf(event);
    // An earlier event of the same batch creates the certificate. The rules check its serials.
    if (!certificate) return;
    // A receipt may repeat the declared value, whichever keys that has.
    const bytesOf = (one: Json|undefined) => toHex(encode(schema, 'ConfidentialValue', (one ?? {}) as Fields));
    if (bytesOf(value) === bytesOf(certificate['declared_value'])) return;
    const [exporter, importer] = await Promise.all([
      certificate['printed_number'] ? 0 : this.serialOf(String(certificate['exporter'])),
      this.serialOf(String(typed['importer'] ?? certificate['importer']))
    ]);
    if (Number(value['exporter_serial'] ?? 0) !== exporter || Number(value['importer_serial'] ?? 0) !== importer)
      throw new Refusal('VIEWING_KEY', '', translate('encryption_other_keys'));
  }

  /// Returns the event's certificate. For a new one, only the fields that determine the recipients are set.
  private async certificateOf({action, number = '', importer = ''}: Fields): Promise<Fields|undefined> {
    const own = this.ledger.key?.party ?? '';
    if (action === 'cert.issue') return {exporter: own, importer};
    if (action === 'cert.record') return {printed_number: number, importer: own};
    return this.ledger.record(`certificate/${number}`);
  }

  /// Returns the serial number of the viewing key that opens a participant's new values, or 0 if there is none. It
  /// comes from proofs, and agrees with the rules' viewer_for().
  private serialOf(code: string): Promise<number> {
    const known = this.serials.get(code) ?? this.provenSerial(code);
    this.serials.set(code, known);
    return known;
  }

  private async provenSerial(code: string): Promise<number> {
    const {ledger} = this;
    if (ledger.status.final_height === 0) await ledger.refresh();
    if (ledger.status.final_height > 0) {
      const [{record: participant}, {record: key}] =
          await Promise.all([prove(ledger, `participant/${code}`), prove(ledger, `viewing-key/${code}`)]);
      if (participant?.['successor']) return this.serialOf(String(participant['successor']));
      // A government that has returned to paper keeps its key for when it connects again.
      return participant?.['unconnected'] ? 0 : Number(key?.['serial'] ?? 0);
    }
    // No proof exists before the first block. The only viewing keys are then those of the genesis document.
    const {participants = []} = JSON.parse(new TextDecoder().decode(await fetchBytes(ledger, '/genesis'))) as Fields;
    const founder = (participants as Fields[]).find((one) => one['code'] === code);
    return founder?.['viewing_key'] ?? founder?.['viewingKey'] ? 1 : 0;
  }
}

/// Signs an envelope for each list of events. On a network with confidential values, throws and signs nothing if an
/// event has a plaintext price.
export async function signWithoutPrices(ledger: Ledger, all: Fields[][]): Promise<Uint8Array[]> {
  const schema = await ledger.schema();
  if (isConfidential(ledger) && all.flat().some((event) => hasPrice(schema, event)))
    throw new Error(translate('encryption_missing'));
  return signEnvelopes(ledger, all);
}
