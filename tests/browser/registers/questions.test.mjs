// Tests that every question of the register parser can be read and answered, and that answers can be withdrawn.
import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {findingsHere, skip} from '../accessibility/checks.mjs';
import {Browser} from '../support/browser.mjs';
import {importConsole} from '../support/console_modules.mjs';
import {invite} from '../support/enrolment.mjs';
import {startNetwork} from '../support/network.mjs';
import {keyFile, rowsAt} from '../support/office.mjs';
import {countsIn} from '../support/register_review.mjs';
import {workbook} from '../support/workbook.mjs';

const canadianLot = (name) => `[[lots]]\nlot = "${name}"\nholder = "IN"\norigin = "CA"\ncarats = "250.00"\n`;
const network = await startNetwork({
  validators: ['IN'],
  change: (toml) => `${toml}\n${canadianLot('CA-1')}${canadianLot('CA-2')}` +
      `[[participants]]\ncode = "AO"\nname = "Angola"\nrole = "producer"\nconnected = false\n`
});
let browser;

/// Keeps the parser's latest questions in `window.asked`.
function watchQuestions() {
  const ask = fetch;
  window.fetch = async (path, request) => {
    const response = await ask(path, request);
    if (path === '/v1/register') window.asked = (await response.clone().json()).questions;
    return response;
  };
}

before(async () => {
  browser = await Browser.open();
  await browser.signIn(network.nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
  for (const trader of ['IN-TRADER-71', 'IN-TRADER-72'])
    await invite(browser, network.nodes.IN, {name: 'Twin Gems', trader});
  await browser.run(watchQuestions);
});
after(() => browser?.close());

const finishReading = () => browser.find('main:not(:has(progress)) :is(.column-mapping, .questions, .file-error)');

/// Uploads the lines of a CSV file, or the sheets of a workbook.
async function upload(content) {
  const file = Array.isArray(content) ? join(network.home, 'register.csv') : workbook(content);
  if (Array.isArray(content)) writeFileSync(file, content.join('\n'));
  await browser.visit(`http://${network.nodes.IN}/import`);
  await browser.chooseFile('#register', file);
  await finishReading();
}

async function submitAnswers() {
  await browser.click('form.questions button[type=submit]');
  await finishReading();
}

/// Runs in the page. Skips each column but a status, and otherwise takes the first choice or types a valid value.
function enterAnswers() {
  for (const {part, name, why, choices} of asked) {
    const control = document.getElementsByName(`${part} ${name}`)[0];
    if (control.matches('select'))
      control.value = why === 'unread_cancelled' ? 0 : Math.max(choices.indexOf(''), 0);
    else
      control.value = why.endsWith('company') ? 'none' : why === 'unknown_code' ? 'IN-NORTH' : 'IN';
  }
}

const headings = 'Certificate number,Destination,Origin,Carats,Value (USD),Parcels,HS code';
const row = (serial, destination = 'EC') =>
    `IN-000000${serial},${destination},IN,1${serial}.00,${serial}00.00,1,710231`;
const exportsWith = (more, ...cells) => [`${headings},${more}`, ...cells.map((one, at) => `${row(at + 1)},${one}`)];
const cells = (line, changes) => Object.assign(line.split(','), changes);
const production = 'Period,Flow,Carats,Value';
const trade = 'Period,Flow,Partner,HS code,Certificates,Carats,Value';

/// Files by the questions that they raise.
const samples = {
  'unknown_country': [
    'Certificate no,Date of issue,Carats,Value (USD),Parcels,HS code,Countries of origin,Date of receipt',
    'AO-0000127,2020-12-20,107,18000,2,710231,Angloa,2020-12-30'
  ],
  'unread_column constant_column unread_cancelled unread_unit unread_days': exportsWith(
      'Clerk,Decision,Visa,Measure,Stamped', 'Rao,Fee paid,cancelled,grams,2020-01-20',
      'Shah,Fee paid,,grams,2020-01-21'),
  'changed_column': exportsWith('Clerk,Decision,Visa,Measure,Stamped', 'Rao,Referred,,,'),
  'alarming_remark': exportsWith('Clerk,Decision,Visa,Measure,Stamped', 'Detained,,,,'),
  'unknown_choice unknown_company foreign_company either_day':
      exportsWith('Basis,Exporting trader,Importing trader,Date of issue', 'dug up,Sample Ltd,Mock NV,01/02/2020'),
  'ambiguous_company': exportsWith('Exporting trader', 'Twin Gems'),
  'no_sources': exportsWith('Basis', 're-export'),
  'other_unit': [headings.replace('USD', 'EUR'), row(1)],
  'unknown_status': exportsWith('Status', 'cancelled', 'referred', 'issued'),
  'unknown_code': exportsWith('Mining zone', 'river bed (north)'),
  'two_columns unread_amounts unread_countries': [
    'Certificate number,Leg,Carats,Weight (ct),Figure,Parcels,HS code', 'IN-0000001,Angola,1.00,2.00,30.50,1,710231'
  ],
  'missing_field no_prefix': [headings.replace('Destination,', ''), '0000001,IN,1.00,100.00,1,710231'],
  'either_amount': [headings, 'IN-0000001,EC,IN,"1,250",100,1,710231'],
  'long_amount empty_cells': [headings, 'IN-0000001,EC,IN,1.23456,100.00,1,710231', row(2, '')],
  'note note_unit note_cancelled total_differs': [
    'Values in euros', headings, row(1), row(2), 'Total,,,99.00,,,', '', 'Two were cancelled', 'Add 5 to each weight'
  ],
  'row_without_number text_in_column': [headings, row(1), ',,Angola,,,,', row(2), ',BW,IN,5.00,50.00,1,710231', row(3)],
  'second_table': [headings, row(1), '', 'Certificate number,Origin,Destination,Value,Weight,Parcels,HS code', row(2)],
  'empty_dates': ['Certificate,Date of receipt,Carats received,Parcels', 'BW-0000001,,1.00,1'],
  'received_weight': ['Certificate,Date of receipt,Carats,Weight (ct)', 'BW-0000001,2020-01-20,1.00,2.00'],
  'empty_measurement': ['Certificate,Carats received,Parcels', 'BW-0000001,1.00,1', 'BW-0000002,2.00,'],
  'hidden_rows struck_rows other_dollar comment other_sheet turned_days': {
    Exports: [
      cells(`${headings},Date of issue`),
      cells(`${row(1)},25/01/2020`, {4: {value: 100, style: 'canadian', comment: 'Really 200'}}),
      cells(row(2), {7: {value: 43832, style: 'date'}}),
      cells(`${row(3)},25/01/2020`, {0: {value: 'IN-0000003', style: 'struck'}}),
      cells(`${row(4)},25/01/2020`, {0: {value: 'IN-0000004', hidesRow: true}})
    ],
    Detained: [['Ask the clerk']]
  },
  'several_sheets': {May: [cells(headings), cells(row(1))], June: [cells(headings), cells(row(2))]},
  'repeated_period empty_figures':
      [production, '2011H1,Production,1,10', '2011H1,Production,2,30', '2011H2,Production,3,'],
  'row_is_sum no_imports':
      [trade, '2011Q1,Export,BW,710231,1,1,10', '2011Q1,Export,EC,710231,1,2,20', '2011Q1,Export,AO,710231,2,3,30'],
  'no_exports no_figure reporter_or_partner': ['Period,Flow,Country,Carats,Value', '2011Q1,Import,Angola,1,10'],
  'no_flow halves_or_quarters': ['Year,Period,Carats,Value', '2011,1,1,10', '2011,2,2,30'],
  'note_flow note_country': ['Exports', 'Angola', 'Period,Production carats,Production value', '2011H1,1,10'],
  'several_events': ['Period,Production carats,Production value,Export carats,Export value', '2011Q1,1,10,2,20'],
  'yearly_trade': ['Year,Production carats,Production value,Export carats,Export value', '2011,1,10,2,20'],
};

/// An answer can raise further questions.
const roundsMax = 3;
const idOf = ({part, name, why}) => `${part} ${name} ${why}`;

for (const [kinds, content] of Object.entries(samples))
  test(`these questions can be answered: ${kinds}`, async () => {
    const unseen = new Set(kinds.split(' '));
    await upload(content);
    for (let round = 0; round < roundsMax && unseen.size > 0; ++round) {
      const questions = await browser.run('return asked');
      assert.ok(questions?.length > 0, `not asked: ${[...unseen]}`);
      assert.doesNotMatch(await browser.text(), /undefined|[{}]|[a-z]_[a-z]/);
      for (const {why} of questions) unseen.delete(why);
      await browser.run(enterAnswers);
      await submitAnswers();
      assert.equal(
          await browser.run('return document.querySelector(".file-error, .error-summary")?.innerText ?? ""'), '');
      assert.deepEqual(
          (await browser.run('return asked')).map(idOf).filter((id) => questions.map(idOf).includes(id)), []);
    }
    assert.deepEqual([...unseen], []);
  });

test('every kind of question has a sample', async () => {
  const {registerTexts} = await importConsole(['words/en/registers']);
  const sampled = Object.keys(samples).flatMap((kinds) => kinds.split(' ')).map((why) => `why_${why}`);
  assert.deepEqual(Object.keys(registerTexts).filter((key) => key.startsWith('why_') && !sampled.includes(key)), []);
});

test('rows without a date of receipt can be skipped', async () => {
  await upload(['Certificate,Carats received,Date of receipt', 'BW-0000001,1.00,2020-01-20', 'BW-0000002,2.00,']);
  await browser.see('not received or shipped yet');
  await browser.click(`.questions option[value="${await browser.run('return asked[0].choices.indexOf("skip")')}"]`);
  await submitAnswers();
  await browser.see('Skipped lines: 3 (rows without a date of receipt)');
});

test('an invalid answer gets an error, and a wrong one can be removed', async () => {
  const file = [`${headings},Desk`, `${row(1, 'Gem City')},Rao`, `${row(2)},Shah`];
  await upload(file);
  await browser.see('also applies to later files');
  await browser.run(enterAnswers);
  await browser.type('[name="values Gem City"]', 'Nowhere');
  await submitAnswers();
  await browser.see('“Nowhere” is not a valid answer');
  await browser.type('[name="values Gem City"]', 'AO');
  await submitAnswers();

  await upload(file);
  await browser.see('Go back to see or remove them.');
  await browser.back();
  await browser.see('Angola (AO)');
  if (!skip) assert.deepEqual(await findingsHere(browser, 'the remembered answers', 'en'), []);
  await browser.click('[aria-label="Remove answer: Meaning of “Gem City”"]');
  await browser.see('Which country is “Gem City”?');
  await browser.click('[aria-label="Remove answer: The column “Desk”"]');
  await browser.find('[name="columns Desk"]');
  await upload(file);
  assert.deepEqual((await browser.run('return asked')).map(({name}) => name).sort(), ['Desk', 'Gem City']);
});

test('a long sheet of write-offs is signed in parts, and only once', async () => {
  const month = new Date(Date.now() - 32 * 86_400_000).toISOString().slice(0, 7);
  const sheet = (last) =>
      ['Company,Month,Reason,Rough carats,Polished carats,Origin',
       ...[...Array(250).fill('1.00'), last].map((weight) => `IN-TRADER-01,${month},Polished,${weight},0.40,Canada`)];
  await upload(sheet('7.00'));
  await browser.see('Rows without sources: 250.');
  await browser.see('Further rows: 1.');
  await browser.press('Sign 250 write-offs');
  await browser.see('sign the next part');
  await browser.press('Sign 1 write-off');
  await browser.see('Signed 251 write-offs.');

  await upload(sheet('8.00'));
  assert.equal((await countsIn(browser)).unchanged, '250');
  await browser.see('Is line 252 the same write-off as');
  const stock = await rowsAt(network.nodes.IN, 'stock?origin=CA');
  assert.deepEqual(stock.map(({source, left_centicarats: left}) => [source, left]), [['CA-2', 24_300]]);

  const daysAgo = (days) => new Date(Date.now() - days * 86_400_000).toISOString().slice(0, 10);
  await upload(['Date,Reason,Rough carats,Origin', ...[2, 1, 3].map((days) => `${daysAgo(days)},Polished,900,Canada`)]);
  await browser.find('.omitted');
  assert.match(await browser.text(), /Line 2[^]*Line 3[^]*Line 4/);
});

test('a re-export without sources is allocated after one answer, and a shortfall is named', async () => {
  const file = [
    `${headings},Type of export,Exporter`,
    ...[201, 202].map((weight) => `IN-0000${weight},AO,Canada,${weight},9000,1,710231,re-export,IN-TRADER-01`)
  ];
  await upload(file);
  await browser.run(enterAnswers);
  await submitAnswers();
  await browser.see('160.00');
  await browser.press('Sign 1 certificate');
  await browser.see('Signed 1 certificate.');
  await upload(file);
  assert.equal((await countsIn(browser)).unchanged, '1');
});
