// Checks the signed envelope in a printed certificate's QR code, either against the ledger or offline.
import {Fields, Json, Schema} from '../proof/wire';
import {day, moment, participantName, translate} from '../words/words';

import {nowMs} from './clock';
import {Child, h} from './dom';
import {eventTable} from './event_table';
import {Ledger, Refusal, Row} from './ledger';
import {OfflineCache} from './offline_cache';
import {BadSignature, decodeQrPayload, QrPayload} from './qr_payload';
import {showVerdict, Verdict, verdictByName} from './verdict';

/// The result of checking a QR code: a verdict if the check failed, and details to show below the verdict.
export interface QrCheckResult {
  verdict?: Verdict;
  receipt?: boolean;     ///< true if the code is from a receipt and not a certificate
  asksWeight?: boolean;  ///< true if the user must type the printed weight to compare it
  below: Child[];
}

const unreadable = () => ({asksWeight: true, below: [h('p', {class: 'doubt'}, translate('code_unreadable'))]});

/// Renders the signed values that the printed certificate must match. `known` maps participant codes to names.
function signedValues(schema: Schema, payload: QrPayload, event: Fields, known: Map<string, string>): HTMLElement {
  const who = known.get(payload.participant) ?? payload.participant;
  return h(
      'section', {}, h('h2', {}, translate('seal_title')), h('p', {}, translate('seal_text', {who})),
      eventTable(schema, payload.kind, event, known));
}

/// Decodes and verifies a QR code's envelope. Returns a verdict if it is forged, or undefined if it is unreadable.
function verifyPayload(
    schema: Schema, number: string, encodedEnvelope: string, cache: {network: string, chainId: string}): QrPayload|
    Verdict|undefined {
  try {
    const payload = decodeQrPayload(schema, encodedEnvelope);
    const {network} = cache;
    if (payload.chainId !== cache.chainId)
      return verdictByName(schema, 'forged', {text: translate('code_network', {network})});
    const other = String(payload.event['number']);
    return other === number ? payload :
                              verdictByName(schema, 'forged', {text: translate('code_other', {number: other})});
  } catch (error) {
    return error instanceof BadSignature ? verdictByName(schema, 'forged') : undefined;
  }
}

/// Returns the signed event with corrections applied: each correctable field is taken from the certificate's current
/// record. Omits fields that the user may not read. In the result, `whole` is false if the value in dollars was
/// omitted.
async function corrected(ledger: Ledger, schema: Schema, payload: QrPayload): Promise<{event: Fields, whole: boolean}> {
  const kind = schema.events.find(({name}) => name === 'cert.correct');
  const changed =
      (schema.messages[kind?.message ?? ''] ?? []).map(({json}) => json).filter((name) => name !== 'number');
  const record = await ledger.record(`certificate/${payload.event['number']}`).catch((error: unknown) => {
    if (error instanceof Refusal) return undefined;
    throw error;
  });
  const event: Fields = {};
  for (const [name, value] of Object.entries(payload.event))
    if (!changed.includes(name))
      event[name] = value;
    else if (record?.[name] !== undefined)
      event[name] = record[name] as Json;
  return {event, whole: 'usd' in event};
}

/// Checks a QR code against the ledger. The verdict is "forged" if the code's envelope is invalid or the ledger never
/// accepted it. The row `checked` is the node's /v1/check result for the certificate number.
export async function checkQrCode(
    ledger: Ledger, number: string, encodedEnvelope: string, checked: Row,
    known: Map<string, string>): Promise<QrCheckResult> {
  const {network_name: network, chain_id: chainId} = ledger.status;
  const schema = await ledger.schema();
  const payload = verifyPayload(schema, number, encodedEnvelope, {network, chainId});
  if (!payload) return unreadable();
  if (!('event' in payload)) return {verdict: payload, below: []};
  // Skip the envelope lookup if the node lacks the certificate because it is behind the network. Such a node may lack a
  // genuine envelope too.
  const isBehind = checked['verdict'] === 'cannot_tell' && checked['genuine'] === 'unknown';
  if (!isBehind && await ledger.envelopeOutcome(payload.envelopeId) !== 'final')
    return {verdict: verdictByName(schema, 'forged', {text: translate('code_not_taken')}), below: []};
  const receipt = payload.kind.name === 'receipt.confirm';
  if (receipt || !checked['corrected']) return {receipt, below: [signedValues(schema, payload, payload.event, known)]};
  const {event, whole} = await corrected(ledger, schema, payload);
  const since = h('p', {class: 'doubt'}, translate('code_corrected', {day: day(checked['corrected'])}));
  return {asksWeight: !whole, below: [since, signedValues(schema, payload, event, known)]};
}

/// Checks a QR code's signature offline, against the keys in the offline cache.
export function checkQrCodeOffline(
    cache: OfflineCache|undefined, number: string, encodedEnvelope: string): HTMLElement {
  const warning = (why: string) => h('div', {class: 'verdict grey', role: 'alert'}, why);
  if (!cache?.schema.verdicts) return warning(translate('code_first_visit'));
  if (!encodedEnvelope) return warning(translate('code_number_alone'));
  const {schema} = cache;
  const payload = verifyPayload(schema, number, encodedEnvelope, cache);
  if (!payload) return warning(translate('code_unreadable'));
  if (!('event' in payload)) return showVerdict(payload);
  const time = moment(cache.time);
  const key = cache.keys.find(
      ({publicKey, participant}) => publicKey === payload.publicKey && participant === payload.participant);
  if (!key) return warning(translate('code_key_unknown', {time}));
  const known = new Map(cache.roll.map(([code, name]) => [code, participantName(code, name)]));
  const who = known.get(key.participant) ?? key.participant;
  // A stolen key can sign with any date, so a revoked key is rejected regardless of the issue date.
  if (key.until && (key.revoked || String(payload.event['issue_date']) >= key.until))
    return warning(translate('code_key_ended', {who, day: day(key.until)}));
  const today = cache.replays ? cache.time : new Date(nowMs()).toISOString();
  const until = String(payload.event['expiry_date'] ?? '');
  const expired = until !== '' && until < today.slice(0, 10);
  return h(
      'div', {},
      showVerdict(
          verdictByName(schema, expired ? 'expired' : 'signed', {who, day: day(until)}),
          h('p', {}, translate(expired ? 'code_left_in_time' : 'code_signed_text', {time}))),
      signedValues(schema, payload, payload.event, known));
}
