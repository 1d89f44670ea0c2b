// Tests the public page on a slow connection and offline: what an anonymous user learns from a certificate's QR code.
import assert from 'node:assert/strict';
import {createPrivateKey, generateKeyPairSync, sign} from 'node:crypto';
import {readFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, keyFile, send} from './support/office.mjs';
import {codeFromLog} from './support/printing.mjs';
import {rawPublicKey, signedBy} from './support/qr_code.mjs';
import {until} from './support/wait.mjs';

const {nodes} = await startNetwork();
const number = 'IN-0000021';
const {chain_id: chainId} = await (await fetch(`http://${nodes.IN}/v1/status`)).json();
const bytesMax = 30_000;
/// The limit for everything that the page loads until its overview is drawn.
const overviewBytesMax = 42_000;
const usableWithinMs = 2_000;
const slow = {
  delayMs: 300,
  kilobitsEachSecond: 400
};
let browser;
let proxy;
let sealed;

before(async () => {
  issue(number, 'EC');
  browser = await Browser.open();
  proxy = await FaultProxy.open(nodes.IN);
});
after(async () => {
  await browser?.close();
  await proxy?.stop().catch(() => undefined);
});

function privateKey(file) {
  const [, seed] = /^kimberlite-key-v1 (\S+)/m.exec(readFileSync(file, 'utf8'));
  const pkcs8 = Buffer.concat([Buffer.from('302e020100300506032b657004220420', 'hex'), Buffer.from(seed, 'base64')]);
  return createPrivateKey({key: pkcs8, format: 'der', type: 'pkcs8'});
}

/// Registers a new exporting office of India, and returns its key.
function newOffice(name) {
  const {privateKey: key} = generateKeyPairSync('ed25519');
  const publicKey = rawPublicKey(key).toString('hex');
  const claim = [Buffer.from('kimberlite/v1/key-claim\n'), Buffer.from(chainId, 'hex'), Buffer.from(`IN\n${name}`)];
  const proof = sign(null, Buffer.concat(claim), key).toString('hex');
  send('IN', {action: 'key.register', public_key: publicKey, kind: 'body', holder: name, exporting: true, proof});
  return {key, publicKey};
}

/// Opens the public page, and waits until the offline cache is ready.
async function visit(seen) {
  await browser.go('about:blank');
  await browser.go(`${proxy.address}/`);
  await browser.see(seen);
  await until('the page is cached', () => browser.run(`
    return navigator.serviceWorker.getRegistration().then((worker) => worker?.active?.state === 'activated')`));
}

/// Returns the URLs of the files in the offline cache.
const kept = () => browser.run(`return caches.open('kimberlite-pages').then((store) => store.keys())
  .then((all) => all.map(({url}) => new URL(url)).map(({pathname, search}) => pathname + search))`);

async function scan(seal, code = number) {
  await browser.go('about:blank');
  await browser.go(`${proxy.address}/#${code}${seal ? `.${seal}` : ''}`);
}

test('the first visit takes two small responses, and two seconds on a slow connection', async () => {
  await browser.go(`http://${nodes.BW}/`);
  await browser.find('#number');
  const answers = await browser.run(`
    const [page] = performance.getEntriesByType('navigation');
    const files = performance.getEntriesByType('resource').filter((file) => file.startTime < page.domInteractive);
    return [page, ...files].map((one) => [one.name, one.transferSize]);`);
  assert.equal(answers.length, 2, JSON.stringify(answers));
  const bytes = answers.reduce((sum, [, size]) => sum + size, 0);
  assert.ok(bytes < bytesMax, `${bytes} bytes`);
  // Estimate five round trips: TCP, TLS, the two responses, and data beyond the initial congestion window.
  const ms = 5 * slow.delayMs + bytes * 8 / slow.kilobitsEachSecond;
  assert.ok(ms < usableWithinMs, `${ms} ms`);
});

/// Makes the browser that of a visitor who prefers `language`, and has never been to `address`.
async function newVisitor(address, language) {
  await browser.go('about:blank');
  await browser.command('Network.clearBrowserCache');
  await browser.command('Storage.clearDataForOrigin', {origin: address, storageTypes: 'all'});
  const userAgent = await browser.run('return navigator.userAgent');
  await browser.command('Emulation.setUserAgentOverride', {userAgent, acceptLanguage: language});
}

test('in every other language, the form needs only one more small file', async () => {
  for (const language of ['ar', 'fr', 'pt', 'ru', 'zh']) {
    await newVisitor(`http://${nodes.BW}`, language);
    await browser.go(`http://${nodes.BW}/`);
    await browser.find(`html[lang=${language}] #totals`);
    const all = await browser.run(`
      return ['navigation', 'resource'].flatMap((type) => performance.getEntriesByType(type))
          .map((one) => [new URL(one.name).pathname, one.transferSize]);`);
    // The page starts to update the offline cache after it has drawn the overview.
    const end = all.findIndex(([path]) => path === '/offline.js');
    const loaded = end < 0 ? all : all.slice(0, end);
    const bytes = (responses) => responses.reduce((sum, [, size]) => sum + size, 0);
    const forForm = loaded.filter(([path]) => ['/', '/public.js', `/words/public/${language}.json`].includes(path));
    assert.equal(forForm.length, 3, JSON.stringify(loaded));
    assert.ok(bytes(forForm) < bytesMax, JSON.stringify(forForm));
    assert.ok(bytes(loaded) < overviewBytesMax, JSON.stringify(loaded));
  }
});

test('the form takes two round trips, and the overview two more', async () => {
  // The proxy holds each response until all requests of the same round trip have arrived. A request that waits for
  // another of its own or a later round trip therefore blocks the page.
  const trips = [
    ['/public.js', '/words/public/fr.json'], ['/v1/status', '/words/schema/fr.json'],
    ['/v1/participants', '/v1/measures', '/v1/latest_totals', '/v1/contacts_offices']
  ];
  const held = new Map();
  proxy.intercept = (address, request, content, response) => {
    // Without this script, the visit leaves no offline cache behind for the next test.
    if (address.startsWith('/offline.js')) return response.end();
    // The footer asks for one participant, and nothing waits for that response.
    const path = address.startsWith('/v1/participants?code=') ? '' : address.split('?')[0];
    return trips.flat().includes(path) && held.set(path, () => response.end(content));
  };
  const release = async () => {
    const [paths] = trips;
    await until(paths.join(' and '), () => paths.every((path) => held.has(path)));
    for (const path of trips.shift()) held.get(path)();
  };
  try {
    await newVisitor(proxy.address, 'fr');
    await Promise.all([browser.go(`${proxy.address}/`), release()]);
    await browser.see('Vérifier');
    await browser.find('#number');
    await release();
    await release();
    await browser.find('#totals');
  } finally {
    proxy.intercept = () => false;
    await newVisitor(proxy.address, 'en');
  }
});

test('offline, the page verifies who signed a QR code', async () => {
  const newcomer = newOffice('IN-SURAT');
  const revoked = newOffice('IN-DELHI');
  send('IN', {action: 'key.revoke', public_key: revoked.publicKey});
  const code = await codeFromLog(nodes.IN, number);
  [, sealed] = code.split(`#${number}.`);
  await visit('Measures in force');
  await proxy.stop();

  await scan(sealed);
  await browser.see('the ledger cannot be reached');
  await browser.see('SIGNED');
  await browser.see('India signed the contents of the QR code');
  await browser.see('1,500.00');
  await browser.see('only the ledger shows what has happened since');
  assert.ok(!(await browser.text()).includes('GENUINE'));

  // This key was registered after genesis, and the browser has verified its proof.
  await scan(signedBy(newcomer.key, sealed));
  await browser.see('India signed the contents of the QR code');

  // Find the expiry date in the payload. It is 60 days after the issue date, which is yesterday if midnight has just
  // passed.
  const varint = (value) => [value & 127 | 128, value >> 7 & 127 | 128, value >> 14];
  const today = Math.floor(Date.now() / 86_400_000);
  const hundredDaysAgo = (payload) => {
    const placeOf = (day) => payload.indexOf(Buffer.from([0x60, ...varint(day)]));
    const lastDay = placeOf(today + 60) > 0 ? today + 60 : today + 59;
    const at = placeOf(lastDay);
    assert.ok(at > 0, 'the day of expiry stands in the code');
    payload.set(varint(lastDay - 160), at + 1);
    return payload;
  };
  await scan(signedBy(privateKey(keyFile('IN', 'body-IN-AUTHORITY')), sealed, hundredDaysAgo));
  await browser.see('EXPIRED');
  await browser.see('Goods shipped before expiry may still arrive');

  await scan(signedBy(revoked.key, sealed));
  await browser.see('has not been valid since');

  await scan(signedBy(generateKeyPairSync('ed25519').privateKey, sealed));
  await browser.see('may be forged. Its digital signature does not match any authority in the list saved');

  // Another participant's office cannot sign for India.
  await scan(signedBy(privateKey(keyFile('BW', 'body-BW-AUTHORITY')), sealed));
  await browser.see('may be forged. Its digital signature does not match any authority in the list saved');

  const elsewhere = (payload) => payload.fill(7, 2, 34);
  await scan(signedBy(privateKey(keyFile('IN', 'body-IN-AUTHORITY')), sealed, elsewhere));
  await browser.see('comes from a different certificate system');

  const middle = Math.floor(sealed.length / 2);
  await scan(sealed.slice(0, middle) + (sealed[middle] === 'A' ? 'B' : 'A') + sealed.slice(middle + 1));
  await browser.see('FORGED');
  await scan(sealed, 'IN-0000022');
  await browser.see('belongs to another certificate');
  // Mail programs truncate long URLs.
  await scan(sealed.slice(0, 200));
  await browser.see('Scan it again');
  assert.ok(!(await browser.text()).includes('FORGED'));
  await scan('');
  await browser.see('A number alone cannot be verified offline');
  assert.ok(!(await browser.text()).includes('SIGNED'));
});

test('back online, the ledger’s verdict replaces the offline result', async () => {
  await proxy.start();
  await scan(sealed);
  await browser.see('GENUINE');
  await browser.see('The paper must show');
  assert.ok(!(await browser.text()).includes('SIGNED'));
});

test('offline, the page uses the selected language', async () => {
  await browser.run('localStorage.setItem("kimberlite-language", "fr")');
  await visit('Mesures en vigueur');
  await until('the French texts are kept', async () => (await kept()).includes('/words/public/fr.json'));
  await proxy.stop();
  await scan(sealed);
  await browser.see('SIGNÉ');
  await browser.see('Inde');
  await proxy.start();
  await browser.run('localStorage.removeItem("kimberlite-language")');
});

test('gateway errors count as being offline', async () => {
  await visit('Measures in force');
  for (proxy.gatewayStatus of [502, 503, 504]) {
    await scan(sealed);
    await browser.see('the ledger cannot be reached');
    await browser.see('SIGNED');
  }
  proxy.gatewayStatus = 0;
});

test('a new release replaces the cached files', async () => {
  const script = (await kept()).find((file) => file.startsWith('/public.js'));
  proxy.change = (path, content) => path === '/' ? content.toString().replace(script, '/public.js?next') : undefined;
  await visit('Measures in force');
  await until('the new script is kept', async () => (await kept()).includes('/public.js?next'));
  await until('the old one is gone', async () => !(await kept()).includes(script));
  await proxy.stop();
  await scan(sealed);
  await browser.see('SIGNED');
});
