// Manages this browser's keys for one network: the signed-in key (key_session.ts), and keys saved in IndexedDB under a
// passphrase.
import {translate} from '../words/words';

import {inDatabase} from './database';
import {Locked, unlock} from './encrypted';
import {KeyPair} from './key_pair';
import {callKeySession, isConnected} from './key_session_client';
import {Holder, Key} from './keys';
import {clearSignInMarker, hasSignInMarker, setSignInMarker} from './sign_in_marker';

export const passphraseCharactersMin = 10;

export interface SavedKey extends Holder, Locked {
  publicKey: string;
  person?: string;  ///< the name of the key's holder when the key was saved
  // The remaining fields exist only if this browser created the key during an enrolment.
  company?: string;
  backup?: string;  ///< the text of a key file that is encrypted with the same passphrase
  /// The link's token and the key's proof of ownership. They are kept until the first sign-in, to submit the key again
  /// and to look up its approval. `hasBackup` is set once the user has shown the saved backup file.
  enrolment?: {token: string, proof: string, hasBackup?: boolean};
}
/// A key that an earlier release stored without a passphrase. It can sign, but cannot be exported.
interface Unprotected extends Holder {
  publicKey: string;
  secret: CryptoKey;
}

const inStore = <T>(mode: IDBTransactionMode, work: (keys: IDBObjectStore) => IDBRequest<T>) =>
    inDatabase('kimberlite', 'keys', mode, work);

/// Returns true if the browser has promised not to delete this site's storage by itself. Without that promise, it may
/// do so when space is short, and Safari does after seven days without a visit.
export async function isStoragePersistent(): Promise<boolean> {
  return await navigator.storage?.persisted?.().catch(() => false) ?? false;
}

/// Deletes the signed-in keys that an earlier release left in IndexedDB, and the cookie that decrypts them.
export async function dropOldSessions(): Promise<void> {
  document.cookie = 'kimberlite-session=; path=/; max-age=0; samesite=strict';
  await inStore('readwrite', (keys) => keys.delete(IDBKeyRange.bound('open ', 'open g')));
}

export class KeyStore {
  constructor(private readonly chainId: string) {}

  private savedKeyId(publicKey: string): string {
    return `kept ${this.chainId} ${publicKey}`;
  }

  async signIn(holder: Holder, {publicKey, secret}: KeyPair): Promise<void> {
    await callKeySession('open', {...holder, publicKey, secret, chainId: this.chainId});
    setSignInMarker(this.chainId);
    // Ignore storage errors: some browsers, for example in private windows, store nothing.
    await inStore('readwrite', (keys) => keys.delete(this.chainId)).catch(() => undefined);
  }

  private keyOf({party, holder, kind, exporting, importing, publicKey}: Holder&{publicKey: string}): Key {
    const sign: Key['sign'] = (message) => callKeySession('sign', publicKey, message);
    const draftSecret: Key['draftSecret'] = () => callKeySession('draftSecret', publicKey);
    return {party, holder, kind, exporting, importing, publicKey, sign, draftSecret};
  }

  /// Returns the signed-in key, "ended" if the session has expired, or undefined if the user is signed out.
  async current(): Promise<Key|'ended'|undefined> {
    const marked = hasSignInMarker(this.chainId);
    const opened = marked || isConnected() ? await callKeySession('current', this.chainId) : undefined;
    if (typeof opened === 'object') return this.keyOf(opened);
    const old = await this.unprotected();
    if (old) {
      await callKeySession('open', {...old, chainId: this.chainId});
      setSignInMarker(this.chainId);
      return this.keyOf(old);
    }
    return marked ? 'ended' : opened;
  }

  unprotected(): Promise<Unprotected|undefined> {
    return inStore('readonly', (keys) => keys.get(this.chainId)).catch(() => undefined);
  }

  async signOut(): Promise<void> {
    clearSignInMarker();
    await inStore('readwrite', (keys) => keys.delete(this.chainId)).catch(() => undefined);
    await callKeySession('close');
  }

  /// Saves the signed-in key in this browser, encrypted with a passphrase.
  async save({publicKey, party, holder, kind, exporting, importing}: Key, person: string, passphrase: string):
      Promise<void> {
    const locked = await callKeySession('lock', publicKey, passphrase);
    await this.put({publicKey, party, holder, kind, exporting, importing, person, ...locked});
  }

  /// Stores an encrypted key, or replaces its earlier copy. Throws if the browser stores nothing.
  async put(saved: SavedKey): Promise<void> {
    await inStore('readwrite', (keys) => keys.put(saved, this.savedKeyId(saved.publicKey))).catch(() => {
      throw new Error(translate('key_not_kept'));
    });
    // Do not wait for the answer, because some browsers ask the user.
    void navigator.storage?.persist?.().catch(() => undefined);
  }

  savedKeys(): Promise<SavedKey[]> {
    const prefix = this.savedKeyId('');
    return inStore('readonly', (keys) => keys.getAll(IDBKeyRange.bound(prefix, `${prefix}g`)));
  }

  /// Decrypts a saved key. Returns undefined if the passphrase is wrong.
  async unlock(saved: SavedKey, passphrase: string): Promise<KeyPair|undefined> {
    const secret = await unlock(saved, passphrase);
    return secret && {publicKey: saved.publicKey, secret};
  }

  async forget({publicKey}: SavedKey): Promise<void> {
    await inStore('readwrite', (keys) => keys.delete(this.savedKeyId(publicKey)));
  }
}
