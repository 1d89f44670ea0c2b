// Tests that every event a person can sign is offered on some page: on the page of the record that it acts on, or under
// "Reports and decisions". The events come from the schema, so new events are covered automatically.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from './browser.mjs';
import {issue, keyFile, nodes, send} from './office.mjs';

const {events, records} = await (await fetch(`http://${nodes.EC}/v1/schema`)).json();
const {rules} = await (await fetch(`http://${nodes.EC}/v1/status`)).json();
/// Signers that do not use the console: a replay network's clock, a node, and a recovery key.
const byPrograms = ['clock', 'node', 'sealed_key'];
let browser;

before(async () => {
  browser = await Browser.open();
});
after(async () => browser?.close());

test('every event that a person signs has a page', async () => {
  const offered = new Set(['cert.issue']);  // offered on /new
  // The European Community is in the Chair.
  for (const key of ['root', 'body-EC-AUTHORITY']) {
    await browser.signIn(nodes.EC, keyFile('EC', key));
    await browser.press('Reports and decisions');
    await browser.see('Choose an action');
    for (const name of await browser.run(
             'return [...document.querySelectorAll(".duties small")].map((one) => one.textContent.trim())'))
      offered.add(name);
  }
  const prefixes = records.map(({prefix}) => prefix);
  for (const {name, since, on, signed_by: signer, confidential_only: confidentialOnly} of events) {
    // This network has plaintext values, so it refuses such events.
    if (confidentialOnly) assert.ok(!offered.has(name), `${name} must not be offered`);
    if (byPrograms.includes(signer) || since > rules || confidentialOnly) continue;
    const ofRecord = on !== undefined && prefixes.some((prefix) => on.startsWith(prefix));
    assert.ok(ofRecord || offered.has(name), `${name} can be signed on no page`);
  }
});

test('an expert can deny an export, and a motion can be supported on its page', async () => {
  issue('GH-0000061', 'EC');
  await browser.signIn(nodes.EC, keyFile('WDC', 'observer'));
  await browser.go(`http://${nodes.EC}/certificate/GH-0000061`);
  await browser.press('Deny the export');
  const closes = new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 19) + 'Z';
  send('IN', {action: 'motion.open', id: 'MO-61', subject: 'the laws of Liberia', closes});
  await browser.signIn(nodes.EC, keyFile('EC', 'root'));
  await browser.go(`http://${nodes.EC}/record/motion/MO-61`);
  await browser.press('Support a motion');
  await browser.press('Continue');
  await browser.press('Sign');
  await browser.see('Supporters');
});

test('a mistyped receipt can be withdrawn', async () => {
  const number = 'IN-0000062';
  issue(number, 'EC');
  send('IN', {action: 'cert.ship', number});
  send('EC', {action: 'receipt.confirm', number, carats: '150.00', cause: 'AT THE COUNTER'});
  await browser.signIn(nodes.EC, keyFile('EC', 'body-EC-AUTHORITY'));
  await browser.go(`http://${nodes.EC}/certificate/${number}`);
  await browser.press('Withdraw the confirmation');
  await browser.type('[name=cause]', 'A ZERO TOO FEW');
  await browser.press('Continue');
  await browser.press('Sign');
  await browser.see('weigh the goods and confirm receipt');
});
