// What the public check shows while the network has no quorum.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, rowsAt, send} from './support/office.mjs';
import {until} from './support/wait.mjs';

const network = await startNetwork({validators: ['EC', 'IN']});
const node = network.nodes.EC;
let browser;

before(async () => {
  browser = await Browser.open();
  issue('IN-0002001', 'EC');
  send('IN', {action: 'cert.ship', number: 'IN-0002001'});
  await network.catchUp();
  await network.stop('SIGTERM', ['IN']);
  await until(
      'the node notices the outage',
      async () => (await rowsAt(node, 'check?number=IN-0002001'))[0].verdict === 'cannot_tell');
});
after(() => browser?.close());

async function check(number) {
  await browser.go('about:blank');
  await browser.go(`http://${node}/#${number}`);
  await browser.see('CANNOT TELL');
  assert.equal(await browser.run('return document.querySelector(".verdict").className'), 'verdict grey');
  return browser.text();
}

test('a valid certificate has its last known result, and is not green', async () => {
  const text = await check('IN-0002001');
  assert.match(text, /decide on the printed certificate/);
  assert.match(text, /Last known result, at .*\d\d:\d\d.*: GENUINE AND VALID\./);
});

test('an unknown number is not called a forgery', async () => {
  const text = await check('IN-0002002');
  assert.match(text, /At .*\d\d:\d\d.*, the ledger had no certificate with this number\./);
  assert.doesNotMatch(text, /NEVER ISSUED/);
});
