// Finds the format that the records of an evidence file need (node/custody/README.md). The field numbers are those of
// the schema, which never change.
import {Message, readRecordValue, Shape} from './reader';
import {integer} from './record_shapes';

/// The first rules version whose tolerance is at least 0.01 ct.
const minimumToleranceSince = 5n;

/// Returns a shape with the given fields, each named by its number.
function shapeWith(integers: number[], blocks: number[] = [], messages: Record<number, Shape> = {}): Shape {
  return Object.fromEntries([
    ...integers.map((number) => [number, [`${number}`, integer]]),
    ...blocks.map((number) => [number, [`${number}`, ['bytes']]]),
    ...Object.entries(messages).map(([number, shape]) => [number, [number, [shape]]]),
  ]);
}

const acknowledgement = shapeWith([7]);
const historyLine = shapeWith([9, 10, 11], [8]);
const queue = shapeWith([], [2]);
const certificateParts = {
  30: acknowledgement,
  35: historyLine,
  45: acknowledgement,
  64: queue,
};

/// The fields that need format 2, by the first part of the state key. A test compares them with the schema.
const newFields = new Map([
  ['added-origins', shapeWith([2], [1])],
  ['ban', shapeWith([9, 10])],
  ['certificate', shapeWith([62, 66, 69, 70, 71, 72, 75], [63, 65, 67, 68, 73, 74, 76], certificateParts)],
  ['key', shapeWith([22, 23])],
  ['licence', shapeWith([10, 13], [11], {12: queue})],
  ['lot', shapeWith([8, 9], [10, 11])],
  ['measure', shapeWith([], [11])],
  ['recordings', shapeWith([], [], {2: queue})],
  ['technical', shapeWith([6])],
  ['trade-note', shapeWith([13, 16, 17], [14], {15: queue})],
]);
/// The kinds of record that only rules version 5 writes.
const newKinds = ['correction', 'write-off'];

const weights: Shape = {
  8: ['declared', integer],
  25: ['received', integer],
  30: ['report', {2: ['centicarats', integer]}],
};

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
  const {declared, received, report} = fieldsIn(certificate, weights);
  const reported: bigint = report?.centicarats ?? 0n;
  const isNextTo = (weight: bigint) => weight > 0n && (weight === reported + 1n || weight === reported - 1n);
  return reported > 0n && [declared, received].some(isNextTo);
}

/// `values` has all records of a file by key, including the related ones, with an empty value for a proven absence.
export function requiredFormat(values: Map<string, Uint8Array>): 1|2 {
  const {rules} = fieldsIn(values.get('network'), {6: ['rules', {1: ['number', integer]}]});
  const hasMinimumTolerance = rules?.number >= minimumToleranceSince;
  for (const [key, value] of values) {
    const [kind = ''] = key.split('/');
    if (value.length === 0) continue;
    if (newKinds.includes(kind) || hasValue(fieldsIn(value, newFields.get(kind)))) return 2;
    if (hasMinimumTolerance && kind === 'certificate' && reportsLeastDifference(value)) return 2;
  }
  return 1;
}
