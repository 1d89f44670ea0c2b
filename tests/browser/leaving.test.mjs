// A government returns to paper under rules version 6: the motion in the console, and the pages that follow from it.
// Each test continues with what the earlier ones left.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';

import {goods, Officer} from './corrections/officer.mjs';
import {Browser} from './support/browser.mjs';
import {fillCertificate} from './support/certificate_form.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, kimberlite, rowsAt, send} from './support/office.mjs';

const lot = '\n[[lots]]\nlot = "OPEN-AE"\nholder = "AE"\norigin = "GH"\ncarats = "500.00"\n';
const {home, nodes: {EC: node}} = await startNetwork({
  validators: ['EC'],
  change: (template) =>
      template.replace('rules = 5', 'rules = 6')
          .replace(
              'clock = "wall"',
              'clock = "replay"\ngenesis_time = 2007-03-05T08:00:00Z\nparameters.confidential_values = true') +
      lot
});
const browser = await Browser.open();
after(() => browser.close());
const officer = new Officer(browser, node);

async function sign() {
  await browser.click('.review button.primary');
  await browser.see('Signed and recorded');
}

/// Has the other governments adopt an open motion, which `code` then carries out on `day`.
function adopt(motion, supporters, day, code) {
  for (const supporter of supporters) kimberlite('motion', 'support', motion, '--as', supporter, '--yes');
  kimberlite('clock', 'advance', `${day}T08:00:00Z`);
  kimberlite('motion', 'close', motion, '--result', 'adopted', '--as', 'EC', '--yes');
  kimberlite('motion', 'carry-out', motion, '--as', code, '--yes');
}

const reexport = {
  basis: 'reexport',
  origin: undefined,
  sources: [{number: 'OPEN-AE', carats: '100.00'}]
};
issue('AE-0000001', 'IN', {...reexport, ...goods('100.00')});

const consignee = {
  consignee_name: 'Sample Gems LLC'
};

/// Types a recent consignee’s name into the open form. Returns the destination and trader that the form adds.
async function filledInForConsignee() {
  await browser.find('form.certificate');
  await officer.fill({...consignee, parcels: '1'});
  return officer.valuesOf('importer', 'importer_trader');
}

test('before the departure, a consignee’s name fills in its trader', async () => {
  await officer.signIn('EC');
  await officer.open('new');
  const traders = {exporter_trader: 'EC-TRADER-01', importer_trader: 'AE-TRADER-01'};
  await fillCertificate(
      browser, {importer: 'AE', origin: 'EC', carats: '70.00', usd: '8000.00', parcels: '2', ...traders, ...consignee});
  await browser.press('Continue');
  await browser.click('.review button.primary');
  await browser.see('Signatures verified');
  kimberlite('ship', 'EC-0000001', '--seal', 'S-1', '--yes');
  await officer.open('new');
  assert.deepEqual(await filledInForConsignee(), ['United Arab Emirates', 'AE-TRADER-01']);
});

test('a proposal gets the longer notice, and its review shows the consequences', async () => {
  await officer.signIn('BW', 'root');
  await officer.open('participant/AE');
  await browser.press('Propose a return to paper');
  await browser.find('.step:last-child [name=decision]');
  await officer.fill({decision: 'AE no longer answers'});
  await browser.press('Continue');
  await browser.find('.step:last-child [name=closes_ms]');
  await browser.type('.step:last-child [name=id]', 'MO-1');
  await browser.press('Continue');
  await browser.see('This returns AE to paper');
  await sign();
  const [motion] = await rowsAt(node, 'motions?key=MO-1');
  assert.match(motion.closes, /^2007-03-29/);
});

test('each supporter sees the unshipped certificates and the stock', async () => {
  await officer.signIn('IN', 'root');
  assert.match(await officer.open('record/motion/MO-1'), /Return to paper/);
  await browser.press('Support the motion');
  await browser.press('Continue');
  await browser.see('has issued but not shipped: 1');
  await browser.see('closes permanently: 400.00 ct');
  await sign();
  adopt('MO-1', ['EC', 'GH'], '2007-03-30', 'EC');
});

test('the importer is told to record the printed certificate', async () => {
  await officer.signIn('IN');
  await officer.open('certificate/AE-0000001');
  await browser.see('returned to paper on 30 Mar 2007, so it cannot enter this shipment');
});

test('an exporter records the leaver’s confirmation, whose price is no longer encrypted to it', async () => {
  await officer.signIn('EC');
  await officer.open('certificate/EC-0000001');
  await browser.press('Record the import confirmation');
  await browser.find('[name=receipt_day]');
  await browser.choose('receipt_day', '2007-03-12');
  await officer.fill({weight_centicarats: '69.98', value_cents: '7990', parcels: '2'});
  await browser.press('Continue');
  await sign();
  const [certificate] = await rowsAt(node, 'certificates?key=EC-0000001');
  assert.equal(certificate.received_centicarats, 6998);
});

test('a consignee’s name no longer fills in the leaver’s trader', async () => {
  await officer.open('new');
  await browser.press('Start again');
  assert.deepEqual(await filledInForConsignee(), ['United Arab Emirates', '']);
});

test('the leaver’s page shows that its keys are suspended, and its totals partial', async () => {
  assert.match(await officer.open('participant/AE'), /Returned to paper\s+30 Mar 2007[^]+totals are incomplete/);
  await officer.open('participant/AE?list=keys');
  await browser.see('Suspended');
});

test('after its return, its stock page shows what closed', async () => {
  const offer = `${home}/AE.offer`;
  kimberlite('offer', 'AE', '--name', 'Emirates', '--role', 'trader', '--lot', 'AE-2007:BW:150.00', '--out', offer);
  kimberlite(
      'participant', 'admit', 'AE', '--offer', offer, '--decision', 'again', '--propose', 'MO-2', '--as', 'BW',
      '--yes');
  adopt('MO-2', ['EC', 'GH', 'IN'], '2007-04-15', 'AE');
  await officer.signIn('AE');
  await officer.open('stock');
  await browser.find('#stock-totals');
  assert.match(await browser.text(), /Closed on returning to paper\s+400\.00 ct\s+Remaining\s+150\.00 ct/);
});

test('after a merger, the successor encrypts a receipt’s price to its own viewing key', async () => {
  issue('BW-0000001', 'GH', goods('20.00'));
  kimberlite('ship', 'BW-0000001', '--seal', 'S-2', '--yes');
  // The two keys now have different serial numbers.
  kimberlite('key', 'rotate-viewing', '--as', 'EC', '--yes');
  for (const code of ['GH', 'EC']) send(code, {action: 'participant.merge', code: 'GH', into: 'EC'});
  await officer.signIn('EC');
  await officer.open('certificate/BW-0000001');
  await browser.act('receipt.confirm');
  await browser.find('[name=value_cents]');
  await officer.fill({weight_centicarats: '20.00', value_cents: '7990', parcels: '2'});
  await browser.press('Continue');
  await sign();
  const [certificate] = await rowsAt(node, 'certificates?key=BW-0000001');
  assert.equal(certificate.received_centicarats, 2000);
});
