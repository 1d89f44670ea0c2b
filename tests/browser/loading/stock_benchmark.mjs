// Measures the form for a new certificate and the page Stock in Chromium, with 100 and with 100,000 lots in stock. It
// alternates between two networks, and prints the median times and their ratio. This is a benchmark and asserts nothing
// about time, so run it on an idle machine:
//
//   tests/browser/run build/release tests/browser/loading/stock_benchmark.mjs
//
// The lots are confirmed imports that are written straight into a node's tables, because signing 300,000 events would
// take minutes. They are missing from the ledger's state, so the node finds no concerns about them.
import {execFileSync} from 'node:child_process';

import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';
import {issue, keyFile, rowsAt} from '../support/office.mjs';
import {until} from '../support/wait.mjs';

const sizes = [100, 100_000];
const links = [
  {name: 'loopback', rounds: 21, latency: 0, bytesPerSecond: -1},
  {name: '1 Mbit/s, 200 ms', rounds: 3, latency: 200, bytesPerSecond: 1_000_000 / 8},
];
const firstNumber = 1_000_000;

/// Adds imports from 30 traders and three origins, one every 20 minutes. It drops the triggers, which is faster. The
/// node restores them at its next start, and recomputes their tables.
const addImports = `
import sqlite3, sys
with sqlite3.connect(sys.argv[1]) as tables:
    for (name,) in tables.execute("SELECT name FROM sqlite_schema WHERE type = 'trigger'").fetchall():
        tables.execute("DROP TRIGGER " + name)
    tables.execute("""
        INSERT INTO certificates (key, number, state, exporter, importer, importer_trader, basis, origin, parcels, issued,
          shipped, received, weight_centicarats, received_centicarats, drawn_centicarats, value_cents, received_value_cents,
          export_date, export_quarter, import_date, import_quarter, left_centicarats, frozen_centicarats)
        WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?),
          imports AS (SELECT i, 'AE-' || (${firstNumber} + i) AS id,
                             strftime('%Y-%m-%dT%H:%M:%SZ', 'now', (20 * (i - 100001)) || ' minutes') AS at FROM n)
        SELECT id, id, 'confirmed', 'AE', 'BW', printf('BW-TRADER-%02d', 1 + i % 30), 'reexport',
               substr('AONAZA', 1 + i % 3 * 2, 2), 1, at, at, at, 10000, 10000, 0, 500000, 500000,
               date(at), quarter, date(at), quarter, 10000, 0
        FROM (SELECT *, strftime('%YQ', at) || ((strftime('%m', at) + 2) / 3) AS quarter FROM imports)""",
        (int(sys.argv[2]),))`;

/// Starts a network with this many lots, and signs in to it in a new window.
async function openOffice(browser, lots) {
  const network = await startNetwork({validators: ['BW']});
  issue('BW-0000001', 'IN');
  await network.catchUp();
  await network.stop('SIGTERM');
  execFileSync('python3', ['-c', addImports, network.fileOf('BW', 'data/tables/ledger.sqlite'), String(lots)]);
  await network.start();
  const countLots = async () =>
      (await rowsAt(network.nodes.BW, 'stock_totals?participant=BW&origin=all&sums='))[0].lots;
  await until(`the stock has ${lots} lots`, async () => await countLots() === lots);
  await browser.openWindow('window');
  await browser.command('Network.enable');
  await browser.signIn(network.nodes.BW, keyFile('BW', 'body-BW-AUTHORITY'));
  return {lots, tab: browser.tab};
}

/// Runs in the page. It opens `path`, or enters `value` into the control `input`, and returns the milliseconds until
/// the page has a new element that matches `shows`.
function measure({path, input, value, shows}) {
  const [begun, before] = [performance.now(), document.querySelector(shows)];
  return new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if ([null, before].includes(document.querySelector(shows))) return;
      observer.disconnect();
      resolve(performance.now() - begun);
    });
    observer.observe(document, {childList: true, subtree: true});
    if (path) {
      history.pushState(null, '', path);
      return void dispatchEvent(new PopStateEvent('popstate'));
    }
    const control = Object.assign(document.querySelector(input), value ? {value} : {checked: true});
    control.dispatchEvent(new Event('input', {bubbles: true}));
  });
}

function stepsFor(lots) {
  const search = (value) => ({input: '[name=stock_filter]', value, shows: '#stock-picker tbody'});
  return {
    'the form': {path: '/new', shows: 'form.certificate'},
    'its choice of sources': {input: '[name=basis][value=reexport]', shows: '[name=source_method]'},
    'its list of lots': {input: '[name=source_method][value=named]', shows: '#stock-picker tbody'},
    'a search for an origin': search('Namibia'),
    'a search for a whole number': search(`AE-${firstNumber + lots}`),
    'a search for digits that only the newest lot has': search(String(firstNumber + lots)),
    'the page Stock': {path: '/stock', shows: '#stock tbody'},
  };
}

const median = (values) => values.sort((one, other) => one - other)[values.length >> 1];

async function compare(browser, offices, {name, rounds, latency, bytesPerSecond}) {
  const conditions = {offline: false, latency, downloadThroughput: bytesPerSecond, uploadThroughput: bytesPerSecond};
  const times = {};
  for (let round = 0; round < rounds; ++round) {
    for (const [at, {lots, tab}] of offices.entries()) {
      await browser.toWindow(tab);
      await browser.command('Network.emulateNetworkConditions', conditions);
      for (const [what, step] of Object.entries(stepsFor(lots)))
        (times[what] ??= [[], []])[at].push(await browser.run(measure, step));
      await browser.run('localStorage.clear()');  // Otherwise the form would offer to restore its input.
    }
  }
  for (const [what, both] of Object.entries(times)) {
    const [small, large] = both.map(median);
    console.log(`| ${name} | ${what} | ${small.toFixed(0)} | ${large.toFixed(0)} | ${(large / small).toFixed(2)} |`);
  }
}

const browser = await Browser.open();
try {
  const offices = [];
  for (const lots of sizes) offices.push(await openOffice(browser, lots));
  console.log(`| link | until the browser has | ${sizes.map((lots) => `${lots} lots (ms)`).join(' | ')} | ratio |`);
  for (const link of links) await compare(browser, offices, link);
} finally {
  await browser.close();
}
process.exit();  // which also stops the networks
