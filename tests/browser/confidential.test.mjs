// Tests the console on a network with confidential values: encrypting and checking a price, who can read it, the
// warning on another government's node, totals and review texts. The network replays time, so that a quarter can close.
import assert from 'node:assert/strict';
import {createHash} from 'node:crypto';
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {fillCertificate} from './support/certificate_form.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {LocalConsole, selectKey} from './support/local_console.mjs';
import {startNetwork} from './support/network.mjs';
import * as office from './support/office.mjs';
import {fillRecord} from './support/record_form.mjs';
import {until} from './support/wait.mjs';

const number = 'BW-0000001';
const hidden = 'Confidential: known to Botswana and India';
let browser, proxy;
/// The bodies of the requests that have passed through the proxy to Botswana's node.
const requests = [];

const morePartners = `
[[observers]]
code = "PAC"
name = "Partnership Africa Canada"
kind = "civil_society"

[[participants]]
code = "AO"
name = "Angola"
role = "producer"
connected = false
`;

const start = 'clock = "replay"\ngenesis_time = 2007-03-05T08:00:00Z\nparameters.confidential_values = true';
const network = await startNetwork({
  validators: ['BW', 'IN'],
  change: (template) => template.replace('clock = "wall"', start).replace('"public"', '"members"') + morePartners
});

before(async () => {
  [browser, proxy] = await Promise.all([Browser.open(), FaultProxy.open(network.nodes.BW)]);
  proxy.intercept = (_, body) => void requests.push(body.toString('latin1'));
  await browser.downloadTo(network.home);
});
after(async () => {
  await browser?.close();
  await proxy?.stop();
});

let node;
/// Signs in at the node of the participant `at`. Botswana's node is behind the proxy.
function signIn(at, code, key = `body-${code}-AUTHORITY`) {
  node = at === 'BW' ? new URL(proxy.address).host : network.nodes[at];
  return browser.signIn(node, office.keyFile(code, key));
}
const open = (path) => browser.visit(`http://${node}/${path}`);
async function fill(fields) {
  for (const [name, value] of Object.entries(fields)) await browser.type(`main [name="${name}"]`, value);
}
/// Waits until the page has `text`, and returns all of its text.
async function see(text) {
  await browser.see(text);
  return browser.run('return document.querySelector("main").innerText');
}
async function preview() {
  await browser.press('Continue');
  await browser.find('.review');
  return see('Check before you sign');
}
async function sign() {
  await browser.click('.step:last-child .review button.primary');
  await browser.waitFor('it is signed', 'return !document.querySelector(".review")');
}
test('the page refuses an encrypted value that differs from the typed one', async () => {
  await signIn('BW', 'BW');
  await open('new');
  const traders = {exporter_trader: 'BW-TRADER-01', importer_trader: 'IN-TRADER-01'};
  await fillCertificate(browser, {importer: 'IN', carats: '330.77', usd: '20524.27', parcels: '1', ...traders});
  assert.doesNotMatch(await see('Continue'), /encrypted value|This server can see/i);
  await preview();
  // This node encrypts a lower price correctly, and claims to have filled it in.
  const request = requests.findLast((body) => body.includes('20524.27')).replaceAll('20524.27', '10524.27');
  const lower = await (await fetch(`http://${network.nodes.BW}/v1/complete`, {method: 'POST', body: request})).json();
  lower.events[0].filled.push('usd', 'hs');
  const otherKey = (body) => body.toString().replace('"importer_serial":1', '"importer_serial":2');
  await browser.press('Back');
  for (const [change, refusal] of [
           [() => JSON.stringify(lower), 'the value that the server encrypted is not the value you entered'],
           [otherKey, 'the value was encrypted with the wrong keys'],
  ]) {
    proxy.change = (path, body) => path === '/v1/complete' ? change(body) : undefined;
    await browser.press('Continue');
    assert.doesNotMatch(await see(refusal), /Check before you sign/);
  }
  proxy.change = () => undefined;
});

test('an office reviews the price in plaintext, and signs it encrypted', async () => {
  assert.match(await preview(), /US\$20,524\.27/);
  await sign();
  assert.match(await see('Signatures verified'), /US\$20,524\.27/);
  const {record} = await (await fetch(`http://${network.nodes.BW}/v1/record/certificate/${number}`)).json();
  assert.equal(Number(record.usd ?? 0), 0);
  assert.equal(record.declared_value.number, number);
  office.send('BW', {action: 'cert.ship', number, seals: ['S-1']});
});

test('the importing trader reads the price, and acknowledges the goods without it', async () => {
  await signIn('IN', 'IN', 'trader-IN-TRADER-01');
  await open(`certificate/${number}`);
  await see('US$20,524.27');
  await browser.act('receipt.acknowledge');
  await browser.find('[name=carats]');
  assert.equal(await browser.run('return document.querySelector("[name=usd], [name=value_cents]")'), null);
  await fill({carats: '330.77', parcels: '1'});
  await browser.choose('seals', 'yes');
  await preview();
  await sign();
});

test('another government’s node gets no price before the user accepts the warning', async () => {
  await signIn('BW', 'IN');
  await open(`certificate/${number}`);
  assert.doesNotMatch(await see('To see this value, sign in on your own government’s website'), /20,524/);
  await browser.act('receipt.confirm');
  assert.match(
      await see('This server can see the prices that you enter'), /another government’s server \(Botswana\)/);
  assert.equal(await browser.run('return document.querySelector("[name=value_cents]")'), null);
  await browser.press('Use this server');
  await browser.find('[name=value_cents]');
  await fill({weight_centicarats: '330.77', parcels: '1'});
  await browser.press('Continue');
  await see('cannot be decrypted here');

  const file = join(network.home, 'imports.csv');
  writeFileSync(
      file,
      'Certificate number,Exporter,Date of issue,Date of receipt,Origin,HS code,Carats,Value (US$),Parcels\n' +
          'AO-0000123,AO,2007-03-01,2007-03-05,AO,710231,300.00,27123.45,1\n');
  await browser.go(`http://${node}/import`);  // the page forgets that the user has accepted the warning
  await browser.chooseFile('#register', file);
  await see('This server can see the prices that you enter');
  assert.ok(!requests.some((body) => body.includes('27123.45')));
});

test('a row whose reason has a price is left out', async () => {
  const file = join(network.home, 'leak.csv');
  writeFileSync(file, `Certificate,Carats received,cause\n${number},330.77,checked against invoice of USD 20524\n`);
  await signIn('IN', 'IN');
  await open('import');
  await browser.chooseFile('#register', file);
  assert.match(await see('1 row will not be signed'), /seems to contain a price[^]*Decide separately/);
  assert.equal(await browser.run('return document.querySelector(".review .primary")'), null);
});

test('a price in the reason for late entry must be removed before any row is signed', async () => {
  const file = join(network.home, 'late.csv');
  const row = (serial, day) => `IN-000090${serial},${day},EC,India,1${serial}.00,4321.00,1,710231,${day}`;
  const headings =
      'Certificate number,Date of issue,Destination,Origin,Carats,Value (USD),Parcels,HS code,Date shipped';
  writeFileSync(file, [headings, row(1, '2007-03-01'), row(2, '2007-03-05')].join('\n'));
  await open('import');
  await browser.chooseFile('#register', file);
  await browser.type('[name=late_cause]', 'waited for the payment of USD 4321');
  await browser.press('Sign 2 certificates');
  assert.match(await see('The reason seems to contain a price'), /Nothing was recorded/);
  await browser.type('[name=late_cause]', 'waited for the payment');
  await browser.press('Sign 2 certificates');
  assert.doesNotMatch(await see('Signed 2 certificates.'), /not completed|not recorded/);
});

test('an importer confirms in a batch, and records and confirms from a register', async () => {
  await signIn('IN', 'IN');
  await open('several/receipt.confirm');
  await browser.type(`input[name="${number}"]`, '330.77');
  await browser.press('All seals are intact');
  await browser.press('Continue');
  assert.match(await see('Check receipts before you sign'), /Total of included shipments\s+330\.77[^]*20,524\.27/);
  await sign();
  await open(`certificate/${number}`);
  assert.match(await see('Signatures verified'), /US\$20,524\.27[^]*US\$20,524\.27/);
  await open('import');
  await browser.chooseFile('#register', join(network.home, 'imports.csv'));
  await see('27,123.45');
  await sign();
  await open('certificate/AO-0000123-IN');
  assert.match(await see('AO-0000123-IN'), /US\$27,123\.45[^]*US\$27,123\.45/);
});

test('a third government and an observer see who knows the price, and never a zero', async () => {
  await signIn('BW', 'WDC', 'observer');
  await open(`certificate/${number}`);
  assert.match(await see('Signatures verified'), new RegExp(hidden));
  await signIn('BW', 'AE');
  await open(`certificate/${number}`);
  assert.doesNotMatch(await see(hidden), /20,524|\b0\.00/);
  await open('certificate/AO-0000123-IN');
  await browser.see('Confidential: known to India');
  const invalid = (body) => body.toString().replace('"role":"declared"', '"role":"declared","invalid_for":"IN"');
  proxy.change = (path, body) => path.startsWith('/v1/certificates_values') ? invalid(body) : undefined;
  await open(`certificate/${number}`);
  assert.match(
      await see('The value cannot be read because of an encryption error'),
      /You can hold the goods and ask for a correction/);
  proxy.change = () => undefined;
  await open('table/parcels');
  assert.doesNotMatch(await see('no total in US dollars'), /20,524|27,123|\b0\.00/);
  await browser.press('Download CSV');
  assert.match(readFileSync(await browser.downloaded('parcels.csv'), 'utf8'), /330\.77,,/);
});

test('the local console encrypts a price itself, so the page needs no warning', async () => {
  const localConsole = await LocalConsole.start();
  try {
    await localConsole.enter(browser);
    const key = await browser.run(
        `return [...document.querySelector('#desk-key').options].find((one) => one.text.includes('EC-AUTHORITY')).value`);
    await browser.choose('desk-key', key);
    await browser.visit(`${localConsole.origin}/import/AO-0000124`);
    await fillRecord(browser, {carats: '10', usd: '950.50', exporter_name: undefined});
    assert.match(await preview(), /US\$950\.50/);
    await sign();
    await network.catchUp();
    const {record} = await (await fetch(`http://${network.nodes.BW}/v1/record/certificate/AO-0000124-EC`)).json();
    assert.equal(Number(record.usd ?? 0), 0);
    assert.ok(record.declared_value);
    await browser.visit(`${localConsole.origin}/certificate/AO-0000124-EC`);
    await see('US$950.50');
  } finally {
    await localConsole.end();
  }
});

test('findings and a dissent stay in the browser until the report is published', async () => {
  const id = 'RV-GH-2007';
  const digest = 'ab'.repeat(32);
  const openReview = async (code) => {
    await signIn('BW', code, 'root');
    await open(`record/review/${id}`);
  };
  const act = async (code, event) => {
    await openReview(code);
    await browser.act(event);
  };
  office.send('GH', {action: 'review.invite', id, round: 1, from_date: '2007-03-05', to_date: '2007-03-05'});
  office.send('EC', {action: 'review.team', id, leader: 'BW', governments: ['IN'], observers: ['WDC', 'PAC']});
  await act('BW', 'review.report');
  await fill({digest, 'findings[0].section': 'IV', 'findings[0].text': 'Mines keep no records'});
  await browser.choose('findings[0].grade', 'partly');
  assert.match(await preview(), /Mines keep no records/);
  await sign();
  const findings = await browser.downloaded(`${id}.findings.json`);

  await openReview('IN');
  await browser.chooseFile('#findings', findings);
  assert.match(
      await see('This file matches the findings that were signed'), /Findings are confidential until publication/);
  await browser.act('review.sign');
  await fill({digest, dissent: 'The grade is too mild'});
  await preview();
  await sign();
  assert.ok(!requests.some((body) => /Mines keep|too mild/.test(body)));
  const {record} = await (await fetch(`http://${network.nodes.BW}/v1/record/review/${id}`)).json();
  const dissent = readFileSync(await browser.downloaded(`${id}.dissent.json`));
  assert.equal(record.signatures[0].dissent_digest, createHash('sha256').update(dissent).digest('hex'));

  for (const observer of ['WDC', 'PAC'])
    office.send(observer, {action: 'review.sign', id, digest, findings_digest: record.findings_digest});
  office.kimberlite('clock', 'advance', '2007-08-01T08:00:00Z');
  await act('BW', 'review.publish');
  await browser.chooseFile('#published-findings', findings);
  await see('Mines keep no records');
  await browser.choose('publish-report', 'unchanged');
  await preview();
  await sign();
  await until('the review is published', async () => !(await browser.text()).includes('until publication'));
  await browser.see('Mines keep no records');
});

test('a thin total is held back, and is proven if the officer overrules that', async () => {
  await open('events/stats.trade/2007Q1');
  await see('The figures are filled in from the ledger');
  await browser.press('Continue');
  assert.doesNotMatch(await see('Withheld: the figure is left out here'), /20,524/);
  await browser.press('Publish withheld totals');
  await browser.click('.review .disclose input');
  await see('may be able to work out the price');
  await browser.press('Include withheld totals');
  await see('20,524.27');
  await sign();

  await signIn('BW', 'IN', 'root');
  await open('events/stats.trade/2007Q1');
  await browser.press('Enter the figures manually');
  await fill({'exports.certificates': '1', 'exports.weight_centicarats': '10', 'exports.value_cents': '900'});
  await fill({'imports.certificates': '2', 'imports.weight_centicarats': '630.77'});
  await see('Figures that you type are marked');
  await preview();
  await sign();
  await open('table/totals?quarter=2007Q1');
  const totals = await see(
      'Proven: this figure has been checked automatically and equals the sum of the values recorded for the certificates');
  const rows = [
    /Botswana\s+export[\s\d.]*20,524\.27\s+Proven/, /India\s+export[\s\d.]*900\.00\s+Reported/,
    /India\s+import[\s\d.]*withheld\s+Withheld/
  ];
  for (const row of rows) assert.match(totals, row);
});

test('an unchecked value is counted, and a restated weight stands apart from the proven dollars', async () => {
  for (const [id, importer] of [['BW-0000101', 'IN'], ['BW-0000102', 'AO']]) {
    office.issue(id, importer, importer === 'AO' ? {importer_trader: undefined} : {});
    office.send('BW', {action: 'cert.ship', number: id, seals: ['S1']});
  }
  office.kimberlite('clock', 'advance', '2007-11-05T08:00:00Z');
  office.kimberlite('stats', 'publish', '2007Q3', '--as', 'BW', '--disclose');
  assert.match(office.kimberlite('list', 'proven-totals'), /BW-export-2007Q3: exact sum, 1 value unchecked/);
  const [total, proof] = ['proven-total/BW-export-2007Q3', join(network.home, 'total.kimberlite-proof')];
  for (const command of [['query', 'proven_totals'], ['prove', total, '--out', proof]])
    assert.match(office.kimberlite(...command), /BW-export-2007Q3: exact sum, 1 value unchecked/);
  assert.match(office.kimberlite('query', 'proven_totals', '--read-as', 'PAC'), /2007Q3: exact sum, 1 value unchecked/);
  const caveat = /does not check whether a second government could open every value.*kimberlite show proven-total/;
  assert.match(office.kimberlite('verify', proof), caveat);
  assert.match(JSON.parse(office.kimberlite('--json', 'verify', proof)).caveat, caveat);
  assert.match(office.kimberlite('query', 'dollars'), /count in the quarter in which they were entered/);
  assert.match(office.kimberlite('audit'), /proven totals .* with 1 value that no second government could open/);
  office.kimberlite('hold', 'BW-0000101', '--cause', 'wrong weight');
  office.kimberlite(
      'correct', 'BW-0000101', '--carats', '1400', '--usd', '80000', '--hs', '710231:1400:80000', '--cause', 'a slip');
  for (const party of ['BW', 'IN']) office.kimberlite('correct', 'sign', 'BW-0000101-C1', '--as', party, '--yes');

  await signIn('BW', 'BW', 'root');
  await open(`record/${total}`);
  assert.match(await see('Exact sum · 1 value unchecked'), /Sum checked on/);
  await open('table/dollars');
  await see('count in the quarter in which they were entered');
  await open('table/totals?participant=IN&flow=import&sums=year');
  await see('No sum: some of the rows have no such figure');
  await open('table/reported?participant=BW&period=2007Q3');
  const reported = await see('one wrong value can cancel any amount');
  assert.match(reported, /export certs\s+2\s+2\s/);
  assert.match(reported, /export carats\s+3,000\.00\s+2,900\.00\s+1\s+yes/);
  assert.match(reported, /export usd\s+176,000\.00\s+168,000\.00\s+1\s+Exact sum · 1 value unchecked[\s1]+yes/);
  await open('events/stats.trade/2007Q3');
  await browser.press('Continue');
  await see('restated from 3000.00 to 2900.00 carats');
  await sign();

  await open('table/totals?participant=BW&flow=export');
  assert.match(await see('With adjustments: late entries'), /2,900\.00\s+176,000\.00\s+with adjustments/);
  assert.match(office.kimberlite('query', 'totals'), /adjusted 176,000\.00/);

  office.kimberlite('clock', 'advance', '2008-06-01T08:00:00Z');
  await open('figures?list=published&year=2007');
  assert.match(
      await see('The latest reports state'),
      /US\$196,524\.27 · exact sum · 1 value unchecked\s+The latest reports state/);
  assert.match(
      office.kimberlite('show', total, '--read-as', 'BW/BW-TRADER-01'), /can include values that no second government/);

  office.kimberlite('stats', 'publish', '2008Q1', '--as', 'BW', '--disclose');
  office.kimberlite('clock', 'advance', '2008-12-15T08:00:00Z');
  await open('figures?list=published&year=2008');
  assert.match(await see('With adjustments: late entries'), /All participants.*8,000\.00 · with adjustments/s);
});

test(
    'the local console completes events itself, and still shows a trader and an officer all their concerns',
    async () => {
      const reported = 'IN-0000900';
      office.issue(reported, 'BW');
      office.send('IN', {action: 'cert.ship', number: reported});
      office.send('EC', {action: 'cert.second_paper', number: reported, found: 'Presented in Antwerp'});
      const concerns = () => browser.run(
          `return [...document.querySelectorAll('.review [data-concern]')].map((one) => one.dataset.concern)`);
      const localConsole = await LocalConsole.start();
      try {
        await localConsole.enter(browser);
        await selectKey(browser, 'BW · BW-TRADER-01');
        await browser.find('#incoming');
        await browser.visit(`${localConsole.origin}/my/${reported}?form=discrepancy`);
        await browser.choose('arrived', 'yes');
        await fill({carats: '1500', parcels: '2', description: 'These are industrial stones'});
        await browser.choose('seals', 'yes');
        await preview();
        assert.deepEqual(await concerns(), ['duplicate_reported']);
        await browser.click('.despite-stop input');
        await sign();

        await selectKey(browser, 'BW · BW-AUTHORITY');
        await browser.visit(`${localConsole.origin}/certificate/${reported}`);
        await browser.act('receipt.confirm');
        await fill({weight_centicarats: '1500', parcels: '2'});
        await preview();
        assert.deepEqual(await concerns(), ['duplicate_reported', 'trader_message']);
      } finally {
        await localConsole.end();
      }
    });

test('a report for a quarter that has ended, but still accepts late entries, shows until when', async () => {
  office.kimberlite('clock', 'advance', '2009-01-03T08:00:00Z');
  await signIn('BW', 'BW', 'root');
  await open('events/stats.trade/2008Q4');
  await browser.press('Continue');
  await browser.find('.error-summary');
  assert.match(await browser.text(), /including any time for late entries[^]*accepts late entries until 2009-01-31/);
});
