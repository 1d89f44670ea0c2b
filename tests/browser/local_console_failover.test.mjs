// The local console moves to another node while a form is open. The page's access token was made for the first node.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {fillCertificate} from './support/certificate_form.mjs';
import {LocalConsole, selectKey} from './support/local_console.mjs';
import {startNetwork} from './support/network.mjs';
import {until} from './support/wait.mjs';

let browser, localConsole;

const network = await startNetwork();

before(async () => {
  browser = await Browser.open();
  localConsole = await LocalConsole.start();
});
after(async () => {
  await browser?.close();
  await localConsole?.end();
});

const read = async (path) => (await fetch(localConsole.origin + path)).json();

test('an officer finishes a certificate although the node stops meanwhile', async () => {
  await localConsole.enter(browser);
  await selectKey(browser, 'BW · BW-AUTHORITY');
  await browser.press('New certificate');
  await browser.find('[name=importer]');
  const number = await browser.run('return document.querySelector("[name=number]").value');
  const fields = {
    importer: 'IN',
    origin: 'BW',
    carats: '10',
    usd: '700',
    parcels: '1',
    exporter_trader: 'BW-TRADER-01',
    importer_trader: 'IN-TRADER-01',
  };
  await fillCertificate(browser, fields);

  const {participant: first} = await read('/v1/status');
  await network.stop('SIGKILL', [first]);
  await until(
      'another node responds', async () => ![first, undefined].includes((await read('/v1/status')).participant));

  await browser.press('Continue');
  await browser.find('.review');
  await browser.click('.review button.primary');
  const record = await until('it is final', async () => (await read(`/v1/record/certificate/${number}`)).record);
  assert.equal(record.importer, 'IN');
});

test('private notes do not follow to the other node', async () => {
  // The other node would respond with 403.
  assert.equal((await fetch(`${localConsole.origin}/v1/office-notes?about=draft`)).status, 502);
});
