// What officers and traders see while the office's records are missing, and after they were restored or given up.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {rmSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {enrol, invite} from './support/enrolment.mjs';
import {startNetwork} from './support/network.mjs';
import {keyFile, rowsAt} from './support/office.mjs';

const network = await startNetwork({validators: ['IN']});
const node = network.nodes.IN;
const backup = join(network.home, 'backup');
const [officerKey, traderKey] = ['body-IN-AUTHORITY', 'trader-IN-TRADER-01'].map((name) => keyFile('IN', name));
let browser;

before(async () => browser = await Browser.open());
after(() => browser?.close());

const kimberlited = (...args) => execFileSync(
    process.env.KIMBERLITED, [...args, '--config', network.fileOf('IN', 'kimberlited.toml')], {stdio: 'pipe'});
const deleteRecords = () => rmSync(network.fileOf('IN', 'data/office.sqlite'));
async function whileStopped(work) {
  await network.stop('SIGTERM');
  work();
  await network.start();
}

test('a key is not approved if its invitation was cancelled during the review', async () => {
  await browser.signIn(node, officerKey);
  const {link, trader} = await invite(browser, node, {name: 'Sample Gems'});
  await browser.signOut();
  await browser.downloadTo(network.home);
  await enrol(browser, link);
  await browser.signIn(node, officerKey);
  await browser.visit(`http://${node}/traders/${trader}`);
  await browser.press('Approve key');
  await browser.find('.review');
  const reviewing = await browser.openWindow();
  await browser.visit(`http://${node}/traders/${trader}`);
  await browser.press('Reject key');
  await browser.press('Reject key');
  await browser.see('The key is rejected');
  assert.doesNotMatch(await browser.text(), /were restored/);
  await browser.closeWindow(reviewing);
  await browser.click('.review button.primary');
  await browser.see('its invitation was cancelled');
  assert.deepEqual(await rowsAt(node, `keys?holder=${trader}`), []);
});

test('missing records are reported in their place, without retries or advice to use another server', async () => {
  kimberlited('backup', '--quick', '--out', backup);
  await whileStopped(deleteRecords);
  await browser.signIn(node, traderKey);
  await browser.visit(`http://${node}/my`);
  await browser.see('This could not be loaded');
  assert.match(await browser.text(), /Applications\s+This could not be loaded. This server cannot use the office’s/);
  assert.doesNotMatch(await browser.text(), /another server/);
  await browser.visit(`http://${node}/company`);
  await browser.see('This server cannot use');
  const requests =
      await browser.run(() => performance.getEntriesByName(`${location.origin}/v1/office/companies`).length);
  assert.ok(requests > 0 && requests < 12, `${requests} requests`);
});

test('the pages that rely on restored records say so', async () => {
  await whileStopped(() => kimberlited('restore', backup, '--only', 'office'));
  for (const [key, ...pages] of [
           [traderKey, 'my', 'apply', 'application/7', 'company'], [officerKey, 'today', 'traders']]) {
    await browser.signIn(node, key);
    for (const page of pages) {
      await browser.visit(`http://${node}/${page}`);
      await browser.see('If anything was entered between these times, it is missing');
    }
  }
});

test('they also report an accepted loss', async () => {
  await whileStopped(() => {
    deleteRecords();
    kimberlited('accept-loss', 'office');
  });
  await browser.visit(`http://${node}/traders`);
  await browser.see('The office has lost records');
});
