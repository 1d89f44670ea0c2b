// Tests who can use the local console: the browser that it opens and a user who types its code, but not other accounts
// or a program that later takes over the port. A fake `xdg-open` keeps running, as a browser would.
import assert from 'node:assert/strict';
import {execFileSync, spawnSync} from 'node:child_process';
import {chmodSync, closeSync, cpSync, existsSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, statSync, writeFileSync} from 'node:fs';
import {createServer} from 'node:http';
import {dirname, join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {LocalConsole} from './support/local_console.mjs';
import {startNetwork} from './support/network.mjs';
import {until} from './support/wait.mjs';

const network = await startNetwork({validators: ['BW']});
/// A home folder that other accounts can read, except for its keys. It is in /tmp because other accounts cannot enter
/// the test run's own temporary folder, which would hide a secret that the product left readable.
const home = mkdtempSync('/tmp/kimberlite-desk-test-');
const programs = join(home, 'programs');
const opened = join(home, 'opened');
const env = {
  PATH: `${programs}:${process.env.PATH}`
};
const mode = (path) => (statSync(path).mode & 0o777).toString(8);
let browser;

before(async () => {
  chmodSync(home, 0o755);
  for (const file of ['client.toml', 'genesis.json']) cpSync(join(network.home, file), join(home, file));
  cpSync(join(network.home, 'keys/BW'), join(home, 'keys/BW'), {recursive: true, dereference: true});
  mkdirSync(programs);
  writeFileSync(
      join(programs, 'xdg-open'),
      `#!/bin/sh\necho "$$ $1" > '${opened}.new'\nmv '${opened}.new' '${opened}'\nread forever < '${home}/never'\n`,
      {mode: 0o755});
  execFileSync('mkfifo', [join(home, 'never')]);
  browser = await Browser.open();
});
after(async () => {
  await browser?.close();
  closeSync(openSync(join(home, 'never'), 'r+'));  // ends every fake xdg-open that is blocked on this FIFO
  rmSync(home, {recursive: true});
});

/// Returns the option for a port that no other program takes after the local console has ended.
const reusablePort = () => ['--port', String(network.sparePort())];

/// Starts a local console with --open. Returns it, the file that it passed to the browser, and the browser's process
/// id.
async function opening() {
  rmSync(opened, {force: true});
  const localConsole = await LocalConsole.start({home, env, options: [...reusablePort(), '--open']});
  const [, pid, file] = await until(
      'the browser is started', () => existsSync(opened) && /^(\d+) (.+)/.exec(readFileSync(opened, 'utf8')));
  return {localConsole, file, pid: Number(pid)};
}

test('another account cannot find the codes or the secret', async () => {
  const {localConsole, file, pid} = await opening();
  try {
    assert.equal(mode(file), '600');
    assert.equal(mode(dirname(file)), '700');
    const [, code] = /#desk=([\w-]+)/.exec(readFileSync(file, 'utf8'));
    const secrets = [code, localConsole.code, await localConsole.secret()];
    assert.ok(secrets.every((one) => /^[\w-]{14,}$/.test(one)), String(secrets));
    // Search only these two processes and the home folder, and nothing else on this machine.
    const places = [localConsole.process.pid, pid].flatMap((one) => [`/proc/${one}/cmdline`, `/proc/${one}/environ`]);
    const look = (words, ...as) => {
      const [program, ...rest] = [...as, 'grep', '-rslF', '-f', '-', ...places, home];
      return spawnSync(program, rest, {input: words.join('\n'), encoding: 'utf8'}).stdout;
    };
    // Check that the search works: it must find the file's name in the browser's arguments.
    assert.match(look([file]), new RegExp(`^/proc/${pid}/cmdline$`, 'm'));
    assert.doesNotMatch(look(secrets), /^\/proc/m);
    if (process.getuid() === 0)
      assert.equal(look(secrets, 'setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'), '');
  } finally {
    await localConsole.end();
  }
});

test('the launch file works once and is then deleted', async () => {
  const {localConsole, file} = await opening();
  const other = await Browser.open();
  try {
    const [, address] = /url=([^"]+)/.exec(readFileSync(file, 'utf8'));
    await browser.go(`file://${file}`);
    await browser.find('#desk-key');
    assert.equal(await browser.run('return location.href'), `${localConsole.origin}/today`);
    assert.equal(await browser.run('return document.referrer'), '');
    await until('the file is gone', () => !existsSync(dirname(file)));
    // The same browser can reuse the URL. Another browser is told to enter a new code.
    await browser.go('about:blank');
    await browser.go(address);
    await browser.find('#desk-key');
    await other.go(address);
    await other.see('This code is incorrect, has expired or has already been used');
    await other.type('#desk-code', localConsole.code.toUpperCase().replace(/-/g, ' '));
    await other.press('Sign in');
    await other.find('#desk-key');
  } finally {
    await other.close();
    await localConsole.end();
  }
});

test('exiting deletes the launch file, frees the port and leaves the browser running', async () => {
  const {localConsole, file, pid} = await opening();
  const {port} = new URL(localConsole.origin);
  await localConsole.end('SIGINT');
  assert.equal(localConsole.process.signalCode, 'SIGINT');
  assert.equal(existsSync(dirname(file)), false);
  assert.ok(process.kill(pid, 0), 'the browser goes on');
  const next = await LocalConsole.start({home, options: ['--port', port]});
  await next.end();
});

test('all tabs share the session, which is useless to a later owner of the port', async () => {
  const localConsole = await LocalConsole.start({home, options: reusablePort()});
  const {port} = new URL(localConsole.origin);
  await localConsole.enter(browser);
  // Open more tabs than the browser has connections per host. Each tab follows the log.
  for (let tabs = 2; tabs <= 8; ++tabs) {
    await browser.openWindow();
    await browser.go(localConsole.address);
    await browser.find('#desk-key');
  }
  await localConsole.end();
  const thief = createServer((_, answer) => answer.writeHead(200, {'Content-Type': 'text/html'}).end('<p>Hello'));
  await new Promise((resolve) => thief.listen(Number(port), '127.0.0.1', resolve));
  await browser.go(`${localConsole.origin}/today`);
  const found = await browser.run('return [...Object.values(localStorage), ...Object.values(sessionStorage)]');
  thief.closeAllConnections();
  await new Promise((resolve) => thief.close(resolve));
  const next = await LocalConsole.start({home, options: ['--port', port]});
  try {
    for (const secret of found) {
      const {status} = await fetch(`${next.origin}/desk/keys`, {headers: {'X-Kimberlite-Desk': encodeURI(secret)}});
      assert.equal(status, 403);
    }
    // The browser needs a new code for the new process.
    await next.enter(browser);
  } finally {
    await next.end();
  }
});

test('root keys are not read without --root-keys', async () => {
  const key = join(home, 'keys/BW/root.key');
  const kept = readFileSync(key);
  writeFileSync(key, 'This is not even read.');
  // The root key is not read for access tokens either, because pages authenticate with the user's selected key.
  const localConsole = await LocalConsole.start({home, global: ['--read-as', 'BW']});
  await localConsole.enter(browser);
  const options =
      await browser.run('return [...document.querySelectorAll("#desk-key option")].map((one) => one.textContent)');
  await localConsole.end();
  assert.ok(options.includes('BW · BW-AUTHORITY') && !options.includes('BW'), String(options));
  assert.match(options.at(-1), /--root-keys/);
  writeFileSync(key, kept);
  const withRoot = await LocalConsole.start({home, options: ['--port', '0', '--root-keys']});
  const keys = await (await fetch(`${withRoot.origin}/desk/keys`, {
                 headers: {'X-Kimberlite-Desk': await withRoot.secret()}
               })).json();
  await withRoot.end();
  assert.ok(keys.some(({party, holder, public_key: publicKey}) => party === 'BW' && holder === '' && publicKey));
});

test('a home with only root keys gets an error with advice', async () => {
  const other = join(home, 'only-root');
  cpSync(join(home, 'client.toml'), join(other, 'client.toml'));
  cpSync(join(home, 'keys/BW/root.key'), join(other, 'keys/BW/root.key'));
  await assert.rejects(LocalConsole.start({home: other}), /has only root keys.*kimberlite key register.*--root-keys/);
});
