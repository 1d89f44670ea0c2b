// Builds a seeded random web of re-exports with allocations, write-offs and added stock. The tables and both verifiers
// must agree with an oracle that walks every path on its own. SEED selects another web.
import assert from 'node:assert/strict';
import {spawnSync} from 'node:child_process';
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {importConsole} from '../support/console_modules.mjs';
import {request, startNetwork} from '../support/network.mjs';
import * as office from '../support/office.mjs';

import {encode, inventedEvidence, labelled, verifyEvidence, withRelated} from './evidence_files.mjs';

globalThis.navigator ??= {
  languages: ['en']
};
const {isSameChain, loadChain, requiredFormat} =
    await importConsole(['custody/comparison', 'custody/load_chain', 'proof/evidence_format']);
const {home, nodes: {EC: node}} = await startNetwork({
  template: 'tests/data/concerns/network.toml',
  change: (toml) => toml.replace('"members"', '"public"'),
});
const [mined, excepted, added, hub, mixed] = ['BW-0000001', 'ZA-0000001', 'ADDED-EC', 'EC-0000002', 'IN-0000001'];
const path = join(home, 'file');
/// The oracle's certificates and lots by name, with weights in centicarats.
const model = new Map();
let seed = Number(process.env.SEED ?? 1);
let browser;
after(() => browser?.close());

const below = (limit) => (seed = seed * 48_271 % 2_147_483_647) % limit;
const sum = (numbers) => numbers.reduce((total, one) => total + one, 0);
const ct = (centicarats) => (centicarats / 100).toFixed(2);
const goods = (weight) => ({carats: ct(weight), usd: '90.00', hs: [{hs: '710231', carats: ct(weight), usd: '90.00'}]});
const draws = (sources) => Object.entries(sources).map(([number, weight]) => ({number, carats: ct(weight)}));
const send = (party, action, fields) => office.send(party, {action, ...fields});
const query = (table, {number}) => office.rowsAt(node, `${table}?number=${number}`);
const enter = (name, facts) => model.set(name, {name, sources: {}, writtenOff: 0, ...facts});
const drawnFrom = ({name}) => sum([...model.values()].map(({sources}) => sources[name] ?? 0));
const leftOf = (record) => record.weight - drawnFrom(record) - record.writtenOff;

function deliver(number, importer, receipt = {}) {
  send(number.slice(0, 2), 'cert.ship', {number});
  send(importer, 'receipt.confirm', {number, ...receipt});
}

/// Issues a re-export, and returns its facts. It is allocated if it has a list of `further` origins.
function reexport(number, holder, sources, further) {
  const weight = sum(Object.values(sources));
  const inherited = Object.keys(sources).flatMap((name) => model.get(name).origins);
  const stated = {origins: [...new Set([...inherited, ...further ?? []])].sort(), allocated: further !== undefined};
  office.issue(number, holder, {...goods(weight), basis: 'reexport', origin: '', sources: draws(sources), ...stated});
  return {holder, weight, sources, ...stated};
}

function deliverReexport(number, holder, sources, further) {
  enter(number, reexport(number, holder, sources, further));
  deliver(number, holder);
}

function writeOff(name, weight) {
  const record = model.get(name);
  const id = `${record.holder}-${name}-${weight}`;
  send(record.holder, 'stock.write_off', {id, kind: 'polished', carats: ct(weight), sources: draws({[name]: weight})});
  record.writtenOff += weight;
  return id;
}

async function evidenceOf(number) {
  await query('trace', {number});  // waits for the tables, which can lag on a busy machine
  const summary = JSON.parse(office.kimberlite('--json', 'prove', '--custody', number, '--out', path));
  return {summary, file: readFileSync(path)};
}

/// Asserts that both verifiers accept the file under this label, and not under the other.
async function assertFormat(file, format) {
  assert.ok(file.equals(labelled(file, format)), `the format is not ${format}`);
  await verifyEvidence(file);
  await assert.rejects(verifyEvidence(labelled(file, 3 - format)), /need the format/);
  for (const label of [1, 2]) {
    writeFileSync(path, labelled(file, label));
    assert.equal(spawnSync(process.env.KIMBERLITE, ['--home', home, 'verify', path]).status, label === format ? 0 : 4);
  }
}

test('a write-off needs the second format for as long as it stands', async () => {
  send('BW', 'licence.grant', {id: 'BW-L-1', kind: 'mine', area: 'BW-ORAPA', holder: 'M', until_date: '2027-12-31'});
  send('BW', 'production.note', {id: 'BW-P-1', licence: 'BW-L-1', carats: '900.00', mined_date: '2027-01-04'});
  office.issue(mined, 'EC', goods(90_000));
  send('BW', 'export.note', {number: mined, sources: [{note: 'BW-P-1', carats: '900.00'}]});
  deliver(mined, 'EC');
  enter(mined, {holder: 'EC', weight: 90_000, origins: ['BW']});
  const id = writeOff(mined, 90_000);
  await assertFormat((await evidenceOf(mined)).file, 2);
  send('EC', 'correct.write_off', {id, cause: 'Wrong lot'});
  model.get(mined).writtenOff = 0;
  await assertFormat((await evidenceOf(mined)).file, 1);
});

test('so do a ban’s new fields and the minimum tolerance, unless the related records are removed', async () => {
  const small = 'GH-0000001';
  office.issue(small, 'EC', goods(20));
  send('GH', 'cert.ship', {number: small});
  send('EC', 'receipt.acknowledge', {number: small, carats: '0.21', seals_intact: true});
  send('EC', 'ban.impose', {origin: 'ZA', instrument: 'Example Act', allows_exceptions: true});
  office.issue(excepted, 'EC', goods(10_000));
  for (const number of [small, excepted]) {
    const {file} = await evidenceOf(number);
    await assertFormat(file, 2);
    await assertFormat(labelled(withRelated(file, []), 1), 1);
  }
});

test('the console’s list of the fields that need a later format follows the schema', async () => {
  const {records, messages} = JSON.parse((await request(node, '/v1/schema')).body);
  // Returns a message for each field, in which only that field is set.
  const samples = (message, outerFormat) => messages[message].flatMap(({name, number, kind, since, message}) => {
    const isNew = name === 'pending' && message.endsWith('PendingCorrection') ||
        since > 4 && !['proposals', 'granted_ms'].includes(name);
    const format = Math.max(outerFormat, since > 5 ? 3 : isNew ? 2 : 1);
    if (kind !== 'message') return [{name, format, fields: [[number, ['text', 'bytes'].includes(kind) ? 'X' : 1]]}];
    return samples(message, format).map((inner) => ({...inner, fields: [[number, inner.fields]]}));
  });
  for (const {prefix, message} of records)
    for (const {name, format, fields} of samples(message, prefix === 'write-off/' ? 2 : 1))
      assert.equal(requiredFormat(new Map([[prefix, encode(fields)]])), format, `${prefix} ${name}`);
});

test('the console rejects signed write-offs that do not fit the received weight', async () => {
  const forged = (writtenOff) => labelled(
      inventedEvidence(
          'invented',
          [
            [[1, 'IN-0000001'], [2, 2], [8, 30], [12, [[1, 'BW-0000001'], [2, 30]]]],
            [[1, 'BW-0000001'], [2, 9], [8, 100], [25, 90], [28, 30], [71, writtenOff]],
          ]),
      2);
  assert.equal((await verifyEvidence(forged(60))).chain.steps[1].balance.leftCenticarats, 0);
  await assert.rejects(verifyEvidence(forged(61)), /written-off carats of BW-0000001/);
});

function buildHub() {
  deliver(excepted, 'EC', {ban_exception: 'Stock from <b>before</b> the ban'});
  enter(excepted, {holder: 'EC', weight: 10_000, origins: ['ZA']});
  send('EC', 'ban.lift', {origin: 'ZA'});
  const lot = {lot: added, holder: 'EC', carats: '200.00', origins: ['NA'], cause: 'Arrived early', motion: 'MO-1'};
  send('EC', 'motion.open', {id: 'MO-1', closes: '2027-01-06T00:00:00Z', event: {action: 'stock.add', ...lot}});
  send('BW', 'motion.support', {id: 'MO-1'});
  send('CLOCK', 'clock.advance', {to: '2027-01-07T00:00:00Z'});
  send('EC', 'motion.close', {id: 'MO-1', result: 'adopted'});
  send('EC', 'stock.add', lot);
  enter(added, {holder: 'EC', weight: 20_000, origins: ['NA']});
  enter(hub, reexport('EC-0000001', 'IN', {[mined]: 20_000, [excepted]: 4_000}, ['RU']));
  send('EC', 'cert.ship', {number: 'EC-0000001'});
  send('EC', 'cert.lost', {number: 'EC-0000001'});
  send('EC', 'cert.replace', {number: hub, replaces: 'EC-0000001'});
  send('IN', 'receipt.confirm', {number: hub});
  deliverReexport('EC-0000003', 'IN', {[mined]: 12_000, [added]: 6_000});
  deliverReexport(mixed, 'EC', {[hub]: 12_000, 'EC-0000003': 9_000});
  deliverReexport('EC-0000004', 'IN', {[mixed]: 7_000}, []);
  writeOff(mixed, 5_000);
  writeOff(added, 2_500);
}

test('the page, the standalone verifier and the commands state each fact', async () => {
  buildHub();
  await evidenceOf(mixed);
  browser = await Browser.open();
  const textOf = (selector) => browser.run(`return document.querySelector('${selector}').innerText`);
  await browser.go(`http://${node}/certificate/${mixed}`);
  await browser.see('Allocated, not tracked: 120.00');
  await browser.go(`http://${node}/custody/${mixed}`);
  await browser.see('Signatures verified in this browser');
  assert.equal(await textOf('main [role=alert]'), '');
  assert.match(await textOf('#reach'), /a mine\s+28\.57%[^]*only\s+14\.29%[^]*Allocated, not tracked\s+57\.14%/);
  const bands = await browser.run('return [...document.querySelectorAll(".flow .allocated")].map((b) => b.dataset.to)');
  assert.deepEqual(bands.sort(), [mined, hub, hub, 'EC-0000004'].map((name) => `certificate/${name}`));
  const page = await textOf('main');
  writeFileSync(`${path}.html`, (await request(node, '/verifier.html')).body);
  await browser.go(`file://${path}.html`);
  await browser.chooseFile('#evidence-file', path);
  await browser.see('Shares by origin');
  const commands = [office.kimberlite('trace', mixed), office.kimberlite('verify', path)];
  for (const text of [page, await textOf('main'), ...commands]) {
    assert.match(text, /70\.00\D+50\.00\D+90\.00/);
    assert.match(text, /60\.00\D+25\.00\D+115\.00/);
    assert.match(text, /added by motion \W?MO-1\W? on .*2027.*Arrived early/i);
    assert.match(text, /despite a ban\W+Stock from <b>before<\/b> the ban/);
    assert.match(text, /(RU or ZA \(120\.00 ct|Russia.*)\s+allocated, not tracked/i);
  }
  for (const text of commands) {
    assert.doesNotMatch(text, /opening stock/);
    assert.match(text, /BW-P-1.*allocated, not tracked/);
  }
  assert.match(office.kimberlite('show', `lot/${added}`), /declared stock, added by motion MO-1 on 2027-01-07/);
  assert.match(office.kimberlite('show', hub), /allocated, not tracked/);
});

/// Follows every path back to its first allocation or entry, and returns that record with the carats of the path.
function pathEnds(record, weight = record.weight) {
  const sources = Object.entries(record.sources);
  if (record.allocated || sources.length === 0) return [{...record, weight}];
  return sources.flatMap(([name, drawn]) => pathEnds(model.get(name), weight * drawn / record.weight));
}

/// Returns "FAR NEAR" for each link in one direction that is an allocation or follows one.
function allocatedLinks(near, isForward, hasCrossed = false) {
  return [...model.values()].flatMap((far) => {
    const [drawer, source] = isForward ? [far, near] : [near, far];
    if (!drawer.sources[source.name]) return [];
    const crosses = hasCrossed || drawer.allocated;
    return [...crosses ? [`${far.name} ${near.name}`] : [], ...allocatedLinks(far, isForward, crosses)];
  });
}

function assertShares(shares, record) {
  const groupsOf = ({name, allocated, origins}) => ({
    origin: origins.join(' or '),
    voucher: allocated ? 'allocated' : {[added]: 'added_stock'}[name] ?? 'exporter',
    zone: name === mined ? 'BW-ORAPA' : 'unknown',
    reach: allocated ? 'allocated' : {[mined]: 'mine'}[name] ?? 'country',
  });
  assert.equal(sum(shares.map(({centicarats}) => centicarats)), 4 * record.weight);
  for (const {kind, name, centicarats, allocatedCenticarats} of shares) {
    const ends = pathEnds(record).filter((end) => groupsOf(end)[kind] === name);
    const isRounded = (figure, parts) => Math.abs(figure - sum(parts.map(({weight}) => weight))) < 1;
    assert.ok(ends.length > 0 && isRounded(centicarats, ends), `${record.name}: ${kind} ${name}`);
    assert.ok(isRounded(allocatedCenticarats, ends.filter(({allocated}) => allocated)), `${record.name}: ${name}`);
  }
}

test('the tables and both verifiers agree with the oracle', async () => {
  for (let at = 10; at < (process.env.KIMBERLITE_FULL ? 24 : 14); ++at) {
    const [exporter, importer] = at % 2 ? ['IN', 'EC'] : ['EC', 'IN'];
    const held = [...model.values()].filter((one) => one.holder === exporter && leftOf(one) > 9);
    const taken = [0, 1, 2].map(() => held[below(held.length)]);
    const sources = Object.fromEntries(taken.map((one) => [one.name, 1 + below(leftOf(one) >> 1)]));
    deliverReexport(`${exporter}-00000${at}`, importer, sources, [[], ['LS']][below(5)]);
    if (!taken[0].writtenOff) writeOff(taken[0].name, 1 + below(leftOf(taken[0]) >> 1));
  }
  const withoutNulls = (rows) => rows.map((row) => Object.entries(row).filter(([, cell]) => cell !== null));
  for (const [number, record] of [...model, ['EC-0000001', model.get(hub)]].filter(([name]) => name !== added)) {
    const {summary, file} = await evidenceOf(number);
    const {chain} = await verifyEvidence(file);
    assert.ok(isSameChain(await loadChain({query}, number), chain, false), number);
    for (const [name, table] of [['shares', 'shares'], ['links', 'custody_links']])
      assert.deepEqual(withoutNulls(summary[name]), withoutNulls(await query(table, {number})));
    assertShares(chain.shares, record);

    const expected = [...allocatedLinks(record, false), ...allocatedLinks(record, true)];
    const [links, steps] = [summary.links.filter((row) => model.has(row.record)), await query('trace', {number})];
    const marked = (rows, nameOf) => new Set(rows.filter(({allocated}) => allocated).map(nameOf));
    assert.deepEqual(marked(links, (row) => `${row.record} ${row.linked_record}`), new Set(expected));
    assert.deepEqual(marked(steps, (row) => row.number), new Set(expected.map((link) => link.split(' ')[0])));
    for (const row of [...links, ...steps]) {
      const one = model.get(row.record ?? row.number);
      assert.equal(row.written_off_centicarats ?? 0, one?.writtenOff ?? 0);
      const balance = [row.reexported_centicarats ?? row.drawn_since_centicarats, row.left_centicarats];
      if (one?.writtenOff) assert.deepEqual(balance, [drawnFrom(one), leftOf(one)]);
    }
  }
});

test('a correction that declares allocated sources to be tracked is listed as such', async () => {
  const number = 'EC-0000099';
  reexport(number, 'IN', {[mined]: 1}, []);
  send('EC', 'correct.certificate', {number, allocated: false, cause: 'The trader named the import'});
  const {chain} = await verifyEvidence((await evidenceOf(number)).file);
  assert.deepEqual(chain.corrections.map(({before, after}) => [before.allocated, after.allocated]), [[true, false]]);
  assert.ok(isSameChain(await loadChain({query}, number), chain, false));
  for (const text of [office.kimberlite('trace', number), office.kimberlite('verify', path)])
    assert.match(text, /sources no longer marked as allocated/);
});
