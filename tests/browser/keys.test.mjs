// Tests key handling on a shared computer: where the browser stores the key, when the session ends, and passphrases.
import assert from 'node:assert/strict';
import {createCipheriv, pbkdf2Sync, randomBytes} from 'node:crypto';
import {mkdtempSync, readdirSync, readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {startNetwork} from './support/network.mjs';
import {keyFile} from './support/office.mjs';
import {until} from './support/wait.mjs';

const network = await startNetwork({validators: ['IN']});
const {nodes} = network;
const file = keyFile('IN', 'body-IN-AUTHORITY');
const [, seed] = /^kimberlite-key-v1 (\S+)/m.exec(readFileSync(file, 'utf8'));
const passphrase = 'seven green parrots';
const folder = mkdtempSync(join(network.home, 'profile-'));
/// Restore the previous session on startup, as many offices configure their browsers to.
const preferences = {
  session: {restore_on_startup: 1}
};
const home = `http://${nodes.IN}/today`;
let browser;
let proxy;

before(async () => {
  browser = await Browser.open({isFull: true, folder, preferences});
  proxy = await FaultProxy.open(nodes.IN);
});
after(async () => {
  await browser?.close();
  await proxy?.stop().catch(() => undefined);
});

/// Runs a script against the IndexedDB key store. The script uses `keys` and passes its result to `done`.
const inStore = (script, ...args) => browser.run(
    `return new Promise((done) => {
       const opening = indexedDB.open('kimberlite');
   opening.onsuccess = () => {
     const keys = opening.result.transaction('keys', 'readwrite').objectStore('keys');
     ${script}
       };
     });`,
    ...args);

/// Encrypts a secret with a passphrase, in the console's format (PBKDF2 and AES-GCM).
function locked(secret, typed) {
  const [salt, nonce] = [randomBytes(16), randomBytes(12)];
  const cipher =
      createCipheriv('aes-256-gcm', pbkdf2Sync(typed.normalize('NFC'), salt, 1_000_000, 32, 'sha256'), nonce);
  return {salt, nonce, content: Buffer.concat([cipher.update(secret), cipher.final(), cipher.getAuthTag()])};
}

async function unlock(typed) {
  await browser.type('#passphrase', typed);
  await browser.press('Sign in');
}
const isClosed = () => browser.find('.account a[href="/signin"]');
/// Follows a link in the navigation, without a reload.
async function open(path) {
  await browser.click(`.nav a[href="${path}"]`);
  await browser.find(`.nav a[href="${path}"][aria-current]`);
}

test('a page that needs a key signs in and continues, and /signin leads to the first page of the role', async () => {
  const path = () => browser.run('return location.pathname + location.search');
  await browser.go(`http://${nodes.IN}/new?from=link`);
  await browser.chooseFile('.sign-in #key-file', file);
  await browser.find('[name=importer]');
  assert.equal(await path(), '/new?from=link');
  await browser.go(`http://${nodes.IN}/signin`);
  await until('the work queue opens', async () => await path() === '/today');
  await browser.signIn(nodes.IN, keyFile('IN', 'trader-IN-TRADER-01'));
  assert.equal(await path(), '/my');
});

test('a passphrase must be long enough and entered twice', async () => {
  await browser.signIn(nodes.IN, file);
  await browser.press('Save this key in this browser');
  await browser.type('#new-passphrase', 'parrot');
  await browser.type('#new-passphrase-again', 'parrot');
  await browser.press('Save key');
  await browser.see('Enter a passphrase of at least 10 characters');
  await browser.type('#new-passphrase', passphrase);
  await browser.type('#new-passphrase-again', `${passphrase}s`);
  await browser.press('Save key');
  await browser.see('The two passphrases are different');
  await browser.type('#new-passphrase-again', passphrase);
  await browser.press('Save key');
  await browser.see('Your key is saved in this browser');
  await browser.seeHolder('IN-AUTHORITY');
});

test('the signed-in key survives navigation and is not stored in plain text', async () => {
  await open('/more');
  await browser.reload();
  await browser.seeHolder('IN-AUTHORITY');
  await browser.go(`http://${nodes.IN}/`);
  await browser.seeHolder('IN-AUTHORITY');
  const stored = await inStore(`
    const all = keys.getAll();
    all.onsuccess = () => {
      const bytes = (value) => value instanceof CryptoKey ? 'a key' :
          value instanceof ArrayBuffer                    ? bytes(new Uint8Array(value)) :
          value instanceof Uint8Array ? Array.from(value, (byte) => byte.toString(16).padStart(2, '0')).join('') :
          value !== null && typeof value === 'object' ? Object.values(value).map(bytes).join(' ') :
                                                        String(value);
      done(all.result.map(bytes));
    };`);
  const hex = Buffer.from(seed, 'base64').toString('hex');
  assert.equal(stored.length, 1, 'only what waits under its passphrase');
  assert.ok(stored[0].includes('IN-AUTHORITY') && !stored[0].includes('a key') && !stored[0].includes(hex));
  assert.deepEqual(await browser.cookies(), []);
});

test('closing the browser signs out despite session restore, and the passphrase signs in again', async () => {
  await browser.go(home);
  await browser.seeHolder('IN-AUTHORITY');
  const files = () => readdirSync(folder, {recursive: true, withFileTypes: true}).filter((one) => one.isFile());
  const contentOf = ({parentPath, name}) => readFileSync(join(parentPath, name));
  // Browsers write page storage to disk a few seconds late.
  await until(
      'the browser wrote that a key was open',
      () => files().some((file) => contentOf(file).includes('kimberlite-key-open')));
  await browser.close();
  for (const name of files()) {
    const content = contentOf(name);
    assert.ok(!content.includes(Buffer.from(seed, 'base64')) && !content.includes(seed), `the key is in ${name.name}`);
  }
  browser = await Browser.open({isFull: true, folder, preferences});
  await browser.go(home);
  await browser.see('You were signed out automatically');
  await isClosed();
  await unlock('seven green carrots');
  await browser.see('The passphrase is incorrect');
  await unlock(passphrase);
  await browser.seeHolder('IN-AUTHORITY');
});

test('signing out applies to all tabs, including suspended ones', async () => {
  const first = await browser.openWindow();
  await browser.go(`http://${nodes.IN}/new`);
  await browser.seeHolder('IN-AUTHORITY');
  const second = browser.tab;
  await browser.toWindow(first);
  await browser.command('Page.setWebLifecycleState', {state: 'frozen'});
  await browser.toWindow(second);
  await browser.signOut();
  await browser.find('#passphrase');
  await browser.signIn(nodes.IN, keyFile('IN', 'trader-IN-TRADER-01'));
  await browser.toWindow(first);
  await browser.command('Page.setWebLifecycleState', {state: 'active'});
  await browser.seeHolder('IN-TRADER-01');
  await browser.signOut();
  await browser.find('#passphrase');
  await browser.toWindow(second);
  await browser.find('#passphrase');
  await isClosed();
  await browser.closeWindow(first);
  // A page restored from the history must be signed out too.
  await open('/more');
  await browser.back();
  await browser.find('#passphrase');
  assert.ok(!(await browser.text()).includes('were signed out automatically'));
});

test(
    'the session expires after 30 idle minutes and soon after the last tab closes, but not during a slow load',
    async () => {
      // Patch the key worker, so that a broadcast message advances its clock. It responds with the number of
      // connections that have sent a request.
      let unloadedScript;
      const patched = (content) => `{
    const now = Date.now;
    let ahead = 0;
    Date.now = () => now() + ahead;
    const ports = new Set();
    addEventListener('connect', ({ports: [port]}) => port.addEventListener('message', ({data}) => {
      ports.add(port);
      if (data.name === 'leave') data.values[0] += ahead;  // the page's clock is not patched
    }));
    new BroadcastChannel('clock').onmessage = ({data, target}) => {
      ahead += data;
      target.postMessage(ports.size);
    };
  }${content}`;
      proxy.change = (path, content) => path === '/keeper.js' ? patched(content) :
          path.split('?')[0] === unloadedScript               ? '' :
                                                                undefined;
      const passes = (seconds) => browser.run(
          `window.clock = new BroadcastChannel('clock');
       clock.postMessage(arguments[0] * 1000);
       return new Promise((resolve) => clock.onmessage = ({data}) => resolve(clock.close() ?? data));`,
          seconds);
      await browser.signIn(proxy.address.slice('http://'.length), file);
      await passes(29 * 60);
      await browser.click('h1');
      await open('/more');
      await passes(2 * 60);
      await open('/today');
      await browser.seeHolder('IN-AUTHORITY');
      await passes(31 * 60);
      await browser.see('This happens after 30 minutes without activity');
      await isClosed();

      await browser.signIn(proxy.address.slice('http://'.length), file);
      // A page with an empty script is like one whose script has not arrived yet.
      for (const path of ['/today', '/']) {
        const connections = await passes(0);
        unloadedScript = '/console.js';
        await browser.command('Network.clearBrowserCache');
        await browser.go(proxy.address + path);
        await until('the loading page to contact the worker', async () => await passes(0) > connections);
        await passes(60);
        unloadedScript = undefined;
        await browser.command('Network.clearBrowserCache');
        await browser.go(`${proxy.address}/today`);
        await browser.seeHolder('IN-AUTHORITY');
      }
      await browser.go(`${proxy.address}/v1/status`);  // not a console page, so the worker has no pages left
      await passes(20);
      await browser.go(`${proxy.address}/today`);
      await browser.see('You were signed out automatically');
      await isClosed();
    });

test('without shared workers, a reload signs out', async () => {
  const {identifier} = await browser.beforeEachPage('delete window.SharedWorker');
  await browser.signIn(nodes.IN, file);
  await browser.press('New certificate');
  await browser.find('[name=importer]');
  await browser.reload();
  await browser.see('your browser did not keep your key when it loaded this page');
  await isClosed();
  await browser.command('Page.removeScriptToEvaluateOnNewDocument', {identifier});
});

test('an encrypted key file needs its passphrase', async () => {
  const {salt, nonce, content} = locked(Buffer.from(seed, 'base64'), 'Überraschung im März');
  const form = Buffer.concat([salt, nonce, content]).toString('base64');
  const lockedFile = join(network.home, 'locked.key');
  writeFileSync(lockedFile, `# the key of an office\nkimberlite-key-passphrase-v1 ${form}\n`);
  await browser.go(`http://${nodes.IN}/today`);
  await browser.chooseFile('#key-file', lockedFile);
  await browser.see('Passphrase for locked.key');
  await browser.type('#file-passphrase', 'Überraschung im Mai');
  await browser.press('Sign in');
  await browser.see('The passphrase is incorrect');
  // The same passphrase with decomposed accents (NFD), as some keyboards send it.
  await browser.run(
      'document.querySelector("#file-passphrase").value = arguments[0]', 'Überraschung im März'.normalize('NFD'));
  await browser.press('Sign in');
  await browser.seeHolder('IN-AUTHORITY');
  await browser.signOut();
  await browser.find('#key-file');
  writeFileSync(lockedFile, `kimberlite-key-passphrase-v1 ${form.slice(8)}\n`);
  await browser.chooseFile('#key-file', lockedFile);
  await browser.see('This key file is damaged');
});

test('keys saved by an earlier release still work, and its sessions are deleted', async () => {
  const {chain_id: chainId} = await (await fetch(`http://${nodes.IN}/v1/status`)).json();
  const publicKey = /[0-9a-f]{64}/.exec(readFileSync(file, 'utf8'))[0];
  const pkcs8 = Buffer.concat([Buffer.from('302e020100300506032b657004220420', 'hex'), Buffer.from(seed, 'base64')]);
  const {salt, nonce, content} = locked(pkcs8, passphrase);
  await inStore(
      `const [chainId, publicKey, ...bytes] = arguments;
     const [salt, nonce, content] = bytes.slice(0, 3).map((one) => Uint8Array.from(one));
     const holder = {party: 'IN', holder: 'IN-AUTHORITY', kind: 'body', exporting: true, importing: true, publicKey};
     const box = {nonce, content: content.buffer};
     keys.put({...holder, box, usedMs: Date.now()}, 'open ' + chainId);
     keys.put({...holder, box, salt}, 'kept ' + chainId + ' ' + publicKey).onsuccess = () => done();`,
      chainId, publicKey, [...salt], [...nonce], [...content]);
  await browser.run(`document.cookie = 'kimberlite-session=${'7'.repeat(64)}; path=/; samesite=strict'`);
  await browser.go(home);
  await unlock(passphrase);
  await browser.seeHolder('IN-AUTHORITY');
  assert.deepEqual(await browser.cookies(), []);
  const places = await inStore('keys.getAllKeys().onsuccess = ({target}) => done(target.result);');
  assert.deepEqual(places, [`kept ${chainId} ${publicKey}`]);
  await browser.signOut();
  await browser.press('Remove this key from this browser');
  await browser.see('you will need a copy of the key (your key file or backup file)');
  await browser.press('Remove key');
  await browser.waitFor('it is forgotten', 'return !document.querySelector("#passphrase")');
});

test('an unprotected key from an earlier release still works, with a warning', async () => {
  const {chain_id: chainId} = await (await fetch(`http://${nodes.IN}/v1/status`)).json();
  const publicKey = /[0-9a-f]{64}/.exec(readFileSync(file, 'utf8'))?.[0];
  await browser.run(
      `const [chainId, seed, publicKey] = arguments;
     const prefix = [48, 46, 2, 1, 0, 48, 5, 6, 3, 43, 101, 112, 4, 34, 4, 32];
     const secret = Uint8Array.from([...prefix, ...Array.from(atob(seed), (letter) => letter.charCodeAt(0))]);
     const imported = crypto.subtle.importKey('pkcs8', secret, {name: 'Ed25519'}, false, ['sign']);
     return imported.then((key) => new Promise((done) => {
       const opening = indexedDB.open('kimberlite');
       opening.onsuccess = () => {
         const holder = {party: 'IN', holder: 'IN-AUTHORITY', kind: 'body', exporting: true, importing: true};
         const keys = opening.result.transaction('keys', 'readwrite').objectStore('keys');
         keys.put({...holder, publicKey, secret: key}, chainId).onsuccess = () => done();
       };
     }));`,
      chainId, seed, publicKey);
  await browser.go(`http://${nodes.IN}/new`);
  await browser.seeHolder('IN-AUTHORITY');
  await browser.see('Anyone who uses this browser can sign with your key');
  await browser.find('[name=importer]');
  await browser.press('Protect your key');
  await browser.see('Your key is saved in this browser without a passphrase');
  await browser.chooseFile('#key-file', file);
  await until(
      'it is protected', async () => !(await browser.text()).includes('saved in this browser without a passphrase'));
  await browser.seeHolder('IN-AUTHORITY');
});
