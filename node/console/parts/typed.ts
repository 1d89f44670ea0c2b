// What somebody typed into a form and has not signed. This browser keeps it for his key, so that a closed window or a
// lost line costs nothing. It lies encrypted by a secret of that key, since it has prices and names.
import {decrypt, encrypt} from '../keys/encrypted';
import {Key} from '../keys/keys';
import {Fields, fromHex, toHex} from '../proof/wire';

import {Ledger} from './ledger';

const keptDaysMax = 30;
const prefix = 'kimberlite-typed ';

interface Draft {
  time: string;
  fields: Fields;
}
/// As it lies in the store: encrypted, or in clear as an earlier release left it.
type Stored = {
  time: string,
  nonce: string,
  content: string
}|Draft;

function storedAt(place: string): Stored|undefined {
  const text = localStorage.getItem(place);
  return text === null ? undefined : JSON.parse(text) as Stored;
}

async function cipherOf(key: Key): Promise<CryptoKey|undefined> {
  const secret = await key.draftSecret().catch(() => undefined);
  return secret && crypto.subtle.importKey('raw', secret, 'AES-GCM', false, ['encrypt', 'decrypt']);
}

async function store(place: string, {time, fields}: Draft, by: CryptoKey): Promise<void> {
  const {nonce, content} = await encrypt(new TextEncoder().encode(JSON.stringify(fields)), by);
  const stored: Stored = {time, nonce: toHex(nonce), content: toHex(new Uint8Array(content))};
  localStorage.setItem(place, JSON.stringify(stored));
}

/// Drops what is too old, and encrypts what an earlier release left in clear for this key.
export async function tidyTyped(key: Key|undefined): Promise<void> {
  const oldest = new Date(Date.now() - keptDaysMax * 86_400_000).toISOString();
  const clear: [string, Draft][] = [];
  for (const place of Object.keys(localStorage).filter((name) => name.startsWith(prefix))) {
    const stored = storedAt(place);
    if (!stored || stored.time < oldest)
      localStorage.removeItem(place);
    else if ('fields' in stored && place.split(' ')[2] === key?.publicKey)
      clear.push([place, stored]);
  }
  const cipher = key && clear.length > 0 ? await cipherOf(key) : undefined;
  if (cipher) await Promise.all(clear.map(([place, draft]) => store(place, draft, cipher)));
}

export class Typed {
  /// Writes come one after another, so that the last stays.
  private written = Promise.resolve();

  private constructor(private readonly place: string, private readonly cipher: CryptoKey|undefined) {}

  /// `about`: the certificate that the event is about; empty for a new one.
  static async open({status, key}: Ledger, event: string, about: string): Promise<Typed> {
    const place = prefix + [status.chain_id, key?.publicKey, event, about].join(' ');
    return new Typed(place, key && await cipherOf(key));
  }

  async found(): Promise<Draft|undefined> {
    const stored = storedAt(this.place);
    if (!stored || !this.cipher || 'fields' in stored) return undefined;
    const box = {nonce: fromHex(stored.nonce), content: fromHex(stored.content).buffer};
    const text = await decrypt(box, this.cipher);
    return text && {time: stored.time, fields: JSON.parse(new TextDecoder().decode(text)) as Fields};
  }
  keep(fields: Fields): void {
    const {cipher} = this;
    if (cipher) this.after(() => store(this.place, {time: new Date().toISOString(), fields}, cipher));
  }
  forget(): void {
    this.after(async () => localStorage.removeItem(this.place));
  }
  /// Resolves when the earlier calls of `keep` and `forget` have taken effect, or failed.
  flushed(): Promise<void> {
    return this.written;
  }

  private after(work: () => Promise<void>): void {
    this.written = this.written.then(work).catch(() => undefined);  // a full store, say
  }
}
