// Tests published contact details: an officer publishes them, and the directory, the public check and the command line
// show them.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';
import * as office from '../support/office.mjs';
import {codeFromLog} from '../support/printing.mjs';

const number = 'BW-0000001';
const angola = '\n[[participants]]\ncode = "AO"\nname = "Angola"\nrole = "producer"\nconnected = false\n';
let browser;

const network = await startNetwork({validators: ['IN'], change: (template) => template + angola});

before(async () => {
  browser = await Browser.open();
});
after(() => browser?.close());

async function open(path) {
  await browser.go('about:blank');
  await browser.go(`http://${network.nodes.IN}/${path}`);
}
const signIn = (code, key) => browser.signIn(network.nodes.IN, office.keyFile(code, key));
const all = (selector, value) =>
    browser.run(`return [...document.querySelectorAll(arguments[0])].map((one) => ${value})`, selector);
const links = (selector) => all(`${selector} a`, 'one.getAttribute("href")');
async function fill(fields) {
  for (const [name, value] of Object.entries(fields)) await browser.type(`.step [name="${name}"]`, value);
  await browser.press('Continue');
}
async function sign() {
  await browser.click('.review button.primary');
  await browser.see('Signed and recorded');
}
async function openSignedIn(code, key) {
  await signIn(code, key);
  await browser.go(`http://${network.nodes.IN}/contacts`);
  await browser.find('#contacts');
}

test('an officer publishes and changes the contact of the own office only', async () => {
  office.kimberlite(
      'contact', 'publish', 'BW', '--as', 'BW', '--name', 'Ministry of Mines', '--email', 'kp@example.org');
  await openSignedIn('BW', 'body-BW-AUTHORITY');
  await browser.press('Publish contact details');
  await fill({name: 'Diamond <b>Office</b>', phone: '555 0100', website: 'https://example.org/kp'});
  await browser.find('.step [name=phone][aria-invalid]');
  await browser.see('Enter + and the country code');
  await fill({phone: '+267 555 0100'});
  await sign();
  await browser.see('Diamond <b>Office</b>');
  assert.deepEqual(await all('main button', 'one.innerText'), ['Change', 'Withdraw']);
  await browser.press('Change');
  await fill({name: 'Diamond Office', email: 'office@example.org'});
  await sign();
  await browser.see('office@example.org');
  const rows = await office.rowsAt(network.nodes.IN, 'contacts_offices');
  assert.deepEqual(
      rows.map((row) => [row.participant, row.office, row.name, row.phone]),
      [['BW', undefined, 'Ministry of Mines', undefined], ['BW', 'BW-AUTHORITY', 'Diamond Office', '+267 555 0100']]);
});

test('the Chair enters the contact of a participant that is not connected', async () => {
  await openSignedIn('EC', 'root');
  await browser.press('Publish for a participant that is not connected');
  await fill({participant: 'AO', name: 'Comissão Nacional', phone: '+244 555 0100'});
  await sign();
  await browser.see('Entered by the Chair (European Community)');
  await browser.signOut();
});

test('a verdict gives the issuing office, and the office to call', async () => {
  office.issue(number, 'EC');
  const code = await codeFromLog(network.nodes.IN, number);
  office.kimberlite(
      'contact', 'publish', 'EC', '--as', 'EC', '--office', 'EC-AUTHORITY', '--name', 'Customs', '--phone',
      '+32 3 555-0100');
  office.send('BW', {action: 'cert.ship', number});
  office.send('EC', {action: 'cert.seize', number, cause: 'LAW 1'});
  await open(`#${number}`);
  await browser.see('Office to contact');
  assert.deepEqual(
      await links('.verdict .contact'),
      ['tel:+3235550100', 'tel:+2675550100', 'mailto:office@example.org', 'https://example.org/kp']);
  assert.match(
      office.kimberlite('check', code),
      /^SEIZED.*\nSTOP: .* seized the goods.*\nOffice to contact: Customs, \+32 3 555-0100\nIssuing authority: Diamond Office, \+267 555 0100, office@/);
});

test('a number that the ledger lacks gives the holder of its prefix', async () => {
  const check = async (typed) => (await office.rowsAt(network.nodes.IN, `check?number=${typed}`))[0];
  const [forged, unconnected, silent] = await Promise.all(['BW-0999999', 'AO-0000123', 'IN-0999999'].map(check));
  assert.deepEqual(
      [forged.verdict, forged.issuer_name, forged.call_name], ['not_issued', 'Ministry of Mines', undefined]);
  assert.deepEqual([unconnected.verdict, unconnected.issuer_phone], ['not_connected', '+244 555 0100']);
  assert.equal(silent.issuer_name, undefined);
  assert.throws(() => office.kimberlite('show', 'BW-0999999'), /Issuing authority: Ministry of Mines, kp@example.org/);
});

test('addresses from a Byzantine node cannot become harmful links', async () => {
  await open('');
  await browser.find('form.check input');
  await browser.run(
      `const [real, forged] = [fetch, arguments[0]];
       window.fetch = async (address, ...more) => {
         const response = await real(address, ...more);
         if (!String(address).includes('/v1/check')) return response;
         const table = await response.json();
         Object.assign(table.rows[0], forged);
         return Response.json(table);
       };`,
      {
        issuer_phone: '*21*555#',
        issuer_email: 'a@example.org?bcc=b@example.org',
        issuer_website: 'javascript:void(0)'
      });
  await browser.enter('form.check input', 'BW-0999999');
  await browser.see('javascript:void(0)');
  assert.deepEqual(
      await links('.verdict .contact'), ['tel:21555', 'mailto:a@example.org%3Fbcc%3Db%40example.org', null]);
});

test('a withdrawn contact leaves the directory, and the verdict falls back to the participant', async () => {
  await openSignedIn('BW', 'body-BW-AUTHORITY');
  await browser.press('Withdraw');
  await browser.press('Continue');
  await sign();
  await browser.see('Publish contact details');
  assert.doesNotMatch(await browser.text(), /Diamond Office/);
  const [row] = await office.rowsAt(network.nodes.IN, `check?number=${number}`);
  assert.deepEqual([row.issuer_name, row.issuer_office], ['Ministry of Mines', undefined]);
});
