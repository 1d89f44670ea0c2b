// Decodes the state records of a chain of custody. It needs no schema from a node.
import {Basis, certificateStateNames, stepKindNames, voucherNames} from 'generated/enums';
import * as v1 from 'generated/shapes';

import {CorrectedFacts, Correction, Step} from './chain';
import {Message, readRecordValue, select, Shape} from './reader';
import {certificateFields, correctionShape, licenceShape} from './record_shapes';
import {Rejection} from './rejection';
import {dayMs} from './wire';

/// The carats that a record drew from the record `name`.
export interface Draw {
  name: string;
  centicarats: bigint;
}

/// What a step shows, apart from its place in the chain.
export type Facts = Omit<Step, 'id'|'side'|'shareCenticarats'|'unlistedCenticarats'|'origins'>;

/// A certificate or a lot.
export interface Goods {
  facts: Facts;
  centicarats: bigint;
  drawnCenticarats: bigint;
  usedCenticarats: bigint;  ///< those that are drawn or written off
  origins: string[];        ///< territory codes, with "unknown" last
  sources: Draw[];
  isProduction: boolean;
  minedPart?: {centicarats: bigint, origin: string}|undefined;  ///< only for production that is mixed with imports
  replaces: string;
  replacesCorrected: boolean;
  replacedBy: string;
}

export interface TradeNote {
  facts: Facts;
  sources: Draw[];
  reachesMine: boolean;
}

export interface Licence {
  kind: string;
  holder: string;
  area: string;
  revokedMs: bigint;
  cancelled: bigint;
}

/// The most text that one record adds to a chain, which repeats it for each link. The rules write much less.
const recordTextBytesMax = 2048;
/// The same for a correction, which appears once, and can remove every territory from a list of origins.
const correctionTextBytesMax = 4096;
const utf8 = new TextEncoder();


const certificate = select(v1.CertificateRecord, [
  ...certificateFields, 'issueDay', 'replacedBy', 'vouchedBy', 'receiptVouchedBy', 'allocated', 'minedCenticarats',
  'minedOrigin'
]);
const prices = select(v1.CertificateRecord, ['valueCents', 'receivedValueCents']);

function drawsOf({sources}: Message): Draw[] {
  return sources.map(
      ({number, note, weightCenticarats: centicarats}: Message) => ({name: number ?? note, centicarats}));
}

/// Returns an enum value's name, or undefined if it is not set. A value of a newer release is returned as its number.
function nameOf(names: Record<number, string>, value: bigint): string|undefined {
  return value === 0n ? undefined : names[Number(value)] ?? String(value);
}

function checkTextSize(bytesMax: number, ...parts: Message[]): void {
  const texts = parts.flatMap((part) => Object.values(part).flat()).filter((field) => typeof field === 'string');
  if (utf8.encode(texts.join(' ')).length > bytesMax)
    throw new Rejection('damaged', `the texts of a record have more than ${bytesMax} bytes`);
}

/// Decodes a record like readRecordValue(), but throws if its texts are too long. Its sources do not count.
function readRecord(value: Uint8Array, shape: Shape): Message {
  const record = readRecordValue(value, shape);
  checkTextSize(recordTextBytesMax, record);
  return record;
}

function dateOf(day: bigint): string|undefined {
  return day === 0n ? undefined : new Date(Number(BigInt.asIntN(64, day)) * dayMs).toISOString().slice(0, 10);
}

function originsOf({origin, origins, unknownOrigin}: Message): string[] {
  const known: string[] = origin ? [origin] : origins;
  return unknownOrigin || known.length === 0 ? [...known, 'unknown'] : known;
}

/// Throws if a record's write-offs and re-exports do not fit the centicarats that were `stocked`.
function balanceOf(name: string, {drawnCenticarats, writtenOffCenticarats}: Message, stocked: bigint): Step['balance'] {
  if (writtenOffCenticarats === 0n) return undefined;
  // A negative figure is decoded as a huge one, which fits no stock.
  const left = BigInt.asIntN(64, stocked) - BigInt(drawnCenticarats + writtenOffCenticarats);
  if (left < 0n) throw new Rejection('damaged', `the re-exported and written-off carats of ${name} exceed its weight`);
  return {
    reexportedCenticarats: Number(drawnCenticarats),
    writtenOffCenticarats: Number(writtenOffCenticarats),
    leftCenticarats: Number(left),
  };
}

function additionOf({addedMs, motion, cause}: Message): Step['addition'] {
  return addedMs === 0n ? undefined : {date: new Date(Number(addedMs)).toISOString().slice(0, 10), motion, cause};
}

export function readCertificate(value: Uint8Array): Goods {
  const record = readRecord(value, certificate);
  return {
    facts: {
      kind: 'certificate',
      name: record['number'],
      weightCenticarats: Number(record['weightCenticarats']),
      vouchedBy: nameOf(voucherNames, record['vouchedBy']) ?? 'exporter',
      receiptVouchedBy:
          nameOf(voucherNames, record['receiptVouchedBy']) ?? (record['receivedMs'] ? 'importer' : undefined),
      state: nameOf(certificateStateNames, record['state']),
      exporter: record['exporter'],
      importer: record['importer'],
      issueDate: dateOf(record['issueDay']),
      printedNumber: record['printedNumber'] || undefined,
      isContested: record['contest'] !== undefined,
      isPresentedTwice: record['presentedTwice'] !== 0n,
      zone: record['zone'] || undefined,
      hasAllocatedSources: record['allocated'] !== 0n && !record['replacedBy'],
      balance: balanceOf(record['number'], record, record['receivedCenticarats']),
      banException: record['banException'] || undefined,
    },
    centicarats: record['weightCenticarats'],
    drawnCenticarats: record['drawnCenticarats'],
    usedCenticarats: record['drawnCenticarats'] + record['writtenOffCenticarats'],
    origins: originsOf(record),
    sources: drawsOf(record),
    isProduction: record['basis'] === BigInt(Basis.production),
    minedPart: record['minedCenticarats'] === 0n ?
        undefined :
        {centicarats: record['minedCenticarats'], origin: record['minedOrigin']},
    replaces: record['replaces'],
    replacesCorrected: record['replacesCorrected'] !== 0n,
    replacedBy: record['replacedBy'],
  };
}

export function readLot(value: Uint8Array): Goods {
  const record = readRecord(value, v1.LotRecord);
  return {
    facts: {
      kind: 'lot',
      name: record['lot'],
      weightCenticarats: Number(record['weightCenticarats']),
      vouchedBy: 'opening_stock',
      participant: record['holder'],
      balance: balanceOf(record['lot'], record, record['weightCenticarats']),
      addition: additionOf(record),
    },
    centicarats: record['weightCenticarats'],
    drawnCenticarats: record['drawnCenticarats'],
    usedCenticarats: record['drawnCenticarats'] + record['writtenOffCenticarats'],
    origins: originsOf(record),
    sources: [],
    isProduction: false,
    replaces: '',
    replacesCorrected: false,
    replacedBy: '',
  };
}

/// Returns true if the record is a certificate or an incident report with a value in plaintext dollars.
export function hasPrice(key: string, value: Uint8Array): boolean {
  if (key.startsWith('certificate/')) return Object.values(readRecordValue(value, prices)).some(Boolean);
  if (!key.startsWith('incident/')) return false;
  const {reports} = readRecordValue(value, v1.IncidentRecord);
  return (reports as Message[]).some(({valueCents}) => valueCents !== 0n);
}

/// Returns the production and purchase notes that an export note names, and whether it has given their carats back.
export function readExportNote(value: Uint8Array): {sources: Draw[], isReleased: boolean} {
  const record = readRecordValue(value, v1.ExportNoteRecord);
  return {sources: drawsOf(record), isReleased: record['releasedMs'] !== 0n};
}

/// Returns the id of a record's latest applied correction, or ''.
export function readLastCorrection(kind: Correction['kind'], value: Uint8Array): string {
  const shapes = {certificate, licence: licenceShape, note: v1.TradeNoteRecord};
  return readRecordValue(value, shapes[kind])['lastCorrection'];
}

function correctedFactsOf({certificate, licence, note}: Message = {}): CorrectedFacts {
  const {origin, origins = [], unknownOrigin, shipDay, shippedMs = 0n} = certificate ?? {};
  return {
    state: nameOf(certificateStateNames, certificate?.state ?? 0n) ?? '',
    importer: certificate?.importer ?? '',
    weightCenticarats: Number((note ?? certificate)?.weightCenticarats ?? 0),
    receivedCenticarats: Number(certificate?.receivedCenticarats ?? 0),
    zone: licence?.area ?? certificate?.zone ?? '',
    licence: note?.licence ?? '',
    origins: [origins.join('; ') || origin, unknownOrigin && 'unknown'].filter(Boolean).join('; '),
    licenceKind: licence?.kind ?? '',
    holder: licence?.holder ?? '',
    untilDate: dateOf(licence?.untilDay ?? 0n) ?? '',
    shipDate: dateOf(shipDay || shippedMs / BigInt(dayMs)) ?? '',
    minedDate: dateOf(note?.minedDay ?? 0n) ?? '',
    revoked: Boolean(licence?.revokedMs),
    cancelled: Boolean(licence?.cancelled || note?.cancelled),
    allocated: Boolean(certificate?.allocated),
  };
}

/// Decodes a correction of the record `about`. Also returns the id of that record's previous one, or ''.
export function readCorrection(value: Uint8Array, about: Pick<Correction, 'kind'|'record'>): [Correction, string] {
  const {id, step, endedMs, signatures, cause, widens, removedOrigins, before, after, previous} =
      readRecordValue(value, correctionShape);
  const correction = {
    ...about,
    id,
    step: nameOf(stepKindNames, step) ?? '',
    // This throws for a time that no page could display.
    appliedMs: Date.parse(new Date(Number(endedMs)).toISOString()),
    signedBy: (signatures as Message[]).map(({holder, party, motion}) => holder || party + motion),
    cause,
    widens: widens !== 0n,
    removedOrigins,
    before: correctedFactsOf(before),
    after: correctedFactsOf(after),
  };
  checkTextSize(correctionTextBytesMax, correction, correction.before, correction.after);
  return [correction, previous];
}

export function readLicence(value: Uint8Array): Licence {
  return readRecord(value, licenceShape) as Licence;
}

/// Decodes a production or purchase note. The callback `licenceOf` returns the licence with an id.
export function readTradeNote(value: Uint8Array, licenceOf: (id: string) => Licence): TradeNote {
  const record = readRecord(value, v1.TradeNoteRecord);
  const {kind, holder, area, revokedMs, cancelled} = licenceOf(record['licence']);
  const isProduction = record['kind'] === 'production';
  return {
    facts: {
      kind: isProduction ? 'production' : 'purchase',
      name: record['id'],
      weightCenticarats: Number(record['weightCenticarats']),
      participant: record['participant'],
      zone: isProduction && area || undefined,
      licence: record['licence'],
      licenceKind: kind,
      // A buyer's signature must not appear to be that of a corrected holder.
      holder: record['signedMs'] === 0n ? holder : record['holder'],
      minedDate: dateOf(record['minedDay']),
      isLicenceRevoked: revokedMs !== 0n,
      isSignedByBuyer: record['signedMs'] !== 0n,
    },
    sources: drawsOf(record),
    reachesMine: isProduction && cancelled === 0n,
  };
}
