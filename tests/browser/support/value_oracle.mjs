// Computes confidential values with @noble/curves and Node's SHA-512, and with no code of this project. The following
// command rewrites the shared test vectors:
//
//   node tests/browser/support/value_oracle.mjs > tests/data/vectors/confidential.json
import {createHash} from 'node:crypto';
import {createRequire} from 'node:module';
import {fileURLToPath} from 'node:url';

const require = createRequire(new URL('../../../build/browser/', import.meta.url));
const {ed25519, ristretto255, ristretto255_hasher: hasher} = require('@noble/curves/ed25519.js');
export const EdwardsPoint = ed25519.Point;
export const RistrettoPoint = ristretto255.Point;

export const order = EdwardsPoint.Fn.ORDER;
const fieldSize = EdwardsPoint.Fp.ORDER;
export const valueMaxCents = 10n ** 16n - 1n;

export const sha512 = (...parts) =>
    createHash('sha512').update(Buffer.concat(parts.map((part) => Buffer.from(part)))).digest();
export const numberOf = (bytes) => BigInt(`0x${Buffer.from(bytes).reverse().toString('hex')}`);
const hexOf = (number, size = 32) =>
    Buffer.from(number.toString(16).padStart(2 * size, '0'), 'hex').reverse().toString('hex');
const reduce = (scalar) => (scalar % order + order) % order;

const blindingBase = hasher.deriveToCurve(sha512('kimberlite/v1/value-base\n'));

export function commit(cents, blind) {
  return RistrettoPoint.BASE.multiplyUnsafe(reduce(cents)).add(blindingBase.multiplyUnsafe(reduce(blind)));
}

/// Encrypts the lines, which are in cents, without checking their range. The seed and the chain id are hexadecimal.
export function encrypt(seed, chainId, number, lines) {
  const secret = (purpose) => sha512(`kimberlite/v1/value-${purpose}\n`, Buffer.from(seed + chainId, 'hex'), number);
  const blind = reduce(numberOf(secret('blind')));
  const pad = secret('pad');
  const plain = Buffer.from(lines.map((line) => hexOf(BigInt.asUintN(64, line), 8)).join(''), 'hex');
  return {
    number,
    blind: hexOf(blind),
    amounts: plain.map((byte, index) => byte ^ pad[index]).toString('hex'),
    commitment: commit(lines.reduce((sum, line) => sum + line), blind).toHex()
  };
}

function isPoint(bytes) {
  try {
    RistrettoPoint.fromHex(bytes);
    return true;
  } catch {
    return false;
  }
}

function valueVectors() {
  return [
    ['one line', [2_052_427n], true],
    ['three lines', [800_000n, 1_000_001n, 7_000_099n], true],
    ['eight lines', [1n, 2n, 3n, 4n, 5n, 6n, 7n, 8n], true],
    ['the smallest value', [1n], true],
    ['the largest value', [valueMaxCents], true],
    ['the largest sum', [valueMaxCents - 1n, 1n], true],
    ['a line above the maximum', [valueMaxCents + 1n], false],
    ['a sum above the maximum', [valueMaxCents, 1n], false],
    ['a zero value', [0n], false],
    ['a zero line', [500n, 0n], false],
    ['a negative value', [-1n], false],
    ['a negative line with a positive sum', [500n, -100n], false],
  ].map(([name, lines, opens], index) => {
    const [seed, chainId] = [hexOf(BigInt(index + 1), 1).repeat(32), '02'.repeat(32)];
    return {
      name,
      seed,
      chain_id: chainId,
      lines: lines.map(String),
      ...encrypt(seed, chainId, 'AM-0002301', lines),
      opens
    };
  });
}

/// Returns the content of tests/data/vectors/confidential.json.
export function vectors() {
  const [first, second] = ['first', 'second'].map((tag) => reduce(numberOf(sha512(tag))));
  const opening = (cents, blind, point = commit(cents, blind)) =>
      ({cents: String(cents), blind: hexOf(reduce(blind)), commitment: point.toHex()});
  const base = numberOf(RistrettoPoint.BASE.toBytes());
  return {
    about:
        'Computed with @noble/curves by tests/browser/support/value_oracle.mjs. Bytes are hexadecimal, and scalars are ' +
        'little-endian. Amounts are in cents.',
    blinding_base: blindingBase.toHex(),
    values: valueVectors(),
    commitments: [
      ['zero amount and zero blinding factor (the identity)', 0n, 0n],
      ['zero amount', 0n, first],
      ['zero blinding factor', 2_052_427n, 0n],
      ['the largest blinding factor', 1n, order - 1n],
      ['a negative amount', -2_052_427n, first],
      ['the most negative amount', -(2n ** 63n), second],
    ].map(([name, cents, blind]) => ({name, ...opening(cents, blind)})),
    blinds: [
      ['zero', 0n],
      ['the group order - 1', order - 1n],
      ['the group order', order],
      ['the group order + 1', order + 1n],
      ['all bits set', 2n ** 256n - 1n],
    ].map(([name, scalar]) => ({name, bytes: hexOf(scalar), valid: scalar < order})),
    points: [
      ['the identity', 0n],
      ['the base point', base],
      ['the identity with bit 255 set', 2n ** 255n],
      ['the base point with bit 255 set', base + 2n ** 255n],
      ['a non-canonical field element (p)', fieldSize],
      ['a non-canonical field element that is even (p + 3)', fieldSize + 3n],
      ['a negative field element', fieldSize - base],
      ['a field element that encodes no point', 2n],
    ].map(([name, number]) => ({name, bytes: hexOf(number), valid: isPoint(hexOf(number))})),
    arithmetic: [
      ['two values', [2_052_427n, first], [8_800_100n, second]],
      ['a value and itself', [2_052_427n, first], [2_052_427n, first]],
      ['the identity and a value', [0n, 0n], [1n, second]],
      ['blinding factors whose sum wraps around', [7n, order - 1n], [5n, 2n]],
    ].map(([name, a, b]) => ({
            name,
            a: opening(...a),
            b: opening(...b),
            sum: opening(a[0] + b[0], a[1] + b[1], commit(...a).add(commit(...b))),
            difference: opening(a[0] - b[0], a[1] - b[1], commit(...a).subtract(commit(...b)))
          }))
  };
}

if (process.argv[1] === fileURLToPath(import.meta.url)) console.log(JSON.stringify(vectors(), undefined, 2));
