// Tests the statistics page: the selection applies to the charts, map, tables and downloads, and is kept in the URL.
import assert from 'node:assert/strict';
import {readdirSync, readFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {importConsole} from './support/console_modules.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, kimberlite, rowsAt, send} from './support/office.mjs';

const {nodes} = await startNetwork({validators: ['BW']});
const page = `http://${nodes.BW}/figures`;
const year = String(new Date().getUTCFullYear());
globalThis.navigator ??= {
  languages: ['en']
};
const {english, mostSevere} = await importConsole(['words/words_en', 'charts/anomalies']);
let browser;

const rowsOf = (query) => rowsAt(nodes.BW, query);
/// Returns the node's total carats for these conditions, formatted as on the page.
async function carats(conditions) {
  const [{centicarats}] = await rowsOf(`flows?${conditions}&sums=`);
  return Math.round(centicarats / 100).toLocaleString('en');
}
const search = () => browser.run('return location.search');
/// Returns the titles of the map's flows, such as "India → Botswana: 1,500".
const ways = () =>
    browser.run('return [...document.querySelectorAll(".map g title")].map((title) => title.textContent)');
const tables = () => browser.run(
    'return [...document.querySelectorAll("main footer a[href^=\'/table/flows\']")].map((link) => link.search)');

before(async () => {
  // The gap between these two numbers triggers the anomaly for unused numbers.
  for (const number of ['IN-8000001', 'IN-8900000']) {
    issue(number, 'EC');
    send('IN', {action: 'cert.ship', number, seals: ['S-1']});
  }
  issue('EC-8000001', 'BW');
  send('EC', {action: 'cert.ship', number: 'EC-8000001', seals: ['S-1']});
  browser = await Browser.open();
});
after(async () => browser?.close());

test('a participant and a year change bars, map and tables alike', async () => {
  await browser.visit(page);
  await browser.see(`Exported: ${await carats('flow=export')} carats`);
  assert.ok((await ways()).some((way) => way.startsWith('European Community → Botswana: ')));

  await browser.choose('participant', 'IN');
  await browser.see(`Exported: ${await carats('flow=export&participant=IN')} carats`);
  assert.equal(await search(), '?participant=IN');
  const shown = await ways();
  assert.ok(shown.length > 0 && shown.every((way) => way.includes('India')), shown.join('\n'));
  const behind = await tables();
  assert.ok(
      behind.length >= 2 && behind.every((conditions) => conditions.includes('participant=IN')), behind.join('\n'));

  await browser.choose('year', year);
  await browser.see(`India · ${year}`);
  assert.equal(await search(), `?participant=IN&year=${year}`);
  assert.ok((await tables()).every((conditions) => conditions.includes(`participant=IN&year=${year}`)));
});

test('the URL keeps the selection, and Back restores the previous one', async () => {
  await browser.visit(`${page}?participant=IN&year=${year}`);
  await browser.see(`Exported: ${await carats(`flow=export&participant=IN&year=${year}`)} carats`);
  assert.deepEqual(
      await browser.run('return [...document.querySelectorAll("main select")].map((select) => select.value)'),
      ['IN', year]);
  await browser.choose('participant', 'EC');
  await browser.see(`European Community · ${year}`);
  await browser.back();
  await browser.see(`India · ${year}`);
  await browser.visit(`${page}?year=2007`);
  await browser.see('No export figures reported');
  assert.doesNotMatch(await browser.text(), /: 0 carats/);
});

test('the CSV download has the selected rows, in carats', async () => {
  await browser.visit(`${page}?participant=IN`);
  await browser.see('Exported: ');
  const [head, ...lines] = (await browser.savedBy('Download CSV')).trim().split('\r\n');
  assert.match(head, /^participant,.*,carats,/);
  assert.ok(lines.length > 0 && lines.every((line) => line.startsWith('IN,export,')), lines.join('\n'));
});

test('on a public network, a visitor reaches the published figures and the reviews', async () => {
  await browser.visit(`${page}?participant=GH`);
  await browser.press('Published statistics');
  await browser.see('Not reported. No figures have been published');
  assert.equal(await search(), '?list=published&participant=GH');
  await browser.click('.nav a[href="/more"]');
  await browser.press('Review visits');
  await browser.find('#visits td');
  assert.doesNotMatch(await browser.text(), /only participants and observers|Only members/);
});

test('anomalies are shown as sentences, with units and a link', async () => {
  await browser.visit(`${page}?participant=IN`);
  await browser.press('Anomalies');
  await browser.see('Skipped certificate numbers: 899,998 (from \u2066IN-8000002\u2069 to \u2066IN-8899999\u2069).');
  const [line] = await browser.run(`return [...document.querySelectorAll('.anomalies li')]
    .filter((line) => line.textContent.includes('899,998')).map((line) => [line.querySelector('.tag').textContent,
                                                                         line.querySelector('a').pathname])`);
  assert.deepEqual(line, ['Investigate', '/participant/IN']);
  assert.equal(await search(), '?participant=IN');
});

test('anomalies with the same subject and sentence name their records', async () => {
  for (const id of ['NEED-1', 'NEED-2']) {
    send('BW', {action: 'assistance.need', id, kind: 'training', text: 'Valuation'});
    for (const donor of ['EC', 'IN'])
      send(donor, {action: 'assistance.offer', id, text: 'A course', until_date: `${Number(year) + 1}-01-31`});
  }
  await browser.visit(`http://${nodes.BW}/indicators?participant=BW`);
  for (const id of ['NEED-1', 'NEED-2'])
    await browser.see(`2 donors have offered assistance for the same request. ${id}`);
});

test('the node selects the anomalies of the year, except those without a period', async () => {
  const views = readdirSync('node/tables/views').map((name) => readFileSync(`node/tables/views/${name}`, 'utf8'));
  const undated = [...views.join('').matchAll(/'(A\d+)' AS indicator.*(?:''|NULL) AS period/g)].map(([, name]) => name);
  await browser.visit(`http://${nodes.BW}/indicators?participant=BW&year=${year}`);
  await browser.see('2 donors have offered assistance for the same request. NEED-1');
  await browser.run('performance.clearResourceTimings()');
  await browser.visit(`http://${nodes.BW}/indicators?participant=BW&year=${year - 1}`);
  await browser.see(english.no_anomalies);
  const unlimited = await browser.run(`return performance.getEntriesByType('resource').map(({name}) => new URL(name))
      .filter(({pathname, searchParams}) => pathname === '/v1/anomalies' && !searchParams.has('period.from'))
      .map(({searchParams}) => searchParams.get('indicator'))`);
  assert.deepEqual(new Set(unlimited), new Set(undated));
});

test('the page has every row of the overview, and a group leads to its anomalies', async () => {
  for (let serial = 1; serial < 16; serial += 2) issue(`BW-${7000000 + serial}`, 'EC');
  for (const [number, importer] of [['IN-8000001', 'EC'], ['EC-8000001', 'BW']])
    send(importer, {action: 'receipt.confirm', number, carats: '1.00', cause: 'weighed at the office'});
  await browser.visit(`http://${nodes.BW}/indicators`);
  await browser.see('2 donors have offered assistance for the same request. NEED-2');
  const overview = await rowsOf('anomalies?overview=1');
  assert.equal(await browser.run('return document.querySelectorAll(".anomalies li").length'), overview.length);
  await browser.see(english.odd_differing_weights_group);
  await browser.visit(await browser.run(`return document.querySelector('.anomalies a[href*="indicator=A01"]').href`));
  await browser.see('IN/EC');
  const group = overview.find(({quantity}) => quantity === 'differing_weights_group');
  assert.equal(await browser.run('return document.querySelectorAll("tbody tr").length'), Number(group.value));
  assert.match(kimberlite('anomalies'), /differing_weights_group[^]*kimberlite query anomalies indicator=A01/);
  for (const format of ['--csv', '--json']) assert.match(kimberlite('anomalies', format), /mirror_carats_pct/);

  await browser.visit(`http://${nodes.BW}/indicators`);
  await browser.press('Warning signs and their usual explanations');
  await browser.see('A47');
  assert.doesNotMatch(await browser.text(), /A06/);
});

test('sixty anomalies fit on the page, and no indicator displaces the others', () => {
  const many = (length, level, indicator = {}) => Array.from({length}, () => ({row: {level}, indicator}));
  const levels = mostSevere([...many(5, 'watch'), ...many(70, 'ask')]).map(({row}) => row.level);
  assert.deepEqual(levels, [...Array(55).fill('ask'), ...Array(5).fill('watch')]);
});

test('on a phone, the map names its countries in letters of normal size', async () => {
  await browser.setWidth(360);
  await browser.visit(`${page}?participant=IN`);
  await browser.find('.map text');
  const labels = await browser.run(`return [...document.querySelectorAll('.map text')]
    .map((label) => [label.textContent, label.getBoundingClientRect().height])`);
  assert.ok(labels.some(([name]) => name === 'India') && labels.every(([, height]) => height >= 12), labels.join());
  assert.equal(await browser.run('return document.documentElement.scrollWidth'), 360);
});

test('a new network reports no anomalies for earlier periods', async () => {
  const odd = await rowsOf('anomalies?limit=1000');
  assert.ok(odd.length > 0);
  assert.deepEqual(odd.filter(({period}) => period && !period.startsWith(year)), []);
});

test('each indicator has its sentence', async () => {
  const watched = (await rowsOf('indicators?limit=1000')).filter((row) => !row.not_here);
  assert.ok(watched.length > 20);
  // These each measure several things, which have names of their own.
  const names = watched.map(({indicator}) => indicator).filter((name) => !['A26', 'A33', 'A40', 'A47'].includes(name));
  const wanted = [
    ...names, 'missing_reports', 'report_days_late', 'importer_vs_declared_pct', 'importer_vs_confirmed_pct', 'urgent',
    'ask', 'watch', 'cancelled_carats', 'redirected_carats', 'returned_carats', 'lost_origin_carats',
    'banned_write_off_carats', 'banned_write_offs_group',
    ...watched.filter((row) => row.group_name).map((row) => `${row.group_name}_group`)
  ];
  assert.deepEqual(wanted.filter((name) => !(`odd_${name}` in english)), []);
});
