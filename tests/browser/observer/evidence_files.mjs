// Loads the console's verifier of evidence files as a module, and takes such files apart and builds them. The protobuf
// code here is separate from the console's, so that it can write what the console must reject.
import {createHash, generateKeyPairSync, sign} from 'node:crypto';

import {importConsole, rememberSignatures} from '../support/console_modules.mjs';

export const {caveatOfState, computeChain, readGenesis, verifyEvidence, verifySingleProof} = await importConsole(
    ['proof/evidence', 'proof/proof', 'proof/single_proof'], `${rememberSignatures} export {computeChain};`);

export function varint(value) {
  const bytes = [];
  for (; value > 127; value = Math.floor(value / 128)) bytes.push(value % 128 | 128);
  return Buffer.from([...bytes, value]);
}

/// Encodes a list of [field number, value], where a value is a number, a text, bytes or another such list.
export function encode(fields) {
  return Buffer.concat(fields.flatMap(([field, value]) => {
    if (typeof value === 'number') return [varint(field * 8), varint(value)];
    const bytes = Array.isArray(value) ? encode(value) : Buffer.from(value);
    return [varint(field * 8 + 2), varint(bytes.length), bytes];
  }));
}

/// Returns a message's fields as a list of [field number, number or bytes]. The bytes share the memory of `bytes`.
export function decode(bytes) {
  const fields = [];
  let at = 0;
  const number = () => {
    let value = 0;
    for (let unit = 1, more = true; more; unit *= 128) {
      more = bytes[at] > 127;
      value += bytes[at++] % 128 * unit;
    }
    return value;
  };
  while (at < bytes.length) {
    const [tag, value] = [number(), number()];
    fields.push([tag >> 3, tag % 8 === 0 ? value : bytes.subarray(at, at += value)]);
  }
  return fields;
}

export const fieldOf = (bytes, wanted) => decode(bytes).find(([field]) => field === wanted)?.[1];

/// Returns the file's records, the certificate first. `key` and `value` share the file's memory, and `value` is
/// undefined in a proof of absence. `bytes` is the whole ProvenRecord, which the certificate does not have.
export function recordsOf(file) {
  const records = decode(file).filter(([field]) => field === 4);
  const proof = fieldOf(file, 3);
  return [
    {key: fieldOf(proof, 2), value: fieldOf(proof, 3)},
    ...records.map(([, bytes]) => ({key: fieldOf(bytes, 1), value: fieldOf(bytes, 2), bytes}))
  ].map((record) => ({...record, name: String(record.key)}));
}

/// Returns the file with other records, which are given as encoded ProvenRecord messages.
export function withRecords(file, records, {omitsReexports = false} = {}) {
  return encode([
    ...decode(file).filter(([field]) => field < 4), ...records.map((bytes) => [4, bytes]),
    ...omitsReexports ? [[5, 1]] : []
  ]);
}

/// Returns the related records in the proof of the file's certificate, as encoded ProvenRecord messages.
export const relatedOf = (file) => decode(fieldOf(file, 3)).filter(([field]) => field === 11).map(([, bytes]) => bytes);

/// Returns the file with other related records.
export function withRelated(file, related) {
  const proof = [...decode(fieldOf(file, 3)).filter(([field]) => field !== 11), ...related.map((bytes) => [11, bytes])];
  return encode(decode(file).map(([field, value]) => [field, field === 3 ? proof : value]));
}

/// Returns the file with the label of the format 1 or 2.
export const labelled = (file, format) =>
    encode([[1, `kimberlite/custody-evidence/${format}`], ...decode(file).slice(1)]);

/// Returns a copy of the file in which the bits `mask` of one byte are inverted. `part` must share the file's memory.
export function withChangedByte(file, part, at, mask = 1) {
  const changed = Buffer.from(file);
  changed[part.byteOffset - file.byteOffset + at] ^= mask;
  return changed;
}

const sha256 = (...parts) => parts.reduce((hash, part) => hash.update(part), createHash('sha256')).digest();
const tagged = (tag, ...parts) => sha256(`kimberlite/v1/${tag}\n`, ...parts);

/// Returns the root of a sparse Merkle map, and gives each leaf its `siblings`.
function mapRoot(leaves, depth = 0) {
  if (leaves.length === 0) return Buffer.alloc(32);
  if (leaves.length === 1) return tagged('map-leaf', leaves[0].path, sha256(leaves[0].value));
  const sides = [0, 1].map((bit) => leaves.filter(({path}) => (path[depth >> 3] >> (7 - depth % 8)) % 2 === bit));
  const roots = sides.map((side) => mapRoot(side, depth + 1));
  sides.forEach((side, bit) => side.forEach(({siblings}) => siblings.unshift([1, roots[1 - bit]])));
  return tagged('map-node', ...roots);
}

/// Returns the file that a forger could make: it has invented certificates, correctly signed by an invented network
/// of one validator. Each certificate is a list of fields that starts with its number. The first one is the subject.
export function inventedEvidence(networkName, certificates) {
  const {publicKey, privateKey} = generateKeyPairSync('ed25519');
  const nodeKey = publicKey.export({type: 'spki', format: 'der'}).subarray(-32);
  const genesis = JSON.stringify({
    network_name: networkName,
    participants: [{code: 'BW', name: 'Botswana', node_key: nodeKey.toString('base64')}]
  });
  const leaves = certificates.map((fields) => `certificate/${fields[0][1]}`)
                     .map((key, at) => ({key, path: sha256(key), value: encode(certificates[at]), siblings: []}));
  const chainId = tagged('genesis', genesis);
  const validators = tagged('validators', Buffer.of(0, 0, 0, 2), 'BW', nodeKey);
  const block = encode([[
    2,
    [
      [1, chainId], [2, 1], [3, 1], [4, 1], [5, chainId], [6, Date.UTC(2007, 0)], [7, 'BW'], [10, sha256('')],
      [11, mapRoot(leaves)], [12, validators]
    ]
  ]]);
  const note = `${networkName}\n1\n${sha256(Buffer.of(0), block).toString('base64')}\n`;
  const signature = Buffer.concat(
      [sha256(`${networkName}\n\x01`, nodeKey).subarray(0, 4), sign(null, Buffer.from(note), privateKey)]);
  const checkpoint = `${note}\n— ${networkName} ${signature.toString('base64')}\n`;
  const [subject, ...others] = leaves;
  others.sort((one, other) => one.key < other.key ? -1 : 1);
  return encode([
    [1, 'kimberlite/custody-evidence/1'], [2, genesis],
    [3, [[1, 1], [2, subject.key], [3, subject.value], [4, subject.siblings], [5, block], [7, 1], [9, checkpoint]]],
    ...others.map(({key, value, siblings}) => [4, [[1, key], [2, value], [3, siblings]]])
  ]);
}
