// Checks the signed envelope in a printed certificate's QR code, either against the ledger or offline.
import {nowMs} from '../api/clock';
import {Ledger, Query, Row, unlessRefused} from '../api/ledger';
import {openValue, revealPrices} from '../proof/value';
import {Fields, hundredths, Json, Schema, toHex} from '../proof/wire';
import {confidentialText} from '../records/vouching';
import {Child, h} from '../ui/dom';
import {amount, day, moment, participantName, TextKey, translate} from '../words/words';

import {Change} from './changes';
import {OfflineCache} from './offline_cache';
import {detailList, printedDetails} from './printed_details';
import {BadSignature, decodeQrPayload, fromBase64Url, QrPayload, ScannedCode} from './qr_payload';
import {showVerdict, Verdict, verdictByName} from './verdict';

/// The result of checking a QR code: a verdict if the check failed, and details to show below the verdict.
export interface QrCheckResult {
  verdict?: Verdict;
  receipt?: boolean;       ///< true if the code is from a receipt, which was then not checked
  isIncomplete?: boolean;  ///< true if the code is truncated
  asksWeight?: boolean;    ///< true if the user must type the printed weight to compare it
  copy?: Query<'check'>;   ///< the parameters of /v1/check that identify the printed revision
  below: Child[];
}

export const isReceipt = ({kind}: QrPayload) => kind.name === 'receipt.confirm';
const revisionOf = ({event}: QrPayload) => Number(event['revision'] ?? 1);
const readableRecord = (ledger: Ledger, id: unknown) => unlessRefused(ledger.record(`certificate/${id}`), undefined);

/// The length of a seed in base64url.
const seedCharacters = 43;

/// Opens the confidential value of a QR code's event with the code's seed. Returns the event with its dollars, or else
/// the text that explains why they are missing.
export function openSignedValue({event, chainId}: QrPayload, seed: string): Fields|TextKey {
  if (!seed) return 'code_value_absent';
  if (seed.length < seedCharacters) return 'code_unreadable';
  const opened = openValue(event['encrypted_value'] as Fields, chainId, toHex(fromBase64Url(seed)));
  return (opened && revealPrices(event, opened)) ?? 'code_value_wrong';
}

/// Renders what a printed certificate must show. `note` says why its value is missing.
function checklist(fields: Fields, known: Map<string, string>, note?: Child): HTMLElement {
  const lines = (fields['hs'] ?? []) as Fields[];
  // The amounts of a single line of goods are the totals.
  const details =
      printedDetails(lines.length === 1 ? {...fields, hs: [], only_hs: String(lines[0]?.['hs'])} : fields, known);
  const revision = Number(fields['revision']);
  return h(
      'section', {}, note ?? (fields['usd'] ? null : h('p', {class: 'warning'}, translate('code_value_absent'))),
      h('h2', {}, translate('seal_title')),
      revision > 1 ? h('p', {}, h('b', {}, translate('copy_revision', {revision}))) : null, detailList(details),
      h('small', {}, translate('scan_limits')));
}

/// Renders the signed values that the printed certificate must match, or the fields in `correction` if the exporter has
/// corrected them. `known` maps participant codes to names.
export function signedValues(
    payload: QrPayload, seed: string, known: Map<string, string>, correction?: Fields): HTMLElement {
  const nameOf = (code: Json) => known.get(String(code)) ?? String(code);
  const {event, participant} = payload;
  const value = event['encrypted_value'] as Fields | undefined;
  const opened = value ? openSignedValue(payload, seed) : event;
  const isOpen = typeof opened !== 'string';
  const shown: Fields = {...correction ?? (isOpen ? opened : event), issuing_body: event['body'] ?? null};
  let note: Child;
  if (value && !shown['usd']) {
    // The signer is the exporter of a certificate, and the importer of a receipt.
    const [exporter, importer] =
        event['importer'] ? [participant, event['importer']] : [String(event['number']).slice(0, 2), participant];
    const why = isOpen ? translate('code_value_before', {usd: amount(Number(hundredths(String(opened['usd']))))}) :
                         translate(opened);
    note =
        h('p', opened === 'code_value_wrong' ? {class: 'verdict red', role: 'alert'} : {class: 'warning'}, why, h('br'),
          confidentialText(value, nameOf(exporter), nameOf(importer)));
  }
  if (!isReceipt(payload)) return checklist({...shown, exporter: participant}, known, note);
  return h(
      'section', {}, note, h('h2', {}, translate('receipt_signed')), detailList(printedDetails(shown, known), false));
}

/// Checks a QR code without an envelope. It takes the details from the certificate's record, if the user may read it.
export async function checkUnsignedCode(
    ledger: Ledger, {id}: Row<'check'>, known: Map<string, string>, later: Change[]): Promise<QrCheckResult> {
  const record = id && await readableRecord(ledger, id);
  if (!record || record['printed_number']) return {asksWeight: true, below: []};
  for (const {field} of later) record[field] = null;
  return {below: [checklist(record, known)]};
}

/// Decodes and verifies a QR code's envelope. Returns a verdict if it is forged, or undefined if it is unreadable.
export function verifyPayload(
    schema: Schema, {number, envelope}: ScannedCode, cache: {network: string, chainId: string}): QrPayload|Verdict|
    undefined {
  try {
    const payload = decodeQrPayload(schema, envelope);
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
  const record = await readableRecord(ledger, payload.event['number']);
  const event: Fields = {};
  for (const [name, value] of Object.entries(payload.event))
    if (!changed.includes(name))
      event[name] = value;
    else if (record?.[name] !== undefined)
      event[name] = record[name] as Json;
  return {event, whole: 'usd' in event};
}

/// Checks a QR code against the ledger. The verdict is "forged" if the code's envelope is invalid or the ledger never
/// accepted it. The row `checked` is the node's /v1/check result for the certificate number. An accepted amendment may
/// be a mere proposal, so the caller must still ask the node about `copy`.
export async function checkQrCode(
    ledger: Ledger, code: ScannedCode, checked: Row<'check'>, known: Map<string, string>,
    later: Change[]): Promise<QrCheckResult> {
  const {network_name: network, chain_id: chainId, progressing} = ledger.status;
  const schema = await ledger.schema();
  const payload = verifyPayload(schema, code, {network, chainId});
  if (!payload) return {isIncomplete: true, asksWeight: true, below: []};
  if (!('event' in payload)) return {verdict: payload, below: []};
  if (isReceipt(payload)) return {receipt: true, below: []};
  const [revision, current] = [revisionOf(payload), Number(checked['revision'] ?? 1)];
  // Skip the envelope lookup if the node lacks the certificate or its revision because it is behind the network. Such a
  // node may lack a genuine envelope too.
  const isBehind = (checked['verdict'] === 'cannot_tell' && checked['genuine'] === 'unknown') ||
      (!progressing && revision > current);
  if (!isBehind && (await ledger.envelopeOutcome(payload.envelopeId)).outcome !== 'final')
    return {verdict: verdictByName(schema, 'forged', {text: translate('code_not_taken')}), below: []};
  const isIncomplete = code.seed !== '' && code.seed.length < seedCharacters;
  const copy = {revision, envelope_id: payload.envelopeId};
  // A genuine print can have either value of a detail that changed without a new revision.
  for (const {field} of later) payload.event[field] = null;
  // An amendment does not name the issuing office.
  if (revision > 1) payload.event['body'] = (await readableRecord(ledger, code.number))?.['issuing_body'] ?? null;
  if (!checked['corrected'] || current > 1)
    return {isIncomplete, copy, below: [signedValues(payload, code.seed, known)]};
  // Before rules version 5, a correction made no revision, so the corrected print has the same code.
  const {event, whole} = await corrected(ledger, schema, payload);
  const since = h('p', {class: 'warning'}, translate('code_corrected', {day: day(checked['corrected'])}));
  return {isIncomplete, copy, asksWeight: !whole, below: [since, signedValues(payload, code.seed, known, event)]};
}

/// Checks a QR code's signature offline, against the keys in the offline cache.
export function checkQrCodeOffline(cache: OfflineCache|undefined, code: ScannedCode): HTMLElement {
  const warning = (why: string) => h('div', {class: 'verdict grey', role: 'alert'}, why);
  if (!cache?.schema.verdicts) return warning(translate('code_first_visit'));
  if (!code.envelope) return warning(translate('code_number_alone'));
  const {schema} = cache;
  const payload = verifyPayload(schema, code, cache);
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
  const revision = revisionOf(payload);
  const expired = until !== '' && until < today.slice(0, 10);
  return h(
      'div', {},
      showVerdict(
          verdictByName(schema, expired ? 'expired' : 'signed', {who, day: day(until)}),
          isReceipt(payload) ?
              null :
              h('p', {}, translate(revision > 1 ? 'code_offline_amended' : 'code_offline_first', {revision})),
          h('p', {}, translate(expired ? 'code_left_in_time' : 'code_signed_text', {time}))),
      signedValues(payload, code.seed, known));
}
