// Verifies an evidence file (node/custody/README.md) without a node. The file's own genesis document is the root of
// trust, so the caller must compare the resulting fingerprint with a trusted one, or show it for comparison.
import * as v1 from 'generated/shapes';

import {assessedNoteKeys, Chain} from './chain';
import {assessChain} from './concerns';
import {computeChain} from './custody';
import {requiredFormat} from './evidence_format';
import {readGenesis} from './proof';
import {Message, read} from './reader';
import {rejectingAs, Rejection} from './rejection';
import {checkRecords, checkSubject, describeFile, VerifiedFile} from './verified_file';

export interface VerifiedEvidence extends VerifiedFile {
  chain: Chain;
  omitsReexports: boolean;
}

const formatFamily = 'kimberlite/custody-evidence/';
const formats = [1, 2, 3].map((number) => formatFamily + number);

function isForkFile(file: Uint8Array): boolean {
  try {
    return JSON.parse(new TextDecoder().decode(file)).format.startsWith('kimberlite/fork-evidence/');
  } catch {
    return false;
  }
}

function parse(file: Uint8Array): Message {
  // The format is the first field, after one byte each for its tag and its length.
  const named = new TextDecoder().decode(file.subarray(2, 2 + (file[1] ?? 0)));
  if (!named.startsWith(formatFamily))
    throw new Rejection(
        isForkFile(file) ? 'fork_file' : 'not_evidence', `the file does not start with ${formatFamily}`);
  if (!formats.includes(named) && /^\d+$/.test(named.slice(formatFamily.length)))
    throw new Rejection('newer_format', `the file's format is ${named}`);
  const message = read(file, v1.CustodyEvidence);
  if (!formats.includes(message['format'])) throw new Error(`the file's format is not ${formats.join(' or ')}`);
  if (message['certificate']?.['map'] === undefined) throw new Error('the file has no proof of a certificate');
  // readGenesis() ignores a byte order mark, so the fingerprint would not cover it.
  if (message['genesis'][0] === 0xef) throw new Error('the genesis document starts with a byte order mark');
  return message;
}

/// Returns the state keys of the chain's certificates, lots, licences and assessed notes, the subject first.
function assessedKeys(chain: Chain): string[] {
  const notes = assessedNoteKeys(chain);
  const records = chain.steps.filter(({kind}) => kind !== 'mined_part');
  return [...new Set([...records.map(({id, licence}) => licence === undefined ? id : `licence/${licence}`), ...notes])];
}

/// Verifies a file and recomputes its chain. Throws Rejection. For a large file, it pauses regularly and calls
/// `onProgress` with the number of records checked. An exception from `onProgress` ends the verification.
export async function verifyEvidence(
    file: Uint8Array, onProgress: (done: number, total: number) => void = () => {}): Promise<VerifiedEvidence> {
  const message = rejectingAs('damaged', () => parse(file));
  const genesis = rejectingAs('damaged', () => readGenesis(message['genesis']));
  const proven = checkSubject(message['certificate'], genesis);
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
    ...describeFile(genesis, proven, values, related),
    certificate: chain.steps[0],
    chain,
    concerns: rejectingAs('damaged', () => assessChain(ledger, assessedKeys(chain))),
    omitsReexports,
  };
}
