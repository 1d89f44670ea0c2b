// Reads signed envelopes (kimberlite/v1/envelope.proto).
import {read, Shape} from './reader';
import {tagged} from './sha2';
import {toHex} from './wire';

const most64 = 2n ** 64n - 1n;

export const signedShape: Shape = {
  1: ['payload', 'bytes'],
  2: ['key', 'bytes'],
  3: ['signature', 'bytes']
};
export const envelopeShape: Shape = {
  1: ['chainId', 'bytes'],
  2: ['participant', 'text'],
  3: ['notAfter', most64],
  4: ['nonce', 'bytes'],
  5: ['events', ['bytes']],
};

/// Returns the id of a signed envelope, in hex.
export function envelopeIdOf(signed: Uint8Array): string {
  return toHex(tagged('kimberlite/v1/envelope', signed));
}

/// Returns the time after which the ledger refuses the envelope, in milliseconds since 1970. Throws if it is malformed.
export function expiryMsOf(signed: Uint8Array): number {
  return Number(read(read(signed, signedShape)['payload'], envelopeShape)['notAfter']);
}
