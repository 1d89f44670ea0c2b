// Requests that fail between a page and its node. An event is signed once whatever happens to the response, and a
// failure is neither cached nor mistaken for a result. The network has rules version 2, under which the ledger would
// accept a second signature of the same supplement as more goods.
import assert from 'node:assert/strict';
import {after, afterEach, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {LocalConsole, selectKey} from './support/local_console.mjs';
import {startNetwork} from './support/network.mjs';
import * as office from './support/office.mjs';
import {storedSignatures} from './support/signatures.mjs';
import {until} from './support/wait.mjs';

let browser, proxy;
let certificates = 0;

const network =
    await startNetwork({validators: ['IN'], change: (template) => template.replace('rules = 5', 'rules = 2')});

before(async () => {
  browser = await Browser.open();
  proxy = await FaultProxy.open(network.nodes.IN);
  await browser.signIn(proxy.address.slice('http://'.length), office.keyFile('IN', 'body-IN-AUTHORITY'));
});
afterEach(() => {
  proxy.intercept = () => false;
});
after(async () => {
  await browser?.close();
  await proxy?.stop().catch(() => undefined);
});

const unknown = 'This action may already be recorded';
const noResponse = 'The server is not responding';
const gatewayTimeout = (response) => response.writeHead(504, {'Content-Type': 'text/html'}).end('<h1>Timeout</h1>');
const cutShort = (response, content) => response.writeHead(200).end(content.subarray(0, content.length / 2));
const receivedCarats = (number) =>
    JSON.parse(office.kimberlite('--node', network.grpc.IN, '--json', 'show', number)).record.received_carats;

/// Replaces the responses to all paths that start with `prefix`, using `fault`.
function fail(prefix, fault) {
  proxy.intercept = (path, _, content, response) => path.startsWith(prefix) && (fault(response, content), true);
}

/// Lets `fault` replace the response to the first envelope, which the node has accepted. Returns the envelopes sent.
function loseFirstResponse(fault) {
  const envelopes = [];
  proxy.intercept = (path, body, content, response) =>
      path === '/v1/envelope' && envelopes.push(body.toString('hex')) === 1 && (fault(response, content), true);
  return envelopes;
}

/// Runs `work` with a second proxy. Its address is another origin, where the browser is not signed in.
async function withSecondProxy(work) {
  const second = await FaultProxy.open(network.nodes.IN);
  await work(second).finally(() => second.stop());
}

/// Returns the number of a new certificate, of whose 1,500 carats 60 have arrived.
function partlyReceived() {
  const number = `BW-${String(++certificates).padStart(7, '0')}`;
  office.issue(number, 'IN');
  office.send('BW', {action: 'cert.ship', number, seals: [`S-${certificates}`]});
  office.send('IN', {action: 'receipt.confirm', number, carats: '60.00', usd: '3000.00', parcels: 1});
  return number;
}

/// Opens the review of a supplement of 10 carats.
async function reviewSupplement(address, number) {
  await browser.go(`${address}/certificate/${number}`);
  await browser.see('Signatures verified');
  await browser.act('receipt.supplement');
  for (const [name, value] of Object.entries({weight_centicarats: '10.00', value_cents: '500', parcels: '1'}))
    await browser.type(`[name="${name}"]`, value);
  await browser.press('Continue');
  await browser.find('.review');
}

async function signAndWait() {
  await browser.click('.review button.primary');
  await browser.waitFor('the review is gone', 'return !document.querySelector(".review")');
}

function assertSentTwiceAndCountedOnce(envelopes, number) {
  assert.deepEqual(envelopes, [envelopes[0], envelopes[0]]);
  assert.equal(receivedCarats(number), '70.00');
}

for (const [name, fault] of Object.entries({'a gateway timeout': gatewayTimeout, 'a truncated response': cutShort})) {
  test(`after ${name}, Sign sends the same bytes again`, async () => {
    const number = partlyReceived();
    await reviewSupplement(proxy.address, number);
    const envelopes = loseFirstResponse(fault);
    await browser.click('.review button.primary');
    await browser.see(unknown);
    await signAndWait();
    assertSentTwiceAndCountedOnce(envelopes, number);
  });
}

test('an envelope without an outcome is stored encrypted, settled after a reload, and then forgotten', async () => {
  const number = partlyReceived();
  await reviewSupplement(proxy.address, number);
  const envelopes = loseFirstResponse(gatewayTimeout);
  await browser.click('.review button.primary');
  await browser.see(unknown);
  const [stored, ...others] = await storedSignatures(browser);
  assert.deepEqual(others, []);
  for (const text of [number, 'supplement', 'envelope']) assert.ok(!stored.includes(text), stored);

  await browser.reload();
  await browser.see('is recorded. Do not sign it again.');
  assert.deepEqual(await storedSignatures(browser), []);
  assert.equal(envelopes.length, 1);
  assert.equal(receivedCarats(number), '70.00');

  await reviewSupplement(proxy.address, number);
  await signAndWait();
  assert.equal(receivedCarats(number), '80.00', 'after an outcome, the same form is a new event');
});

test('a failed request after finality does not offer Sign again', async () => {
  const number = partlyReceived();
  await reviewSupplement(proxy.address, number);
  proxy.intercept = (path) => {
    if (path === '/v1/envelope') fail('/v1/', gatewayTimeout);
    return false;
  };
  await browser.click('.review button.primary');
  await browser.see(noResponse);
  await browser.see('Signed and recorded');
  assert.equal(await browser.run('return document.querySelector(".review")'), null);
  assert.equal(receivedCarats(number), '70.00');
});

test('a refused envelope is reported as not recorded', async () => {
  const number = partlyReceived();
  await reviewSupplement(proxy.address, number);
  office.send('IN', {action: 'receipt.supplement', number, carats: '1440.00', usd: '85000.00', parcels: 1});
  await browser.click('.review button.primary');
  await browser.see('Nothing was recorded');
  assert.equal(receivedCarats(number), '1500.00');
});

test('the local console sends the same bytes again, and settles them after a reload', async () => {
  const number = partlyReceived();
  const localConsole = await LocalConsole.start({global: ['--http', proxy.address.slice('http://'.length)]});
  try {
    await localConsole.enter(browser);
    await selectKey(browser, 'IN · IN-AUTHORITY');
    await reviewSupplement(localConsole.origin, number);
    const envelopes = loseFirstResponse(gatewayTimeout);
    await browser.click('.review button.primary');
    await browser.see(unknown);
    await signAndWait();
    assertSentTwiceAndCountedOnce(envelopes, number);

    await reviewSupplement(localConsole.origin, number);
    loseFirstResponse(gatewayTimeout);
    await browser.click('.review button.primary');
    await browser.see(unknown);
    await browser.reload();
    await browser.see('is recorded. Do not sign it again.');
    assert.equal(receivedCarats(number), '80.00');
  } finally {
    await localConsole.end();
  }
});

test('a truncated record is reported as a failure, not as an unknown key', async () => {
  await withSecondProxy(async (second) => {
    second.intercept = (path, _, content, response) =>
        path.startsWith('/v1/record/') && (cutShort(response, content), true);
    await browser.go(`${second.address}/signin/key`);
    await browser.chooseFile('#key-file', office.keyFile('IN', 'body-IN-AUTHORITY'));
    await browser.see(noResponse);
  });
});

test('a response that stalls after its headers times out', async () => {
  // The key is signed out while no tab of its origin is open.
  await browser.signIn(proxy.address.slice('http://'.length), office.keyFile('IN', 'body-IN-AUTHORITY'));
  await browser.find('.tabs');
  // Only the timer of a request is shortened, and only once the headers have come.
  await browser.run(`const [setTimer, fetchReally] = [setTimeout, fetch];
      let expire;
      window.setTimeout = (work, ms) => (ms === 20000 && (expire = work), setTimer(work, ms));
      window.fetch = async (path, options) => {
        const expireThis = expire;
        const response = await fetchReally(path, options);
        if (path === '/v1/status' && response.headers.has('X-Stalled')) setTimer(expireThis, 0);
        return response;
      };`);
  fail('/v1/status', (response) => response.writeHead(200, {'X-Stalled': 'yes'}).write('{"network_name":'));
  await browser.press('Stock');
  await browser.see(noResponse);
});

for (const path of ['/v1/schema', '/genesis']) {
  test(`a failed request for ${path} is repeated when the page needs it again`, async () => {
    const number = partlyReceived();
    // Without a key, only the check of the proof needs the file.
    await withSecondProxy(async (second) => {
      second.intercept = (asked, _, content, response) => asked === path && (gatewayTimeout(response), true);
      await browser.go(`${second.address}/certificate/${number}`);
      await browser.see(noResponse);
      second.intercept = () => false;
      office.send('IN', {action: 'receipt.supplement', number, carats: '1.00', usd: '5.00', parcels: 1});
      await browser.see('Signatures verified');
    });
  });
}

test('a page is redrawn while changes keep coming', async () => {
  // The tests above used another origin, so the key may have been signed out.
  await browser.signIn(proxy.address.slice('http://'.length), office.keyFile('IN', 'body-IN-AUTHORITY'));
  const streams = proxy.logRequests.length;
  await browser.go(`${proxy.address}/today?list=to_ship`);
  await until(
      'the page follows the log',
      () => proxy.logRequests.length > streams && proxy.logRequests.at(-1).response.headersSent);
  // The wait for a gap between changes is made endless, so that a pause of this machine cannot pass for such a gap.
  await browser.run(`const setTimer = setTimeout;
      window.setTimeout = (work, ms) => setTimer(work, ms === 300 ? 3600000 : ms);`);
  const changes = setInterval(() => proxy.logRequests.at(-1).response.write('data: {}\n\n'), 50);
  try {
    office.issue('IN-0000077', 'EC');
    await browser.see('IN-0000077');
  } finally {
    clearInterval(changes);
  }
});
