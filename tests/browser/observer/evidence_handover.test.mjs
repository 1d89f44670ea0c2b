// Follows an observer's audit of the sample year on a members-only network with confidential values. The observer
// traces a re-export to its origins and downloads the evidence. The nodes then stop, and an editor verifies the file in
// another browser, which has no key.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';
import {pathToFileURL} from 'node:url';

import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';
import * as office from '../support/office.mjs';

import {recordsOf, varint, withChangedByte} from './evidence_files.mjs';

const scenario = execFileSync(
    'deploy/quickstart/for-rules', ['newest', 'deploy/quickstart/data/scenario-2007.ndjson'],
    {encoding: 'utf8', maxBuffer: 1 << 26});
const events = scenario.trim().split('\n').map((line) => JSON.parse(line));
const isIssue = ({action, expect}) => action === 'cert.issue' && expect === 'accepted';
const issues = new Map(events.filter(isIssue).map((event) => [event.number, event]));
const countryNames = new Map(events.filter(({action}) => action === 'roll.admit').map(({code, name}) => [code, name]));

/// Returns every path from a certificate back to a first export or a lot, with the part of the goods that took it.
function pathsFrom(number) {
  const {sources = [], origin, carats} = issues.get(number) ?? {};
  if (sources.length === 0) return [{records: [number], origin: countryNames.get(origin) ?? 'Unknown origin', part: 1}];
  return sources.flatMap(
      (source) =>
          pathsFrom(source.number)
              .map(
                  (path) => ({...path, records: [number, ...path.records], part: path.part * source.carats / carats})));
}

/// The first re-export of the year that mixes origins and draws on another re-export.
const subject = [...issues.values()].find(({number}) => {
  const paths = pathsFrom(number);
  return new Set(paths.map(({origin}) => origin)).size > 1 && paths.some(({records}) => records.length > 2);
});
const paths = pathsFrom(subject.number);
const records = [...new Set(paths.flatMap((path) => path.records))];

let observer, editor, fingerprint, evidence, page;

const network = await startNetwork({
  validators: ['EC'],
  template: 'deploy/quickstart/network-2007.toml',
  change: (template) => template.replace('log_readers = "public"', 'log_readers = "members"')
});

before(async () => {
  const file = join(network.home, 'scenario.ndjson');
  writeFileSync(file, scenario);
  office.kimberlite('import', file, '--lines', `1..${events.indexOf(subject) + 1}`);
  ({chain_id: fingerprint} = await (await fetch(`http://${network.nodes.EC}/v1/status`)).json());
  observer = await Browser.open();
  await observer.downloadTo(network.home);
});
after(async () => {
  await Promise.all([observer?.close(), editor?.close()]);
});

/// Asserts that the page shows every record of the scenario's chain, and the scenario's shares by origin.
async function assertChain(browser) {
  const expected = {};
  for (const {origin, part} of paths) expected[origin] = (expected[origin] ?? 0) + 100 * part;
  await browser.find('#chain .flow');
  const [diagram, rows] = await browser.run(`return [
    document.querySelector('#chain .flow').textContent,
    [...document.querySelectorAll('.shares[data-kind=origin] tbody tr')]
        .map(({cells}) => [cells[0].textContent, cells[cells.length - 1].textContent])]`);
  for (const record of records) assert.ok(diagram.includes(record), `${record} is not in: ${diagram}`);
  assert.deepEqual(
      Object.fromEntries(rows),
      Object.fromEntries(Object.entries(expected).map(([origin, share]) => [origin, `${share.toFixed(2)}%`])));
}

test('an observer follows a re-export back to its origins, and downloads the evidence', async () => {
  await observer.signIn(network.nodes.EC, office.keyFile('GW', 'observer'));
  await observer.enter('[role=search] input', subject.number);
  await observer.press('View chain of custody');
  await observer.see('Signatures verified in this browser');
  await assertChain(observer);
  await observer.press('Download evidence');
  evidence = await observer.downloaded(`${subject.number}.kimberlite-evidence`);
  await observer.press('Verify an evidence file');
  await observer.press('Download the standalone verifier');
  page = await observer.downloaded('kimberlite-verifier.html');
});

test('the file contains no price', () => {
  const file = readFileSync(evidence);
  const certificates = records.flatMap((number) => issues.get(number) ?? []);
  assert.ok(certificates.length > 2);
  const hundredths = (amount) => varint(Number(amount.replace('.', '')));
  for (const {number, carats, usd, hs} of certificates) {
    assert.ok(file.includes(hundredths(carats)), `the search finds the weight of ${number}`);
    for (const price of [usd, ...hs.map((line) => line.usd)])
      assert.ok(!file.includes(hundredths(price)) && !file.includes(price), `${number} reveals ${price}`);
  }
});

test('a browser with no key and no node verifies the file', async () => {
  await observer.close();
  observer = undefined;
  await network.stop('SIGTERM');
  await assert.rejects(fetch(`http://${network.nodes.EC}/v1/status`));
  editor = await Browser.open();
  await editor.go(pathToFileURL(page).href);
  await editor.chooseFile('#evidence-file', evidence);
  await editor.see('The file is intact, but its network is not confirmed yet');
  await editor.see('The file contains no readable prices.');
  await assertChain(editor);
  await editor.type('#trusted-fingerprint', fingerprint);
  await editor.see('The fingerprints match');
  assert.equal(
      await editor.run('return document.querySelector(".verdict.amber h2").textContent'),
      'Signed by the validators of epoch 1; not compared with the current log');
});

test('the saved page has its translations, and keeps the result when the language changes', async () => {
  const chooseLanguage = (tag) => editor.click(`header option[value=${tag}]`);
  await chooseLanguage('ar');
  const [direction, text] = await editor.run('return [document.dir, document.body.textContent]');
  assert.equal(direction, 'rtl');
  assert.ok(text.includes(JSON.parse(readFileSync('node/console/words/evidence/ar.json')).name_confirmed));
  await chooseLanguage('en');
  await editor.see('The fingerprints match');
});

test('that browser rejects the file after a byte of any record is changed', async () => {
  const file = readFileSync(evidence);
  const present = recordsOf(file).filter(({value}) => value);
  assert.equal(present.length, records.length);
  for (const {name, value} of present) {
    const record = name.split('/')[1];
    const changed = join(network.home, `changed-${record}.kimberlite-evidence`);
    writeFileSync(changed, withChangedByte(file, value, value.length >> 1));
    await editor.chooseFile('#evidence-file', changed);
    await editor.see(`servers signed: ${name.startsWith('lot/') ? 'declared stock' : 'certificate'} ${record}`);
    await editor.see('Rejected: a record was altered');
    assert.equal(await editor.run('return document.querySelector("#chain, #shares")'), null);
  }
  assert.deepEqual(await editor.loggedErrors(), []);
});
