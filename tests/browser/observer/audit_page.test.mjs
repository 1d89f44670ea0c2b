// Runs the commands of the page /audit as it shows them, on a members-only network that trusts no IP address.
// front.test.mjs covers a public network.
import assert from 'node:assert/strict';
import {spawnSync} from 'node:child_process';
import {cpSync, mkdtempSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';
import {issue, keyFile} from '../support/office.mjs';

const {nodes} = await startNetwork({
  validators: ['BW'],
  change: (template) => template.replace('"public"', '"members"\nparameters.confidential_values = true'),
  settings: '\n[access]\nreaders = []\n'
});
let browser;

before(async () => {
  issue('BW-0000001', 'IN');
  browser = await Browser.open();
  await browser.signIn(nodes.BW, keyFile('WDC', 'observer'));
  await browser.visit(`http://${nodes.BW}/audit`);
  await browser.find('#command');
});
after(() => browser?.close());

const textOf = (selector) => browser.run('return document.querySelector(arguments[0]).innerText', selector);
const emptyFolder = () => mkdtempSync(join(tmpdir(), 'observer-'));

function run(command, folder) {
  const [program, ...args] = command.split(' ');
  assert.equal(program, 'kimberlite');
  return spawnSync(process.env.KIMBERLITE, args, {cwd: folder, encoding: 'utf8'});
}

test('the audit passes in a folder that has only the observer’s key, and not without it', async () => {
  const [command, folder] = [await textOf('#command'), emptyFolder()];
  assert.match(run(command, folder).stderr, /this network is members-only/);
  cpSync(keyFile('WDC', 'observer'), join(folder, await textOf('#key-path')));
  for (const options of ['', ' --sqlite ledger.sqlite']) {
    const {status, stdout, stderr} = run(command + options, folder);
    assert.equal(status, 0, stdout + stderr);
    assert.match(stdout, /^Audit passed/m);
  }
});

test('the monitor needs no key', async () => {
  const {status, stdout, stderr} = run(`${await textOf('#monitor-command')} --once --json`, emptyFolder());
  assert.equal(status, 0, stdout + stderr);
  assert.equal(JSON.parse(stdout.trim().split('\n').pop()).sources_responding, 1);
});
