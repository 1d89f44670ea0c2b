// Tests live updates: an open page shows ledger changes without a reload, even across connection failures.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, keyFile, send} from './support/office.mjs';
import {until} from './support/wait.mjs';

const {nodes} = await startNetwork({validators: ['EC']});
let browser;
let proxy;

before(async () => {
  browser = await Browser.open();
  proxy = await FaultProxy.open(nodes.EC);
  await browser.signIn(proxy.address.slice('http://'.length), keyFile('EC', 'body-EC-AUTHORITY'));
});
after(async () => {
  await browser?.close();
  await proxy?.stop().catch(() => undefined);
});

const waitForLogRequests = (times) =>
    until(`the log is requested ${times} times`, () => proxy.logRequests.length >= times);
/// Ends the current stream with an "ended" event, as a node does.
const end = (reason) => proxy.logRequests.at(-1).response.end(
    `: still here\nevent: ended\ndata: ${JSON.stringify({reason, field: 'pass', message: 'for programs'})}\n\n`);

test('a certificate page updates even if its number is split across chunks', async () => {
  issue('EC-0000801', 'IN');
  await waitForLogRequests(1);  // of the work queue
  await browser.go(`${proxy.address}/certificate/EC-0000801`);
  await waitForLogRequests(2);
  await browser.see('Signatures verified');
  proxy.splitWithin = 'EC-0000801';
  send('EC', {action: 'cert.ship', number: 'EC-0000801', seals: ['S-1']});
  await browser.see('In transit');
  proxy.splitWithin = '';
});

test('after a disconnect the page shows the missed changes', async () => {
  const before = proxy.logRequests.length;
  await browser.press('Work queue');
  await waitForLogRequests(before + 1);
  await browser.press('To ship');
  await waitForLogRequests(before + 2);
  issue('EC-0000802', 'IN');
  await browser.see('EC-0000802');
  await proxy.stop();
  issue('EC-0000803', 'IN');
  await proxy.start();
  await browser.see('EC-0000803');
  assert.equal(proxy.logRequests.length, before + 3);
  assert.match(proxy.logRequests.at(-1).fields['last-event-id'], /^\d+$/);
});

test('a page recovers when the node restarts behind a proxy', async () => {
  const before = proxy.logRequests.length;
  proxy.gatewayStatus = 502;
  proxy.logRequests.at(-1).response.destroy();
  issue('EC-0000807', 'IN');
  await until('the page fails to reconnect', () => proxy.gatewayResponses > 0);
  proxy.gatewayStatus = 0;
  await browser.see('EC-0000807');
  assert.equal(proxy.logRequests.length, before + 1);
});

test('when the node ends the stream the page reconnects with a new token, unless access was revoked', async () => {
  const {fields: {authorization: token}} = proxy.logRequests.at(-1);
  const before = proxy.logRequests.length;
  end('UNAVAILABLE');
  await waitForLogRequests(before + 1);
  assert.notEqual(proxy.logRequests.at(-1).fields.authorization, token);
  issue('EC-0000804', 'IN');
  await browser.see('EC-0000804');
  end('PASS_REFUSED');
  await waitForLogRequests(before + 2);
  issue('EC-0000806', 'IN');
  await browser.see('EC-0000806');
  end('NOT_A_PARTICIPANT');
  await browser.see('This page no longer updates');
});

test('all windows update, even if they outnumber the browser’s connections', async () => {
  issue('EC-0000808', 'IN');
  const page = `${proxy.address}/certificate/EC-0000808`;
  const others = [];
  for (let count = 0; count < 8; count++) {
    if (count > 0) others.push(await browser.openWindow('window'));
    await browser.go(page);
    await browser.see('Signatures verified');
  }
  send('EC', {action: 'cert.ship', number: 'EC-0000808', seals: ['S-1']});
  await browser.see('In transit');
  for (const handle of others) {
    await browser.toWindow(handle);
    await browser.see('In transit');
  }
});

test('a hidden tab releases its connection', async () => {
  await browser.close();
  browser = await Browser.open({isFull: true});
  const before = proxy.logRequests.length;
  await browser.go(`${proxy.address}/today?list=to_ship`);
  await browser.chooseFile('#key-file', keyFile('EC', 'body-EC-AUTHORITY'));
  await waitForLogRequests(before + 1);
  const {response} = proxy.logRequests.at(-1);
  const first = await browser.openWindow();
  await until('the connection is released', () => response.destroyed);
  issue('EC-0000805', 'IN');
  await browser.toWindow(first);
  await browser.see('EC-0000805');
});
