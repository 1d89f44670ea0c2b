// Decodes the proven state records in which concerns.ts and restrictions.ts look for concerns.
import {certificateStateNames, stepKindNames} from 'generated/enums';
import * as v1 from 'generated/shapes';

import {Message, readRecordValue, select} from './reader';
import {certificateFields, correctionShape, licenceFields} from './record_shapes';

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

/// The most lost certificates that are read for one replacement.
export const lostCertificatesMax = 10;

/// The work that the assessment may do for each record of a file, so that no forged file keeps the browser busy.
const workPerRecord = 128;
const workOfEmptyFile = 256 * workPerRecord;
/// The assessment compares the entries of some lists with each other. This many comparisons count as one unit of work.
const comparisonsPerUnit = 512;

const exportFields = [
  'parcels', 'hsLines', 'expiryDay', 'issuedMs', 'shippedMs', 'shipDay', 'history', 'lateCause', 'measures',
  'secondPapers', 'exceptedBans'
] as const;
const receiptFields = [
  'receivedParcels', 'acknowledgement', 'unchecked', 'receiptDay', 'receivedMs', 'earlierAcknowledgements', 'dispute',
  'deliveries'
] as const;
const correctionFields = [
  'proposals', 'revisionEnvelopeId', 'receiptCorrections', 'removedOrigins', 'formerImporters', 'unattestedCenticarats'
] as const;
const parameters = select(v1.Parameters, ['toleranceBasisPoints']);

/// The shapes by the first part of the state key. They leave out unused lists, whose entries would count as work.
const shapes = {
  'certificate':
      select(v1.CertificateRecord, [...certificateFields, ...exportFields, ...receiptFields, ...correctionFields]),
  'lot': v1.LotRecord,
  'licence': select(v1.LicenceRecord, [...licenceFields, 'id', 'participant', 'cause']),
  'trade-note': v1.TradeNoteRecord,
  'export-note': v1.ExportNoteRecord,
  'correction': correctionShape,
  'key': v1.KeyRecord,
  'added-origins': v1.AddedOriginsRecord,
  'incident': v1.IncidentRecord,
  'notes': v1.NotesRecord,
  'network': select(v1.NetworkRecord, ['rules', 'parameterChanges'], {parameters}),
  'clock': v1.ClockRecord,
  'participant': select(v1.ParticipantRecord, ['admittedMs', 'withdrawnMs', 'successor', 'past']),
  'measures-on': v1.MeasureIndex,
  'measure': select(v1.MeasureRecord, ['id', 'target', 'kind', 'imposedBy', 'fromMs', 'toMs', 'zones', 'resolution']),
  'ban': v1.BanRecord,
  'unknown-origin-bans': v1.UnknownOriginBans,
  'closed-areas': v1.ClosedAreasRecord,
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
    if (kind === 'correction' && record['step'] !== 0 && !stepKindNames[record['step']]) return undefined;
    if (kind !== 'certificate') return record;
    const state = certificateStateNames[record['state']];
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
export const usedCenticarats = (goods: Message): number => goods['drawnCenticarats'] + goods['writtenOffCenticarats'];
export const isConfirmed = ({state}: Message) => state === 'confirmed' || state === 'confirmed_short';
/// Returns true if an office, and not only the importing trader, has confirmed the receipt.
export const isChecked = (certificate: Message) => isConfirmed(certificate) && !certificate['unchecked'];
