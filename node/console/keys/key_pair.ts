// The operations that need a secret key itself. The public page does not include them.
import {base, inverse, littleEndian, mod, times} from '../proof/ed25519';
import {sha512} from '../proof/sha2';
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

/// Derives the public key as in RFC 8032, section 5.1.5. It does not run in constant time, so WebCrypto comes first.
function publicKeyOf(seed: Uint8Array): Uint8Array {
  const scalar = (littleEndian(sha512(seed).subarray(0, seedBytes)) & (2n ** 254n - 8n)) | 2n ** 254n;
  const {x, y, z} = times(scalar, base);
  const scale = inverse(z);
  const encoded = mod(y * scale) | (mod(x * scale) & 1n) << 255n;
  return fromHex(encoded.toString(16).padStart(2 * seedBytes, '0')).reverse();
}

const base64Url = (bytes: Uint8Array) =>
    btoa(String.fromCharCode(...bytes)).replace(/\+/g, '-').replace(/\//g, '_').replace(/=/g, '');

function importSecret(secret: Uint8Array, isExportable: boolean): Promise<CryptoKey> {
  return crypto.subtle.importKey('pkcs8', secret, algorithm, isExportable, ['sign']).catch((error: unknown) => {
    // WebKitGTK accepts a seed that begins with a zero byte only as a JSON Web Key, which includes the public key.
    const seed = secret.slice(-seedBytes);
    if (seed[0] !== 0) throw error;
    const key = {kty: 'OKP', crv: algorithm.name, d: base64Url(seed), x: base64Url(publicKeyOf(seed))};
    return crypto.subtle.importKey('jwk', key, algorithm, isExportable, ['sign']);
  });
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
