// The fields of state records that both the chain of custody (custody_records.ts) and the assessment of concerns
// (assessed_records.ts) read.
import * as v1 from 'generated/shapes';

import {select} from './reader';

const goodsFields =
    ['state', 'importer', 'origin', 'origins', 'unknownOrigin', 'zone', 'weightCenticarats', 'receivedCenticarats'] as
    const;
export const certificateFields = [
  ...goodsFields, 'number', 'exporter', 'basis', 'sources', 'receivedMs', 'drawnCenticarats', 'replaces',
  'presentedTwice', 'printedNumber', 'contest', 'lastCorrection', 'replacesCorrected', 'writtenOffCenticarats',
  'banException'
] as const;

export const licenceFields =
    ['kind', 'holder', 'area', 'untilDay', 'revokedMs', 'lastCorrection', 'cancelled'] as const;
export const licenceShape = select(v1.LicenceRecord, licenceFields);

const correctedCertificate = select(
    v1.CertificateRecord,
    [...goodsFields, 'shippedMs', 'acknowledgement', 'shipDay', 'revision', 'receiptCorrections', 'allocated']);
const corrected = select(v1.CorrectedRecord, ['note'], {certificate: correctedCertificate, licence: licenceShape});
const correctionFields = [
  'id', 'about', 'participant', 'cause', 'proposedMs', 'endedMs', 'signatures', 'step', 'widens', 'removedOrigins',
  'previous'
] as const;
export const correctionShape = select(v1.CorrectionRecord, correctionFields, {before: corrected, after: corrected});
