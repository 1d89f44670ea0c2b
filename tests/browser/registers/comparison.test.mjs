// Tests the repeated import of a register that its office keeps editing: the comparison with the ledger, possible
// edits, the reason for late entry, and exports with their shipments. It does not test which rows the node finds alike.
import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {findingsHere, selectLanguage, skip} from '../accessibility/checks.mjs';
import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';
import {issue, keyFile, send} from '../support/office.mjs';
import {cellsIn, countsIn, loggedEvents, logSize} from '../support/register_review.mjs';

const network = await startNetwork({
  validators: ['IN'],
  change: (toml) => toml.replace('clock = "wall"', 'clock = "replay"\ngenesis_time = 2007-03-01T08:00:00Z') +
      '\n[[lots]]\nlot = "CA-1"\nholder = "IN"\norigin = "CA"\ncarats = "9000.00"\n' +
      '[[participants]]\ncode = "AO"\nname = "Angola"\nrole = "producer"\nconnected = false\n'
});
const [earlier, today] = ['2007-03-14', '2007-03-20'];
const reason = 'entered once a week';
let browser;

before(async () => {
  send('CLOCK', {action: 'clock.advance', to: `${today}T12:00:00Z`});
  browser = await Browser.open();
  await browser.signIn(network.nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
});
after(() => browser?.close());

/// Opens the review of a file. Each question gets its first answer.
async function review(...lines) {
  const file = join(network.home, 'register.csv');
  writeFileSync(file, lines.join('\n'));
  await browser.visit(`http://${network.nodes.IN}/import`);
  await browser.chooseFile('#register', file);
  await browser.find('.review, form.questions');
  if (await browser.run('return !document.querySelector(".review")')) {
    await browser.run(() => document.querySelectorAll('form.questions select').forEach((one) => {
      one.selectedIndex = Math.max([...one.options].findIndex(({text}) => text.startsWith('not received')), 1);
    }));
    await browser.click('form.questions button[type=submit]');
  }
  return Object.values(await countsIn(browser)).join(' ');
}

/// Presses the Sign button, and returns the events that then are on the ledger.
async function sign(label) {
  const from = await logSize();
  await browser.press(label);
  await browser.find('#notice');
  return loggedEvents(from);
}

/// Replaces the page's next response from `path` with what the function `change` makes of it.
const changeResponse = (path, change) => browser.run(
    `const ask = fetch;
     window.fetch = async (path, request) => {
       if (path !== arguments[0]) return ask(path, request);
       window.fetch = ask;
       return Response.json((${change})(await (await ask(path, request)).json()));
     };`,
    path);

const described = (events) =>
    events.map(({action, number, late_cause: cause}) => [action, number, cause].filter(Boolean).join(' ')).sort();
const hrefOf = (selector) => browser.run('return document.querySelector(arguments[0]).getAttribute("href")', selector);

const arrivals =
    'Certificate number,Date of issue,Date of receipt,Origin,Carats,Value (USD),Parcels,HS code,Importing trader,Cancelled';
const arrival = (serial, {carats = `${serial}.37`, received = today, cancelled = ''} = {}) =>
    `AO-0000${serial},2007-03-10,${received},Angola,${carats},9000.00,1,710231,IN-TRADER-01,${cancelled}`;
/// The first test's file after a week of edits: a corrected weight, number and status, and two new rows.
const edited = [
  arrivals, arrival(101), arrival(102, {carats: '120.37'}), arrival(123, {carats: '132.37'}),
  arrival(104, {cancelled: 'yes'}), arrival(105), arrival(106, {received: earlier})
];

test('a first import has only new rows', async () => {
  assert.equal(await review(arrivals, ...[101, 102, 132, 104].map((serial) => arrival(serial))), '4 0 0 0');
  assert.doesNotMatch(await browser.text(), /late entry|changed row|missing entr|same shipment/i);
  await sign('Sign 4 receipts');
});

test('an edited register shows its changed rows, its missing entries and a possible edit', async () => {
  assert.equal(await review(...edited), '3 1 2 1');
  const text = await browser.text();
  assert.match(text, /2 to sign, 1 left out[^]*2 new rows to sign[^]*Certificates\s+2\s+Total weight\s+211\.74 ct/);
  assert.doesNotMatch(text, /will not be signed|Your office made these entries/);
  assert.deepEqual(
      (await cellsIn(browser, '.changed-rows tbody tr')).map((cells) => cells.map((one) => one.split('\n')[0])), [
        ['3', 'AO-0000102-IN', 'Carats on the certificate', '120.37', '102.37', 'Correct a mistake'],
        ['5', 'AO-0000104-IN', 'Status', 'Skipped', 'Still counts', 'Correct a mistake']
      ]);
  assert.equal(
      await hrefOf('[aria-label="Correct a mistake, AO-0000104-IN"]'), '/correct?record=certificate/AO-0000104-IN');
  await browser.see('Is line 4 the same shipment as AO-0000132-IN?');
  assert.deepEqual(
      (await cellsIn(browser, '.possible-edit tbody tr')).map((cells) => [cells[0], cells[1], cells.at(-1)]),
      [['In the file, line 4', 'AO-0000123', '132.37'], ['On the ledger', 'AO-0000132-IN', '132.37']]);
  await browser.click('.missing-entries summary');
  assert.equal(await hrefOf('.missing-entries a'), '/certificate/AO-0000132-IN');
  assert.doesNotMatch(await browser.savedBy('Download rows with errors'), /AO-0000123/);
  await browser.press('The same shipment');
  await browser.see('Back to AO-0000132-IN');
});

test('the comparison is accessible, also on a phone and in Arabic', {skip}, async () => {
  for (const language of ['ar', 'en']) {
    await selectLanguage(browser, language);
    await browser.reload();
    await review(...edited);
    await browser.click('.missing-entries summary');
    assert.deepEqual(await findingsHere(browser, 'the comparison', language), []);
  }
});

test('missing entries that the node cannot list are not shown as 0', async () => {
  await changeResponse('/v1/register', (reading) => ({...reading, missing_entries: null}));
  assert.equal(await review(...edited), '3 1 2 Not checked');
});

test('a possible edit is left out even if an older node ignores the match', async () => {
  await browser.run(() => {
    const ask = fetch;
    window.fetch = async (path, request) => {
      if (path !== '/v1/complete') return ask(path, request);
      window.fetch = ask;
      const body = JSON.parse(new TextDecoder().decode(request.body));
      for (const row of body.rows) delete row.match;
      const {events} = await (await ask(path, {...request, body: JSON.stringify(body)})).json();
      for (const {plan} of events) delete plan.class;
      return Response.json({events});
    };
  });
  await review(...edited);
  assert.match(await browser.text(), /Is line 4 the same shipment[^]*Sign 2 receipts/);
});

test('one reason goes only to the late rows, and an unanswered row is never signed', async () => {
  await review(...edited);
  assert.deepEqual(
      (await cellsIn(browser, '.signed-rows tr:has(th .tag)')).map(([name]) => /\S+/.exec(name)[0]), ['AO-0000106']);
  assert.doesNotMatch(await browser.text(), /to be given/);
  await browser.press('Sign 2 receipts');
  await browser.find('[name=late_cause][aria-invalid]');
  await browser.type('[name=late_cause]', reason);
  await browser.run(() => {
    const ask = fetch;
    window.checked = [];
    window.fetch = (path, request) => {
      if (path === '/v1/complete') checked.push(new TextDecoder().decode(request.body));
      return ask(path, request);
    };
  });
  assert.deepEqual(described(await sign('Sign 2 receipts')), [
    'cert.record AO-0000105', 'cert.record AO-0000106', 'receipt.confirm AO-0000105-IN',
    `receipt.confirm AO-0000106-IN ${reason}`
  ]);
  assert.doesNotMatch(
      await browser.run('return checked.join()'), /AO-0000101/, 'an unchanged row is not checked again');
  assert.match(
      await browser.text(), /Is line 4 the same shipment[^]*2 changed rows[^]*Signed certificates\s+Confirm receipt/);
});

test('a different shipment joins the rows to sign, until the answer is removed', async () => {
  await browser.press('A different shipment');
  await browser.see('Sign 1 receipt');
  await browser.press('Remove answer');
  await browser.see('The file has no rows that can be signed.');
  await browser.press('A different shipment');
  assert.deepEqual(
      described(await sign('Sign 1 receipt')), ['cert.record AO-0000123', 'receipt.confirm AO-0000123-IN']);
  assert.equal(await review(...edited), '0 4 2 1');
  assert.doesNotMatch(await browser.text(), /same shipment/);
});

test('a certificate that was recorded late shows no arrival after its receipt', async () => {
  await browser.visit(`http://${network.nodes.IN}/certificate/AO-0000106-IN`);
  await browser.find('.stages');
  assert.match(
      await browser.run('return document.querySelector(".stages").innerText'), /Arrived\s+Import confirmed\s+14 Mar/);
});

test('a trader’s list has the date of receipt, and not the day of its entry', async (context) => {
  context.after(() => browser.signIn(network.nodes.IN, keyFile('IN', 'body-IN-AUTHORITY')));
  await browser.signIn(network.nodes.IN, keyFile('IN', 'trader-IN-TRADER-01'));
  await browser.visit(`http://${network.nodes.IN}/my?all=received`);
  const rows = await cellsIn(browser, '#received tbody tr');
  assert.match(rows.find(([shipment]) => shipment.includes('0000106')).join(), /14 Mar 2007/);
});

test('a blanked date of receipt makes a changed row', async () => {
  assert.match(await review(arrivals, arrival(101), arrival(105, {received: ''})), /^0 1 1 /);
  assert.match((await cellsIn(browser, '.changed-rows tbody tr')).join(), /AO-0000105-IN.*still counts 105\.37 ct/s);
});

test('many edited write-offs get one answer', async () => {
  const sheet = (...weights) =>
      ['Ref,Company,Date,Reason,Rough carats,Origin',
       ...weights.map((weight, at) => `${at + 1},IN-TRADER-01,2007-03-1${at},Polished,${weight},Canada`)];
  await review(...sheet(10.5, 11.5, 12.5, 13.5, 14.5));
  const [{id}] = (await sign('Sign 5 write-offs')).filter(({carats}) => carats === '11.50');
  assert.equal(await review(...sheet(10.5, 21.5, 12.5, 13.5, 14.5)), '1 4 0 1');
  await browser.see(`Is line 3 the same write-off as ${id}?`);
  assert.equal(await hrefOf('.possible-edit footer a'), `/correct?record=write-off/${id}`);
  assert.equal(await review(...sheet(10.5, 21.5, 22.5, 23.5, 24.5)), '4 1 0 4');
  if (!skip) assert.deepEqual(await findingsHere(browser, 'many possible edits', 'en'), []);
  await browser.press('All 4 listed rows are different');
  assert.deepEqual(
      (await sign('Sign 4 write-offs')).map(({carats}) => carats).sort(), ['21.50', '22.50', '23.50', '24.50']);
});

test('the question about a write-off shows how two that look alike differ', async () => {
  const sheet = (reference, reason) =>
      ['Ref,Company,Date,Reason,Rough carats,Origin', 'K-1,IN-TRADER-02,2007-03-20,Polished,3.17,Canada',
       `${reference},IN-TRADER-02,2007-03-21,${reason},4.19,Canada`];
  const shown = async () => (await cellsIn(browser, '.possible-edit tbody tr')).join();
  await review(...sheet('K-2', 'Polished'));
  await sign('Sign 2 write-offs');
  await review(...sheet('K-2', 'Seized'));
  assert.match(await shown(), /Reason: Seized.*Reason: Polished/is);
  await review(...sheet('K-9', 'Polished'));
  assert.match(await shown(), /Only the reference differs/);
});

test('the review says that the remarks of write-offs are public', async () => {
  const sheet = (note) =>
      ['Ref,Company,Date,Reason,Rough carats,Origin,Notes', `N-1,IN-TRADER-02,${today},Polished,7.13,Canada,${note}`];
  await review(...sheet('invoice 44'));
  await browser.see('The remarks go on the ledger permanently');
  await review(...sheet(''));
  assert.doesNotMatch(await browser.text(), /The remarks go on the ledger/);
});

test('an edited later delivery waits for an answer', async () => {
  const number = 'BW-0000201';
  issue(number, 'IN');
  send('BW', {action: 'cert.ship', number});
  send('IN', {
    action: 'receipt.confirm',
    number,
    carats: '1000.00',
    usd: '60000.00',
    parcels: 1,
    cause: 'one parcel is missing'
  });
  const file = (carats) =>
      ['event,number,carats,usd,parcels,receipt_date', `receipt.supplement,${number},${carats},900.00,1,${today}`];
  await review(...file('100.00'));
  await sign('Sign 1 certificate');
  await review(...file('110.00'));
  await browser.see(`Is line 2 the same shipment as ${number}?`);
  assert.doesNotMatch(await browser.text(), /Sign 1/);
  await browser.press('A different shipment');
  await browser.see('Sign 1 certificate');
});

const exports =
    'Certificate number,Date of issue,Destination,Origin,Carats,Value (USD),Parcels,HS code,Date of shipment,Seals';
const exported = (serial, issued, shipped = '') =>
    `IN-0000${serial},${issued},EC,India,${serial}.25,9000.00,1,710231,${shipped},${shipped && `S-${serial}`}`;

test('a register of exports issues and then ships, and counts each row once', async () => {
  const rows = [exported(301, today, today), exported(302, today), exported(303, earlier, earlier)];
  assert.equal(await review(exports, ...rows), '3 0 0 0');
  const text = await browser.text();
  assert.match(text, /register\.csv\s+Issue a certificate · Seal and release[^]*Issued, not shipped yet: Line 3/);
  assert.match(text, /3 new rows to sign[^]*Certificates\s+3\s+Total weight\s+906\.75 ct/);
  assert.doesNotMatch(text, /Skipped lines|to be given|Entered late/);
  await browser.type('[name=late_cause]', reason);
  const events = await sign('Sign 3 certificates');
  assert.deepEqual(described(events), [
    'cert.issue IN-0000301', 'cert.issue IN-0000302', `cert.issue IN-0000303 ${reason}`, 'cert.ship IN-0000301',
    `cert.ship IN-0000303 ${reason}`
  ]);
  await browser.see('Signed 3 certificates.');
  assert.deepEqual((await hrefOf('main a[href^="/paper/"]')).match(/\d{7}/g).sort(), ['0000301', '0000302', '0000303']);

  await review(exports, exported(302, today, today), exported(309, today));
  assert.match(await browser.text(), /2 new rows to sign[^]*Certificates\s+1\s+Total weight\s+309\.25 ct/);

  assert.equal(await review(exports, exported(301, today), exported(302, today, today), rows[2]), '1 1 1 0');
  assert.match(
      (await cellsIn(browser, '.changed-rows tbody tr')).join(), /^2,IN-0000301,.*without a date of shipment/s);
  assert.deepEqual(described(await sign('Sign 1 shipment')), ['cert.ship IN-0000302']);
});

test(
    'a shipment is left out with its certificate, and a certificate is issued without its refused shipment',
    async () => {
      const rows = [exported(301, today, today).replace('301.25', '301.75'), exported(304, today, earlier)];
      assert.match(await review(exports, ...rows), /^1 0 1 /);
      assert.doesNotMatch(await browser.text(), /will not be signed|Reason for late entry/);
      await browser.see('the certificate will be issued, but its shipment will not be recorded');
      const from = await logSize();
      await browser.press('Sign 1 certificate');
      await browser.see('The certificate was issued, but its shipment was not recorded.');
      assert.deepEqual(described(await loggedEvents(from)), ['cert.issue IN-0000304']);
    });

test('a row keeps its own reason only if it is late', async () => {
  await review(
      `${exports},Why entered late`, `${exported(305, today, today)},filled down`,
      `${exported(306, earlier, today)},on leave`);
  assert.equal(await browser.run('return document.querySelector("[name=late_cause]")'), null);
  assert.deepEqual(
      described(await sign('Sign 2 certificates')),
      ['cert.issue IN-0000305', 'cert.issue IN-0000306 on leave', 'cert.ship IN-0000305', 'cert.ship IN-0000306']);
});

test('the reason is typed once for a file that is signed in parts', async () => {
  const reexport = (at) => `IN-000${1000 + at},${earlier},EC,Canada,${1 + at / 100},900.00,1,710231,re-export`;
  await review(
      exports.replace('Date of shipment,Seals', 'Basis'),
      ...Array.from({length: 251}, (_, at) => reexport(at).replace(/(\.\d\d)\d+/, '$1')));
  await browser.type('[name=late_cause]', reason);
  await browser.press('Sign 250 certificates');
  await browser.see('sign the next part');
  assert.deepEqual(described(await sign('Sign 1 certificate')), [`cert.issue IN-0001250 ${reason}`]);
});

test('a changed row leads to its pending correction, and not to a new one', async () => {
  const number = 'AO-0000101-IN';
  send('CLOCK', {action: 'clock.advance', to: '2007-08-01T12:00:00Z'});
  send('IN', {action: 'correct.certificate', number, usd: '9500.00', with_receipt: true, cause: 'as invoiced'});
  await review(arrivals, arrival(101).replace('9000.00', '9500.00'));
  const text = await browser.run('return document.querySelector(".changed-rows").innerText');
  assert.match(text, /If the pending correction covers this difference, wait for its signatures/);
  assert.doesNotMatch(text, /correct the ledger|Correct a mistake/);
  assert.equal(await hrefOf('.changed-rows td:last-child a'), `/correct?id=${number}-C1`);
});

test('the advice for an unknown number is to ask the exporting authority before any report', async () => {
  await review('Certificate number,Date of receipt,Carats,Parcels', 'BW-0000999,2007-08-01,10.00,1');
  assert.match(await browser.text(), /hold the goods and ask the exporting authority\. Report the certificate only if/);
});
