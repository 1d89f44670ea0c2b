// Tests the flows by origin, the page that follows stones forward, and the certificate list's filter by origin. The
// expected figures are calculated by hand from trade(). The node's arithmetic on larger ledgers has its own tests.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';
import {issue, keyFile, send} from '../support/office.mjs';

const angola = '\n[[participants]]\ncode = "AO"\nname = "Angola"\nrole = "producer"\nconnected = false\n';
const node = (await startNetwork({validators: ['IN'], change: (template) => template + angola})).nodes.IN;
const today = new Date().toISOString().slice(0, 10);
const paper = 'AO-0000123-IN';
let browser;

before(async () => browser = await Browser.open());
after(() => browser?.close());

/// India imports 1,000 ct from Botswana, a quarter of them from a digger, and 200 ct from "Angola or Botswana". It
/// delivers 400 ct and 100 ct of these to the EC, mixed with 200 ct of unknown origin. A further 100 ct from Botswana,
/// whose source is allocated, are in transit to the EC.
function trade() {
  const goods = (carats) => ({carats, usd: '9000.00', parcels: 1, hs: [{hs: '710231', carats, usd: '9000.00'}]});
  const from = (field, draws) => Object.entries(draws).map(([name, carats]) => ({[field]: name, carats}));
  const ship = (number) => send(number.slice(0, 2), {action: 'cert.ship', number, seals: ['S-1']});
  const reexport = (number, carats, draws, more) => {
    issue(number, 'EC', {basis: 'reexport', origin: '', sources: from('number', draws), ...goods(carats), ...more});
    ship(number);
  };
  for (const [at, kind, area, carats] of [[1, 'mine', 'BW-ORAPA', '750.00'], [2, 'digger', 'BW-TULI', '300.00']]) {
    send('BW', {action: 'licence.grant', id: `BW-L-${at}`, kind, holder: `H-${at}`, area, until_date: '2099-12-31'});
    send('BW', {action: 'production.note', id: `BW-P-${at}`, licence: `BW-L-${at}`, carats, mined_date: today});
  }
  const number = 'BW-0000001';
  issue(number, 'IN', goods('1000.00'));
  send('BW', {action: 'export.note', number, sources: from('note', {'BW-P-1': '750.00', 'BW-P-2': '250.00'})});
  ship(number);
  send('IN', {action: 'receipt.confirm', number});
  send(
      'IN',
      {action: 'cert.record', number: 'AO-0000123', issue_date: today, origins: ['AO', 'BW'], ...goods('200.00')});
  send('IN', {action: 'receipt.confirm', number: paper});
  reexport('IN-0000001', '700.00', {[number]: '400.00', [paper]: '100.00', 'OPEN-IN-01': '200.00'});
  send('EC', {action: 'receipt.confirm', number: 'IN-0000001'});
  reexport('IN-0000002', '100.00', {[number]: '100.00'}, {allocated: true, origins: ['BW']});
  send('BW', {action: 'area.close', zone: 'BW-TULI', cause: 'violence'});
}

const open = (path, at = node) => browser.visit(`http://${at}${path}`);
const address = () => browser.run('return location.pathname + location.search');

/// Waits for `selector`, and returns the text of each such element on one line.
async function lines(selector) {
  await browser.find(selector);
  return browser.run(
      (all) => [...document.querySelectorAll(all)].map((one) => one.innerText.replace(/\s+/g, ' ').trim()), selector);
}
const firstWords = async (selector) => (await lines(selector)).map((line) => line.split(' ')[0]);

test('an empty ledger has no flows, and shows no total of 0', async () => {
  await open('/flows');
  await browser.see('This ledger has no shipments yet.');
  assert.doesNotMatch(await browser.text(), /0\.00/);
  await open('/stones?origin=BW');
  await browser.see('No record on this ledger is linked to these stones.');
});

test('two clicks from the front page show how many carats of an origin reached each importer', async () => {
  trade();
  await browser.go(`http://${node}/`);
  await browser.press('Flows by origin');
  assert.deepEqual(await lines('#flow-chart tbody tr'), [
    'Botswana 1,500.00 Of which allocated, not tracked: 100.00 ct 1,400.00', 'Unknown origin 200.00 200.00',
    'Could be any of these: Angola, Botswana Undivided group 300.00 300.00'
  ]);
  await browser.click('#flow-chart a[href$="origin=BW"]');
  const more = (carats) => `Up to ${carats} ct more in undivided groups`;
  assert.deepEqual(await lines('#flow-chart tbody tr'), [
    `India 1,000.00 ${more('200.00')} 1,000.00 ${more('200.00')}`,
    `European Community 500.00 Of which allocated, not tracked: 100.00 ct ${more('100.00')} 400.00 ${more('100.00')}`
  ]);
  const widths =
      await browser.run(() => [...document.querySelectorAll('.weights rect')].map((one) => one.getBBox().width));
  assert.deepEqual(widths.map((width) => Math.round(1000 * width / widths[0])), [1000, 200, 400, 100, 100]);
  assert.match(await browser.text(), /calculated, not measured[^]*do not use this ledger[^]*browser has not verified/);
  assert.deepEqual(await browser.loggedErrors(), []);
});

test('the filters are in the address, and the totals and the file cover all pages', async () => {
  await browser.choose('importer', 'EC');
  await browser.choose('period', today.slice(0, 4));
  const filtered = await address();
  assert.equal(filtered, `/flows?origin=BW&importer=EC&period=${today.slice(0, 4)}`);
  const totals = await lines('#flow-totals');
  assert.match(totals[0], /^Shipped 500\.00 ct .* receipt confirmed 400\.00 ct/);
  await open(`${filtered.toLowerCase()}&limit=1`);
  await browser.press('Next page');
  await browser.see('Rows 2 to 2 of 2');
  assert.deepEqual(await lines('#flow-totals'), totals);
  const [, ...rows] = (await browser.savedBy('Download CSV')).trim().split('\n');
  assert.deepEqual(
      rows.map((row) => row.match(/\d+\.\d\d/g).join(' ')), ['100.00 100.00 0.00 100.00', '500.00 0.00 100.00 400.00']);
});

test('the unknown part stands beside the total, even for an origin without shipments', async () => {
  for (const [origin, shipped] of [['BW', '500.00'], ['ZW', '0.00']]) {
    await open(`/flows?origin=${origin}&importer=EC`);
    assert.equal((await firstWords('#flow-totals dd'))[0], shipped);
    assert.equal((await lines('#flow-totals dd'))[2], '200.00 ct 25.00% of the 800.00 ct shipped from all origins');
    assert.doesNotMatch(await browser.text(), /presented twice/);
  }
});

test('a licence and a closed area lead to every record with their stones', async () => {
  for (const start of ['/record/licence/BW-L-2', '/record/closed-areas/BW', '/reports?list=mines']) {
    await open(start);
    await browser.click('main a[href^="/stones"]');
    assert.deepEqual(await firstWords('#stone-rows tbody tr'), ['BW-P-2', 'BW-0000001', 'IN-0000001', 'IN-0000002']);
    assert.deepEqual(await lines('#stone-totals dd'), ['3', '225.00 ct', '0.00 ct', '50.00 ct']);
    await browser.see('The mining area BW-TULI has been closed');
  }
  assert.deepEqual(await lines('#stone-charts tbody tr'), [
    'India 125.00', 'European Community 100.00', 'Received and confirmed 350.00',
    'In transit 25.00 Of which allocated, not tracked: 25.00 ct'
  ]);
  await browser.click('#stone-charts a[href$="participant=EC"]');
  assert.match((await lines('#stone-rows tbody tr')).join(), /^IN-0000001 [^,]* 700\.00 100\.00 100\.00$/);
});

test('a chain of custody leads to the stones of an origin that it has only in a group', async () => {
  await open('/custody/IN-0000001');
  await browser.see('Mining area closed');
  await browser.find('#shares a[href="/stones?zone=BW-TULI"]');
  await browser.click('#shares a[href="/stones?origin=AO"]');
  assert.deepEqual(await firstWords('#stone-rows tbody tr').then((ids) => ids.sort()), [paper, 'IN-0000001']);
  assert.equal((await lines('#stone-totals dd'))[1], '0.00 ct Up to 200.00 ct more in undivided groups');
});

test('the certificate list includes mixed goods, or says that it does not', async () => {
  await open('/more');
  await browser.click('a[href="/certificates"]');
  await browser.choose('mined_in', 'BW');
  await browser.see('This filter includes mixed goods');
  assert.deepEqual((await firstWords('main tbody tr')).sort(), [paper, 'BW-0000001', 'IN-0000001', 'IN-0000002']);
  for (const exact of ['/certificates?origins=BW', '/table/certificates?origin=BW']) {
    await open(exact);
    await browser.press('Include mixed goods');
    assert.equal((await lines('main tbody tr')).length, 4);
  }
});

test('an address may name an area, and an open one has no concern', async () => {
  await open('/stones?area=BW-ORAPA');
  await browser.see('BW-P-1');
  assert.doesNotMatch(await browser.text(), /has been closed/);
  await open('/stones?area=BW-NOWHERE');
  await browser.see('This record does not exist.');
});

test('a visitor to a public log is not offered a restricted file', async () => {
  const digest = 'ab'.repeat(32);
  send('BW', {action: 'document.add', digest, bytes: 9, type: 'other', audience: 'participants'});
  await open(`/document/BW-${digest}`);
  await browser.see('Only this document’s readers can download the file.');
  assert.doesNotMatch(await browser.text(), /Download the file/);
});

test('the stock page includes mixed goods, or says that it does not', async () => {
  await browser.signIn(node, keyFile('IN', 'body-IN-AUTHORITY'));
  await open('/stock');
  await browser.see('Downloads do not show concerns.');
  await browser.choose('origins', 'BW');
  assert.match((await lines('#balances'))[0], /omits goods that are mixed.* Total 1,000\.00/);
  await browser.choose('origins', '+BW');
  assert.match((await lines('#balances'))[0], /includes mixed goods.* Total 1,200\.00/);
  await open('/stock?list=lots&origins=BW');
  await browser.see('This filter omits goods that are mixed');
  await browser.signOut();
});

test('a download that omits the concerns on its page says so', async () => {
  for (const path of ['/certificates', '/stones?origin=BW', '/custody/IN-0000001']) {
    await open(path);
    await browser.see('Downloads do not show concerns.');
  }
});

test('a wrong address is explained', async () => {
  for (const filter of ['origin=Atlantis', 'importer=Atlantis', 'period=2007-03']) {
    await open(`/flows?${filter}`);
    await browser.see('A filter in this page’s address is not valid.');
  }
  await open('/flows?origin=BW&importer=AE');
  await browser.see('No shipments match this selection.');
  await open('/stones?licence=BW-L-9');
  await browser.see('This record does not exist.');
});

test('a paper that was presented twice is named below the total', async () => {
  const goods = {carats: '30.00', usd: '9000.00'};
  const hs = [{hs: '710231', ...goods}];
  send(
      'EC',
      {action: 'cert.record', number: 'AO-0000123', issue_date: today, origins: ['AO'], parcels: 1, hs, ...goods});
  await open('/flows?origin=AO');
  await browser.see('Goods may count twice.');
  assert.match((await lines('main .alert.attention'))[0], /include 230\.00 ct .* AO-0000123-EC AO-0000123-IN$/);
});

test('on a members-only network, visitors and traders learn who may read the flows', async () => {
  const change = (template) => template.replace('log_readers = "public"', 'log_readers = "members"');
  const closed = (await startNetwork({validators: ['IN'], change, settings: '\n[access]\nreaders = []\n'})).nodes.IN;
  for (const key of [undefined, 'trader-IN-TRADER-01']) {
    if (key) await browser.signIn(closed, keyFile('IN', key));
    for (const path of ['/flows', '/stones?origin=unknown']) {
      await open(path, closed);
      await browser.see('available only to authorities and observers');
    }
  }
  await browser.signIn(closed, keyFile('WDC', 'observer'));
  await open('/stones?origin=unknown', closed);
  await browser.see('OPEN-IN-01');
});
