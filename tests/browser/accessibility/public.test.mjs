// Checks the accessibility of the pages that need no key, and that the checks cover every page and can fail.
import assert from 'node:assert/strict';
import {readFileSync, writeFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';

import {assertAccessible, findingsHere, skip, violations} from './checks.mjs';
import {aliases, issueCertificates, number, ofAdministrators, ofAnybody, ofObservers, ofOffices, ofTraders} from './pages.mjs';

const network = await startNetwork({validators: ['AE']});
const {nodes} = network;
let browser;

before(async () => {
  issueCertificates();
  browser = await Browser.open();
});
after(() => browser?.close());

test('the list of checked pages is complete', () => {
  const looked = [...ofAnybody, ...ofObservers.keys(), ...ofOffices, ...ofAdministrators, ...ofTraders, ...aliases].map(
      (page) => page.split(/[/?]/)[0]);
  const routing = readFileSync(new URL('../../../node/console/console.ts', import.meta.url), 'utf8');
  const routes = routing.match(/[a-z]+(?=:\s*\{\s*show:)/g);
  assert.deepEqual(routes.filter((route) => !looked.includes(route)), []);
});

test('axe-core detects a planted violation', {skip}, async () => {
  await browser.go(`http://${nodes.AE}/`);
  await browser.find('#number');
  assert.deepEqual(await violations(browser), []);
  await browser.run('document.querySelector("main label").style.color = "#ddd"; document.documentElement.lang = "";');
  assert.deepEqual(
      (await violations(browser)).map((fault) => fault.split(':')[0]).sort(), ['color-contrast', 'html-has-lang']);
});

test('public pages have no violations', {skip}, async () => {
  await assertAccessible(browser, nodes.AE, ofAnybody);
});

test('the standalone verifier has no violations', {skip}, async () => {
  const path = `${network.home}/verifier.html`;
  writeFileSync(path, await (await fetch(`http://${nodes.AE}/verifier.html`)).text());
  await browser.go(`file://${path}`);
  await browser.find('#evidence-file');
  assert.deepEqual(await findingsHere(browser, 'the standalone verifier', 'en'), []);
});
