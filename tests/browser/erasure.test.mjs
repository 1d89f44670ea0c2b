// Erases a company in the console, and searches every byte of a real node's folder and log for its details.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {readdirSync, readFileSync, rmSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {invite} from './support/enrolment.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, keyFile} from './support/office.mjs';
import {until} from './support/wait.mjs';

// Every delivery fails, so the invitation stays in the outbox.
const settings = '\n[office]\nretention_years = 5\n[mail]\nsendmail = "/bin/false"\nfrom = "office@example.org"\n';
const network = await startNetwork({validators: ['BW'], settings});
const node = network.nodes.BW;
const backup = join(network.home, 'backup');
const company = {
  name: 'Sample <i>Gems</i> NV',
  address: '12 Quarry Road',
  email: 'gems@example.org'
};
const person = {
  person_name: 'Employee A',
  person_email: 'employee.a@example.org'
};
let browser, trader;

before(async () => browser = await Browser.open());
after(() => browser?.close());

const kimberlited = (...args) => execFileSync(
    process.env.KIMBERLITED, [...args, '--config', network.fileOf('BW', 'kimberlited.toml')], {stdio: 'pipe'});

function filesWithDetails() {
  const hasDetail = (name) => {
    try {
      const bytes = readFileSync(network.fileOf('BW', name));
      return Object.values({...company, ...person}).some((text) => bytes.includes(text));
    } catch (error) {
      if (['EISDIR', 'ENOENT'].includes(error.code)) return false;
      throw error;
    }
  };
  return readdirSync(network.fileOf('BW', ''), {recursive: true}).filter(hasDetail).sort();
}

async function eraseCompany() {
  await browser.press('Erase a company or person');
  await browser.choose('party', `company/${trader}`);
  await browser.press('Review the erasure');
  await browser.see('Records that will be deleted');
  assert.ok((await browser.text()).includes(company.name));
  await browser.see(person.person_email);
  await browser.press('Erase permanently');
  await browser.see('Tick the box');
  await browser.click('[name=confirmed]');
  await browser.run(`const send = fetch;
    window.fetch = async (path, request) => {
      const response = await send(path, request);
      if (!path.endsWith('/erasures') || !request.body) return response;
      window.fetch = send;
      throw new TypeError('the response was lost');
    }`);
  await browser.press('Erase permanently');
  await browser.see('may already have been erased');
  await browser.press('Erase permanently');
}

test('an erased company is in none of the node’s files', async () => {
  issue('BW-0000001', 'IN');
  await browser.signIn(node, keyFile('BW', 'body-BW-AUTHORITY'));
  ({trader} = await invite(browser, node, company, person));
  await browser.visit(`http://${node}/certificate/BW-0000001`);
  await browser.press('Add an internal note');
  await browser.type('.notes ~ div textarea', `Collected at ${company.address} by ${person.person_name}`);
  await browser.press('Save note');
  await browser.find('.notes li');
  await browser.visit(`http://${node}/privacy`);
  await browser.see('Only administrators');
  kimberlited('backup', '--quick', '--out', backup);
  assert.match(filesWithDetails().join(), /mail\.sqlite.*notes\.sqlite.*office\.sqlite/);

  await browser.signIn(node, keyFile('BW', 'root'));
  await browser.visit(`http://${node}/privacy`);
  await browser.see('After 5 years');
  await eraseCompany();
  await browser.find('#erasures .tag.done');
  assert.deepEqual(filesWithDetails(), []);
  await browser.visit(`http://${node}/activity`);
  await browser.see(`Erased the company ${trader}`);
});

test('after a restore, the page asks to erase again, and waits for the file that was set aside', async () => {
  await network.stop('SIGTERM');
  kimberlited('restore', backup, '--only', 'office');
  await network.start();
  await browser.visit(`http://${node}/privacy`);
  await browser.see('Erased data may be back');
  await eraseCompany();
  await browser.see('Earlier copies may still have the text');
  rmSync(network.fileOf('BW', `data/${/office\.sqlite\.replaced-\d+/.exec(await browser.text())[0]}`));
  await browser.find('#erasures .tag.done');
  assert.deepEqual(filesWithDetails(), []);
});

test('the node applies the retention period without any new block', async () => {
  await network.stop('SIGTERM');
  const oldApplication = `INSERT INTO applications VALUES (1, 1, 'rejected', 'T', 0, '', '', '', '', '{}', ?, '', '', '')`;
  const script = 'import sqlite3, sys; sqlite3.connect(sys.argv[1], isolation_level=None).execute(sys.argv[2], sys.argv[3:])';
  execFileSync('python3', ['-c', script, network.fileOf('BW', 'data/office.sqlite'), oldApplication, company.name]);
  assert.deepEqual(filesWithDetails(), ['data/office.sqlite']);
  await network.start();
  await until('the old application is gone', () => filesWithDetails().length === 0);
  await browser.visit(`http://${
    node}/privacy`);
  await browser.see('Records closed before');
});
