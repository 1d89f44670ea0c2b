// Tests a disagreement between an importing trader and its office, from the trader's first report to the closed
// dispute.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from './browser.mjs';
import {issue, keyFile, nodes, rowsAt, send} from './office.mjs';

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
const openCertificate = () => browser.go(`http://${nodes.BW}/certificate/${number}`);
const textOf = (selector) => browser.run('return document.querySelector(arguments[0]).innerText', selector);
const duties = async () =>
    (await rowsAt(nodes.BW, `today?participant=BW&about=${number}`)).map(({duty}) => duty).sort();

async function sign() {
  await browser.press('Continue');
  await browser.see('Review before signing');
  await browser.press('Sign');
  await browser.until('it is signed', () => browser.run('return !document.querySelector(".preview")'));
}

test('a trader reports a broken seal, and corrects the weight', async () => {
  await signIn('trader-BW-TRADER-01');
  await openCertificate();
  await browser.press('Confirm delivery');
  await browser.type('[name=weight_centicarats]', '140');
  await browser.choose('seals_intact', 'no');
  await sign();
  await browser.press('Correct my report');
  await browser.find('[name=weight_centicarats]');
  assert.equal(await browser.run('return document.querySelector("[name=weight_centicarats]").value'), '140.00');
  await browser.type('[name=weight_centicarats]', '1400');
  await browser.choose('seals_intact', 'no');
  await sign();
  await browser.see('Earlier reports');
  assert.match(await textOf('#importer-report li'), /140\.00 carats · parcels: 2 · seals broken/);
});

test('the office sees the report, and is warned before it confirms', async () => {
  await signIn('body-BW-AUTHORITY');
  await browser.see('The importing trader reports broken seals or a different weight.');
  await browser.go(`http://${nodes.BW}/several/receipt.confirm`);
  await browser.type(`input[name="${number}"]`, '1500');
  await browser.find('[name=receipt_day]');
  await browser.press('Continue');
  await browser.see(`Read the warnings for these certificates before you sign: ${number}`);
  await browser.see('The importing trader reports 1,400.00 carats, but you are confirming 1,500.00.');

  await openCertificate();
  await browser.see('The importing trader reports 1,400.00 carats, but 1,500.00 were declared.');
  await browser.press('Confirm receipt');
  await browser.find('[name=late_cause]');
  await browser.choose('receipt_day', today);
  await browser.press('Continue');
  await browser.see('Review before signing');
  assert.match(await textOf('.preview'), /seals were broken[^]*reports 1,400\.00 carats, but you are confirming/);
  await browser.press('Sign');
  await browser.see('The importing trader reports 1,400.00 carats, but the office confirmed 1,500.00.');
});

test('the trader disputes the receipt, and the office closes the dispute', async () => {
  await signIn('trader-BW-TRADER-01');
  await openCertificate();
  await browser.see('Dispute the receipt');
  assert.doesNotMatch(await browser.text(), /Correct my report/);
  await browser.press('Dispute the receipt');
  await browser.type('[name=cause]', '100 carats are missing');
  await sign();
  await browser.see('The receipt is disputed');
  assert.ok((await duties()).includes('dispute'));

  await signIn('body-BW-AUTHORITY');
  await browser.see('100 carats are missing');
  await browser.press(number);
  await browser.press('Close the dispute');
  await browser.type('[name=cause]', 'Weighed twice at the counter');
  await sign();
  await browser.see('The dispute is closed');
  assert.match(await textOf('#dispute'), /100 carats are missing[^]*BW-AUTHORITY[^]*Weighed twice at the counter/);
  assert.ok(!(await duties()).includes('dispute'));
});

test('an office is offered the form that registers a trader, with the command for the proof', async () => {
  await browser.go(`http://${nodes.BW}/events/key.register`);
  await browser.see('kimberlite keys prove FILE --party BW --for HOLDER');
  const controls = await browser.run('return [...document.querySelector("form.event").elements].map(({name}) => name)');
  assert.ok(controls.includes('proof') && !controls.includes('kind'), controls.join());
});
