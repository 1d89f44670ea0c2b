// Plays an honest day of an exporting office, an importing office and their traders, with a pilot's settings and with
// scales that differ slightly. No page may show anything in amber or red.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {fillInspection} from './support/application.mjs';
import {Browser} from './support/browser.mjs';
import {fillCertificate} from './support/certificate_form.mjs';
import {alarmsOn} from './support/colours.mjs';
import {asPilot, onPaper, startNetwork} from './support/network.mjs';
import * as office from './support/office.mjs';
import {fillRecord} from './support/record_form.mjs';

const pilot = (template) => asPilot(template) + onPaper('AO', 'Angola');
const {nodes} = await startNetwork({validators: ['BW', 'IN'], change: pilot, settings: '\n[access]\nreaders = []\n'});
const [first, second, third] = [1, 2, 3].map((serial) => `BW-000000${serial}`);
const today = new Date().toISOString().slice(0, 10);
const nextMonth = new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 10);
let browser, node;

before(async () => browser = await Browser.open());
after(() => browser?.close());

/// Waits for `selector`, and asserts that the page is quiet.
async function quiet(selector) {
  await browser.find(selector);
  assert.deepEqual(await alarmsOn(browser), [], await browser.run('return location.href'));
}

async function signIn(code, key = `body-${code}-AUTHORITY`, at = nodes[code]) {
  node = at;
  await browser.signIn(node, office.keyFile(code, key));
  await quiet('main h1');
}

async function open(path, selector = 'main .card') {
  await browser.visit(`http://${node}/${path}`);
  await quiet(selector);
}

async function fill(fields) {
  for (const [name, text] of Object.entries(fields))
    await browser.type(`:is(.step, main:not(:has(.step))) [name="${name}"]`, text);
}

/// Presses `button`, and signs the review that it opens. An honest signature needs no tick box.
async function sign(button = 'Continue') {
  await browser.press(button);
  await quiet('.review .sign-card');
  assert.equal(await browser.run('return document.querySelector(".review :not([hidden]) > [type=checkbox]")'), null);
  await browser.click('.review button.primary');
  await browser.waitFor('it is signed', 'return !document.querySelector(".review")');
  await quiet('main .card');
}

async function nameCompany(trader, name) {
  await browser.visit(`http://${node}/traders/${trader}`);
  await browser.press('Add details');
  await fill({name, address: '1 Sample Road'});
  await browser.press('Save details');
  await browser.find('#notice');
}

const mainButton = () => browser.run('return document.querySelector("main .primary").innerText');
const textOf = (selector) => browser.run('return document.querySelector(arguments[0]).innerText', selector);

/// Records a paper of this many whole carats, and enters a weight that is 0.02 ct less.
async function recordPaper(number, importer, carats = 300) {
  await open('import?record', 'form.recording');
  await fillRecord(browser, {
    number,
    carats: String(carats),
    usd: String(carats * 90),
    issue_day: today,
    expiry_day: nextMonth,
    importer_trader: importer
  });
  await sign();
  await quiet('.step form.event');
  await fill({weight_centicarats: `${carats - 1}.98`, parcels: '1'});
}

test('a trader applies, and the office inspects, issues, seals and prints', async () => {
  await signIn('BW');
  await nameCompany('BW-TRADER-01', 'Sample Mining Ltd');
  await signIn('BW', 'trader-BW-TRADER-01');
  await open('apply', 'form.certificate');
  await fillCertificate(browser, {
    importer: 'India',
    consignee_name: 'Sample Polishing Pvt Ltd',
    consignee_address: '9 Sample Road, Surat',
    importer_trader: 'IN-TRADER-01',
    carats: '1250.40',
    usd: '187560',
    parcels: '2'
  });
  await browser.press('Continue');
  await quiet('.check-answers');
  await browser.press('Submit application');
  await browser.see('Waiting for review');
  await quiet('main .card');

  await signIn('BW');
  await open('application/1');
  await fillInspection(browser, {carats: '1250.39', parcels: '2'});
  await sign('Approve');
  assert.equal(await mainButton(), 'Seal and release');
  await browser.press('Seal and release');
  await quiet('form.event');
  await fill({seals: 'S1001; S1002'});
  await sign();
  await browser.see('S1001, S1002');
  assert.equal(await mainButton(), 'Print certificate');
  await browser.press('Print certificate');
  await browser.press('Edit the authority');
  await fill({authority_name: 'Sample Diamond Office', authority_address: 'Gaborone'});
  await browser.press('Save');
  await browser.see('Sample Diamond Office');
  await quiet('.sheet');
  assert.match(await textOf('.sheet'), /S1001/);
});

test('the office copies a certificate for the same buyer, and ships both in one batch', async () => {
  for (const [carats, usd] of [['800.00', '120000'], ['640.20', '96000']]) {
    await open(`new?copy=${first}`, 'form.certificate');
    await fillCertificate(browser, {carats, usd, parcels: '1'});
    await sign();
  }
  await open('several/cert.ship', '.several');
  await fill({[second]: 'S1003', [third]: 'S1004'});
  await sign();
});

test('the importing trader and its office weigh 0.02 ct less, and the receipt names everybody', async () => {
  await signIn('IN');
  await nameCompany('IN-TRADER-01', 'Sample Polishing Pvt Ltd');
  await signIn('IN', 'trader-IN-TRADER-01');
  await open(`my/${first}`, 'main form');
  await fill({carats: '1250.38', parcels: '2'});
  await browser.choose('seals', 'yes');
  await sign();
  await open(`my/${first}`);

  await signIn('IN');
  await open(`certificate/${first}`);
  await browser.act('receipt.confirm');
  await quiet('form.event');
  assert.match(await textOf('.step'), /Importer: Sample Polishing Pvt Ltd/);
  assert.doesNotMatch(await textOf('.step'), /Reason/);
  await fill({weight_centicarats: '1250.38', parcels: '2', consignor_name: 'Sample Mining Ltd'});
  await sign();
  await browser.see('Receipt confirmed');
  assert.match(await textOf('.compare'), /1,250.38\s+0.02 less\s+1,250.38\s+0.02 less/);

  await open(`paper/${first}?receipt`, '.sheet');
  await browser.press('Edit the authority');
  await fill({authority_name: 'Sample Import Council'});
  await browser.press('Save');
  await browser.see('Sample Import Council');
  await signIn('IN', 'trader-IN-TRADER-01');
  await open(`paper/${first}?receipt`, '.sheet');
  assert.match(await textOf('.sheet'), /Sample Import Council[^]*Sample Polishing Pvt Ltd[^]*Sample Mining Ltd/);
});

test('the office weighs a batch that is still in customs, and knows its seller from the earlier import', async () => {
  await signIn('IN');
  await open('several/receipt.confirm', '.several');
  await fill({[second]: '799.98', [third]: '640.21'});
  await browser.click('#all-seals');
  await browser.press('Goods are still in customs');
  await sign();
  await open(`paper/${second}?receipt`, '.sheet');
  assert.match(await textOf('.sheet'), /Sample Mining Ltd/);
  await open(`certificate/${second}`);
  await browser.see('Goods are still in customs');
});

test('the office records papers for an enrolled importer and for another, and confirms them at once', async () => {
  await recordPaper('AO-0000101', 'Sample Polishing Pvt Ltd');
  assert.equal(await browser.run('return document.querySelector(".step [name=cause]").required'), true);
  await browser.press('Goods are still in customs');
  await sign();
  await recordPaper('AO-0000102', 'Unlisted Cutters LLP', 410);
  await fill({weight_centicarats: '410.01'});
  await browser.press('The importing company is not enrolled');
  await sign();
  await open('paper/AO-0000102-IN?receipt', '.sheet');
  assert.match(await textOf('.sheet'), /Unlisted Cutters LLP[^]*Example Mining Lda/);
  const rows = await office.rowsAt(nodes.IN, 'participants');
  assert.doesNotMatch(
      JSON.stringify(rows) + office.kimberlite('--json', 'show', 'AO-0000102-IN', '--read-as', 'IN'), /Unlisted/i);
});

test('the office re-exports those goods to a buyer that is not enrolled', async () => {
  await open('stock');
  await open('new?source=AO-0000101-IN', 'form.certificate');
  await fillCertificate(browser, {
    basis: 'reexport',
    importer: 'Belgium',
    consignee_name: 'Sample Gems NV',
    carats: '100',
    usd: '9000',
    parcels: '1'
  });
  await fill({'sources[0].weight_centicarats': '100'});
  await quiet('#source-origins .alert');
  await sign();
  for (const path of ['today', 'certificates', 'stock?list=lots', 'more']) await open(path);
});

test('a weight beyond the tolerance is amber, so this test can see an alarm', async () => {
  await recordPaper('AO-0000103', 'Sample Polishing Pvt Ltd', 320);
  await fill({weight_centicarats: '290'});
  assert.deepEqual(await alarmsOn(browser), ['290.00']);
});

for (const policy of ['authority_only', 'importer_suffices']) {
  test(`under the policy ${policy}, a recorded paper is confirmed at once, and without a reason`, async () => {
    const change = (template) => pilot(template).replace('code = "IN"\n', `$&receipt_policy = "${policy}"\n`);
    await signIn('IN', undefined, (await startNetwork({validators: ['IN'], change})).nodes.IN);
    await recordPaper('AO-0000101', 'IN-TRADER-01');
    assert.doesNotMatch(await textOf('.step'), /Reason/);
    await sign();
    await browser.see('Receipt confirmed');
  });
}
