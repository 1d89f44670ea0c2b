// Verifies an evidence file (node/custody/README.md) without a node. The file's own genesis document is the root of
// trust, so the caller must compare the resulting fingerprint with a trusted one, or show it for comparison.
import {Chain} from './chain';
import {compareAsBytes, computeChain} from './custody';
import {checkMap, checkStateProof, Genesis, mapProof, ProofError, Proven, readGenesis, Recovery, stateProof} from './proof';
import {Message, read, Shape} from './reader';
import {Rejection, RejectionKind} from './rejection';
import {toHex} from './wire';

export interface VerifiedEvidence {
  chain: Chain;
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
const format = `${formatFamily}1`;
const recordsMax = 20_000;
/// The longest time that the verifier works before it lets the browser draw and handle input.
const sliceMs = 40;

// The records stay bytes here, so that parsing them can be spread over several slices.
const evidence: Shape = {
  1: ['format', 'text'],
  2: ['genesis', 'bytes'],
  3: ['certificate', stateProof],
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
    return read(file, stateProof)['checkpoint'] !== '';
  } catch {
    return false;
  }
}

function parse(file: Uint8Array): Message {
  // The format is the first field, after one byte each for its tag and its length.
  const named = new TextDecoder().decode(file.subarray(2, 2 + (file[1] ?? 0)));
  if (!named.startsWith(formatFamily))
    throw new Rejection(
        isSingleProof(file) ? 'single_proof' : 'not_evidence', `the file does not start with ${format}`);
  if (named !== format && /^\d+$/.test(named.slice(formatFamily.length)))
    throw new Rejection('newer_format', `the file's format is ${named}`);
  const message = read(file, evidence);
  if (message['format'] !== format) throw new Error(`the file's format is not ${format}`);
  if (message['certificate']?.['map'] === undefined) throw new Error('the file has no proof of a certificate');
  if (message['records'].length > recordsMax) throw new Error(`the file has more than ${recordsMax} records`);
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

/// Returns the values of the certificate and of all other records by key, after checking each against the state root.
async function checkRecords(
    records: Uint8Array[], certificate: Proven,
    onProgress: (done: number, total: number) => void): Promise<Map<string, Uint8Array>> {
  const values = new Map([[certificate.key, certificate.value as Uint8Array]]);
  let previous = '';
  let sliceEnd = performance.now() + sliceMs;
  for (const [done, bytes] of records.entries()) {
    const record = rejectingAs('damaged', () => read(bytes, provenRecord));
    const {key, value, map} = record;
    if (map === undefined) throw new Rejection('damaged', `${key} has no proof`);
    rejectingAs('altered', () => checkMap(record, certificate.stateRoot), key);
    if (values.has(key)) throw new Rejection('surplus', `${key} appears twice`, key);
    if (compareAsBytes(previous, key) >= 0) throw new Rejection('damaged', `${key} is out of order`);
    values.set(key, value);
    previous = key;
    if (performance.now() < sliceEnd) continue;
    onProgress(done, records.length);
    await new Promise((resolve) => setTimeout(resolve));
    sliceEnd = performance.now() + sliceMs;
  }
  return values;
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
  const values = await checkRecords(message['records'], proven, onProgress);
  const omitsReexports = message['omitsReexports'] === 1n;
  return {
    ...rejectingAs('damaged', () => computeChain(number, values, omitsReexports)),
    fingerprint: toHex(genesis.chainId),
    networkName: genesis.networkName,
    names: genesis.names,
    height: Number(proven.height),
    time: proven.time,
    signers: proven.signers,
    needed: proven.needed,
    recoveries: proven.recoveries,
    recordCount: values.size,
    omitsReexports,
    isReplay: genesis.isReplay,
  };
}
