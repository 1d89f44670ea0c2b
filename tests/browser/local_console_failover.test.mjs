// The local console moves to another node while a form is open. The page's access token was made for the first node.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from './browser.mjs';
import {LocalConsole} from './local_console.mjs';
import {startNetwork} from './own_network.mjs';

let browser, localConsole, network;

before(async () => {
  network = startNetwork((template) => template);
  browser = await Browser.open();
  localConsole = await LocalConsole.start(browser);
});
after(async () => {
  await browser?.close();
  await localConsole?.end();
  network?.bash('stop_network "$1"');
});

const read = async (path) => (await fetch(localConsole.origin + path)).json();

test('an officer finishes a certificate although the node stops meanwhile', async () => {
  await localConsole.enter(browser);
  const key = await browser.run(
      'return [...document.querySelectorAll("#desk-key option")].find((one) => one.textContent === "BW · BW-AUTHORITY").value');
  await browser.choose('desk-key', key);
  await browser.press('New certificate');
  await browser.find('[name=importer]');
  const number = await browser.run('return document.querySelector("[name=number]").value');
  const fields = {
    importer: 'IN',
    origin: 'BW',
    weight_centicarats: '10',
    value_cents: '700',
    parcels: '1',
    exporter_trader: 'BW-TRADER-01',
    importer_trader: 'IN-TRADER-01',
  };
  for (const [name, value] of Object.entries(fields)) await browser.type(`[name="${name}"]`, value);
  await browser.choose('basis', 'production');
  await browser.choose('hs_lines[0].code', '710231');
  await browser.type('[name="hs_lines[0].weight_centicarats"]', '10');
  await browser.type('[name="hs_lines[0].value_cents"]', '700');

  const {participant: first} = await read('/v1/status');
  network.bash(`signal_node "$1" ${first} KILL`);
  await browser.until(
      'another node responds', async () => ![first, undefined].includes((await read('/v1/status')).participant));

  await browser.press('Continue');
  await browser.see('Review before signing');
  await browser.press('Sign');
  const record =
      await browser.until('it is final', async () => (await read(`/v1/record/certificate/${number}`)).record);
  assert.equal(record.importer, 'IN');
});
