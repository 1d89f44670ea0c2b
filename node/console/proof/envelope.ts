// Reads signed envelopes (kimberlite/v1/envelope.proto).
import * as v1 from 'generated/shapes';

import {Message, read} from './reader';
import {tagged} from './sha2';
import {toHex} from './wire';

/// Returns the fields of the envelope inside a signed one, without checking the signature. Throws if it is malformed.
export function envelopeIn(signed: Uint8Array): Message {
  return read(read(signed, v1.SignedEnvelope)['payload'], v1.Envelope);
}

/// Returns the id of a signed envelope, in hex.
export function envelopeIdOf(signed: Uint8Array): string {
  return toHex(tagged('kimberlite/v1/envelope', signed));
}

/// Returns the time after which the ledger refuses the envelope, in milliseconds since 1970. Throws if it is malformed.
export function expiryMsOf(signed: Uint8Array): number {
  return Number(envelopeIn(signed)['notAfterMs']);
}
