// Tests that the form for a new certificate and the page Stock load only the lots that they show, and still check, find
// and add up the others.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {fillCertificate} from '../support/certificate_form.mjs';
import {FaultProxy} from '../support/fault_proxy.mjs';
import {startNetwork} from '../support/network.mjs';
import {keyFile} from '../support/office.mjs';

const lots = 230;
const nameOf = (at) => `OLD-${String(at + 1).padStart(4, '0')}`;
const last = nameOf(lots - 1);
const lot = (_, at) =>
    `\n[[lots]]\nlot = "${nameOf(at)}"\nholder = "BW"\ncarats = "10.00"\norigin = "${at % 2 ? 'AO' : 'NA'}"\n`;
const network =
    await startNetwork({validators: ['BW'], change: (toml) => toml + Array.from({length: lots}, lot).join('')});
let browser, proxy;
let loadedLots = 0;

before(async () => {
  [browser, proxy] = await Promise.all([Browser.open(), FaultProxy.open(network.nodes.BW)]);
  proxy.change = (path, content) =>
      void (loadedLots += path.startsWith('/v1/stock?') ? JSON.parse(content).rows.length : 0);
  await browser.signIn(proxy.address.slice('http://'.length), keyFile('BW', 'body-BW-AUTHORITY'));
});
after(async () => {
  await browser?.close();
  await proxy?.stop();
});

const textsOf = (selector) =>
    browser.run('return [...document.querySelectorAll(arguments[0])].map((one) => one.textContent)', selector);

test('the form loads no stock until it is needed, and checks a typed source against the node', async () => {
  await browser.visit(`${proxy.address}/new`);
  await fillCertificate(browser, {importer: 'India', carats: '12', usd: '600', parcels: '1'});
  assert.equal(loadedLots, 0);
  await browser.choose('basis', 'reexport');
  await browser.choose('source_method', 'named');
  await browser.see('Showing the 6 oldest lots');
  await browser.type('[name=stock_filter]', 'angola 022');
  assert.deepEqual(
      await textsOf('#stock-picker tbody b'),
      ['0022', '0220', '0222', '0224', '0226', '0228'].map((end) => `OLD-${end}`));
  await browser.press('Add a certificate or lot by its number');
  await browser.type('[name="sources[0].number"]', last.toLowerCase());
  await browser.see('10.00 ct in stock');
  await browser.see('the origin as “Angola”');
  await browser.type('[name="sources[0].weight_centicarats"]', '12');
  await browser.press('Continue');
  await browser.see(`${last} has only 10.00 ct left`);
  assert.ok(loadedLots < 50, `${loadedLots} lots`);
});

test('the page Stock has the totals of all lots, and shows them page by page', async () => {
  loadedLots = 0;
  await browser.visit(`${proxy.address}/stock?list=lots`);
  assert.deepEqual(
      (await textsOf('#stock .stats dd')).slice(0, 3),
      ['2,300.00 ct', 'Not countedCheck each lot in the list.', '230']);
  assert.equal(loadedLots, 100);
  await browser.click(`#stock [value="${nameOf(0)}"]`);
  await browser.choose('origin', 'AO');
  await browser.see('Total of 115 lots');
  await browser.press('Show more lots');
  await browser.click(`#stock [value="${last}"]`);
  assert.equal((await textsOf('#stock tbody tr')).length, 115);
  await browser.see('2 selected · 20.00 ct');
  assert.equal((await browser.savedBy('Download CSV')).trim().split('\r\n').length, 1 + 115);
});

test('the balances cover all lots, and say which were not checked', async () => {
  loadedLots = 0;
  await browser.visit(`${proxy.address}/stock`);
  assert.match(await browser.text(), /only for the 100 oldest lots[^]*Angola\s+1,150\.00[^]*65 lots not checked/);
  assert.equal(loadedLots, 100);
  await browser.press('View lots');
  await browser.see('Total of 115 lots');
});

test('the page Stock counts the stops once it has loaded all lots', async () => {
  await browser.visit(`${proxy.address}/stock?list=lots`);
  await browser.press('Show more lots');
  await browser.see('Not counted');
  await browser.press('Show more lots');
  await browser.see('Available for re-export');
  assert.deepEqual((await textsOf('#stock .stats dd')).slice(0, 3), ['2,300.00 ct', '0.00 ct', '230']);
});

test('the page Stock shows that it is searching, names ignored words, and keeps its rows after a failure', async () => {
  const companies = Array.from({length: 101}, (_, at) => ({trader: `BW-T-${at}`, name: `Gems ${at}`, address: ''}));
  proxy.change = (path) => path.startsWith('/v1/office/companies') ? JSON.stringify({companies}) : undefined;
  await browser.visit(`${proxy.address}/stock?list=lots`);
  await browser.find('#stock tbody');
  const held = new Promise((resolve) => proxy.intercept = (path, sent, content, response) => {
    if (path.startsWith('/v1/stock?')) resolve(() => response.end(content));
    return path.startsWith('/v1/stock?');
  });
  await browser.type('#stock [name=text]', 'gems');
  const respond = await held;
  await browser.find('#stock [data-loading="Loading…"] tbody');
  proxy.intercept = () => false;
  respond();
  await browser.see('The search ignores “gems”');
  proxy.gatewayStatus = 500;
  await browser.press('Show more lots');
  await browser.see('This could not be loaded');
  assert.equal((await textsOf('#stock tbody tr')).length, 100);
  proxy.gatewayStatus = 0;
  await browser.press('Try again');
  assert.equal((await textsOf('#stock tbody tr')).length, 200);
});
