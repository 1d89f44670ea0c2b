// The signed-in key, shared by all tabs of this browser. It is held only in memory. The session expires after a period
// without user input, or shortly after the last tab closes.
import {lock, Locked} from './encrypted';
import {draftSecretOf, Holder, KeyPair, signWith} from './keys';

/// The session expires after this many minutes without typing or clicking.
export const idleMinutesMax = 30;
/// The session expires this long after the last page has closed, unless another page connects.
const aloneMsMax = 10_000;
export const lookEveryMs = 5_000;

export interface Opened extends Holder {
  publicKey: string;
  chainId: string;
}
interface Secret extends Opened {
  /// A non-exportable CryptoKey if an earlier release stored the key.
  secret: KeyPair['secret']|CryptoKey;
}

/// A page's request to the key worker (keeper.ts), normally a call of a KeySession method. The response has the same
/// id.
export interface Question {
  id: number;
  name: 'open'|'close'|'current'|'use'|'sign'|'draftSecret'|'lock'|'leave';
  values: unknown[];
}
/// A message from the key worker. A message without an id announces that the user was signed out.
export interface Answer {
  id?: number;
  value?: unknown;
  fault?: string;
}

export class OpenedKey {
  private key: Secret|undefined;
  private usedMs = 0;
  private aloneMs: number|undefined;
  private ended = false;

  /// `onClosed` is called whenever the key is closed, to notify the pages.
  constructor(private readonly closed: () => void) {}

  open(key: Secret): void {
    if (this.key?.publicKey !== key.publicKey) this.close();
    this.key = key;
    this.usedMs = Date.now();
  }
  close(): void {
    this.ended = false;
    if (!this.key) return;
    this.key = undefined;
    this.closed();
  }

  /// Returns the signed-in key's public data for this network, "ended" if the session has expired, or undefined.
  current(chainId: string): Opened|'ended'|undefined {
    this.look();
    if (this.key?.chainId !== chainId) return this.ended ? 'ended' : undefined;
    const {secret, ...opened} = this.key;
    return opened;
  }

  /// Records user input, which restarts the idle timeout.
  use(): void {
    this.look();
    this.usedMs = Date.now();
  }
  /// Records the time at which the last page closed. Pass undefined while a page is connected.
  alone(sinceMs: number|undefined): void {
    this.look();
    this.aloneMs = sinceMs;
  }
  /// Closes the key if the session has expired. Call it every `expiryCheckIntervalMs`. Requests call it too, because
  /// browsers may suspend a worker's timers.
  look(): void {
    const now = Date.now();
    const idle = now - this.usedMs > idleMinutesMax * 60_000;
    const alone = this.aloneMs !== undefined && now - this.aloneMs > aloneMsMax;
    if (!this.key || !(idle || alone)) return;
    this.close();
    this.ended = true;
  }

  /// Returns the signed-in key. Throws if it is not `publicKey`, the key that the calling page displays.
  private shown(publicKey: string): Secret {
    this.look();
    if (this.key?.publicKey !== publicKey) throw new Error('closed');
    return this.key;
  }
  async sign(publicKey: string, message: Uint8Array): Promise<Uint8Array> {
    return signWith(this.shown(publicKey).secret, message);
  }
  async draftSecret(publicKey: string): Promise<Uint8Array|undefined> {
    const {secret} = this.shown(publicKey);
    return secret instanceof CryptoKey ? undefined : draftSecretOf(secret);
  }
  async lock(publicKey: string, passphrase: string): Promise<Locked> {
    const {secret} = this.shown(publicKey);
    if (secret instanceof CryptoKey) throw new Error('this key cannot be read');
    return lock(secret, passphrase);
  }
}
