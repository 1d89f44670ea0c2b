// Tests how the page /verify compares files with its node's log, and how both pages verify single proofs. The fork is
// real: the network is started again from an earlier copy of its data. The tests follow one history, in order.
import assert from 'node:assert/strict';
import {execFileSync, spawnSync} from 'node:child_process';
import {copyFileSync, cpSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';
import {pathToFileURL} from 'node:url';

import {Browser} from '../support/browser.mjs';
import {FaultProxy} from '../support/fault_proxy.mjs';
import {LocalConsole, selectKey} from '../support/local_console.mjs';
import {request, startNetwork} from '../support/network.mjs';
import {issue, keyFile, kimberlite, send} from '../support/office.mjs';
import {until} from '../support/wait.mjs';

import {decode, encode, fieldOf, relatedOf, withChangedByte, withRelated} from './evidence_files.mjs';

const [stable, voided, twice, banned] = ['BW-0000001', 'BW-0000002', 'BW-0000003', 'BW-0000004'];
const notCompared = 'Signed by the validators of epoch 1; not compared with the current log';
/// The colour and the headline for each outcome of "kimberlite verify --tiles".
const verdicts = {
  current: 'green The file is genuine for this website’s network',
  outdated: 'red Outdated: the ledger now differs from what this file shows',
  unknown: 'amber The file is part of this server’s log, but it may be outdated',
  fork: 'red Do not trust this file: it contradicts this server’s log',
  retired_keys: 'red Do not trust this file: it was signed with replaced keys',
  log_behind: `amber ${notCompared}`,
  failed: `amber ${notCompared}`,
};
/// Pairs of the paths of a proof and an evidence file.
const files = {};
let browser, proxy, absence;
let fileCount = 0;

const network = await startNetwork({
  validators: ['BW'],
  settings: '\n[access]\nreaders = []\n',
  change: (template) => template.replace('log_readers = "public"', 'log_readers = "members"') +
      '\n[[participants]]\ncode = "AO"\nname = "Angola"\nrole = "producer"\nconnected = false\n'
});
const node = network.nodes.BW;

function saved(bytes, extension = 'kimberlite-proof') {
  const path = join(network.home, `file-${++fileCount}.${extension}`);
  writeFileSync(path, bytes);
  return path;
}
function prove(...words) {
  const path = join(network.home, `file-${++fileCount}`);
  kimberlite('prove', ...words, '--out', path);
  return path;
}
const proveBoth = (number) => [prove(number), prove(number, '--custody')];
const command = (...words) =>
    JSON.parse(spawnSync(process.env.KIMBERLITE, ['--home', network.home, '--json', 'verify', ...words]).stdout);

async function whileStopped(change) {
  await network.stop('SIGTERM');
  change();
  await network.start();
}

before(async () => {
  const [data, copy] = ['data', 'copy'].map((name) => network.fileOf('BW', name));
  for (const [name, number] of Object.entries({stable, voided, banned})) {
    issue(number, name === 'banned' ? 'AE' : 'IN');
    files[name] = proveBoth(number);
  }
  absence = prove(twice);
  await whileStopped(() => cpSync(data, copy, {recursive: true}));
  issue(twice, 'EC');
  files.fork = proveBoth(twice);
  for (let serial = 10; serial < 16; ++serial) issue(`BW-00000${serial}`, 'IN');
  files.longFork = proveBoth(twice);
  await whileStopped(() => {
    rmSync(data, {recursive: true});
    renameSync(copy, data);
  });
  issue(twice, 'IN');
  [browser, proxy] = await Promise.all([Browser.open(), FaultProxy.open(node)]);
  await browser.signIn(new URL(proxy.address).host, keyFile('BW', 'body-BW-AUTHORITY'));
  await browser.visit(`${proxy.address}/verify`);
});
after(() => Promise.all([browser?.close(), proxy?.stop()]));

function shownVerdict() {
  return browser.waitFor('a verdict', `const box = document.querySelector('.verdict');
                                       return box.classList[1] + ' ' + box.firstChild.textContent`);
}
async function verdictOn(path, input = '#evidence-file') {
  await browser.chooseFile(input, path);
  return shownVerdict();
}
const changedLinks = () =>
    browser.run('return [...document.querySelectorAll("#changed-records a")].map((link) => link.pathname)');

/// Asserts the page's verdict on each file, and that the command line has the same outcome and the same changes.
async function assertOutcome(paths, outcome) {
  for (const path of paths) {
    assert.equal(await verdictOn(path), verdicts[outcome], await browser.text());
    const {status, records = status, changed = []} = command(path, '--tiles', `http://${node}`).comparison;
    assert.equal(records, outcome);
    assert.deepEqual(
        (await changedLinks()).map((link) => link.replace(/^\/(record\/)?/, '')).sort(),
        changed.map(({key}) => key).sort());
  }
}

test('a longer file is not compared while its signers are still the validators', async () => {
  await assertOutcome(files.longFork.slice(1), 'log_behind');
  await browser.see('Either the server is behind, or the file is forged');
});

test('a fork and a longer file of retired keys are rejected, but an honest file of those keys is genuine', async () => {
  const key = join(network.home, 'new.key');
  kimberlite('keys', 'new', key);
  for (const step of ['register', 'ready']) kimberlite('node', step, key, '--as', 'BW', '--yes');
  await until('the epoch ends', async () => (await request(node, '/epochs')).body);
  await whileStopped(() => copyFileSync(key, network.fileOf('BW', 'node.key')));
  send('BW', {action: 'cert.void', number: voided, cause: 'cancelled'});
  for (const [paths, outcome] of [[files.fork, 'fork'], [files.longFork, 'retired_keys']]) {
    await assertOutcome(paths, outcome);
    assert.doesNotMatch(await browser.text(), /BW-0000003|genuine/);
  }
  await assertOutcome([...files.stable, ...proveBoth(twice)], 'current');

  const {fork_file: evidence} = command(files.fork[0], '--tiles', `http://${node}`).comparison;
  assert.match(await verdictOn(evidence), /^amber This file reports a fork/);
  await browser.see('Run the command “kimberlite verify”');
});

test('an outdated file shows the current state in place of its own, and links to it', async () => {
  send('AE', {action: 'ban.impose', origin: 'BW', instrument: 'Decree 1'});
  await assertOutcome(files.banned, 'outdated');
  await browser.find('.concerns [data-concern=banned]');
  await assertOutcome([absence], 'outdated');
  await browser.see('Exists now');
  await assertOutcome(files.voided, 'outdated');
  assert.match(await browser.text(), /What the ledger shows now[^]*Void/);
  assert.doesNotMatch(await browser.text(), /Issued|genuine/);
  assert.deepEqual(await changedLinks(), [`/certificate/${voided}`]);
});

/// Returns a proof and an evidence file without attached notes, as release 0.5.0 wrote them.
function withoutNotes(paths) {
  const [proof, evidence] = paths.map((path) => readFileSync(path));
  const isKept = (record) => !String(fieldOf(record, 1)).startsWith('notes/');
  return [
    saved(encode(decode(proof).filter(([field, value]) => field !== 11 || isKept(value)))),
    saved(withRelated(evidence, relatedOf(evidence).filter(isKept))),
  ];
}

/// Asserts the page's verdict on each file, the command's headline for each, and that both show `text`.
async function assertFinding(paths, verdict, headlines, text, home = network.home) {
  for (const [at, path] of paths.entries()) {
    assert.match(await verdictOn(path), verdict);
    await browser.see(text);
    const words = ['--home', home, 'verify', path, '--genesis', join(network.home, 'genesis.json'), '--tiles', node];
    const output = (...more) => execFileSync(process.env.KIMBERLITE, [...words, ...more], {encoding: 'utf8'});
    const [printed, summary] = [output(), JSON.parse(output('--json'))];
    assert.equal((summary.paper ?? summary).headline, headlines[at]);
    assert.ok(printed.includes(text), printed);
    assert.equal(/VALID[A-Z ]*:|shows no concern/.test(printed), headlines[0] === 'valid', printed);
  }
}

test('a file without notes stays current, until a note needs a check', async () => {
  const older = withoutNotes(proveBoth(twice));
  await assertOutcome(older, 'current');
  send('AE', {action: 'cert.note', number: twice, text: 'Seen in transit'});
  await assertFinding(older, /^green/, ['valid', 'clear'], 'Seen in transit');
  send('BW', {action: 'cert.note', number: twice, text: 'Forged invoice'});
  await assertFinding(older, /^red Outdated/, ['outdated', 'outdated'], 'Forged invoice');
});

test('a finding of experts, which no file can show, keeps a current file from being green', async () => {
  const number = 'BW-0000005';
  const sign = (words, ...more) => kimberlite(...words.split(' '), ...more, '--yes');
  const sample = '--sieve-set A --treatment none --class a:10 --class b:20';
  issue(number, 'IN');
  sign('group appoint WGDE --name Experts --chair EC --member AE');
  sign(
      `footprint publish FP-1 --as BW --territory BW --area North --method laboratory ${sample}`, '--sampled-date',
      new Date().toJSON().slice(0, 10));
  sign('footprint approve FP-1 --as AE');
  sign(`footprint compare ${number} --as EC --footprint FP-1 --verdict not_consistent ${sample}`, '--text', 'Alluvial');
  sign(`footprint confirm ${number} --as AE --footprint FP-1`);
  await assertFinding(proveBoth(number), /^amber .*this server found concerns/, ['concerns', 'check'], 'Alluvial');
});

test('a silent, damaged, lagging or replaying node gives no green result, and gets no file', async () => {
  const [file] = files.voided;
  const lagging = (body) => JSON.stringify({...JSON.parse(body), progressing: false});
  const sent = [];
  proxy.intercept = (_, body) => void sent.push(...body);
  for (const [prefix, change, path, outcome] of [
           ['/checkpoint', (body) => String(body).replace('\n', '\n1'), file, 'failed'],
           ['/epochs', () => '', file, 'failed'],
           ['/tile/', (body) => body.fill(0, 0, 4), file, 'failed'],
           ['/v1/proof/', () => readFileSync(files.stable[0]), files.stable[0], 'unknown'],
           ['/v1/proof/', () => readFileSync(file), file, 'outdated'],
           ['/v1/proof/', () => readFileSync(prove(twice)), files.stable[0], 'unknown'],
           ['/v1/proof/', () => readFileSync(files.longFork[0]), prove(twice), 'unknown'],
           ['/v1/status', lagging, files.stable[0], 'unknown'],
  ]) {
    proxy.change = (url, body) => url.startsWith(prefix) ? change(body) : undefined;
    assert.equal(await verdictOn(path), verdicts[outcome], prefix);
  }
  proxy.change = (url) => url.startsWith('/v1/check') ? '{}' : undefined;
  for (const path of files.stable) assert.match(await verdictOn(path), /^amber .*check is incomplete/);
  proxy.change = () => undefined;
  await proxy.stop();
  assert.equal(await verdictOn(file), verdicts.failed);
  await proxy.start();
  await browser.press('Compare again');
  assert.equal(await shownVerdict(), verdicts.outdated);
  assert.deepEqual(sent, []);
});

test('outside cosignatures are ignored when fetched, are never saved, and are rejected in a file', async () => {
  const lines = ['witness.example', 'kimberlite.example/pages'].map((name) => `— ${name} ${btoa('w'.repeat(76))}\n`);
  const changed = (number, change) => (bytes) =>
      encode(decode(bytes).map(([field, value]) => [field, field === number ? change(value) : value]));
  const inNote = (note) => note + lines.join('');
  const inProof = changed(9, inNote);
  const changes = Object.entries({'/checkpoint': inNote, '/v1/proof/': inProof, '/v1/custody/': changed(3, inProof)});
  proxy.change = (url, body) => changes.find(([prefix]) => url.startsWith(prefix))?.[1](body);
  for (const path of files.stable) assert.equal(await verdictOn(path), verdicts.current);
  assert.match(await verdictOn(saved(inProof(readFileSync(files.stable[0])))), /^red .*signatures are not valid/);
  await browser.downloadTo(network.home);
  for (const [page, kind] of [['certificate', 'proof'], ['custody', 'evidence']]) {
    await browser.visit(`${proxy.address}/${page}/${stable}`);
    await browser.find('.verified');
    await browser.press(`Download ${kind}`);
    assert.equal(command(await browser.downloaded(`${stable}.kimberlite-${kind}`)).verified, true);
  }
});

test('a reader without a key learns of a fork and gets the public check, and a trader learns of changes', async () => {
  await browser.go(`http://${node}/verify`);
  assert.equal(await verdictOn(files.fork[1]), verdicts.fork);
  const keyless = mkdtempSync(`${network.home}-`);
  await assertFinding(files.voided, /^red Outdated/, ['outdated', 'outdated'], 'VOID', keyless);
  await assertFinding(files.banned, /^red .*must be stopped/, ['restricted', 'stop'], 'DO NOT RELEASE YET', keyless);
  await assertFinding(
      files.stable, /^amber .*may be outdated/, ['genuine', 'incomplete'], 'sign in as an officer', keyless);
  await browser.signIn(node, keyFile('BW', 'trader-BW-TRADER-01'));
  await browser.visit(`http://${node}/verify`);
  for (const path of files.voided) assert.equal(await verdictOn(path), verdicts.outdated);
});

test('the local console compares too, and serves the same standalone verifier', async (context) => {
  const local = await LocalConsole.start();
  context.after(() => local.end());
  await local.enter(browser);
  await selectKey(browser, 'BW · BW-AUTHORITY');
  await browser.visit(`${local.origin}/verify`);
  for (const [name, outcome] of [['fork', 'fork'], ['voided', 'outdated'], ['stable', 'current']])
    assert.equal(await verdictOn(files[name][1]), verdicts[outcome]);
  const pages = await Promise.all([node, new URL(local.origin).host].map((host) => request(host, '/verifier.html')));
  assert.ok(pages[0].body === pages[1].body);
});

test('the standalone verifier asks for the genesis document, and is never green', async () => {
  const genesis = join(network.home, 'genesis.json');
  await browser.go(pathToFileURL(saved((await request(node, '/verifier.html')).body, 'html')).href);
  await browser.loggedErrors();
  assert.match(await verdictOn(files.stable[0]), /^amber .*needs the network’s founding document/);
  assert.match(await verdictOn(saved('{}'), '#genesis-file'), /^amber .*is not a founding document/);
  assert.match(await verdictOn(saved(`${readFileSync(genesis)} `), '#genesis-file'), /^red .*different network/);
  assert.match(await verdictOn(genesis, '#genesis-file'), /^amber .*its network is not confirmed yet/);
  await browser.see(notCompared);
  await browser.type('#trusted-fingerprint', command(files.stable[0]).chain_id);
  for (const path of [...files.stable, ...files.fork]) {
    assert.equal(await verdictOn(path), `amber ${notCompared}`);
    assert.doesNotMatch(await browser.text(), /genuine/);
  }
});

test('it shows each kind of proof, and makes no request', async () => {
  const proof = readFileSync(files.stable[0]);
  for (const [path, verdict, text] of [
           [prove(banned), /^red .*must be stopped/, 'Decree 1'],
           [prove(banned, '--no-related'), /^amber Signed/, 'measures, bans and closed areas'],
           [prove(voided), /^red .*no longer valid/, 'Status in this file: void'],
           [prove(voided, '--custody'), /^red .*no longer valid/, 'Status in this file: void'],
           [absence, /^red .*had not been issued/, twice],
           [prove('AO-0000123'), /^amber Signed/, 'No importer had recorded AO-0000123 from paper'],
           [prove('participant/GH'), /^amber Signed by the validators of epoch 2;/, 'Ghana'],
           [prove('participant/ZZ'), /^amber Signed/, 'did not have this record: participant/ZZ'],
           [saved(withChangedByte(proof, fieldOf(proof, 3), 5)), /^red .*a record was altered/, stable],
           [saved(proof.subarray(0, -1)), /^red .*damaged or cut off/, 'Do not rely on this file'],
  ]) {
    assert.match(await verdictOn(path), verdict);
    await browser.see(text);
  }
  assert.deepEqual(await browser.run('return performance.getEntriesByType("resource")'), []);
  assert.deepEqual(await browser.loggedErrors(), []);
});
