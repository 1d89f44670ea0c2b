// Checks the accessibility of an office's pages, and of the steps that give people their keys.
import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {invite, samplePassphrase, saveBackup} from '../support/enrolment.mjs';
import {startNetwork} from '../support/network.mjs';
import {keyFile} from '../support/office.mjs';

import {assertAccessible, findingsHere, skip} from './checks.mjs';
import {issueCertificates, ofAdministrators, ofOffices} from './pages.mjs';

const network = await startNetwork({validators: ['IN']});
const {nodes} = network;
let browser;

before(async () => {
  issueCertificates();
  browser = await Browser.open();
});
after(() => browser?.close());

test('office pages have no violations', {skip}, async () => {
  await browser.signIn(nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
  await assertAccessible(browser, nodes.IN, ofOffices);
});

test('the administrators’ pages have no violations', {skip}, async () => {
  await browser.signIn(nodes.IN, keyFile('IN', 'root'));
  await assertAccessible(browser, nodes.IN, ofAdministrators);
  await browser.visit(`http://${nodes.IN}/people`);
  await browser.press('Invite an officer');
  assert.deepEqual(await findingsHere(browser, 'an officer’s invitation', 'en'), []);
});

test('the spreadsheet import, saved keys and enrolment have no violations', {skip}, async () => {
  const all = [];
  const register = `${network.home}/axe.csv`;
  writeFileSync(register, 'Certificate number;Destination;Carats;Visa\nIN-0000013;EC;1,5;A. D.');
  await browser.signIn(nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
  await browser.visit(`http://${nodes.IN}/import`);
  await browser.chooseFile('#register', register);
  await browser.see('How the columns will be imported');
  all.push(...await findingsHere(browser, 'the import', 'en'));
  const {link} = await invite(browser, nodes.IN, {name: 'Sample Gems NV'});
  all.push(...await findingsHere(browser, 'the invitation', 'en'));
  await browser.visit(`http://${nodes.IN}/signin/key`);
  for (const id of ['new-passphrase', 'new-passphrase-again']) await browser.type(`#${id}`, 'seven green parrots');
  all.push(...await findingsHere(browser, 'saving a key', 'en'));
  await browser.click('main form button[type=submit]');
  await browser.find('#notice');
  await browser.signOut();
  await browser.visit(`http://${nodes.IN}/signin`);
  await browser.find('#passphrase');
  all.push(...await findingsHere(browser, 'a saved key', 'en'));
  await browser.go(link);
  await browser.find('#new-passphrase');
  all.push(...await findingsHere(browser, 'enrolment', 'en'));
  for (const id of ['#new-passphrase', '#new-passphrase-again']) await browser.type(id, samplePassphrase);
  await browser.press('Create key');
  await browser.find('#backup-file');
  all.push(...await findingsHere(browser, 'the backup of a new key', 'en'));
  await saveBackup(browser);
  await browser.find('.confirmation-code');
  all.push(...await findingsHere(browser, 'waiting for approval', 'en'));
  assert.deepEqual(all, []);
});
