// Tests the local console (`kimberlite console`), which serves the pages on an officer's machine and signs with its
// home's keys.
import assert from 'node:assert/strict';
import {createHmac} from 'node:crypto';
import {once} from 'node:events';
import {readFileSync, writeFileSync} from 'node:fs';
import {get} from 'node:http';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {fillCertificate} from './support/certificate_form.mjs';
import {LocalConsole, selectKey} from './support/local_console.mjs';
import {startNetwork} from './support/network.mjs';
import {keyFile} from './support/office.mjs';
import {readTexts} from './support/pdf.mjs';
import {until} from './support/wait.mjs';

const network = await startNetwork({validators: ['BW']});
let browser, localConsole;

before(async () => {
  browser = await Browser.open();
  localConsole = await LocalConsole.start();
});
after(async () => {
  await browser?.close();
  await localConsole?.end();
});

test('an officer signs without opening a key file', async () => {
  await localConsole.enter(browser);
  await selectKey(browser, 'BW · BW-AUTHORITY');
  await browser.press('New certificate');
  await browser.find('[name=importer]');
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
  await browser.press('Continue');
  await browser.find('.review');
  // A printed preview must not be mistaken for a certificate.
  const paper = join(network.home, 'draft.pdf');
  writeFileSync(paper, await browser.print());
  const printed = readTexts(paper).join('');
  assert.match(printed, /D\s*R\s*A\s*F\s*T/, 'the sheet must have a watermark');
  assert.doesNotMatch(printed, /Work queue|Continue/, 'the surrounding page must not be printed');
  await browser.click('.review button.primary');
  await browser.find('#notice');
  await until(
      'the local console logs the signature',
      () => /signed as BW\/BW-AUTHORITY: cert.issue BW-/.test(localConsole.output));
});

test('the draft secret is derived from the key, and needs a session', async () => {
  const headers = {'X-Kimberlite-Desk': await localConsole.secret()};
  const keys = await (await fetch(`${localConsole.origin}/desk/keys`, {headers})).json();
  const {public_key: publicKey} = keys.find(({holder}) => holder === 'BW-AUTHORITY');
  const [, seed] = /^kimberlite-key-v1 (\S+)/m.exec(readFileSync(keyFile('BW', 'body-BW-AUTHORITY'), 'utf8'));
  const {secret} = await (await fetch(`${localConsole.origin}/desk/drafts/${publicKey}`, {headers})).json();
  assert.equal(secret, createHmac('sha256', Buffer.from(seed, 'base64')).update('kimberlite/v1/drafts').digest('hex'));
  assert.equal((await fetch(`${localConsole.origin}/desk/drafts/${publicKey}`)).status, 403);
});

test('parsing a register needs a session', async () => {
  const read = (headers, file) => fetch(`${localConsole.origin}/v1/register`, {
    method: 'POST',
    body: '{"file":"register.csv"}\n' + file,
    headers,
  });
  const large = 'number,carats\nBW-0000009,1.00\n'.padEnd(1024 * 1024, '\n');
  const answer = await read({'X-Kimberlite-Desk': await localConsole.secret()}, large);
  assert.equal(answer.status, 200, 'larger than anything else that is sent');
  assert.ok(Array.isArray((await answer.json()).lines));
  assert.equal((await read({}, large)).status, 403);
});

test('rejects missing sessions, bad payloads and foreign hosts', async () => {
  const ask = (headers, path = '/desk/keys') => fetch(localConsole.origin + path, {headers}).then(({status}) => status);
  const secret = await localConsole.secret();
  assert.equal(await ask({'X-Kimberlite-Desk': secret}), 200);
  assert.equal(await ask({}), 403);
  assert.equal(await ask({'X-Kimberlite-Desk': secret.replace(/./g, '0')}), 403);
  const post = (body) =>
      fetch(`${localConsole.origin}/desk/sign/00`, {method: 'POST', body, headers: {'X-Kimberlite-Desk': secret}});
  assert.equal((await post('kimberlite/v1/checkpoint\nx')).status, 400);
  const large = await post('x'.repeat(1024 * 1024));
  assert.equal(large.status, 413);
  assert.match((await large.json()).message, /larger than the limit of 131072 bytes/);
  const named = async (host) => {
    const {hostname, port} = new URL(localConsole.origin);
    const headers = {Host: `${host}:${port}`};
    const [{statusCode, headers: {location}}] = await once(get({hostname, port, path: '/new', headers}), 'response');
    return [statusCode, location];
  };
  assert.deepEqual(await named('evil.example'), [403, undefined]);
  assert.deepEqual(await named('localhost'), [307, `${localConsole.origin}/new`]);
});
