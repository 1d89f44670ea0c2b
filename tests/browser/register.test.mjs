// Tests the register upload: the page shows how the file is parsed, prompts on ambiguities, and signs each certificate
// separately.
import assert from 'node:assert/strict';
import {execFileSync, spawnSync} from 'node:child_process';
import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {LocalConsole} from './support/local_console.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, keyFile, rowsAt, send} from './support/office.mjs';
import {countsIn} from './support/register_review.mjs';
import {workbook} from './support/workbook.mjs';

const network = await startNetwork({validators: ['AE', 'IN']});
const {nodes} = network;
const day = new Date().toISOString().slice(0, 10);
const ask = async (path) => (await fetch(`http://${nodes.IN}/v1/${path}`)).json();
const certificate = async (number) => (await ask(`record/certificate/${number}`)).record;
const path = (name) => join(network.home, name);
let browser;

before(async () => {
  browser = await Browser.open();
  await browser.signIn(nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
});
after(async () => browser?.close());

async function drop(name, content, address = `http://${nodes.IN}`) {
  writeFileSync(path(name), content);
  await browser.visit(`${address}/import`);
  await browser.chooseFile('#register', path(name));
}

/// Answers the parser's questions in order. Each answer is the start of an option's label, or a text to type.
async function answer(...answers) {
  await browser.find('form.questions');
  const missed = await browser.run(
      `const controls = [...document.querySelectorAll('form.questions select, form.questions input')];
     return arguments[0].filter((answer, at) => {
       const control = controls[at];
       const option = [...control?.options ?? []].findIndex(({text}) => text.startsWith(answer));
       if (!control || (control.options && option < 0)) return true;
       if (control.options) control.selectedIndex = option;
       else control.value = answer;
     });`,
      answers);
  assert.deepEqual(missed, []);
  await browser.click('form.questions button[type=submit]');
}


const names =
    'Certificate number,Date of issue,Destination,Country of origin,Carats,Value in US dollars,Parcels,HS code';
/// A row with the weight of an earlier certificate would be a possible edit of it.
const weightOf = (number) => (120 + number.slice(-3) / 100).toFixed(2);
const row = (number, carats = weightOf(number), usd = '10508.82') => `${number},${day},EC,IN,${carats},${usd},2,710231`;

test('a misplaced decimal point is detected in an office’s first register', async () => {
  const rows =
      ['1', '2', '3', '4', '5'].map((digit) => row(`IN-000029${digit}`, digit === '3' ? '12452.00' : '124.52'));
  await drop('first.csv', [names, ...rows].join('\n'));
  await browser.see('The price is 0.84 US dollars per carat');
});

test('a register in French is read, shown with its sums, and signed', async () => {
  // Points imply that the day comes first. With slashes, the page would ask about a date such as 02/01/2027.
  const date = day.split('-').reverse().join('.');
  const french = [
    'Registre des exportations;;;;;;;;',
    'Réf. KP;Date d’émission;Pays de destination;Pays d’origine;Poids (ct);Valeur USD;Nombre de lots;Code SH;Visa',
    `IN-0000301;${date};European Community;India;1 250,50;88 000,00;2;7102.31;A. D.`,
    ';;;;;;;;',
    `IN-0000302;${date};EC;IN;10.000,25;1.088.000,00;3;710210:10000,25:1088000;B. C.`,
    ';;;;11 250,75;1 176 000,00;5;;',
  ].join('\r\n');
  await drop('registre.csv', Buffer.concat([Buffer.from([0xff, 0xfe]), Buffer.from(french, 'utf16le')]));
  await browser.see('registre.csv');
  await browser.see('The column “Visa” was not recognized. It has entries such as “A. D.”.');
  await answer('not imported');
  await browser.see('Columns that are not imported: Visa');
  await browser.see('Text that is not imported: Registre des exportations');
  await browser.see(
      'Certificates in the file: 2 (11,250.75 carats, 1,176,000.00 US dollars). ✓ This matches the total in the file.');
  await browser.press('Sign 2 certificates');
  await browser.see('Signed 2 certificates.');
  const {carats, usd, importer, hs} = await certificate('IN-0000302');
  assert.deepEqual([carats, usd, importer, hs[0].hs], ['10000.25', '1088000.00', 'EC', '710210']);
  // Each certificate has its own envelope, for its QR code.
  const rows = await rowsAt(nodes.IN, 'events?action=cert.issue&number.from=IN-0000301&number.to=IN-0000302');
  assert.equal(new Set(rows.map((event) => event.envelope ?? event.log_index)).size, 2);
});

test('answers are remembered, but only suggested if a later register has an extra column', async () => {
  const euros = names.replace('Value in US dollars', 'Value (€)').replace('Country of origin,', '');
  const cells = (number) => row(number).replace('EC,IN,', 'ANTW,');
  await drop('euros.csv', [euros, cells('IN-0000311')].join('\n'));
  await browser.see('“Value (€)” uses a unit that certificates do not use (EUR)');
  await answer('value in US dollars', 'Belgium');
  await browser.see('The file has no column for “origin”');
  await answer('India');
  await browser.see('Sign 1 certificate');
  await drop('euros-1.csv', [euros, cells('IN-0000313')].join('\n'));
  await browser.see('Sign 1 certificate');
  await drop('euros-2.csv', [`${euros},Visa`, `${cells('IN-0000312')},A. D.`].join('\n'));
  await browser.press('Use all suggested answers');
  await answer();
  await browser.see('The file has no column for “origin”');
  await answer('India');
  await browser.press('Sign 1 certificate');
  await browser.see('Signed 1 certificate.');
  assert.equal((await certificate('IN-0000312')).importer, 'EC');
});

test('invalid rows do not block valid ones, and can be downloaded for correction', async () => {
  const rows = [
    row('IN-0000321'), row('IN-0000322', '12452.00'), row('IN-0000323').replace('EC', 'Atlantis'), row('IN-0000324')
  ];
  await drop('faults.csv', [names, ...rows].join('\n'));
  await browser.see('Which country is “Atlantis”?');
  await answer();
  await browser.see('Check the decimal points in the weight and the value.');
  await browser.see('1 row has an error and will not be signed');
  await browser.see('Atlantis');
  assert.match(await browser.text(), /will not be signed[^]*Atlantis[^]*IN-0000322, line 3: The price[^]*Sign 3/);
  // A colleague issues one of the certificates first.
  await browser.find('.review table');
  issue('IN-0000321', 'EC');
  await browser.press('Sign 3 certificates');
  await browser.see('Signed 2 certificates.');
  assert.match(await browser.text(), /1 changed row[^]*IN-0000321[^]*1 row was not recorded[^]*Atlantis/);
  const saved = await browser.savedBy('Download rows with errors');
  assert.match(saved, /IN-0000321[^]*differs from certificate IN-0000321[^]*IN-0000323/);
  assert.doesNotMatch(saved, /IN-0000322/);

  await drop('again.csv', [names, ...rows].join('\n'));
  await browser.press('Review rows');
  assert.equal((await countsIn(browser)).unchanged, '2');
});

test('after a lost connection, a retry resends the same envelopes', async () => {
  await drop('lost.csv', [names, row('IN-0000331'), row('IN-0000332')].join('\n'));
  await browser.find('.review table');
  await browser.run(`
    const ask = window.fetch;
    window.fetch = async (path, question) => {
      const answer = await ask(path, question);
      if (path !== '/v1/envelopes') return answer;
      window.fetch = ask;
      throw new TypeError('the line is lost');
    };`);
  await browser.press('Sign 2 certificates');
  await browser.see('It is not known whether your action was recorded');
  await browser.press('Sign 2 certificates');
  await browser.see('Signed 2 certificates.');
});

test('a busy server gets few rows at a time, and the page says why it waits', async () => {
  const rows = Array.from({length: 40}, (_, at) => row(`IN-000${7001 + at}`));
  await drop('busy.csv', [names, ...rows].join('\n'));
  await browser.find('.review table');
  // A busy node reports the envelopes as pending without waiting.
  await browser.run(`
    const ask = window.fetch;
    Object.assign(window, {isBusy: true, sizes: []});
    window.fetch = async (path, question) => {
      if (path !== '/v1/envelopes') return ask(path, question);
      const {envelopes} = JSON.parse(question.body);
      window.sizes.push(envelopes.length);
      if (window.isBusy) return Response.json({envelopes: envelopes.map(() => ({outcome: 'pending'}))});
      return ask(path, question);
    };`);
  await browser.press('Sign 40 certificates');
  await browser.see('Sent 0 of 40. The network is slow.');
  await browser.run('window.isBusy = false;');
  await browser.see('Signed 40 certificates.');
  assert.deepEqual(await browser.run('return [...new Set(window.sizes)];'), [32, 8]);
});

test('the user goes back from the review, changes a column, and reviews the rows again', async () => {
  await drop('mapping.csv', [`${names},Exporting trader`, `${row('IN-0000335')},IN-TRADER-01`].join('\n'));
  await browser.find('.review table');
  await browser.press('Back');
  await browser.click('.column-mapping summary');
  await browser.click('select[aria-label="Exporting trader"] option[value=""]');
  await browser.see('Columns that are not imported: Exporting trader');
  await browser.press('Review rows');
  await browser.press('Sign 1 certificate');
  await browser.see('Signed 1 certificate.');
  assert.ok(!(await certificate('IN-0000335')).exporter_trader);
});

test('the console and the command line ask the same questions', async () => {
  const text = [
    'Northern sorting house', `${names},Currency,Status`, `${row('IN-0000351', '124.5261')},USD,Issued`,
    `${row('IN-0000352')},EUR,Issued`, `${row('IN-0000353')},USD,Cancelled`
  ].join('\n');
  await drop('questions.csv', text);
  await browser.find('form.questions');
  const shown =
      await browser.run(`return [...document.querySelectorAll('form.questions label')].map((one) => one.textContent)`);
  const {stderr} = spawnSync(
      process.env.KIMBERLITE, ['--home', network.home, 'import', '--as', 'IN', path('questions.csv')],
      {encoding: 'utf8'});
  const printed = [...stderr.matchAll(/^  \[\w+\] "(.*?)" = /gm)].map(([, name]) => name);
  assert.deepEqual(printed, ['Northern sorting house', 'Currency', 'Status', 'Carats']);
  assert.deepEqual(shown.map((question) => /“(.*?)”/.exec(question)[1]), printed);
  await answer('Ignore it', 'unit of measurement', 'shows which rows are cancelled', 'Round down');
  await browser.see('1 row has an error and will not be signed');
  await browser.press('Sign 1 certificate');
  await browser.see('Signed 1 certificate.');
  assert.equal((await certificate('IN-0000351')).carats, '124.52');
});

test('a column that was ignored because it was constant is asked about when it changes', async () => {
  const month =
      (first,
       second) => [`${names},Stage`, `${row('IN-0000354')},${first}`, `${row('IN-0000355')},${second}`].join('\n');
  await drop('january.csv', month('Issued', 'Issued'));
  await browser.see('Sign 2 certificates');
  await drop('february.csv', month('Shipped', 'Shipped'));
  await browser.see('The column “Stage” was skipped in earlier imports, but its contents have changed.');
  await answer('not imported');
  await browser.see('Sign 2 certificates');
  await drop('march.csv', month('Issued', 'Packed'));
  await browser.see('Sign 2 certificates');
});

test('statistics are signed with the root key', async () => {
  const ministry = await Browser.open();
  try {
    await ministry.signIn(nodes.IN, keyFile('IN', 'root'));
    writeFileSync(path('statistics.csv'), [
      'Participant,Period,Flow,Partner,HS code,Certificates,Carats,Value',
      'India,2011H1,Production,,,,1000.50,150000.25', 'India,2011Q1,Import,Botswana,710231,2,30.25,4000',
      'India,2011Q1,Import,Belgium,710231,1,10,500', 'Armenia,2011H1,Production,,,,1,2'
    ].join('\n'));
    await ministry.press('Import spreadsheet');
    await ministry.chooseFile('#register', path('statistics.csv'));
    await ministry.see('The table has imports, but no exports.');
    await ministry.run(`document.querySelector('form.questions select').selectedIndex = 1`);
    await ministry.click('form.questions button[type=submit]');
    await ministry.see('Lines combined into one row: 3+4');
    await ministry.see('150,000.25');
    await ministry.press('Sign 2 reports');
    await ministry.see('Signed 2 reports.');
  } finally {
    await ministry.close();
  }
  const {record} = await ask('record/statistics/IN-2011Q1');
  assert.deepEqual([record.imported_certificates, record.imported_carats], [3, '40.25']);
});

test('a template can be downloaded, and only one dropped file is read', async () => {
  await browser.visit(`http://${nodes.IN}/import`);
  await browser.find('#register');
  assert.match(await browser.savedBy('Download template'), /Certificate number,/);
  await browser.run(`
    const files = new DataTransfer();
    for (const name of ['one.csv', 'two.csv']) files.items.add(new File(['no table'], name));
    const drop = new DragEvent('drop', {dataTransfer: files, bubbles: true, cancelable: true});
    document.querySelector('.drop').dispatchEvent(drop);`);
  await browser.see('Only one.csv was opened');
});

test('rows are assessed again at signing: a new check is shown first, and a new stop leaves the row out', async () => {
  const numbers = ['BW-0000371', 'BW-0000372', 'BW-0000373'];
  for (const number of numbers) {
    issue(number, 'IN');
    send('BW', {action: 'cert.ship', number, seals: ['S-1']});
  }
  await drop('changing.csv', ['Certificate,Carats received', ...numbers.map((one) => `${one},1500.00`)].join('\n'));
  await browser.see('Sign 3 receipts');
  send('IN', {action: 'cert.note', number: numbers[0], text: 'wet parcel'});
  await browser.press('Sign 3 receipts');
  await browser.see('The ledger has changed since these rows were checked.');
  assert.match(await browser.text(), /BW-0000371, line 2[^]*wet parcel[^]*Sign 3 receipts/);
  assert.equal((await certificate(numbers[2])).state, 'shipped');
  send('IN', {action: 'cert.second_paper', number: numbers[1], found: 'at the airport'});
  await browser.press('Sign 3 receipts');
  await browser.see('The import of 2 shipments is confirmed.');
  assert.match(await browser.text(), /1 row was not recorded[^]*BW-0000372, line 3[^]*at the airport/);
  assert.equal((await certificate(numbers[1])).state, 'shipped');
});

test('a row releases held goods only through the form for that one receipt', async () => {
  const numbers = ['BW-0000375', 'BW-0000376', 'BW-0000377'];
  for (const number of numbers) {
    issue(number, 'IN');
    send('BW', {action: 'cert.ship', number, seals: ['S-1']});
  }
  for (const number of numbers.slice(1)) send('IN', {action: 'receipt.hold', number, cause: 'torn seal'});
  const states = () => Promise.all(numbers.map(async (number) => (await certificate(number)).state));
  const decide = async () => {
    await browser.press('Decide separately');
    await browser.type('form.event [name=parcels]', '2');
    await browser.press('Continue');
    await browser.find('.step:last-child .review .concern[data-concern=held]');
    await browser.click('.step:last-child .review button.primary');
    await browser.waitFor('the form closes', 'return !document.querySelector("form.event")');
  };
  await drop('held.csv', ['Certificate,Carats received', ...numbers.map((one) => `${one},1499.90`)].join('\n'));
  await browser.see('2 rows will not be signed');
  assert.match(await browser.text(), /BW-0000376, line 3[^]*torn seal[^]*BW-0000377, line 4[^]*torn seal/);
  await decide();
  await browser.see('1 row will not be signed');
  await browser.press('Sign 1 receipt');
  await browser.see('1 row was not recorded');
  assert.deepEqual(await states(), ['confirmed', 'confirmed', 'held']);
  await decide();
  assert.equal((await certificate(numbers[2])).received_carats, '1499.90');
  assert.doesNotMatch(await browser.text(), /not recorded/);
});

test('the rows about one certificate are checked and signed in order, however far apart they are', async () => {
  const number = 'BW-0000381';
  issue(number, 'IN');
  send('BW', {action: 'cert.ship', number, seals: ['S-1']});
  const unknown = Array.from({length: 250}, (_, at) => `cert.arrive,BW-0990${String(at).padStart(3, '0')},`);
  const rows = [`cert.second_paper,${number},in the post`, ...unknown, `receipt.confirm,${number},`];
  await drop('apart.csv', ['event,number,found', ...rows].join('\n'));
  await browser.see('251 rows will not be signed');
  await browser.see('Sign 1 certificate');
});

test('the local console reads the selected sheet of a workbook', async () => {
  const sheet = (number) => [names.split(','), row(number).split(',')];
  const file = workbook({January: sheet('IN-0000341'), February: sheet('IN-0000342')});
  const localConsole = await LocalConsole.start();
  try {
    await localConsole.enter(browser);
    await browser.run(`const choice = document.querySelector('#desk-key');
      choice.selectedIndex = [...choice.options].findIndex(({text}) => text === 'IN · IN-AUTHORITY');
      choice.dispatchEvent(new Event('change'));`);
    await browser.press('Import spreadsheet');
    await browser.chooseFile('#register', file);
    await answer('February');
    await browser.press('Sign 1 certificate');
    await browser.see('IN-0000342');
    await browser.see('Signed 1 certificate.');
  } finally {
    await localConsole.end();
  }
});

test('an office that only imports confirms its arrivals from its own list', async () => {
  const number = 'IN-0000361';
  issue(number, 'AE');
  send('IN', {action: 'cert.ship', number, seals: ['S-1']});
  const port = await Browser.open();
  try {
    await port.signIn(nodes.AE, keyFile('AE', 'body-AE-PORT'));
    writeFileSync(path('arrivals.csv'), `Certificate,Exporting country,Carats received\n${number},India,1499.50\n`);
    await port.press('Import spreadsheet');
    await port.chooseFile('#register', path('arrivals.csv'));
    await port.press('Sign 1 receipt');
    await port.see('The import of 1 shipment is confirmed.');
  } finally {
    await port.close();
  }
  assert.equal((await certificate(number)).received_carats, '1499.50');
});
