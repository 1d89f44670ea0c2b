// Keeps signed envelopes in the browser until their outcome is known. They are in IndexedDB, because unlike
// localStorage it can confirm that a write is on the disk. They contain prices and names, so they are encrypted like
// saved input. If the browser cannot store them, they stay in this page's memory.
import {cipherOf, discardSavedInput, readRecord, recordIds, recordName, SignedEvent} from '../account/input_storage';
import {Ledger} from '../api/ledger';
import {fromBase64Url, toBase64Url} from '../checking/qr_payload';
import {inDatabase} from '../keys/database';
import {Box, decrypt, encrypt} from '../keys/encrypted';
import {decodeEvent} from '../proof/decode';
import {envelopeIdOf, envelopeIn} from '../proof/envelope';
import {Fields, fromHex, Schema} from '../proof/wire';

import {FollowUp} from './follow_up';
import {moveLength} from './write_off_move';

/// The same as for saved input, so that no form outlives the record of its signature.
const keptDaysMax = 30;

/// A signed envelope, with the name and the subject of its first event.
export interface Entry extends SignedEvent {
  envelope: Uint8Array;
}

/// The envelopes that were signed together: one for a form, and those of one request for a batch.
export interface Signature {
  id: string;        ///< of the first envelope
  signedMs: number;  ///< by the computer's clock
  entries: Entry[];
  followUp: FollowUp;
  page?: string|undefined;  ///< the path and query of the form; absent for a batch
  isFinal?: boolean;        ///< true if only the follow-up remains
  isUnsendable?: boolean;   ///< true if it may approve an application that `followUp` does not name
}

interface Stored {
  signedMs: number;
  box: Box;
}

const inStore = <T>(mode: IDBTransactionMode, work: (signatures: IDBObjectStore) => IDBRequest<T>) =>
    inDatabase('kimberlite-signatures', 'signatures', mode, work);
const ownerOf = ({status, key}: Ledger) => `${status.chain_id} ${key?.publicKey} `;
/// The signatures that the browser could not store, by their place in the database.
const unstored = new Map<string, Signature>();
/// The places of the signatures that this page has dropped. The browser may have failed to delete them.
const dropped = new Set<string>();

export function entryOf(envelope: Uint8Array, {action, number, id}: Fields): Entry {
  return {envelope, action: String(action), subject: String(number ?? id ?? '')};
}

/// Returns the entry's first event after any move of write-offs, as it was signed.
export function firstEventOf(schema: Schema, {envelope}: Entry): Fields {
  const events = envelopeIn(envelope)['events'].map((event: Uint8Array) => decodeEvent(schema, event));
  return events[moveLength(events)] ?? {};
}

/// Stores the signature or replaces its earlier copy. Returns false if it could be kept only in memory.
export async function keepSignature(ledger: Ledger, signature: Signature): Promise<boolean> {
  const place = ownerOf(ledger) + signature.id;
  if (dropped.has(place)) return true;
  try {
    const cipher = ledger.key && await cipherOf(ledger.key);
    if (!cipher) throw new Error('the key has no secret for encryption');
    const text = JSON.stringify(signature, (name, value) => name === 'envelope' ? toBase64Url(value) : value);
    const stored: Stored = {signedMs: signature.signedMs, box: await encrypt(new TextEncoder().encode(text), cipher)};
    await inStore('readwrite', (signatures) => signatures.put(stored, place));
    unstored.delete(place);
    return true;
  } catch {
    unstored.set(place, signature);
    return false;
  }
}

/// Never throws. A signature that the browser fails to delete is settled once more after a reload.
export async function dropSignature(ledger: Ledger, {id}: Signature): Promise<void> {
  const place = ownerOf(ledger) + id;
  unstored.delete(place);
  dropped.add(place);
  await inStore('readwrite', (signatures) => signatures.delete(place)).catch(() => undefined);
}

/// Returns true if a reload would lose one of the key's signatures.
export function hasUnstoredSignature(ledger: Ledger): boolean {
  return [...unstored.keys()].some((place) => place.startsWith(ownerOf(ledger)));
}

/// Takes over the envelopes that release 0.4.0 or earlier kept as saved input, under the sorted fields of their events.
async function adoptEarlierSignatures(ledger: Ledger): Promise<void> {
  const name = recordName(ledger, 'unanswered', '');
  const cipher = ledger.key && recordIds().includes(name) ? await cipherOf(ledger.key) : undefined;
  const record = cipher && await readRecord(name, cipher);
  if (!record) return;
  const adopt = ([identity, hex]: [string, unknown]) => {
    const fields = Object.fromEntries(JSON.parse(identity) as [string, unknown][]) as Fields;
    const event = (fields['events'] as Fields[] | undefined)?.[0] ?? fields;
    const entry = entryOf(fromHex(String(hex)), event);
    const isIssue = entry.action === 'cert.issue';
    return keepSignature(ledger, {
      id: envelopeIdOf(entry.envelope),
      signedMs: Date.parse(record.time),
      entries: [entry],
      followUp: {savedInput: [[recordName(ledger, entry.action, isIssue ? '' : String(event['number'] ?? ''))]]},
      isUnsendable: isIssue && 'private_digest' in event
    });
  };
  if ((await Promise.all(Object.entries(record.fields).map(adopt))).every(Boolean)) discardSavedInput(name);
}

/// Returns the key's stored signatures, and deletes the expired ones of all keys. Throws if storage is forbidden.
async function storedSignatures(ledger: Ledger): Promise<Signature[]> {
  const own: Box[] = [];
  for (const place of await inStore('readonly', (signatures) => signatures.getAllKeys())) {
    const stored = await inStore<Stored|undefined>('readonly', (signatures) => signatures.get(place));
    if (stored && Date.now() - stored.signedMs > keptDaysMax * 86_400_000)
      await inStore('readwrite', (signatures) => signatures.delete(place)).catch(() => undefined);
    else if (stored && String(place).startsWith(ownerOf(ledger)) && !dropped.has(String(place)))
      own.push(stored.box);
  }
  const cipher = ledger.key && own.length > 0 ? await cipherOf(ledger.key) : undefined;
  const texts = cipher ? await Promise.all(own.map((box) => decrypt(box, cipher))) : [];
  const revive = (name: string, value: unknown) => name === 'envelope' ? fromBase64Url(String(value)) : value;
  return texts.flatMap((text) => text ? JSON.parse(new TextDecoder().decode(text), revive) as Signature : []);
}

/// Returns the signed-in key's signatures, oldest first. Never throws.
export async function keptSignatures(ledger: Ledger): Promise<Signature[]> {
  await adoptEarlierSignatures(ledger).catch(() => undefined);
  const stored = await storedSignatures(ledger).catch(() => []);
  const inMemory = [...unstored].flatMap(([place, signature]) => place.startsWith(ownerOf(ledger)) ? signature : []);
  const byId = new Map([...stored, ...inMemory].map((signature) => [signature.id, signature]));
  return [...byId.values()].sort((one, other) => one.signedMs - other.signedMs);
}
