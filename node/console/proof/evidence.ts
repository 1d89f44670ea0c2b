// Verifies an evidence file (node/custody/README.md) without a node. The file's own genesis document is the root of
// trust, so the caller must compare the resulting fingerprint with a trusted one, or show it for comparison.
import {assessedNoteKeys, Chain} from './chain';
import {assessChain, ProvenAssessment} from './concerns';
import {compareAsBytes, computeChain} from './custody';
import {hasPrice} from './custody_records';
import {requiredFormat} from './evidence_format';
import {checkMap, checkStateProof, Genesis, mapProof, ProofError, Proven, readGenesis, Recovery, stateProof} from './proof';
import {Message, read, Shape} from './reader';
import {Rejection, RejectionKind} from './rejection';
import {toHex} from './wire';

export interface VerifiedEvidence {
  chain: Chain;
  /// The concerns of the chain's certificates and lots by name, and those of its licences and notes by state key.
  concerns: Map<string, ProvenAssessment>;
  fingerprint: string;  ///< the network's chain id, as 64 hexadecimal digits
  networkName: string;
  names: Map<string, string>;  ///< the founding participants' English names, by code
  height: number;
  time: number;       ///< the block's time, in milliseconds
  signers: string[];  ///< the participants whose validators signed the checkpoint
  needed: number;
  recoveries: Recovery[];
  recordCount: number;  ///< includes the certificate itself and the proofs of absence
  hasPrices: boolean;
  omitsReexports: boolean;
  isReplay: boolean;
}

const formatFamily = 'kimberlite/custody-evidence/';
/// The formats of a file without and with facts of rules version 5.
const formats = [`${formatFamily}1`, `${formatFamily}2`];
const recordsMax = 20_000;
/// The longest time that the verifier works before it lets the browser draw and handle input.
const sliceMs = 40;

// The records stay bytes here, so that parsing them can be spread over several slices.
const certificateProof: Shape = {
  ...stateProof,
  11: ['related', ['bytes']]
};
const evidence: Shape = {
  1: ['format', 'text'],
  2: ['genesis', 'bytes'],
  3: ['certificate', certificateProof],
  4: ['records', ['bytes']],
  5: ['omitsReexports', 1n],
};
const provenRecord: Shape = {
  1: ['key', 'text'],
  2: ['value', 'bytes'],
  3: ['map', mapProof],
};

/// Runs the callback `step`, and converts any error other than a Rejection to a Rejection of this kind.
function rejectingAs<T>(kind: RejectionKind, step: () => T, key = ''): T {
  try {
    return step();
  } catch (error) {
    throw error instanceof Rejection ? error : new Rejection(kind, (error as Error).message, key);
  }
}

function isSingleProof(file: Uint8Array): boolean {
  try {
    return read(file, certificateProof)['checkpoint'] !== '';
  } catch {
    return false;
  }
}

function parse(file: Uint8Array): Message {
  // The format is the first field, after one byte each for its tag and its length.
  const named = new TextDecoder().decode(file.subarray(2, 2 + (file[1] ?? 0)));
  if (!named.startsWith(formatFamily))
    throw new Rejection(
        isSingleProof(file) ? 'single_proof' : 'not_evidence', `the file does not start with ${formatFamily}`);
  if (!formats.includes(named) && /^\d+$/.test(named.slice(formatFamily.length)))
    throw new Rejection('newer_format', `the file's format is ${named}`);
  const message = read(file, evidence);
  if (!formats.includes(message['format'])) throw new Error(`the file's format is not ${formats.join(' or ')}`);
  if (message['certificate']?.['map'] === undefined) throw new Error('the file has no proof of a certificate');
  if (Math.max(message['records'].length, message['certificate']['related'].length) > recordsMax)
    throw new Error(`the file has more than ${recordsMax} records`);
  // readGenesis() ignores a byte order mark, so the fingerprint would not cover it.
  if (message['genesis'][0] === 0xef) throw new Error('the genesis document starts with a byte order mark');
  return message;
}

function checkCertificate(proof: Message, genesis: Genesis): Proven {
  try {
    return checkStateProof(proof, genesis);
  } catch (error) {
    const isAltered = error instanceof ProofError && error.link === 'map';
    throw new Rejection(isAltered ? 'altered' : 'signatures', (error as Error).message, isAltered ? proof['key'] : '');
  }
}

/// Returns the values of `records` by key, after checking each against the state root. None may be in `known`.
async function checkRecords(
    records: Uint8Array[], stateRoot: Uint8Array, known: Map<string, Uint8Array>,
    onProgress: (done: number) => void): Promise<Map<string, Uint8Array>> {
  const values = new Map<string, Uint8Array>();
  let previous = '';
  let sliceEnd = performance.now() + sliceMs;
  for (const [done, bytes] of records.entries()) {
    const record = rejectingAs('damaged', () => read(bytes, provenRecord));
    const {key, value, map} = record;
    if (map === undefined) throw new Rejection('damaged', `${key} has no proof`);
    rejectingAs('altered', () => checkMap(record, stateRoot), key);
    if (values.has(key) || known.has(key)) throw new Rejection('surplus', `${key} appears twice`, key);
    if (compareAsBytes(previous, key) >= 0) throw new Rejection('damaged', `${key} is out of order`);
    values.set(key, value);
    previous = key;
    if (performance.now() < sliceEnd) continue;
    onProgress(done);
    await new Promise((resolve) => setTimeout(resolve));
    sliceEnd = performance.now() + sliceMs;
  }
  return values;
}

/// Returns the state keys of the chain's certificates, lots, licences and assessed notes, the subject first.
function assessedKeys(chain: Chain): string[] {
  const notes = assessedNoteKeys(chain);
  return [...new Set(
      [...chain.steps.map(({id, licence}) => licence === undefined ? id : `licence/${licence}`), ...notes])];
}

/// Verifies a file and recomputes its chain. Throws Rejection. For a large file, it pauses regularly and calls
/// `onProgress` with the number of records checked. An exception from `onProgress` ends the verification.
export async function verifyEvidence(
    file: Uint8Array, onProgress: (done: number, total: number) => void = () => {}): Promise<VerifiedEvidence> {
  const message = rejectingAs('damaged', () => parse(file));
  const genesis = rejectingAs('damaged', () => readGenesis(message['genesis']));
  const proven = checkCertificate(message['certificate'], genesis);
  const [, number] = /^certificate\/(.+)$/.exec(proven.key) ?? [];
  if (!number || !proven.value) throw new Rejection('not_evidence', `${proven.key} is not a certificate on the ledger`);
  const [records, relatedRecords] =
      [message['records'], message['certificate']['related']] as [Uint8Array[], Uint8Array[]];
  const total = records.length + relatedRecords.length;
  const subject = new Map([[proven.key, proven.value]]);
  const others = await checkRecords(records, proven.stateRoot, subject, (done) => onProgress(done, total));
  const values = new Map([...subject, ...others]);
  const related =
      await checkRecords(relatedRecords, proven.stateRoot, values, (done) => onProgress(records.length + done, total));
  const omitsReexports = message['omitsReexports'] === 1n;
  const chain = rejectingAs('damaged', () => computeChain(number, values, omitsReexports));
  const format = formatFamily + requiredFormat(new Map([...values, ...related]));
  if (message['format'] !== format) throw new Rejection('damaged', `the file's records need the format ${format}`);
  const ledger = {chain: values, related, blockTimeMs: proven.time, isReplay: genesis.isReplay};
  return {
    chain,
    concerns: rejectingAs('damaged', () => assessChain(ledger, assessedKeys(chain))),
    hasPrices: rejectingAs('damaged', () => [...values, ...related].some(([key, value]) => hasPrice(key, value))),
    fingerprint: toHex(genesis.chainId),
    networkName: genesis.networkName,
    names: genesis.names,
    height: Number(proven.height),
    time: proven.time,
    signers: proven.signers,
    needed: proven.needed,
    recoveries: proven.recoveries,
    recordCount: values.size + related.size,
    omitsReexports,
    isReplay: genesis.isReplay,
  };
}
