// Tests what an anonymous visitor of a members-only network finds about participants, reviews and statistics, and what
// members and traders see instead.
import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';
import * as office from '../support/office.mjs';
import {until} from '../support/wait.mjs';

let browser;

const production = (period, carats, more) => ({action: 'stats.production', period, carats, ...more});
const recommendation = (id, review) =>
    ({action: 'recommendation.make', id, review, text: 'SECRET advice', owner: 'BW', due_date: '2007-06-30'});
/// The events as [day, signer, event]. Every text that must not be public contains "SECRET".
const history = [
  ['2007-01-02', 'BW', production('2005', '31890000.00', {usd: '2870000000.00', source: 'yearbook'})],
  ['2007-01-02', 'GH', production('2005', '1013000.00', {source: 'yearbook'})],
  [
    '2007-01-02', 'BW',
    {action: 'review.record', id: 'RV-BW', round: 1, from_date: '2004-06-14', to_date: '2004-06-18', leader: 'IN'}
  ],
  ['2007-01-02', 'IN', {action: 'review.confirm', id: 'RV-BW'}],
  ['2007-01-02', 'EC', {action: 'review.open_round', round: 2}],
  [
    '2007-01-02', 'IN', {action: 'review.invite', id: 'RV-IN', round: 2, from_date: '2008-05-05', to_date: '2008-05-09'}
  ],
  [
    '2007-01-02', 'EC', {
      action: 'review.call',
      id: 'SECRET-1',
      kind: 'experts',
      participant: 'GH',
      from_date: '2008-06-02',
      to_date: '2008-06-03'
    }
  ],
  ['2007-01-02', 'IN', recommendation('R-1', 'RV-BW')],
  ['2007-01-02', 'IN', recommendation('SECRET-2', 'SECRET-1')],
  ['2007-01-02', 'BW', {action: 'recommendation.progress', id: 'R-1', state: 'accepted', text: 'SECRET progress'}],
  [
    '2007-04-02', 'BW', {
      action: 'stats.trade',
      period: '2007Q1',
      exports: {certs: 4, carats: '6000.00', usd: '352000.00'},
      imports: {certs: 0, carats: '0.00', usd: '0.00'}
    }
  ],
  ['2007-12-03', 'BW', production('2007H1', '777.00', {usd: '777.00'})],
];

const territories = ['BE', 'DE'].map((code) => `[[territories]]\nterritory = "${code}"\nparticipant = "EC"\n`).join('');
const network = await startNetwork({
  validators: ['BW'],
  change: (template) =>
      template.replace('clock = "wall"', 'clock = "replay"\ngenesis_time = 2007-01-01T00:00:00Z')
          .replace('log_readers = "public"', 'log_readers = "members"\nparameters.confidential_values = false') +
      territories,
  settings: '\n[access]\nreaders = []\n'
});

const node = network.nodes.BW;

before(async () => {
  const file = `${network.home}.ndjson`;
  const line = ([day, actor, event], at) =>
      JSON.stringify({seq: at + 1, t: `${day}T10:00:00Z`, actor, ...event, expect: 'accepted'});
  writeFileSync(file, history.map(line).join('\n'));
  office.kimberlite('import', file);
  office.issue('BW-0000001', 'IN');
  office.send('BW', {action: 'cert.ship', number: 'BW-0000001', seals: ['S-1']});
  browser = await Browser.open();
  await until(
      'the shipment', async () => (await office.rowsAt(node, 'check?number=BW-0000001'))[0].state === 'shipped');
});
after(() => browser?.close());

/// Opens a page, and returns the rows of the table `selector` once it is there. The cells are separated by " | ".
async function rowsOf(path, selector) {
  if (path) await browser.visit(`http://${node}${path}`);
  await browser.find(`${selector} tbody tr`);
  return browser.run(
      `return [...document.querySelectorAll(arguments[0] + ' :is(tbody, tfoot) tr')]
         .map((row) => [...row.cells].map((cell) => cell.innerText.trim().replace(/\\s+/g, ' ')).join(' | '))`,
      selector);
}
const addressOf = (text) => browser.run(
    'return [...document.querySelectorAll("main a")].find((link) => link.innerText === arguments[0]).getAttribute("href")',
    text);

test('a visitor finds the participants, their countries and the Chair', async () => {
  assert.match(
      (await rowsOf('/participants', '#participants'))[1], /^European Community \| EC .*\| 27 \| Uses this ledger/);
  const text = await browser.text();
  assert.match(text, /Participants\s+5\s+Countries represented\s+31\s/);
  assert.match(text, /Chair\s+European Community\s+Vice-Chair\s+India/);
  assert.match(text, /27 countries, including: Belgium, Germany/);
});

test('a visitor follows the visits and recommendations, and sees nothing unpublished', async () => {
  await browser.press('1 of 5');
  assert.deepEqual(await rowsOf('', '#visits'), [
    'Botswana | Visit outstanding | 18 Jun 2004 | ', 'European Community | Visit outstanding | Not reported | ',
    'Ghana | Visit outstanding | Not reported | ', 'United Arab Emirates | Visit outstanding | Not reported | ',
    'India | Visit planned | Not reported | 5 May 2008'
  ]);
  assert.deepEqual((await rowsOf('', '#reviews')).map((row) => row.split(' | ')[0]), ['RV-IN', 'RV-BW']);
  const [recommended, ...others] = await rowsOf('', '#recommendations');
  assert.match(recommended, /^R-1 \| RV-BW \| Botswana \| Accepted \| .*30 Jun 2007.* \| 2 Jan 2007$/);
  assert.deepEqual(others, []);
  assert.doesNotMatch(await browser.text(), /SECRET/);
  await browser.press('18 Jun 2004');
  await until('only Botswana is listed', async () => (await rowsOf('', '#reviews')).length === 1);
});

test('published figures name those who have not reported, and never show them as 0', async () => {
  assert.deepEqual(
      await rowsOf('/figures', '.published-charts > :first-child'),
      ['2005 incomplete |  | 32,903,000', '2007 |  | Not reported']);
  assert.deepEqual(await rowsOf('/figures?year=2005', '.fold'), [
    'Botswana | 31,890,000.00 ct US$2,870,000,000.00 | Not reported | Not reported',
    'European Community | No mines | Not reported | Not reported',
    'Ghana | 1,013,000.00 ct Value: not reported | Not reported | Not reported',
    'India | Not reported | Not reported | Not reported',
    'United Arab Emirates | No mines | Not reported | Not reported',
    'All participants | 32,903,000.00 ct Value: incomplete Reported by 2 participants | Not reported | Not reported'
  ]);
  assert.deepEqual(await rowsOf('', '.bars'), ['Botswana |  | 31,890,000', 'Ghana |  | 1,013,000']);
  const saved = await browser.savedBy('Download CSV');
  assert.match(saved, /\r\n2005,BW,31890000\.00,2870000000\.00,2005\r\n2005,GH,1013000\.00,,2005\r\n$/);
  assert.match((await rowsOf('/table/published?participant=GH', '.fold'))[0], /^2005 \| 1,013,000\.00 \| 2005$/);
  assert.match(
      (await rowsOf('/table/published?participant=BW', '.fold'))[1], /^2007 \| Not reported \| Not reported \| 4 \|/);
});

test('a figure leads to its reports, which stay hidden for six months', async () => {
  const [latest] = await rowsOf('/participant/BW', '.card:has([data-label=Production])');
  assert.match(
      latest, /^2007 \| Not reported \| 6,000\.00 ct Value: withheld Covers only part of the year \| 0\.00 ct /);
  await browser.press('6,000.00 ct');
  await browser.see('Based on the reports for');
  assert.match((await rowsOf('', '.fold'))[1], /^Exports \| 6,000\.00 ct .* \| Jan\s*–\s*Mar 2007$/);
  assert.doesNotMatch(await browser.text(), /777|1,500/);
});

test('a trader’s own shipments do not pass for its country’s trade', async () => {
  await browser.signIn(node, office.keyFile('BW', 'trader-BW-TRADER-01'));
  assert.match(
      (await rowsOf('/participant/BW', '.card:has([data-label=Production])'))[0],
      /^2007 \| Not reported \| 6,000\.00 ct/);
  await browser.visit(`http://${node}/figures`);
  await browser.see('only the certificates that name your company');
});

test('a member reaches the records behind each figure', async () => {
  await browser.signIn(node, office.keyFile('BW', 'body-BW-AUTHORITY'));
  assert.match((await rowsOf('/reviews', '#recommendations')).join(), /R-1 \| SECRET advice.*SECRET-2/);
  await rowsOf('/figures?list=published&participant=BW&year=2005', '.fold');
  assert.equal(await addressOf('2005'), '/record/statistics/BW-2005');
  await rowsOf('/figures?list=ledger&participant=BW&year=2007', '.bars');
  assert.match((await rowsOf(await addressOf('1,500'), '.fold')).join(), /^BW-0000001 /);
  await rowsOf('/participant/BW', '.card:has([data-label=Production])');
  assert.match((await rowsOf(await addressOf('1,500.00 ct'), '.fold')).join(), /^BW-0000001 /);
  assert.doesNotMatch((await rowsOf('/table/statistics?period=2005', '.fold')).join(), /\| 0\.00/);
});
