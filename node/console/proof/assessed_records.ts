// Decodes the proven state records in which concerns.ts and restrictions.ts look for concerns. The field numbers are
// those of the schema, which never change.
import {Message, readRecordValue, Shape} from './reader';
import {certificateFields, correctionFields, integer, licenceFields, lotFields, noteFields, states, stepKinds} from './record_shapes';

/// A concern as the node reports it (node/facts/concerns/concern.h), without its English texts.
export interface ProvenConcern {
  code: string;
  level: 'stop'|'check'|'note';
  values: Record<string, string|number>;
  party?: string;
  at?: string;
  source?: string;  ///< the import or lot from which a re-export inherits it
}

/// Returns a concern that `party` caused at `atMs`. They are '' and 0 if they are unknown.
export function concern(
    code: string, level: ProvenConcern['level'], party = '', atMs = 0,
    values: ProvenConcern['values'] = {}): ProvenConcern {
  const at = new Date(atMs).toJSON()?.replace('.000Z', 'Z');
  return {code, level, values, ...party ? {party} : {}, ...atMs !== 0 && at ? {at} : {}};
}

/// Returns a concern that the event of a history line caused.
export function concernOfEvent(code: string, level: ProvenConcern['level'], line: Message = {}): ProvenConcern {
  const {by = '', holder, atMs, cause = '', onBehalfOf} = line;
  // A hold or an amendment of a printed certificate is the recording office's own act.
  const actor = onBehalfOf && level === 'stop' ? {office: onBehalfOf, recorded_by: by} : {office: holder || by};
  return concern(code, level, by, atMs, {...actor, cause});
}

/// Thrown for a record that the file lacks, or that the rules cannot have written. There is only one such object,
/// because a large file without related records would otherwise create a stack trace for each of its certificates.
export const unavailable = new Error('the file lacks a record that the assessment reads');

/// The work that the assessment may do for each record of a file, so that no forged file keeps the browser busy.
const workPerRecord = 128;
const workOfEmptyFile = 256 * workPerRecord;
/// The assessment compares the entries of some lists with each other. This many comparisons count as one unit of work.
const comparisonsPerUnit = 512;

const acknowledgement: Shape = {
  2: ['centicarats', integer],
  4: ['parcels', integer],
  5: ['sealsIntact', integer],
  6: ['atMs', integer],
  7: ['sealsUnreported', integer],
};
const historyLine: Shape = {
  1: ['event', 'text'],
  2: ['by', 'text'],
  3: ['holder', 'text'],
  4: ['atMs', integer],
  5: ['cause', 'text'],
  7: ['onBehalfOf', 'text'],
  8: ['correction', 'text'],
  9: ['measuredCenticarats', integer],
  10: ['countedParcels', integer],
  11: ['sealCondition', integer],
};
const certificate: Shape = {
  ...certificateFields,
  10: ['parcels', integer],
  11: ['hsLines', [{1: ['code', 'text']}]],
  12: ['sources', [{1: ['name', 'text']}]],
  14: ['expiryDay', integer],
  21: ['issuedMs', integer],
  22: ['shippedMs', integer],
  25: ['receivedCenticarats', integer],
  27: ['receivedParcels', integer],
  30: ['acknowledgement', acknowledgement],
  31: ['unchecked', integer],
  33: ['replaces', 'text'],
  35: ['history', [historyLine]],
  38: ['lateCause', 'text'],
  40: ['measures', ['text']],
  42: ['secondPapers', integer],
  43: ['shipDay', integer],
  44: ['receiptDay', integer],
  45: ['earlierAcknowledgements', [acknowledgement]],
  46: ['dispute', {1: ['cause', 'text'], 2: ['atMs', integer], 5: ['closedMs', integer]}],
  57: ['contest', {1: ['cause', 'text'], 2: ['atMs', integer]}],
  64: ['proposals', {2: ['pending', [{1: ['id', 'text'], 2: ['participant', 'text'], 3: ['untilMs', integer]}]]}],
  65: ['revisionEnvelopeId', 'bytes'],
  66: ['receiptCorrections', integer],
  67: ['removedOrigins', ['text']],
  68: ['formerImporters', ['text']],
  69: ['unattestedCenticarats', integer],
  73: ['banException', 'text'],
  74: ['exceptedBans', ['text']],
  76: ['deliveries', [{2: ['receiptDay', integer], 3: ['centicarats', integer], 5: ['parcels', integer]}]],
};
const incidentReport: Shape = {
  1: ['reporter', 'text'],
  2: ['kind', 'text'],
  6: ['goods', 'text'],
  7: ['atMs', integer],
  8: ['closedMs', integer],
};

/// The shapes by the first part of the state key.
const shapes = {
  certificate,
  'lot': lotFields,
  'licence': {
    ...licenceFields,
    1: ['id', 'text'],
    2: ['participant', 'text'],
    8: ['cause', 'text'],
  } as Shape,
  'trade-note': {...noteFields, 8: ['sources', [{1: ['name', 'text']}]]} as Shape,
  'export-note': {2: ['sources', [{1: ['name', 'text']}]], 4: ['releasedMs', integer]} as Shape,
  'correction': correctionFields,
  'key': {8: ['toMs', integer], 9: ['revokedMs', integer]} as Shape,
  'added-origins': {1: ['origins', ['text']], 2: ['unknownOrigin', integer]} as Shape,
  'incident': {
    2: ['reports', [incidentReport]],
    3: ['answers', [{1: ['by', 'text'], 4: ['atMs', integer]}]],
    4: ['closedMs', integer],
    5: ['answeredReporters', ['text']],
  } as Shape,
  'network': {
    4: ['parameters', {2: ['toleranceBasisPoints', integer]}],
    6: ['rules', {1: ['number', integer]}],
    8: ['changes', [{1: ['parameter', 'text'], 2: ['value', integer], 3: ['fromMs', integer]}]],
  } as Shape,
  'clock': {1: ['nowMs', integer]} as Shape,
  'participant': {
    5: ['admittedMs', integer],
    8: ['withdrawnMs', integer],
    10: ['successor', 'text'],
    11: ['past', [{1: ['fromMs', integer], 2: ['toMs', integer]}]],
  } as Shape,
  'measures-on': {1: ['measures', ['text']]} as Shape,
  'measure': {
    1: ['id', 'text'],
    2: ['target', 'text'],
    3: ['kind', integer],
    4: ['imposedBy', 'text'],
    6: ['fromMs', integer],
    7: ['toMs', integer],
    9: ['zones', ['text']],
    11: ['resolution', 'text'],
  } as Shape,
  'ban': {
    1: ['importer', 'text'],
    2: ['origin', 'text'],
    3: ['instrument', 'text'],
    4: ['fromMs', integer],
    5: ['toMs', integer],
    6: ['hsCodes', ['text']],
    7: ['coversExports', integer],
    8: ['coversUnknown', integer],
    9: ['allowsExceptions', integer],
    10: ['enteredMs', integer],
  } as Shape,
  'unknown-origin-bans': {1: ['origins', ['text']]} as Shape,
  'closed-areas': {
    2: ['closures', [{1: ['zone', 'text'], 2: ['cause', 'text'], 3: ['fromMs', integer], 4: ['toMs', integer]}]],
  } as Shape,
};
type RecordKind = keyof typeof shapes;

/// Converts every integer in a decoded record to a signed number.
function withNumbers(value: unknown): unknown {
  if (typeof value === 'bigint') return Number(BigInt.asIntN(64, value));
  if (Array.isArray(value)) return value.map(withNumbers);
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, withNumbers(field)]));
}

/// Returns undefined if the record is damaged, or has a state or step of a newer release. A state is given by its name.
function decode(kind: RecordKind, value: Uint8Array): Message|undefined {
  try {
    const record = withNumbers(readRecordValue(value, shapes[kind])) as Message;
    if (kind === 'correction' && record['step'] !== 0 && !stepKinds[record['step'] - 1]) return undefined;
    if (kind !== 'certificate') return record;
    const state = states[record['state'] - 1];
    return state ? {...record, state} : undefined;
  } catch {
    return undefined;
  }
}

/// The proven records of a file. Every read may throw `unavailable`.
export class AssessedRecords {
  private readonly decoded = new Map<string, Message|undefined>();
  private workLeft: number;

  /// `values` has the records by key, with an empty value for a proven absence.
  constructor(private readonly values: Map<string, Uint8Array>) {
    this.workLeft = workOfEmptyFile + values.size * workPerRecord;
  }

  /// Returns a record, or undefined if the file proves its absence. A kind with only one record takes no `id`.
  find(kind: RecordKind, id?: string): Message|undefined {
    const key = id === undefined ? kind : `${kind}/${id}`;
    const value = this.values.get(key);
    if (!value || --this.workLeft < 0) throw unavailable;
    if (value.length === 0) return undefined;
    if (!this.decoded.has(key)) this.decoded.set(key, decode(kind, value));
    const record = this.decoded.get(key);
    const entries = Object.values(record ?? {}).reduce((sum, one) => sum + (Array.isArray(one) ? one.length : 0), 0);
    this.workLeft -= entries ** 2 / comparisonsPerUnit;
    if (!record || this.workLeft < 0) throw unavailable;
    return record;
  }

  /// Returns a record that every ledger has, or that another record names.
  require(kind: RecordKind, id?: string): Message {
    const record = this.find(kind, id);
    if (!record) throw unavailable;
    return record;
  }

  /// Returns the certificate or lot that a re-export names as a source.
  source(name: string): Message|undefined {
    return isCertificateId(name) && this.find('certificate', name) || this.find('lot', name);
  }

  rulesVersion(): number {
    return this.require('network')['rules']?.number || 1;
  }
}

export interface Origins {
  known: string[];  ///< sorted
  hasUnknown: boolean;
}

/// Returns the origins of a certificate or lot.
export function originsOf({origin, origins, unknownOrigin}: Message): Origins {
  const known = [...new Set<string>(origin ? [origin, ...origins] : origins)].sort();
  return {known, hasUnknown: unknownOrigin !== 0 || known.length === 0};
}

/// Returns the codes of the origins, and "unknown" last.
export const originNames = ({known, hasUnknown}: Origins) => hasUnknown ? [...known, 'unknown'] : known;

export const isCertificateId = (name: string) => /^[A-Z]{2}-\d{7,}(-[A-Z]{2}[2-9]?)?$/.test(name);
export const isInUse = ({state}: Message) => state !== 'voided' && state !== 'expired';
export const isUnshipped = ({state}: Message) => state === 'pending_coapproval' || state === 'issued';
export const isUnderWay = ({state}: Message) => state === 'shipped' || state === 'arrived' || state === 'held';
export const isConfirmed = ({state}: Message) => state === 'confirmed' || state === 'confirmed_short';
/// Returns true if an office, and not only the importing trader, has confirmed the receipt.
export const isChecked = (certificate: Message) => isConfirmed(certificate) && !certificate['unchecked'];
