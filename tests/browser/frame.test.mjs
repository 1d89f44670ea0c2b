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

/// Opens the index of further pages, and expects a link to each of `paths`.
async function assertIndexHas(...paths) {
  await browser.click('.nav a[href="/more"]');
  await browser.find('main .index');
  const linked = await browser.run('return [...document.querySelectorAll(".index a")].map((one) => one.pathname)');
  assert.deepEqual(paths.filter((path) => !linked.includes(path)), []);
}

test('each role has its own navigation, and starts on its first link', async () => {
  await browser.go(`http://${nodes.AE}/`);
  await browser.find('.nav');
  assert.deepEqual(
      await visibleLinks(), ['/', '/figures', '/measures', '/participants', '/library', '/audit', '/more']);
  await assertIndexHas('/flows', '/explorer');
  for (const [party, key, links, indexed] of [
           ['AE', 'trader-AE-TRADER-01', ['/my', '/stock', '/', '/company', '/more'], ['/library']],
           [
             'WDC', 'observer', ['/today', '/certificates', '/indicators', '/figures', '/audit', '/more'],
             ['/flows', '/scheme', '/library', '/explorer']
           ],
           [
             'AE', 'body-AE-AUTHORITY', ['/today', '/certificates', '/stock', '/traders', '/', '/more'],
             ['/reports', '/scheme', '/library', '/explorer']
           ],
  ]) {
    await browser.signIn(nodes.AE, keyFile(party, key));
    await browser.find(`.nav [aria-current][href="${links[0]}"]`);
    assert.deepEqual(await visibleLinks(), links);
    await assertIndexHas(...indexed);
  }
});

test('on a phone the header is one line, and its menu leads to every page', async () => {
  await browser.setWidth(360);
  assert.ok(await browser.run('return document.querySelector(".frame").offsetHeight') <= 64);
  assert.deepEqual(await visibleLinks(), []);
  await browser.click('.top [aria-expanded]');
  assert.equal((await visibleLinks()).length, 6);
  await browser.click('.nav a[href="/stock"]');
  await browser.waitFor('the title names the page', 'return /Stock.* – Kimberlite$/.test(document.title)');
  assert.deepEqual(await visibleLinks(), []);
});

test('after moving between pages there is one footer, and one header, which names the operator', async () => {
  await browser.see('All times are in UTC.');
  assert.deepEqual(
      await browser.run('return [...document.querySelectorAll(".frame .government")].map((one) => one.innerText)'),
      ['United Arab Emirates']);
  await browser.find('.frame a[href="/contacts"]');
  assert.deepEqual(
      await browser.run('return [...document.querySelectorAll("body > footer a")].map((one) => one.pathname)'),
      ['/audit']);
});
