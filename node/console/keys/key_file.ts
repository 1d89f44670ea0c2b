// Parses the key files that `kimberlite` writes: comment lines that start with "#", and one line with the key, either
// in plain text or encrypted with a passphrase.
import {translate} from '../words/words';

import {Locked, nonceBytes, saltBytes, unlock} from './encrypted';
import {KeyPair, pairOf, seedBytes} from './keys';

const inClear = 'kimberlite-key-v1';
const underPassphrase = 'kimberlite-key-passphrase-v1';
const tagBytes = 16;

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

/// Parses a key file. Returns the key pair, or the encrypted key if the file has a passphrase. Throws if it is invalid.
export async function readKeyFile(file: string): Promise<KeyPair|Locked> {
  const lines = file.replace(/^\ufeff/, '').split(/\r?\n/);
  const line = lines.find((one) => one.trim() !== '' && !one.startsWith('#')) ?? '';
  const [form, value = ''] = line.trim().split(/\s+/);
  if (form === inClear) return pairOf(bytesOf(value, seedBytes));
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
  return seed && pairOf(seed);
}
