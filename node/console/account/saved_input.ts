// Saves unsigned form input in the browser, so that it survives a closed tab or a lost connection. The input contains
// prices and names, so it is encrypted with a secret derived from the user's key.
import {Ledger} from '../api/ledger';
import {decrypt, encrypt} from '../keys/encrypted';
import {Key} from '../keys/keys';
import {Fields, fromHex, toHex} from '../proof/wire';

const keptDaysMax = 30;
const prefix = 'kimberlite-typed ';
/// The saved field that holds the link which prefilled the form.
const linkField = 'opened_from';

interface Draft {
  time: string;
  fields: Fields;
}
/// The stored format: encrypted, or in plain text if an earlier release wrote it.
type Stored = {
  time: string,
  nonce: string,
  content: string
}|Draft;

function storedAt(storageKey: string): Stored|undefined {
  const text = localStorage.getItem(storageKey);
  return text === null ? undefined : JSON.parse(text) as Stored;
}

async function cipherOf(key: Key): Promise<CryptoKey|undefined> {
  const secret = await key.draftSecret().catch(() => undefined);
  return secret && crypto.subtle.importKey('raw', secret, 'AES-GCM', false, ['encrypt', 'decrypt']);
}

async function store(storageKey: string, {time, fields}: Draft, by: CryptoKey): Promise<void> {
  const {nonce, content} = await encrypt(new TextEncoder().encode(JSON.stringify(fields)), by);
  const stored: Stored = {time, nonce: toHex(nonce), content: toHex(new Uint8Array(content))};
  localStorage.setItem(storageKey, JSON.stringify(stored));
}

/// Deletes expired form input. If an earlier release saved input for `key` in plain text, encrypts that input.
export async function cleanUpSavedInput(key: Key|undefined): Promise<void> {
  const oldest = new Date(Date.now() - keptDaysMax * 86_400_000).toISOString();
  const clear: [string, Draft][] = [];
  for (const storageKey of Object.keys(localStorage).filter((name) => name.startsWith(prefix))) {
    const stored = storedAt(storageKey);
    if (!stored || stored.time < oldest)
      localStorage.removeItem(storageKey);
    else if ('fields' in stored && storageKey.split(' ')[2] === key?.publicKey)
      clear.push([storageKey, stored]);
  }
  const cipher = key && clear.length > 0 ? await cipherOf(key) : undefined;
  if (cipher) await Promise.all(clear.map(([storageKey, draft]) => store(storageKey, draft, cipher)));
}

export class SavedInput {
  /// The queue of writes. They run in order, so that the latest one wins.
  private written = Promise.resolve();

  private constructor(
      private readonly storageKey: string, private readonly cipher: CryptoKey|undefined,
      private readonly link: string) {}

  /// Opens the saved input of one form. The parameter `about` is the event's certificate number, or empty if there is
  /// none. `link` is the query of the address that prefilled the form. Such a form loads only the input that was saved
  /// with the same link, and a form without a link loads any.
  static async open({status, key}: Ledger, event: string, about: string, link = ''): Promise<SavedInput> {
    const storageKey = prefix + [status.chain_id, key?.publicKey, event, about].join(' ');
    return new SavedInput(storageKey, key && await cipherOf(key), link);
  }

  async load(): Promise<Draft|undefined> {
    const stored = storedAt(this.storageKey);
    if (!stored || !this.cipher || 'fields' in stored) return undefined;
    const box = {nonce: fromHex(stored.nonce), content: fromHex(stored.content).buffer};
    const text = await decrypt(box, this.cipher);
    if (!text) return undefined;
    const {[linkField]: link, ...fields} = JSON.parse(new TextDecoder().decode(text)) as Fields;
    return this.link && link !== this.link ? undefined : {time: stored.time, fields};
  }
  save(typed: Fields): void {
    const {cipher, link} = this;
    const fields = link ? {...typed, [linkField]: link} : typed;
    if (cipher) this.enqueue(() => store(this.storageKey, {time: new Date().toISOString(), fields}, cipher));
  }
  forget(): void {
    this.enqueue(async () => localStorage.removeItem(this.storageKey));
  }
  /// Resolves when all earlier calls of `save` and `forget` have taken effect or failed.
  flushed(): Promise<void> {
    return this.written;
  }

  private enqueue(work: () => Promise<void>): void {
    this.written = this.written.then(work).catch(() => undefined);  // ignores errors, such as a full storage
  }
}
