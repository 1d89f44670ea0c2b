// Finds the format that the records of an evidence file need (node/custody/README.md).
import {Since} from 'generated/rules';
import * as v1 from 'generated/shapes';

import {Message, readRecordValue, select, Shape} from './reader';

/// The newest rules versions whose fields the verifiers of formats 1 and 2 know.
const rulesOfFormat1 = 4;
const rulesOfFormat2 = 5;
/// A record keeps its queue after a proposal was withdrawn, and every new licence has its time of entry.
const exemptFields = ['proposals', 'grantedMs'];

/// Returns the fields that are newer than the version `rules`, and the messages that contain such a field.
function newFieldsOf(shape: Shape, rules = rulesOfFormat1): Shape {
  return Object.fromEntries(Object.entries(shape).flatMap(([number, [name, kinds, since = 0]]) => {
    const kind = Array.isArray(kinds) ? kinds[0] : kinds;
    if ((kind === v1.PendingCorrection ? rulesOfFormat2 : since) > rules && !exemptFields.includes(name))
      return [[number, [name, typeof kind === 'bigint' ? kinds : ['bytes']]]];
    const inner = typeof kind === 'object' ? newFieldsOf(kind, rules) : {};
    return Object.keys(inner).length > 0 ? [[number, [name, [inner]]]] : [];
  })) as Shape;
}

/// The records that have fields of format 2, by the first part of the state key. A test compares them with the schema.
const newFields = new Map([
  ['added-origins', newFieldsOf(v1.AddedOriginsRecord)],
  ['ban', newFieldsOf(v1.BanRecord)],
  ['certificate', newFieldsOf(v1.CertificateRecord)],
  ['key', newFieldsOf(v1.KeyRecord)],
  ['licence', newFieldsOf(v1.LicenceRecord)],
  ['lot', newFieldsOf(v1.LotRecord)],
  ['measure', newFieldsOf(v1.MeasureRecord)],
  ['recordings', newFieldsOf(v1.RecordingsRecord)],
  ['technical', newFieldsOf(v1.TechnicalRecord)],
  ['trade-note', newFieldsOf(v1.TradeNoteRecord)],
]);
/// The kinds of record that only rules version 5 writes.
const newKinds = ['correction', 'write-off'];
const fieldsOfFormat3 = new Map([
  ['certificate', newFieldsOf(v1.CertificateRecord, rulesOfFormat2)],
  ['correction', newFieldsOf(v1.CorrectionRecord, rulesOfFormat2)],
  ['participant', newFieldsOf(v1.ParticipantRecord, rulesOfFormat2)],
]);

const weights = select(v1.CertificateRecord, ['weightCenticarats', 'receivedCenticarats', 'acknowledgement']);

/// Returns no fields for a damaged record, which the chain rejects and the assessment reports as not checked.
function fieldsIn(value: Uint8Array|undefined, shape: Shape|undefined): Message {
  try {
    return value && shape ? readRecordValue(value, shape) : {};
  } catch {
    return {};
  }
}

function hasValue(field: bigint|object): boolean {
  if (typeof field === 'bigint') return field !== 0n;
  return field instanceof Uint8Array || Object.values(field).some(hasValue);
}

/// Returns true if the trader's weight is 0.01 ct from another, which only the minimum tolerance may allow.
function reportsLeastDifference(certificate: Uint8Array): boolean {
  const {weightCenticarats: declared, receivedCenticarats: received, acknowledgement} = fieldsIn(certificate, weights);
  const reported: bigint = acknowledgement?.weightCenticarats ?? 0n;
  const isNextTo = (weight: bigint) => weight > 0n && (weight === reported + 1n || weight === reported - 1n);
  return reported > 0n && [declared, received].some(isNextTo);
}

/// `values` has all records of a file by key, including the related ones, with an empty value for a proven absence.
export function requiredFormat(values: Map<string, Uint8Array>): 1|2|3 {
  for (const [key, value] of values)
    if (hasValue(fieldsIn(value, fieldsOfFormat3.get(key.split('/')[0] ?? '')))) return 3;
  const {rules} = fieldsIn(values.get('network'), select(v1.NetworkRecord, ['rules']));
  const hasMinimumTolerance = rules?.number >= Since.minimumTolerance;
  for (const [key, value] of values) {
    const [kind = ''] = key.split('/');
    if (value.length === 0) continue;
    if (newKinds.includes(kind) || hasValue(fieldsIn(value, newFields.get(kind)))) return 2;
    if (hasMinimumTolerance && kind === 'certificate' && reportsLeastDifference(value)) return 2;
  }
  return 1;
}
