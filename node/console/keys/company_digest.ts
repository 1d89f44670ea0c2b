// The digest with which a trader's key commits to the company's name, which itself stays off the ledger.
import {sha256} from '../proof/sha2';
import {toHex} from '../proof/wire';

const tag = 'kimberlite/trader-name/v1';

/// Returns the `private_digest` of a trader's key, in hex.
export function companyNameDigest(salt: Uint8Array, name: string): string {
  const encoder = new TextEncoder();
  return toHex(sha256(encoder.encode(`${tag}\0`), salt, encoder.encode(name)));
}
