// Fails each kind of request of each main page in turn. The page must then say that something is missing and offer to
// try again, and must not call a list empty.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';
import {issue, keyFile, send} from '../support/office.mjs';

const node = (await startNetwork({validators: ['IN']})).nodes.IN;
const [inStock, arriving, sent] = ['BW-0000001', 'BW-0000002', 'IN-0000001'];
let browser;

/// Runs in the page. It lists the requested endpoints in `requested`, and lets the endpoint `failing` fail. The
/// endpoint `stalled` responds only after `respond()`. The endpoint `busy` responds with 503, and `tries` counts that
/// for each path. While `isDown`, a proxy responds to all of them with 502.
function interceptRequests() {
  const fetchReally = fetch;
  window.requested = new Set();
  window.fetch = (path, options) => {
    // The log stream reconnects by itself, and the status is needed before any page begins.
    const [endpoint] = /^\/v1\/(?!log\b|status\b)(office\/)?[\w-]+/.exec(path) ?? [];
    if (endpoint) window.requested.add(endpoint);
    if (endpoint && endpoint === window.stalled)
      return new Promise((resolve) => window.respond = () => resolve(fetchReally(path, options)));
    if (endpoint && endpoint === window.busy) {
      window.tries[path] = (window.tries[path] ?? 0) + 1;
      return Promise.resolve(new Response('busy', {status: 503}));
    }
    if (endpoint && window.isDown) return Promise.resolve(new Response('down', {status: 502}));
    if (!endpoint || endpoint !== window.failing) return fetchReally(path, options);
    return Promise.resolve(Response.json({reason: 'STORE_IO', message: 'the disk failed'}, {status: 500}));
  };
}

function shown() {
  const visible = (selector) => [...document.querySelectorAll(selector)].filter((one) => one.checkVisibility());
  return {
    requested: [...window.requested],
    // Several pages show the ledger's current minute, which can change between two visits.
    text: document.querySelector('main').innerText.replaceAll(/\d\d:\d\d UTC/g, 'hh:mm UTC'),
    emptyStates: visible('.empty').map((one) => one.innerText),
    offersRetry: visible('.retry').length > 0,
    taskCount: document.querySelector('.nav .count')?.innerText,
  };
}

async function open(path, failing) {
  await browser.run('window.failing = arguments[0]; requested.clear()', failing);
  await browser.visit(`http://${node}/${path}`);
  return browser.run(shown);
}

async function failEachRequest(path) {
  const whole = await open(path);
  assert.ok(whole.requested.length > 0 && !whole.offersRetry, whole.text);
  for (const endpoint of whole.requested) {
    const {text, emptyStates, offersRetry, taskCount, requested} = await open(path, endpoint);
    const what = `/${path} without ${endpoint}:\n${text}\n\nThe whole page:\n${whole.text}`;
    // The page keeps some responses, such as the schema. Others serve only the number of tasks in the navigation.
    const isUnaffected = text === whole.text && (taskCount === '?' || !requested.includes(endpoint));
    assert.ok(offersRetry || isUnaffected, what);
    assert.deepEqual(emptyStates.filter((one) => !whole.emptyStates.includes(one)), [], what);
  }
}

before(async () => {
  for (const number of [inStock, arriving]) {
    issue(number, 'IN');
    send('BW', {action: 'cert.ship', number, seals: [`S-${number}`]});
  }
  send('IN', {action: 'receipt.confirm', number: inStock});
  issue(sent, 'EC');
  browser = await Browser.open();
  await browser.beforeEachPage(`(${interceptRequests})()`);
});
after(() => browser?.close());

/// The regular run has the pages for daily work.
const fullRunOnly = (...paths) => process.env.KIMBERLITE_FULL ? paths : [];
const pages = {
  'body-IN-AUTHORITY': [
    'today', `new?source=${inStock}`, 'stock',
    ...fullRunOnly('stock?list=lots', 'stock?list=write-offs', 'stock/write-off'), `certificate/${arriving}`,
    ...fullRunOnly(
        'certificates', 'several/receipt.confirm', 'traders', 'people', 'import', 'import?record', `paper/${sent}`,
        `custody/${inStock}`, 'library', 'reports', 'scheme', 'measures', 'participants', 'participant/IN', 'reviews',
        'figures', 'indicators', 'explorer/participant?id=IN', 'contacts', 'table/certificates', '',
        `correct?record=certificate/${arriving}`, `correct?record=certificate/${sent}&kind=details`, 'flows',
        'stones?origin=BW')
  ],
  'trader-IN-TRADER-01': ['my', ...fullRunOnly(`my/${arriving}`, 'my?text=Botswana', 'stock', 'apply', 'company')],
  root: fullRunOnly('privacy', 'activity'),
};

for (const [key, paths] of Object.entries(pages)) {
  test(`the pages of ${key} report each failed request`, async (context) => {
    await browser.signIn(node, keyFile('IN', key));
    for (const path of paths) await context.test(`/${path}`, () => failEachRequest(path));
    await open('');
  });
}

test('a list of the work queue that could not be loaded is neither empty nor counted', async () => {
  await browser.signIn(node, keyFile('IN', 'body-IN-AUTHORITY'));
  for (const [list, endpoint] of [['applications', '/v1/office/applications'], ['drafts', '/v1/office-notes']]) {
    const {text, emptyStates, taskCount} = await open(`today?list=${list}`, endpoint);
    assert.match(text, new RegExp(`${list} \\?[^]*This could not be loaded`, 'i'));
    assert.deepEqual([emptyStates, taskCount], [[], '?']);
  }
});

test('a busy server gets only a few repeated requests', async () => {
  await browser.run('window.busy = "/v1/concerns"; window.tries = {}');
  await open(`certificate/${arriving}`);
  await browser.find('.retry');
  const tries = await browser.run('window.busy = undefined; return Math.max(...Object.values(tries))');
  assert.ok(tries > 1 && tries <= 12, `${tries} tries`);
});

test('during an outage, the error stays and the server gets one kind of request', async () => {
  await browser.run('window.isDown = true');
  await open(`certificate/${arriving}`);
  await browser.run('window.error = document.querySelector("main .error"); requested.clear()');
  await browser.run('dispatchEvent(new Event("online"))');
  assert.deepEqual(await browser.run('return [error.isConnected, ...requested]'), [true, '/v1/participants']);
  await browser.run('window.isDown = false; dispatchEvent(new Event("online"))');
  await browser.find('[data-event="receipt.hold"]');
});

test('the form keeps its input while the stock fails, and loads it on request', async () => {
  await open('new', '/v1/stock');
  await browser.type('[name=consignee_name]', 'Sample Gems');
  await browser.choose('basis', 'reexport');
  await browser.choose('source_method', 'named');
  await browser.find('#stock-picker .retry');
  await browser.run('window.failing = undefined');
  await browser.press('Try again');
  await browser.find('#stock-picker tbody');
  assert.equal(await browser.run('return document.querySelector("[name=consignee_name]").value'), 'Sample Gems');
});

const valueOf = (name) => browser.run('return document.querySelector(arguments[0]).value', `main [name="${name}"]`);
const hasNotice = () => browser.run('return document.getElementById("incomplete") !== null');
async function recoverAndRetry() {
  await browser.run('window.failing = undefined');
  await browser.click('#incomplete .retry');
}

test('the notice reloads what a form lacks, and keeps its input, as does a reload of the page', async () => {
  await open(`new?source=${inStock}`, '/v1/concerns');
  await browser.type('[name=consignee_name]', 'Kept Gems');
  await recoverAndRetry();
  assert.deepEqual([await valueOf('consignee_name'), await hasNotice()], ['Kept Gems', false]);
  await browser.reload();
  await browser.press('Resume');
  assert.deepEqual([await valueOf('consignee_name'), await valueOf('sources[0].number')], ['Kept Gems', inStock]);
});

test('the form asks for the consignee although the companies could not be loaded', async () => {
  await browser.run('localStorage.clear()');
  await open('new', '/v1/office/companies');
  await browser.type('[name=consignee_name]', 'Sample Gems');
  await recoverAndRetry();
  await browser.see('would discard your input');
  assert.equal(await valueOf('consignee_name'), 'Sample Gems');
});

test('a search that still runs for the previous page does not make the notice disappear', async () => {
  await browser.run('localStorage.clear()');
  await open('stock?list=lots');
  await browser.run('window.stalled = "/v1/stock"');
  await browser.type('#stock [name=text]', 'botswana');
  await browser.find('#stock [data-loading]');
  await browser.run('window.stalled = undefined');
  await open('new', '/v1/office/companies');
  await browser.type('[name=consignee_name]', 'Sample Gems');
  await recoverAndRetry();
  assert.ok(await hasNotice());
  await browser.run('respond()');
});

test('the notice leaves an open step alone, and loads the page once the step is closed', async () => {
  await open(`certificate/${arriving}`, '/v1/office/companies');
  await browser.act('receipt.hold');
  await browser.type('.step [name=cause]', 'The seal is torn');
  await recoverAndRetry();
  assert.equal(await valueOf('cause'), 'The seal is torn');
  await browser.press('Back');
  await recoverAndRetry();
  assert.ok(!await hasNotice());
});

test('the page Stock keeps its search and selection when it is loaded again', async () => {
  await open('stock?list=lots', '/v1/concerns');
  await browser.type('#stock [name=text]', 'botswana');
  await browser.click(`#stock [value="${inStock}"]`);
  await recoverAndRetry();
  assert.deepEqual([await valueOf('text'), await hasNotice()], ['botswana', false]);
  await browser.see('1 selected');
  await browser.click('#stock tbody a');
  await browser.back();
  assert.equal(await valueOf('text'), 'botswana');
});

test('the notice disappears when the work queue has recovered by itself', async () => {
  await open('today', '/v1/concerns');
  assert.ok(await hasNotice());
  await browser.run('window.failing = undefined; dispatchEvent(new Event("online"))');
  await browser.waitFor('the notice to disappear', 'return !document.getElementById("incomplete")');
});

test('a trader sees a stop on a shipment that is not among the latest', async () => {
  for (const number of [2, 3, 4, 5, 6].map((last) => `IN-000000${last}`)) issue(number, 'EC');
  send('IN', {action: 'cert.ship', number: sent, seals: ['S-1']});
  send('EC', {action: 'receipt.confirm', number: sent});
  for (const number of [sent, inStock]) send('AE', {action: 'cert.second_paper', number, found: 'at the airport'});
  await browser.signIn(node, keyFile('IN', 'trader-IN-TRADER-01'));
  await open('my');
  const numbersIn = (list) => browser.run(
      'return [...document.querySelectorAll(arguments[0])].map((one) => one.textContent)', `${list} tbody a`);
  assert.deepEqual((await numbersIn('#stopped')).sort(), [inStock, sent]);
  assert.ok(!(await numbersIn('#sent')).includes(sent));
});
