// Tests a disagreement between an importing trader and its office, from the trader's first report to the closed
// dispute.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, keyFile, rowsAt, send} from './support/office.mjs';

const {nodes} = await startNetwork({validators: ['BW']});
const number = 'IN-0000071';
const today = new Date().toISOString().slice(0, 10);
let browser;

before(async () => {
  issue(number, 'BW');
  send('IN', {action: 'cert.ship', number, seals: ['S-71']});
  browser = await Browser.open();
});
after(async () => browser?.close());

const signIn = (key) => browser.signIn(nodes.BW, keyFile('BW', key));
const openCertificate = () => browser.visit(`http://${nodes.BW}/certificate/${number}`);
const textOf = (selector) => browser.run('return document.querySelector(arguments[0]).innerText', selector);
const duties = async () =>
    (await rowsAt(nodes.BW, `today?participant=BW&about=${number}`)).map(({duty}) => duty).sort();

async function sign() {
  await browser.press('Continue');
  await browser.click('.review button.primary');
  await browser.find('#notice');
}

async function reportDelivery(carats) {
  await browser.type('[name=carats]', carats);
  await browser.type('[name=parcels]', '2');
  await browser.click('[name=seals][value=no]');
  await sign();
}

test('a trader reports a broken seal, and corrects the weight', async () => {
  await signIn('trader-BW-TRADER-01');
  await openCertificate();
  await browser.act('receipt.acknowledge');
  await reportDelivery('140');
  await openCertificate();
  await browser.press('Correct my delivery report');
  await reportDelivery('1400');
  await openCertificate();
  await browser.see('Earlier versions of the importer’s report');
  assert.match(
      await textOf('#earlier-reports li'), /140\.00 ct, and did not confirm intact seals \(number of parcels: 2\)/);
});

test('the office sees the report, and is warned before it confirms', async () => {
  await signIn('body-BW-AUTHORITY');
  await browser.press('Discrepancies');
  await browser.see(number);
  await browser.visit(`http://${nodes.BW}/several/receipt.confirm?numbers=${number}`);
  await browser.type(`input[name="${number}"]`, '1500');
  await browser.find('[name=receipt_day]');
  await browser.click('#all-seals');
  await browser.press('Continue');
  await browser.find('.review');
  assert.match(await textOf('.review'), /reports 1,400\.00 carats, but you are confirming 1,500\.00/);

  await openCertificate();
  await browser.see('The importing trader reports 1,400.00 ct, but 1,500.00 ct were declared.');
  assert.match(
      await textOf('.compare tbody'),
      /1,500\.00\s+1,400\.00\s+100\.00 less\s+Not reported[^]*Seals\s+S-71\s+Did not confirm intact seals/);
  await browser.act('receipt.confirm');
  await browser.click('.step details.folded summary');
  await browser.find('details[open] [name=late_cause]');
  assert.equal(await browser.run('return document.querySelector("[name=weight_centicarats]").value'), '');
  await browser.type('[name=weight_centicarats]', '1500');
  await browser.type('[name=parcels]', '2');
  await browser.choose('receipt_day', today);
  await browser.press('Continue');
  await browser.find('.review');
  assert.match(await textOf('.review .concerns'), /did not confirm intact seals/);
  assert.match(await textOf('.review .concerns'), /reports 1,400\.00 carats, but you are confirming/);
  await browser.click('.review button.primary');
  await browser.find('.log .note[data-concern=importer_declared]');
  assert.match(await textOf('.compare tbody'), /1,500\.00\s+1,400\.00\s+100\.00 less\s+1,500\.00/);
});

test('the trader disputes the receipt, and the office closes the dispute', async () => {
  await signIn('trader-BW-TRADER-01');
  await openCertificate();
  await browser.find('[data-event="receipt.dispute"]');
  assert.equal(
      await browser.run('return document.querySelector(arguments[0])', '[data-event="receipt.acknowledge"]'), null);
  await browser.act('receipt.dispute');
  await browser.type('[name=cause]', '100 carats are missing');
  await sign();
  await openCertificate();
  await browser.see('The importing trader disputes the receipt. Reason: 100 carats are missing');
  assert.ok((await duties()).includes('dispute'));

  await signIn('body-BW-AUTHORITY');
  await browser.press('Discrepancies');
  await browser.see('100 carats are missing');
  await browser.press(number);
  await browser.act('receipt.close_dispute');
  await browser.type('[name=cause]', 'Weighed twice at the counter');
  await sign();
  await browser.see('Dispute closed');
  assert.match(await textOf('.log > li'), /^Dispute closed[^]*Weighed twice at the counter[^]*BW-AUTHORITY/);
  assert.match(await textOf('.log > li:nth-child(2)'), /^Receipt disputed[^]*100 carats are missing/);
  assert.ok(!(await duties()).includes('dispute'));
});

test('the office responds to a reported discrepancy, and the trader reads the response', async () => {
  const [report, response] = ['One <b>box</b> was wet', 'Noted <i>and</i> inspected'];
  await signIn('trader-BW-TRADER-01');
  await browser.visit(`http://${nodes.BW}/my/${number}?form=discrepancy`);
  await browser.type('main textarea', report);
  await browser.click('main form button.primary');
  await browser.find('#notice');

  await signIn('body-BW-AUTHORITY');
  await openCertificate();
  await browser.see(report);
  await browser.press('Respond and close');
  await browser.press('Send response');
  await browser.see('Enter your response to the trader');
  await browser.type('[name=response]', response);
  await browser.press('Send response');
  await browser.see('Discrepancy (closed)');

  await signIn('trader-BW-TRADER-01');
  await openCertificate();
  await browser.see(response);
});

test('an office is offered the form that registers a trader, with the command for the proof', async () => {
  await signIn('body-BW-AUTHORITY');
  await browser.visit(`http://${nodes.BW}/events/key.register`);
  await browser.see('kimberlite keys prove FILE --party BW --for HOLDER');
  const controls = await browser.run('return [...document.querySelector("form.event").elements].map(({name}) => name)');
  assert.ok(controls.includes('proof') && !controls.includes('kind'), controls.join());
});
