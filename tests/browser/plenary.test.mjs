// Replays the Plenary of November 2006 in the console: during the meeting, one participant proposes a measure, others
// review and support it, and one carries it out. The network's clock is set to that week.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from './browser.mjs';
import {startNetwork} from './own_network.mjs';

let browser, node, office, bash;

before(async () => {
  const own = startNetwork(
      (template) => template.replace('clock = "wall"', 'clock = "replay"\ngenesis_time = 2006-10-16T08:00:00Z'));
  bash = own.bash;
  node = own.nodes.BW;
  office = await import('./office.mjs');
  office.kimberlite(
      'meeting', 'convene', 'PLENARY-2006', '--kind', 'plenary', '--place', 'Gaborone', '--begins',
      '2006-11-06T08:00:00Z', '--ends', '2006-11-09T18:00:00Z');
  office.kimberlite('clock', 'advance', '2006-11-06T08:00:00Z');
  for (const code of ['BW', 'EC', 'IN']) office.kimberlite('meeting', 'sign-in', 'PLENARY-2006', '--as', code);
  browser = await Browser.open();
});
after(async () => {
  await browser?.close();
  bash?.('stop_network "$1"');
});

const signIn = (code) => browser.signIn(node, office.keyFile(code, 'root'));
async function fill(fields) {
  for (const [name, value] of Object.entries(fields)) await browser.type(`[name="${name}"]`, value);
}
async function sign() {
  await browser.see('Review before signing');
  await browser.press('Sign');
  await browser.until('it is signed', () => browser.run('return !document.querySelector(".preview")'));
}

test('a participant proposes a measure to the meeting', async () => {
  await signIn('BW');
  await browser.press('Reports and decisions');
  await browser.see('Propose a motion');
  await browser.run(`
    const list = [...document.querySelectorAll('section')].find((one) => /^Propose a motion/.test(one.innerText));
    [...list.querySelectorAll('li')].find((one) => /measure.impose/.test(one.innerText)).querySelector('button').click();`);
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
  await browser.see('Signed and recorded');
});

test('other participants see the motion’s support and its event', async () => {
  await signIn('IN');
  await browser.go(`http://${node}/scheme`);
  await browser.see('0 of 2 required supporters');
  await browser.see('PLENARY-2006');
  await browser.press('MO-2006-01');
  await browser.see('What the motion allows');
  await browser.see('WDC');
  await browser.press('Support a motion');
  await browser.press('Continue');
  await sign();
  office.kimberlite('motion', 'support', 'MO-2006-01', '--as', 'BW');
});

test('any participant can close the motion and carry it out', async () => {
  office.kimberlite('clock', 'advance', '2006-11-06T09:00:00Z');
  office.kimberlite('motion', 'close', 'MO-2006-01', '--result', 'adopted', '--as', 'IN');
  await browser.go(`http://${node}/record/motion/MO-2006-01`);
  await browser.see('It can be carried out until Feb 4, 2007 08:30 UTC');
  await browser.press('Impose an embargo, a suspension or another measure');
  await sign();
  const measure = JSON.parse(office.kimberlite('--json', 'show', 'measure/M-AE'));
  assert.deepEqual((measure.record ?? measure).approvers, ['WDC']);
  await browser.go(`http://${node}/scheme`);
  await browser.see('Meetings');
  assert.doesNotMatch(await browser.text(), /MO-2006-01/);
});
