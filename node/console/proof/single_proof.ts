// Verifies the file that proves one record, or its absence. A test compares the results with "kimberlite verify".
import {Since} from 'generated/rules';
import * as v1 from 'generated/shapes';

import {isCertificateId} from './assessed_records';
import {Step} from './chain';
import {assessCertificate} from './concerns';
import {readCertificate} from './custody_records';
import {Genesis, Proven, readRecord} from './proof';
import {Message, read, readRecordValue, select} from './reader';
import {rejectingAs, Rejection} from './rejection';
import {equal} from './sha2';
import {checkRecords, checkSubject, describeFile, VerifiedFile} from './verified_file';

/// What a reader must know about the proven record, apart from its concerns.
/// - "unusable", "arrived", "not_cleared": the certificate's state does not let goods pass.
/// - "amended": a printed copy must show the revision `detail`.
/// - "not_issued": no certificate has the number.
/// - "other_spelling", "not_recorded", "other_records", "unconnected": a printed certificate may be genuine, although
///   the record is absent. `detail` is the number, in its other spelling if it has one.
/// - "absent": another kind of record is absent.
/// - "total": the proof of a total does not show who could open its values.
export interface Caveat {
  kind: 'unusable'|'arrived'|'not_cleared'|'amended'|'not_issued'|'other_spelling'|'not_recorded'|'other_records'|
      'unconnected'|'absent'|'total';
  detail?: string;
}

export interface VerifiedProof extends VerifiedFile {
  caveat: Caveat|undefined;
}

const usualDigits = 7;

/// Returns a caveat if a certificate in this state covers neither a shipment nor an import, and no concern says so.
export function caveatOfState(state = ''): Caveat|undefined {
  if (['voided', 'expired', 'returned', 'replaced', 'closed_by_review'].includes(state)) return {kind: 'unusable'};
  return state === 'pending_coapproval' ? {kind: 'not_cleared'} : undefined;
}

/// Returns true if the file begins like a proof: with the format 1, and then a state key.
export function isSingleProof(file: Uint8Array): boolean {
  return /^\x08\x01\x12[\x80-\xff]?[\0-\x7f][a-z]/.test(String.fromCharCode(...file.subarray(0, 6)));
}

function caveatOfAbsence(key: string, {document}: Genesis): Caveat {
  const [, kind, id = ''] = /^(certificate|recordings)\/(.*)$/.exec(key) ?? [];
  if (!kind) return {kind: 'absent'};
  const [prefix, serial = '', ...importer] = id.split('-');
  const holders = ((document['prefixes'] ?? []) as Message[]).filter((one) => one['prefix'] === prefix);
  const spelling =
      ({digits}:
           Message) => [prefix, serial.replace(/^0+/, '').padStart(Number(digits) || usualDigits, '0'), ...importer]
                           .join('-');
  const hasSpellings = isCertificateId(id) && Number(document['rules']) >= Since.digitsAsPrinted;
  const other = hasSpellings && holders.map(spelling).find((one) => one !== id);
  if (other) return {kind: 'other_spelling', detail: other};
  if (kind === 'recordings') return {kind: 'not_recorded', detail: id};
  if (isCertificateId(id) && importer.length > 0) return {kind: 'other_records'};
  const holder = holders.pop()?.['participant'];
  const isUnconnected =
      (document['participants'] as Message[]).some(({code, unconnected}) => code === holder && unconnected);
  return {kind: isUnconnected ? 'unconnected' : 'not_issued'};
}

function caveatOf({key, value}: Proven, certificate: Step|undefined, genesis: Genesis): Caveat|undefined {
  if (!value) return caveatOfAbsence(key, genesis);
  if (!certificate) return key.startsWith('proven-total/') ? {kind: 'total'} : undefined;
  const {state = '', printedNumber} = certificate;
  if (state === 'confirmed' || state === 'confirmed_short') return {kind: 'unusable'};
  if (state === 'arrived') return {kind: 'arrived'};
  const caveat = caveatOfState(state);
  if (caveat) return caveat;
  const {revision} = readRecordValue(value, select(v1.CertificateRecord, ['revision']));
  return revision > 1n && !printedNumber ? {kind: 'amended', detail: String(revision)} : undefined;
}

function certificateIn({key, value}: Proven): Step|undefined {
  if (!value || !key.startsWith('certificate/')) return undefined;
  const {facts, origins, centicarats} = readCertificate(value);
  return {...facts, origins, id: key, side: 'subject', shareCenticarats: Number(centicarats)};
}

/// Verifies a proof against the genesis document that the reader trusts. Throws Rejection, also if there is none.
export async function verifySingleProof(file: Uint8Array, genesis: Genesis|undefined): Promise<VerifiedProof> {
  const message = rejectingAs('damaged', () => read(file, v1.StateProof));
  const {chainId} = rejectingAs('damaged', () => readRecord(message['recordLeaf'], 'record'));
  if (!genesis) throw new Rejection('needs_genesis', 'a proof has no genesis document');
  if (!equal(chainId, genesis.chainId)) throw new Rejection('other_network', 'the block has another chain id');
  const proven = checkSubject(message, genesis);
  const values = new Map([[proven.key, proven.value ?? new Uint8Array()]]);
  const related = await checkRecords(message['related'], proven.stateRoot, values, () => {});
  const ledger = {chain: values, related, blockTimeMs: proven.time, isReplay: genesis.isReplay};
  return rejectingAs('damaged', () => {
    const certificate = certificateIn(proven);
    return {
      ...describeFile(genesis, proven, values, related),
      certificate,
      concerns: new Map(certificate && [[certificate.name, assessCertificate(ledger, certificate.name)]]),
      caveat: caveatOf(proven, certificate, genesis),
    };
  });
}
