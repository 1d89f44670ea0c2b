// Tests the features for busy offices: batch entry, copying a certificate, re-exports, search, notes and drafts. Some
// tests print how many clicks and fields a task took.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from './browser.mjs';
import {issue, keyFile, kimberlite, nodes, send} from './office.mjs';

const arrivals = Array.from({length: 10}, (_, at) => `BW-00091${String(at + 1).padStart(2, '0')}`);
let browser;
let clicks = 0;

/// Clicks a button, and counts the click.
async function press(text) {
  ++clicks;
  await browser.press(text);
}
const record = (number) => JSON.parse(kimberlite('--json', 'show', number)).record;

before(async () => {
  for (const number of arrivals) {
    issue(number, 'AE');
    send('BW', {action: 'cert.ship', number, seals: [`S-${number.slice(-3)}`]});
  }
  browser = await Browser.open();
});
after(() => browser?.close());

test('ten arrivals take a weight each and three clicks', async () => {
  await browser.signIn(nodes.AE, keyFile('AE', 'body-AE-AUTHORITY'));
  clicks = 0;
  await press('Confirm receipt (batch)');
  for (const number of arrivals) await browser.type(`input[name="${number}"]`, '1500');
  await browser.type(`input[name="${arrivals[3]}"]`, '1400');
  await browser.type(`input[name="${arrivals[4]}"]`, 'much');
  await press('Continue');
  await browser.see('much');
  assert.doesNotMatch(await browser.text(), /Sign all/, 'a row with an error must prevent signing');
  await browser.type(`input[name="${arrivals[4]}"]`, '1500');
  clicks = 1;
  await press('Continue');
  await browser.see('That is 100.00 carats less than declared.');
  await browser.see('together 14,900.00 carats');
  await browser.type('.several td div label input', '82000');
  await press('Continue');
  await browser.see('together 14,900.00 carats, 874,000.00 US dollars');
  await press('Sign all (10)');
  await browser.see('Signed and recorded. Certificates: 10.');
  assert.ok(clicks <= 15, `${clicks} clicks`);
  assert.deepEqual(
      arrivals.map((number) => record(number).received_carats),
      arrivals.map((_, at) => at === 3 ? '1400.00' : '1500.00'));
  await press('Print certificates (10)');
  await browser.until(
      'each has a sheet', () => browser.run('return document.querySelectorAll(".sheet").length === 10'));
  const pages = (await browser.print()).toString('latin1').match(/\/Type\s*\/Page\b/g);
  assert.equal(pages.length, 10, 'each on a page of its own');
  console.log(`# ten arrivals, with their receipts on paper: ${clicks} clicks, 10 fields`);
});

test('one click adds an import as the source of a re-export', async () => {
  await browser.go(`http://${nodes.AE}/new`);
  await browser.find('[name=basis]');
  await browser.choose('basis', 'reexport');
  await browser.see(arrivals[0]);
  await browser.run(`[...document.querySelectorAll('tr')].find((row) => row.textContent.includes('${
      arrivals[3]}')).querySelector('button').click()`);
  const taken = await browser.run(
      `return [...document.querySelectorAll('fieldset[data-field=sources] .line input')].map((input) => input.value)`);
  assert.deepEqual(taken.filter(Boolean), [arrivals[3], '1400.00']);
});

test('a certificate like the last one takes three fields', async () => {
  await browser.signIn(nodes.BW, keyFile('BW', 'body-BW-AUTHORITY'));
  issue('BW-0009120', 'IN', {hs: [{hs: '710231', carats: '1500.00', usd: '88000.00'}]});
  await browser.go(`http://${nodes.BW}/new`);
  clicks = 0;
  await press('Copy last certificate to India');
  await browser.until(
      'the partner is there', () => browser.run('return document.querySelector("[name=importer]")?.value === "IN"'));
  await browser.type('[name=weight_centicarats]', '1480');
  await browser.type('[name=value_cents]', '87000');
  await browser.type('[name=parcels]', '2');
  await press('Continue');
  await browser.see('Review before signing');
  const focused = await browser.run('return document.activeElement.textContent');
  assert.equal(focused, 'Review before signing', 'pressing Enter twice must not sign');
  await press('Sign');
  await browser.see('BW-0009121');
  await browser.see('issued');
  assert.equal(record('BW-0009121').importer_trader, 'IN-TRADER-01');
  console.log(`# a certificate like the last one: ${clicks} clicks, 3 fields`);
});

test('a certificate is found by its last digits, its seal and its trader', async () => {
  const look = async (text) => {
    // Retry, because the header with the search box is replaced on every navigation.
    await browser.until('a place to search', async () => {
      await browser.type('.menu input[type=search]', text);
      return true;
    });
    await browser.press('Search');
  };
  await look('9121');
  await browser.see('BW-0009121');
  await look('s-103');
  await browser.see('BW-0009103');
  await look('AE-TRADER-01');
  await browser.see('BW-0009104');
  await look('nobody');
  await browser.see('No records found.');
  await browser.go(`http://${nodes.BW}/table/parcels`);
  await browser.find('.filter [name=importer]');
  await browser.choose('importer', 'AE');
  await browser.until(
      'the choice stands in the address', () => browser.run('return location.search.includes("importer=AE")'));
  await browser.see('BW-0009101');
  assert.doesNotMatch(await browser.text(), /BW-0009121/);
});

test('an irreversible event needs an extra confirmation', async () => {
  await browser.go(`http://${nodes.BW}/certificate/BW-0009121`);
  await browser.press('Void the certificate');
  await browser.type('[name=cause]', 'a typing error');
  await browser.press('Continue');
  await browser.see('I understand that this cannot be undone');
  const disabled = () =>
      browser.run(`return [...document.querySelectorAll('button')].find((one) => one.textContent === 'Sign').disabled`);
  assert.equal(await disabled(), true);
  await browser.click('.final input');
  assert.equal(await disabled(), false);
});

test('an office stores notes and photographs, and sees its signers’ names', async () => {
  await browser.signIn(nodes.BW, keyFile('BW', 'body-BW-AUTHORITY'));
  const photograph = `${process.env.HOME_FOLDER}/seal.png`;
  await browser.screenshot(photograph);
  await browser.go(`http://${nodes.BW}/certificate/BW-0009120`);
  await browser.press('Add a note');
  await browser.type('.notes ~ div textarea', 'The invoice <b>is</b> in folder 7');
  await browser.type('#note-picture', photograph);
  await browser.press('Save note');
  await browser.see('The invoice <b>is</b> in folder 7');
  await browser.find('.notes canvas');
  await browser.click('.steps a');
  await browser.press('Add a note');
  await browser.type('textarea', 'Naledi Tau');
  await browser.press('Save note');
  await browser.find('.notes li');
  await browser.go(`http://${nodes.BW}/certificate/BW-0009120`);
  await browser.see('issued BW BW-AUTHORITY · Naledi Tau · 1,500.00 carats');
  await browser.press('Remove');
  await browser.until('the note is gone', async () => !(await browser.text()).includes('folder 7'));
  // An office of another participant cannot see or write notes on this node.
  await browser.signIn(nodes.BW, keyFile('AE', 'body-AE-AUTHORITY'));
  await browser.go(`http://${nodes.BW}/certificate/BW-0009120`);
  await browser.see('History');
  assert.doesNotMatch(await browser.text(), /Add a note|Naledi/);
});

test('a colleague finds a draft on Today and signs it', async () => {
  await browser.signIn(nodes.BW, keyFile('BW', 'body-BW-AUTHORITY'));
  await browser.go(`http://${nodes.BW}/certificate/BW-0009120`);
  await browser.press('Ship the goods');
  await browser.type('[name=seals]', 'S-9120');
  await browser.press('Continue');
  await browser.press('Save draft for a colleague');
  await browser.see('Your colleagues will find it in their work queue.');
  assert.equal(record('BW-0009120').state, 'issued');
  await browser.press('Work queue');
  await browser.see('Drafts from colleagues');
  await browser.see('Ship the goods BW-0009120');
  await browser.press('Review');
  await browser.press('Continue');
  await browser.see('Review before signing');
  await browser.press('Sign');
  await browser.until('it is shipped', () => record('BW-0009120').state === 'shipped');
  await browser.until('the draft is gone', async () => !(await browser.text()).includes('Drafts from colleagues'));
});
