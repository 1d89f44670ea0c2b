// Checks the accessibility of the observers' pages.
import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';
import {issue, kimberlite, rowsAt, send} from '../support/office.mjs';

import {assertAccessible, findingsHere, selectLanguage, skip} from './checks.mjs';
import {digest, issueCertificates, ofObservers, reexported} from './pages.mjs';

const network = await startNetwork({validators: ['AE']});
const {nodes} = network;
let browser;

before(async () => {
  issueCertificates();
  recordObservedTrade();
  browser = await Browser.open({paints: true});
});
after(() => browser?.close());

/// Records a chain of custody from a mine to a re-export, a review with its report, a published figure and a contact.
function recordObservedTrade() {
  const source = 'BW-0000021';
  const mined = new Date().toISOString().slice(0, 10);
  const licence = {id: 'BW-L-21', kind: 'mine', holder: 'MINE-1', area: 'BW-ORAPA', until_date: '2099-12-31'};
  send('BW', {action: 'licence.grant', ...licence});
  send('BW', {action: 'production.note', id: 'BW-P-21', licence: licence.id, carats: '1500.00', mined_date: mined});
  issue(source, 'IN');
  send('BW', {action: 'export.note', number: source, sources: [{note: 'BW-P-21', carats: '1500.00'}]});
  send('BW', {action: 'cert.ship', number: source, seals: ['S-1']});
  send('IN', {action: 'receipt.confirm', number: source});
  const sources = [{number: source, carats: '1000.00'}, {number: 'OPEN-IN-03', carats: '500.00'}];
  issue(reexported, 'AE', {basis: 'reexport', origin: '', sources});
  const visit = {id: 'RV-21', round: 1, from_date: '2004-06-14', to_date: '2004-06-18', leader: 'IN', digest};
  send('BW', {action: 'review.record', ...visit});
  send('IN', {action: 'review.confirm', id: visit.id});
  send('BW', {action: 'document.add', digest, bytes: 90_000, type: 'pdf', audience: 'public', review: visit.id});
  send('BW', {action: 'stats.production', period: '2005', carats: '31890000.00', source: 'yearbook'});
  kimberlite('contact', 'publish', 'BW', '--as', 'BW', '--name', 'Ministry of Mines', '--email', 'kp@example.org');
}

test('the observers’ pages have no violations', {skip}, async () => {
  const [{envelope_id: id}] = await rowsAt(nodes.AE, `events?number=${reexported}`);
  const awaited = new Map([...ofObservers].map(([page, element]) => [page.replace('/ID', `/${id}`), element]));
  await assertAccessible(browser, nodes.AE, [...awaited.keys()], awaited);
});

test('further states of the observers’ pages have no violations', {skip}, async () => {
  const all = [];
  const states = [
    ['explorer/events', 'main a[href^="/envelope/"]'],
    ['explorer/office?participant=BW&id=BW-AUTHORITY', 'main a[href^="/envelope/"]'],
    ['explorer/epochs', 'main a[href^="/epoch/"]'],
    ['explorer/search?text=nothing', '#ledger-search'],
    [`envelope/${'0'.repeat(64)}`, 'main h1'],
    ['#BW-0000021', '.verdict .contact'],
    [`custody/${reexported}`, '.flow-box'],
  ];
  for (const [page, element] of states) {
    await browser.visit(`http://${nodes.AE}/${page}`);
    await browser.find(element);
    all.push(...await findingsHere(browser, page, 'en'));
  }
  await browser.press('View as table');
  all.push(...await findingsHere(browser, 'the chain as a table', 'en'));
  assert.deepEqual(all, []);
});

test('an accepted and a rejected evidence file have no violations', {skip}, async () => {
  const all = [];
  const evidence = Buffer.from(await (await fetch(`http://${nodes.AE}/v1/custody/${reexported}`)).arrayBuffer());
  const cases = [['accepted', evidence, '.flow-box'], ['rejected', evidence.subarray(1), '.verdict h2']];
  for (const language of ['en', 'ar']) {
    await selectLanguage(browser, language);
    for (const [outcome, bytes, element] of cases) {
      const path = `${network.home}/${outcome}.kimberlite-evidence`;
      writeFileSync(path, bytes);
      await browser.visit(`http://${nodes.AE}/verify`);
      await browser.chooseFile('#evidence-file', path);
      await browser.find(element);
      all.push(...await findingsHere(browser, `the ${outcome} file`, language));
    }
  }
  await selectLanguage(browser, 'en');
  assert.deepEqual(all, []);
});
