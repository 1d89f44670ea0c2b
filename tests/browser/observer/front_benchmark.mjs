// Measures a first visit to the front page in Chromium, at 400 kbit/s with a round trip of 300 ms, in every language.
// It prints the median times until the form works and until the overview is drawn. This is a benchmark and asserts
// nothing, so run it on an idle machine:
//
//   node tests/browser/observer/front_benchmark.mjs http://HOST:PORT     against a running node
//   tests/browser/run build/release tests/browser/observer/front_benchmark.mjs     against the test network
//
// Chromium delays each request by one round trip, and does not simulate the TCP and TLS handshakes. Add 600 ms for
// them.
import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';

const address = process.argv[2] ?? `http://${(await startNetwork()).nodes.BW}`;
const slowLine = {
  offline: false,
  latency: 300,
  downloadThroughput: 400_000 / 8,
  uploadThroughput: 400_000 / 8
};
const visitsPerLanguage = 3;

/// Runs in the page before its own scripts. It records when each element first exists, and the bytes received by then.
const recorder = `window.seen = {};
  new MutationObserver(() => {
    for (const id of ['number', 'totals']) {
      if (seen[id] || !document.getElementById(id)) continue;
      const responses = ['navigation', 'resource'].flatMap((type) => performance.getEntriesByType(type));
      seen[id] = {ms: performance.now(), bytes: responses.reduce((sum, one) => sum + one.transferSize, 0)};
    }
  }).observe(document, {childList: true, subtree: true});`;

async function firstVisit(browser) {
  await browser.go('about:blank');
  await browser.command('Network.clearBrowserCache');
  await browser.command('Storage.clearDataForOrigin', {origin: address, storageTypes: 'all'});
  await browser.go(`${address}/`);
  return browser.waitFor('the overview', 'return seen.totals && seen');
}

const median = (values) => Math.round(values.sort((one, other) => one - other)[values.length >> 1]);

const browser = await Browser.open({paints: true});
try {
  await browser.command('Network.enable');
  await browser.command('Network.emulateNetworkConditions', slowLine);
  await browser.beforeEachPage(recorder);
  const userAgent = await browser.run('return navigator.userAgent');
  for (const language of ['en', 'fr', 'pt', 'ru', 'ar', 'zh']) {
    await browser.command('Network.setUserAgentOverride', {userAgent, acceptLanguage: language});
    const visits = [];
    while (visits.length < visitsPerLanguage) visits.push(await firstVisit(browser));
    const result = (id) =>
        `${median(visits.map((one) => one[id].ms))} ms (${median(visits.map((one) => one[id].bytes))} bytes)`;
    const shown = await browser.run('return document.documentElement.lang');
    console.log(`${shown}: form ${result('number')}, overview ${result('totals')}`);
  }
} finally {
  await browser.close();
}
process.exit();  // which also stops the test network
