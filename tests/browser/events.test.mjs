// Tests actions that only some keys or some states of a record offer. The network has rules version 4, which has no
// corrections.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, keyFile, rowsAt, send} from './support/office.mjs';

const angola = '\n[[participants]]\ncode = "AO"\nname = "Angola"\nrole = "producer"\nconnected = false\n';
const {nodes} =
    await startNetwork({validators: ['EC'], change: (template) => template.replace('rules = 5', 'rules = 4') + angola});
let browser;

before(async () => {
  browser = await Browser.open();
});
after(async () => browser?.close());

test('an expert can deny an export, and a motion can be supported on its page', async () => {
  issue('GH-0000061', 'EC');
  await browser.signIn(nodes.EC, keyFile('WDC', 'observer'));
  await browser.visit(`http://${nodes.EC}/certificate/GH-0000061`);
  await browser.act('cert.deny');
  await browser.find('.step form.event');
  const closes = new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 19) + 'Z';
  send('IN', {action: 'motion.open', id: 'MO-61', subject: 'the laws of Liberia', closes});
  await browser.signIn(nodes.EC, keyFile('EC', 'root'));
  await browser.visit(`http://${nodes.EC}/record/motion/MO-61`);
  await browser.act('motion.support');
  await browser.press('Continue');
  await browser.click('.review button.primary');
  await browser.see('Supporters so far: 1 (');
});

test('a mistyped receipt can be withdrawn', async () => {
  const number = 'IN-0000062';
  issue(number, 'EC');
  await browser.signIn(nodes.EC, keyFile('IN', 'body-IN-AUTHORITY'));
  await browser.visit(`http://${nodes.EC}/certificate/${number}`);
  await browser.act('cert.ship');
  await browser.press('Continue');
  assert.match(await browser.text(), /European Community[^]*IN-TRADER-01[^]*EC-TRADER-01[^]*cannot change the destin/);
  send('IN', {action: 'cert.ship', number});
  send('EC', {action: 'receipt.confirm', number, carats: '150.00', cause: 'AT THE COUNTER'});
  await browser.signIn(nodes.EC, keyFile('EC', 'body-EC-AUTHORITY'));
  await browser.visit(`http://${nodes.EC}/certificate/${number}`);
  await browser.act('receipt.withdraw');
  await browser.type('[name=cause]', 'A ZERO TOO FEW');
  await browser.press('Continue');
  await browser.click('.review button.primary');
  await browser.see('weigh the goods and confirm receipt');
});

test('a record can be amended, and is replaced in one envelope or not at all', async () => {
  const [number, today] = ['AO-0000063', new Date().toISOString().slice(0, 10)];
  const amounts = {carats: '800.00', usd: '9000.00'};
  for (const printed of [number, 'AO-0000064'])
    send('EC', {
      action: 'cert.record',
      number: printed,
      issue_date: today,
      origins: ['RU'],
      parcels: 1,
      ...amounts,
      hs: [{hs: '710231', ...amounts}]
    });
  await browser.visit(`http://${nodes.EC}/certificate/${number}-EC`);
  assert.doesNotMatch(await browser.text(), /Correct a mistake/);
  await browser.press('Correct the record');
  await browser.type('[name=weight_centicarats]', '801');
  await browser.type('[name=cause]', 'misread');
  await browser.press('Continue');
  await browser.see('non-industrial · 801.00 ct');
  await browser.visit(`http://${nodes.EC}/certificate/${number}-EC`);
  await browser.press('Replace the record');
  await browser.type('[name=exporter_name]', 'Example Mining Lda');
  await browser.type('[name=origins]', 'Angola');
  await browser.type('[name=cause]', 'the wrong origin');
  await browser.choose('issue_day', '2007-01-01');
  await browser.press('Continue');
  await browser.find('[type=date][aria-invalid]');
  await browser.see('do not change it. Do not release the goods, and tell the Chair');
  await browser.choose('issue_day', today);
  await browser.type('main [name=number]', 'AO-0000064');
  await browser.press('Continue');
  await browser.see('Check it against the printed certificate');
  await browser.type('main [name=number]', number);
  await browser.press('Continue');
  await browser.click('.final input');
  assert.doesNotMatch(await browser.text(), /already been presented/);
  await browser.press('Sign and record again');
  await browser.find('[name=receipt_day]');
  await browser.type('[name=weight_centicarats]', '800');
  await browser.type('[name=parcels]', '1');
  await browser.press('Continue');
  await browser.see('sees your confirmation only if it uses this ledger');
  const records = await rowsAt(nodes.EC, `certificates?printed_number=${number}&order=number`);
  assert.deepEqual(records.map(({state, origin}) => [state, origin]), [['voided', 'RU'], ['arrived', 'AO']]);
  const [voiding] = await rowsAt(nodes.EC, 'events?action=cert.void_record');
  assert.equal((await rowsAt(nodes.EC, `events?log_index=${voiding.log_index}`)).length, 2);
  await browser.visit(`http://${nodes.EC}/certificate/${number}-EC2`);
  await browser.see('Example Mining Lda');
});
