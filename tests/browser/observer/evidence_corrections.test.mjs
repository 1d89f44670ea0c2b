// Makes seeded random corrections in one web of trade. The node's tables and concerns, "kimberlite verify" and the
// console's verifier must then agree about every chain. SEED selects another history.
import assert from 'node:assert/strict';
import {spawnSync} from 'node:child_process';
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {importConsole} from '../support/console_modules.mjs';
import {request, startNetwork} from '../support/network.mjs';
import * as office from '../support/office.mjs';

import {labelled, recordsOf, verifyEvidence, withRecords} from './evidence_files.mjs';

const {checkProof, decodeRecord, readGenesis} = await importConsole(['proof/proof', 'proof/decode']);
const {home, nodes: {EC: node}} = await startNetwork({
  template: 'tests/data/concerns/network.toml',
  change: (toml) => toml.replace('"members"', '"public"'),
});
const [mined, spare, recorded] = ['BW-0000001', 'BW-0000002', 'AO-0000001-EC'];
const [first, second, last] = ['EC-0000001', 'IN-0000001', 'EC-0000002'];
const numbers = [mined, spare, recorded, first, second, last];
const path = join(home, 'file');
let seed = Number(process.env.SEED ?? 1);
let browser;

const below = (limit) => (seed = seed * 48_271 % 2_147_483_647) % limit;
const pick = (...choices) => choices[below(choices.length)];
const shuffled = (list) => list.map((one) => [below(1000), one]).sort(([a], [b]) => a - b).map(([, one]) => one);
const draws = (field, sources) =>
    Object.entries(sources).map(([name, carats]) => ({[field]: name, carats: `${carats}.00`}));
const goods = (weight) =>
    ({carats: `${weight}.00`, usd: '9000.00', hs: [{hs: '710231', carats: `${weight}.00`, usd: '9000.00'}]});
const send = (party, action, fields) => office.send(party, {action, ...fields});
const jsonAt = async (target) => JSON.parse((await request(node, target)).body);
const recordAt = async (key) => (await jsonAt(`/v1/record/${key}`)).record;

before(() => {
  const deliver = (number, importer) => {
    send(number.slice(0, 2), 'cert.ship', {number});
    send(importer, 'receipt.confirm', {number});
  };
  const reexport = (number, importer, weight, sources) => office.issue(
      number, importer, {...goods(weight), basis: 'reexport', origin: '', sources: draws('number', sources)});
  for (const [id, kind] of [['BW-L-1', 'mine'], ['BW-L-2', 'digger'], ['BW-L-3', 'buyer']])
    send('BW', 'licence.grant', {id, kind, area: 'BW-ORAPA', holder: 'HOLDER', until_date: '2027-12-31'});
  for (const at of [1, 2])
    send(
        'BW', 'production.note', {id: `BW-P-${at}`, licence: `BW-L-${at}`, carats: '500.00', mined_date: '2027-01-04'});
  send('BW', 'purchase.note', {id: 'BW-B-1', licence: 'BW-L-3', sources: draws('note', {'BW-P-2': 300})});
  for (const number of [mined, spare]) {
    office.issue(number, 'EC', goods(100));
    send('BW', 'export.note', {number, sources: draws('note', {'BW-P-1': 40, 'BW-B-1': 60})});
  }
  deliver(mined, 'EC');
  send('BW', 'cert.ship', {number: spare});
  send(
      'EC', 'cert.record',
      {number: 'AO-0000001', issue_date: '2027-01-02', origins: ['AO', 'NA'], parcels: 1, ...goods(80)});
  send('EC', 'receipt.confirm', {number: recorded});
  reexport(first, 'IN', 70, {[mined]: 40, [recorded]: 30});
  deliver(first, 'IN');
  reexport(second, 'EC', 30, {[first]: 30});
  deliver(second, 'EC');
  reexport(last, 'IN', 20, {[second]: 13, [mined]: 7});
  send('IN', 'ban.impose', {origin: 'RU', instrument: 'Example Act', covers_unknown: true});
});
after(() => browser?.close());

/// Proposes a correction, and gives every signature that it needs.
async function correct(party, verb, fields) {
  send(party, `correct.${verb}`, {...fields, cause: '<b>Typing</b> error'});
  if (!fields.number) return;
  for (const {id} of (await recordAt(`certificate/${fields.number}`)).proposals.pending ?? [])
    for (const {party: signer} of (await recordAt(`correction/${id}`)).missing) send(signer, 'correct.sign', {id});
}

/// Returns corrections that are possible in any order. Their figures depend on the round, so that each changes
/// something.
function randomCorrections(round) {
  const part = 10 * round + below(10);
  const area = `BW-AREA-${round}`;
  return shuffled([
    () => correct('BW', 'licence', {id: pick('BW-L-1', 'BW-L-2', 'BW-L-3'), area}),
    () => correct(
        'BW', 'note', {id: pick('BW-P-1', 'BW-P-2'), licence: pick('BW-L-1', 'BW-L-2'), carats: `${500 + part}.00`}),
    () => correct('BW', 'note', {id: 'BW-B-1', sources: draws('note', {'BW-P-1': part, 'BW-P-2': 300 - part})}),
    () => correct('BW', 'certificate', {
      number: mined,
      zone: area,
      ...goods(100 + part),
      notes: draws('note', {'BW-B-1': 100, [pick('BW-P-1', 'BW-P-2')]: part})
    }),
    () => correct('EC', 'receipt', {number: pick(mined, recorded), carats: `${79 - round}.00`}),
    () => correct('EC', 'certificate', {number: recorded, origins: ['AO', round === 1 ? 'LS' : 'SZ']}),
    () => correct(
        'EC', 'certificate',
        {number: first, sources: draws('number', {[pick(mined, 'OPEN-EC-BW')]: 70 - part, [recorded]: part})}),
    () => round === 1 ?
        correct('BW', 'cancel', {number: spare}) :
        correct('BW', 'certificate', {number: spare, revive: true, importer: 'IN', importer_trader: 'IN-TRADER-01'}),
  ]);
}

function evidenceOf(number) {
  const summary = JSON.parse(office.kimberlite('--json', 'prove', '--custody', number, '--out', path));
  return {summary, file: readFileSync(path)};
}

const withoutUnset = (row) => Object.fromEntries(Object.entries(row).filter(([, value]) => value));

/// Returns a correction of the console's verifier as a row of the table, which also names the event.
function correctionRow({id, kind, record, step, appliedMs, signedBy, cause, widens, removedOrigins, ...copies}) {
  const facts = Object.entries(copies).flatMap(
      ([when, copy]) => Object.entries(copy).map(
          ([name, value]) => [`${when}_${name.replace(/[A-Z]/, '_$&').toLowerCase()}`, value === true ? 1 : value]));
  const lists = {signed_by: signedBy.join('; '), removed_origins: removedOrigins.join('; ')};
  return withoutUnset({
    kind,
    record,
    correction: id,
    step,
    applied: appliedMs,
    cause,
    widens: Number(widens),
    ...lists,
    ...Object.fromEntries(facts)
  });
}

const concernLines = (concerns) => concerns
                                       .map(
                                           ({record, code, level, at, values}) =>
                                               JSON.stringify([record, code, level, at, Object.entries(values).sort()]))
                                       .sort();

/// Returns the command's summary.
async function assertAgreement(number) {
  const {summary, file} = evidenceOf(number);
  for (const [name, table] of [
           ['shares', 'shares'], ['links', 'custody_links'], ['corrections', 'custody_corrections']])
    assert.deepEqual(
        summary[name].map(withoutUnset), (await office.rowsAt(node, `${table}?number=${number}`)).map(withoutUnset));
  const {chain, concerns} = await verifyEvidence(file);
  assert.deepEqual(
      chain.shares.map(({kind, name, centicarats}) => [kind, name, centicarats]),
      summary.shares.map(({kind, name, centicarats}) => [kind, name, centicarats]));
  assert.deepEqual(
      new Map(chain.steps.map((step) => [step.name, step.shareCenticarats])),
      new Map(summary.links.map((row) => [row.record, row.record_share_centicarats])));
  assert.deepEqual(
      chain.corrections.map(correctionRow),
      summary.corrections.map((row) => withoutUnset({...row, action: '', applied: Date.parse(row.applied)})));

  const {records} = await jsonAt(`/v1/concerns?number=${[...concerns.keys()]}`);
  // The node repeats the concern of a licence or note for the certificate, but a chain lists it once.
  const isListed = ({text, values}) =>
      values.licence && summary.concerns.some((one) => one.record.includes('/') && one.text === text);
  for (const record of records)
    if (!record.number.includes('/')) record.concerns = record.concerns.filter((concern) => !isListed(concern));
  for (const assessed of [[...concerns], records.map((one) => [one.number, one])]) {
    const found = assessed.flatMap(([record, own]) => own.concerns.map((concern) => ({record, ...concern})));
    assert.deepEqual(concernLines(found.filter(({source}) => !source)), concernLines(summary.concerns), number);
    assert.deepEqual([...summary.unchecked, ...assessed.flatMap(([, {unchecked}]) => unchecked)], [], number);
  }
  return summary;
}

async function assertRejected(file, kind) {
  await assert.rejects(verifyEvidence(file), {kind});
  writeFileSync(`${path}.changed`, file);
  assert.equal(spawnSync(process.env.KIMBERLITE, ['--home', home, 'verify', `${path}.changed`]).status, 4);
}

test('a chain without corrections has the first format, and no other', async () => {
  const {file} = evidenceOf(last);
  assert.deepEqual(file, labelled(file, 1));
  await assertRejected(labelled(file, 2), 'damaged');
});

test('the tables and both verifiers agree after random corrections', async () => {
  for (const round of [1, 2]) {
    for (const correction of randomCorrections(round)) await correction();
    const listed = new Set();
    for (const number of numbers) {
      const {corrections, shares} = await assertAgreement(number);
      corrections.forEach(({correction}) => listed.add(correction));
      if (number === spare) assert.equal(shares.at(-1).name, round === 1 ? 'country' : 'mine');
    }
    const applied = await office.rowsAt(node, 'corrections?state=applied');
    assert.equal(applied.length, 8 * round);
    // A licence leaves the chains when its only note moves to another.
    assert.deepEqual(applied.filter(({id, action}) => !listed.has(id) && action !== 'correct.licence'), []);
  }
});

test('all of them list the corrections of a lost certificate with its replacement', async () => {
  const [lost, replacement] = ['BW-0000011', 'BW-0000012'];
  office.issue(lost, 'EC', goods(10));
  send('BW', 'cert.ship', {number: lost});
  await correct('BW', 'certificate', {number: lost, ...goods(90)});
  send('BW', 'cert.lost', {number: lost});
  await assertAgreement(lost);
  send('BW', 'cert.replace', {number: replacement, replaces: lost});
  const {corrections} = await assertAgreement(replacement);
  assert.deepEqual(corrections.map(({correction}) => correction), [`${lost}-C1`]);
});

test('none of them traces goods to a mine whose licence was never granted', async () => {
  const [number, licence] = ['BW-0000013', 'BW-L-4'];
  send(
      'BW', 'licence.grant', {id: licence, kind: 'mine', area: 'BW-ORAPA', holder: 'HOLDER', until_date: '2027-12-31'});
  send('BW', 'production.note', {id: 'BW-P-4', licence, carats: '10.00', mined_date: '2027-01-04'});
  office.issue(number, 'EC', goods(10));
  send('BW', 'export.note', {number, sources: draws('note', {'BW-P-4': 10})});
  assert.equal((await assertAgreement(number)).shares.at(-1).name, 'mine');
  send('BW', 'licence.revoke', {id: licence, cause: 'Wrong licence'});
  await correct('BW', 'licence', {id: licence, revive: true});
  assert.equal((await assertAgreement(number)).corrections[0].before_revoked, 1);
  await correct('BW', 'licence', {id: licence, cancel: true});
  assert.equal((await assertAgreement(number)).shares.at(-1).name, 'country');
});

test('all of them find banned origins that were added three re-exports earlier', async () => {
  await correct('EC', 'certificate', {number: recorded, origins: ['AO', 'RU', 'SZ'], unknown_origin: true});
  const hidden = (await assertAgreement(last)).concerns.filter(({code}) => code === 'hidden_origin');
  assert.deepEqual(hidden.map(({record, values}) => [record, values.origin]), [[last, 'RU'], [last, 'unknown']]);
});

test('all of them find the notes that a corrected licence no longer covers', async () => {
  const uncoveredAfter = async (fields) => {
    await correct('BW', 'licence', {id: 'BW-L-3', ...fields});
    return (await assertAgreement(mined))
        .concerns.filter(({code}) => code === 'note_not_covered')
        .map(({record}) => record);
  };
  assert.deepEqual(await uncoveredAfter({kind: 'mine'}), ['trade-note/BW-B-1']);
  assert.deepEqual(await uncoveredAfter({kind: 'buyer', until_date: '2026-01-01'}), ['trade-note/BW-B-1']);
  assert.deepEqual(await uncoveredAfter({until_date: '2027-12-31', holder: 'SUCCESSOR'}), []);
  assert.deepEqual(await uncoveredAfter({cancel: true}), []);
  assert.equal(evidenceOf(mined).summary.links.find(({record}) => record === 'BW-B-1').holder, 'SUCCESSOR');
});

test('no file can omit a correction, under either label', async () => {
  const {file} = evidenceOf(last);
  const without = (prefix) =>
      withRecords(file, recordsOf(file).slice(1).filter(({name}) => !name.startsWith(prefix)).map(({bytes}) => bytes));
  await assertRejected(labelled(file, 1), 'damaged');
  await assertRejected(labelled(without('correction/'), 1), 'source_omitted');
  await assertRejected(without(`correction/${mined}-C1`), 'source_omitted');
});

test('both verifiers read the single proofs of a corrected certificate and of its corrections', async () => {
  send('EC', 'correct.certificate', {number: first, parcels: 9, cause: 'Counted again'});
  const bytesAt = async (target) => new Uint8Array(await (await fetch(`http://${node}${target}`)).arrayBuffer());
  const [genesis, schema] = [readGenesis(await bytesAt('/genesis')), await jsonAt('/v1/schema')];
  const states = {
    [`certificate/${first}`]: 'confirmed',
    [`correction/${first}-C2`]: 'applied',
    [`correction/${first}-C3`]: 'pending'
  };
  for (const [key, state] of Object.entries(states)) {
    office.kimberlite('prove', key, '--out', `${path}.proof`);
    assert.equal(JSON.parse(office.kimberlite('--json', 'verify', `${path}.proof`)).record.state, state);
    assert.equal(decodeRecord(schema, key, checkProof(await bytesAt(`/v1/proof/${key}`), genesis).value).state, state);
  }
});

test('the page, the command “trace” and the summary of a file list every correction', async () => {
  const {summary: {corrections}} = evidenceOf(last);
  browser = await Browser.open();
  await browser.go(`http://${node}/custody/${last}`);
  await browser.see('Signatures verified in this browser');
  assert.equal(await browser.run('return document.querySelector("main [role=alert]").innerText'), '');
  const page = await browser.run('return document.querySelector("#chain-corrections").innerText');
  for (const text of [page, office.kimberlite('trace', last), office.kimberlite('verify', path)]) {
    for (const {correction} of corrections) assert.ok(text.includes(correction), correction);
    assert.match(text, /100\.00(\sct →| to) 11\d\.00/);
    for (const change of [/origins.*(RU|Russia)/i, /HOLDER.*SUCCESSOR/, /last day.*2026/i, /BW-L-3-L\d[^<]*cancelled/i])
      assert.match(text, change);
    assert.ok(text.includes('<b>Typing</b> error'));
  }
});

test('all of them end a pending correction with its proposer’s key', async () => {
  const isPending = async () => (await assertAgreement(last)).concerns.some(({code}) => code === 'correction_pending');
  assert.equal(await isPending(), true);
  const {signatures: [{public_key}]} = await recordAt(`correction/${first}-C3`);
  send('EC', 'key.revoke', {public_key});
  assert.equal(await isPending(), false);
});
