// Tests the console's ristretto255 encoder and value opener against the shared vectors, and against @noble/curves.
// Only CI installs that package (package.json); without it the comparisons with it are skipped.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';

import {importConsole} from './support/console_modules.mjs';

const {commitTo, encodeElement, openValue, revealPrices} = await importConsole(['proof/ristretto255', 'proof/value']);
const vectors = JSON.parse(readFileSync(new URL('../data/vectors/confidential.json', import.meta.url), 'utf8'));
const oracle = await import('./support/value_oracle.mjs').catch((error) => {
  if (process.env.KIMBERLITE_REQUIRE_AXE || error.code !== 'MODULE_NOT_FOUND') throw error;
});
const skip = oracle ? false : '@noble/curves is not in build/browser: CI installs it';

const scalarOf = (hex) => BigInt(`0x${Buffer.from(hex, 'hex').reverse().toString('hex')}`);
const opened = (lineCents) => ({cents: lineCents.reduce((sum, line) => sum + line), lineCents});
/// Returns 64 pseudorandom bytes, which are the same in every run.
const random = (...labels) => oracle.sha512(labels.join(' '));

test('each value of the vectors opens only if its lines and their sum are in range', () => {
  assert.equal(vectors.values[0].amounts, '182803b20ea57357');
  assert.equal(vectors.values[0].commitment, '6861cc050a857d0f2f1a904c14b9eef686b214d5f3b58d1ee73ec2ed763b317b');
  for (const value of vectors.values)
    assert.deepEqual(
        openValue(value, value.chain_id, value.seed), value.opens ? opened(value.lines.map(BigInt)) : undefined,
        value.name);
});

test('the generator H and each commitment of the vectors are reproduced', () => {
  assert.equal(commitTo(0n, 1n), vectors.blinding_base);
  const results = vectors.arithmetic.flatMap(({a, b, sum, difference}) => [a, b, sum, difference]);
  for (const {cents, blind, commitment} of [...vectors.commitments, ...results])
    assert.equal(commitTo(BigInt(cents), scalarOf(blind)), commitment);
});

test('a value does not open after any of its inputs changes', () => {
  const value = vectors.values[1];
  const {chain_id: chainId, seed, amounts, commitment} = value;
  const flip = (hex, index, bits = 1) =>
      Buffer.from(hex, 'hex').map((byte, at) => at === index ? byte ^ bits : byte).toString('hex');
  for (const other of [flip(seed, 31), seed.slice(2), `${seed}00`, '', 'x'.repeat(64)])
    assert.equal(openValue(value, chainId, other), undefined, other);
  assert.equal(openValue(value, flip(chainId, 0), seed), undefined);
  const changes = [
    {number: 'AM-0002302'}, {amounts: flip(amounts, 8)}, {amounts: amounts.slice(0, 32)}, {amounts: `${amounts}00`},
    {amounts: amounts.repeat(3)}, {amounts: ''}, {amounts: undefined}, {commitment: flip(commitment, 31, 0x80)},
    {commitment: undefined}, ...vectors.points.map(({bytes}) => ({commitment: bytes}))
  ];
  for (const change of changes)
    assert.equal(openValue({...value, ...change}, chainId, seed), undefined, JSON.stringify(change));
});

test('revealed prices are exact, and need one amount per goods line', () => {
  const event = {hs: [{hs: '710210'}, {hs: '710231'}]};
  assert.deepEqual(
      revealPrices(event, opened([9_999_999_999_999_998n, 1n])),
      {usd: '99999999999999.99', hs: [{hs: '710210', usd: '99999999999999.98'}, {hs: '710231', usd: '0.01'}]});
  assert.deepEqual(event, {hs: [{hs: '710210'}, {hs: '710231'}]});
  assert.equal(revealPrices(event, opened([5n])), undefined);
  assert.deepEqual(revealPrices({parcels: 1}, opened([5n, 7n])), {parcels: 1, usd: '0.12'});
});

test('the vectors are what @noble/curves computes', {skip}, () => {
  assert.deepEqual(vectors, oracle.vectors());
});

test('every representative of an element has the encoding that @noble/curves gives', {skip}, () => {
  const {RistrettoPoint, EdwardsPoint, numberOf, order} = oracle;
  const {Fp} = EdwardsPoint;
  const i = Fp.sqrt(Fp.neg(1n));
  const torsion =
      [[0n, 1n], [0n, Fp.neg(1n)], [i, 0n], [Fp.neg(i), 0n]].map(([x, y]) => EdwardsPoint.fromAffine({x, y}));
  const randomScalars = Array.from({length: 60}, (_, index) => numberOf(random('scalar', index)) % order);
  for (const scalar of [0n, 1n, 2n, 3n, order - 1n, ...randomScalars]) {
    const expected = RistrettoPoint.BASE.multiplyUnsafe(scalar).toHex();
    for (const [index, shift] of torsion.entries()) {
      const {x, y} = EdwardsPoint.BASE.multiplyUnsafe(scalar).add(shift).toAffine();
      const z = Fp.create(numberOf(random('z', scalar, index)));
      const point = {x: Fp.mul(x, z), y: Fp.mul(y, z), z, t: Fp.mul(x * y, z)};
      assert.equal(Buffer.from(encodeElement(point)).toString('hex'), expected, `${scalar} ${index}`);
    }
  }
});

test('random values that @noble/curves encrypts open', {skip}, () => {
  for (let round = 0; round < 60; ++round) {
    const [seed, chainId] = ['seed', 'chain'].map((label) => random(label, round).toString('hex', 0, 32));
    const lineMax = 10n ** BigInt(1 + round % 15);
    const lines = Array.from({length: 1 + round % 8}, (_, line) => 1n + oracle.numberOf(random(round, line)) % lineMax);
    const value = oracle.encrypt(seed, chainId, `BW-${1_000_000 + round}`, lines);
    assert.deepEqual(openValue(value, chainId, seed), opened(lines), `round ${round}`);
  }
});
