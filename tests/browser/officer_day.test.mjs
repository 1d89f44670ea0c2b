// Tests an officer's day: the work queue, ten arrivals at once, discrepancies, and search. The offices are those of the
// United Arab Emirates, which has two.
import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {enrol, invite} from './support/enrolment.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {asPilot, startNetwork} from './support/network.mjs';
import {keyFile, kimberlite, rowsAt} from './support/office.mjs';
import {until} from './support/wait.mjs';

const network = await startNetwork({validators: ['AE'], change: asPilot});
const {nodes} = network;

const clicksMax = 15;
const home = `http://${nodes.AE}`;
const trader = 'AE-TRADER-02';
const company = '=Échantillon Gems, FZE';
const arrivals = Array.from({length: 10}, (_, at) => `BW-00726${20 + at}`);
const [short, atPort, held, late] = [1, 2, 3, 4].map((serial) => `IN-007263${serial}`);
const all = [...arrivals, short, atPort, held, late];
const sealOf = (number) => number.startsWith('BW') ? `S3940${number.slice(-2)}` : `PKT-${number.slice(-2)}`;
let browser;

/// Signs the events on the command line, all at once.
function sendAll(events) {
  const file = join(network.home, 'officer-day.ndjson');
  writeFileSync(file, events.map((event) => JSON.stringify(event)).join('\n'));
  kimberlite('import', file);
}
const sendAs = (office, event) => kimberlite('send', JSON.stringify(event), '--as', 'AE', '--office', office);

function issuing(number) {
  const actor = number.slice(0, 2);
  const goods = {carats: '800.00', usd: '64000.00'};
  const route = {importer: 'AE', exporter_trader: `${actor}-TRADER-01`, importer_trader: trader};
  const source = {basis: 'production', origin: actor};
  return {
    action: 'cert.issue',
    actor,
    number,
    ...route,
    ...source,
    ...goods,
    parcels: 2,
    hs: [{hs: '710231', ...goods}]
  };
}
const shipping = (number) => ({action: 'cert.ship', actor: number.slice(0, 2), number, seals: [sealOf(number)]});

before(async () => {
  sendAll(all.map(issuing));
  sendAll(all.filter((number) => number !== late).map(shipping));
  sendAs('AE-PORT', {action: 'cert.arrive', number: atPort});
  sendAs('AE-AUTHORITY', {action: 'cert.arrive', number: arrivals[0]});
  sendAs('AE-AUTHORITY', {action: 'receipt.hold', number: held, cause: 'the parcel is damaged'});
  browser = await Browser.open();
  await browser.signIn(nodes.AE, keyFile('AE', 'body-AE-AUTHORITY'));
  await browser.visit(`${home}/traders/${trader}`);
  await browser.press('Add details');
  await browser.type('[name=name]', company);
  await browser.press('Save details');
  await browser.see('The company’s details are saved');
});
after(() => browser?.close());

const textsOf = (selector) =>
    browser.run('return [...document.querySelectorAll(arguments[0])].map((one) => one.innerText)', selector);
const listed = () => textsOf('tbody a[href^="/certificate/"]:not(.btn)');
const tabs = () => textsOf('.tabs a');
const rowOf = async (number) => (await textsOf('tbody tr')).find((text) => text.includes(number))?.replace(/\s+/g, ' ');

/// Waits until the list has exactly these certificates, in any order.
async function seeListed(numbers) {
  const wanted = [...numbers].sort().join();
  await until(`the list ${wanted}`, async () => (await listed()).sort().join() === wanted);
}

const savedCsv = () => browser.savedBy('Download CSV');

/// Searches with the box in the header, and returns the path of the page that opens.
async function search(text) {
  await browser.visit(`${home}/import`);
  await browser.enter('[role=search] input', text);
  return browser.waitFor('the result', 'return location.pathname !== "/import" && location.pathname');
}

test('an office sees its own arrivals, and those of other offices only on request', async () => {
  await browser.visit(`${home}/today`);
  await seeListed([...arrivals, short, held]);
  assert.deepEqual(await tabs(), ['Arrivals 12', 'To ship 0', 'Applications 0', 'Discrepancies 0', 'Overdue 0']);
  await browser.waitFor('the count in the title', 'return document.title.startsWith("(12) Work queue")');
  assert.match(
      await rowOf(arrivals[1]), /From: Botswana =Échantillon Gems, FZE 800\.00 2 S394021 Waiting None In transit \d/);
  assert.equal(await browser.run(`return document.querySelector('#select-${held}')`), null);
  await browser.press('Show all offices');
  await browser.see('Show only my office');
  await browser.type('[name=filter]', 'pkt');
  await seeListed([short, atPort, held]);
  assert.match(await savedCsv(), /\r\nIN-0072631,[^,]+,India,"'=Échantillon Gems, FZE",800\.00,2,PKT-31,/);
});

test('a live update keeps the filter, the focus and the selection', async () => {
  await browser.visit(`${home}/today?list=arrivals`);
  await browser.type('[name=filter]', 'pkt');
  await browser.click(`#select-${short}`);
  await browser.see('1 selected · 800.00 ct');
  sendAll([shipping(late)]);
  await seeListed([short, held, late]);
  const state = await browser.run(`return [document.querySelector('[name=filter]').value, document.activeElement.id,
      document.activeElement.checked, document.querySelector('.bulk .primary').getAttribute('href')]`);
  assert.deepEqual(state, ['pkt', `select-${short}`, true, `/several/receipt.confirm?numbers=${short}`]);
});

// Under the default receipt policy, the reported shortfall also puts the goods on hold.
test('a discrepancy that the importer reports reaches the open queue', async () => {
  sendAs(trader, {
    action: 'receipt.acknowledge',
    number: short,
    carats: '724.29',
    usd: '57943.20',
    parcels: 2,
    seals_intact: false
  });
  await browser.see(
      `A new discrepancy has been reported for certificate ${
          short}. The importing trader did not confirm intact seals. ` +
      'The importing trader reports 724.29 ct, but 800.00 ct were declared.');
  assert.match(await rowOf(short), / Discrepancy /);
  await browser.click('.tabs a[href*="list=discrepancies"]');
  await browser.click(`a.btn[href="/certificate/${short}"]`);
  await browser.see('724.29');
});

test(`ten arrivals take at most ${clicksMax} clicks from the queue to signed receipts`, async () => {
  const delivery = {action: 'receipt.acknowledge', carats: '800.00', parcels: 2, seals_intact: true};
  for (const number of arrivals) sendAs(trader, {...delivery, number});
  await browser.visit(`${home}/today`);
  browser.clicks = 0;
  await browser.type('[name=filter]', 's394');
  await seeListed(arrivals);
  await browser.click('#select-all');
  await browser.see('10 selected · 8,000.00 ct');
  await browser.press('Enter weights for 10 shipments');
  await browser.find(`input[name="${arrivals[0]}"]`);
  // Each weight takes a click into its field, although Enter would move there too.
  for (const number of await browser.run('return new URLSearchParams(location.search).get("numbers").split(",")'))
    await browser.type(`input[name="${number}"]`, '800');
  await browser.click('#all-seals');
  await browser.press('Continue');
  await browser.click('.review button.primary');
  await browser.see('The import of 10 shipments is confirmed.');
  assert.ok(browser.clicks <= clicksMax, `${browser.clicks} clicks`);
  const rows = await rowsAt(nodes.AE, `certificates?number.from=${arrivals[0]}&number.to=${arrivals.at(-1)}`);
  assert.deepEqual(rows.map((row) => [row.state, row.received_centicarats]), arrivals.map(() => ['confirmed', 80_000]));
});

test('a disputed receipt reaches only the office that signed it', async () => {
  const [disputed] = arrivals;
  sendAs(trader, {action: 'receipt.dispute', number: disputed, cause: 'one stone is <b>missing</b>'});
  await browser.visit(`${home}/today?list=discrepancies`);
  await browser.see('The importer disputes the recorded import details: “one stone is <b>missing</b>”');
  await browser.signIn(nodes.AE, keyFile('AE', 'body-AE-PORT'));
  await browser.visit(`${home}/today?list=discrepancies`);
  await seeListed([short]);
  await browser.visit(`${home}/today?list=arrivals`);
  await seeListed([short, atPort, late]);
  await browser.signIn(nodes.AE, keyFile('AE', 'body-AE-AUTHORITY'));
});

test('a search opens the only match of a number or of a part of a seal', async () => {
  for (const text of ['72628', 'bw 72628', 'BW-OO72628', '394028', 's３９４０２８'])
    assert.equal(await search(text), '/certificate/BW-0072628', text);
});

test('a search lists the matches of a trader, company, country or state', async () => {
  assert.equal(await search('echantillon'), '/certificates');

  const cases = [
    ['ÉCHANTILLON gems', all], ['trader-02', all], ['botswana', arrivals], ['emirates', all], ['In transit', [late]],
    ['held', [short, held]]
  ];
  for (const [text, numbers] of cases) {
    await browser.visit(`${home}/certificates?text=${encodeURIComponent(text)}`);
    await seeListed(numbers);
  }
  await browser.see('2 certificates · Held · 1,600.00 ct · US$128,000.00');
  assert.match(await savedCsv(), /\r\nIN-0072631,held,IN,AE,.*,"'=Échantillon Gems, FZE"\r\n/);
  await browser.run('localStorage.setItem("kimberlite-language", "ru")');
  await browser.visit(`${home}/certificates?text=${encodeURIComponent('ботсв')}`);
  await seeListed(arrivals);
  await browser.run('localStorage.removeItem("kimberlite-language")');
});

test('the list keeps its filters in the URL, and explains an empty result', async () => {
  await browser.visit(`${home}/table/search?text=pkt`);
  await seeListed([short, atPort, held, late]);
  await browser.choose('state', 'held');
  await seeListed([short, held]);
  assert.equal(await browser.run('return location.pathname + location.search'), '/certificates?text=pkt&state=held');
  await search('Atlantis');
  await browser.see('No certificates match “Atlantis”. Check the spelling or clear the filters.');
});

test('a late report is overdue and links to its form', async (context) => {
  const proxy = await FaultProxy.open(nodes.AE);
  context.after(() => proxy.stop());
  const report = {
    participant: 'AE',
    duty: 'report of trade',
    duty_id: 'report_of_trade',
    page: '/events/stats.trade/2007Q1',
    about: '2007Q1',
    due: '2007-05-31',
    event: 'stats.trade',
    days_late: 9
  };
  proxy.change = (path, content) =>
      path.startsWith('/v1/work_queue') ? JSON.stringify({...JSON.parse(content), rows: [report]}) : undefined;
  await browser.signIn(new URL(proxy.address).host, keyFile('AE', 'root'));
  await browser.click('.tabs a[href*="list=overdue"]');
  await browser.see('Overdue since 31 May 2007');
  assert.deepEqual(
      await browser.run('return [...document.querySelectorAll("tbody a")].map((one) => one.pathname)'),
      ['/events/stats.trade/2007Q1']);
});

test('an office that the tables do not list gets its participant’s work', async (context) => {
  const proxy = await FaultProxy.open(nodes.AE);
  context.after(() => proxy.stop());
  const unknown = await fetch(`${home}/v1/work_queue?participant=AE&office=AE-NEW`);
  const refusal = await unknown.text();
  proxy.intercept = (path, request, content, response) =>
      /^\/v1\/(work_queue|today)\?.*office=/.test(path) && response.writeHead(unknown.status).end(refusal);
  await browser.signIn(new URL(proxy.address).host, keyFile('AE', 'body-AE-PORT'));
  await browser.see(atPort);
  await browser.signIn(nodes.AE, keyFile('AE', 'body-AE-AUTHORITY'));
});

test('an enrolment, and a trader’s message, reach the queue of the office concerned', async (context) => {
  const phone = await Browser.open();
  context.after(() => phone.close());
  const {link, trader: invited} = await invite(browser, nodes.AE, {name: 'Specimen Stones FZE'});
  await enrol(phone, link);
  await phone.signIn(nodes.AE, keyFile('AE', `trader-${trader}`));
  await phone.visit(`${home}/my/${arrivals[1]}?form=discrepancy`);
  await phone.type('[name=description]', 'one parcel was wet');
  await phone.click('form button.primary');
  await phone.find('#notice');
  await browser.visit(`${home}/today?list=enrolments`);
  await browser.see('Specimen Stones FZE');
  await browser.find(`a.btn[href="/traders/${invited}"]`);
  await browser.visit(`${home}/today?list=discrepancies`);
  await browser.see('Message from the trader: “one parcel was wet”');
  await browser.signIn(nodes.AE, keyFile('AE', 'body-AE-PORT'));
  await browser.find('.tabs');
  assert.deepEqual(await tabs(), ['Arrivals 3', 'Discrepancies 1', 'Overdue 0']);
});

test('the queue asks a visitor to sign in, and sends a trader to its shipments', async () => {
  await browser.signIn(nodes.AE, keyFile('AE', `trader-${trader}`));
  await browser.visit(`${home}/today`);
  await browser.waitFor('the trader’s page', 'return location.pathname === "/my"');
  await browser.signOut();
  await browser.visit(`${home}/today`);
  await browser.find('.sign-in');
  assert.doesNotMatch(await browser.text(), /IN-00726/);
});
