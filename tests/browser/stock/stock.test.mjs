// A month of an office's stock: balances, write-offs and their undoing, allocated re-exports, and stock that a motion
// adds. Each test continues with the stock that the earlier ones left.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';

import {goods, Officer, weight} from '../corrections/officer.mjs';
import {fillInspection} from '../support/application.mjs';
import {Browser} from '../support/browser.mjs';
import {fillCertificate} from '../support/certificate_form.mjs';
import {startNetwork} from '../support/network.mjs';
import {issue, rowsAt, send} from '../support/office.mjs';

const {nodes: {AE: node}} = await startNetwork({
  validators: ['AE'],
  change: (template) => template.replace('clock = "wall"', 'clock = "replay"\ngenesis_time = 2007-03-05T08:00:00Z')
});
const browser = await Browser.open();
after(() => browser.close());
const officer = new Officer(browser, node);

const [trader, otherTrader] = ['AE-TRADER-01', 'AE-TRADER-02'];
const [oldest, stopped, newest, foreign] = ['BW-0000001', 'BW-0000002', 'BW-0000003', 'IN-0000001'];
for (const [number, carats] of [[oldest, '100.00'], [stopped, '200.00'], [newest, '400.00'], [foreign, '50.00']]) {
  issue(number, 'AE', {...goods(carats), importer_trader: number === foreign ? otherTrader : trader});
  send(number.slice(0, 2), {action: 'cert.ship', number, seals: [`S-${number}`]});
  send('AE', {action: 'receipt.confirm', number, carats, body: 'AE-AUTHORITY'});
}
send('AE', {action: 'cert.second_paper', number: stopped, found: 'at the airport'});
await officer.signIn('AE');

const textsOf = (selector) => browser.run(
    (all) => [...document.querySelectorAll(all)].map(({innerText}) => innerText.trim().replace(/\s+/g, ' ')), selector);
const shownErrors = () => textsOf('.error-summary, .field > .error:not(:empty)');
const totals = async () => (await textsOf('#stock-totals dd')).map((text) => parseFloat(text));
const drawsOf = async (number) =>
    (await rowsAt(node, `certificates_sources?key=${number}`)).map((row) => [row.number, row.weight_centicarats / 100]);
const isAllocated = async (number) => Boolean((await rowsAt(node, `certificates?number=${number}`))[0].allocated);
const shipment = {
  basis: 'reexport',
  importer: 'India',
  importer_trader: 'IN-TRADER-01',
  usd: '9000',
  parcels: '1'
};

async function allocate(origins) {
  await browser.choose('source_method', 'allocated');
  await officer.fill({declared_origins: origins});
}
async function fillWriteOff(kind, carats) {
  await officer.fill({trader, weight_centicarats: carats});
  await browser.choose('kind', kind);
  await browser.choose('write_off_day', '2007-03-05');
}
async function sign(awaited) {
  await browser.click('.review button.primary');
  await browser.see(awaited);
}

test('an allocated write-off survives Back, a reload and a lost response, and is recorded once', async () => {
  await officer.open('stock');
  await browser.press('Record polishing or a loss');
  await browser.press('Continue');
  assert.equal((await textsOf('.error-summary li')).length, 4, 'nothing is preselected');
  await fillWriteOff('polished', '30');
  await allocate('Botswana');
  assert.deepEqual(await shownErrors(), []);
  await browser.see('If the trader’s own lots suffice, only those are counted.');
  await browser.press('Continue');
  await browser.find('.review .allocation');
  await officer.assertAccessible('the review of a write-off');
  await browser.back();
  await browser.reload();
  await browser.press('Resume');
  await browser.find('#allocation-preview tbody');
  await officer.assertAccessible('the form for a write-off');
  await browser.press('Continue');
  await browser.run(() => {
    const deliver = fetch;
    window.fetch = async (address, request) => {
      const response = await deliver(address, request);
      if (/^\/v1\/envelopes?$/.test(address)) throw new TypeError('the connection is lost');
      return response;
    };
  });
  await sign('This action may already be recorded');
  await browser.reload();
  await browser.see('is recorded. Do not sign it again.');
  await browser.find('#write-offs');

  await browser.press('Record polishing or a loss');
  await fillWriteOff('polished', '30');
  await allocate('BW');
  await browser.press('Continue');
  await browser.see('A write-off with the same details is already recorded');
  assert.deepEqual((await rowsAt(node, 'written_off')).map(({sources}) => sources), [`${oldest}:30.00`]);
  await officer.review({cause: 'second batch'});
  await browser.back();
});

test('a further write-off names a stopped lot, and is signed from its draft', async () => {
  await fillWriteOff('polished', '20');
  await browser.choose('source_method', 'named');
  await browser.click(`[data-source="${stopped}"]`);
  await browser.press('Continue');
  await browser.find('.review .despite-stop');
  assert.equal((await textsOf('.review [data-concern=duplicate_reported]')).length, 1, 'the review names the stop');
  await browser.back();
  await browser.choose('kind', 'seized');
  await browser.press('Continue');
  await browser.press('Save draft for a colleague');
  await officer.open('today?list=drafts');
  await browser.press('Review');
  await browser.press('Continue');
  await sign('Polishing and losses');
  assert.deepEqual(await totals(), [750, 0, 50, 700]);
  assert.match(await browser.savedBy('Download CSV'), /Seized,Botswana,20\.00,BW-0000002:20\.00,no,no/);
  assert.match(await officer.open(`certificate/${stopped}`), /written off\s+20\.00 ct\s+Remaining\s+180\.00 ct/);
});

test('a re-export shows the shortfall and the lots that are left out, and is allocated again at signing', async () => {
  await officer.open('stock');
  await browser.click(`#balances [href$="reexport=${trader}"]`);
  await fillCertificate(browser, {...shipment, carats: '500'});
  await allocate('Botswana; Namibia');
  await browser.see('is 30.00 ct short: only 470.00 ct can be allocated');
  assert.match(await browser.text(), /at most the weight that was received[^]*declare all of its origins/);
  await browser.press('Continue');
  assert.match((await textsOf('.error-summary'))[0], /30\.00 ct short/);
  await allocate('Namibia; Botswana');
  assert.deepEqual(await shownErrors(), [], 'another field can fix a shortfall');
  await officer.fill({[weight]: '150'});
  await browser.see('the origin as “mixed: Botswana, Namibia”');
  assert.deepEqual(await textsOf('.allocation tbody td:nth-child(3)'), ['70.00', 'Left out', '80.00']);
  await officer.assertAccessible('the preview');
  await browser.press('Continue');
  await browser.find('.review');
  const sources = [{number: oldest, carats: '10.00'}];
  send('AE', {action: 'stock.write_off', id: 'AE-LOSS', kind: 'lost_or_stolen', carats: '10.00', sources});
  await sign('the lots were allocated again');
  await sign('Certificate details');
  assert.match(await browser.text(), /mixed: Botswana, Namibia\s+Sources\s+Allocated, not tracked/);
  assert.deepEqual(await drawsOf('AE-0000001'), [[oldest, 60], [newest, 90]]);
  assert.match(await officer.open('paper/AE-0000001'), /Sources allocated, not tracked/);
});

test('a copy and a draft keep what was declared, and never offer allocated lots as named ones', async () => {
  const checked = () => browser.run('return [...document.querySelectorAll("input:checked")].map((one) => one.name)');
  await officer.open('new?copy=AE-0000001');
  assert.deepEqual(await officer.valuesOf('declared_origins'), ['Botswana; Namibia']);
  assert.deepEqual(await textsOf('.field-row.source'), []);
  await fillCertificate(browser, {...shipment, carats: '5'});
  await allocate('Botswana');
  await browser.press('Continue');
  await browser.find('.review');
  assert.match(await browser.text(), /Country of origin\s+Botswana/);
  await browser.back();
  await browser.click('[name=declared_none]');
  await browser.see('the origin as “mixed: Botswana, unknown origin”');
  await browser.press('Continue');
  await browser.press('Save draft for a colleague');
  await officer.open('today?list=drafts');
  await browser.press('Review');
  await browser.find('#allocation-preview tbody');
  assert.deepEqual(await checked(), ['basis', 'source_method', 'declared_none']);
  assert.deepEqual(await textsOf('.field-row.source'), []);
});

test('a correction allocates again, and changes between allocated and named sources', async () => {
  const number = 'AE-0000001';
  const outcome = async () => [await isAllocated(number), ...await drawsOf(number)];
  await officer.openForm(number, 'details');
  await officer.review({[weight]: '160'});
  await officer.sign();
  assert.deepEqual(await outcome(), [true, [oldest, 60], [newest, 100]]);
  await officer.openForm(number, 'details');
  await browser.choose('source_method', 'named');
  await browser.find(`[data-source="${oldest}"]`);
  const [usedUp, drawn] = await textsOf('#stock-picker tbody tr');
  assert.match(usedUp, /^BW-0000001 .*AE-TRADER-01 Botswana .*2007 60\.00/);
  assert.match(drawn, /^BW-0000003 .* 400\.00/);
  await browser.click(`[data-source="${newest}"]`);
  assert.match(await officer.review(), /Allocated, not tracked\s+Yes\s+No/);
  await officer.sign();
  assert.deepEqual(await outcome(), [false, [newest, 160]]);
  await officer.openForm(number, 'details');
  await browser.choose('source_method', 'allocated');
  await officer.review();
  await officer.sign();
  assert.deepEqual(await outcome(), [true, [newest, 160]], 'a correction keeps the lots that still match');
  await officer.openForm(number, 'details');
  await browser.choose('lower_lot', newest);
  assert.match(await officer.review({lower_carats: '110'}), /BW-0000001[^]*50\.00/);
});

test('a trader sees only its own stock, and the office allocates the sources of its application', async () => {
  await officer.signIn('AE', `trader-${otherTrader}`);
  assert.match(await officer.open('stock?list=write-offs'), /No polishing or losses/);
  assert.doesNotMatch(await officer.open('stock'), /Botswana|Record polishing/);
  assert.deepEqual(await totals(), [50, 0, 0, 50]);
  await browser.press('New re-export');
  await fillCertificate(
      browser, {...shipment, carats: '70', consignee_name: 'Sample Gems', consignee_address: 'Surat'});
  await allocate('India; Botswana');
  await browser.press('Continue');
  await browser.press('Submit application');
  await browser.see('Withdraw');
  assert.doesNotMatch(await browser.text(), /BW-000/);
  await officer.signIn('AE');
  assert.match(await officer.open('application/1'), /20\.00 ct come from lots that other traders imported/);
  await browser.press('Edit');
  await browser.see('The certificate will state');
  const found = {carats: '70', parcels: shipment.parcels};
  await fillInspection(browser, found);
  await browser.press('Continue');
  await browser.find('.review .allocation');
  assert.deepEqual(await textsOf('#application-changes'), []);
  await officer.open('application/1');
  await fillInspection(browser, found);
  await browser.press('Approve');
  await sign('Certificate details');
  assert.deepEqual(
      [await isAllocated('AE-0000002'), ...await drawsOf('AE-0000002')], [true, [foreign, 50], [oldest, 20]]);
});

test('the balances add up by trader and origin, show the stop, and lead to their lots', async () => {
  assert.match(await officer.open('stock'), /Do not re-export lot BW-0000002/);
  assert.deepEqual(await totals(), [750, 230, 60, 460]);
  assert.deepEqual(await textsOf('#balances tbody tr'), [
    `${trader} 700.00 180.00 60.00 460.00 Re-export`,
    'Botswana 700.00 180.00 60.00 460.00 Stop: Duplicate reported 180.00 ct in 1 lot View 3 lots',
    `${otherTrader} 50.00 50.00 0.00 0.00`,
    'India 50.00 50.00 0.00 0.00',
  ]);
  await officer.assertAccessible('the balances');
  await browser.choose('owner', trader);
  const [, ...lines] = (await browser.savedBy('Download CSV')).trim().split('\r\n');
  assert.deepEqual(lines, [`${trader},Botswana,700.00,180.00,60.00,460.00,3`]);
  await browser.press('View 3 lots');
  assert.deepEqual(await textsOf('#stock tbody a'), [oldest, stopped, newest]);
});

test('a motion shows the lot that it adds, and the stock then shows that lot as declared', async () => {
  const lot = {lot: 'ADDED-AE', holder: 'AE', cause: 'arrived while connecting'};
  await officer.signIn('AE', 'root');
  await officer.open('scheme');
  await browser.press('Propose a motion');
  await browser.click('[data-proposal="stock.add"]');
  await officer.fill({...lot, weight_centicarats: '25', origins: 'Angola'});
  await browser.press('Continue');
  await officer.fill({id: 'MO-1'});
  await browser.press('Continue');
  await sign('Addition of declared stock: United Arab Emirates');
  assert.match(await officer.open('record/motion/MO-1'), /ADDED-AE[^]*25\.00 ct[^]*Angola[^]*while connecting/);
  for (const code of ['BW', 'EC', 'IN']) send(code, {action: 'motion.support', id: 'MO-1'});
  send('CLOCK', {action: 'clock.advance', to: '2007-04-20T08:00:00Z'});
  send('EC', {action: 'motion.close', id: 'MO-1', result: 'adopted'});
  send('EC', {action: 'stock.add', ...lot, carats: '25.00', origins: ['AO'], motion: 'MO-1'});
  assert.match(await officer.open('stock?list=lots'), /Declared stock, added by motion MO-1 on 20 Apr/);
});

test('an old write-off is undone with a second key, which finds it in the work queue', async () => {
  await officer.signIn('AE');
  await officer.open('stock?list=write-offs');
  await browser.click('[aria-label="Undo, AE-LOSS"]');
  assert.match(await officer.review(), /Lost or stolen\s+10\.00 ct/);
  await officer.sign('Waiting for signatures');
  assert.match(await officer.open('stock?list=write-offs'), /Undo awaits a signature/);
  await officer.assertAccessible('the write-offs');
  await officer.signIn('AE', 'body-AE-PORT');
  await officer.open('today?list=other');
  await browser.click('main a[href$="AE-LOSS-W1"]');
  await browser.press('Review and sign');
  await officer.sign();
  assert.match(await officer.open('stock?list=write-offs'), /10\.00\s+Undone/);
  assert.deepEqual(await totals(), [775, 230, 50, 495]);
  assert.match(await officer.open(`certificate/${oldest}`), /AE-LOSS\s+Lost or stolen[^]*10\.00\s+Undone/);
  await browser.find('main a[href$="AE-LOSS-W1"]');
});

test('the write-offs of one day are listed newest first, also on the page of their lot', async () => {
  for (const [at, id] of ['AE-B', 'AE-C', 'AE-A'].entries()) {
    send('CLOCK', {action: 'clock.advance', to: `2007-04-20T1${at}:00:00Z`});
    const carats = `${at + 1}.00`;
    send('AE', {action: 'stock.write_off', id, kind: 'polished', carats, sources: [{number: 'ADDED-AE', carats}]});
  }
  for (const page of ['stock?list=write-offs', 'record/lot/ADDED-AE'])
    assert.match(await officer.open(page), /AE-A\s[^]*AE-C\s[^]*AE-B\s/);
});

test('a re-export moves the allocated write-off that took its lot, with one signature', async () => {
  const polished = {action: 'stock.write_off', id: 'AE-APRIL', kind: 'polished', trader, allocated: true};
  send('AE', {...polished, carats: '15.00', sources: [{number: 'ADDED-AE', carats: '15.00'}]});
  const sourcesNow = async () =>
      (await rowsAt(node, 'written_off?cancelled=0&weight_centicarats=1500')).map(({sources}) => sources);
  const startReexport = async (carats) => {
    await officer.open('stock');
    await browser.click(`#balances [href$="reexport=${trader}"]`);
    await fillCertificate(browser, {...shipment, carats});
  };
  await officer.signIn('AE');
  await startReexport('10');
  await browser.choose('source_method', 'named');
  await browser.click('[data-source="ADDED-AE"]');
  await officer.fill({'sources[0].weight_centicarats': '10'});
  await browser.press('Continue');
  await browser.see('Signing also moves 6.00 ct of the write-off AE-APRIL');
  await officer.assertAccessible('the review of a move');
  await sign('Certificate details');
  assert.deepEqual(await sourcesNow(), [`ADDED-AE:9.00; ${oldest}:6.00`]);

  await startReexport('9');
  await allocate('Angola');
  await browser.see('Signing also moves 9.00 ct of the write-off');
  await browser.press('Continue');
  await browser.find('.review .allocation');
  await sign('Certificate details');
  assert.deepEqual(await sourcesNow(), [`${oldest}:15.00`]);
});

test('undoing a receipt moves its allocated write-off', async () => {
  const [number, carats] = ['BW-0000004', '7.00'];
  issue(number, 'AE', {...goods(carats), importer_trader: trader});
  send('BW', {action: 'cert.ship', number, seals: [`S-${number}`]});
  send('AE', {action: 'receipt.confirm', number, carats, body: 'AE-AUTHORITY'});
  send(
      'AE',
      {action: 'stock.write_off', kind: 'polished', trader, carats, allocated: true, sources: [{number, carats}]});
  await officer.openForm(number, 'undo');
  assert.match(await officer.review(), /moves 7\.00 ct of the write-off .* from BW-0000004 to BW-0000001/);
  await officer.sign();
});

test('a phone in Arabic breaks neither a total nor a lot’s number', async () => {
  await browser.setWidth(360);
  await officer.open('stock');
  await browser.run(() => localStorage.setItem('kimberlite-language', 'ar'));
  await browser.reload();
  await browser.find('#stock-totals');
  const lines = await browser.run(() => {
    const total = document.querySelector('#stock-totals dd');
    total.textContent = '123,456,789,012.00';
    return [total, document.querySelector('.alert .identifier')].map((element) => {
      const range = new Range();
      range.selectNodeContents(element);
      return new Set([...range.getClientRects()].map(({top}) => top)).size;
    });
  });
  assert.deepEqual(lines, [1, 1]);
  assert.ok(await browser.run('return document.documentElement.scrollWidth <= innerWidth'));
});
