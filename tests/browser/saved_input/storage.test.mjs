// Tests how unsigned form input is stored: its encryption, owner and limits, earlier releases' records, and two tabs.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {FaultProxy} from '../support/fault_proxy.mjs';
import {startNetwork} from '../support/network.mjs';
import {keyFile} from '../support/office.mjs';
import {until} from '../support/wait.mjs';

import {decrypted, offersIn, storedIn, storeRecord, valuesIn} from './records.mjs';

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
const value = async (name) => (await valuesIn(browser, name))[0];
const officerKey = keyFile('IN', 'body-IN-AUTHORITY');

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

const stored = () => storedIn(browser);

test('saved input is encrypted with a secret derived from the key', async () => {
  const [[place, text]] = await until('one is kept', async () => {
    const all = await stored();
    return all.length === 1 && all;
  });
  assert.match(place, / cert\.issue  #[0-9a-f]+$/);
  assert.doesNotMatch(text, /TRADER|fields|12,5/);
  assert.equal(decrypted(text, officerKey).importer_trader, 'EC-TRADER-01');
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
  await until('it is saved', async () => (await stored()).some(([place]) => place.includes(' cert.ship IN-0000401 ')));
  await openShipment();
  await browser.press('Resume');
  assert.equal(await value('seals'), '7');
});

const visitForm = () => browser.visit(`${proxy.address}/new`);

async function clearStorage() {
  await browser.visit(`${proxy.address}/node`);
  for (const [id] of await stored()) await browser.run('localStorage.removeItem(arguments[0])', id);
}

test('a certificate form of release 0.4.0 opens whole, and is then kept once', async () => {
  await clearStorage();
  const plain = {
    exporter_trader: 'IN-TRADER-01',
    importer: 'Belgium',
    consignee_name: 'Gems',
    consignee_address: 'Quay 1',
    importer_trader: 'EC-TRADER-01',
    parcels: '2',
    basis: 'reexport',
    origin: 'India',
    zone: 'PANNA',
    number: 'IN-0000777',
    late_cause: 'Outage'
  };
  const hs = [{hs: '710210', carats: '1,5', usd: '90'}, {hs: '710231', carats: '2', usd: 'much'}];
  const others = {hs, origins: ['AE'], sources: [{number: 'BW-0000009', carats: '3.5'}], issue_date: '2007-01-05'};
  await storeRecord(browser, officerKey, 'cert.issue ', {...plain, ...others});
  const shown = {
    ...plain,
    'hs_lines[0].weight_centicarats': '1,5',
    'hs_lines[1].code': '710231',
    'hs_lines[1].value_cents': 'much',
    origins: 'AE',
    'sources[0].number': 'BW-0000009',
    'sources[0].weight_centicarats': '3.5',
    issue_day: '2007-01-05'
  };
  for (const time of ['first', 'second']) {
    await visitForm();
    await browser.press('Resume');
    assert.deepEqual(await valuesIn(browser, ...Object.keys(shown)), Object.values(shown), time);
    assert.equal((await stored()).length, 1);
  }
});

test('two tabs keep their own input, and only one of them can resume the same', async () => {
  await clearStorage();
  await visitForm();
  await browser.type('[name=importer]', 'AE');
  await browser.run('');
  const first = await browser.openWindow();
  await openForm();
  assert.equal(await offersIn(browser), 0, 'the input of an open form is not offered');
  await browser.type('[name=importer]', 'BW');
  await visitForm();
  assert.equal(await offersIn(browser), 1);
  const second = browser.tab;
  await browser.toWindow(first);
  await visitForm();
  assert.equal(await offersIn(browser), 2);
  await browser.press('Resume');
  assert.equal(await value('importer'), 'BW');
  await browser.toWindow(second);
  await browser.press('Resume');
  await browser.see('it was resumed or discarded in another tab');
  assert.equal(await value('importer'), '');
  await visitForm();
  await browser.press('Resume');
  assert.equal(await value('importer'), 'AE');

  // The tab ends with its form open.
  await browser.closeWindow(first);
  await until(
      'its claim ends', () => browser.run('return navigator.locks.query().then(({held}) => held.length === 1)'));
  await visitForm();
  assert.equal(await offersIn(browser), 2);
});

test('a full storage is reported until a later write succeeds', async () => {
  await clearStorage();
  await visitForm();
  await browser.run(`for (let [size, text] = [1 << 22, '']; size >= 1; size /= 2)
    try { localStorage.setItem('filler', text + 'x'.repeat(size)); text += 'x'.repeat(size); } catch {}`);
  await browser.type('[name=importer]', 'AE');
  await browser.see('This browser cannot save what you type here.');
  await browser.run('localStorage.removeItem("filler")');
  await browser.type('[name=parcels]', '1');
  assert.doesNotMatch(await browser.text(), /cannot save/);
  const [[, text]] = await stored();
  assert.equal(decrypted(text, officerKey).importer, 'AE');
});

test('a forbidden storage is reported', async () => {
  await browser.run(`Storage.prototype.setItem = () => { throw new DOMException('', 'SecurityError'); }`);
  await browser.type('[name=parcels]', '2');
  await browser.see('This browser cannot save what you type here.');
  await browser.reload();
});

test('the oldest input beyond a key’s limit is deleted, and so is a damaged record', async () => {
  await clearStorage();
  for (const age of [1, 2, 3, 4, 5]) {
    const time = new Date(Date.now() - age * 60_000);
    await storeRecord(browser, officerKey, `note BW-000000${age} #0${age}`, {note: 'x'.repeat(120_000)}, time);
  }
  await browser.run('localStorage.setItem("kimberlite-typed damaged", "{")');
  await visitForm();
  assert.deepEqual((await stored()).map(([id]) => id.slice(-1)).sort(), ['1', '2', '3', '4']);
});
