// Tests the front page and the page /audit for an anonymous visitor of a public network. members_only.test.mjs covers
// a members-only network and offline validators.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {FaultProxy} from '../support/fault_proxy.mjs';
import {startNetwork} from '../support/network.mjs';
import {issue, rowsAt} from '../support/office.mjs';
import {until} from '../support/wait.mjs';

const {nodes} = await startNetwork();
const number = 'BW-0006001';
const {chain_id: chainId} = await (await fetch(`http://${nodes.BW}/v1/status`)).json();
let browser;
let proxy;

before(async () => {
  issue(number, 'EC');
  [browser, proxy] = await Promise.all([Browser.open(), FaultProxy.open(nodes.BW)]);
  await rowsAt(nodes.BW, 'participants');
});
after(async () => {
  await browser?.close();
  await proxy?.stop();
});

async function open(path, selector) {
  await browser.go('about:blank');
  await browser.go(proxy.address + path);
  await browser.find(selector);
}
const textOf = (selector) => browser.run('return document.querySelector(arguments[0]).innerText', selector);

test('the front page shows the totals, the network and the measures in plain words', async () => {
  // Compare with the response that the page received.
  let totals;
  proxy.change = (path, content) =>
      void (path.startsWith('/v1/latest_totals') && ([totals] = JSON.parse(content).rows));
  await open('/', '#totals');
  assert.ok(totals.issued >= 1);
  const figures =
      await browser.run('return [...document.querySelectorAll("#totals dd a")].map((one) => one.textContent)');
  assert.deepEqual(
      figures.slice(0, 3),
      [totals.issued, Math.round(totals.issued_centicarats / 100), totals.imports].map((n) => n.toLocaleString('en')));
  const text = await textOf('main');
  assert.match(text, /^The shared record of rough diamond certificates/);
  assert.match(text, /Healthy\s+Validators online\s+4 of 4\s+Needed to approve a record: 3/);
  assert.match(text, /Ghana\s+Monitored exports\s+An expert must approve each export[^]*Decided by: Plenary/);
  for (const path of ['/explorer', '/audit', '/verify', '/signin', '/contacts'])
    await browser.find(`main a[href="${path}"]`);
  await until('the header names the operator', async () => (await textOf('.frame .government')).includes('Botswana'));
});

test('the contact in the node’s settings appears as text', async () => {
  const contact = 'Help desk <b>+267 555 0100</b>';
  proxy.change = (path, content) =>
      path === '/v1/status' ? JSON.stringify({...JSON.parse(content), operator_contact: contact}) : undefined;
  await open('/', '#operator');
  assert.match(await textOf('#operator'), /^Operator of this server: Botswana/);
  assert.ok((await textOf('#operator')).endsWith(contact));
});

test('a typed number leaves only the form and its verdict on the page', async () => {
  await browser.setWidth(360);
  await open('/', '#totals');
  await browser.enter('#number', number);
  await browser.find('.verdict.green');
  assert.doesNotMatch(await browser.text(), /The shared record|Validators|Measures in force|1,500/);
  assert.ok(await browser.run('return document.querySelector(".verdict").getBoundingClientRect().top < 220'));
  assert.ok(await browser.run('return document.documentElement.scrollWidth <= innerWidth'));
  await browser.enter('#number', 'BW-0006999');
  await browser.see('NEVER ISSUED');
  assert.ok(!(await textOf('.hero')).includes(number), 'the earlier number must not head another verdict');
});

test('the audit page computes the fingerprint, and its command passes', async () => {
  await browser.go(`http://${nodes.BW}/audit`);
  await browser.see('This ledger is public');
  assert.equal((await textOf('#fingerprint')).replaceAll(' ', ''), chainId);
  assert.doesNotMatch(await textOf('main'), /Do not trust this server/);
  const [program, ...args] = (await textOf('#command')).split(' ');
  assert.equal(program, 'kimberlite');
  const output = execFileSync(process.env.KIMBERLITE, args, {cwd: process.env.TMPDIR, encoding: 'utf8'});
  assert.match(output, /\nAudit passed[^\n]*\n$/);
});

test('the audit page warns if the genesis document is not the one that the node reports', async () => {
  proxy.change = (path, content) =>
      path === '/genesis' ? content.toString().replace('Botswana', 'Botswena') : undefined;
  await open('/audit', '#fingerprint');
  assert.notEqual((await textOf('#fingerprint')).replaceAll(' ', ''), chainId);
  await browser.see('Do not trust this server');
});
