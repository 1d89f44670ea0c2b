// Tests that the names on a certificate stay fixed, and change only with a trace. The ledger's clock stands still, so
// the node cannot tell by the time whether an issue came before a renaming.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';
import {issue, keyFile, send} from '../support/office.mjs';
import {enterConsignees, postAsIndia} from '../support/printing.mjs';

const network = await startNetwork({validators: ['IN'], change: (template) => template.replace('"wall"', '"replay"')});
const node = network.nodes.IN;
const officerKey = keyFile('IN', 'body-IN-AUTHORITY');
const [lost, later, replacement] = [1, 2, 3].map((serial) => `IN-000000${serial}`);
const imports = ['BW-0000001', 'BW-0000002'];
let browser;

const open = (path) => browser.go(`http://${node}/${path}`);
const rename = (name) => postAsIndia('companies', {trader: 'IN-TRADER-01', name, address: '1 Sample Road\nSurat'});
const download = (query) => execFileSync(
    '/usr/bin/python3',
    ['tests/cluster/operations/office_request.py', `http://${node}`, officerKey, `/v1/parcels?format=sheet&${query}`],
    {encoding: 'utf8'});

before(async () => {
  rename('Sampel Exports');
  issue(lost, 'EC');
  await enterConsignees(lost);
  rename('Renamed Exports');
  issue(later, 'EC');
  for (const number of imports) issue(number, 'IN');
  for (const number of [lost, ...imports])
    send(number.slice(0, 2), {action: 'cert.ship', number, seals: [`S-${number}`]});
  send('IN', {action: 'cert.lost', number: lost, cause: 'Lost by the courier'});
  send('IN', {action: 'cert.replace', number: replacement, replaces: lost});
  browser = await Browser.open();
  await browser.signIn(node, officerKey);
});
after(async () => browser?.close());

test('lists, searches and downloads have the names of the issue, also on a replacement', async () => {
  await open('certificates');
  await browser.see('Sampel Exports');
  for (const text of ['sampel', 'buyer'])
    assert.match(download(`number=${replacement}&text=${text}`), /Sampel Exports,Sample Buyer/);
  assert.match(download(`number=${later}`), /Renamed Exports/);
});

test('a fixed name changes only with a reason, and the history shows the change', async () => {
  await open(`certificate/${replacement}`);
  for (const [side, earlier, name] of [
           ['exporter', 'Sampel Exports', 'Sample Exports'], ['importer', 'Sample Buyer', '<b>Another Buyer']]) {
    await browser.press('Correct a mistake');
    await browser.press(`Edit the ${side}`);
    await browser.enter('[name=party_name]', name);
    if (side === 'importer') {
      await browser.see('EC-TRADER-01 belongs to Sample Buyer');
      await browser.press('Save');
    }
    await browser.see('Enter the reason for the change');
    await browser.enter('[name=party_reason]', 'As on the invoice');
    await browser.see(`After: ${name}`);
    assert.match(
        await browser.run('return document.querySelector(".log li").innerText'),
        new RegExp(`changed[^]*As on the invoice[^]*Before: ${earlier}[^]*IN-AUTHORITY`));
  }
  assert.match(download(`number=${replacement}`), /Sample Exports,<b>Another Buyer/);
  assert.match(download(`number=${lost}`), /Sampel Exports,Sample Buyer/);
});

test('a name that the other government’s correction removes is not attributed to this one', async () => {
  const number = 'IN-0000004';
  issue(number, 'BW', {importer_trader: 'BW-TRADER-01'});
  await enterConsignees(number);
  send('IN', {action: 'cert.ship', number, seals: ['S-4']});
  send('BW', {action: 'correct.trader', number, importer_trader: 'BW-TRADER-02', cause: 'Wrong buyer'});
  await open(`certificate/${number}`);
  await browser.see('Consignee’s details removed');
  const entries = await browser.run('return [...document.querySelectorAll(".log > li")].map((one) => one.innerText)');
  assert.doesNotMatch(entries.find((text) => text.includes('details removed')), /India|Wrong buyer|None/);
  assert.match(entries.find((text) => text.includes('Wrong buyer')), /Botswana/);
});

test('the importing officer copies the seller from the paper, for the importer and its receipt', async () => {
  await open('several/cert.arrive?numbers=' + imports[1]);
  await browser.press('Edit the exporter');
  await browser.enter('[name=party_name]', 'Second Mines');
  await browser.see('Exporter: Second Mines');

  await open(`certificate/${imports[0]}`);
  await browser.act('cert.arrive');
  await browser.type('[name=consignor_name]', 'Sample Mines');
  await browser.enter('[name=consignor_address]', 'Gaborone');
  await browser.see('not recorded on the ledger');
  await browser.press('Sign');
  await browser.see('Exporter’s details entered');
  send('IN', {action: 'receipt.confirm', number: imports[0], carats: '1500.00'});
  send('IN', {action: 'receipt.acknowledge', number: imports[1], carats: '1500.00', parcels: 2, seals_intact: true});
  rename('Third Name');

  await browser.signIn(node, keyFile('IN', 'trader-IN-TRADER-01'));
  await browser.see('Second Mines');
  postAsIndia('certificate-companies', {number: imports[1], name: 'Amended Name', reason: 'As on the paper'});
  await open(`certificate/${imports[1]}`);
  await browser.see('After: Amended Name');
  await browser.see('India · Renamed Exports');
  await open(`paper/${imports[0]}?receipt`);
  await browser.see('Sample Mines');
  await browser.see('Renamed Exports');
});
