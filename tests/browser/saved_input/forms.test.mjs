// Tests that each kind of form restores its input for its own subject only, and tests the browser's Back button.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {fillCertificate} from '../support/certificate_form.mjs';
import {LocalConsole, selectKey} from '../support/local_console.mjs';
import {startNetwork} from '../support/network.mjs';
import {issue, keyFile, kimberlite, send} from '../support/office.mjs';

import {offersIn, storedIn, storeRecord, valuesIn} from './records.mjs';

const {nodes} = await startNetwork({validators: ['IN']});
const [first, second, third, inStock] = [1, 2, 3, 4].map((at) => `BW-000000${at}`);
const [officerKey, traderKey, rootKey] =
    ['body-IN-AUTHORITY', 'trader-IN-TRADER-01', 'root'].map((name) => keyFile('IN', name));
const goods = {
  importer: 'AE',
  carats: '120',
  usd: '7200',
  parcels: '1',
  consignee_name: 'Gems',
  consignee_address: 'Quay'
};
let browser;

before(async () => {
  for (const number of [first, second, third, inStock]) {
    issue(number, 'IN');
    send('BW', {action: 'cert.ship', number, seals: ['S-1']});
  }
  send('IN', {action: 'receipt.confirm', number: inStock});
  browser = await Browser.open();
  await browser.signIn(nodes.IN, officerKey);
});
after(() => browser?.close());

const values = (...names) => valuesIn(browser, ...names);
const stateOf = (number) => JSON.parse(kimberlite('--json', 'show', number)).record.state;
const batchOf = (...numbers) => `several/receipt.confirm?numbers=${numbers}`;
const hasSaved = async (text) => (await storedIn(browser)).some(([id]) => id.includes(text));

/// Opens the page at `path`, and presses the `buttons`.
async function open(path, ...buttons) {
  await browser.visit(`http://${nodes.IN}/${path}`);
  for (const text of buttons) await browser.press(text);
}

async function reload() {
  await browser.run('');
  await browser.reload();
}

/// Types the `typed` texts into the form that open() reaches by `way`. Expects that the form at `otherWay` does not
/// offer them, and that the first one restores them. Leaves that form open.
async function assertRestored(way, typed, otherWay) {
  await open(...way);
  for (const [name, text] of Object.entries(typed)) await browser.type(`main [name="${name}"]`, text);
  if (otherWay) {
    await open(...otherWay);
    assert.equal(await offersIn(browser), 0);
  }
  await open(...way, 'Resume');
  assert.deepEqual(await values(...Object.keys(typed)), Object.values(typed));
}

test('the weights of a batch survive a reload, and belong to their certificates', async () => {
  await open(batchOf(first, second));
  await browser.type(`[name="${first}"]`, '1499,9');
  await browser.type(`[name="${second}"]`, '1500');
  await browser.choose(`seals-${second}`, 'no');
  await browser.press('All seals are intact');
  await reload();
  await browser.press('Resume');
  assert.deepEqual(
      await values(first, second, `parcels-${first}`, `seals-${first}`, `seals-${second}`),
      ['1499,9', '1500', '2', 'yes', 'no']);
  await open(batchOf(third));
  assert.equal(await offersIn(browser), 0);
  await open(batchOf(second, third), 'Start again');
  assert.deepEqual(await values(second), ['']);
  await open(batchOf(third, second, first), 'Resume');
  assert.deepEqual(await values(first, second, third), ['1499,9', '', '']);
});

test('Back returns from a review to its form, and neither Forward nor a reload signs', async () => {
  const address = await browser.run('return location.href');
  const review = async () => {
    await browser.press('Continue');
    await browser.find('.review');
  };
  const isOnForm = () =>
      browser.run('return !document.querySelector(".step") && location.href === arguments[0]', address);
  await review();
  await browser.back();
  assert.deepEqual([await isOnForm(), await offersIn(browser), await values(first)], [true, 0, ['1499,9']]);
  await browser.run(
      `history.forward(); return new Promise((resolve) => addEventListener('popstate', () => resolve()))`);
  assert.deepEqual([await isOnForm(), await offersIn(browser), await values(first)], [true, 0, ['1499,9']]);
  await review();
  await reload();
  await browser.press('Resume');
  assert.deepEqual([await isOnForm(), await values(first), stateOf(first)], [true, ['1499,9'], 'shipped']);
});

test('one press of Back leaves a page whose steps are closed', async () => {
  await open(`certificate/${third}`);
  await browser.act('receipt.hold');
  await browser.type('[name=cause]', 'Wet parcel');
  await browser.press('Continue');
  await browser.find('.review');
  await browser.back();
  assert.deepEqual(
      [await browser.run('return !document.querySelector(".review")'), await values('cause')], [true, ['Wet parcel']]);
  await browser.press('Continue');
  await browser.find('.review');
  await browser.press('Back');
  await browser.press('Back');
  await browser.back();
  await browser.waitFor('the earlier page', 'return location.pathname.startsWith("/several/")');
});

test('Back does not close a review that is sending, and only the signed rows are deleted', async () => {
  await browser.press('Resume');
  await browser.type(`[name="${second}"]`, '150');
  await browser.press('All seals are intact');
  await browser.press('Continue');
  await browser.find('.review');
  const isOpen = await browser.run(`const {fetch} = window;
    const wentBack = new Promise((resolve) => addEventListener('popstate', resolve));
    window.fetch = (...request) => wentBack.then(() => fetch(...request));
    document.querySelector('.review button.primary').click();
    history.back();
    return wentBack.then(() => document.querySelector('.review') !== null);`);
  assert.ok(isOpen);
  await browser.see('The import of 1 shipment is confirmed.');
  assert.deepEqual([await hasSaved(first), await hasSaved(second)], [false, true]);
});

test('a re-export, a copy and a colleague’s draft each restore their own input', async () => {
  issue('IN-0000001', 'AE', {hs: [{hs: '710231', carats: '1500.00', usd: '88000.00'}]});
  await assertRestored([`new?source=${inStock}`], {consignee_name: 'From Stock'}, ['new?copy=IN-0000001']);
  assert.deepEqual(await values('basis', 'sources[0].number'), ['reexport', inStock]);
  await assertRestored(['new?copy=IN-0000001'], {consignee_name: 'Copied'});
  await fillCertificate(browser, goods);
  await browser.press('Continue');
  await browser.press('Save draft for a colleague');
  await browser.see('Your colleagues will find it in their work queue.');
  await assertRestored(['today?list=drafts', 'Review'], {parcels: '7'}, ['new?copy=IN-0000001']);
});

test('notes, companies and a consignee are restored, and deleted once the node has them', async () => {
  const notes = (number) => [`certificate/${number}`, 'Add an internal note'];
  await assertRestored(notes(second), {note: 'Invoice in folder 7'}, notes(third));
  await browser.press('Save note');
  await assertRestored(['paper/IN-0000001', 'Edit the importer'], {party_name: 'Gems', party_address: 'Quay\n1'});
  await browser.press('Save');
  await assertRestored(
      ['traders', 'Invite a trader'], {name: 'New Cutters', email: 'desk@example.org', person_name: 'Person A'});
  await browser.press('Create link');
  await browser.find('#enrolment-link');
  await assertRestored([await browser.run('return location.pathname.slice(1)'), 'Edit details'], {phone: '+91 22'});
  assert.deepEqual(await values('name'), ['New Cutters']);
  await browser.press('Save details');
  for (const form of [' note ', ' foreign_party ', ' company']) assert.ok(!await hasSaved(form), form);
});

test('a trader’s forms of release 0.4.0 open whole, and the office’s answers are restored', async () => {
  await browser.signIn(nodes.IN, traderKey);
  const report = {arrived: 'no', carats: '', parcels: '', usd: '', description: 'Nothing came'};
  await storeRecord(browser, traderKey, `my.discrepancy ${third}`, report);
  await open(`my/${third}?form=discrepancy`, 'Resume');
  assert.deepEqual(await values(...Object.keys(report)), Object.values(report));
  await browser.press('Send report');
  const parties = {importer: 'AE', consignee_name: 'Gems', consignee_address: 'Quay', importer_trader: ''};
  const rest = {parcels: '1', basis: 'production', origin: 'India', zone: '', remark: 'Urgent'};
  const lists = {hs: [{hs: '710231', carats: '120', usd: '7200'}], origins: [''], sources: []};
  await storeRecord(browser, traderKey, 'application ', {...parties, ...rest, ...lists, request_id: 'ab'.repeat(16)});
  await open('apply', 'Resume');
  assert.deepEqual(await values(...Object.keys({...parties, ...rest})), Object.values({...parties, ...rest}));
  await browser.press('Continue');
  await browser.press('Submit application');
  await browser.see('Waiting for review');
  assert.deepEqual([await hasSaved(' my.'), await hasSaved(' application ')], [false, false]);

  await browser.signIn(nodes.IN, officerKey);
  await assertRestored(['application/1', 'Edit'], {parcels: '3'});
  assert.deepEqual(await values('hs_lines[0].weight_centicarats'), ['120.00']);
  await assertRestored(['application/1', 'Reject'], {reason: 'No licence'}, ['application/1', 'Ask for changes']);
  await assertRestored(['application/1'], {inspected_carats: '119,5', inspected_finding: 'Weighed twice'});
  await assertRestored([`certificate/${third}`, 'Respond and close'], {response: 'We are searching'});
  await browser.press('Send response');
  assert.ok(!await hasSaved(' remark.response '));
});

test('governance forms keep their subjects apart, and a signed motion deletes both of its forms', async () => {
  await browser.signIn(nodes.IN, rootKey);
  await assertRestored(
      ['events/stats.production/2007H1'], {weight_centicarats: '12,5'}, ['events/stats.production/2007H2']);
  await storeRecord(browser, rootKey, 'motion.open ', {id: 'MO-7', subject: 'The laws of Liberia'});
  await open('events/motion.open', 'Resume');
  assert.deepEqual(await values('id', 'subject'), ['MO-7', 'The laws of Liberia']);
  const propose = async () => {
    await open('scheme', 'Propose a motion');
    await browser.click('[data-proposal="measure.impose"]');
    await browser.find('.step form.event');
  };
  await propose();
  for (const [name, text] of Object.entries({id: 'M-AE', target: 'AE', imposed_by: 'PLENARY', approvers: 'WDC'}))
    await browser.type(`.step [name=${name}]`, text);
  await browser.choose('kind', 'monitored_export');
  await browser.press('Continue');
  await browser.type('.step:last-child:has([name=closes_ms]) [name=id]', 'MO-8');
  await propose();
  for (const text of ['Resume', 'Continue', 'Resume']) await browser.press(text);
  assert.deepEqual(await values('id'), ['MO-8']);
  await browser.press('Continue');
  await browser.click('.review button.primary');
  await browser.see('Signed and recorded');
  assert.ok(!await hasSaved(' proposed '));
});

test('the local console restores input too', async (context) => {
  const local = await LocalConsole.start();
  context.after(() => local.end());
  await local.enter(browser);
  await selectKey(browser, 'IN · IN-AUTHORITY');
  await browser.visit(`${local.origin}/${batchOf(third)}`);
  await browser.type(`[name="${third}"]`, '1498');
  await reload();
  await browser.press('Resume');
  assert.deepEqual(await values(third), ['1498']);
});
