// The signed-in key, shared by all tabs of this browser. It is held only in memory. The session expires after a period
// without user input, or shortly after the last tab closes.
import {lock, Locked} from './encrypted';
import {draftSecretOf, KeyPair, signWith} from './key_pair';
import {Holder} from './keys';

/// The session expires after this many minutes without typing or clicking.
export const idleMinutesMax = 30;
/// The session expires this long after the last page has closed, unless another page connects.
export const noPagesMsMax = 10_000;
export const expiryCheckIntervalMs = 5_000;

export interface SignedInKey extends Holder {
  publicKey: string;
  chainId: string;
}
interface Secret extends SignedInKey {
  /// The secret key. It is a non-exportable CryptoKey if an earlier release stored the key, and PKCS #8 bytes
  /// otherwise.
  secret: KeyPair['secret']|CryptoKey;
}

/// What the next key worker needs to continue a session (standby.ts).
export interface SessionCopy {
  key: Secret;
  usedMs: number;
  pageSeenMs: number;  ///< the last time at which a page was open
}

/// A page's request to the key worker (key_worker.ts), normally a call of a KeySession method. The response has the
/// same id.
export interface WorkerRequest {
  id?: number;  ///< absent if the page reads no response
  name: 'open'|'close'|'current'|'use'|'sign'|'draftSecret'|'lock'|'leave';
  values: unknown[];
}
/// A message from the key worker. A message without an id announces that the user was signed out.
export interface WorkerResponse {
  id?: number|undefined;
  value?: unknown;
  fault?: string;
}

export class KeySession {
  private key: Secret|undefined;
  private usedMs = 0;
  private noPagesSinceMs: number|undefined;
  private ended = false;

  /// The callback `onClosed` runs whenever the user is signed out, so that the pages can be notified.
  constructor(private readonly onClosed: () => void) {}

  open(key: Secret): void {
    if (this.key?.publicKey !== key.publicKey) this.close();
    this.key = key;
    this.usedMs = Date.now();
  }
  close(): void {
    this.ended = false;
    if (!this.key) return;
    this.key = undefined;
    this.onClosed();
  }

  /// Returns undefined if no user is signed in. A CryptoKey needs no copy, because each page finds it in IndexedDB.
  copy(): SessionCopy|undefined {
    const {key, usedMs, noPagesSinceMs: pageSeenMs = Date.now()} = this;
    return !key || key.secret instanceof CryptoKey ? undefined : {key, usedMs, pageSeenMs};
  }
  /// Continues a session, unless it has expired. Neither timeout restarts.
  resume({key, usedMs, pageSeenMs}: SessionCopy): void {
    [this.key, this.usedMs, this.noPagesSinceMs] = [key, usedMs, pageSeenMs];
    this.checkExpiry();
  }

  /// Returns the public data of the key that is signed in on the network `chainId`. If there is none, returns "ended"
  /// if the session has expired, and undefined otherwise.
  current(chainId: string): SignedInKey|'ended'|undefined {
    this.checkExpiry();
    if (this.key?.chainId !== chainId) return this.ended ? 'ended' : undefined;
    const {secret, ...opened} = this.key;
    return opened;
  }

  /// Records user input, which restarts the idle timeout.
  use(): void {
    this.checkExpiry();
    this.usedMs = Date.now();
  }
  /// Records the time at which the last page closed. Pass undefined while a page is connected.
  setNoPagesSince(sinceMs: number|undefined): void {
    this.checkExpiry();
    this.noPagesSinceMs = sinceMs;
  }
  /// Signs the user out if the session has expired. Call it every `expiryCheckIntervalMs`. Requests call it too,
  /// because browsers may suspend a worker's timers.
  checkExpiry(): void {
    const now = Date.now();
    const idle = now - this.usedMs > idleMinutesMax * 60_000;
    const abandoned = this.noPagesSinceMs !== undefined && now - this.noPagesSinceMs > noPagesMsMax;
    if (!this.key || !(idle || abandoned)) return;
    this.close();
    this.ended = true;
  }

  /// Returns the signed-in key. Throws if its public key is not `publicKey`, the key that the calling page shows as
  /// signed in.
  private requireKey(publicKey: string): Secret {
    this.checkExpiry();
    if (this.key?.publicKey !== publicKey) throw new Error('closed');
    return this.key;
  }
  async sign(publicKey: string, message: Uint8Array): Promise<Uint8Array> {
    return signWith(this.requireKey(publicKey).secret, message);
  }
  async draftSecret(publicKey: string): Promise<Uint8Array|undefined> {
    const {secret} = this.requireKey(publicKey);
    return secret instanceof CryptoKey ? undefined : draftSecretOf(secret);
  }
  async lock(publicKey: string, passphrase: string): Promise<Locked> {
    const {secret} = this.requireKey(publicKey);
    if (secret instanceof CryptoKey) throw new Error('this key cannot be read');
    return lock(secret, passphrase);
  }
}
