// Holds the console's verifier to the concerns that "kimberlite verify" finds in the same files. The histories
// of tests/data/concerns.json cause every kind of concern. The files are whole, or lack some of their related records.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {once} from 'node:events';
import {readFileSync, writeFileSync} from 'node:fs';
import {get} from 'node:http';
import {join} from 'node:path';
import {buffer} from 'node:stream/consumers';
import {test} from 'node:test';

import {readConcernTexts} from '../support/console_modules.mjs';
import {startNetwork} from '../support/network.mjs';

import {fieldOf, labelled, readGenesis, relatedOf, verifyEvidence, verifySingleProof, withRelated} from './evidence_files.mjs';

const {cases} = JSON.parse(readFileSync('tests/data/concerns.json', 'utf8'));
const texts = readConcernTexts();
/// The codes that only a node finds.
const nodeCodes = [
  'exporter_on_paper', 'footprint_differs', 'footprint_matches', 'measure_proposed', 'origin_unstated',
  'paper_while_connected', 'production_as_stock', 'received_despite_ban', 'restricted', 'search_limit', 'trader_message'
];
/// The codes that both verifiers have found.
const compared = new Set();
/// The kinds of related record, such as "ban", and the concerns beside which each has been left out.
const omissions = new Set();

/// The rules' own English message is the cause of "trade_barred". The console's verifier has only its reason code.
function comparable({record, code, level, party, at, values, source}) {
  const stated = Object.entries(values).filter(([name]) => code !== 'trade_barred' || name !== 'cause');
  return JSON.stringify([record, code, level, party, at, source, stated.sort()]);
}

/// Asserts that both verifiers find the same, and returns the command's summary.
async function compare(home, file, label) {
  const path = join(home, 'compared.kimberlite-evidence');
  writeFileSync(path, file);
  const summary = JSON.parse(execFileSync(process.env.KIMBERLITE, ['--home', home, '--json', 'verify', path]));
  const {concerns, hasPrices, recordCount} = await verifyEvidence(file);
  const found = [...concerns].flatMap(([record, own]) => own.concerns.map((concern) => ({record, ...concern})));
  assert.deepEqual(found.map(comparable).sort(), summary.concerns.map(comparable).sort(), label);
  const unchecked = new Set([...concerns.values()].flatMap((own) => own.unchecked));
  assert.deepEqual([...unchecked].sort(), summary.unchecked.sort(), label);
  const unexamined = new Set([...concerns.values()].flatMap((own) => own.not_examined));
  assert.deepEqual(unexamined, new Set(summary.not_examined), label);
  assert.deepEqual([hasPrices, recordCount], [summary.has_prices, summary.records], label);
  for (const {code} of found) compared.add(code);
  return summary;
}

/// The verdicts of the command that each caveat of the console's verifier stands for.
const caveatVerdicts = {
  unusable: ['used', 'void', 'expired', 'replaced'],
  arrived: ['arrived'],
  not_cleared: ['not_cleared'],
  amended: ['amended'],
};

/// Returns what the console's verifier and the command make of the node's response to /v1/proof/`target`.
async function verifyProofTwice({home, nodes}, target) {
  const [response] =
      await once(get(`http://${Object.values(nodes)[0]}/v1/proof/${target}`, {agent: false}), 'response');
  const path = join(home, 'compared.kimberlite-proof');
  writeFileSync(path, await buffer(response));
  return [
    await verifySingleProof(readFileSync(path), readGenesis(readFileSync(join(home, 'genesis.json')))),
    JSON.parse(execFileSync(process.env.KIMBERLITE, ['--home', home, '--json', 'verify', path]))
  ];
}

async function compareProof(network, number, related) {
  const [{concerns: all, caveat}, {paper}] =
      await verifyProofTwice(network, `certificate/${number}?related=${related}`);
  const {concerns, unchecked, not_examined} = all.get(number);
  assert.deepEqual(not_examined, paper.not_examined, number);
  assert.deepEqual(concerns.map(comparable).sort(), paper.concerns.map(comparable).sort(), number);
  assert.deepEqual(unchecked.sort(), paper.unchecked.sort(), number);
  if (concerns.every(({level}) => level === 'note'))
    assert.ok((caveatVerdicts[caveat?.kind] ?? ['valid']).includes(paper.verdict), `${number} is ${paper.verdict}`);
}

async function compareAbsences(network) {
  for (const [key, kind, words] of [
           ['certificate/BW-0999999', 'not_issued', /^not_issued The exporter may have returned to paper/],
           ['certificate/BW-00999999', 'other_spelling', /may have this number as/],
           ['certificate/AO-00999999-IN', 'other_spelling', /may have this number as/],
           ['certificate/AO-0999999', 'unconnected', /did not use this ledger/],
           ['certificate/AO-0999999-IN', 'other_records', /may have other records/],
           ['recordings/AO-0999999', 'not_recorded', /No importer had recorded/],
           ['lot/NONE', 'absent', /^$/],
  ]) {
    const [{caveat}, summary] = await verifyProofTwice(network, key);
    const stated = [summary.paper?.verdict, summary.caveat].filter(Boolean).join(' ');
    assert.equal(caveat.kind, kind, key);
    assert.match(stated, words);
    assert.ok(stated.includes(caveat.detail ?? ''), key);
  }
}

async function compareOmissions(home, file, {number, code}) {
  const related = relatedOf(file);
  for (const omitted of related) {
    const key = String(fieldOf(omitted, 1));
    // Each run starts a process, so a proof of absence is left out only once for each kind of record.
    const omission = `${key.split('/')[0]} ${fieldOf(omitted, 2) && key.includes('/') ? code : ''}`;
    if (omissions.has(omission)) continue;
    omissions.add(omission);
    const rest = withRelated(file, related.filter((record) => record !== omitted));
    // The omitted record may be the only one that needs the second format.
    const relabelled = await verifyEvidence(rest).then(() => rest, () => labelled(rest, 1));
    const {headline, not_examined} = await compare(home, relabelled, `${number} without ${key}`);
    // The files of earlier releases have no notes, and keep their headlines.
    assert.ok(key.startsWith('notes/') ? not_examined.includes('notes') : headline !== 'clear', key);
  }
}

/// Calls a method of the class Network in histories.py.
function play(method, home, name) {
  const script = `import sys, histories; histories.Network(*sys.argv[1:]).${method}()`;
  const env = {...process.env, PYTHONPATH: 'tests/cluster/concerns'};
  execFileSync('/usr/bin/python3', ['-B', '-c', script, process.env.KIMBERLITE, home, ...name ? [name] : []], {env});
}

function evidenceOf(home, number) {
  const path = join(home, 'fetched.kimberlite-evidence');
  execFileSync(process.env.KIMBERLITE, ['--home', home, 'prove', '--custody', number, '--out', path], {stdio: 'pipe'});
  return readFileSync(path);
}

for (const [name, template] of [[undefined, 'network'], ['mixed', 'mixed-network'], ['leaver', 'leaver-network']]) {
  test(`both verifiers find the same concerns on ${template}.toml`, async () => {
    const network = await startNetwork({template: `tests/data/concerns/${template}.toml`});
    const {home} = network;
    // A lot has no evidence file, but the chains of re-exports have lots.
    const own = cases.filter((one) => one.network === name && one.stage !== 'lot' && !one.message);
    play('cause_concerns', home, name);
    for (const one of own) {
      const file = evidenceOf(home, one.number);
      const summary = await compare(home, file, one.number);
      assert.deepEqual(summary.unchecked, [], one.number);
      if (one.code && !nodeCodes.includes(one.code))
        assert.ok(summary.concerns.some(({code}) => code === one.code), `${one.number} lacks ${one.code}`);
      await compareOmissions(home, file, one);
      for (const related of process.env.KIMBERLITE_FULL || one.source ? [0, 1] : [1])
        await compareProof(network, summary.number, related);
    }
    if (!name) await compareAbsences(network);
    play('end_concerns', home, name);
    for (const {number} of own.filter(({ends}) => ends))
      await compare(home, evidenceOf(home, number), `${number} ended`);
  });
}

test('the histories cover every kind of concern that a file can show', () => {
  const codes = Object.keys(texts).flatMap((key) => /^concern_title_(.*)/.exec(key)?.[1] ?? []);
  assert.deepEqual(codes.filter((code) => !compared.has(code)).sort(), nodeCodes);
});
