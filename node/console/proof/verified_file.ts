// What the verification of a single proof and that of an evidence file have in common.
import * as v1 from 'generated/shapes';

import {Step} from './chain';
import {ProvenAssessment} from './concerns';
import {compareAsBytes} from './custody';
import {hasPrice} from './custody_records';
import {checkMap, checkStateProof, Genesis, ProofError, Proven, Recovery, SignedLog} from './proof';
import {Message, read} from './reader';
import {rejectingAs, Rejection} from './rejection';
import {toHex} from './wire';

/// Proven records by state key, with an empty value for a proven absence.
export type Values = Map<string, Uint8Array>;

export interface VerifiedFile {
  key: string;                  ///< the state key of the record that the file is about
  certificate: Step|undefined;  ///< that record, if it is a certificate on the ledger
  values: Values;               ///< that record, and those of its chain
  related: Values;              ///< the other records, which only the search for concerns reads
  /// The concerns of certificates and lots by name, and those of licences and notes by state key.
  concerns: Map<string, ProvenAssessment>;
  fingerprint: string;  ///< the network's chain id, as 64 hexadecimal digits
  networkName: string;
  names: Map<string, string>;  ///< the founding participants' English names, by code
  log: SignedLog;
  blockEnd: bigint;  ///< the size of the log after the file's block
  height: number;
  time: number;       ///< the block's time, in milliseconds
  signers: string[];  ///< the participants whose validators signed the checkpoint
  needed: number;
  recoveries: Recovery[];
  recordCount: number;  ///< includes the proofs of absence
  hasPrices: boolean;
  isReplay: boolean;
}

const recordsMax = 20_000;
/// The longest time that the verifier works before it lets the browser draw and handle input.
const sliceMs = 40;

/// Like checkStateProof(), but throws Rejection.
export function checkSubject(proof: Message, genesis: Genesis): Proven {
  try {
    return checkStateProof(proof, genesis);
  } catch (error) {
    const isAltered = error instanceof ProofError && error.link === 'map';
    throw new Rejection(isAltered ? 'altered' : 'signatures', (error as Error).message, isAltered ? proof['key'] : '');
  }
}

/// Returns the values of `records` by key, after checking each against the state root. None may be in `known`.
export async function checkRecords(
    records: Uint8Array[], stateRoot: Uint8Array, known: Values, onProgress: (done: number) => void): Promise<Values> {
  if (records.length > recordsMax) throw new Rejection('damaged', `the file has more than ${recordsMax} records`);
  const values: Values = new Map();
  let previous = '';
  let sliceEnd = performance.now() + sliceMs;
  for (const [done, bytes] of records.entries()) {
    const record = rejectingAs('damaged', () => read(bytes, v1.ProvenRecord));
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

/// Returns the facts that every kind of file has. Throws Rejection.
export function describeFile(
    genesis: Genesis, proven: Proven, values: Values, related: Values): Omit<VerifiedFile, 'certificate'|'concerns'> {
  const {networkName, names, isReplay} = genesis;
  const {key, log, blockEnd, time, signers, needed, recoveries} = proven;
  return {
    key,
    values,
    related,
    fingerprint: toHex(genesis.chainId),
    networkName,
    names,
    log,
    blockEnd,
    height: Number(proven.height),
    time,
    signers,
    needed,
    recoveries,
    recordCount: values.size + related.size,
    hasPrices: rejectingAs('damaged', () => [...values, ...related].some((record) => hasPrice(...record))),
    isReplay,
  };
}
