// The user's signing key, and functions that sign envelopes and access tokens. key_session.ts holds the secret key.
import {ReadPassField} from 'generated/enums';

import {encodeSigned, fromHex, Writer} from '../proof/wire';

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

const accessTokenTag = 'kimberlite/v1/read-pass';
export const envelopeTag = 'kimberlite/v1/envelope-signature';
const accessTokenLifetimeMs = 600_000;

async function sign(key: Key, tag: string, payload: Uint8Array): Promise<Uint8Array> {
  const message = new Uint8Array([...new TextEncoder().encode(`${tag}\n`), ...payload]);
  return encodeSigned(payload, fromHex(key.publicKey), await key.sign(message));
}

export function signEnvelope(key: Key, payload: Uint8Array): Promise<Uint8Array> {
  return sign(key, envelopeTag, payload);
}

/// Returns a signed access token for one node, in base64 (kimberlite/v1/access.proto). `nowMs` is the node's time.
export async function createAccessToken(key: Key, chainId: string, node: string, nowMs: number): Promise<string> {
  const token = new Writer().value(ReadPassField.chainId, fromHex(chainId)).value(ReadPassField.party, key.party);
  token.value(ReadPassField.node, node).number(ReadPassField.untilMs, BigInt(nowMs + accessTokenLifetimeMs));
  const bytes = await sign(key, accessTokenTag, token.done());
  return btoa(String.fromCharCode(...bytes));
}
