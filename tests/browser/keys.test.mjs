// Tests key handling on a shared computer: where the browser stores the key, when the session ends, and passphrases.
import assert from 'node:assert/strict';
import {createCipheriv, pbkdf2Sync, randomBytes} from 'node:crypto';
import {mkdtempSync, readdirSync, readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './browser.mjs';
import {FaultProxy} from './fault_proxy.mjs';
import {keyFile, nodes} from './office.mjs';

const file = keyFile('IN', 'body-IN-AUTHORITY');
const [, seed] = /^kimberlite-key-v1 (\S+)/m.exec(readFileSync(file, 'utf8'));
const passphrase = 'seven green parrots';
const folder = mkdtempSync(join(process.env.HOME_FOLDER, 'profile-'));
/// Restore the previous session on startup, as many offices configure their browsers to.
const settings = {
  'session.restore_on_startup': 1
};
const home = `http://${nodes.IN}/today`;
let browser;
let proxy;

before(async () => {
  browser = await Browser.open({folder, settings});
  proxy = await FaultProxy.open(nodes.IN);
});
after(async () => {
  await browser?.close();
  await proxy?.stop().catch(() => undefined);
});

/// Runs a script against the IndexedDB key store. The script uses `keys` and passes its result to `done`.
const inStore = (script, ...args) => browser.runAsync(
    `const done = arguments[arguments.length - 1];
   const opening = indexedDB.open('kimberlite');
   opening.onsuccess = () => {
     const keys = opening.result.transaction('keys', 'readwrite').objectStore('keys');
     ${script}
   };`,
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
  await browser.press('Sign in with passphrase');
}
const isClosed = () => browser.until('the key is closed', async () => !(await browser.text()).includes('Signed in as'));

test('a passphrase must be long enough and entered twice', async () => {
  await browser.signIn(nodes.IN, file);
  await browser.click('.key summary');
  await browser.type('#passphrase', 'parrot');
  await browser.type('#passphrase-again', 'parrot');
  await browser.click('.key form button');
  await browser.see('at least 10 characters');
  await browser.type('#passphrase', passphrase);
  await browser.type('#passphrase-again', `${passphrase}s`);
  await browser.click('.key form button');
  await browser.see('The passphrases do not match');
  await browser.type('#passphrase-again', passphrase);
  await browser.click('.key form button');
  await browser.until('it is kept', () => browser.run('return !document.querySelector(".key form")'));
  await browser.see('Signed in as: IN · IN-AUTHORITY');
});

test('the signed-in key survives navigation and is not stored in plain text', async () => {
  await browser.press('Figures');
  await browser.see('Anomalies');
  await browser.reload();
  await browser.see('Signed in as: IN · IN-AUTHORITY');
  await browser.go(`http://${nodes.IN}/`);
  await browser.see('Signed in as: IN · IN-AUTHORITY');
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
  await browser.see('Signed in as: IN · IN-AUTHORITY');
  const files = () => readdirSync(folder, {recursive: true, withFileTypes: true}).filter((one) => one.isFile());
  const contentOf = ({path, name}) => readFileSync(join(path, name));
  // Browsers write page storage to disk a few seconds late, and the driver does not wait for that.
  await browser.until(
      'the browser wrote that a key was open',
      () => files().some((file) => contentOf(file).includes('kimberlite-key-open')));
  await browser.close();
  for (const name of files()) {
    const content = contentOf(name);
    assert.ok(!content.includes(Buffer.from(seed, 'base64')) && !content.includes(seed), `the key is in ${name.name}`);
  }
  browser = await Browser.open({folder, settings});
  await browser.go(home);
  await browser.see('You were signed out automatically');
  await isClosed();
  await unlock('seven green carrots');
  await browser.see('The passphrase is incorrect. Try again');
  await unlock(passphrase);
  await browser.see('Signed in as: IN · IN-AUTHORITY');
});

test('signing out applies to all tabs, including suspended ones', async () => {
  const first = await browser.openWindow();
  await browser.go(`http://${nodes.IN}/figures`);
  await browser.see('Signed in as: IN · IN-AUTHORITY');
  const second = await browser.call('GET', `${browser.session}/window`);
  await browser.toWindow(first);
  await browser.command('Page.setWebLifecycleState', {state: 'frozen'});
  await browser.toWindow(second);
  await browser.press('Sign out');
  await browser.find('#passphrase');
  await browser.signIn(nodes.IN, keyFile('IN', 'trader-IN-TRADER-01'));
  await browser.toWindow(first);
  await browser.command('Page.setWebLifecycleState', {state: 'active'});
  await browser.see('Signed in as: IN · IN-TRADER-01');
  await browser.press('Sign out');
  await browser.find('#passphrase');
  await browser.toWindow(second);
  await browser.find('#passphrase');
  await isClosed();
  await browser.call('DELETE', `${browser.session}/window`);
  await browser.toWindow(first);
  // A page restored from the history must be signed out too.
  await browser.press('Figures');
  await browser.back();
  await browser.find('#passphrase');
  assert.ok(!(await browser.text()).includes('were signed out automatically'));
});

test('the session expires after 30 idle minutes, and soon after the last tab closes', async () => {
  // Patch the key worker, so that a broadcast message advances its clock.
  proxy.change = (path, content) => path === '/keeper.js' ? `{
    const now = Date.now;
    let ahead = 0;
    Date.now = () => now() + ahead;
    new BroadcastChannel('clock').onmessage = ({data}) => ahead += data;
  }${content}` :
                                                            undefined;
  const passes = (seconds) => browser.run('new BroadcastChannel("clock").postMessage(arguments[0] * 1000)', seconds);
  await browser.signIn(proxy.address.slice('http://'.length), file);
  await passes(29 * 60);
  await browser.click('h1');
  await browser.press('Figures');
  await browser.see('Anomalies');
  await passes(2 * 60);
  await browser.press('Work queue');
  await browser.see('Received since yesterday');
  await passes(31 * 60);
  await browser.see('This happens after 30 minutes of inactivity');
  await isClosed();

  await browser.signIn(proxy.address.slice('http://'.length), file);
  await browser.go(`${proxy.address}/v1/status`);  // not a console page, so the worker has no pages left
  await passes(20);
  await browser.go(`${proxy.address}/today`);
  await browser.see('You were signed out automatically');
  await isClosed();
});

test('without shared workers, a reload signs out', async () => {
  const {identifier} =
      await browser.command('Page.addScriptToEvaluateOnNewDocument', {source: 'delete window.SharedWorker'});
  await browser.signIn(nodes.IN, file);
  await browser.press('New certificate');
  await browser.see('Issue a certificate');
  await browser.reload();
  await browser.see('You were signed out automatically');
  await isClosed();
  await browser.command('Page.removeScriptToEvaluateOnNewDocument', {identifier});
});

test('an encrypted key file needs its passphrase', async () => {
  const {salt, nonce, content} = locked(Buffer.from(seed, 'base64'), 'Überraschung im März');
  const form = Buffer.concat([salt, nonce, content]).toString('base64');
  const lockedFile = join(process.env.HOME_FOLDER, 'locked.key');
  writeFileSync(lockedFile, `# the key of an office\nkimberlite-key-passphrase-v1 ${form}\n`);
  await browser.go(`http://${nodes.IN}/today`);
  await browser.type('#key-file', lockedFile);
  await browser.see('Passphrase of locked.key');
  await browser.type('#file-passphrase', 'Überraschung im Mai');
  await browser.press('Sign in with passphrase');
  await browser.see('The passphrase is incorrect. Enter the one');
  // The same passphrase with decomposed accents (NFD), as some keyboards send it.
  await browser.run(
      'document.querySelector("#file-passphrase").value = arguments[0]', 'Überraschung im März'.normalize('NFD'));
  await browser.press('Sign in with passphrase');
  await browser.see('Signed in as: IN · IN-AUTHORITY');
  await browser.press('Sign out');
  await browser.find('#key-file');
  writeFileSync(lockedFile, `kimberlite-key-passphrase-v1 ${form.slice(8)}\n`);
  await browser.type('#key-file', lockedFile);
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
  await browser.see('Signed in as: IN · IN-AUTHORITY');
  assert.deepEqual(await browser.cookies(), []);
  const places = await inStore('keys.getAllKeys().onsuccess = ({target}) => done(target.result);');
  assert.deepEqual(places, [`kept ${chainId} ${publicKey}`]);
  await browser.press('Sign out');
  await browser.press('Remove this key from the browser');
  await browser.until('it is forgotten', () => browser.run('return !document.querySelector("#passphrase")'));
});

test('an unprotected key from an earlier release still works, with a warning', async () => {
  const {chain_id: chainId} = await (await fetch(`http://${nodes.IN}/v1/status`)).json();
  const publicKey = /[0-9a-f]{64}/.exec(readFileSync(file, 'utf8'))?.[0];
  await browser.runAsync(
      `const [chainId, seed, publicKey, done] = arguments;
     const prefix = [48, 46, 2, 1, 0, 48, 5, 6, 3, 43, 101, 112, 4, 34, 4, 32];
     const secret = Uint8Array.from([...prefix, ...Array.from(atob(seed), (letter) => letter.charCodeAt(0))]);
     crypto.subtle.importKey('pkcs8', secret, {name: 'Ed25519'}, false, ['sign']).then((key) => {
       const opening = indexedDB.open('kimberlite');
       opening.onsuccess = () => {
         const holder = {party: 'IN', holder: 'IN-AUTHORITY', kind: 'body', exporting: true, importing: true};
         const keys = opening.result.transaction('keys', 'readwrite').objectStore('keys');
         keys.put({...holder, publicKey, secret: key}, chainId).onsuccess = () => done();
       };
     });`,
      chainId, seed, publicKey);
  await browser.go(`http://${nodes.IN}/new`);
  await browser.see('Signed in as: IN · IN-AUTHORITY');
  await browser.see('An earlier version of this site kept your key unprotected');
  await browser.find('[name=importer]');
  await browser.type('#key-file', file);
  await browser.until('it is protected', async () => !(await browser.text()).includes('An earlier version'));
  await browser.see('Signed in as: IN · IN-AUTHORITY');
});
