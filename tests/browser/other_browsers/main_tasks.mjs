// Tests the console's main tasks in Firefox and WebKit. `.ci/run browsers` runs this file, and a missing browser fails
// it. It does not cover printing, the offline check or the local console.
import assert from 'node:assert/strict';
import {createPrivateKey, randomBytes, sign as signBytes} from 'node:crypto';
import {readdirSync, readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {test} from 'node:test';
import {setTimeout as pause} from 'node:timers/promises';

import {fillCertificate} from '../support/certificate_form.mjs';
import {approve, enrol, invite, samplePassphrase, sign} from '../support/enrolment.mjs';
import {network, request, startNetwork} from '../support/network.mjs';
import {issue, keyFile, rowsAt, send} from '../support/office.mjs';
import {codeFromLog} from '../support/printing.mjs';
import {rawPublicKey} from '../support/qr_code.mjs';

import {DrivenBrowser} from './driven_browser.mjs';
import {startFirefox} from './firefox.mjs';
import {startWebKit} from './webkit.mjs';

const number = 'BW-0000001';
/// Longer than a session lasts after its last page has closed.
const absenceMs = 11_000;
const [signedIn, signedOut] = ['.account .sign-out', '.sign-in #key-file'];
let browser;
let node;

const officerKey = () => keyFile('BW', 'body-BW-AUTHORITY');
const open = (path) => browser.go(`http://${node}${path}`);
function saved(name, content) {
  writeFileSync(join(network.home, name), content);
  return join(network.home, name);
}
const filesIn = (folder) => readdirSync(folder, {withFileTypes: true}).flatMap((entry) => {
  const path = join(folder, entry.name);
  return entry.isDirectory() ? filesIn(path) : entry.isFile() ? [path] : [];
});

const chainId = async () => JSON.parse((await request(node, '/v1/status')).body).chain_id;

/// Registers an officer's key whose seed begins with a zero byte, which WebKitGTK treats differently. Returns its file.
async function keyWithLeadingZero() {
  const [seed, holder] = [randomBytes(32).fill(0, 0, 1), 'BW-AUTHORITY'];
  const pkcs8 = Buffer.concat([Buffer.from('302e020100300506032b657004220420', 'hex'), seed]);
  const key = createPrivateKey({key: pkcs8, format: 'der', type: 'pkcs8'});
  const claim = ['kimberlite/v1/key-claim\n', Buffer.from(await chainId(), 'hex'), `BW\n${holder}`];
  const proof = signBytes(null, Buffer.concat(claim.map((part) => Buffer.from(part))), key).toString('hex');
  const publicKey = rawPublicKey(key).toString('hex');
  send('BW', {action: 'key.register', public_key: publicKey, kind: 'body', holder, exporting: true, proof});
  return saved('leading-zero.key', `kimberlite-key-v1 ${seed.toString('base64')}\n`);
}

const tasks = {
  // This comes first, because an earlier page in the back/forward cache would keep the key worker alive.
  async 'a reload keeps the key until the user signs out, and the message names a reload that loses it'() {
    await browser.signIn(node, officerKey());
    for (let reloads = 0; reloads < 2; ++reloads) {
      await browser.reload();
      await browser.find(signedIn);
    }
    await browser.signOut();
    // The marker makes the page ask the workers, which must have forgotten the key.
    await browser.run('localStorage.setItem("kimberlite-key-open", arguments[0])', await chainId());
    await browser.reload();
    await browser.chooseFile(signedOut, officerKey());
    await browser.find(signedIn);
    await browser.run(`return navigator.serviceWorker.getRegistrations()
        .then((all) => Promise.all(all.map((one) => one.unregister())))`);
    await browser.reload();
    await browser.see('your browser did not keep your key when it loaded this page');
  },

  async 'a typed address keeps the key, and leaving the website signs out'() {
    await browser.signIn(node, officerKey());
    await open('/');
    await browser.find(signedIn);
    await browser.go('about:blank');
    await pause(absenceMs);
    await open('/today');
    await browser.see('when you close all of this website’s tabs');
  },

  async 'a key whose seed begins with zero signs in, or is refused with a way out'() {
    await open('/signin');
    await browser.chooseFile(signedOut, await keyWithLeadingZero());
    await browser.see(
        await browser.run('return /Firefox/.test(navigator.userAgent)') ? 'Sign out' :
                                                                          'Sign in with Chrome or Firefox');
  },

  async 'an officer signs a certificate after a reload'() {
    await browser.signIn(node, officerKey());
    await browser.press('New certificate');
    await browser.reload();
    const traders = {exporter_trader: 'BW-TRADER-01', importer_trader: 'IN-TRADER-01'};
    await fillCertificate(browser, {importer: 'IN', carats: '1,250.50', usd: '88000', parcels: '2', ...traders});
    await browser.press('Continue');
    await sign(browser);
    const [issued] = await rowsAt(node, 'certificates?importer=IN');
    assert.equal(issued.weight_centicarats, 125_050);
  },

  async 'a trader enrols from a link, and signs in with the passphrase'() {
    await browser.signIn(node, officerKey());
    const {link, trader} = await invite(browser, node, {name: 'Sample Gems NV'});
    await browser.signOut();
    const code = await enrol(browser, link);
    await browser.signIn(node, officerKey());
    assert.equal(await approve(browser, node, trader), code);
    await browser.signOut();
    await open('/my');
    await browser.type('#passphrase', samplePassphrase);
    await browser.press('Sign in');
    await browser.find(signedIn);
    await browser.see('Sample Gems NV');
  },

  async 'the certificate list filters by month and country, and downloads what it shows'() {
    await browser.signIn(node, officerKey());
    const [{issue_date: date}] = await rowsAt(node, `parcels?number=${number}`);
    await open('/certificates?month=11/2026');
    await browser.see('Write the year and then the month');
    await open('/certificates?month=2007-02');
    await browser.see('Clear filters');
    await browser.choose('month', date.slice(0, 7));
    await browser.see('BW-0000002');
    await browser.choose('importer', 'EC');
    await browser.see('1 certificate ');
    assert.deepEqual(String(await browser.savedBy('Download CSV')).match(/BW-\d{7}/g), [number]);
  },

  async 'the other lists load'() {
    await browser.signIn(node, officerKey());
    const lists = {
      '/today?list=to_ship': number,
      '/traders': 'BW-TRADER-01',
      '/participants': 'India',
      '/table/certificates': number,
      '/explorer/events': number,
    };
    for (const [path, text] of Object.entries(lists)) {
      await browser.visit(`http://${node}${path}`);
      await browser.see(text);
    }
  },

  async 'the border check accepts a certificate’s code, and refuses it on another certificate'() {
    const {hash} = new URL(await codeFromLog(node, number), `http://${node}`);
    await browser.signOut();
    for (const [code, verdict] of [[hash, 'GENUINE'], [hash.replace(number, 'BW-0000002'), 'FORGED']]) {
      await browser.go('about:blank');
      await open(`/${code}`);
      await browser.see(verdict);
    }
  },

  async 'both evidence verifiers accept a downloaded file, and refuse an altered one'() {
    await open(`/custody/${number}`);
    await browser.see('Signatures verified in this browser');
    const evidence = await browser.savedBy('Download evidence');
    const altered = Buffer.from(evidence);
    altered[altered.lastIndexOf('BW-TRADER-01')] ^= 1;
    const standalone = saved('verifier.html', (await request(node, '/verifier.html')).body);
    for (const [page, verdict] of [
             [`http://${node}/verify`, 'The file is genuine'],
             [`file://${standalone}`, 'its network is not confirmed yet']]) {
      await browser.go(page);
      await browser.chooseFile('#evidence-file', saved('intact.kimberlite-evidence', evidence));
      await browser.see(verdict);
      await browser.chooseFile('#evidence-file', saved('altered.kimberlite-evidence', altered));
      await browser.find('.verdict.red');
    }
  },

  async 'closing the browser signs out, and leaves the key in none of its files'(start) {
    await browser.signIn(node, officerKey());
    await browser.reload();
    await browser.find(signedIn);
    await browser.close();
    const [, seed] = /^kimberlite-key-v1 (\S+)/m.exec(readFileSync(officerKey(), 'utf8'));
    for (const file of filesIn(browser.folder)) {
      const content = readFileSync(file);
      assert.ok(!content.includes(seed) && !content.includes(Buffer.from(seed, 'base64')), `the key is in ${file}`);
    }
    browser = await DrivenBrowser.open(start, browser.folder);
    await open('/today');
    await browser.find(signedOut);
  },
};

for (const [name, start] of [['Firefox', startFirefox], ['WebKit', startWebKit]]) {
  test(name, async (context) => {
    node = (await startNetwork({validators: ['BW']})).nodes.BW;
    issue(number, 'EC');
    issue('BW-0000002', 'AE');
    browser = await DrivenBrowser.open(start);
    context.after(() => browser.close());
    context.diagnostic(`${name} ${browser.version}`);
    for (const [title, task] of Object.entries(tasks)) await context.test(`${name}: ${title}`, () => task(start));
  });
}
