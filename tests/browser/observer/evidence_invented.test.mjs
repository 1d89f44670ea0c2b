// Tests the console's verifier on correctly signed files that no node would write, or that would take too long to make
// on a real ledger.
import assert from 'node:assert/strict';
import {test} from 'node:test';

import {computeChain, encode, inventedEvidence, verifyEvidence} from './evidence_files.mjs';

const numberOf = (serial) => `BW-${String(serial).padStart(7, '0')}`;

/// Returns the fields of a confirmed re-export that draws 1 carat from each of the certificates `sources`.
function certificate(serial, sources, origin = 'BW') {
  const draws = sources.map((source) => [12, [[1, numberOf(source)], [2, 100]]]);
  return [[1, numberOf(serial)], [2, 8], [3, 'BW'], [4, 'BW'], [6, 2], [7, origin], [8, 100], ...draws];
}
const verify = (certificates, onProgress) => verifyEvidence(inventedEvidence('invented', certificates), onProgress);

test('a record may have fields and states of a newer release', async () => {
  const [number, , ...rest] = certificate(1, []);
  const {chain} = await verify([[number, [2, 99], ...rest, [90, 'new'], [91, 7], [92, [[1, 1]]]]]);
  assert.deepEqual([chain.steps[0].state, chain.steps[0].weightCenticarats], ['99', 100]);
});

test('a re-export’s carats beyond its sources keep its own origin, and no source is scaled up', async () => {
  const heavier = certificate(1, [2], 'NA').map(([field, value]) => [field, field === 8 ? 125 : value]);
  const {chain, concerns} = await verify([heavier, certificate(2, [])]);
  assert.deepEqual(
      chain.shares.filter(({kind}) => kind === 'origin').map((one) => [one.name, one.centicarats]),
      [['BW', 100], ['NA', 25]]);
  assert.deepEqual(concerns.get(numberOf(1)), {
    concerns: [],
    unchecked: ['incidents', 'restrictions'],
    not_examined: ['notes', 'comparisons', 'indirect_restrictions']
  });
});

test('equal thirds add up, and the first name gets the remainder', async () => {
  const {chain} = await verify(
      [certificate(1, [2, 3, 4]), ...['ZA', 'AO', 'NA'].map((origin, at) => certificate(at + 2, [], origin))]);
  assert.deepEqual(
      chain.shares.filter(({kind}) => kind === 'origin').map((one) => [one.name, one.centicarats, one.basisPoints]),
      [['AO', 34, 3400], ['NA', 33, 3300], ['ZA', 33, 3300], ['BW', 0, 0]]);
});

test('a certificate that is its own source is rejected', async () => {
  const rejection = {kind: 'damaged', message: /its own source/};
  await assert.rejects(verify([certificate(1, [2]), certificate(2, [1])]), rejection);
  await assert.rejects(verify([certificate(1, [2]), certificate(2, [3]), certificate(3, [2])]), rejection);
});

test('records that would exhaust the browser are rejected', async () => {
  const withZone = (bytes) => verify([[...certificate(1, []), [37, 'Z'.repeat(bytes)]]]);
  assert.equal((await withZone(512)).chain.steps[0].zone.length, 512);
  await assert.rejects(withZone(2049), {kind: 'damaged', message: /more than 2048 bytes/});
  const links = certificate(1, []).concat(Array(200_001).fill(certificate(1, [2]).at(-1)));
  await assert.rejects(verify([links, certificate(2, [])]), {kind: 'damaged', message: /more than 200000 links/});

  const number = numberOf(1);
  const values = new Map([
    [`certificate/${number}`, encode([[1, number], [6, 1], [8, 100], [33, number]])],
    [`export-note/${number}`, Buffer.of()]
  ]);
  assert.throws(() => computeChain(number, values, false), {kind: 'damaged', message: /replaced twice/});
});

test('a chain of 20,000 generations is verified with pauses', async (context) => {
  const count = 20_000;
  const file = inventedEvidence(
      'invented', Array.from({length: count}, (_, at) => certificate(at, at + 1 < count ? [at + 1] : [])));
  let [reports, turns] = [0, 0];
  const timer = setInterval(() => ++turns);
  const before = process.cpuUsage();
  const {chain} = await verifyEvidence(file, () => ++reports).finally(() => clearInterval(timer));
  context.diagnostic(`${file.length} bytes took ${Math.round(process.cpuUsage(before).user / 1000)} ms of CPU time`);
  assert.equal(chain.steps.length, count);
  assert.equal(chain.steps.at(-1).shareCenticarats, 100);
  assert.ok(reports > 0 && turns > 0, `${reports} reports of progress, ${turns} turns of the event loop`);
});
