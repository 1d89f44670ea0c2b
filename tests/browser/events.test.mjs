// Tests actions that only some keys or some states of a record offer.
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, keyFile, send} from './support/office.mjs';

const {nodes} = await startNetwork({validators: ['EC']});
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
