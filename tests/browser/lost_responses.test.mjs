// Signatures whose response is lost, followed by a reload, the Back button or a new sign-in, and the warning about a
// repeated certificate. The network has confidential values. failed_requests.test.mjs tests retries on the same page.
import assert from 'node:assert/strict';
import {createCipheriv, createHmac, randomBytes} from 'node:crypto';
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, afterEach, before, test} from 'node:test';

import {fillInspection} from './support/application.mjs';
import {Browser} from './support/browser.mjs';
import {fillCertificate} from './support/certificate_form.mjs';
import {seeErrorDetail} from './support/error_detail.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {LocalConsole, selectKey} from './support/local_console.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, keyFile, kimberlite, rowsAt, send} from './support/office.mjs';
import {storedSignatures} from './support/signatures.mjs';

const network = await startNetwork({
  validators: ['IN'],
  change: (template) => template.replace('log_readers = "public"', '$&\nparameters.confidential_values = true') +
      '\n[[participants]]\ncode = "AO"\nname = "Angola"\nrole = "producer"\nconnected = false\n'
});
const officeKey = keyFile('IN', 'body-IN-AUTHORITY');
const consignee = 'Fictional Stones NV';
const goods = (carats) => ({
  importer: 'Belgium',
  importer_trader: 'EC-TRADER-01',
  consignee_name: consignee,
  consignee_address: 'Antwerp',
  origin: 'IN',
  parcels: '1',
  carats: String(carats),
  usd: '7200'
});
const [recorded, unknown] = ['is recorded. Do not sign it again.', 'It is not known whether what you signed'];
let browser, proxy, node;

before(async () => {
  [browser, proxy] = await Promise.all([Browser.open(), FaultProxy.open(network.nodes.IN)]);
  node = proxy.address.slice('http://'.length);
  await browser.signIn(node, officeKey);
});
afterEach(() => Object.assign(proxy, {intercept: () => false, change: () => undefined}));
after(() => Promise.all([browser?.close(), proxy?.stop()]));

const path = () => browser.run('return location.pathname');
const numbersWith = async (carats) =>
    (await rowsAt(network.nodes.IN, `certificates?weight_centicarats=${carats * 100}`)).map(({number}) => number);

async function review(carats, address = proxy.address) {
  await browser.visit(`${address}/new`);
  await fillCertificate(browser, {...goods(carats), exporter_trader: 'IN-TRADER-01'});
  await browser.press('Continue');
  await browser.find('.review');
}

/// Clicks Sign, and cuts the connection before the node has the envelopes or, with `arrives`, after.
async function signAndLose({arrives}) {
  await browser.run((isDelivered) => {
    const send = fetch;
    window.fetch = async (address, request) => {
      if (!/^\/v1\/envelopes?$/.test(address)) return send(address, request);
      window.fetch = send;
      if (isDelivered) await send(address, request);
      throw new TypeError('the connection is lost');
    };
  }, arrives);
  await browser.click('.review button.primary');
  await browser.see('This action may already be recorded');
  assert.doesNotMatch(await browser.text(), /Nothing has been recorded yet|Save draft/);
}

/// Checks that the page shows the only certificate of this weight with its consignee, and that its form is gone.
async function assertSettled(carats) {
  await browser.see(recorded);
  const [number, ...others] = await numbersWith(carats);
  assert.deepEqual([await path(), ...others], [`/certificate/${number}`]);
  await browser.see(consignee);
  assert.deepEqual(await storedSignatures(browser), []);
  await browser.visit(`${proxy.address}/new`);
  await browser.find('form.certificate');
  assert.doesNotMatch(await browser.text(), /Resume|you signed/);
}

test('a reload opens the certificate that was recorded, with its consignee', async () => {
  await review(11);
  await signAndLose({arrives: true});
  await browser.reload();
  await assertSettled(11);
});

test('a changed form is not signed after its first version was recorded', async () => {
  await review(12);
  await signAndLose({arrives: true});
  proxy.intercept = (asked, _, __, response) =>
      asked.startsWith('/v1/envelope/') && (response.writeHead(502).end(), true);
  await browser.press('Back');
  await browser.see(unknown);
  await browser.type('form.certificate [name=number]', 'IN-0000900');
  proxy.intercept = () => false;
  await browser.press('Continue');
  await browser.see(recorded);
  assert.deepEqual((await numbersWith(12)).map((number) => `/certificate/${number}`), [await path()]);
  const [number] = await numbersWith(12);
  await browser.visit(`${proxy.address}/new`);
  await browser.see('You signed an earlier version of this form');
  const offer = await browser.run(
      () => ['li', 'button.primary'].map((part) => document.querySelector(`.saved-input ${part}`).textContent));
  assert.deepEqual([offer[0].split(': ').at(-1), offer[1]], [number, 'Start again']);
  await browser.press('Start again');
});

test('a signature that the browser cannot delete holds up no other', async () => {
  await review(41);
  await browser.run(() => {
    IDBObjectStore.prototype.delete = () => {
      throw new DOMException('the disk has failed', 'UnknownError');
    };
  });
  await browser.click('.review button.primary');
  await browser.see('is signed and recorded');
  await browser.run(() => {
    history.pushState(null, '', '/new');
    dispatchEvent(new PopStateEvent('popstate'));
  });
  await fillCertificate(browser, {...goods(42), exporter_trader: 'IN-TRADER-01'});
  await browser.press('Continue');
  await browser.click('.review button.primary');
  await browser.see('is signed and recorded');
  assert.equal((await numbersWith(42)).length, 1);
  await browser.reload();
  await browser.see(recorded);
  assert.deepEqual(await storedSignatures(browser), []);
});

test('a rejected request does not prove that an earlier attempt failed', async () => {
  const tooLarge = JSON.stringify({reason: 'BAD_REQUEST', field: 'body', message: 'too large'});
  for (const [carats, ...responses] of [[43, [503], [403]], [44, [200, '{"outcome":"pending"}'], [400, tooLarge]]]) {
    await review(carats);
    proxy.intercept = (asked, _, __, response) => {
      const [status, body] = asked === '/v1/envelope' && responses.shift() || [];
      return status && response.writeHead(status).end(body);
    };
    await browser.click('.review button.primary');
    await browser.see('This action may already be recorded');
    await browser.reload();
    await assertSettled(carats);
  }
});

test('the saved input of a batch is deleted when its rows turn out to be recorded', async () => {
  const numbers = [...await numbersWith(43), ...await numbersWith(44)];
  const savedRows = () => browser.run(() => Object.keys(localStorage).filter((id) => id.includes(' several.')).length);
  await browser.visit(`${proxy.address}/several/cert.ship?numbers=${numbers}`);
  for (const number of numbers) await browser.type(`input[name="${number}"]`, `S-${number}`);
  await browser.press('Continue');
  await signAndLose({arrives: true});
  assert.equal(await savedRows(), 2);
  await browser.reload();
  await browser.see(recorded);
  assert.equal(await savedRows(), 0);
});

test('an envelope that may still arrive holds up other signatures, and can be sent again', async () => {
  await review(13);
  await signAndLose({arrives: false});
  await browser.signIn(node, officeKey);
  await browser.visit(`${proxy.address}/new`);
  await browser.see(unknown);
  assert.doesNotMatch(await browser.text(), /Resume/);
  await review(13);
  await browser.click('.review button.primary');
  await browser.see('This action has not been signed');
  assert.deepEqual(await numbersWith(13), []);
  await browser.press('Send again');
  await browser.see(recorded);
  await browser.see(consignee);
  assert.equal((await numbersWith(13)).length, 1);
  await browser.visit(`${proxy.address}/new`);
  await browser.press('Start again');  // deletes the second form, which was typed after the signature
});

test('the user can knowingly sign another action, and learns that the first one is refused', async () => {
  await review(14);
  await signAndLose({arrives: false});
  await browser.press('Back');
  await fillCertificate(browser, {carats: '15'});
  await browser.press('Continue');
  await browser.click('.review .not-repeated input');
  await browser.click('.review button.primary');
  await browser.see('is signed and recorded');
  await browser.see('was not recorded');
  await browser.see('Another certificate now has the number');
  assert.deepEqual([await numbersWith(14), await storedSignatures(browser)], [[], []]);
});

/// Issues the goods of review() under another number, without the consignee's trader ID.
async function issueAsColleague(number, carats) {
  const amounts = {carats: String(carats), usd: '7200'};
  send('IN', {
    action: 'cert.issue',
    number,
    importer: 'EC',
    origin: 'IN',
    parcels: 1,
    ...amounts,
    basis: 'production',
    hs: [{hs: '710231', ...amounts}],
    exporter_trader: 'IN-TRADER-01'
  });
  await network.catchUp();
}

test('a repeat that arises during the review is shown instead of signing', async () => {
  await review(61);
  await issueAsColleague('IN-0000061', 61);
  await browser.click('.review button.primary');
  await browser.find('#new-concern');
  await browser.see('Certificate IN-0000061 has the same goods');
  assert.deepEqual(await numbersWith(61), ['IN-0000061']);
  await browser.click('.review button.primary');
  await browser.see('is signed and recorded');
});

test('neither the review nor the banner sends a signature again without warning of a new repeat', async () => {
  await review(62);
  await signAndLose({arrives: false});
  await issueAsColleague('IN-0000162', 62);
  const warning = 'Certificate IN-0000162 has the same goods';
  await browser.click('.review button.primary');
  await browser.see(warning);
  await browser.press('Back');
  await browser.see(`62.00 ct · To ${consignee} (`);
  await browser.press('Send again');
  await browser.see(warning);
  assert.deepEqual(await numbersWith(62), ['IN-0000162']);
  await browser.press('Send despite the warning');
  await browser.see(recorded);
  assert.equal((await numbersWith(62)).length, 2);
});

test('a batch that is sent again leaves out the goods that were held or reported meanwhile', async () => {
  const numbers = ['BW-0000071', 'BW-0000072', 'AO-0000073-IN'];
  const [noted, held] = numbers;
  const forged = 'AO-0000073';
  const states = () => numbers.map((number) => JSON.parse(kimberlite('--json', 'show', number)).record.state);
  for (const number of [noted, held]) {
    issue(number, 'IN');
    send('BW', {action: 'cert.ship', number});
  }
  const amounts = {carats: '1500', usd: '7200'};
  const dayIn = (days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);
  const dates = {issue_date: dayIn(0), expiry_date: dayIn(30)};
  send(
      'IN',
      {action: 'cert.record', number: forged, parcels: 1, ...dates, ...amounts, hs: [{hs: '710231', ...amounts}]});
  send('IN', {action: 'cert.note', number: noted, text: 'already read in the review'});
  await network.catchUp();
  await browser.visit(`${proxy.address}/several/receipt.confirm?numbers=${numbers}`);
  for (const number of numbers) await browser.type(`input[name="${number}"]`, '1500');
  await browser.press('All seals are intact');
  await browser.press('Continue');
  await signAndLose({arrives: false});
  send('IN', {action: 'receipt.hold', number: held, cause: 'torn seal'});
  const report = {action: 'incident.report', kind: 'FORGED_CERTIFICATE', claimed_exporter: 'AO', goods: 'SEIZED'};
  send('IN', {...report, number: forged});
  for (const button of ['Sign 3 receipts', 'Send again']) {
    if (button === 'Send again') await browser.reload();
    await browser.press(button);
    await browser.waitFor(
        'the attempt ends', () => /Send despite|is confirmed|is recorded/.test(document.body.innerText));
    assert.deepEqual(states(), ['confirmed', 'held', 'arrived']);
    assert.match(
        await browser.text(), /BW-0000072: .*torn seal[^]*AO-0000073-IN: [^]*Other entries that were sent again: 1/);
  }
  await browser.press('Send despite the warning');
  await browser.see(recorded);
  assert.deepEqual(states(), ['confirmed', 'confirmed', 'confirmed']);
});

test('a certificate does not count as another one if the server has yet to report its envelope', async () => {
  await review(63);
  await signAndLose({arrives: true});
  await network.catchUp();
  proxy.intercept = (asked, _, __, response) =>
      asked.startsWith('/v1/envelope/') && (response.writeHead(404).end('{"reason":"NOT_FOUND"}'), true);
  await browser.reload();
  await browser.see(unknown);
  proxy.intercept = () => false;
  await browser.reload();
  await assertSettled(63);
});

test('an expired envelope is reported only by a server that is up to date, and its form is offered', async () => {
  await review(16);
  await signAndLose({arrives: false});
  const later = {clock: 'replay', ledger_time: new Date(Date.now() + 2 * 86_400_000).toISOString()};
  for (const [progressing, text] of [[false, unknown], [true, 'Your signature expired']]) {
    proxy.change = (asked, content) =>
        asked === '/v1/status' ? JSON.stringify({...JSON.parse(content), ...later, progressing}) : undefined;
    await browser.reload();
    await browser.see(text);
  }
  await browser.press('Start again');
  proxy.change = () => undefined;
});

test('a consignee that could not be saved is saved from a later page', async () => {
  await review(17);
  proxy.intercept = (asked, _, __, response) =>
      asked.startsWith('/v1/office/foreign-parties') && (response.writeHead(502).end(), true);
  await browser.click('.review button.primary');
  await browser.see('This browser will try again');
  proxy.intercept = () => false;
  await browser.reload();
  await browser.see(consignee);
  assert.deepEqual(await storedSignatures(browser), []);
});

test('an approval is sent again only after the office has reserved its number again', async () => {
  await browser.signIn(node, keyFile('IN', 'trader-IN-TRADER-01'));
  await browser.visit(`${proxy.address}/apply`);
  await fillCertificate(browser, goods(18));
  await browser.press('Continue');
  await browser.press('Submit application');
  await browser.see('Application 1 has been sent');
  await browser.signIn(node, officeKey);
  await browser.visit(`${proxy.address}/application/1`);
  await fillInspection(browser, {carats: '18', finding: 'The parcel stayed sealed.'});
  await browser.press('Approve');
  await signAndLose({arrives: false});

  const refusal = JSON.stringify({reason: 'WRONG_STATE', field: 'id', message: 'the application has changed'});
  proxy.intercept = (_, body, __, response) =>
      body.includes('"reserve"') && (response.writeHead(400).end(refusal), true);
  await browser.click('.review button.primary');
  await seeErrorDetail(browser, 'the application has changed');
  await browser.reload();
  await browser.press('Send again');
  await browser.see('the application has changed');
  assert.deepEqual(await numbersWith(18), []);
  proxy.intercept = () => false;
  await browser.press('Send again');
  await assertSettled(18);
});

test('an approval whose revision was lost in a restore has a note on its page and in the list', async () => {
  proxy.change = (asked, content) => asked.startsWith('/v1/office/applications') ?
      JSON.stringify(
          JSON.parse(content), (_, value) => value?.state === 'approved' ? {...value, reason: 'lost'} : value) :
      undefined;
  await browser.signIn(node, keyFile('IN', 'trader-IN-TRADER-01'));
  for (const page of ['/my', '/application/1']) {
    await browser.visit(proxy.address + page);
    await browser.see('The office approved a later version of this application');
  }
  await browser.signIn(node, officeKey);
});

const registerRow = (serial, carats) => `IN-000${serial},EC,IN,${carats},7200,1,710231,IN-TRADER-01,EC-TRADER-01`;
async function upload(rows) {
  const file = join(network.home, 'register.csv');
  const names = 'Certificate number,Destination,Country of origin,Carats,Value in US dollars,Parcels,HS code,' +
      'Exporting trader,Importing trader';
  writeFileSync(file, [names, ...rows].join('\n'));
  await browser.visit(`${proxy.address}/import`);
  await browser.chooseFile('#register', file);
  await browser.find('.review table');
}

test('the rows of a register are sent again after a reload', async () => {
  await upload([registerRow(1001, 21), registerRow(1002, 22)]);
  await signAndLose({arrives: false});
  await browser.reload();
  await browser.press('Send again');
  await browser.see(recorded);
  assert.deepEqual([await numbersWith(21), await numbersWith(22)], [['IN-0001001'], ['IN-0001002']]);
});

test('a register warns of rows that repeat a certificate, or a row that is far above', async () => {
  const others = Array.from({length: 250}, (_, at) => registerRow(2001 + at, 30 + at / 100));
  await upload([registerRow(2000, 23), ...others, registerRow(3000, 23), registerRow(3001, 21)]);
  const warnings = await browser.run(() => [...document.querySelectorAll('.warned')].map((one) => one.innerText));
  assert.equal(warnings.length, 2);
  assert.match(warnings[0], /IN-0003000.*The earlier row for IN-0002000/);
  assert.match(warnings[1], /IN-0003001.*Certificate IN-0001001 has the same/);
});

test('a register is reviewed again if one of its rows has become a repeat', async () => {
  await upload([registerRow(5001, 64)]);
  await issueAsColleague('IN-0000164', 64);
  await browser.click('.review button.primary');
  await browser.see('Certificate IN-0000164 has the same goods');
  assert.deepEqual(await numbersWith(64), ['IN-0000164']);
});

test('a register says once that its rows were not checked for repeats', async () => {
  const doubts = [{doubt: 'repeat_unchecked', values: {}, text: ''}];
  proxy.change = (asked, content) => asked === '/v1/complete' ?
      JSON.stringify(JSON.parse(content), (name, value) => name === 'doubts' ? doubts : value) :
      undefined;
  await upload([registerRow(4001, 51), registerRow(4002, 52)]);
  assert.equal((await browser.text()).match(/The check for repeated certificates could not be completed/g).length, 1);
});

test('the console and the local console warn of a repeated certificate', async () => {
  const warning = `Certificate ${(await numbersWith(11))[0]} has the same goods`;
  await review(11);
  await browser.see(warning);
  const localConsole = await LocalConsole.start();
  try {
    await localConsole.enter(browser);
    await selectKey(browser, 'IN · IN-AUTHORITY');
    await review(11, localConsole.origin);
    await browser.see(warning);
  } finally {
    await localConsole.end();
  }
});

test('an envelope that release 0.4.0 left in the browser can be sent again', async () => {
  const event = {action: 'cert.ship', number: 'IN-0001001', seals: ['S-1']};
  const file = join(network.home, 'shipment');
  kimberlite('send', JSON.stringify(event), '--as', 'IN', '--save', file);
  const seed = Buffer.from(/^kimberlite-key-\S+\s+(\S+)/m.exec(readFileSync(officeKey, 'utf8'))[1], 'base64');
  const nonce = randomBytes(12);
  const cipher =
      createCipheriv('aes-256-gcm', createHmac('sha256', seed).update('kimberlite/v1/drafts').digest(), nonce);
  const fields = JSON.stringify({[JSON.stringify(Object.entries(event))]: readFileSync(file, 'hex')});
  const content = Buffer.concat([cipher.update(fields), cipher.final(), cipher.getAuthTag()]).toString('hex');
  const {chain_id: chainId} = await (await fetch(`${proxy.address}/v1/status`)).json();
  const [{public_key: publicKey}] = await rowsAt(network.nodes.IN, 'keys?holder=IN-AUTHORITY');

  await browser.signIn(node, officeKey);
  await browser.run(
      'localStorage.setItem(arguments[0], arguments[1])', `kimberlite-typed ${chainId} ${publicKey} unanswered `,
      JSON.stringify({time: new Date().toISOString(), nonce: nonce.toString('hex'), content}));
  await browser.reload();
  await browser.press('Send again');
  await browser.see(recorded);
  assert.equal((await rowsAt(network.nodes.IN, 'certificates?number=IN-0001001'))[0].state, 'shipped');
});
