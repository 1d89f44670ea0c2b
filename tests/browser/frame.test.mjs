// Tests what all pages share: the navigation of each role, the header on a phone, the footer, and the title of the
// browser's tab.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {startNetwork} from './support/network.mjs';
import {keyFile} from './support/office.mjs';

const {nodes} = await startNetwork({validators: ['AE']});
let browser;

before(async () => browser = await Browser.open());
after(async () => browser?.close());

const visibleLinks = () => browser.run(
    `return [...document.querySelectorAll('.nav a')].filter((one) => one.checkVisibility()).map((one) => one.pathname)`);

test('each role has its own navigation, and starts on its first link', async () => {
  await browser.go(`http://${nodes.AE}/`);
  await browser.find('.nav');
  assert.deepEqual(
      await visibleLinks(),
      ['/', '/figures', '/flows', '/measures', '/participants', '/library', '/explorer', '/audit']);
  for (const [party, key, links] of [
           ['AE', 'trader-AE-TRADER-01', ['/my', '/stock', '/', '/company']],
           [
             'WDC', 'observer',
             [
               '/today', '/certificates', '/indicators', '/figures', '/flows', '/scheme', '/library', '/explorer',
               '/audit'
             ]
           ],
           [
             'AE', 'body-AE-AUTHORITY',
             ['/today', '/certificates', '/stock', '/traders', '/reports', '/scheme', '/', '/explorer']
           ],
  ]) {
    await browser.signIn(nodes.AE, keyFile(party, key));
    await browser.find(`.nav [aria-current][href="${links[0]}"]`);
    assert.deepEqual(await visibleLinks(), links);
  }
});

test('on a phone the header is one line, and its menu leads to every page', async () => {
  await browser.setWidth(360);
  assert.ok(await browser.run('return document.querySelector(".frame").offsetHeight') <= 64);
  assert.deepEqual(await visibleLinks(), []);
  await browser.click('.top [aria-expanded]');
  assert.equal((await visibleLinks()).length, 8);
  await browser.click('.nav a[href="/stock"]');
  await browser.waitFor('the title names the page', 'return /Stock.* – Kimberlite$/.test(document.title)');
  assert.deepEqual(await visibleLinks(), []);
});

test('after moving between pages there is one footer, which names the operator', async () => {
  await browser.see('Operator of this server: United Arab Emirates. All times are in UTC.');
  assert.deepEqual(
      await browser.run('return [...document.querySelectorAll("body > footer a")].map((one) => one.pathname)'),
      ['/library', '/contacts', '/audit']);
});
