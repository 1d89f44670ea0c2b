// Tests the console's comparison of checkpoints against Merkle trees that are computed here from RFC 6962. It does not
// cover signatures or real nodes, which evidence_comparison.test.mjs does.
import assert from 'node:assert/strict';
import {createHash} from 'node:crypto';
import {test} from 'node:test';

import {importConsole} from '../support/console_modules.mjs';

const {isPrefix, relationTo} = await importConsole(['proof/log_comparison']);
const sha256 = (...parts) =>
    createHash('sha256').update(Buffer.concat(parts.map((part) => Buffer.from(part)))).digest();

/// The leaves repeat with this prime period, so that a huge tree has few distinct subtrees.
const period = 263;
const hashes = new Map();
function hashOf(begin, size) {
  const id = `${begin % period} ${size}`;
  if (!hashes.has(id)) {
    let left = 1;
    while (2 * left < size) left *= 2;
    hashes.set(id, size === 1 ? sha256([0], id) : sha256([1], hashOf(begin, left), hashOf(begin + left, size - left)));
  }
  return hashes.get(id);
}
const checkpoint = (size) => ({size: BigInt(size), root: hashOf(0, size)});
const forked = (size) => ({size: BigInt(size), root: hashOf(1, size)});

/// Serves exactly the tiles that a log of this size has, and notes their paths in `read`.
const tilesOf = (size, read = []) => async (path) => {
  read.push(path);
  const [, level, digits, width = 256] = /^tile\/(\d)\/((?!x000)(?:x\d{3}\/)*\d{3})(?:\.p\/(\d+))?$/.exec(path);
  const [leaves, first] = [256 ** level, 256 * digits.replace(/\D/g, '')];
  assert.equal(Number(width), Math.min(256, Math.floor(size / leaves) - first), path);
  return Buffer.concat(Array.from({length: width}, (_, at) => hashOf((first + at) * leaves, leaves)));
};

test('a prefix is told from a fork on both sides of tile boundaries', async () => {
  const sizes = [1, 255, 256, 257, 512, 513, 65_535, 65_536, 65_537, 256_001, 2 ** 24, 2 ** 32 + 1];
  for (const longer of sizes) {
    for (const shorter of sizes) {
      const [read, label] = [[], `${shorter} of ${longer}`];
      assert.equal(
          await isPrefix(checkpoint(shorter), checkpoint(longer), tilesOf(longer, read)), shorter <= longer, label);
      assert.equal(await isPrefix(forked(shorter), checkpoint(longer), tilesOf(longer)), false, label);
      assert.ok(read.length <= 2 * (1 + Math.floor(Math.log2(longer) / 8)), label);
    }
  }
});

test('a damaged tile is neither a match nor a fork', async () => {
  const [read, size] = [[], 70_000];
  await isPrefix(checkpoint(300), checkpoint(size), tilesOf(size, read));
  assert.equal(read.length, 4);
  for (const damaged of read) {
    for (const damage of [(tile) => tile.fill(0, 0, 4), (tile) => tile.subarray(0, -1)]) {
      const tiles = async (path) => path === damaged ? damage(await tilesOf(size)(path)) : tilesOf(size)(path);
      for (const file of [checkpoint(300), forked(300)]) await assert.rejects(isPrefix(file, checkpoint(size), tiles));
    }
  }
});

test('the epoch links decide whose keys were retired', async () => {
  const signed = (size, ...ends) => ({
    ...checkpoint(size),
    epoch: 1 + ends.filter((end) => end < size).length,
    ends: ends.map((end) => ({size: BigInt(end), block: hashOf(end, 1)}))
  });
  const relation = (file, tiles = tilesOf(20)) => relationTo(signed(20, 10), file, tiles);
  assert.equal(await relation(signed(10)), 'in_log');
  assert.equal(await relation(signed(11)), 'retired_keys');
  assert.equal(await relation(signed(11), () => Promise.reject(new Error('silent'))), 'retired_keys');
  assert.equal(await relation(signed(30)), 'retired_keys');
  assert.equal(await relation(signed(30, 10, 20)), 'log_behind');
  assert.equal(await relation(signed(30, 5, 6)), 'fork');
  await assert.rejects(relation(signed(30, 10, 15)), /retired validators signed the log/);
});
