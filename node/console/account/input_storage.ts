// The records in browser storage that hold unfinished forms. They contain prices and names, so they are encrypted with
// a secret derived from the user's key. A record's id is its name in localStorage.
import {Ledger} from '../api/ledger';
import {decrypt, encrypt} from '../keys/encrypted';
import {Key} from '../keys/keys';
import {Fields, fromHex, toHex} from '../proof/wire';

const keptDaysMax = 30;
const recordCharactersMax = 250_000;
/// The limit for all forms of one key. Browsers allow a site about five million characters.
const keyCharactersMax = 1_000_000;
const prefix = 'kimberlite-typed ';
/// The end of an id, which tells apart the records of one subject. Ids of release 0.4.0 and earlier lack it.
const suffix = / #[0-9a-f]+$/;
const suffixBytes = 8;

/// The first event of an envelope.
export interface SignedEvent {
  action: string;
  subject: string;  ///< a certificate's number or a record's id; empty if the event has neither
}

export interface InputRecord {
  time: string;  ///< of the last change
  fields: Fields;
  /// Set if an earlier version of the input is on the ledger. It is stored in plain text.
  recorded?: SignedEvent|undefined;
}
/// The stored format: encrypted, or in plain text if an earlier release wrote it.
type Stored = {
  time: string,
  nonce: string,
  content: string,
  recorded?: SignedEvent
}|InputRecord;

/// Returns undefined for a missing or damaged record.
function storedAt(id: string): Stored|undefined {
  try {
    const stored = JSON.parse(localStorage.getItem(id) ?? '') as Stored;
    return typeof stored.time === 'string' ? stored : undefined;
  } catch {
    return undefined;
  }
}

/// Returns the name of the records of one network, key, form and subject.
export const recordName = ({status, key}: Ledger, form: string, about: string) =>
    prefix + [status.chain_id, key?.publicKey, form, about].join(' ');
export const newRecordId = (name: string) => `${name} #${toHex(crypto.getRandomValues(new Uint8Array(suffixBytes)))}`;
export const nameOfRecord = (id: string) => id.replace(suffix, '');
const ownerOf = (id: string) => id.split(' ')[2];

/// Returns the ids of all records, of any key. Throws if the browser forbids storage.
export const recordIds = () => Object.keys(localStorage).filter((id) => id.startsWith(prefix));

/// Returns undefined if the key's secret is unavailable.
export async function cipherOf(key: Key): Promise<CryptoKey|undefined> {
  const secret = await key.draftSecret().catch(() => undefined);
  return secret && crypto.subtle.importKey('raw', secret, 'AES-GCM', false, ['encrypt', 'decrypt']);
}

/// Returns undefined if the record is missing or damaged.
export async function readRecord(id: string, cipher: CryptoKey): Promise<InputRecord|undefined> {
  const stored = storedAt(id);
  if (!stored || !('content' in stored)) return undefined;
  const text = await decrypt({nonce: fromHex(stored.nonce), content: fromHex(stored.content).buffer}, cipher);
  return text &&
      {time: stored.time, recorded: stored.recorded, fields: JSON.parse(new TextDecoder().decode(text)) as Fields};
}

/// Throws if the record is too large, or the storage is full or forbidden. The earlier record then stays.
export async function writeRecord(id: string, {time, fields}: InputRecord, cipher: CryptoKey): Promise<void> {
  const {nonce, content} = await encrypt(new TextEncoder().encode(JSON.stringify(fields)), cipher);
  const recorded = storedAt(id)?.recorded;
  const text = JSON.stringify({time, recorded, nonce: toHex(nonce), content: toHex(new Uint8Array(content))});
  if (text.length > recordCharactersMax) throw new Error('the input is too large to save');
  localStorage.setItem(id, text);
}

/// Never throws.
export function discardSavedInput(id: string): void {
  if (storedAt(id)) localStorage.removeItem(id);
}

/// Deletes a record whose event is on the ledger. If the record was changed after the signature, at the time `signedMs`
/// of Date.now(), it stays and names that event, so that the user does not unknowingly sign it again. Never throws.
export function settleSavedInput(id: string, signedMs: number, {action, subject}: SignedEvent): void {
  const stored = storedAt(id);
  if (!stored || Date.parse(stored.time) <= signedMs) return discardSavedInput(id);
  try {
    localStorage.setItem(id, JSON.stringify({...stored, recorded: {action, subject}}));
  } catch {
    discardSavedInput(id);  // losing the changes does less harm than a second certificate
  }
}

let withheld: string[] = [];

/// Sets the records that no form may offer, because their signature may still be recorded.
export function withholdSavedInput(ids: string[]): void {
  withheld = ids;
}
export const isWithheld = (id: string) => withheld.includes(id);

/// Deletes the oldest of these records until the others fit `keyCharactersMax`.
function dropOldest(records: [string, Stored][]): void {
  let characters = 0;
  for (const [id, stored] of records.sort(([, one], [, other]) => Date.parse(other.time) - Date.parse(one.time))) {
    characters += id.length + JSON.stringify(stored).length;
    if (characters > keyCharactersMax) localStorage.removeItem(id);
  }
}

/// Deletes the expired records of all keys, and those of `key` that exceed its limit. If an earlier release saved input
/// for `key` in plain text, encrypts that input. Throws if the storage is full or forbidden.
export async function cleanUpSavedInput(key: Key|undefined): Promise<void> {
  const oldest = new Date(Date.now() - keptDaysMax * 86_400_000).toISOString();
  const own: [string, Stored][] = [];
  for (const id of recordIds()) {
    const stored = storedAt(id);
    if (!stored || stored.time < oldest)
      localStorage.removeItem(id);
    else if (ownerOf(id) === key?.publicKey)
      own.push([id, stored]);
  }
  dropOldest(own.filter(([id]) => suffix.test(id)));
  const clear = own.filter((entry): entry is[string, InputRecord] => 'fields' in entry[1]);
  const cipher = key && clear.length > 0 ? await cipherOf(key) : undefined;
  if (cipher) await Promise.all(clear.map(([id, record]) => writeRecord(id, record, cipher)));
}
