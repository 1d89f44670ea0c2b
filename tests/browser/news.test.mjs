// Tests live updates: an open page shows ledger changes without a reload, even across connection failures.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from './browser.mjs';
import {Line} from './line.mjs';
import {issue, keyFile, nodes, send} from './office.mjs';

let browser;
let line;

before(async () => {
  browser = await Browser.open();
  line = await Line.open(nodes.EC);
  await browser.signIn(line.address.slice('http://'.length), keyFile('EC', 'body-EC-AUTHORITY'));
});
after(async () => {
  await browser?.close();
  await line?.cut().catch(() => undefined);
});

const asked = (times) => browser.until(`news are asked for ${times} times`, () => line.news.length >= times);
/// Ends the current stream with an "ended" event, as a node does.
const end = (reason) => line.news.at(-1).answer.end(
    `: still here\nevent: ended\ndata: ${JSON.stringify({reason, field: 'pass', message: 'for programs'})}\n\n`);

test('a certificate page updates even if its number is split across chunks', async () => {
  issue('EC-0000801', 'IN');
  await browser.go(`${line.address}/certificate/EC-0000801`);
  const before = line.news.length;
  await asked(before + 1);
  await browser.see('Checked in this browser');
  line.cutWithin = 'EC-0000801';
  send('EC', {action: 'cert.ship', number: 'EC-0000801', seals: ['S-1']});
  await browser.see('under way');
  line.cutWithin = '';
});

test('after a disconnect the page shows the missed changes', async () => {
  const before = line.news.length;
  await browser.press('Today');
  await asked(before + 1);
  issue('EC-0000802', 'IN');
  await browser.see('EC-0000802');
  await line.cut();
  issue('EC-0000803', 'IN');
  await line.mend();
  await browser.see('EC-0000803');
  assert.equal(line.news.length, before + 2);
  assert.match(line.news.at(-1).fields['last-event-id'], /^\d+$/);
});

test('a page recovers when the node restarts behind a proxy', async () => {
  const before = line.news.length;
  line.away = 502;
  line.news.at(-1).answer.destroy();
  issue('EC-0000807', 'IN');
  await new Promise((resolve) => setTimeout(resolve, 1_500));  // the page's reconnection attempts fail meanwhile
  line.away = 0;
  await browser.see('EC-0000807');
  assert.equal(line.news.length, before + 1);
});

test('when the node ends the stream the page reconnects with a new token, unless access was revoked', async () => {
  const {fields: {authorization: token}} = line.news.at(-1);
  const before = line.news.length;
  end('UNAVAILABLE');
  await asked(before + 1);
  assert.notEqual(line.news.at(-1).fields.authorization, token);
  issue('EC-0000804', 'IN');
  await browser.see('EC-0000804');
  end('PASS_REFUSED');
  await asked(before + 2);
  issue('EC-0000806', 'IN');
  await browser.see('EC-0000806');
  end('NOT_A_PARTICIPANT');
  await browser.see('This page no longer follows the ledger');
});

test('a hidden tab releases its connection', async () => {
  await browser.reload();
  const before = line.news.length;
  await asked(before + 1);
  const {answer} = line.news.at(-1);
  const first = await browser.openWindow();
  await browser.until('the line is free', () => answer.destroyed);
  issue('EC-0000805', 'IN');
  await browser.toWindow(first);
  await browser.see('EC-0000805');
});

test('all windows update, even if they outnumber the browser’s connections', async () => {
  issue('EC-0000808', 'IN');
  const page = `${line.address}/certificate/EC-0000808`;
  const others = [];
  for (let count = 0; count < 8; count++) {
    if (count > 0) others.push(await browser.openWindow('window'));
    await browser.go(page);
    await browser.see('Checked in this browser');
  }
  send('EC', {action: 'cert.ship', number: 'EC-0000808', seals: ['S-1']});
  await browser.see('under way');
  for (const handle of others) {
    await browser.toWindow(handle);
    await browser.see('under way');
  }
});
