// Tests what an officer sees if something is wrong, with a pilot's settings: a consignee with another company's trader
// ID, and the one box and one main button of a certificate with a problem.
import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {fillCertificate} from './support/certificate_form.mjs';
import {alarmsOn} from './support/colours.mjs';
import {asPilot, onPaper, startNetwork} from './support/network.mjs';
import * as office from './support/office.mjs';

const disputedWordsMax = 280;
const network =
    await startNetwork({validators: ['BW', 'IN'], change: (template) => asPilot(template) + onPaper('AO', 'Angola')});
const buyer = 'Sample Polishing Pvt Ltd';
const otherName = /trader ID IN-TRADER-01 belongs to Sample Polishing Pvt Ltd on certificate BW-0000001/;
const disputed = 'BW-0000001';
let browser, node;

before(async () => browser = await Browser.open());
after(() => browser?.close());

function signIn(code, key = `body-${code}-AUTHORITY`) {
  node = network.nodes[code];
  return browser.signIn(node, office.keyFile(code, key));
}
const open = (path) => browser.visit(`http://${node}/${path}`);
const textsOf = (selector) =>
    browser.run('return [...document.querySelectorAll(arguments[0])].map((one) => one.innerText.trim())', selector);
const valuesOf = (...names) =>
    browser.run('return arguments[0].map((name) => document.getElementsByName(name)[0].value)', names);
const dutiesAbout = async (number) =>
    (await office.rowsAt(network.nodes.IN, `today?about=${number}`)).map((row) => `${row.participant} ${row.duty_id}`);

function ship(number, carats = '500.00') {
  office.issue(number, 'IN', {carats, usd: '75000.00', hs: [{hs: '710231', carats, usd: '75000.00'}]});
  office.send('BW', {action: 'cert.ship', number, seals: ['S1']});
}

/// Opens a certificate, and returns the texts of its problem boxes and of its main buttons.
async function problemsOf(number) {
  await open(`certificate/${number}`);
  await browser.find('.verified');
  return {boxes: await textsOf('main > :is(.problem, .concerns, .alert)'), buttons: await textsOf('main .primary')};
}

async function reviewed() {
  await browser.press('Continue');
  await browser.find('.review');
  return (await textsOf('.review .concerns')).join();
}

test('a new name clears the copied address and trader ID, and the earlier name brings them back', async () => {
  await signIn('BW');
  await open('new');
  await fillCertificate(browser, {
    exporter_trader: 'BW-TRADER-01',
    importer: 'India',
    consignee_name: buyer,
    consignee_address: '9 Sample Road, Surat',
    importer_trader: 'IN-TRADER-01',
    carats: '1250.40',
    usd: '187560',
    parcels: '2'
  });
  assert.equal(await reviewed(), '');
  await browser.click('.review .primary');
  await browser.see(`Certificate ${disputed} is signed`);
  await open(`new?copy=${disputed}`);
  await browser.type('[name=consignee_name]', 'Other Cutters LLP');
  assert.deepEqual(await valuesOf('consignee_address', 'importer_trader'), ['', '']);
  await browser.see('The earlier consignee’s address and trader ID were removed.');
  await browser.type('[name=consignee_name]', buyer);
  assert.deepEqual(await valuesOf('consignee_address', 'importer_trader'), ['9 Sample Road, Surat', 'IN-TRADER-01']);
});

test('typing replaces a trader ID that was filled in during the click on its empty field', async () => {
  await open('new');
  await browser.type('[name=consignee_name]', buyer);
  await browser.click('[name=importer_trader]');
  await browser.command('Input.insertText', {text: 'IN-TRADER-01'});
  assert.deepEqual(await valuesOf('consignee_address', 'importer_trader'), ['9 Sample Road, Surat', 'IN-TRADER-01']);
});

test('a suggested consignee does not outlast its name either, but what the officer typed does', async () => {
  for (const name of ['consignee_name', 'importer']) await browser.type(`[name=${name}]`, '');
  await browser.type('[name=consignee_address]', '2 Other Street');
  await browser.enter('[name=consignee_name]', buyer);
  assert.deepEqual(await valuesOf('consignee_address', 'importer_trader'), ['2 Other Street', 'IN-TRADER-01']);
  await browser.type('[name=consignee_name]', 'Other Cutters LLP');
  assert.deepEqual(await valuesOf('consignee_address', 'importer_trader'), ['2 Other Street', '']);
});

test(
    'a typed trader ID of another company gets a warning, and another spelling of the same name does not', async () => {
      await fillCertificate(
          browser,
          {exporter_trader: 'BW-TRADER-01', importer_trader: 'IN-TRADER-01', carats: '90', usd: '13000', parcels: '1'});
      assert.match(await reviewed(), otherName);
      await browser.click('.step .link');
      await browser.type('[name=consignee_name]', 'SAMPLE Polishing Pvt. Ltd.');
      assert.equal(await reviewed(), '');
    });

test('an application and a register get the same warning', async () => {
  await signIn('BW', 'trader-BW-TRADER-02');
  await open('apply');
  await fillCertificate(browser, {
    importer: 'India',
    consignee_name: 'Other Cutters LLP',
    consignee_address: '2 Other Street',
    importer_trader: 'IN-TRADER-01',
    carats: '90',
    usd: '13000',
    parcels: '1'
  });
  await browser.press('Continue');
  await browser.find('.check-answers');
  assert.doesNotMatch(await browser.text(), /Sample Polishing/, 'a trader must not learn another trader’s buyer');
  await browser.press('Submit application');
  await browser.see('Waiting for review');
  await signIn('BW');
  await open('application/1');
  await browser.find('.concerns');
  assert.match((await textsOf('.concerns')).join(), otherName);

  const file = join(network.home, 'exports.csv');
  writeFileSync(file, [
    'number,importer,basis,origin,carats,usd,parcels,hs,exporter_trader,importer_trader,importer_name',
    'BW-0000090,IN,production,BW,91.00,13000.00,1,710231,BW-TRADER-01,IN-TRADER-01,Other Cutters LLP',
    `BW-0000091,IN,production,BW,92.00,14000.00,1,710231,BW-TRADER-01,IN-TRADER-01,${buyer}`
  ].join('\n'));
  const {doubts} = JSON.parse(office.kimberlite('--json', 'import', file, '--as', 'BW', '--check'));
  assert.deepEqual(doubts.map(({line, doubt, values}) => [line, doubt, values.name]), [[2, 'other_name', buyer]]);
  await open('import');
  await browser.chooseFile('main [type=file]', file);
  await browser.find('.review .concerns');
  assert.deepEqual(
      (await textsOf('.review .warned')).map((text) => otherName.test(text) && text.includes('BW-0000090')), [true]);
});

test('a change of the name alone is questioned once, in both forms', async () => {
  await signIn('BW');
  const forms =
      [['Edit the importer', 'party_name', 'party_reason'], ['Change the details', 'consignee_name', 'cause']];
  for (const [at, [button, nameField, reasonField]] of forms.entries()) {
    const [before, name] = at === 0 ? [buyer, 'Rival Gems'] : ['Rival Gems', buyer];
    await open(`correct?record=certificate/${disputed}`);
    await browser.press(button);
    await browser.type(`[name=${nameField}]`, name);
    await browser.type(`[name=${reasonField}]`, 'Another buyer');
    await browser.click('form button[type=submit].big');
    await browser.see(`IN-TRADER-01 belongs to ${before}`);
    await browser.click('form button[type=submit].big');
    await browser.find('#notice');
  }
});

test('a disputed reweighing has one short box, and closing the dispute ends it', async () => {
  const number = disputed;
  office.send('BW', {action: 'cert.ship', number, seals: ['S1001', 'S1002']});
  office.send('IN', {action: 'receipt.acknowledge', number, carats: '1250.38', parcels: 2, seals_intact: true});
  office.send('IN', {action: 'receipt.confirm', number, carats: '1250.38'});
  office.send('IN', {action: 'receipt.dispute', number, cause: 'We weighed again and found 1,240.10 ct'});
  office.send('IN', {action: 'correct.receipt', number, carats: '1240.10', cause: 'Weighed again'});
  await signIn('IN');
  const {boxes, buttons} = await problemsOf(number);
  assert.equal(boxes.length, 1);
  assert.match(boxes[0], /^Receipt disputed[^]*We weighed again[^]*Your next step: close the dispute/);
  assert.deepEqual(buttons, ['Close the dispute']);
  assert.match((await textsOf('.log')).join(), /Short delivery: 1,240.10 of 1,250.40 ct/);
  const words = (await browser.text()).split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word));
  assert.ok(words.length <= disputedWordsMax, `${words.length} words`);

  await signIn('BW');
  const exporters = await problemsOf(number);
  assert.match(exporters.boxes[0], /Next step \(India\): close the dispute/);
  assert.deepEqual(exporters.buttons, []);

  office.send('IN', {action: 'receipt.close_dispute', number, cause: 'The receipt is corrected'});
  await signIn('IN');
  assert.deepEqual(await problemsOf(number), {boxes: [], buttons: []});
  assert.deepEqual(await alarmsOn(browser), ['1,240.10']);
  assert.ok(!(await dutiesAbout(number)).includes('IN rest_to_come'));
});

test('further goods are expected only if a parcel is missing', async () => {
  const number = 'BW-0000002';
  ship(number);
  office.send(
      'IN', {action: 'receipt.confirm', number, carats: '300.00', usd: '45000.00', parcels: 1, cause: 'In customs'});
  assert.deepEqual(await problemsOf(number), {boxes: [], buttons: ['Record the remaining goods']});
  assert.deepEqual(await dutiesAbout(number), ['IN rest_to_come']);
});

test('a seller’s new name clears the earlier address, and gets a warning', async () => {
  for (const [number, name] of [['BW-0000011', 'Sample Mining Ltd'], ['BW-0000012', 'Another Seller']]) {
    ship(number, `${number.slice(-2)}0.00`);
    await open(`certificate/${number}`);
    await browser.act('cert.arrive');
    await browser.find('[name=consignor_name]');
    const isFirst = number === 'BW-0000011';
    assert.deepEqual(await valuesOf('consignor_address'), [isFirst ? '' : 'Plot 1']);
    await browser.type('[name=consignor_name]', name);
    assert.deepEqual(await valuesOf('consignor_address'), ['']);
    await browser.type('[name=consignor_address]', 'Plot 1');
    assert.equal(/belonged to Sample Mining Ltd/.test(await reviewed()), !isFirst);
    await browser.click('.review .primary');
    await browser.find('#notice');
  }
});

test('held goods need a decision, and the review of their receipt has one list', async () => {
  const number = 'BW-0000003';
  ship(number, '510.00');
  office.send(
      'IN', {action: 'receipt.hold', number, cause: 'Torn bag', measured_carats: '480.00', seal_condition: 'broken'});
  const {boxes, buttons} = await problemsOf(number);
  assert.equal(boxes.length, 1);
  assert.match(boxes[0], /^Goods on hold[^]*Torn bag[^]*broken[^]*480.00/);
  assert.deepEqual(buttons, ['Decide on the goods']);
  await browser.click('main .primary');
  assert.deepEqual(await textsOf('.menu[open] li'), ['Confirm receipt', 'Refuse the goods', 'Seize the goods']);
  await browser.act('receipt.confirm');
  for (const [name, text] of Object.entries(
           {weight_centicarats: '480', parcels: '2', value_cents: '70000', cause: 'Inspected'}))
    await browser.type(`form.event [name=${name}]`, text);
  await reviewed();
  const [hold, ...others] = await textsOf('.review .concerns li');
  assert.match(hold, /Goods on hold[^]*broken seals[^]*Measured weight differs/);
  assert.deepEqual(others, ['The weight is 30.00 carats less than declared.']);
  assert.equal((await alarmsOn(browser)).filter((text) => text.length > 20).length, 1);
});

test('the exporter of held goods learns who ends its task', async () => {
  await signIn('BW');
  assert.match((await problemsOf('BW-0000003')).boxes[0], /or else wait for the importing office’s decision/);
  await open('today?list=other');
  await browser.see('this task ends when the importing office decides');
  await signIn('IN');
});

test('the report of a duplicate says whose root key must sign', async () => {
  const number = 'BW-0000004';
  ship(number, '520.00');
  office.send('IN', {action: 'cert.second_paper', number, found: 'Presented in Mumbai'});
  const importers = await problemsOf(number);
  assert.match(
      importers.boxes[0],
      /^Do not release[^]*Next step \(Botswana\): respond to the report, with the authority’s root key/);
  assert.deepEqual(importers.buttons, ['Hold the goods']);
  await signIn('BW');
  const exporters = await problemsOf(number);
  assert.match(exporters.boxes[0], /Your next step: respond to the report/);
  assert.deepEqual(exporters.buttons, []);
  await browser.press('View the report');
  await browser.see('Next step (Botswana): respond to the report');
  assert.doesNotMatch(await browser.text(), /By HS code/);
});

test('for an exporter on paper, the importer’s own root key ends the stop', async () => {
  const [goods, today] = [{carats: '300.00', usd: '27000.00'}, new Date().toISOString().slice(0, 10)];
  const nextMonth = new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 10);
  const number = 'AO-0000101-IN';
  office.send('IN', {
    action: 'cert.record',
    number: 'AO-0000101',
    issue_date: today,
    expiry_date: nextMonth,
    ...goods,
    parcels: 1,
    hs: [{hs: '710231', ...goods}]
  });
  office.send('IN', {action: 'cert.second_paper', number, found: 'Presented in Mumbai'});
  await signIn('IN');
  assert.match(
      (await problemsOf(number)).boxes[0],
      /Your next step: close the report once the matter is clear, with the authority’s root key/);
  await signIn('IN', 'root');
  assert.deepEqual((await problemsOf(number)).buttons, ['Report findings and close the incident']);
  await browser.click('main .primary');
  await browser.act('cert.close_incident');
  await browser.type('form.event [name=text]', 'Angola says that ours is genuine');
  await reviewed();
  await browser.click('.review .primary');
  await browser.find('#notice');
  assert.deepEqual((await problemsOf(number)).boxes, []);
});

test('banned goods on hold need a decision, which cannot be a receipt', async () => {
  const number = 'BW-0000005';
  office.kimberlite('ban', 'impose', 'BW', '--as', 'IN', '--instrument', 'Order 1', '--yes');
  ship(number, '530.00');
  office.send('IN', {action: 'receipt.hold', number, cause: 'Banned'});
  await signIn('IN');
  const {boxes, buttons} = await problemsOf(number);
  assert.match(boxes[0], /Order 1/);
  assert.deepEqual(buttons, ['Decide on the goods']);
  assert.doesNotMatch(await browser.run('return document.querySelector("main").textContent'), /Confirm receipt/);
});

test('More leads to each page that the navigation lacks, and that page has the link’s name', async () => {
  await signIn('IN');
  await open('more');
  await browser.find('.index');
  assert.deepEqual(
      (await textsOf('.nav a')).map((text) => text.replace(/ ?\d+$/, '')),
      ['Work queue', 'Certificates', 'Stock', 'Traders', 'Verify', 'More']);
  const linksOf = () =>
      browser.run('return [...document.querySelectorAll(".index a")].map((one) => [one.innerText, one.href])');
  const links = await linksOf();
  assert.equal(links.length, 18);
  for (const [name, address] of links.filter(([name]) => name !== 'Your keys and settings')) {
    await browser.visit(address);
    await browser.waitFor(name, 'return document.querySelector("main h1")?.innerText === arguments[0]', name);
    assert.deepEqual(await textsOf('.nav [aria-current]'), ['More'], name);
  }
  await browser.signOut();
  await open('more');
  await browser.find('.index');
  assert.deepEqual((await linksOf()).map(([name]) => name), ['Review visits', 'Explorer']);
});
