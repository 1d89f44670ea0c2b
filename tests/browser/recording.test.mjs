// Tests trade with participants that are not connected: the border check, recording and confirming a printed
// certificate, duplicates, re-exports with their origins, steps on the other side's behalf, and a contest. The network
// replays time, so that a motion can connect Angola.
import assert from 'node:assert/strict';
import {generateKeyPairSync} from 'node:crypto';
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {fillCertificate} from './support/certificate_form.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {LocalConsole, selectKey} from './support/local_console.mjs';
import {startNetwork} from './support/network.mjs';
import * as office from './support/office.mjs';
import {codeFromLog, printPages} from './support/printing.mjs';
import {signedBy} from './support/qr_code.mjs';
import {fillRecord} from './support/record_form.mjs';
import {countsIn} from './support/register_review.mjs';
import {assertEqualVerdicts} from './support/register_table.mjs';

const number = 'AO-0000123';
const [ours, theirs] = [`${number}-IN`, `${number}-AE`];
const manyOrigins = 'AO AU BR CA CD CF CG CM GN GY LR LS ML NA RU SL TG TZ VE ZA'.split(' ');
let browser;

const unconnected = (code, name) =>
    `\n[[participants]]\ncode = "${code}"\nname = "${name}"\nrole = "producer"\nconnected = false\n`;

const network = await startNetwork({
  validators: ['IN'],
  change: (template) => template.replace('clock = "wall"', 'clock = "replay"\ngenesis_time = 2007-03-05T08:00:00Z') +
      unconnected('AO', 'Angola') + unconnected('NA', 'Namibia')
});

before(async () => {
  browser = await Browser.open();
});
after(() => browser?.close());

const open = (path) => browser.visit(`http://${network.nodes.IN}/${path}`);
const signIn = (code, key = `body-${code}-AUTHORITY`) => browser.signIn(network.nodes.IN, office.keyFile(code, key));
const certificate = async (id) => (await office.rowsAt(network.nodes.IN, `certificates?number=${id}`))[0];
const valueOf = (name) => browser.run('return document.querySelector(`[name="${arguments[0]}"]`).value', name);
const goods = (carats) => ({carats, usd: '9000.00', parcels: 1, hs: [{hs: '710231', carats, usd: '9000.00'}]});

async function textOf(selector) {
  await browser.find(selector);
  return browser.run('return document.querySelector(arguments[0]).innerText', selector);
}
async function fill(fields) {
  for (const [name, value] of Object.entries(fields)) await browser.type(`main [name="${name}"]`, value);
}
async function preview() {
  await browser.press('Continue');
  return textOf('.review');
}
const sign = () => browser.click('.review button.primary');
/// Returns the suggestions of a field, each as "value label".
async function suggestions(name) {
  await browser.click(`[name=${name}]`);
  await browser.find(`[name=${name}][list]`);
  return browser.run(
      'return [...document.querySelector(arguments[0]).list.options].map((one) => `${one.value} ${one.text}`)',
      `[name=${name}]`);
}

test('the public check is neutral about an unconnected exporter', async () => {
  await open(`#${number}`);
  assert.match(await textOf('.verdict.grey'), /NOT ON THIS LEDGER[^]*Angola/);
  assert.doesNotMatch(await browser.text(), /Record printed certificate/);
  await open('');
  assert.match(await textOf('#totals'), /Not using this ledger: 2/);
  await browser.click('#totals a[href="/participants"]');
  await browser.press('Angola');
  await browser.see('This participant does not use this ledger.');
});

test('an importing officer goes from the check to the record, and on to the receipt', async () => {
  await signIn('IN');
  await open('#ao 0000123');
  await browser.press('Record printed certificate');
  await browser.find('form.recording');
  assert.equal(await valueOf('number'), number);
  const shown = await browser.run(`return [...document.querySelectorAll('main :is(input,select,textarea)')]
    .filter((one) => one.checkVisibility()).map((one) => one.name)`);
  assert.ok(shown.length <= 10, `the form has at most 10 fields: ${shown}`);
  assert.deepEqual(
      shown.slice(0, 6), ['number', 'issue_day', 'expiry_day', 'exporter_name', 'importer_trader', 'origins']);
  await browser.click('form.recording summary');
  assert.deepEqual(
      await suggestions('exporter'), ['AO Angola: does not use this ledger', 'NA Namibia: does not use this ledger']);
  await fillRecord(browser, {origins: 'Angola, NA'});
  await fill({number: 'AO 00123'});
  assert.match(await preview(), /Record printed certificate\s+New status\s+Arrived/);
  await browser.see(number);
  await sign();
  await browser.find('[name=receipt_day]');
  await fill({weight_centicarats: '300', parcels: '1'});
  assert.match(await preview(), /Confirm receipt\s+New status\s+Received and confirmed/);
  await sign();
  await browser.see('Receipt confirmed by the authority');
  await browser.see('Signatures verified');
  assert.match(await textOf('#vouching'), /Only the importing country has confirmed this certificate/);
  assert.match(await textOf('.log li:last-child'), /recorded this step on behalf of another participant \(Angola\)/);
  assert.match(await browser.text(), /Example Mining Lda[^]*mixed: Angola, Namibia/);
  assert.doesNotMatch(await browser.text(), /undefined/i);
});

test('the printed number finds the record, of which only the receipt can be printed', async () => {
  await open(`certificate/${number}`);
  await browser.see(ours);
  await browser.press('Print import receipt');
  assert.equal(await textOf('.sheet .number-large'), number);
  await open(`paper/${ours}`);
  await browser.see('This certificate cannot be printed');
  assert.equal(await browser.run('return document.querySelector(".sheet")'), null);
  await browser.enter('[role=search] input', 'ao 0000123 in');
  await browser.see(`Number on the printed certificate\n${number}`);
});

test('a second record of the number is held, and its receipt needs a cause', async () => {
  await signIn('AE');
  await open(`import/${number}`);
  await browser.see('The exporter’s name cannot be saved');
  await fillRecord(browser, {origins: 'Angola, NA', exporter_name: undefined});
  assert.match(await preview(), new RegExp(`already been presented: ${ours}[^]*New status\\s+Held`));
  await sign();
  await browser.find('.problem [data-concern=presented_twice]');
  assert.deepEqual(
      await browser.run('return [...document.querySelectorAll(".problem #records a")].map((one) => one.pathname)'),
      [ours, theirs].map((id) => `/certificate/${id}`));
  await browser.act('receipt.confirm');
  await fill({weight_centicarats: '300', parcels: '1'});
  await browser.press('Continue');
  await browser.find('[name=cause][aria-invalid]');
  await fill({cause: 'Angola says that ours is genuine'});
  assert.match(await preview(), /Received and confirmed/);
  await open(`certificate/${number}`);
  assert.match(await textOf('.verdict.red'), /PRESENTED TWICE/);
  assert.match(await textOf('#records'), new RegExp(`${ours}[^]*${theirs}`));
  await browser.press(theirs);
  await browser.press('Correct a mistake');
  await browser.choose('kind', 'details');
  await browser.press('Continue');
  await fill({'hs_lines[0].weight_centicarats': '301', cause: 'misread'});
  assert.match(await preview(), /Weight\s+300\.00 ct\s+301\.00 ct/);
  await open(`correct?record=certificate/${theirs}&kind=cancel`);
  await fill({cause: 'a typing error'});
  await preview();
  await sign();
  await browser.see('In effect');
  assert.equal((await certificate(theirs)).state, 'voided');
});

test('a register records and confirms, but never confirms goods on hold', async () => {
  office.send('BW', {action: 'cert.record', number: 'NA-0000002', issue_date: '2007-03-01', ...goods('50.00')});
  const file = join(network.home, 'imports.csv');
  writeFileSync(file, [
    'Certificate number,Exporter,Date of issue,Date of receipt,Country of origin,Carats,Value in US dollars,Parcels,HS code',
    'NA-0000001,Namibia,2007-03-01,2007-03-05,NA,100.00,9000.00,1,710231',
    'NA-0000002,Namibia,2007-03-01,2007-03-05,NA,50.00,4500.00,1,710231'
  ].join('\n'));
  await signIn('IN');
  await browser.press('Import spreadsheet');
  await browser.chooseFile('#register', file);
  await browser.see('When you sign, both the paper certificate and the receipt of the goods will be recorded.');
  await browser.see(
      'NA-0000002, line 3: When you sign, the paper certificate will be recorded, but the receipt will not');
  await browser.press('Sign 2 certificates');
  await browser.see('The certificate is recorded, but the goods are being held.');
  assert.equal((await certificate('NA-0000001-IN')).state, 'confirmed');
  assert.equal((await certificate('NA-0000002-IN')).state, 'held');
  await open('import');
  await browser.chooseFile('#register', file);
  assert.equal((await countsIn(browser)).unchanged, '1');
  assert.doesNotMatch(await browser.text(), /Sign \d/);
});

test('a register neither repeats a voided record nor confirms a record that it contradicts', async () => {
  const printed = {action: 'cert.record', issue_date: '2007-03-01', ...goods('50.00')};
  office.send('IN', {...printed, number: 'NA-0000003', origins: ['NA']});
  office.send('IN', {action: 'cert.void_record', number: 'NA-0000003-IN', cause: 'wrong number'});
  office.send('IN', {...printed, number: 'NA-0000004', origins: ['AO']});
  const file = join(network.home, 'later-imports.csv');
  writeFileSync(file, [
    'Certificate number,Exporter,Date of issue,Date of receipt,Country of origin,Carats,Value in US dollars,Parcels,HS code',
    ...['NA-0000003', 'NA-0000004'].map(
        (one) => `${one},Namibia,2007-03-01,2007-03-05,NA,50.00,${printed.usd},1,710231`)
  ].join('\n'));
  await open('import');
  await browser.chooseFile('#register', file);
  await browser.see('A certificate with the same details (NA-0000003-IN) was recorded earlier and then voided.');
  assert.match(await textOf('.changed-rows'), /NA-0000004-IN\s+Country of origin\s+Namibia\s+Angola/);
  assert.doesNotMatch(await browser.text(), /Sign \d/);

  const corrected = join(network.home, 'true-import.csv');
  writeFileSync(corrected, readFileSync(file, 'utf8').split('\n').slice(0, 2).join('\n').replace('50.00', '60.00'));
  await open('import');
  await browser.chooseFile('#register', corrected);
  await browser.press('Sign 1 receipt');
  await browser.see('The import of 1 shipment is confirmed.');
  assert.equal((await certificate('NA-0000003-IN2')).received_centicarats, 6000);
});

test('a re-export shows the origins of its sources, the importer’s ban, and the shares', async () => {
  await signIn('EC', 'root');
  await open('events/ban.impose/AO');
  await fill({instrument: 'Regulation 7', hs_codes: '7102.31'});
  await browser.click('[name=covers_exports]');
  assert.match(await preview(), /7102\.31 non-industrial\s+Also ban all diamonds exported from this country.*\s+yes/);
  await sign();
  await browser.see('Signed and recorded');
  await signIn('IN');
  await open('new');
  await fillCertificate(browser, {
    importer: 'EC',
    basis: 'reexport',
    sources: 'named',
    carats: '100',
    usd: '9000',
    parcels: '1',
    exporter_trader: 'IN-TRADER-01'
  });
  for (const [at, [source, carats]] of [[number, '75'], ['OPEN-IN-01', '25']].entries()) {
    await browser.click('#add-source');
    await fill({[`sources[${at}].number`]: source, [`sources[${at}].weight_centicarats`]: carats});
  }
  await browser.see('the origin as “mixed: Angola, Namibia, unknown origin”');
  assert.match(await textOf('#source-origins'), /bans these goods.*Angola\. Legal basis: Regulation 7/);
  await fill({importer: 'Namibia', importer_trader: 'Gems24'});
  await browser.press('Continue');
  await browser.find('[name=importer_trader][aria-invalid]');
  await browser.see('It may be a company’s name');
  await fill({importer_trader: 'na-trader-7'});
  assert.match(await preview(), new RegExp(`${ours}[^]*NA-TRADER-7[^]*Angola\\s+Namibia`));
  await browser.see('NA-TRADER-7 is not registered');
  await sign();
  assert.match(
      await textOf('#origins'),
      /Angola, Namibia\s+75\.00\s+75\.00%\s+unknown origin\s+25\.00[^]*calculated by weight/i);
  await browser.see('Signatures verified');
  await browser.press('View chain of custody');
  assert.match(await textOf('[data-kind=voucher]'), /Recorded by importer only\s+75\.00[^]*opening stock\s+25\.00/);
});

test('the exporter records what an unconnected importer did', async () => {
  office.send('IN', {action: 'cert.ship', number: 'IN-0000001', seals: ['S-1']});
  await open('today?list=other');
  await browser.see('Import confirmations to request');
  await browser.press('IN-0000001');
  await browser.press('Record that the importing country held the goods');
  await fill({cause: 'a broken seal'});
  assert.match(await preview(), /Record that the importing country held the goods\s+New status\s+Held/);
  await sign();
  await browser.see('recorded this step on behalf of another participant (Namibia)');
  await browser.press('Record the import confirmation');
  await browser.find('[name=receipt_day]');
  await browser.choose('receipt_day', '2007-03-05');
  await fill({weight_centicarats: '100', parcels: '1'});
  await preview();
  await sign();
  await browser.see(
      'The exporting country recorded the arrival, based on an import confirmation received on paper. ' +
      'The importing country has not confirmed the arrival on this ledger.');
  await open('paper/IN-0000001?receipt');
  await browser.see('This receipt cannot be printed');
});

test('a certificate with twenty origins and an unknown part is printed on numbered pages', async () => {
  const source = 'NA-0000020';
  const record = {number: source, issue_date: '2007-03-01', origins: manyOrigins, unknown_origin: true};
  office.send('IN', {action: 'cert.record', ...record, ...goods('80.00')});
  office.send('IN', {action: 'receipt.confirm', number: source});
  const sources = [{number: source, carats: '80.00'}];
  office.send(
      'IN',
      {action: 'cert.issue', number: 'IN-0000002', importer: 'BW', basis: 'reexport', sources, ...goods('80.00')});
  await certificate('IN-0000002');
  await open('paper/IN-0000002');
  const origins = (await textOf('.sheet [data-detail=origin]')).split(', ');
  assert.deepEqual([origins.length, origins[0], origins[20]], [21, 'Mixed: Angola', 'unknown origin']);
  await browser.run('localStorage.setItem("kimberlite-language", "ru")');
  await browser.reload();
  assert.match(await textOf('.sheet [data-box="7"]'), /Angola[^]*Ангола/);
  await browser.run('localStorage.removeItem("kimberlite-language")');
  const {pages} = await printPages(browser);
  pages.forEach((page, at) => assert.ok(page.includes(`Page ${at + 1}/${pages.length}`), page));
  assert.match(pages[0], /unknown\s+origin/);
});

test('the neutral verdict does not hide a forged QR code', async () => {
  const code = await codeFromLog(network.nodes.IN, 'IN-0000002');
  const renumber = (payload) => {
    payload.write('AO-0000999', payload.indexOf('IN-0000002'));
    return payload;
  };
  await open(`#AO-0000999.${signedBy(generateKeyPairSync('ed25519').privateKey, code.split('.').pop(), renumber)}`);
  assert.match(await textOf('.verdict.red'), /FORGED[^]*was never recorded/);
});

test('production is traced back to the licence', async () => {
  const mined = {number: 'BW-0000001', importer: 'IN', basis: 'production', origin: 'BW', zone: 'BW-ORAPA'};
  for (const event
           of [{
             action: 'licence.grant',
             id: 'BW-L-1',
             kind: 'mine',
             holder: 'MINE-1',
             area: 'BW-ORAPA',
             until_date: '2007-12-31'
           },
               {action: 'production.note', id: 'BW-P-1', licence: 'BW-L-1', carats: '90.00', mined_date: '2007-03-01'},
               {action: 'cert.issue', ...mined, ...goods('60.00')},
               {action: 'export.note', number: mined.number, sources: [{note: 'BW-P-1', carats: '60.00'}]},
  ])
    office.send('BW', event);
  await certificate(mined.number);
  await open(`certificate/${mined.number}`);
  assert.match(await textOf('#traced'), /Traced to a mine: 100\.00%/);
  await browser.press('View chain of custody');
  assert.match(
      await textOf('[data-id="production/BW-P-1"]'), /BW-P-1\s+60\.00 ct[^]*Mine licence BW-L-1\s+Holder: MINE-1/);
  assert.match(await textOf('#shares'), /BW-ORAPA\s+60\.00\s+100\.00%/);
});

test('totals of an unconnected participant are partial, and roles need a connected one', async () => {
  await open('figures?participant=AO');
  await browser.see('Exported: 300 carats (partial)');
  await browser.see('No import figures reported');
  await signIn('EC', 'root');
  await open('events/indication.raise');
  assert.deepEqual((await suggestions('about')).map((one) => one.slice(0, 2)), ['AE', 'BW', 'EC', 'GH', 'IN']);
});

test('a participant proposes to list one that is not connected', async () => {
  await open('scheme');
  await browser.press('Propose a motion');
  await browser.click('[data-proposal="participant.add_unconnected"]');
  const entry = (name) => `participants[0].${name}`;
  await fill({
    [entry('code')]: 'ZA',
    [entry('name')]: 'South Africa',
    [entry('member_states')]: '1',
    [entry('prefix')]: 'eu',
    decision: 'D-2'
  });
  await browser.choose(entry('role'), 'both');
  await browser.press('Continue');
  await fill({id: 'MO-2'});
  assert.match(
      await preview(), /ZA · South Africa · Number of states represented: 1 · Producer and trading centre · EU/);
});

test('an exporter that has connected contests a record, and later attests it', async () => {
  office.send('BW', {action: 'cert.record', number: 'AO-0000124', issue_date: '2007-03-01', ...goods('5.00')});
  const offer = join(network.home, 'AO.offer');
  office.kimberlite(
      'offer', 'AO', '--name', 'Angola', '--role', 'producer', '--lot', 'OPEN-AO:AO:50.00', '--out', offer);
  office.kimberlite(
      'participant', 'admit', 'AO', '--offer', offer, '--decision', 'D-1', '--propose', 'MO-1', '--as', 'BW');
  for (const code of ['BW', 'EC', 'IN']) office.kimberlite('motion', 'support', 'MO-1', '--as', code);
  office.kimberlite('clock', 'advance', '2007-03-20T08:00:00Z');
  office.kimberlite('motion', 'close', 'MO-1', '--result', 'adopted', '--as', 'EC');
  office.kimberlite('motion', 'carry-out', 'MO-1', '--as', 'EC');
  office.send('AO', {action: 'cert.contest', number: ours, cause: 'We issued 30 carats'});
  await certificate(ours);

  await signIn('IN');
  await browser.press('Other tasks');
  await browser.see('We issued 30 carats');
  await open(`#${number}`);
  assert.match(await textOf('.verdict.red'), /CONTESTED/);
  await open(`certificate/${ours}`);
  await browser.press('Respond to the exporting country’s objection');
  await fill({text: 'The original states 300'});
  await preview();
  await sign();
  await browser.see(', the importing authority responded:');
  await browser.see('Signatures verified');
  await open('new');
  await browser.find('[name=basis]');
  await browser.choose('basis', 'reexport');
  await browser.choose('source_method', 'named');
  await fill({stock_filter: ours});
  assert.match(await textOf('#stock-picker tbody'), /AO-0000123-IN[^]*Blocked from re-export/);

  await signIn('AO');
  await open('today?list=other');
  assert.match(await textOf('main table'), /AO-0000124-BW\s+Botswana\s+Certificates to confirm as genuine/);
  await open(`certificate/${ours}`);
  await browser.press('Confirm as genuine');
  await preview();
  await sign();
  await browser.see('Confirmed as genuine by the exporting country');
  assert.doesNotMatch(await browser.text(), /Only the importing country has confirmed/);
});

test('the register of an exporter that has connected attests records, and issues none of them again', async (t) => {
  for (const one of ['AO-0000125', 'AO-0000126'])
    office.send(
        'IN', {action: 'cert.record', number: one, issue_date: '2007-03-01', origins: ['AO'], ...goods('6.00')});
  await certificate('AO-0000126-IN');
  const file = join(network.home, 'exports.csv');
  writeFileSync(file, [
    'KPC No.,Date of issue,Destination,Origin,Carats,Value (USD),Parcels,HS code',
    'AO-0000125,2007-03-01,India,Angola,6.00,9000.00,1,7102.31',
    'AO-0000126,2007-03-01,India,Angola,60.00,9000.00,1,7102.31'
  ].join('\n'));
  // Angola has no node, and another government's node does not read its register.
  const local = await LocalConsole.start();
  t.after(() => local.end());
  await local.enter(browser);
  await selectKey(browser, 'AO · AO-AUTHORITY');
  await browser.see('Import spreadsheet');
  await browser.visit(`${local.origin}/import`);
  await browser.chooseFile('#register', file);
  assert.match(await textOf('.paper-history'), /match\s+1 [^]*conflict\s+1 [^]*AO-0000124-BW/);
  assert.match(await browser.text(), /nothing out of your opening stock[^]*AO-0000125\s+1 Mar 2007\s+6\.00\s+OPEN-AO/);
  assert.match(await textOf('.changed-rows'), /60\.00\s+6\.00/);
  assert.match(await textOf('.signed-rows [data-action="cert.attest"]'), /AO-0000125-IN[^]*6\.00/);
  await browser.press('Sign 1 certificate');
  await browser.find('a[href="/certificate/AO-0000125-IN"]');
  assert.equal((await certificate('AO-0000125-IN')).vouched_by, 'exporter');
  assert.deepEqual(await office.rowsAt(network.nodes.IN, 'certificates?exporter=AO&state=issued'), []);

  await browser.visit(`${local.origin}/import`);
  await browser.chooseFile('#register', file);
  await browser.find('.paper-history');
  assert.doesNotMatch(await browser.text(), /Sign \d/);
  await browser.press('Show all that partners recorded');
  await browser.see('confirm as genuine, or contest');
});

test('carats that a correction adds after the exporter has connected cannot be re-exported', async () => {
  office.send('IN', {action: 'correct.certificate', number: ours, carats: '400.00', cause: 'misread'});
  await signIn('IN');
  await open('stock?list=lots');
  await browser.see('100.00 ct cannot be re-exported until the exporting country confirms');
  assert.match(await browser.text(), /Blocked from re-export/);
  await open(`new?source=${ours}`);
  await browser.see('225.00 ct in stock');
});

test('a record is found with any number of leading zeros', async () => {
  await open('certificate/AO-00000123-IN');
  await browser.waitFor('the record opens', `return location.pathname === '/certificate/${ours}'`);
  for (const typed of ['AO-123', 'AO-00000123']) {
    await open('today');
    await open(`#${typed}`);
    assert.doesNotMatch(await textOf('.verdict'), /NOT ON THIS LEDGER|NEVER ISSUED/);
  }
  await open('today');
  await open('#AO-4911');
  assert.match(await textOf('.verdict'), /NOT ON THIS LEDGER/);
});

test('a short number works in commands, and the office measures goods that are already on hold', async () => {
  const [typed, id] = ['NA-038001', 'NA-0038001-IN'];
  const run = (command) => office.kimberlite(...command.split(' '));
  run(`record ${typed} --as IN --origin NA --carats 9 --usd 900 --parcels 1 --hs 710231:9:900 ` +
      '--issue-date 2007-03-01 --expiry-date 2007-06-01 --importer-trader IN-TRADER-01');
  run('hold NA-00038001 --cause Valuation');
  run(`acknowledge ${typed} --carats 9`);
  assert.doesNotMatch(run(`show ${typed}`), /did not confirm intact seals/);
  run(`acknowledge ${typed} --carats 9 --seals-broken`);
  assert.match(run(`show ${typed}`), /did not confirm intact seals/);
  await open(`several/receipt.confirm?numbers=${id}`);
  await fill({[id]: '8.50', [`parcels-${id}`]: '1'});
  await browser.choose(`seals-${id}`, 'no');
  await browser.press('Continue');
  await browser.press('Record what you measured');
  await browser.find('form.event');
  await browser.press('Continue');
  await browser.click('.step:last-child .review button.primary');
  await browser.find('#notice');
  assert.match(run(`show ${typed}`), /measured: 8.50 ct, parcels: 1, seals: broken/);
});

test('the console and the command line give every row of a register the same verdict', async () => {
  await signIn('IN');
  await assertEqualVerdicts(browser, network.nodes.IN, office.rowsAt);
});

test('no refusal advises the officer to change what the certificate states', async () => {
  await open('events/cert.record');
  const valid = {number: 'NA-0000700', issue_day: '2007-03-01', expiry_day: '2007-04-01', parcels: '1'};
  const refused = [
    ['number', 'NA/2007/12'], ['number', 'QQ-0000700'], ['number', 'IN-0000700'], ['number', 'BW-0000700'],
    ['issue_day', '2007-03-30'], ['expiry_day', '2007-02-01'], ['expiry_day', '2027-04-01'], ['parcels', '99999999']
  ];
  for (const [name, value] of refused) {
    await fillRecord(browser, {...valid, [name]: value});
    await browser.press('Continue');
    assert.match(await textOf('.error-summary'), /Check your typing. If it matches the certificate, do not change it/);
    await browser.find(`[name=${name}][aria-invalid]`);
  }
  await fillRecord(browser, {...valid, expiry_day: '2007-03-15'});
  await browser.press('Continue');
  await browser.see('keep the dates and give the reason');
  await fill({late_cause: 'delayed in transit'});
  const review = await preview();
  await browser.press('Save draft for a colleague');
  await browser.find('#notice');
  assert.match(review, /origin will be recorded as unknown/);
  assert.match(review, /This certificate expired on/);
});

test('a draft opens in the same form, and a certificate that does not add up leads to a hold', async () => {
  await open('today?list=drafts');
  await browser.click('[id^=queue_review]');
  await browser.press('Add another HS code');
  assert.equal(await valueOf('exporter_name'), 'Example Mining Lda');
  await fillRecord(
      browser, {'hs_lines[1].code': '710221', 'hs_lines[1].weight_centicarats': '20', 'hs_lines[1].value_cents': '90'});
  await browser.click('[name=total_differs]');
  assert.match(await preview(), /records each line as printed[^]*320\.00/);
  await sign();
  await fill({cause: 'the printed total is 330 ct'});
  assert.match(await preview(), /New status\s+Held/);
});

test('a certificate with an unusual number, origin or weight has a next step', async () => {
  await open('events/cert.record/004512');
  await fillRecord(browser, {number: '004512', origins: 'Mixed', carats: '8.123'});
  await browser.press('Continue');
  assert.match(await textOf('.error-summary'), /code before the digits[^]*If it names none[^]*round it to two/);
  await browser.click('form.recording summary');
  await fillRecord(browser, {origins: 'Namibia', exporter: 'Namibia'});
  assert.match(await preview(), /NA-0004512/);
  await sign();
  await browser.find('[name=receipt_day]');
  await open('events/incident.report');
  await fill({number: 'AO-12A/26', kind: 'forged certificate'});
  await browser.press('Continue');
  await browser.see('send a copy of the certificate to the exporting authority');
});

test('a spreadsheet and a command give the same advice', async () => {
  const file = join(network.home, 'refused-imports.csv');
  writeFileSync(file, [
    'Certificate number,Exporter,Date of issue,Date of receipt,Country of origin,Carats,Value in US dollars,Parcels,HS code',
    'NA-0000701,Namibia,2007-03-30,2007-03-20,NA,100.00,9000.00,1,710231',
    'NA-0000702,Namibia,2007-03-01,2007-03-20,NA,100.00,9000.00,1,710231:50:4000;710221:40:5000'
  ].join('\n'));
  await open('import');
  await browser.chooseFile('#register', file);
  await browser.see('The ledger cannot accept these dates. Check your typing.');
  await browser.see('If the certificate itself does not add up');
  const printed = {action: 'cert.record', number: 'NA-0000701', issue_date: '2007-03-01', ...goods('5.00')};
  for (const wrong of [{issue_date: '2007-03-30'}, {number: 'ZZ-0000701', exporter: 'NA'}, {carats: '6.00'}])
    assert.throws(
        () => office.send('IN', {...printed, ...wrong}),
        ({stdout, message}) => /do not change it|its lines as printed/.test(stdout + message));
});

test('a second document keeps its number and its own exporter, even if the response is lost', async (t) => {
  const proxy = await FaultProxy.open(network.nodes.IN);
  t.after(() => proxy.stop());
  await browser.signIn(new URL(proxy.address).host, office.keyFile('IN', 'body-IN-AUTHORITY'));
  await browser.visit(`${proxy.address}/traders/IN-TRADER-01`);
  await browser.press('Add details');
  await browser.type('.step [name=name]', 'Sample Gems NV');
  await browser.press('Save details');
  await browser.find('#notice');
  await browser.visit(`${proxy.address}/import?record`);
  await fillRecord(browser, {number: 'NA 700', exporter_name: 'Second Sample Ltd', importer_trader: 'Other Gems'});
  await browser.see('This is not an enrolled company. Its name stays at your office');
  await fill({importer_trader: 'IN-TRADER-77'});
  await browser.press('Continue');
  await browser.see('IN-TRADER-77 is not in the list of enrolled companies');
  await fill({importer_trader: 'sample gems nv'});
  await browser.press('Continue');
  await browser.see('keep the number and give the reason');
  await fill({duplicate_cause: 'a second document'});
  await preview();
  proxy.intercept = (path, _, __, response) => path.startsWith('/v1/envelope') && !!response.writeHead(502).end();
  await sign();
  await browser.see('This action may already be recorded');
  const third = {number: 'NA-0000700', issue_date: '2007-03-01', duplicate_cause: 'a third', ...goods('5.00')};
  office.send('IN', {action: 'cert.record', ...third});
  proxy.intercept = () => false;
  await browser.reload();
  await browser.see('PRESENTED TWICE');
  await browser.press('NA-0000700-IN2');
  await browser.see('Second Sample Ltd');
  assert.equal((await certificate('NA-0000700-IN2')).importer_trader, 'IN-TRADER-01');
});

test('the importing company finds that shipment by its exporter’s name', async () => {
  await signIn('IN', 'trader-IN-TRADER-01');
  await browser.enter('#shipment-search input', 'second sample');
  assert.deepEqual((await textOf('#matches')).match(/NA-[\w-]+/g), ['NA-0000700-IN2']);
});
