// The payload of a printed certificate's QR code: the complete signed envelope that issued or last amended it. It is in
// the URL's fragment, which browsers do not send. With it, a phone can detect changes to the printed values.
//
// The fragment is NUMBER, NUMBER.REVISION, NUMBER.ENVELOPE or NUMBER.ENVELOPE.SEED. The envelope and the seed are in
// base64url without padding, and the seed opens the envelope's confidential value.
import * as v1 from 'generated/shapes';

import {Cell, fetchBytes, Ledger, unlessRefused} from '../api/ledger';
import {printedNumberOf} from '../formats/codes';
import {envelopeTag} from '../keys/keys';
import {decodeEvent} from '../proof/decode';
import {verifySignature} from '../proof/ed25519';
import {envelopeIdOf, envelopeIn} from '../proof/envelope';
import {read} from '../proof/reader';
import {join} from '../proof/sha2';
import {EventKind, Fields, Schema, toHex} from '../proof/wire';

const bundleEntries = 256;

export function toBase64Url(bytes: Uint8Array): string {
  return btoa(String.fromCharCode(...bytes)).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');
}
export function fromBase64Url(text: string): Uint8Array {
  return Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (character) => character.charCodeAt(0));
}

/// Fetches one log entry from its entry bundle (c2sp.org/tlog-tiles).
async function entry(ledger: Ledger, index: number): Promise<Uint8Array> {
  const place = index % bundleEntries;
  const groups = String(Math.floor(index / bundleEntries)).replace(/\B(?=(\d{3})+$)/g, ',').split(',');
  const path = groups.map((group, at) => `${at < groups.length - 1 ? 'x' : ''}${group.padStart(3, '0')}`).join('/');
  const bundle =
      await fetchBytes(ledger, `/tile/entries/${path}${place === bundleEntries - 1 ? '' : `.p/${place + 1}`}`);
  let at = 0;
  const size = () => (bundle[at] ?? 0) * 256 + (bundle[at + 1] ?? 0);
  for (let skipped = 0; skipped < place; ++skipped) at += 2 + size();
  return bundle.subarray(at + 2, at + 2 + size());
}

/// Returns the envelope with the event named `action` for this certificate, and with the id `envelopeId` if that is
/// given. Returns undefined if there is none, if it also has other events, or if the user may not read the log.
export async function ownEnvelope(
    ledger: Ledger, number: string, action: QrEventName, envelopeId?: Cell): Promise<Uint8Array|undefined> {
  const [issue] =
      await ledger.query('events', {number, action, ...envelopeId ? {envelope_id: envelopeId} : {}, limit: 1});
  if (!issue) return undefined;
  const leaf = await unlessRefused(entry(ledger, Number(issue['log_index'])), undefined);
  if (!leaf) return undefined;
  const signed = read(leaf, v1.LogEntry)['accepted'] as Uint8Array;
  return envelopeIn(signed)['events'].length === 1 ? signed : undefined;
}

/// The parts of a scanned QR code. The envelope and the seed are in base64url, and are empty if the code lacks them.
export interface ScannedCode {
  number: string;
  envelope: string;
  seed: string;
  revision?: string;  ///< set if the code has a revision in place of an envelope
}

/// The verified contents of a QR code: a signed certificate or receipt.
export interface QrPayload {
  kind: EventKind;
  participant: string;
  event: Fields;
  chainId: string;
  publicKey: string;
  envelopeId: string;
}

/// The events that QR codes contain, on certificates and on receipts.
export type QrEventName = 'cert.issue'|'correct.certificate'|'receipt.confirm';
const qrEventNames: string[] = ['cert.issue', 'correct.certificate', 'receipt.confirm'];

export function qrEventKinds(schema: Schema): EventKind[] {
  return schema.events.filter(({name}) => qrEventNames.includes(name));
}

/// Thrown if a QR code's signature is invalid, or is one that no print has. Any other decoding error means that the
/// code is incomplete.
export class BadSignature extends Error {}

const signatureBytes = 64;

/// Decodes the base64url envelope from a QR code. Throws unless it is signed by the key that it contains.
export function decodeQrPayload(schema: Schema, encodedEnvelope: string): QrPayload {
  const signed = fromBase64Url(encodedEnvelope);
  const {payload, publicKey: key, signature} = read(signed, v1.SignedEnvelope);
  const envelope = read(payload, v1.Envelope);
  if (signature.length !== signatureBytes) throw new Error('it ends early');
  if (!verifySignature(key, join(new TextEncoder().encode(`${envelopeTag}\n`), payload), signature))
    throw new BadSignature();
  const {action, ...event} = decodeEvent(schema, envelope['events'][0]);
  const kind = qrEventKinds(schema).find(({name}) => name === action);
  if (!kind) throw new Error('it is neither a certificate nor a receipt');
  // The ledger knows a revision by its envelope, so a second proposal in it could lend its effect to the first. An
  // importer's amendment of its record, whose id ends in a code, is no certificate.
  if (action === 'correct.certificate' &&
      (envelope['events'].length > 1 || !event['revision'] ||
       printedNumberOf(String(event['number'])) !== event['number']))
    throw new BadSignature();
  return {
    kind,
    participant: envelope['participant'],
    event,
    chainId: toHex(envelope['chainId']),
    publicKey: toHex(key),
    envelopeId: envelopeIdOf(signed)
  };
}
