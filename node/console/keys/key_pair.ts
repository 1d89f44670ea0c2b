// The operations that need a secret key itself.
import {fromHex, toHex} from '../proof/wire';

import {Holder} from './keys';

const algorithm = {
  name: 'Ed25519'
};
export const seedBytes = 32;
/// The fixed prefix of an Ed25519 secret key in PKCS #8 encoding, in hex. The 32-byte seed follows it.
const pkcs8 = '302e020100300506032b657004220420';
const keyClaimTag = 'kimberlite/v1/key-claim';
const draftTag = 'kimberlite/v1/drafts';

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

function importSecret(secret: Uint8Array, isExportable: boolean): Promise<CryptoKey> {
  return crypto.subtle.importKey('pkcs8', secret, algorithm, isExportable, ['sign']);
}

/// Creates a random key. WebKitGTK cannot import a seed that begins with a zero byte, so none does.
export function newPair(): Promise<KeyPair> {
  const seed = crypto.getRandomValues(new Uint8Array(seedBytes));
  seed[0] ||= 1;
  return pairOf(seed);
}

export async function pairOf(seed: Uint8Array): Promise<KeyPair> {
  const secret = fromHex(pkcs8 + toHex(seed));
  const open = await importSecret(secret, true);
  const {x} = await crypto.subtle.exportKey('jwk', open);
  const encoded = (x ?? '').replace(/-/g, '+').replace(/_/g, '/');
  return {publicKey: toHex(Uint8Array.from(atob(encoded), (letter) => letter.charCodeAt(0))), secret};
}

export async function signWith(secret: Uint8Array|CryptoKey, message: Uint8Array): Promise<Uint8Array> {
  const key = secret instanceof CryptoKey ? secret : await importSecret(secret, false);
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
