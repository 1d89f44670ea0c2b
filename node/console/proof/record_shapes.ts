// The fields of state records that both the chain of custody (custody_records.ts) and the assessment of concerns
// (assessed_records.ts) read. The field numbers are those of the schema, which never change.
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
  63: ['lastCorrection', 'text'],
  70: ['replacesCorrected', integer],
  71: ['writtenOffCenticarats', integer],
};

export const lotFields: Shape = {
  3: ['origin', 'text'],
  4: ['centicarats', integer],
  5: ['drawnCenticarats', integer],
  6: ['origins', ['text']],
  7: ['unknownOrigin', integer],
  8: ['writtenOffCenticarats', integer],
};

export const licenceFields: Shape = {
  3: ['kind', 'text'],
  4: ['holder', 'text'],
  5: ['area', 'text'],
  6: ['untilDay', integer],
  7: ['revokedMs', integer],
  11: ['lastCorrection', 'text'],
  13: ['cancelled', integer],
};

export const noteFields: Shape = {
  3: ['kind', 'text'],
  4: ['licence', 'text'],
  5: ['centicarats', integer],
  7: ['minedDay', integer],
  10: ['notedMs', integer],
  14: ['lastCorrection', 'text'],
  16: ['cancelled', integer],
};

const correctedCertificate: Shape = {
  2: ['state', integer],
  4: ['importer', 'text'],
  7: ['origin', 'text'],
  8: ['centicarats', integer],
  22: ['shippedMs', integer],
  25: ['receivedCenticarats', integer],
  30: ['acknowledgement', {}],
  37: ['zone', 'text'],
  43: ['shipDay', integer],
  47: ['origins', ['text']],
  48: ['unknownOrigin', integer],
  56: ['revision', integer],
  66: ['receiptCorrections', integer],
  72: ['allocated', integer],
};
const correctedRecord: Shape = {
  1: ['certificate', correctedCertificate],
  3: ['licence', licenceFields],
  4: ['note', noteFields],
};
export const correctionFields: Shape = {
  1: ['id', 'text'],
  2: ['about', 'text'],
  5: ['participant', 'text'],
  6: ['cause', 'text'],
  10: ['proposedMs', integer],
  12: ['endedMs', integer],
  13: ['signatures', [{1: ['party', 'text'], 2: ['holder', 'text'], 3: ['publicKey', 'bytes'], 4: ['motion', 'text']}]],
  17: ['step', integer],
  19: ['widens', integer],
  20: ['removedOrigins', ['text']],
  21: ['before', correctedRecord],
  22: ['after', correctedRecord],
  23: ['previous', 'text'],
};

/// The names of the enum StepKind, from the value 1 on.
export const stepKinds = [
  'shipment', 'arrival', 'acknowledgement', 'hold', 'receipt', 'refusal', 'seizure', 'release', 'forfeiture', 'loss',
  'return', 'return_receipt', 'closing', 'voiding', 'expiry'
];

/// The names of the enum CertificateState, from the value 1 on.
export const states = [
  'pending_coapproval', 'issued', 'voided', 'expired', 'shipped', 'arrived', 'held', 'confirmed', 'confirmed_short',
  'refused', 'returning', 'returned', 'lost', 'replaced', 'seized', 'forfeited', 'closed_by_review'
];
