// Parses and writes the key files of `kimberlite`: comment lines that start with "#", and one line with the key, either
// in plain text or encrypted with a passphrase.
import {translate} from '../words/words';

import {lock, Locked, nonceBytes, saltBytes, unlock} from './encrypted';
import {KeyPair, pairOf, seedBytes} from './key_pair';

const inClear = 'kimberlite-key-v1';
const underPassphrase = 'kimberlite-key-passphrase-v1';
const tagBytes = 16;

/// A key from another program can have a seed that newPair() avoids.
function pairInFile(seed: Uint8Array): Promise<KeyPair> {
  return pairOf(seed).catch(() => Promise.reject(new Error(translate('key_file_refused'))));
}

function bytesOf(base64: string, size: number): Uint8Array {
  let text = '';
  try {
    text = atob(base64);
  } catch {
    // Invalid base64 leaves `text` empty, which fails the length check below.
  }
  if (text.length !== size) throw new Error(translate('key_file_damaged'));
  return Uint8Array.from(text, (letter) => letter.charCodeAt(0));
}

/// Parses the text of a key file, as readTextFile() returns it. Returns the key pair, or the encrypted key if the file
/// has a passphrase. Throws if it is invalid.
export async function readKeyFile(file: string): Promise<KeyPair|Locked> {
  const lines = file.split('\n').map((one) => one.trim());
  const first = lines.findIndex((one) => one.startsWith('kimberlite-key-'));
  // An e-mail program may have wrapped the key, so its value continues until the padding that ends it.
  const [form, ...parts] = first < 0 ? [] : lines.slice(first).join(' ').split(/\s+/);
  const value = /^[A-Za-z0-9+/]*={0,2}/.exec(parts.join(''))?.[0] ?? '';
  if (form === inClear) return pairInFile(bytesOf(value, seedBytes));
  if (form !== underPassphrase) throw new Error(translate('key_file_other'));
  const bytes = bytesOf(value, saltBytes + nonceBytes + seedBytes + tagBytes);
  const boxed = bytes.subarray(saltBytes);
  return {
    salt: bytes.slice(0, saltBytes),
    box: {nonce: boxed.slice(0, nonceBytes), content: boxed.slice(nonceBytes).buffer}
  };
}

/// Decrypts a key file's key. Returns undefined if the passphrase is wrong.
export async function unlockKeyFile(file: Locked, passphrase: string): Promise<KeyPair|undefined> {
  const seed = await unlock(file, passphrase);
  return seed && pairInFile(seed);
}

/// Returns the text of a key file that is encrypted with `passphrase`. `comment` must be a single line.
export async function formatKeyFile(
    {publicKey, secret}: KeyPair, passphrase: string, comment: string): Promise<string> {
  const {salt, box} = await lock(secret.subarray(-seedBytes), passphrase);
  const value = btoa(String.fromCharCode(...salt, ...box.nonce, ...new Uint8Array(box.content)));
  return `# ${comment}\n${underPassphrase} ${value}\n# public key ${publicKey}\n`;
}
