// Tests the console in awkward environments: a wrong clock, another time zone, an old browser and a private window.
import assert from 'node:assert/strict';
import {afterEach, beforeEach, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {LocalConsole} from './support/local_console.mjs';
import {startNetwork} from './support/network.mjs';
import {keyFile} from './support/office.mjs';

const {nodes} = await startNetwork({validators: ['EC']});
const office = keyFile('EC', 'body-EC-AUTHORITY');
let browser;

beforeEach(async () => browser = await Browser.open());
afterEach(async () => browser?.close());

const setClock = (aheadMinutes) => browser.beforeEachPage(`{
  const Real = Date, aheadMs = ${aheadMinutes} * 60_000;
  window.Date = class extends Real {
    constructor(...parts) { parts.length ? super(...parts) : super(Real.now() + aheadMs); }
    static now() { return Real.now() + aheadMs; }
  };
}`);

for (const aheadMinutes of [20, -20]) {
  test(`pages work with a clock that is ${aheadMinutes} minutes ahead, and report it`, async () => {
    await setClock(aheadMinutes);
    await browser.signIn(nodes.EC, office);
    await browser.find('main .tabs');
    await browser.see('differs from the server’s by 20 min');
    assert.ok(!(await browser.text()).includes('The request failed'));
  });
}

test('the local console works with a clock that is an hour ahead', async (context) => {
  const localConsole = await LocalConsole.start();
  context.after(() => localConsole.end());
  await setClock(60);
  await localConsole.enter(browser);
  const key = await browser.run(
      'return [...document.querySelectorAll("#desk-key option")].find((one) => one.textContent === "EC · EC-AUTHORITY").value');
  await browser.choose('desk-key', key);
  await browser.find('main .tabs');
  assert.ok(!(await browser.text()).includes('The request failed'));
});

test('the clock correction is limited to one day', async () => {
  await setClock(3 * 24 * 60);
  await browser.signIn(nodes.EC, office);
  await browser.see('differs from the server’s by 3 days');
  await browser.see('Check the clock of the machine that signed the token');
});

test('forms take local time and show it in UTC', async () => {
  await browser.command('Emulation.setTimezoneOverride', {timezoneId: 'Asia/Tokyo'});
  await browser.signIn(nodes.EC, keyFile('EC', 'root'));
  await browser.go(`http://${nodes.EC}/events/key.register`);
  await browser.find('[name=from_ms]');
  await browser.choose('from_ms', '2027-01-05T08:30');
  await browser.see('= 4 Jan 2027 23:30 UTC');
});

test('a browser without Ed25519 gets a list of supported browsers', async () => {
  await browser.beforeEachPage(`
    const known = crypto.subtle.importKey.bind(crypto.subtle);
    SubtleCrypto.prototype.importKey = async (format, key, algorithm, ...rest) => {
      if (algorithm.name === 'Ed25519') throw new DOMException('Operation is not supported', 'NotSupportedError');
      return known(format, key, algorithm, ...rest);
    };`);
  await browser.go(`http://${nodes.EC}/today`);
  await browser.see('a current version of Chrome or Firefox');
  await browser.see('kimberlite console');
});

test('saving a key in a private window shows an error', async () => {
  await browser.beforeEachPage(
      `IDBFactory.prototype.open = () => { throw new DOMException('A mutation operation was attempted'); };`);
  await browser.signIn(nodes.EC, office);
  await browser.press('Save this key in this browser');
  await browser.type('#new-passphrase', 'ten letters and more');
  await browser.type('#new-passphrase-again', 'ten letters and more');
  await browser.click('main form button[type=submit]');
  await browser.see('private window');
  await browser.seeHolder('EC-AUTHORITY');
});
