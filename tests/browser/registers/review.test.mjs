// Tests that the review of a register shows exactly what then is on the ledger, and that its names stay at the office.
// It does not test how cells are parsed.
import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {findingsHere, selectLanguage, skip} from '../accessibility/checks.mjs';
import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';
import {issue, keyFile, send} from '../support/office.mjs';
import {fillRecord} from '../support/record_form.mjs';
import {cellsIn, loggedEvents, logSize} from '../support/register_review.mjs';

const network = await startNetwork({
  validators: ['IN'],
  change: (toml) => `${toml}\n[[participants]]\ncode = "AO"\nname = "Angola"\nrole = "producer"\nconnected = false\n`
});
const address = `http://${network.nodes.IN}`;
const today = new Date().toISOString().slice(0, 10);
let browser;

before(async () => {
  browser = await Browser.open();
  await browser.signIn(network.nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
});
after(() => browser?.close());

async function upload(...lines) {
  const file = join(network.home, 'register.csv');
  writeFileSync(file, lines.join('\n'));
  await browser.visit(`${address}/import`);
  await browser.chooseFile('#register', file);
}
const submitAnswers = () => browser.click('form.questions button[type=submit]');

/// Returns the events on the review's page, each with the text and the marks of its fields.
async function reviewedEvents() {
  await browser.find('.signed-rows');
  return browser.run(() => {
    const events = [];
    for (const row of document.querySelectorAll('.signed-rows tbody tr')) {
      if (!row.matches('.other-values')) events.push({action: row.dataset.action, texts: {}, marks: {}});
      for (const cell of [...row.querySelectorAll('[data-field]')].filter((one) => one.checkVisibility())) {
        events.at(-1).texts[cell.dataset.field] = cell.querySelector('.value').innerText;
        for (const mark of cell.querySelectorAll('mark')) events.at(-1).marks[cell.dataset.field] = mark.innerText;
      }
    }
    return events;
  });
}

const words = {
  AO: 'Angola',
  BW: 'Botswana',
  EC: 'European Community',
  IN: 'India',
  RU: 'Russia',
  ZW: 'Zimbabwe',
  production: 'Own production',
  reexport: 'Re-export',
  710210: '7102.10',
  710231: '7102.31',
  '2011Q1': 'Mar 2011',
  '2011H1': 'Jun 2011'
};

/// Returns the texts that an officer must see for a value on the ledger.
function textsFor(value) {
  if (typeof value === 'object') return Object.values(value).flatMap(textsFor);
  if (/^\d+\.\d\d$/.test(value)) return [Number(value).toLocaleString('en', {minimumFractionDigits: 2})];
  if (/^\d{4}-\d\d-\d\d$/.test(value))
    return [new Date(value).toLocaleDateString('en-GB', {dateStyle: 'medium', timeZone: 'UTC'})];
  return [words[value] ?? String(value)];
}

function assertShows(reviewed, logged) {
  assert.equal(reviewed.length, logged.length);
  for (const {action, origin, origins = [], unknown_origin: hasUnknown, ...fields} of logged) {
    const {texts} = reviewed.find((one) => one.action === action && one.texts.number === fields.number);
    const allOrigins = [origin, ...origins, hasUnknown && 'unknown origin'].filter(Boolean);
    if (action === 'cert.ship') fields.ship_date ??= today;
    if (action === 'receipt.confirm') fields.receipt_date ??= today;
    if (allOrigins.length > 0) fields.origins = allOrigins;
    assert.deepEqual(Object.keys(texts).sort(), Object.keys(fields).sort());
    for (const [name, value] of Object.entries(fields))
      for (const text of textsFor(value))
        assert.ok(texts[name].includes(text), `${name}: "${texts[name]}" lacks ${text}`);
  }
}

/// Signs the review, and asserts that it showed every field of the new events, and no other.
async function signAndCompare() {
  const [reviewed, from] = [await reviewedEvents(), await logSize()];
  await browser.click('.review button.primary');
  await browser.find('#notice');
  const logged = await loggedEvents(from);
  assertShows(reviewed, logged);
  return {reviewed, logged};
}

async function printed(path) {
  await browser.visit(`${address}/paper/${path}`);
  await browser.find('.sheet');
  return browser.text();
}

/// Makes the page's requests for `path` fail until it is reloaded. If `arrives` is true, only the responses are lost.
const loseRequests = (path, {arrives}) => browser.run((lost, isDelivered) => {
  window.workingFetch = fetch;
  window.fetch = async (address, request) => {
    if (address !== lost) return workingFetch(address, request);
    if (isDelivered) await workingFetch(address, request);
    throw new TypeError('the connection is lost');
  };
}, path, arrives);

const importHeadings = 'Certificate number,Exporting country,Date of issue,Date of receipt,Origin,Origin 2,Carats,' +
    'Value (USD),Parcels,HS code,Seals,Importing trader,Exporter name,Exporter address';
const importRow = (number, origins) => `${number},Angola,${today},${today},${origins},1200.50,90000.00,2,710231,` +
    'S-17; S-18,IN-TRADER-01,Invented Mining SA,"4 Sample Road, Luanda"';
const exportHeadings = 'Certificate number,Destination,Origin,Carats,Value (USD),Parcels,HS code,Exporting trader,' +
    'Exporter name,Exporter address,Consignee name,Consignee address';
const exportRow = (serial, consignee = `Buyer ${serial} Lda`) => `IN-0000${serial},Angola,India,${serial}.25,` +
    `${serial}00.00,1,710231,IN-TRADER-01,Sample Exports Ltd,"1 Demo Lane, Surat",${consignee},${serial} Mock Street`;

test('a register of imports shows both the record and the receipt of a row', async () => {
  await upload(importHeadings, importRow('AO-0000001', 'Botswana,mixed'), importRow('AO-0000002', 'Angola,Russia'));
  await browser.see('Angola · Russian Federation · Botswana · unknown origin');
  const notes = await browser.run('return [...document.querySelectorAll("p.routine")].map((one) => one.innerText)');
  const {reviewed: shown, logged} = await signAndCompare();
  // The second row has warnings, so the review shows it first.
  assert.deepEqual(
      shown.map(({texts}) => texts.number), ['AO-0000002', 'AO-0000002-IN', 'AO-0000001', 'AO-0000001-IN']);
  const reviewed = [...shown.slice(2), ...shown.slice(0, 2)];
  assert.deepEqual(reviewed.slice(0, 2).map(({action}) => action), ['cert.record', 'receipt.confirm']);
  assert.equal(reviewed[0].texts.origins, 'Mixed: Botswana, unknown origin');
  assert.deepEqual([reviewed[0].marks.expiry_date, reviewed[1].marks.body], ['automatic', 'automatic']);
  assert.deepEqual([reviewed[0].marks.issue_date, reviewed[1].marks.carats], [undefined, undefined]);
  assert.match(await printed('AO-0000001-IN?receipt'), /Invented Mining SA/);

  // The comparison notices a review that omits a field or a part of one.
  const {seals: _, ...withoutSeals} = reviewed[0].texts;
  for (const texts of [withoutSeals, {...reviewed[0].texts, origins: 'Botswana'}])
    assert.throws(() => assertShows([{...reviewed[0], texts}, ...reviewed.slice(1)], logged), assert.AssertionError);
  // The note about the row's first event survives the second one.
  assert.match(notes.join('\n'), /^AO-0000001, line 2: .*origin will be recorded as unknown/m);
});

test('a receipt that is completed differently after its certificate was recorded is not signed', async () => {
  await upload(importHeadings, importRow('AO-0000009', 'Angola,Botswana'));
  await browser.find('.signed-rows');
  await browser.run(() => {
    const ask = fetch;
    window.fetch = async (path, request) => {
      if (path !== '/v1/complete') return ask(path, request);
      const {events: [one]} = await (await ask(path, request)).json();
      if (one.record) return Response.json({events: [one]});
      window.fetch = ask;
      return Response.json(
          {events: [{...one, event: {...one.event, cause: 'unseen'}, filled: [...one.filled, 'cause']}]});
    };
  });
  const from = await logSize();
  await browser.press('Sign 1 receipt');
  await browser.see('The receipt is no longer the one that you checked.');
  await browser.see('1 row was not completed');
  await browser.see('The names and addresses are saved');
  assert.deepEqual((await loggedEvents(from)).map(({action}) => action), ['cert.record']);
});

test('a row that contradicts the ledger names each column and both values', async () => {
  issue('BW-0000011', 'IN');
  send('BW', {action: 'cert.ship', number: 'BW-0000011', seals: ['S-1']});
  await upload('Certificate,Carats received,Country of origin,Seals', 'BW-0000011,1500.00,Angola,S-2');
  const difference = 'Country of origin: the file has “Angola”, but the ledger has “Botswana”.';
  await browser.see('1 changed row');
  assert.deepEqual(
      (await cellsIn(browser, '.changed-rows tbody tr'))
          .map(([, , column, ...values]) => [column.split('\n')[0], ...values.slice(0, 2)]),
      [['Country of origin', 'Angola', 'Botswana'], ['Seals', 'S-2', 'S-1']]);
  assert.doesNotMatch(await browser.text(), /Sign 1/);
  assert.ok((await browser.savedBy('Download rows with errors')).includes(difference));
});

test('names are printed, never reach the ledger, and never go to the certificate of a refused row', async () => {
  await upload(exportHeadings, exportRow(101), exportRow(102));
  await browser.see('Names and addresses stay at your office');
  const review = await browser.text();
  assert.match(review, /Foreign company \(stays at your office\)\s+Buyer 101 Lda\s+101 Mock Street[^]*1 Demo Lane/);
  assert.doesNotMatch(review, /does not identify the consignee/);
  const {logged} = await signAndCompare();
  assert.doesNotMatch(JSON.stringify(logged), /buyer|sample|street/i);
  await browser.see('The names and addresses are saved');
  assert.match(
      await printed('IN-0000101'), /Sample Exports Ltd\s+1 Demo Lane, Surat[^]*Buyer 101 Lda\s+101 Mock Street/);

  await upload(exportHeadings, exportRow(103), exportRow(104));
  await browser.find('.signed-rows');
  await loseRequests('/v1/envelopes', {arrives: false});
  await browser.press('Sign 2 certificates');
  await browser.see('This action may already be recorded');
  issue('IN-0000103', 'EC');
  await browser.reload();
  await browser.press('Send again');
  await browser.see('is recorded. Do not sign it again.');
  assert.match(await printed('IN-0000104'), /Buyer 104 Lda/);
  assert.doesNotMatch(await printed('IN-0000103'), /Buyer/);
});

test('names are saved after a lost response or a failure, once the page is reloaded', async () => {
  for (const [serial, path, arrives, report] of [
           [111, '/v1/envelopes', true, 'This action may already be recorded'],
           [112, '/v1/office/foreign-parties', false, 'The names and addresses could not be saved'],
  ]) {
    await upload(exportHeadings, exportRow(serial));
    await browser.find('.signed-rows');
    await loseRequests(path, {arrives});
    await browser.press('Sign 1 certificate');
    await browser.see(report);
    await browser.reload();
    assert.ok((await printed(`IN-0000${serial}`)).includes(`Buyer ${serial} Lda`));
  }
});

test('names can be added to rows that are on the ledger, and replace none', async () => {
  await upload(exportHeadings, exportRow(121, ''));
  await browser.see('does not identify the consignee');
  await signAndCompare();
  await upload(exportHeadings, exportRow(121), exportRow(101, 'Another Buyer Ltd'));
  await browser.see('Buyer 121 Lda');
  await browser.see('Your office keeps “Buyer 101 Lda” instead.');
  await browser.find('.review a[href="/paper/IN-0000121,IN-0000101"]');
  await loseRequests('/v1/office/foreign-parties', {arrives: true});
  await browser.press('Save names and addresses');
  await browser.see('The names and addresses could not be saved');
  await browser.run('window.fetch = workingFetch');
  await browser.press('Try again');
  await browser.see('other details for IN-0000101, and keeps them: Buyer 101 Lda');
  await browser.see('To change a foreign company’s details');
  assert.match(await printed('IN-0000121'), /Buyer 121 Lda/);

  send('IN', {action: 'receipt.hold', number: 'AO-0000009-IN', cause: 'torn seal'});
  await upload(importHeadings, importRow('AO-0000009', 'Angola,Botswana'));
  await browser.press('Save names and addresses');
  await browser.see('The names and addresses are saved');
});

test('a re-export marks what its cells do not say, and its answers are only suggested for another layout', async () => {
  const headings = 'Certificate number,Carats,Value (USD),Parcels,HS code,Sources,Exporting trader,Importing trader';
  const row = (number) => `${number},30.00,3000.00,1,710210:10.00:500.00; 710231:20.00:2500.00,` +
      'AO-0000001:10.00; AO-0000002:20.00,Sample Exports Ltd,Examplegems';
  await upload(headings, row('IN-0000131'));
  await browser.type('[name="default importer"]', 'EC');
  await browser.see('Never enter a company’s name');
  await browser.click('[name="none Examplegems"]');
  await submitAnswers();
  const {reviewed: [{marks, texts}]} = await signAndCompare();
  assert.deepEqual(
      [marks.importer, marks.basis, marks.origins, marks.exporter_trader, marks.carats],
      ['default', 'derived', 'automatic', 'company list', undefined]);
  assert.match(texts.exporter_trader, /IN-TRADER-01\s+Sample Exports Ltd/);
  assert.equal(texts.importer_trader, undefined);

  await upload(
      'Certificate number,Origin,Weight (ct),Value in US dollars,Parcels,HS code',
      'IN-0000132,IN,5.00,500.00,1,710231');
  await browser.see('For a file with other columns, you answered “EC”.');
  await submitAnswers();
  await browser.see('Answer question 1');
  await browser.press('Use this answer here too');
  await submitAnswers();
  assert.equal((await reviewedEvents())[0].texts.importer, 'European Community');
});

test('a second column can be chosen as an origin, and a constant column is asked about until it is known', async () => {
  const file = (decision) =>
      ['Certificate number,Destination,Origin,Blend,Carats,Value (USD),Parcels,HS code,Sources,Decision',
       ...[1, 2].map(
           (at) => `IN-000014${at},EC,Angola,Russia,${at}.00,100.00,1,710231,AO-0000002:${at}.00,${decision}`)];
  await upload(...file('Fee paid'));
  await browser.click('.column-mapping summary');
  await browser.click('select[aria-label=Blend] option[value=origin]');
  await browser.see('Every row has “Fee paid” in the column “Decision”.');
  await browser.click('[name="columns Decision"] option[value="0"]');
  await submitAnswers();
  assert.equal((await reviewedEvents())[0].texts.origins, 'Mixed: Angola, Russian Federation');
  await upload(...file('Fee paid'));
  await browser.see('Sign 2 certificates');
  await upload(...file('Referred to Delhi'));
  await browser.see('The column “Decision” was skipped in earlier imports, but its contents have changed.');
});

test('a long register has pages and a search, and its legend finds the marked rows', async () => {
  const rows = Array.from({length: 30}, (_, at) => exportRow(201 + at).replace('Angola', 'EC'));
  rows[28] = rows[28].replace('IN-TRADER-01', 'Sample Exports Ltd');
  const numbers = async () => (await reviewedEvents()).map(({texts}) => texts.number);
  await upload(exportHeadings, ...rows);
  await browser.press('Leave the remaining companies without a trader ID');
  await submitAnswers();
  await browser.see('Lines 2–31: The importing company has no trader ID here');
  const first = await numbers();
  await browser.press('Next page');
  assert.deepEqual([...first, ...await numbers()], rows.map((row) => row.split(',')[0]));
  await browser.press('Exporting trader (1)');
  assert.deepEqual(await numbers(), ['IN-0000229']);
  await browser.press('Exporting trader (1)');
  await browser.type('.rows-overview [type=search]', 'european buyer230');
  await browser.see('Matching rows: 1 of 30. The other rows will be signed too.');
  assert.deepEqual(await numbers(), ['IN-0000230']);
});

test('errors get advice that fits a file, and their rows are counted', async () => {
  await upload(
      `${exportHeadings},Sources`, `${exportRow(101).replace('101.25', '101.75')},`, `${exportRow(151)},AO-0000001/2`);
  await browser.find('.changed-rows a[href="/correct?record=certificate/IN-0000101"]');
  await browser.see('Correct the cell in the column “Sources”.');
  assert.match(await browser.text(), /Certificates in the file: 2 .*could not be read \(1\)/);
  assert.doesNotMatch(await browser.text() + await browser.savedBy('Download rows with errors'), /next available/);
});

test('a file of cancelled rows says so, and points out the certificates that are still valid', async () => {
  await upload(`${exportHeadings},Cancelled`, `${exportRow(101)},yes`, `${exportRow(152)},yes`);
  await browser.see('1 changed row');
  assert.match(
      await browser.text(), /IN-0000101\s+Status\s+This certificate is cancelled in your file, but still valid/);
  assert.match(await browser.text(), /All rows in this file were skipped[^]*2–3 \(cancelled or detained\)/);
  assert.doesNotMatch(await browser.text(), /IN-0000152/);
});

test('the review names an import ban, and the date of a receipt that has none', async () => {
  send('IN', {action: 'ban.impose', origin: 'ZW', instrument: 'Regulation 7'});
  const rows = [importRow('AO-0000021', 'Zimbabwe,Angola'), importRow('AO-0000022', 'Botswana,Angola')];
  await upload(importHeadings.replace('Date of receipt,', ''), ...rows.map((row) => row.replace(`${today},`, '')));
  await browser.see('Regulation 7');
  const {reviewed} = await signAndCompare();
  assert.equal(reviewed.at(-1).marks.receipt_date, 'automatic');
});

test('the form for one printed certificate names the ban too, and an origin that is no participant', async () => {
  await browser.visit(`${address}/#AO-0000023`);
  await browser.press('Record printed certificate');
  await fillRecord(browser, {origins: 'Zimbabwe, RS', issue_day: today});
  await browser.press('Continue');
  await browser.find('.review');
  assert.match(await browser.text(), /Regulation 7[^]*Countries of origin\s+Zimbabwe\s+Serbia/);
});

test('a printed certificate that was reported as forged is recorded, but only an officer confirms it', async () => {
  send('IN', {
    action: 'incident.report',
    number: 'AO-0000025',
    kind: 'FORGED_CERTIFICATE',
    claimed_exporter: 'AO',
    goods: 'SEIZED'
  });
  await upload(importHeadings, importRow('AO-0000025', 'Angola,Botswana'));
  await browser.see('the receipt will not be confirmed');
  const from = await logSize();
  await browser.press('Sign 1 certificate');
  await browser.see('1 row was not completed');
  assert.deepEqual((await loggedEvents(from)).map(({action}) => action), ['cert.record']);
  await browser.press('Decide separately');
  await browser.find('form.event');
  await browser.press('Continue');
  await browser.find('.review .concern[data-concern=number_reported]');
});

test('a receipt that needs a reason says which column to add, before and after signing', async () => {
  send('IN', {action: 'participant.receipts', policy: 'importer_then_authority'});
  const row = importRow('AO-0000024', 'Angola,Botswana');
  await upload(importHeadings, row);
  await browser.see('add a column headed “cause”');
  await browser.press('Sign 1 certificate');
  await browser.find('.omitted');
  assert.match(await browser.text(), /1 row was not completed[^]*add a column headed “cause”/);
  await upload(`${importHeadings},cause`, `${row},confirmed by telephone`);
  await signAndCompare();
});

test('the review is accessible, also on a phone and in Arabic', {skip}, async () => {
  for (const language of ['ar', 'en']) {
    await selectLanguage(browser, language);
    await browser.reload();
    await upload(importHeadings, importRow('AO-0000003', 'Botswana,mixed'));
    await browser.find('.signed-rows');
    assert.deepEqual(await findingsHere(browser, 'the review', language), []);
  }
});

test('a sheet of events and a table of statistics show every field too', async () => {
  await upload(
      'event,number,seals,cause', 'cert.ship,IN-0000101,S-5; S-6,', 'cert.void,IN-0000102,,<b>spoilt</b> form');
  assert.equal((await signAndCompare()).reviewed.find(({texts}) => texts.ship_date).marks.ship_date, 'automatic');
  await upload('event,number,cause', 'cert.void,IN-0000104,spoilt form');
  await browser.find('.signed-rows');
  assert.match(await browser.text(), /Void the certificate/);
  await browser.signIn(network.nodes.IN, keyFile('IN', 'root'));
  await upload(
      'Period,Flow,Partner,HS code,Certificates,Carats,Value', '2011H1,Production,,,,1000.50,150000.25',
      '2011Q1,Import,Botswana,710231,2,30.25,4000', '2011Q1,Import,Angola,710210,3,7.00,90',
      '2011Q1,Export,Belgium,710231,1,10,500');
  await signAndCompare();
});
