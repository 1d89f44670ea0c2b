// Tests that unsigned form input survives a closed tab or a lost connection, until it is signed or discarded.
import assert from 'node:assert/strict';
import {createDecipheriv, createHmac} from 'node:crypto';
import {readFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {startNetwork} from './support/network.mjs';
import {keyFile} from './support/office.mjs';
import {until} from './support/wait.mjs';

const {nodes} = await startNetwork({validators: ['IN']});
let browser;
let proxy;

before(async () => {
  browser = await Browser.open();
  proxy = await FaultProxy.open(nodes.IN);
  await browser.signIn(proxy.address.slice('http://'.length), keyFile('IN', 'body-IN-AUTHORITY'));
});
after(async () => {
  await browser?.close();
  await proxy?.stop().catch(() => undefined);
});

const openForm = () => browser.go(`${proxy.address}/new`);
const value = (name) => browser.run(
    'return document.querySelector(`[name="${arguments[0]}"]:is(:checked, :not([type=radio]))`).value', name);

test('unsigned input is restored, even after a lost connection', async () => {
  await openForm();
  await browser.type('[name=number]', 'IN-0000401');
  await browser.type('[name=importer]', 'EC');
  await browser.type('[name="hs_lines[0].value_cents"]', '400');
  await browser.type('[name=parcels]', '1');
  await browser.type('[name=exporter_trader]', 'IN-TRADER-01');
  await browser.choose('basis', 'production');
  await browser.choose('hs_lines[0].code', '710231');
  await browser.type('[name="hs_lines[0].weight_centicarats"]', '12,5');
  await proxy.stop();
  await browser.press('Continue');
  await browser.see('The server is not responding. Nothing was lost');
  await proxy.start();

  await openForm();
  await browser.see('You started this form on');
  await browser.press('Resume');
  await browser.find('[name=importer]');
  const kept = ['importer', 'basis', 'hs_lines[0].code', 'hs_lines[0].weight_centicarats'];
  assert.deepEqual(await Promise.all(kept.map(value)), ['EC', 'production', '710231', '12,5']);
  // New input is merged with the restored input.
  await browser.type('[name="hs_lines[0].value_cents"]', '500');
  await browser.type('[name=importer_trader]', 'EC-TRADER-01');
  await openForm();
  await browser.press('Resume');
  assert.equal(await value('importer'), 'EC');
  assert.equal(await value('hs_lines[0].value_cents'), '500');
});

const stored = () =>
    browser.run('return Object.entries(localStorage).filter(([place]) => place.startsWith("kimberlite-typed"))');

test('saved input is encrypted with a secret derived from the key', async () => {
  const [[place, text]] = await until('one is kept', async () => {
    const all = await stored();
    return all.length === 1 && all;
  });
  assert.match(place, / cert\.issue $/);
  assert.doesNotMatch(text, /TRADER|fields|12,5/);
  const {nonce, content} = JSON.parse(text);
  const [, seed] = /^kimberlite-key-v1 (\S+)/m.exec(readFileSync(keyFile('IN', 'body-IN-AUTHORITY'), 'utf8'));
  const secret = createHmac('sha256', Buffer.from(seed, 'base64')).update('kimberlite/v1/drafts').digest();
  const box = Buffer.from(content, 'hex');
  const decipher = createDecipheriv('aes-256-gcm', secret, Buffer.from(nonce, 'hex')).setAuthTag(box.subarray(-16));
  const fields = JSON.parse(Buffer.concat([decipher.update(box.subarray(0, -16)), decipher.final()]));
  assert.equal(fields.importer_trader, 'EC-TRADER-01');
});

test('saved input is deleted after signing', async () => {
  await browser.press('Continue');
  await browser.click('.review button.primary');
  await browser.see('Certificate IN-0000401 is signed');
  await openForm();
  await browser.find('[name=importer]');
  assert.equal(await value('importer'), '');
});

test('saved input belongs to one key, and can be discarded', async () => {
  await browser.type('[name=importer]', 'AE');
  await browser.signIn(proxy.address.slice('http://'.length), keyFile('BW', 'body-BW-AUTHORITY'));
  await openForm();
  await browser.find('[name=importer]');
  assert.equal(await value('importer'), '');
  await browser.signIn(proxy.address.slice('http://'.length), keyFile('IN', 'body-IN-AUTHORITY'));
  await openForm();
  await browser.press('Start again');
  await browser.find('[name=importer]');
  assert.equal(await value('importer'), '');
  await openForm();
  await browser.find('[name=importer]');
  assert.deepEqual(await stored(), []);
});

test('plain-text input from an earlier release is encrypted when its owner signs in', async () => {
  const {chain_id: chainId} = await (await fetch(`${proxy.address}/v1/status`)).json();
  const [owner] = /[0-9a-f]{64}/.exec(readFileSync(keyFile('BW', 'body-BW-AUTHORITY'), 'utf8'));
  const keep = (time, about) => browser.run(
      'localStorage.setItem(arguments[0], JSON.stringify({time: arguments[1], fields: {importer: "AE"}}))',
      `kimberlite-typed ${chainId} ${owner} cert.issue ${about}`, time);
  await keep(new Date().toISOString(), '');
  await keep('2007-01-05T12:00:00.000Z', 'IN-0000001');
  await openForm();
  await browser.find('[name=importer]');
  assert.deepEqual((await stored()).length, 1, 'expired input is deleted for all keys');
  await browser.signIn(proxy.address.slice('http://'.length), keyFile('BW', 'body-BW-AUTHORITY'));
  await until('it is encrypted', async () => !(await stored())[0][1].includes('importer'));
  await openForm();
  await browser.press('Resume');
  await browser.find('[name=importer]');
  assert.equal(await value('importer'), 'AE');
});

test('a generated form restores its input for the same certificate', async () => {
  await browser.signIn(proxy.address.slice('http://'.length), keyFile('IN', 'body-IN-AUTHORITY'));
  const openShipment = async () => {
    await browser.go(`${proxy.address}/certificate/IN-0000401`);
    await browser.act('cert.ship');
  };
  await openShipment();
  await browser.type('[name=seals]', '7');
  await until('it is saved', async () => (await stored()).some(([place]) => place.endsWith(' cert.ship IN-0000401')));
  await openShipment();
  await browser.press('Resume');
  assert.equal(await value('seals'), '7');
});
