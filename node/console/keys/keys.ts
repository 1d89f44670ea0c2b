// The user's signing key, and functions that sign envelopes and access tokens. key_session.ts holds the secret key.
import {encodeSigned, fromHex, toHex, Writer} from '../proof/wire';

/// The owner and role of a key, as recorded on the ledger.
export interface Holder {
  party: string;
  holder: string;  ///< the office or trader; empty for a party's own key
  kind: string;    ///< "root", "body", "trader", "observer", ...
  exporting: boolean;
  importing: boolean;
}

export interface Key extends Holder {
  publicKey: string;  ///< hex
  /// Signs exactly these bytes. Throws after the user has signed out.
  sign: (message: Uint8Array) => Promise<Uint8Array>;
  /// Returns the 32-byte secret that encrypts the user's unsigned form input, or undefined if the key cannot be
  /// exported.
  draftSecret: () => Promise<Uint8Array|undefined>;
}

const algorithm = {
  name: 'Ed25519'
};
export const seedBytes = 32;
/// The fixed prefix of an Ed25519 secret key in PKCS #8 encoding, in hex. The 32-byte seed follows it.
const pkcs8 = '302e020100300506032b657004220420';
const accessTokenTag = 'kimberlite/v1/read-pass';
const keyClaimTag = 'kimberlite/v1/key-claim';
const draftTag = 'kimberlite/v1/drafts';
export const envelopeTag = 'kimberlite/v1/envelope-signature';
const accessTokenLifetimeMs = 10 * 60_000;

/// Returns true if WebCrypto is available. Browsers provide it only over TLS and on localhost.
export function canSign(): boolean {
  return typeof crypto !== 'undefined' && crypto.subtle !== undefined;
}

/// Returns true if this browser supports Ed25519, which older versions of all browsers do not.
export async function supportsEd25519(): Promise<boolean> {
  return pairOf(new Uint8Array(seedBytes).fill(1)).then(() => true, () => false);
}

/// A secret key in PKCS #8 format for WebCrypto, and its public key in hex.
export interface KeyPair {
  publicKey: string;
  secret: Uint8Array;
}

export async function pairOf(seed: Uint8Array): Promise<KeyPair> {
  const secret = fromHex(pkcs8 + toHex(seed));
  const open = await crypto.subtle.importKey('pkcs8', secret, algorithm, true, ['sign']);
  const {x} = await crypto.subtle.exportKey('jwk', open);
  const encoded = (x ?? '').replace(/-/g, '+').replace(/_/g, '/');
  return {publicKey: toHex(Uint8Array.from(atob(encoded), (letter) => letter.charCodeAt(0))), secret};
}

export async function signWith(secret: Uint8Array|CryptoKey, message: Uint8Array): Promise<Uint8Array> {
  const key =
      secret instanceof CryptoKey ? secret : await crypto.subtle.importKey('pkcs8', secret, algorithm, false, ['sign']);
  return new Uint8Array(await crypto.subtle.sign(algorithm, key, message));
}

/// Returns the `proof` of `key.register` in hex: a new key's signature of its own registration
/// (proto/keys/key_claim.h).
export async function proveOwnership({secret}: KeyPair, chainId: string, {party, holder}: Holder): Promise<string> {
  const encoder = new TextEncoder();
  const claim = [...encoder.encode(`${keyClaimTag}\n`), ...fromHex(chainId), ...encoder.encode(`${party}\n${holder}`)];
  return toHex(await signWith(secret, new Uint8Array(claim)));
}

/// Derives the value of `Key.draftSecret` from a secret key.
export async function draftSecretOf(secret: Uint8Array): Promise<Uint8Array> {
  const seed = secret.subarray(-seedBytes);
  const key = await crypto.subtle.importKey('raw', seed, {name: 'HMAC', hash: 'SHA-256'}, false, ['sign']);
  return new Uint8Array(await crypto.subtle.sign('HMAC', key, new TextEncoder().encode(draftTag)));
}

async function sign(key: Key, tag: string, payload: Uint8Array): Promise<Uint8Array> {
  const message = new Uint8Array([...new TextEncoder().encode(`${tag}\n`), ...payload]);
  return encodeSigned(payload, fromHex(key.publicKey), await key.sign(message));
}

export function signEnvelope(key: Key, payload: Uint8Array): Promise<Uint8Array> {
  return sign(key, envelopeTag, payload);
}

/// Returns a signed access token for one node, in base64 (kimberlite/v1/access.proto). `nowMs` is the node's time.
export async function createAccessToken(key: Key, chainId: string, node: string, nowMs: number): Promise<string> {
  const token = new Writer().value(1, fromHex(chainId)).value(2, key.party).value(3, node);
  const bytes = await sign(key, accessTokenTag, token.number(4, BigInt(nowMs + accessTokenLifetimeMs)).done());
  return btoa(String.fromCharCode(...bytes));
}
