// Tests that counts and totals are complete for lists longer than a node's limit of 1,000 rows per response.
import assert from 'node:assert/strict';
import {mkdtempSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {after, before, test} from 'node:test';

import {applyWithInvoice, approveWithInspection} from './support/application.mjs';
import {Browser} from './support/browser.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, keyFile, kimberlite, rowsAt, send} from './support/office.mjs';

const {nodes, home} = await startNetwork({validators: ['BW']});
const issued = 1_020;
let browser;

/// Returns the node's row count and totals for a query.
async function sums(table, conditions) {
  return (await rowsAt(nodes.BW, `${table}?${conditions}&sums=`))[0];
}
const shown = (value) => value.toLocaleString('en');

before(async () => {
  const file = `${mkdtempSync(`${tmpdir()}/`)}/register.csv`;
  const fields = 'event,actor,number,importer,basis,origin,carats,usd,parcels,hs,exporter_trader,importer_trader';
  const row = (_, at) =>
      `cert.issue,BW,BW-${5_000_000 + at},IN,production,BW,10.50,5000.00,1,710231,BW-TRADER-01,IN-TRADER-01`;
  writeFileSync(file, [fields, ...Array.from({length: issued}, row)].join('\n'));
  kimberlite('import', file);
  send('BW', {action: 'cert.ship', number: 'BW-5000000', seals: ['S-1']});
  browser = await Browser.open();
});
after(async () => browser?.close());

test('the work queue shows complete counts of duties and issued certificates', async () => {
  await browser.signIn(nodes.BW, keyFile('BW', 'body-BW-AUTHORITY'));
  const {rows} = await sums('today', 'participant=BW&duty=to%20ship');
  assert.ok(rows >= issued - 1, `${rows} rows`);
  await browser.see(`To ship ${shown(rows)}`);
  const all = await sums('certificates', 'exporter=BW');
  await browser.see(`Certificates entered since yesterday: ${shown(all.rows)} (${shown(all.weight_centicarats / 100)}`);
  await browser.press('To ship');
  await browser.see(`Showing 100 of ${shown(rows)}`);
  await browser.press('Show more');
  await browser.see(`Showing 200 of ${shown(rows)}`);
  await browser.type('[name=filter]', String(5_000_000 + issued - 1));
  await browser.see(`Showing 1 of ${shown(rows)}`);
  await browser.see('Enter seals for 1 shipment');
});

test('a long work queue loads one page, but searches, selects from and downloads all of them', async () => {
  await browser.beforeEachPage(`{
    const fetchReally = fetch;
    window.rowLimits = [];
    window.fetch = (path, options) => {
      if (path.startsWith('/v1/work_queue')) rowLimits.push(Number(new URL(path, location).searchParams.get('limit')));
      if (window.searchFails && path.includes('text='))
        return new Promise((_, reject) => window.failSearch = () => reject(new TypeError('Failed to fetch')));
      return fetchReally(path, options);
    };
  }`);
  await browser.go(`http://${nodes.BW}/stock`);
  await browser.see(shown(issued - 1));  // the count in the navigation
  assert.deepEqual(await browser.run('return rowLimits'), [500]);
  await browser.visit(`http://${nodes.BW}/today?list=to_ship&page=9`);
  await browser.see('Page 3 of 3');
  await browser.see(`Showing 19 of ${shown(issued - 1)}`);
  const onPage = await browser.text();
  const [one, other] = [1, 500, 501, 1_000].map((at) => `BW-${5_000_000 + at}`).filter((id) => !onPage.includes(id));
  for (const number of [one, other]) {
    await browser.type('[name=filter]', number);
    await browser.click(`#select-${number}`);
  }
  await browser.see('2 selected');
  await browser.type('[name=filter]', 'BW');
  assert.equal((await browser.savedBy('Download CSV')).trim().split('\r\n').length, 1 + issued - 1);
  await browser.press('Previous page');
  await browser.see('Page 2 of 3');
  // More certificates wait than one response has, so at least one of these needs a request of its own.
  await browser.visit(`http://${nodes.BW}/several/cert.ship?numbers=BW-5000001,BW-${5_000_000 + issued - 1}`);
  await browser.see('Enter seal numbers for 2 shipments');
});

test('the filter finds the same rows on every page of a long work queue', async () => {
  for (const page of [1, 3]) {
    await browser.visit(`http://${nodes.BW}/today?list=to_ship&page=${page}`);
    for (const [filter, rows] of [['BW-500061', 10], ['india trader-01 500101', 10], ['ship bw500000', 9]]) {
      await browser.type('[name=filter]', filter);
      await browser.see(`Showing ${rows} of ${shown(issued - 1)}`);
    }
  }
  await browser.type('[name=filter]', 'BW');
  await browser.see('Other pages may have more matching rows');
});

test('the filter does not say that no rows match while its search is pending or has failed', async () => {
  await browser.visit(`http://${nodes.BW}/today?list=to_ship&page=3`);
  const onPage = await browser.text();
  const number = [1, 500].map((at) => `BW-${5_000_000 + at}`).find((id) => !onPage.includes(id));
  await browser.run('window.searchFails = true');
  await browser.type('[name=filter]', number);
  await browser.waitFor('the search', 'return window.failSearch !== undefined');
  await browser.see('Loading…');
  assert.doesNotMatch(await browser.text(), /No rows match/);
  await browser.run('failSearch()');
  await browser.see('This could not be loaded');
  assert.doesNotMatch(await browser.text(), /No rows match/);
  await browser.run('window.searchFails = false');
  await browser.press('Try again');
  await browser.see(`Showing 1 of ${shown(issued - 1)}`);
  await browser.type('[name=filter]', 'BW-6000000');
  await browser.see('No rows match');
});

test('a trader sees the complete count of sent shipments', async () => {
  await browser.signIn(nodes.BW, keyFile('BW', 'trader-BW-TRADER-01'));
  await browser.press('My shipments');
  const {rows} = await sums('certificates', 'exporter=BW&exporter_trader=BW-TRADER-01');
  await browser.see(`Sent ${shown(rows)}`);
  const numbers = () => browser.run('return [...document.querySelectorAll("#sent tbody a")].map((one) => one.text)');
  await browser.press(`View all ${shown(rows)}`);
  const first = await numbers();
  await browser.press('Next page');
  assert.equal(new Set([...first, ...await numbers()]).size, 200);
});

test('charts show the node’s totals', async () => {
  await browser.visit(`http://${nodes.BW}/figures`);
  const {centicarats} = await sums('flows', 'flow=export');
  await browser.see(`Exported: ${shown(Math.round(centicarats / 100))} carats`);
});

test('a parameter that cannot be read is an error, and never another list', async () => {
  await browser.signIn(nodes.BW, keyFile('BW', 'body-BW-AUTHORITY'));
  const addresses = [
    'certificates?month=2026',
    'certificates?state=foo',
    'certificates?exporter=ZZ',
    'certificates?colour=red',
    'table/certificates?state=foo',
    'certificates?exporter=BW&exporter=IN',
    'table/keys?limit=0',
    'table/keys?offset=-1',
    'today?list=ship',
    'today?scope=own',
    'today?page=last',
    'today?sort=value',
    'stock?list=all',
    'stock?trader=X',
    'figures?year=26',
    'figures?participant=Botswana',
    'reviews?year=2026',
    'reports?list=all',
    'flows?by=trader',
    'flows?year=2026',
    'stones?origin=BW&year=2026',
    'explorer/blocks?before=x',
    'library?list=own&year=2026',
    'several/cert.ship?number=BW-5000001',
    'certificates?exporter=BW&month=<b>'
  ];
  for (const address of addresses) {
    await browser.visit(`http://${nodes.BW}/${address}`);
    await browser.find('#address-problem');
    await browser.see(address.split(/[?&]/).pop());
    assert.equal(await browser.run('return document.querySelectorAll("main :is(table, button)").length'), 0, address);
  }
  await browser.press('Open the page without it');
  await browser.find('[name=exporter] [value=BW]:checked');
  await browser.visit(`http://${nodes.BW}/certificate/BW%2`);
  await browser.see('This web address is damaged');
});

test('the node refuses a filter that it would ignore or misread', async () => {
  const queries = [
    'office/applications?status=open', 'office/remarks?number.from=BW-5000001', 'office/companies?name=Sample',
    'office-notes?about=draft&about=BW-5000001', 'log?from=0&to=5', 'check?number=BW-5000001&carats.to=5',
    'trace?number.from=BW-5000001', 'flows?quarter.from=1/2007', 'stock?received_date.from=1.2.2007'
  ];
  for (const query of queries) assert.equal((await fetch(`http://${nodes.BW}/v1/${query}`)).status, 400, query);
});

test('a table page shows its row range and the total', async () => {
  await browser.visit(`http://${nodes.BW}/table/certificates?exporter=BW`);
  const {rows} = await sums('certificates', 'exporter=BW');
  await browser.see(`Rows 1 to 100 of ${shown(rows)}`);
});

test('the certificate list adds up all pages, and its last page ends with the last row', async () => {
  const {rows, weight_centicarats: weight} = await sums('certificates', 'exporter=BW');
  await browser.visit(`http://${nodes.BW}/certificates?exporter=BW&limit=10&offset=${rows - 15}`);
  await browser.see(`${shown(rows)} certificates · ${shown(Math.floor(weight / 100))}.`);
  await browser.press('Next page');
  await browser.see(`Rows ${shown(rows - 4)} to ${shown(rows)} of ${shown(rows)}`);
  assert.doesNotMatch(await browser.text(), /Next page/);
});

test('a trader searches and downloads all of its own shipments, and no others', async () => {
  issue('BW-6000001', 'IN', {exporter_trader: 'BW-TRADER-02'});
  issue('AE-6000002', 'BW');
  await browser.signIn(nodes.BW, keyFile('BW', 'trader-BW-TRADER-01'));
  await browser.setWidth(360);
  const download = async (button) => (await browser.savedBy(button)).trim().split('\r\n').slice(1);
  const search = async (text) => {
    await browser.enter('#shipment-search input', text);
    await browser.find('#matches');
    return browser.run('return document.querySelector("#matches tbody")?.innerText.match(/[A-Z]{2}-\\d{7}/g) ?? []');
  };
  const {rows: exported} = await sums('parcels', 'exporter=BW&exporter_trader=BW-TRADER-01');
  const all = await download('Download all shipments (CSV)');
  assert.equal(all.length, exported + 1);
  assert.match(all.at(-1), /^BW-5\d+,.*,Botswana,BW-TRADER-01,India,IN-TRADER-01,Botswana,10\.50,5000\.00,1,/);
  assert.deepEqual(await search('bw 5000003'), ['BW-5000003']);
  assert.deepEqual(await search('BW-6000001'), []);
  assert.deepEqual(await search('emirates'), ['AE-6000002']);
  assert.equal((await search('India')).length, 50);
  await browser.see('Only the newest 50 results');
  assert.equal((await download('Download the results (CSV)')).length, exported);
  assert.ok(await browser.run('return document.documentElement.scrollWidth <= innerWidth'));

  await browser.type('#shipment-search input', 'unfinished');
  issue('BW-6000003', 'IN');
  await browser.see('BW-6000003');
  assert.equal(await browser.run('return document.activeElement.value'), 'unfinished', 'an update keeps the typing');
});

test('a trader finds a shipment by the reference in its application', async () => {
  await browser.setWidth(1280);
  const application = await applyWithInvoice(browser, nodes.BW, home, {consignee_name: '=Sample Gems NV'});
  await browser.signIn(nodes.BW, keyFile('BW', 'body-BW-AUTHORITY'));
  const number = await approveWithInspection(browser, nodes.BW, application);
  await browser.signIn(nodes.BW, keyFile('BW', 'trader-BW-TRADER-01'));
  await browser.enter('#shipment-search input', '2027-14');
  await browser.see('2027/14');
  const file = await browser.savedBy('Download the results (CSV)');
  assert.match(file, new RegExp(`^.*\r\n${number},.*,"'=Sample Gems NV",.*2027/14,\r\n$`));
});
