// The fields of state records that both the chain of custody (custody_records.ts) and the assessment of concerns
// (assessed_records.ts) read. The field numbers are those of state.proto and controls.proto, which never change.
import {Shape} from './reader';

/// The type of every integer and enum field.
export const integer = 2n ** 64n - 1n;

export const certificateFields: Shape = {
  1: ['number', 'text'],
  2: ['state', integer],
  3: ['exporter', 'text'],
  4: ['importer', 'text'],
  6: ['basis', integer],
  7: ['origin', 'text'],
  8: ['centicarats', integer],
  24: ['receivedMs', integer],
  28: ['drawnCenticarats', integer],
  37: ['zone', 'text'],
  47: ['origins', ['text']],
  48: ['unknownOrigin', integer],
  52: ['presentedTwice', integer],
  53: ['printedNumber', 'text'],
};

export const lotFields: Shape = {
  3: ['origin', 'text'],
  4: ['centicarats', integer],
  5: ['drawnCenticarats', integer],
  6: ['origins', ['text']],
  7: ['unknownOrigin', integer],
};

export const licenceFields: Shape = {
  5: ['area', 'text'],
  7: ['revokedMs', integer],
};

/// The names of the enum CertificateState, from the value 1 on.
export const states = [
  'pending_coapproval', 'issued', 'voided', 'expired', 'shipped', 'arrived', 'held', 'confirmed', 'confirmed_short',
  'refused', 'returning', 'returned', 'lost', 'replaced', 'seized', 'forfeited', 'closed_by_review'
];
