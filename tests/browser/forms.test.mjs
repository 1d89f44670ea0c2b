// Tests that forms parse typed input and show each error beside its field, and tests the review of a single event.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {fillCertificate} from './support/certificate_form.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {startNetwork} from './support/network.mjs';
import {daysAgo, issue, keyFile, kimberlite, rowsAt, send} from './support/office.mjs';

const {nodes} = await startNetwork({validators: ['IN']});
let browser;

before(async () => {
  browser = await Browser.open();
  await browser.signIn(nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
  await browser.visit(`http://${nodes.IN}/new`);
});
after(async () => browser?.close());

const record = (number) => JSON.parse(kimberlite('--json', 'show', number)).record;
const texts = (selector) =>
    browser.run('return [...document.querySelectorAll(arguments[0])].map((one) => one.innerText.trim())', selector);
const values = (selector) =>
    browser.run('return [...document.querySelectorAll(arguments[0])].map((one) => one.value)', selector);
const errorAt = (name) => browser.run(
    'return document.querySelector(`[name="${arguments[0]}"]`).closest(".field").querySelector(".error").textContent.trim()',
    name);
/// Returns the node's own words in the error summary, whether or not they are folded away.
const errorDetails = () => browser.run(
    'return [...document.querySelectorAll(".error-summary .error-detail bdi")].map((one) => one.textContent)');
const sign = () => browser.click('.review button.primary');

/// Types `typed` into a field, submits the form, and expects `fault` beside that field.
async function refused(name, typed, fault) {
  await browser.type(`[name="${name}"]`, typed);
  await browser.press('Continue');
  await browser.see(fault);
  assert.match(await errorAt(name), new RegExp(fault.replace(/[?.]/g, '\\$&')));
}

/// Opens the form at `path`, or else the form of the action `event` on the page at `path`.
async function openForm(path, event) {
  await browser.visit(`http://${nodes.IN}${path}`);
  if (event) await browser.act(event);
  await browser.find('form.event');
}

test('each parse error is shown beside its field', async () => {
  await browser.type('[name=number]', 'in 501');
  await refused('importer', 'Atlantis', 'Atlantis is not a known country');
  await browser.type('[name=importer]', 'Belgium');
  await browser.run('document.activeElement.blur()');
  await browser.see(
      'This country (Belgium) is represented in the Kimberley Process by another participant (European Community).');
  await browser.choose('basis', 'production');
  await browser.type('[name=origin]', 'India');
  await refused('hs_lines[0].weight_centicarats', '100.005', '100.005 could mean 100005 or 100.005');
  await browser.type('[name="hs_lines[0].weight_centicarats"]', '1 250,50 ct');
  await browser.type('[name="hs_lines[0].value_cents"]', 'US$ 85.272,31');
  await refused('parcels', 'one', 'one is not a whole number');
  await browser.type('[name=parcels]', '1');
  await browser.press('Continue');
  assert.equal(await errorAt('hs_lines[0].code'), 'Choose the HS code.');
});

test('valid input is normalised before it is signed', async () => {
  await browser.type('[name=exporter_trader]', 'in-trader-01');
  await browser.type('[name=importer_trader]', 'ec-trader-01');
  await browser.choose('hs_lines[0].code', '710231');
  await browser.press('Continue');
  await sign();
  await browser.find('#notice');
  const {importer, origin, carats, usd, hs} = record('IN-0000501');
  assert.deepEqual([importer, origin, carats, usd, hs[0].carats], ['EC', 'IN', '1250.50', '85272.31', '1250.50']);
});

async function reviewVoiding(node) {
  await browser.visit(`http://${node}/certificate/IN-0000501`);
  await browser.act('cert.void');
  await browser.press('Continue');
  assert.equal(await errorAt('cause'), 'Fill in “Reason”.');
  await browser.type('[name=cause]', 'a typing error');
  await browser.press('Continue');
  await browser.find('.review');
}

async function assertVoidingIsGuarded(node) {
  await reviewVoiding(node);
  await browser.see('I understand that this cannot be undone');
  const isDisabled = () => browser.run('return document.querySelector(".review button.primary").disabled');
  assert.equal(await isDisabled(), true);
  await browser.click('.final input');
  assert.equal(await isDisabled(), false);
}

test('voiding needs a reason, but is not called irreversible where a correction can undo it', async () => {
  await reviewVoiding(nodes.IN);
  assert.doesNotMatch(await browser.text(), /cannot be undone/);
});

test('an event that no correction can undo needs an extra confirmation', async (context) => {
  const proxy = await FaultProxy.open(nodes.IN);
  context.after(() => proxy.stop());
  // Voiding is then irreversible, as it is before rules version 5.
  const unmarked = (name, value) => name === 'reversible_since' ? undefined : value;
  proxy.change = (path, content) => path === '/v1/schema' ? JSON.stringify(JSON.parse(content, unmarked)) : undefined;
  const node = new URL(proxy.address).host;
  await browser.signIn(node, keyFile('IN', 'body-IN-AUTHORITY'));
  await assertVoidingIsGuarded(node);
  await browser.signIn(nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
});

test('the Enter key never signs, and Back keeps what was typed', async () => {
  await openForm('/certificate/IN-0000501', 'cert.ship');
  await browser.enter('[name=seals]', 'IN 10234; IN 10235');
  await browser.find('.review');
  assert.equal(await browser.run('return document.activeElement.textContent'), 'Check before you sign');
  await browser.pressKeys('.review button.primary', 'Enter');
  await browser.see('You cannot sign by pressing Enter.');
  await browser.press('Back');
  assert.deepEqual(await values('[name=seals]'), ['IN 10234; IN 10235']);
  assert.equal(record('IN-0000501').state, 'issued');
});

test('seals are split at semicolons, and the space bar signs', async () => {
  await browser.press('Continue');
  await browser.pressKeys('.review button.primary', ' ');
  await browser.see('Signed and recorded.');
  assert.deepEqual(record('IN-0000501').seals, ['IN 10234', 'IN 10235']);
});

test('a receipt needs a typed weight, and shows the importer’s figures beside it', async () => {
  const number = 'BW-0000502';
  issue(number, 'IN', {importer_trader: 'IN-TRADER-02'});
  send('BW', {action: 'cert.ship', number, seals: ['S-502']});
  const report =
      {action: 'receipt.acknowledge', number, carats: '150.00', usd: '88000.00', parcels: 2, seals_intact: false};
  kimberlite('send', JSON.stringify(report), '--as', 'IN', '--office', 'IN-TRADER-02');
  await rowsAt(nodes.IN, 'tables');
  await openForm(`/certificate/${number}`, 'receipt.confirm');
  assert.deepEqual(await values('[name=weight_centicarats], [name=parcels]'), ['', '']);
  await browser.press('Continue');
  assert.equal(await errorAt('weight_centicarats'), 'Fill in “Measured weight”.');
  assert.equal(await errorAt('parcels'), 'Fill in “Number of parcels received”.');
  await browser.type('[name=weight_centicarats]', '1499');
  assert.equal((await texts('.step .compare tbody tr:last-child td')).pop(), 'Not reported');
  await browser.type('[name=parcels]', '2');
  const weights = async (within) =>
      (await texts(`${within} .compare tbody tr:first-child td`)).map((text) => text.split('\n')[0]);
  assert.deepEqual(await weights('.step'), ['1,500.00', '150.00', '1,499.00']);
  await browser.press('Continue');
  await browser.find('.review');
  assert.deepEqual(await weights('.review'), ['1,500.00', '150.00', '1,499.00']);
  assert.match((await texts('.review'))[0], /The importing trader did not confirm intact seals\./);
  assert.equal(
      (await texts('.review .warned'))[0],
      'The importing trader reports 150.00 carats, but you are confirming 1,499.00.');
  const today = new Date().toLocaleDateString('en-GB', {day: 'numeric', month: 'short', year: 'numeric'});
  assert.deepEqual(
      await texts('.review .fields td'),
      [number, 'IN-AUTHORITY', '1,499.00 ct', 'US$88,000.00', '2', 'Botswana', today]);
});

test('the node’s refusal appears once at its field, and its own words only in the summary', async () => {
  await browser.press('Back');
  await refused(
      'weight_centicarats', '1600',
      'The goods weigh more than declared. Hold them until the certificate is corrected, or refuse them.');
  assert.equal(
      await errorAt('weight_centicarats'),
      'The goods weigh more than declared. Hold them until the certificate is corrected, or refuse them.');
  assert.equal((await texts('.error-summary li')).length, 1);
  assert.match((await errorDetails())[0], /by more than the tolerance of 0\.50%/);
});

test('a generated form lists all errors at once, also inside a list', async () => {
  await openForm('/events/cert.amend_record');
  await browser.find('[name=issue_day]');
  await browser.type('[name=parcels]', 'two');
  await browser.type('[name="hs_lines[0].weight_centicarats"]', '12');
  await browser.click('details.folded > summary');
  await browser.type('[name=scan_digest]', 'abc');
  await browser.press('Continue');
  assert.deepEqual(await texts('.error-summary li'), [
    'Fill in “Certificate number”.', 'Number of parcels: two is not a whole number. Use only digits, such as 12.',
    'Select an answer for “HS code”.',
    'Digital fingerprint of the scanned file (SHA-256): Enter exactly 64 characters, using only the digits 0 to 9 and the letters a to f.',
    'Fill in “Reason”.'
  ]);
  assert.equal(await browser.run('return document.activeElement.className'), 'error-summary');
  await browser.press('Fill in “Reason”.');
  assert.equal(await browser.run('return document.activeElement.name'), 'cause');
  assert.deepEqual(await values('[name=parcels]'), ['two']);
  assert.doesNotMatch(await browser.text(), /YYYY|repeat for each/);
});

test('the most recent trader is suggested first', async () => {
  await browser.click('[name=importer_trader]');
  await browser.find('[name=importer_trader][list]');
  assert.deepEqual(await values('[name=importer_trader] + datalist option'), ['IN-TRADER-02', 'IN-TRADER-01']);
});

test('a refusal shows localised advice at its field', async () => {
  await browser.run('localStorage.setItem("kimberlite-language", "fr")');
  await browser.visit(`http://${nodes.IN}/new`);
  await fillCertificate(browser, {
    number: 'IN-0000501',
    importer: 'EC',
    carats: '1',
    usd: '80',
    parcels: '1',
    exporter_trader: 'IN-TRADER-01',
    importer_trader: 'EC-TRADER-01'
  });
  await browser.click('form.certificate [type=submit]');
  await browser.find('.error-summary');
  const advice = JSON.parse(readFileSync(new URL('../../node/console/words/reasons/fr.json', import.meta.url)));
  assert.equal(await errorAt('number'), advice.DUPLICATE_NUMBER);
  assert.deepEqual(await errorDetails(), ['the number IN-0000501 has already been used']);
  await browser.run('localStorage.removeItem("kimberlite-language")');
});

test('an earlier date of receipt or shipment asks for the reason, at the field for that reason', async () => {
  const late = {issue_date: daysAgo(9), late_cause: 'Power cut'};
  issue('IN-0000503', 'EC', late);
  issue('BW-0000503', 'IN', late);
  send('BW', {action: 'cert.ship', number: 'BW-0000503', ship_date: daysAgo(8), late_cause: 'Power cut'});
  const forms = [
    ['IN-0000503', 'cert.ship', 'ship_day', {seals: 'S-503'}],
    ['BW-0000503', 'receipt.confirm', 'receipt_day', {weight_centicarats: '1500', parcels: '2'}]
  ];
  for (const [number, event, date, fields] of forms) {
    await openForm(`/certificate/${number}`, event);
    await browser.press('Other date');
    for (const [name, text] of Object.entries(fields)) await browser.type(`[name=${name}]`, text);
    await browser.choose(date, daysAgo(6));
    await browser.press('Continue');
    assert.equal(await errorAt(date), '');
    assert.match(await errorAt('late_cause'), /Give the reason for the late entry/);
    await browser.type('[name=late_cause]', 'Power cut');
    await browser.press('Continue');
    await browser.find('.review');
  }
});

test('a form offers only the choices that its event allows, and preselects none', async () => {
  await browser.signIn(nodes.IN, keyFile('IN', 'root'));
  await openForm('/events/key.register');
  assert.deepEqual(await values('[name=kind]'), ['body', 'trader', 'delegate', 'administrator']);
  assert.deepEqual(await values('[name=kind]:checked'), []);
});
