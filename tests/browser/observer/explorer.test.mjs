// Tests the explorer on a members-only network with plaintext values that trusts no IP address. Its observers cannot
// stream the log and must not see prices. The browser connects through a proxy, which counts and alters responses.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {after, afterEach, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {importConsole} from '../support/console_modules.mjs';
import {FaultProxy} from '../support/fault_proxy.mjs';
import {startNetwork} from '../support/network.mjs';
import * as office from '../support/office.mjs';
import {until} from '../support/wait.mjs';

const membersOnly = 'only the participants’ authorities and observers can view blocks and events';
const licences = Array.from({length: 27}, (_, at) => `LIC-${at + 1}`);
const area = '/explorer/area?participant=BW&id=ORAPA';
let browser, proxy, issued, granted;

/// Signs the events in one envelope with the console's own code, because the command line signs one event at a time.
/// Returns the response of the node of Botswana.
async function submit(events) {
  globalThis.localStorage ??= {getItem: () => null};
  globalThis.navigator ??= {languages: ['en']};
  const {encodeEnvelope, readKeyFile, signEnvelope, signWith} =
      await importConsole(['keys/keys', 'keys/key_pair', 'keys/key_file', 'proof/wire']);
  const call = async (path, request) => (await fetch(`http://${network.nodes.BW}/v1/${path}`, request)).json();
  const {publicKey, secret} = await readKeyFile(readFileSync(office.keyFile('BW', 'body-BW-AUTHORITY'), 'utf8'));
  const payload = encodeEnvelope(await call('schema'), {
    chainId: (await call('status')).chain_id,
    participant: 'BW',
    notAfterMs: Date.now() + 3_600_000,
    nonce: crypto.getRandomValues(new Uint8Array(16)),
    events
  });
  const body = await signEnvelope({publicKey, sign: (message) => signWith(secret, message)}, payload);
  return {...await call('envelope', {method: 'POST', body}), publicKey};
}

const network = await startNetwork({
  change: (template) =>
      template.replace('log_readers = "public"', 'log_readers = "members"\nparameters.confidential_values = false'),
  settings: '\n[access]\nreaders = []\n'
});

before(async () => {
  office.issue('BW-0000001', 'IN');
  const licence = {action: 'licence.grant', kind: 'mine', holder: 'MINE-1', area: 'ORAPA', until_date: '2099-01-01'};
  granted = await submit(licences.map((id) => ({...licence, id})));
  assert.equal(granted.outcome, 'final');
  proxy = await FaultProxy.open(network.nodes.BW);
  browser = await Browser.open();
});
afterEach(() => {
  proxy.change = proxy.intercept = () => undefined;
});
after(async () => {
  await browser?.close();
  await proxy?.stop();
});

const signIn = (party, key) => browser.signIn(proxy.address.slice('http://'.length), office.keyFile(party, key));
const textOf = (selector) => browser.run('return document.querySelector(arguments[0]).innerText', selector);
const texts = (selector) =>
    browser.run('return [...document.querySelectorAll(arguments[0])].map((one) => one.innerText)', selector);
const seeIn = (selector, pattern) =>
    until(`${pattern} in ${selector}`, async () => pattern.test(await textOf(selector)));

/// Opens a page without a reload, as a link does, and waits for `text`.
async function open(path, text) {
  await browser.visit(proxy.address + path);
  await browser.see(text);
}

/// Makes the proxy merge `changes[path]` into the JSON response for each path.
function alter(changes) {
  proxy.change = (path, content) => changes[path] && JSON.stringify({...JSON.parse(content), ...changes[path]});
}

async function search(text, box = '#ledger-search') {
  await open('/explorer/search', 'Search results');
  await browser.enter(box, text);
}
const seePath = (path) => browser.waitFor(path, 'return location.pathname === arguments[0]', path);

test('an anonymous visitor sees the validators and epochs, and why the rest is missing', async () => {
  await browser.go(`${proxy.address}/node`);
  await browser.see('The network is working normally: 4 of 4 servers are online');
  await browser.see('This ledger has never been restarted');
  assert.match(await textOf('#validators'), /Botswana\s+This server\s+Online\s+2\s+Up to date\s+kimberlited \d/);
  assert.match(await textOf('#incidents'), /This server has detected no case\. Only the participants’/);
  for (const list of ['#blocks', '#events']) assert.ok((await textOf(list)).includes(membersOnly));
  await browser.press('Epoch 1');
  await seeIn('main', /Epoch 1\s+Current[^]*United Arab Emirates\s+[\da-f]{64}/);
  for (const path of ['/block/1', '/explorer/blocks', '/explorer/events', area]) await open(path, membersOnly);
  await open(`/envelope/${granted.envelope_id}`, membersOnly);
  assert.match(await textOf('main'), /On the ledger/);
  await search('LIC-1');
  await browser.see('The search left out records');
  await search('bw 0000001');
  await seePath('/certificate/BW-0000001');
});

test('a trader does not get its own events in place of the ledger’s', async () => {
  await signIn('BW', 'trader-BW-TRADER-01');
  for (const path of ['/explorer', '/explorer/events', area]) {
    await open(path, membersOnly);
    assert.doesNotMatch(await textOf('main'), /BW-0000001/);
  }
});

test('an observer goes from a block to an event and its record, and sees no price', async () => {
  await signIn('WDC', 'observer');
  await open('/explorer/blocks?before=2', 'Newer');
  assert.deepEqual(await texts('tbody td:first-child a'), ['1']);
  await browser.click('tbody a');
  await browser.press('Issued');
  await browser.see('The value in US dollars is confidential');
  issued = await browser.run('return location.pathname');
  const text = await textOf('main');
  assert.match(text, /Signed by\s+Botswana\s+Office key: BW-AUTHORITY[^]*India[^]*1,500\.00 ct[^]*999\.50 ct/);
  assert.doesNotMatch(text, /US\$|88,000/);
  await browser.press('Certificate BW-0000001');
  await seePath('/certificate/BW-0000001');
});

test('the pages of a list show each event once, also within one envelope', async () => {
  await open('/explorer/events', 'Older');
  assert.equal((await texts('tbody tr')).length, 25);
  await browser.press('Older');
  await browser.see('Newest');
  assert.deepEqual((await texts('tbody td:nth-child(3)')), ['2', '2', '1']);
  await open(issued, 'Related records');
  await browser.press('Next envelope');
  await browser.see('Licence LIC-1');
  const first = await texts('main footer a');
  await browser.press('Next page');
  await browser.see('Licence LIC-27');
  assert.deepEqual([...first, ...await texts('main footer a')], licences.map((id) => `Licence ${id}`));
});

test('new blocks appear without moving the focus, and an idle ledger costs only the status', async () => {
  await open('/explorer', 'no case has been reported on the ledger');
  await browser.find('#evidence');
  const requested = [];
  proxy.change = (path) => void requested.push(path.split('?')[0]);
  await browser.type('#ledger-search', 'half typed');
  office.send('BW', {action: 'cert.ship', number: 'BW-0000001', seals: ['S-1']});
  await seeIn('#events tbody tr', /Shipped\s+Signed by: Botswana\s+BW-0000001\s+3/);
  assert.equal(await browser.run('return document.activeElement.value'), 'half typed');
  assert.doesNotMatch((await texts('main [role=status], main [aria-live]')).join(), /Shipped|Block/);
  assert.deepEqual(
      requested.filter((path) => /blocks|activity|events|epochs|log/.test(path)), ['/v1/blocks', '/v1/activity']);

  await browser.run('document.querySelector("#blocks tbody a").focus()');
  office.issue('BW-0000002', 'EC');
  await seeIn('#events', /BW-0000002/);
  assert.equal(await browser.run('return document.activeElement.getAttribute("href")'), '/block/3');
  requested.length = 0;
  await browser.run('document.activeElement.blur()');
  await seeIn('#blocks tbody a', /^4$/);
  assert.deepEqual(requested.filter((path) => /blocks|activity|events|epochs/.test(path)), []);
});

test('one box finds blocks, envelopes, records, keys and participants', async () => {
  await open('/block/2', 'Digital fingerprints');
  const [digest] = await texts('main dd code');
  for (const [text, path] of [
           ['٢', '/block/2'], [digest.toUpperCase(), `/block/${digest}`],
           [granted.envelope_id, `/envelope/${granted.envelope_id}`], ['lic-7', '/record/licence/LIC-7'],
           [granted.publicKey, `/record/key/${granted.publicKey}`], ['emirates', '/participant/AE']]) {
    await search(text);
    await seePath(path);
  }
  for (const [text, path] of [['#1', '/block/1'], ['3', '/block/3'], [issued.split('/')[2], issued]]) {
    await search(text, '.nav input');
    await seePath(path);
  }
  await search('BW-2');
  await seeIn('main', /Similar certificate numbers\s+BW-0000002/);
  await search('<b>99</b>');
  await browser.see('Nothing matches “<b>99</b>”');
  await open('/block/99', 'The number of its latest block is 4');
});

test('one lookup finds an area, whose pages name each licence once, newest first', async () => {
  const requested = [];
  proxy.change = (path) => void requested.push(path);
  await search('orap');
  await browser.see('Older');
  assert.deepEqual(requested.filter((path) => /lookup|record|proof/.test(path)), ['/v1/lookup?text=orap']);
  assert.match(await textOf('tbody tr'), /Licence granted[^]*Licence LIC-27\s+Mining area ORAPA/);
  await browser.find('a[href="/stones?zone=ORAPA&mined_in=BW"]');
  const listed = () => texts('tbody a[href^="/explorer/licence"] bdi');
  const first = await listed();
  await browser.press('Older');
  await browser.see('Newest');
  assert.deepEqual([...first, ...await listed()].reverse(), licences);
  await browser.press('Licence LIC-2');
  await browser.find('a[href="/stones?licence=LIC-2"]');
  assert.deepEqual(await listed(), ['LIC-2']);
});

test('a trader, an office and a participant each list their own events', async () => {
  const events = () => texts('tbody td:first-child a');
  await search('trader-01');
  await seeIn('main', /IN-TRADER-01\s+Trader · India/);
  await browser.press('IN-TRADER-01');
  await browser.see('The newest come first');
  assert.deepEqual(await events(), ['Shipped', 'Issued']);
  await search('bw authority');
  await browser.see('Office · Botswana');
  const signed = await events();
  assert.deepEqual(signed.slice(0, 3), ['Issued', 'Shipped', 'Licence granted']);
  await open('/participant/BW', 'View the events');
  await browser.press('View the events');
  await browser.see('The newest come first');
  assert.deepEqual(await events(), signed);
  await open('/explorer/participant?id=IN', 'There are no events to show');
});

test('equal carats have equal percentages, whatever their basis points', async () => {
  const rows = [
    ['origin', 'BW', 1_100, 7_333], ['origin', 'AE', 200, 1_334], ['origin', 'IN', 200, 1_333],
    ['reach', 'mine', 1_100, 7_334], ['reach', 'country', 400, 2_666]
  ].map(([kind, name, carats, points]) => ({kind, name, centicarats: carats * 100, basis_points: points}));
  proxy.change = (path, content) =>
      path.startsWith('/v1/shares') ? JSON.stringify({...JSON.parse(content), rows}) : undefined;
  await open('/certificate/BW-0000001', '13.33%');
  assert.deepEqual((await textOf('#origins')).match(/[\d.]+%/g), ['73.33%', '13.33%', '13.33%', '100.00%']);
  assert.match(await textOf('#traced'), /73\.33%/);
});

test('an officer sees the price, and the outcome of an envelope that is not on the ledger', async () => {
  await signIn('BW', 'body-BW-AUTHORITY');
  await open(issued, 'US$88,000.00');
  const refused = await submit([{action: 'cert.void', number: 'BW-0000009', cause: 'misprint'}]);
  await open(`/envelope/${refused.envelope_id}`, 'This server refused the envelope');
  await browser.see(refused.refusal.message);
  await open(`/envelope/${'0'.repeat(64)}`, 'This server has no envelope with this ID');
  await open('/envelope/12', 'has 64 characters');
  alter({[`/v1${issued}`]: {outcome: 'pending'}});
  await open(issued, 'have not yet added it to a block');
  alter({});
  await browser.see('US$88,000.00');
});

test('a server that is catching up does not judge the validators', async () => {
  alter({'/v1/status': {progressing: false, why: 'catching up', validators: []}});
  for (const path of ['/explorer', '/']) {
    await open(path, 'This server is not up to date: catching up');
    await browser.see(path === '/' ? 'Not up to date' : 'Not reported');
    assert.doesNotMatch(await textOf('main'), /0 of 0|Offline|working normally/);
  }
});

test('evidence comes first, simulated times are labelled, and a halted server is not healthy', async () => {
  const evidence = [{participant: 'IN', kind: 'votes', epoch: 1, view: 7}];
  alter({
    '/v1/misbehaviour': {evidence, recovery_conflicts: 1},
    '/v1/status': {clock: 'replay', progressing: false, why: 'no quorum', away: ['IN', 'AE']}
  });
  await open(
      '/explorer', 'India: Its server cast contradictory votes in round 7 of epoch 1. This has not been reported');
  const text = await textOf('main');
  assert.match(text, /Servers online: 2 of 4\s+no quorum\s+There is evidence[^]*A disaster recovery contradicts/);
  assert.doesNotMatch(text, /working normally|detected no case/);
  assert.match(await textOf('#blocks thead'), /Time \(real\)/);
  assert.match(await textOf('#events thead'), /Time \(simulated\)/);
});

test('a motion shows the event that it proposes', async () => {
  const closes = new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 19) + 'Z';
  const event = {action: 'measure.lift', id: 'M-GH', motion: 'MO-1'};
  office.send('BW', {action: 'motion.open', id: 'MO-1', closes, event});
  await open('/block/5', 'Events in this block');
  await browser.press('Motion proposed');
  await seeIn('main', /Lift a measure[^]*M-GH[^]*Related records\s+Motion MO-1/);
});

test('a stopped validator is shown as offline, with its lag', async () => {
  await open('/explorer', 'The network is working normally');
  await until('India is up to date', async () => /India\s+\S+\s+Online\s+5\s/.test(await textOf('#validators')));
  await network.stop('SIGKILL', ['IN']);
  office.issue('BW-0000003', 'EC');
  await browser.see('Only 3 of the network’s 4 servers are online');
  await browser.see('it will stop if one more validator goes offline');
  await seeIn('#validators', /India\s+\S+\s+Offline\s+\w.*\s+5\s+1 block behind/);
  await proxy.stop();
  await until('the last report is hidden', async () => !/Online|are online/.test(await textOf('main')));
});
