// Encrypts stored data. This covers secret keys, which a passphrase protects in key files and in the browser, and form
// input that the user has not signed yet.

/// Iterations of PBKDF2 with SHA-256. Each passphrase guess takes a fast computer a large fraction of a second.
const rounds = 1_000_000;
export const saltBytes = 16;
export const nonceBytes = 12;

/// An AES-GCM ciphertext. The authentication tag is at the end of `content`.
export interface Box {
  nonce: Uint8Array;
  content: ArrayBuffer;
}
export interface Locked {
  box: Box;
  salt: Uint8Array;
}

async function keyOf(passphrase: string, salt: Uint8Array): Promise<CryptoKey> {
  const typed = new TextEncoder().encode(passphrase.normalize('NFC'));
  const material = await crypto.subtle.importKey('raw', typed, 'PBKDF2', false, ['deriveKey']);
  return crypto.subtle.deriveKey(
      {name: 'PBKDF2', hash: 'SHA-256', salt, iterations: rounds}, material, {name: 'AES-GCM', length: 256}, false,
      ['encrypt', 'decrypt']);
}

export async function encrypt(content: Uint8Array, by: CryptoKey): Promise<Box> {
  const nonce = crypto.getRandomValues(new Uint8Array(nonceBytes));
  return {nonce, content: await crypto.subtle.encrypt({name: 'AES-GCM', iv: nonce}, by, content)};
}
/// Returns the plaintext, or undefined if the key is wrong or the ciphertext was modified.
export async function decrypt({nonce, content}: Box, by: CryptoKey): Promise<Uint8Array|undefined> {
  const read = await crypto.subtle.decrypt({name: 'AES-GCM', iv: nonce}, by, content).catch(() => undefined);
  return read && new Uint8Array(read);
}

export async function lock(secret: Uint8Array, passphrase: string): Promise<Locked> {
  const salt = crypto.getRandomValues(new Uint8Array(saltBytes));
  return {salt, box: await encrypt(secret, await keyOf(passphrase, salt))};
}
/// Returns the decrypted secret, or undefined if the passphrase is wrong.
export async function unlock({box, salt}: Locked, passphrase: string): Promise<Uint8Array|undefined> {
  return decrypt(box, await keyOf(passphrase, salt));
}
