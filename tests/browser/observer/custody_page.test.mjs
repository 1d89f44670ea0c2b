// Tests the page of a chain of custody in the browser: the diagram, the table, the verification and the download. The
// network is members-only with plaintext prices, so that officers get the evidence and observers and traders do not.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, afterEach, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {FaultProxy} from '../support/fault_proxy.mjs';
import {startNetwork} from '../support/network.mjs';
import * as office from '../support/office.mjs';

import {linkRows, randomChain} from './random_chains.mjs';

const [subject, recorded, verified] = ['IN-0000001', 'AO-0000123-IN', 'Signatures verified in this browser'];
let browser, proxy;

const goods = (carats) => ({carats, usd: '9000.00', parcels: 1, hs: [{hs: '710231', carats, usd: '9000.00'}]});

/// IN-0000001 mixes 500 ct from a mine and a digger, 200 ct recorded from paper, 200 ct of opening stock, and 100 ct
/// without a mine record. EC-0000001 re-exports 400 ct of it.
function trade() {
  const today = new Date().toISOString().slice(0, 10);
  const licence = (id, kind, holder, area) =>
      ({action: 'licence.grant', id, kind, holder, area, until_date: '2099-12-31'});
  const production = (id, licence, carats) => ({action: 'production.note', id, licence, carats, mined_date: today});
  const from = (field, draws) => Object.entries(draws).map(([name, carats]) => ({[field]: name, carats}));
  const deliver = (number, importer) => {
    office.send(number.slice(0, 2), {action: 'cert.ship', number, seals: ['S-1']});
    office.send(importer, {action: 'receipt.confirm', number});
  };
  const reexport = (number, importer, carats, draws) =>
      office.issue(number, importer, {basis: 'reexport', origin: '', sources: from('number', draws), ...goods(carats)});
  const notes = [
    licence('BW-L-1', 'mine', 'MINE-1', 'BW-ORAPA'),
    licence('BW-L-2', 'digger', 'DIGGER-7', 'BW-TULI'),
    licence('BW-L-3', 'buyer', 'BUYER-2'),
    production('BW-P-1', 'BW-L-1', '750.00'),
    production('BW-P-2', 'BW-L-2', '250.00'),
    {action: 'purchase.note', id: 'BW-B-1', licence: 'BW-L-3', sources: from('note', {'BW-P-2': '250.00'})},
  ];
  for (const event of notes) office.send('BW', event);
  office.issue('BW-0000001', 'IN', goods('1000.00'));
  const sources = from('note', {'BW-P-1': '750.00', 'BW-B-1': '250.00'});
  office.send('BW', {action: 'export.note', number: 'BW-0000001', sources});
  deliver('BW-0000001', 'IN');
  office.issue('BW-0000002', 'IN', goods('100.00'));
  deliver('BW-0000002', 'IN');
  const printed = {action: 'cert.record', number: 'AO-0000123', issue_date: today, origins: ['AO'], ...goods('200.00')};
  office.send('IN', printed);
  office.send('IN', {action: 'receipt.confirm', number: recorded});
  reexport(
      subject, 'EC', '1000.00',
      {'BW-0000001': '500.00', 'BW-0000002': '100.00', [recorded]: '200.00', 'OPEN-IN-01': '200.00'});
  deliver(subject, 'EC');
  reexport('EC-0000001', 'AE', '400.00', {[subject]: '400.00'});
  office.send('BW', {action: 'licence.revoke', id: 'BW-L-2', cause: 'digging outside the area'});
  office.send('AE', printed);
}

const signIn = (party, key) => browser.signIn(proxy.address.slice('http://'.length), office.keyFile(party, key));
const open = (number) => browser.visit(`${proxy.address}/custody/${number}`);
const all = (selector, property = 'innerText') => browser.run(
    'return [...document.querySelectorAll(arguments[0])].map((one) => one[arguments[1]])', selector, property);
async function textOf(selector) {
  await browser.find(selector);
  return (await all(selector))[0];
}
const box = (id) => textOf(`.flow-box[data-id="${id}"]`);
const saved = async (name) => readFileSync(await browser.downloaded(name), 'latin1');
const pressEnterOn = (selector) => browser.pressKeys(selector, 'Enter');

const network = await startNetwork({
  validators: ['IN'],
  change: (template) =>
      template.replace('log_readers = "public"', 'log_readers = "members"\nparameters.confidential_values = false') +
      '\n[[participants]]\ncode = "AO"\nname = "Angola"\nrole = "producer"\nconnected = false\n',
  settings: '\n[access]\nreaders = []\n'
});

before(async () => {
  [browser, proxy] = await Promise.all([Browser.open({paints: true}), FaultProxy.open(network.nodes.IN)]);
  await browser.downloadTo(network.home);
  trade();
  await signIn('IN', 'body-IN-AUTHORITY');
});
afterEach(() => Object.assign(proxy, {change: () => undefined, intercept: () => false}));
after(async () => {
  await browser?.close();
  await proxy?.stop();
});

test('the diagram leads from the licences to the re-export, and its links are as wide as their carats', async () => {
  await browser.visit(`${proxy.address}/certificate/${subject}`);
  assert.match(await textOf('#origins'), /Botswana\s+600\.00\s+60\.00%/);
  assert.match(await textOf('#traced'), /Traced to a mine: 50\.00%[^]*revoked or cancelled\./);
  await browser.press('View chain of custody');
  await browser.see(verified);
  assert.deepEqual(await all('[role=alert] .alert'), []);
  assert.match(
      await textOf('#reach'),
      /mine\s+50\.00%\s+500\.00 ct[^]*revoked or cancelled[^]*only\s+30\.00%[^]*unknown\s+20\.00%/);
  assert.deepEqual(
      await all('.flow h3'),
      ['Mine', 'Purchase', 'First export or opening stock', 'This certificate', 'Later re-export']);
  assert.match(
      await box('production/BW-P-1'), /375\.00 ct\s+Botswana · BW-ORAPA\s+Mine licence BW-L-1\s+Holder: MINE-1/);
  assert.match(await box('production/BW-P-2'), /125\.00 ct[^]*Licence revoked/);
  assert.match(await box('certificate/BW-0000002'), /Signed by exporter\s+No mine record/);
  assert.doesNotMatch(await box('certificate/BW-0000001'), /No mine record/);
  assert.match(await box(`certificate/${recorded}`), /Angola → India\s+Recorded by importer only[^]*presented twice/);
  assert.match(await box('certificate/EC-0000001'), /400\.00 ct/);
  assert.deepEqual((await all('.flagged .name b')).sort(), [recorded, 'BW-0000001', 'BW-P-2']);
  for (const total of await all('.shares tfoot')) assert.match(total, /Total\s+1,000\.00\s+100\.00%/);
  assert.equal((await all('.shares tfoot')).length, 3);

  // Measures each link where it reaches the certificate, by counting the points that its shape covers.
  const bands = await browser.run(`
    return [...document.querySelectorAll('.flow .band[data-to="certificate/${subject}"]')].map((band) => {
      const {x, y, width, height} = band.getBBox();
      const covered = Array.from({length: height * 10}, (_, at) => new DOMPoint(x + width - 0.1, y + at / 10));
      return [band.dataset.from, band.getAttribute('fill'), covered.filter((at) => band.isPointInFill(at)).length];
    }).sort()`);
  const whole = bands.reduce((sum, [, , width]) => sum + width, 0);
  assert.deepEqual(bands.map(([from, fill, width]) => [from, fill, Math.round(100 * width / whole)]), [
    [`certificate/${recorded}`, 'url(#pattern-importer_only)', 20],
    ['certificate/BW-0000001', 'currentColor', 50],
    ['certificate/BW-0000002', 'currentColor', 10],
    ['lot/OPEN-IN-01', 'url(#pattern-opening_stock)', 20],
  ]);
  assert.deepEqual(await browser.loggedErrors(), []);
});

test('the page and the command list each concern of the chain once, with its record', async () => {
  const listed = await all('.concerns .concern');
  assert.equal(listed.length, 2);
  assert.match(listed[0], new RegExp(`^Stop\\s+Number presented twice[^]*Applies to: ${recorded}$`));
  assert.match(listed[1], /^Check\s+Licence revoked[^]*digging outside the area/);
  assert.match(listed[1], /Applies to: BW-0000001, Licence BW-L-2\s+Recorded by: Botswana, .*$/);
  assert.match(
      office.kimberlite('trace', subject),
      new RegExp(`^STOP: ${recorded}: More than one .*\nCHECK: licence/BW-L-2: BW revoked .*\n\nrelation`));
});

test('a concern that the node leaves out comes from the verified evidence', async () => {
  proxy.change = (path, body) => path.startsWith('/v1/concerns') ?
      JSON.stringify({records: JSON.parse(body).records.map((record) => ({...record, concerns: []}))}) :
      undefined;
  await open(subject);
  await browser.see(verified);
  assert.equal((await all('.concerns .concern')).length, 2);
});

test('the table and the CSV file have the same links, and the evidence file verifies', async () => {
  await browser.press('View as table');
  const rows = await all('.chain-table tbody tr');
  assert.equal(rows.length, 9);
  assert.match(rows.find((row) => row.includes('BW-P-1')), /Source of BW-0000001[^]*750\.00\s+375\.00/);
  await browser.press('Download CSV');
  const lines = (await saved(`${subject}-custody.csv`)).trim().split('\r\n');
  assert.equal(lines.length, 1 + rows.length);
  assert.match(
      lines.find((line) => line.includes('BW-P-1')),
      /^source,production,BW-P-1,certificate,BW-0000001,750\.00,375\.00,/);

  await browser.press('Download evidence');
  assert.match(await textOf('[role=status] .alert.attention'), /was saved\. The file contains the declared prices/);
  await saved(`${subject}.kimberlite-evidence`);
  assert.match(office.kimberlite('verify', join(network.home, `${subject}.kimberlite-evidence`)), /BW-ORAPA|Botswana/);
});

test('a printed number leads to each of its records, and a missing number says so', async () => {
  await open('ao 0000123');
  await browser.see('AO-0000123-AE');
  await browser.press(recorded);
  await browser.see(verified);
  assert.match(await box(`certificate/${recorded}`), /200\.00 ct[^]*No mine record/);
  await open('BW-0009999');
  await browser.see('The ledger has no certificate with this number.');
});

test('the page warns of an altered table, and shows the verified chain', async () => {
  proxy.change = (path, body) =>
      path.startsWith('/v1/custody_links') ? String(body).replace('"importer_only"', '"exporter"') : undefined;
  await open(subject);
  await browser.see('This server’s tables differ from the signed records');
  assert.match(await box(`certificate/${recorded}`), /Recorded by importer only/);
});

test('altered evidence is neither called verified nor saved', async () => {
  proxy.change = (path, body) => path.startsWith('/v1/custody/') ?
      Buffer.from(body.toString('latin1').replace('DIGGER-7', 'DIGGER-8'), 'latin1') :
      undefined;
  await open(subject);
  await browser.press('Download evidence');
  assert.match(
      await textOf('[role=status] .alert.attention'), /could not be verified\s+The server sent an evidence file/);
  assert.doesNotMatch(await browser.text(), new RegExp(`${verified}|was saved`));
});

test('a large chain collapses, expands by keyboard and pointer, and is verified only on request', async () => {
  const chain = randomChain(7, 3_000);
  const requested = [];
  const seized = {code: 'seized', level: 'stop', values: {office: 'AE'}};
  proxy.intercept = (path, _sent, _content, response) => {
    if (!path.startsWith('/v1/concerns')) return false;
    const ids = new URL(path, proxy.address).searchParams.get('number').split(',');
    return response.end(JSON.stringify({records: ids.map((number) => ({number, concerns: [seized], unchecked: []}))}));
  };
  proxy.change = (path) => {
    requested.push(path);
    return path.startsWith('/v1/custody_links') ? JSON.stringify({rows: linkRows(chain), more: false}) : undefined;
  };
  await open(subject);
  await browser.see('The signatures have not been verified yet');
  const boxCount = async () => (await all('.flow-box', 'tagName')).length;
  const focused = () => browser.run('return {...document.activeElement.dataset}');
  const [group, atFirst] = ['small:entry:0', await boxCount()];
  assert.ok(atFirst <= 40 && chain.steps.length > 1_000);
  assert.match(await box(group), /With warnings: \d+\s+Stop: Goods seized/);
  assert.match(await textOf('.concerns .concern'), /Applies to: .* and [\d,]+ more/);
  await pressEnterOn(`[data-expand="${group}"]`);
  assert.equal(await boxCount(), atFirst + 10);
  assert.deepEqual(await focused(), {expand: group});
  await pressEnterOn(`[data-collapse="${group}"]`);
  assert.equal(await boxCount(), atFirst);
  assert.deepEqual(await focused(), {expand: group});
  await browser.click('.flow-box[data-id="distant:later"]');
  assert.ok(await boxCount() > atFirst);

  await browser.press('View as table');
  await browser.press('Show next rows');
  await browser.see(`Rows 51 to 100 of ${(chain.links.length + 1).toLocaleString('en')}`);
  assert.deepEqual(requested.filter((path) => path.startsWith('/v1/custody/')), []);
});

test('on a phone in Arabic, the diagram runs from right to left and scrolls within its region', async () => {
  await browser.setWidth(360);
  await browser.run('localStorage.setItem("kimberlite-language", "ar")');
  await open(subject);
  await browser.find('.verified');
  const measured = await browser.run(`
    const place = (selector) => document.querySelector(selector).getBoundingClientRect();
    return {
      pageScrolls: document.documentElement.scrollWidth > innerWidth,
      showsSubject: place('.subject').left >= 0 && place('.subject').right <= innerWidth,
      isMirrored: place('[data-id="production/BW-P-1"]').left > place('.subject').right,
      clipped: [...document.querySelectorAll('.flow-box')].filter((box) => box.scrollHeight > box.clientHeight).length,
    }`);
  assert.deepEqual(measured, {pageScrolls: false, showsSubject: true, isMirrored: true, clipped: 0});
  await browser.run('localStorage.removeItem("kimberlite-language")');
  await browser.setWidth(1100);
});

test('an observer and a trader see the chain, and learn why they get no evidence', async () => {
  const readers = [['WDC', 'observer', /observers may not read/], ['IN', 'trader-IN-TRADER-01', /Ask your authority/]];
  for (const [party, key, why] of readers) {
    await signIn(party, key);
    await open(subject);
    assert.match(await textOf('[role=status] .alert.progress'), why);
    assert.match(await box(`certificate/${subject}`), /1,000\.00 ct/);
    assert.doesNotMatch(await browser.text(), new RegExp(`${verified}|Download evidence`));
  }
  // The trader may not read the notes of BW-0000001, so the page must not claim that there are none.
  assert.doesNotMatch(await browser.text(), /No mine record|Traced to a mine/);
  await browser.see('The goods may have further mine records.');
  assert.match(await textOf('.concerns'), /Concerns in this chain[^]*Number presented twice/);
});
