// Verifies state proofs (proto/README.md). It shares no code with the node's verifier. The chain of trust is:
// - The genesis document and the last block of each epoch give the current validators.
// - Their signatures on a checkpoint give the log's root hash.
// - An inclusion proof gives a block record in that log.
// - The block's state root gives the value of one key.
import {Clock, KeyKind, VoteKind, voteKindNames} from 'generated/enums';
import * as v1 from 'generated/shapes';

import {verifySignature} from './ed25519';
import {quorum, weakQuorum} from './quorum';
import {integerMax, Message, read, readRecordValue} from './reader';
import {equal, join, sha256, tagged} from './sha2';
import {toHex} from './wire';

const noteSignaturesMax = 256;

interface Validator {
  participant: string;
  nodeKey: Uint8Array;
}

/// The root of trust: the contents of the genesis document.
export interface Genesis {
  document: Message;  ///< the parsed JSON
  chainId: Uint8Array;
  networkName: string;
  names: Map<string, string>;  ///< the founding participants' English names, by code
  isReplay: boolean;           ///< true if the network simulates its clock, so that it is for practice only
  validators: Validator[];
  exporters: {participant: string, key: Uint8Array}[];  ///< the keys of the offices that issue certificates
}

/// A disaster recovery, in which the participants' root keys ended an epoch in place of the validators.
export interface Recovery {
  time: number;  ///< time of the epoch's last block, in milliseconds
  signers: string[];
}

export interface Checkpoint {
  size: bigint;  ///< the number of entries in the log
  root: Uint8Array;
}

/// The last block of an epoch: its digest, and the size of the log after it.
interface EpochEnd {
  block: Uint8Array;
  size: bigint;
}

/// A checkpoint that was verified against its own epoch links.
export interface SignedLog extends Checkpoint {
  epoch: number;     ///< the epoch whose validators signed it
  ends: EpochEnd[];  ///< from epoch 1 on; those of a node can reach beyond its checkpoint
}

export interface Proven {
  key: string;
  value: Uint8Array|undefined;  ///< undefined if the proof shows that the key is absent
  stateRoot: Uint8Array;
  log: SignedLog;
  blockEnd: bigint;  ///< the size of the log after the block
  height: bigint;
  time: number;  ///< the block's time, in milliseconds
  signers: string[];
  needed: number;
  recoveries: Recovery[];  ///< oldest first
}

/// A failed check. `link` names the link in the chain of trust, such as "checkpoint" or "map".
export class ProofError extends Error {
  constructor(readonly link: string, why: string) {
    super(`${link}: ${why}`);
  }
}

const utf8 = /* @__PURE__ */ new TextEncoder();

function fail(link: string, why: string): never {
  throw new ProofError(link, why);
}
function must(holds: boolean, link: string, why: string): void {
  if (!holds) fail(link, why);
}

function fromBase64(text: string): Uint8Array {
  const bytes = Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
  if (btoa(String.fromCharCode(...bytes)) !== text) throw new Error('the base64 encoding is not canonical');
  return bytes;
}
function bigEndian(value: bigint, size: number): Uint8Array {
  return Uint8Array.from({length: size}, (_, i) => Number((value >> BigInt(8 * (size - 1 - i))) & 255n));
}

export function readGenesis(bytes: Uint8Array): Genesis {
  const marked = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf;
  const document = marked ? bytes.slice(3) : bytes;
  const genesis = JSON.parse(new TextDecoder().decode(document)) as Message;
  const participants = (genesis['participants'] ?? []) as Message[];
  const validators =
      participants.filter((one) => one['node_key'] ?? one['nodeKey'])
          .map((one) => ({participant: String(one['code']), nodeKey: fromBase64(one['node_key'] ?? one['nodeKey'])}));
  const exporters = participants.flatMap(
      ({code, bodies}) =>
          ((bodies ?? []) as Message[])
              .filter((body) => body['exporting'])
              .map((body) => ({participant: String(code), key: fromBase64(body['public_key'] ?? body['publicKey'])})));
  return {
    document: genesis,
    chainId: tagged('kimberlite/v1/genesis', document),
    networkName: String(genesis['network_name'] ?? genesis['networkName']),
    names: new Map(participants.map(({code, name}) => [String(code), String(name ?? code)])),
    // A genesis document can write an enum value in three ways.
    isReplay: ['replay', 'CLOCK_REPLAY', Clock.replay].includes(genesis['clock']),
    validators: inOrder(validators),
    exporters,
  };
}

function inOrder(validators: Validator[]): Validator[] {
  return [...validators].sort((one, other) => one.participant < other.participant ? -1 : 1);
}
function digestOf(validators: Validator[]): Uint8Array {
  return tagged('kimberlite/v1/validators', ...validators.flatMap(({participant, nodeKey}) => {
    const code = utf8.encode(participant);
    return [bigEndian(BigInt(code.length), 4), code, nodeKey];
  }));
}

/// Parses a log entry as a block record, without verifying it. Throws a ProofError for the link `where`.
export function readRecord(leaf: Uint8Array, where: string): Message {
  let record: Message;
  try {
    record = read(leaf, v1.LogEntry)['block'] as Message;
  } catch (error) {
    return fail(where, String(error));
  }
  must(record !== undefined, where, 'the log entry is not a block record');
  const digests = ['chainId', 'parent', 'eventsRoot', 'stateRoot', 'validators'];
  must(digests.every((name) => record[name].length === 32), where, 'a digest is not 32 bytes long');
  const next = record['nextValidators'] as Uint8Array;
  must(
      next.length === 0 || (next.length === 32 && next.some((byte) => byte !== 0)), where,
      'the digest of the next validator set is invalid');
  must(['epoch', 'view', 'height', 'timeMs'].every((name) => record[name] > 0n), where, 'a number is not set');
  must(/^[A-Z]{2}$/.test(record['proposer']), where, 'the proposer is not a participant code');
  must(record['firstIndex'] + record['count'] < integerMax, where, 'the log index is out of range');
  must(record['rescue'] === 0n || next.length === 32, where, 'the recovery block names no next validator set');
  return record;
}

/// Throws unless the quorum certificate `votes` has valid signatures from a quorum of `voters`. `keys` has each voter's
/// public key.
function checkQuorum(
    genesis: Genesis, votes: Message, tag: string, voters: Validator[], keys: (Uint8Array|undefined)[],
    where: string): void {
  const signers = votes['validators'] as bigint[];
  const signatures = votes['signatures'] as Uint8Array[];
  must(
      signers.length === signatures.length && signers.length >= quorum(voters.length), where,
      'too few validators voted');
  must(votes['block'].length === 32, where, 'a digest is not 32 bytes long');
  const payload = join(
      utf8.encode(`kimberlite/v1/${tag}\n`), genesis.chainId, bigEndian(votes['epoch'], 8), bigEndian(votes['view'], 8),
      votes['block']);
  signers.forEach((signer, i) => {
    const key = keys[Number(signer)];
    must(
        key !== undefined && (i === 0 || signer > (signers[i - 1] ?? 0n)), where, 'a voter is unknown or out of order');
    must(
        key !== undefined && verifySignature(key, payload, signatures[i] ?? new Uint8Array()), where,
        'the signature of a vote is invalid');
  });
}

/// The epoch being closed: its validators, its number, and the digest of the block that it started from.
interface Ending {
  voters: Validator[];
  epoch: number;
  began: Uint8Array;
}

/// Verifies a disaster recovery: throws unless root keys validly ended the epoch with the block record `last`.
function checkRecovery(
    genesis: Genesis, {voters, epoch, began}: Ending, votes: Message, last: Message, where: string): void {
  const proof = read(votes['rescue'], v1.Rescue);
  const record = readRecord(proof['recordLeaf'], where);
  const parentDigest = leafHash(proof['recordLeaf']);
  const before = proof['certificate'] as Message | undefined;
  // True if the validators produced the epoch's last block themselves, but the network failed before that block became
  // final.
  const madeByNodes = before !== undefined && equal(before['block'], votes['block']);
  must(
      equal(parentDigest, last['parent']) && (last['rescue'] === 0n) === madeByNodes, where,
      'root keys may not end the epoch with this block');
  const first = equal(parentDigest, began);
  must(
      first ||
          equal(record['chainId'], genesis.chainId) && record['epoch'] === BigInt(epoch) &&
              equal(record['validators'], digestOf(voters)) && record['nextValidators'].length === 0,
      where, 'the parent block belongs to another epoch');
  if (!first || madeByNodes) {
    const kind = voteKindNames[Number(before?.['kind'])] ?? '';
    must(
        before !== undefined && (kind === 'notarize' || kind === 'finalize') && before['epoch'] === BigInt(epoch) &&
            (madeByNodes || equal(before['block'], parentDigest)),
        where, 'the parent block has no quorum certificate');
    if (before !== undefined) checkQuorum(genesis, before, kind, voters, voters.map(({nodeKey}) => nodeKey), where);
  }
  const signers = votes['validators'] as bigint[];
  const roots = proof['roots'] as Message[];
  must(roots.length === signers.length, where, 'the numbers of root keys and signatures differ');
  const keys: (Uint8Array|undefined)[] = voters.map(() => undefined);
  roots.forEach((root, i) => {
    const signer = Number(signers[i]);
    const {kind, party, fromMs, toMs, revokedMs} = readRecordValue(root['record'], v1.KeyRecord);
    const now = record['timeMs'] as bigint;
    const inForce = revokedMs === 0n && fromMs <= now && (toMs === 0n || now < toMs);
    must(
        root['publicKey'].length === 32 && kind === BigInt(KeyKind.root) && party === voters[signer]?.participant &&
            inForce,
        where, 'a key is not the root key of its participant');
    checkMap({key: `key/${toHex(root['publicKey'])}`, value: root['record'], map: root['map']}, record['stateRoot']);
    keys[signer] = root['publicKey'];
  });
  checkQuorum(genesis, votes, 'rescue', voters, keys, where);
}

/// Verifies the transition from one epoch to the next. Returns the next epoch's validators, the log size, and the
/// digest of the ended epoch's last block.
function nextSet(
    genesis: Genesis, ending: Ending, end: Message): {validators: Validator[], size: bigint, last: Uint8Array} {
  const {voters, epoch} = ending;
  const where = `epochs[${epoch - 1}]`;
  const record = readRecord(end['recordLeaf'], where);
  must(equal(record['chainId'], genesis.chainId), where, 'the block belongs to another network');
  must(record['epoch'] === BigInt(epoch), where, 'the block belongs to another epoch');
  must(equal(record['validators'], digestOf(voters)), where, 'the block names another validator set');
  must(record['nextValidators'].length === 32, where, 'the block does not end its epoch');
  const votes = end['finalization'] as Message | undefined;
  const last = leafHash(end['recordLeaf']);
  if (votes === undefined || Number(votes['kind']) !== VoteKind.finalize || votes['epoch'] !== BigInt(epoch) ||
      !equal(votes['block'], last))
    return fail(where, 'the block has no finalization');
  must(
      record['rescue'] === 0n || votes['rescue'].length > 0, where,
      'the recovery block lacks the signatures of root keys');
  if (votes['rescue'].length > 0)
    checkRecovery(genesis, ending, votes, record, where);
  else
    checkQuorum(genesis, votes, 'finalize', voters, voters.map(({nodeKey}) => nodeKey), where);
  const validators = inOrder(end['validators'] as Validator[]);
  const distinct = (values: string[]) => new Set(values).size === values.length;
  must(
      validators.length > 0 && distinct(validators.map((one) => one.participant)) &&
          distinct(validators.map((one) => toHex(one.nodeKey))) &&
          validators.every((one) => one.nodeKey.length === 32) && equal(digestOf(validators), record['nextValidators']),
      where, 'the next validators do not match the digest in the block');
  return {validators, size: record['firstIndex'] + record['count'] + 1n, last};
}

/// Returns the signers and the time of the disaster recovery that ended an epoch. The epoch transition `end` must
/// already be verified.
function recoveryOf(end: Message, voters: Validator[]): Recovery {
  const signers =
      (end['finalization']['validators'] as bigint[]).map((index) => voters[Number(index)]?.participant ?? '');
  return {time: Number(readRecord(end['recordLeaf'], 'epochs')['timeMs']), signers};
}

/// Verifies the links from the first epoch on. `sets` has the validators of each epoch, so one more than `ends`.
function checkEpochs(
    links: Message[], genesis: Genesis): {sets: Validator[][], ends: EpochEnd[], recoveries: Recovery[]} {
  let voters = genesis.validators;
  let began = genesis.chainId;
  const sets = [voters];
  const ends: EpochEnd[] = [];
  const recoveries: Recovery[] = [];
  for (const end of links) {
    const next = nextSet(genesis, {voters, epoch: sets.length, began}, end);
    if (end['finalization']['rescue'].length > 0) recoveries.push(recoveryOf(end, voters));
    voters = next.validators;
    began = next.last;
    sets.push(voters);
    ends.push({block: next.last, size: next.size});
  }
  return {sets, ends, recoveries};
}

function leafHash(leaf: Uint8Array): Uint8Array {
  return sha256(Uint8Array.of(0), leaf);
}

/// Computes the log's root hash from a leaf and its inclusion proof (RFC 9162, 2.1.3.2).
function rootOf(leaf: Uint8Array, index: bigint, size: bigint, path: Uint8Array[]): Uint8Array {
  must(index < size, 'inclusion', 'the index exceeds the size of the log');
  let hash = leafHash(leaf);
  let node = index;
  let last = size - 1n;
  for (const sibling of path) {
    must(last > 0n && sibling.length === 32, 'inclusion', 'the path is too long or malformed');
    if ((node & 1n) === 1n || node === last) {
      hash = sha256(Uint8Array.of(1), sibling, hash);
      for (; (node & 1n) === 0n && node !== 0n; node >>= 1n) last >>= 1n;
    } else {
      hash = sha256(Uint8Array.of(1), hash, sibling);
    }
    node >>= 1n;
    last >>= 1n;
  }
  must(last === 0n, 'inclusion', 'the path is too short');
  return hash;
}

/// Returns true if the bytes of a signature line begin with the hash of this log key.
function namesKey(bytes: Uint8Array, {networkName}: Genesis, key: Uint8Array): boolean {
  return equal(sha256(utf8.encode(`${networkName}\n`), Uint8Array.of(1), key).slice(0, 4), bytes.slice(0, 4));
}

/// Returns a signed checkpoint with only the lines that name the validators' log keys, each once. It verifies none.
export function validatorsNote(note: string, genesis: Genesis, validators: Validator[]): string {
  const first = note.lastIndexOf('\n\n') + 2;
  const lines = note.slice(first).split('\n').slice(0, -1);
  must(lines.length <= noteSignaturesMax, 'checkpoint', 'there are too many signatures');
  const own = [...new Set(lines)].filter((line) => {
    const [, name, encoded = ''] = line.split(' ');
    const bytes = name === genesis.networkName && fromBase64(encoded);
    return bytes && validators.some(({nodeKey}) => namesKey(bytes, genesis, nodeKey));
  });
  return note.slice(0, first) + own.map((line) => `${line}\n`).join('');
}

/// Verifies a signed checkpoint, and returns its root hash and its signers.
function readCheckpoint(
    note: string, genesis: Genesis, validators: Validator[], size: bigint): {root: Uint8Array, signers: string[]} {
  const where = 'checkpoint';
  const blank = note.lastIndexOf('\n\n');
  const text = note.slice(0, blank + 1);
  const [origin, count, root = '', ...rest] = text.split('\n');
  must(
      blank >= 0 && rest.length === 1 && rest[0] === '' && note.endsWith('\n'), where,
      'the text is not a signed checkpoint');
  must(origin === genesis.networkName && count === String(size), where, 'the network name or the log size differs');
  const lines = note.slice(blank + 2).split('\n').slice(0, -1);
  const signers = lines.map((line) => {
    const [dash, name, encoded = '', ...more] = line.split(' ');
    must(dash === '—' && name === origin && more.length === 0, where, 'a signature line is malformed');
    const bytes = fromBase64(encoded);
    const signer = validators.find(
        ({nodeKey: key}) => namesKey(bytes, genesis, key) && verifySignature(key, utf8.encode(text), bytes.slice(4)));
    return signer?.participant ?? fail(where, 'a signature does not match any validator');
  });
  must(
      new Set(signers).size === signers.length && signers.length >= weakQuorum(validators.length), where,
      'too few validators signed');
  const digest = fromBase64(root);
  must(digest.length === 32, where, 'the root hash is not 32 bytes long');
  return {root: digest, signers};
}

/// Verifies a node's responses to /checkpoint and /epochs, and ignores outside signatures. Throws like checkProof().
export function readSignedLog(note: string, epochChain: Uint8Array, genesis: Genesis): SignedLog {
  const {sets, ends} = checkEpochs(read(epochChain, v1.EpochChain)['links'], genesis);
  const size = BigInt(/^.*\n(\d{1,19})\n/.exec(note)?.[1] ?? fail('checkpoint', 'the text is not a checkpoint'));
  const epoch = ends.filter((end) => end.size < size).length + 1;
  const validators = sets[epoch - 1] ?? [];
  const {root} = readCheckpoint(validatorsNote(note, genesis, validators), genesis, validators, size);
  return {size, root, epoch, ends};
}

const isZero = (digest: Uint8Array) => digest.every((byte) => byte === 0);
const mapNodeTag = /* @__PURE__ */ utf8.encode('kimberlite/v1/map-node\n');
const mapNode = (left: Uint8Array, right: Uint8Array) =>
    isZero(left) && isZero(right) ? new Uint8Array(32) : sha256(mapNodeTag, left, right);

/// Throws ProofError unless the field `map` of `proof` proves its `key` and `value` against the state root.
export function checkMap(proof: Message, stateRoot: Uint8Array, isStored = proof['value'].length > 0): void {
  const where = 'map';
  const map: Message = proof['map'] ?? read(new Uint8Array(), v1.MapProof);
  const siblings = map['siblings'] as Uint8Array[];
  const other = map['otherLeafPath'] as Uint8Array;
  const otherValue = map['otherLeafValueDigest'] as Uint8Array;
  const path = sha256(utf8.encode(proof['key']));
  const bit = (of: Uint8Array, depth: number) => ((of[depth >> 3] ?? 0) >> (7 - depth % 8)) & 1;
  must(
      siblings.length <= 256 && siblings.every((one) => one.length === 32), where, 'the path is too long or malformed');
  must(
      siblings.length === 0 || siblings[siblings.length - 1]?.some((byte) => byte !== 0) === true, where,
      'the path ends with an empty subtree');
  const named = other.length > 0 || otherValue.length > 0;
  let hash = new Uint8Array(32);
  if (isStored) {
    must(!named, where, 'a proof of presence names another leaf');
    hash = tagged('kimberlite/v1/map-leaf', path, sha256(proof['value']));
  } else if (named) {
    must(other.length === 32 && otherValue.length === 32 && !equal(other, path), where, 'the other leaf is invalid');
    must(
        siblings.every((_, depth) => bit(other, depth) === bit(path, depth)), where,
        'the other leaf is not on the path');
    hash = tagged('kimberlite/v1/map-leaf', other, otherValue);
  }
  for (let depth = siblings.length; depth-- > 0;) {
    const sibling = siblings[depth] ?? new Uint8Array();
    hash = bit(path, depth) ? mapNode(sibling, hash) : mapNode(hash, sibling);
  }
  if (equal(hash, stateRoot)) return;
  must(!isStored && !named, where, 'the record and its proof do not match the state root');
  // A list whose last entry was removed stays in the state as a record of no bytes, which means the same as no record.
  checkMap(proof, stateRoot, true);
}

/// Verifies a proof file and returns the proven value. Throws an error that names the step that failed.
export function checkProof(file: Uint8Array, genesis: Genesis): Proven {
  const proof = read(file, v1.StateProof);
  must(proof['related'].length === 0, 'file', 'the proof has related records');
  return checkStateProof(proof, genesis);
}

/// Like checkProof(), for a message that was read with the shape `StateProof`. Ignores its related records.
export function checkStateProof(proof: Message, genesis: Genesis): Proven {
  must(
      proof['format'] === 1n && proof['key'] !== '' && proof['recordLeaf'].length > 0 && proof['checkpoint'] !== '',
      'file', 'a required field is missing');
  const {sets, ends, recoveries} = checkEpochs(proof['epochs'], genesis);
  const voters = sets[ends.length] ?? [];
  must(ends.every(({size}) => size < proof['logSize']), 'epochs', 'an epoch ends after the checkpoint');
  const {root, signers} = readCheckpoint(proof['checkpoint'], genesis, voters, proof['logSize']);
  must(
      equal(rootOf(proof['recordLeaf'], proof['recordIndex'], proof['logSize'], proof['inclusion']), root), 'inclusion',
      'the block does not match the root hash of the checkpoint');
  const record = readRecord(proof['recordLeaf'], 'record');
  must(
      equal(record['chainId'], genesis.chainId) && record['firstIndex'] + record['count'] === proof['recordIndex'],
      'record', 'the block belongs to another network or log position');
  const own = sets[Number(record['epoch']) - 1];
  must(
      own !== undefined && equal(record['validators'], digestOf(own)), 'record',
      'the block names another validator set');
  checkMap(proof, record['stateRoot']);
  const value = proof['value'] as Uint8Array;
  return {
    key: proof['key'],
    value: value.length > 0 ? value : undefined,
    stateRoot: record['stateRoot'],
    log: {size: proof['logSize'], root, epoch: sets.length, ends},
    blockEnd: proof['recordIndex'] + 1n,
    height: record['height'],
    time: Number(record['timeMs']),
    signers,
    needed: weakQuorum(voters.length),
    recoveries,
  };
}
