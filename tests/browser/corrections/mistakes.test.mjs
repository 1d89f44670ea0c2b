// Tests that officers repair everyday mistakes with one form for each office. The network replays time, so that a
// deadline can pass.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';
import {issue, keyFile, kimberlite, rowsAt, send} from '../support/office.mjs';
import {fillRecord} from '../support/record_form.mjs';

import {goods, Officer, value, weight} from './officer.mjs';

const {nodes: {IN: node}} = await startNetwork({
  validators: ['IN'],
  change: (template) => template.replace('clock = "wall"', 'clock = "replay"\ngenesis_time = 2007-03-05T08:00:00Z') +
      '\n[[participants]]\ncode = "AO"\nname = "Angola"\nrole = "producer"\nconnected = false\n'
});
const browser = await Browser.open();
after(() => browser.close());
const officer = new Officer(browser, node);
await officer.signIn('IN');

const certificate = async (number) => (await rowsAt(node, `certificates?number=${number}`))[0];
const reexport = (lot) => ({basis: 'reexport', origin: undefined, sources: [{number: lot, carats: '900.00'}]});
function ship(number, importer, other = {}) {
  issue(number, importer, {...goods('900.00'), ...other});
  send(number.slice(0, 2), {action: 'cert.ship', number, seals: [`S-${number}`]});
  return number;
}

test('a wrong importing country is changed, and the consignee follows', async () => {
  const number = ship('IN-0000001', 'EC');
  await officer.open(`certificate/${number}`);
  await officer.choose('details');
  const review = await officer.review({importer: 'Angola', consignee_name: 'Gemas <b>Lda'});
  assert.match(review, /printed original will be out of date[^]*Destination\s+European Community\s+Angola/);
  assert.match(review, /\(Angola\)\s+Tell them yourself[^]*\(European Community\)\s+An entry in its work queue/);
  assert.doesNotMatch(review, /cannot be undone/);
  await officer.assertAccessible('the review');
  assert.match(await officer.sign(), /Print certificate[^]*Gemas <b>Lda, Angola/);
  const {importer, importer_trader: trader, seals} = (await rowsAt(node, `parcels?number=${number}`))[0];
  assert.deepEqual([importer, trader, seals], ['AO', undefined, `S-${number}`]);
});

test('a refusal of the wrong certificate is undone from the error that it causes', async () => {
  const number = ship('BW-0000001', 'IN');
  await officer.open(`certificate/${number}`);
  await browser.act('receipt.hold');
  await officer.fill({cause: 'a broken seal'});
  send('IN', {action: 'receipt.refuse', number, cause: 'meant for another'});
  await browser.press('Continue');
  await browser.click('.error-summary a');
  assert.match(await officer.review(), /Refusal\s+Recorded\s+Undone/);
  await officer.sign();
  assert.match(await officer.open(`certificate/${number}`), /Refusal undone[^]*Refused\s+Undone\s+meant for another/);
  assert.equal((await certificate(number)).state, 'shipped');
});

test('a receipt on the wrong certificate is undone, and the goods are in transit again', async () => {
  send('IN', {action: 'receipt.confirm', number: 'BW-0000001'});
  await officer.openForm('BW-0000001', 'undo');
  assert.match(await officer.review(), /import receipt will be out of date/);
  await officer.sign();
  assert.equal((await certificate('BW-0000001')).state, 'shipped');
});

test('a wrong trader and a wrong value on a receipt are changed, and the trader sees both', async () => {
  const number = ship('BW-0000002', 'IN');
  await officer.openForm(number, 'trader');
  await officer.review({importer_trader: 'IN-TRADER-02'});
  await officer.sign();
  send('IN', {action: 'receipt.confirm', number, usd: '800000.00'});
  await officer.openForm(number, 'receipt');
  await officer.fill({cause: 'two zeros'});
  await browser.press('Continue');
  await browser.see('Nothing has changed.');
  assert.match(await officer.review({value_cents: '8000'}), /1 change[^]*US\$800,000\.00\s+US\$8,000\.00/);
  await officer.sign();
  await officer.signIn('IN', 'trader-IN-TRADER-02');
  await browser.press('Corrected');
  await browser.see(`Correction ${number}-C2`);
  assert.match(await officer.open(`my/${number}`), /Receipt changed[^]*US\$8,000\.00[^]*Importing trader changed/);
});

test('the correction of a received certificate does not demand an original that cannot be printed', async () => {
  const number = ship('IN-0000009', 'EC');
  send('EC', {action: 'receipt.confirm', number});
  await officer.signIn('IN');
  await officer.openForm(number, 'details');
  assert.match(await officer.review({[value]: '9000'}), /If the goods have not been received by the time/);
});

test('a wrong value on a re-export waits for the importer, who can refuse or sign', async () => {
  const number = ship('IN-0000002', 'EC', reexport('OPEN-IN-01'));
  send('EC', {action: 'cert.arrive', number});
  send('EC', {action: 'contact.publish', participant: 'EC', name: 'Antwerp office', email: 'kp@example.org'});
  await officer.signIn('IN');
  assert.match(
      await officer.open(`correct?record=certificate/${number}`),
      /What needs the other office[^]*Arrival, recorded[^]*Cancel the shipment[^]*kp@example\.org/);
  await browser.press('Change the details');
  await officer.assertAccessible('the form');
  assert.match(await officer.review({[value]: '90000'}), /not enough[^]*Importing authority \(European Community\)/);
  assert.doesNotMatch(await officer.sign('Waiting for signatures'), /Review and sign/);
  await officer.signIn('EC');
  await officer.open('today?list=other');
  await browser.press(`${number}-C1`);
  await officer.assertAccessible('a pending correction');
  await browser.press('Review and sign');
  await browser.see('100.00 US dollars per carat');
  await browser.back();
  await browser.press('Refuse the correction');
  assert.match(await officer.review({cause: 'the invoice says 9,000'}), /US\$8,000\.00\s+US\$90,000\.00/);
  await officer.sign('Refused');
  assert.match(await officer.open(`certificate/${number}`), /A correction was refused[^]*the invoice says 9,000/);
  send('IN', {action: 'correct.certificate', number, usd: '9000.00', cause: 'as invoiced'});
  assert.match(
      await officer.open(`certificate/${number}`),
      /Correction pending[^]*Nothing changes until these signatures are added[^]*Review and sign/);
  await officer.countersign(`${number}-C2`);
  assert.equal((await certificate(number)).value_cents, 900_000);
  await officer.signIn('IN');
  assert.match(await officer.open('today?list=other'), /Print the new revision/);
});

test('the input survives Back, a reload, and a colleague who corrects first', async () => {
  const number = ship('IN-0000003', 'EC', reexport('OPEN-IN-02'));
  const colleague = (fields) => send('IN', {action: 'correct.certificate', number, cause: 'by a colleague', ...fields});
  await officer.signIn('IN');
  await officer.openForm(number, 'details');
  assert.match(await officer.review({[weight]: '891', seals: ''}), /OPEN-IN-02[^]*9\.00 ct back in stock/);
  await browser.back();
  assert.deepEqual(await officer.valuesOf(weight), ['891']);
  colleague({parcels: 3});
  await browser.reload();
  await browser.click('.saved-input .primary');
  await browser.see('Another correction was made first');
  await officer.review();
  colleague({usd: '8500.00'});
  await browser.press('Sign the correction');
  await browser.see('US$8,000.00 → US$8,500.00');
  assert.deepEqual(await officer.valuesOf(weight, value, 'parcels', 'seals'), ['891', '8500.00', '3', '']);
  await officer.review();
  await browser.press('Change');
  assert.equal(await browser.run('return document.activeElement.name'), weight);
  await officer.review();
  await officer.sign();
  const row = await certificate(number);
  assert.deepEqual([row.weight_centicarats, row.value_cents, row.parcels, row.revision], [89_100, 850_000, 3, 4]);
  assert.deepEqual(await rowsAt(node, `certificates_seals?key=${number}`), []);
});

test('a shipment is cancelled, and revived with another source', async () => {
  await officer.openForm('IN-0000003', 'cancel');
  assert.match(await officer.review(), /891\.00 ct back in stock/);
  await officer.sign();
  await officer.openForm('IN-0000003', 'revive');
  await officer.review({'sources[0].number': 'OPEN-IN-03'});
  await officer.sign();
  const left = async (lot) => (await rowsAt(node, `stock?participant=IN&source=${lot}`))[0].left_centicarats;
  assert.deepEqual([await left('OPEN-IN-02'), await left('OPEN-IN-03')], [100_000, 10_900]);
});

test('a revival offers the earlier shipment, and the importer is told', async () => {
  const number = ship('IN-0000006', 'EC');
  send('IN', {action: 'correct.cancel', number, cause: 'meant for another'});
  await officer.openForm(number, 'revive');
  assert.match(await officer.review(), /\(European Community\)\s+An entry in its work queue/);
  await browser.back();
  await browser.press('Use the earlier shipment date and seals');
  assert.deepEqual(await officer.valuesOf('ship_day', 'seals'), ['2007-03-05', `S-${number}`]);
  await officer.review();
  await officer.sign();
  assert.equal((await certificate(number)).state, 'shipped');
  assert.doesNotMatch(await officer.open(`custody/${number}`), /Of a lost certificate/);
  send('IN', {action: 'cert.lost', number, cause: 'mislaid'});
  send('IN', {action: 'cert.replace', number: 'IN-0000007', replaces: number});
  assert.match(await officer.open('custody/IN-0000007'), /IN-0000006-C1\s+Of a lost certificate/);
});

test('a licence, an export note and a production note are corrected', async () => {
  send('IN', {action: 'licence.grant', id: 'IN-L-1', kind: 'mine', holder: 'MINE-1', until_date: '2007-12-31'});
  for (const id of ['IN-P-1', 'IN-P-2'])
    send('IN', {action: 'production.note', id, licence: 'IN-L-1', carats: '90.00', mined_date: '2007-03-01'});
  issue('IN-0000004', 'EC', goods('60.00'));
  send('IN', {action: 'export.note', number: 'IN-0000004', sources: [{note: 'IN-P-1', carats: '60.00'}]});
  await officer.open('record/licence/IN-L-1');
  await officer.choose('details');
  await officer.review({holder: 'MINE-2'});
  await officer.sign();
  assert.match(await officer.open('record/licence/IN-L-1'), /Licence corrected[^]*MINE-1 → MINE-2/);
  await officer.openForm('IN-0000004', 'details');
  assert.match(await officer.review({'notes[0].note': 'IN-P-2'}), /record IN-P-2\s+None\s+60\.00 ct/);
  await officer.sign();
  await officer.open('record/trade-note/IN-P-1');
  await officer.choose('cancel');
  await officer.review();
  await officer.sign();
  assert.match(await officer.open('reports?list=mines'), /IN-P-1\s+Cancelled/);
  assert.match(await officer.open('correct?record=trade-note/IN-P-2'), /Keep at least that weight/);
  await officer.open('correct?record=trade-note/IN-P-2&kind=details');
  await officer.fill({weight_centicarats: '50', cause: 'weighed again'});
  await browser.press('Continue');
  await browser.see('Keep at least that weight');
  send('IN', {action: 'licence.grant', id: 'IN-L-2', kind: 'mine', holder: 'MINE-3', until_date: '2007-12-31'});
  send('IN', {action: 'production.note', id: 'IN-P-3', licence: 'IN-L-2', carats: '9.00', mined_date: '2007-03-01'});
  send('IN', {action: 'correct.licence', id: 'IN-L-2', cancel: true, cause: 'entered twice'});
  assert.match(await officer.open('record/trade-note/IN-P-3'), /licence of this record was cancelled/);
});

test('a proposer withdraws a correction, and an expert signs another', async () => {
  const number = 'GH-0000001';
  const raise = (carats) => send('GH', {action: 'correct.certificate', number, carats, cause: 'weighed again'});
  issue(number, 'IN', goods('60.00'));
  send('WDC', {action: 'cert.coapprove', number});
  raise('66.00');
  await officer.signIn('GH');
  assert.match(await officer.open('indicators?participant=IN'), /multiple of 1\.00 ct/);
  await browser.see('multiple of 10.00 ct');
  await browser.find('a[href^="/table/anomalies?party=IN"]');
  await browser.press('Corrections');
  assert.match(await browser.text(), /weighed again[^]*Waiting for signatures/);
  await browser.press(`${number}-C1`);
  await browser.press('Withdraw the correction');
  await officer.review();
  await officer.sign('Withdrawn');
  raise('61.00');
  assert.match(await officer.openForm(number, 'details'), /A correction is waiting for signatures/);
  assert.match(
      await officer.review({parcels: '3'}), /replaces the pending correction GH-0000001-C2[^]*will be dropped: \w/);
  await browser.signOut();
  assert.match(await officer.open(`correct?id=${number}-C2`), /Expert \(World Diamond Council\)/);
  await browser.press('Sign in');
  await browser.chooseFile('#key-file', keyFile('WDC', 'observer'));
  await browser.press('Review and sign');
  await officer.sign();
  assert.equal((await certificate(number)).weight_centicarats, 6100);
});

test('after the deadline, a printed certificate is recorded with a reason and the root key', async () => {
  kimberlite('clock', 'advance', '2007-08-01T08:00:00Z');
  await officer.signIn('IN');
  assert.doesNotMatch(await officer.open('import/AO-0000123'), /as a correction/);
  await fillRecord(browser, {carats: '8000', origins: 'AO', issue_day: '2007-03-06'});
  await browser.press('Continue');
  await browser.see('fill in “Reason for recording this as a correction”');
  assert.doesNotMatch(await browser.text(), /as a correction \(optional\)/);
  await officer.fill({correction_cause: 'found in a drawer'});
  await browser.press('Continue');
  assert.match(await officer.sign('Waiting for signatures'), /A second office key or the root key \(India\)/);
  await officer.signIn('IN', 'root');
  await officer.countersign('AO-0000123-R1');
  assert.equal((await certificate('AO-0000123-IN')).received, undefined);
  await officer.open('certificate/AO-0000123-IN');
  await browser.see('Example Mining Lda');
});

test('a recorded weight is corrected together with its receipt', async () => {
  send('IN', {action: 'receipt.confirm', number: 'AO-0000123-IN'});
  await officer.signIn('IN');
  await officer.openForm('AO-0000123-IN', 'details');
  assert.match(await officer.review({[weight]: '800', origins: 'Angola; Namibia'}), /Angola\s+Angola, Namibia/);
  assert.doesNotMatch(await browser.text(), /usual price/);
  await officer.sign();
  assert.equal((await certificate('AO-0000123-IN')).received_centicarats, 80_000);
});

test('a re-export follows the corrected origin of its source', async () => {
  const [source, number] = ['AO-0000123-IN', 'IN-0000005'];
  issue(number, 'EC', {...goods('80.00'), ...reexport(source), sources: [{number: source, carats: '80.00'}]});
  await officer.openForm(source, 'details');
  await officer.review({origins: 'Botswana; Namibia'});
  await officer.sign('Waiting for signatures');
  await officer.signIn('IN', 'root');
  await officer.countersign(`${source}-C2`);
  await officer.signIn('IN');
  assert.match(await officer.open(`correct?record=certificate/${source}`), /correction now\.\s+The receipt cannot/);
  await officer.openForm(source, 'receipt');
  await officer.fill({weight_centicarats: '50', cause: 'weighed again'});
  await browser.press('Continue');
  await browser.see('Keep at least that weight');
  assert.match(await officer.open('today?list=other'), /lack an origin[^]{0,300}Botswana/);
  await officer.openForm(number, 'details');
  assert.deepEqual(await officer.valuesOf('origins'), ['Botswana; Namibia']);
  assert.match(await officer.review(), /1 change[^]*Angola, Namibia\s+Botswana, Namibia/);
});

test('an address without a record says so', async () => {
  for (const query of ['', '?id=IN-0000001-C9', '?record=certificate/IN-0000099'])
    assert.match(await officer.open(`correct${query}`), /There is nothing to correct at this address/);
});
