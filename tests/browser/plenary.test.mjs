// Replays the Plenary of November 2006 in the console: during the meeting, one participant proposes a measure, others
// review and support it, and one carries it out. The network's clock is set to that week.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {startNetwork} from './support/network.mjs';
import * as office from './support/office.mjs';
import {until} from './support/wait.mjs';

let browser;

const network = await startNetwork({
  validators: ['BW'],
  change: (template) => template.replace('clock = "wall"', 'clock = "replay"\ngenesis_time = 2006-10-16T08:00:00Z')
});

const node = network.nodes.BW;

before(async () => {
  office.kimberlite(
      'meeting', 'convene', 'PLENARY-2006', '--kind', 'plenary', '--place', 'Gaborone', '--begins',
      '2006-11-06T08:00:00Z', '--ends', '2006-11-09T18:00:00Z');
  office.kimberlite('clock', 'advance', '2006-11-06T08:00:00Z');
  for (const code of ['BW', 'EC', 'IN']) office.kimberlite('meeting', 'sign-in', 'PLENARY-2006', '--as', code);
  browser = await Browser.open();
});
after(() => browser?.close());

const signIn = (code) => browser.signIn(node, office.keyFile(code, 'root'));
async function fill(fields) {
  for (const [name, value] of Object.entries(fields)) await browser.type(`.step:last-child [name="${name}"]`, value);
}
async function sign() {
  await browser.click('.review button.primary');
  await browser.see('Signed and recorded');
}

test('a participant proposes a measure to the meeting', async () => {
  await signIn('BW');
  await browser.click('.nav a[href="/more"]');
  await browser.press('Decisions');
  await browser.press('Propose a motion');
  await browser.click('[data-proposal="measure.impose"]');
  await browser.find('[name=target]');
  await fill({id: 'M-AE', target: 'AE', imposed_by: 'PLENARY', approvers: 'WDC'});
  await browser.choose('kind', 'monitored_export');
  await browser.press('Continue');
  await browser.find('[name=meeting]');
  await fill({id: 'MO-2006-01', meeting: 'PLENARY-2006'});
  await browser.run('document.querySelector("[name=closes_ms]").value = arguments[0]', '2006-11-06T08:30');
  await browser.press('Continue');
  await browser.see('M-AE');
  await sign();
  await browser.see('Monitored exports: United Arab Emirates');
});

test('other participants see the motion’s support and its event', async () => {
  await signIn('IN');
  await browser.visit(`http://${node}/scheme`);
  await browser.see('Supporters so far: 0 (2 required)');
  await browser.see('PLENARY-2006');
  await browser.press('MO-2006-01');
  await browser.see('What the motion authorises');
  await browser.see('WDC');
  await browser.press('Support the motion');
  await browser.press('Continue');
  await sign();
  office.kimberlite('motion', 'support', 'MO-2006-01', '--as', 'BW');
});

test('any participant can close the motion and carry it out', async () => {
  office.kimberlite('clock', 'advance', '2006-11-06T09:00:00Z');
  office.kimberlite('motion', 'close', 'MO-2006-01', '--result', 'adopted', '--as', 'IN');
  await browser.visit(`http://${node}/record/motion/MO-2006-01`);
  await browser.see('It must be carried out by 4 Feb 2007 08:30 UTC');
  await browser.press('Impose a measure');
  await sign();
  const measure = JSON.parse(office.kimberlite('--json', 'show', 'measure/M-AE'));
  assert.deepEqual((measure.record ?? measure).approvers, ['WDC']);
  await browser.visit(`http://${node}/scheme`);
  await browser.see('Adopted decisions');
  const textOf = (list) => browser.run('return document.getElementById(arguments[0]).innerText', list);
  assert.doesNotMatch(await textOf('matters'), /MO-2006-01/);
  assert.match(await textOf('decisions'), /MO-2006-01/);
});

test('a report that is due opens its form, and then appears as submitted', async () => {
  office.kimberlite('clock', 'advance', '2007-01-10T08:00:00Z');
  await until('it is due', async () => (await office.rowsAt(node, 'report_duties?about=2006Q4')).length > 0);
  await browser.visit(`http://${node}/reports`);
  await browser.click('#reports_due button[title^="Report trade statistics"]');
  for (const flow of ['exports', 'imports'])
    await fill({[`${flow}.certificates`]: '2', [`${flow}.weight_centicarats`]: '10', [`${flow}.value_cents`]: '900'});
  assert.equal(await browser.run('return document.querySelector("[name=period]").value'), '2006Q4');
  await browser.press('Continue');
  await browser.see('900.00');
  await sign();
  await browser.see('10.00 ct');
  assert.doesNotMatch(await browser.text(), /^Trade statistics/m);
});
