// The digest with which a trader's key commits to the company's name, which itself stays off the ledger.
import {toHex} from '../proof/wire';

const tag = 'kimberlite/trader-name/v1';

/// Returns the `private_digest` of a trader's key, in hex. Needs WebCrypto (see canSign()).
export async function companyNameDigest(salt: Uint8Array, name: string): Promise<string> {
  const encoder = new TextEncoder();
  const message = new Uint8Array([...encoder.encode(tag), 0, ...salt, ...encoder.encode(name)]);
  return toHex(new Uint8Array(await crypto.subtle.digest('SHA-256', message)));
}
