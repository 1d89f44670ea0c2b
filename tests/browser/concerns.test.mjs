// Asks every page about every kind of concern, and about clean certificates. The histories are those of
// tests/data/concerns.json. Each page either shows a case's concern, or states below why the case does not apply to it.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {randomBytes} from 'node:crypto';
import {readFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {readConcernTexts} from './support/console_modules.mjs';
import {startNetwork} from './support/network.mjs';
import * as office from './support/office.mjs';

const table = JSON.parse(readFileSync('tests/data/concerns.json', 'utf8'));
const texts = readConcernTexts();
/// The other cases need a network under older rules. The pages treat their concerns like any other.
const cases = table.cases.filter(({network}) => !network);
const [clean] = cases.filter(({code, stage}) => !code && stage === 'under_way').map(({number}) => number);
let browser;

const network =
    await startNetwork({template: 'tests/data/concerns/network.toml', settings: '\n[access]\nreaders = []\n'});

const node = network.nodes.EC;

before(async () => {
  execFileSync('/usr/bin/python3', ['tests/cluster/concerns/histories.py', process.env.KIMBERLITE, network.home]);
  browser = await Browser.open();
});
after(() => browser?.close());

const signIn = (code, key = `body-${code}-AUTHORITY`) => browser.signIn(node, office.keyFile(code, key));
const numberWith = (code, stage = 'under_way') => cases.find((one) => one.code === code && one.stage === stage).number;
const exporterOf = ({number}) => number.slice(0, 2);
const count = (selector) => browser.run('return document.querySelectorAll(arguments[0]).length', selector);

/// Opens a page without loading the console again, and waits for `selector`.
async function open(path, selector) {
  await browser.visit(`http://${node}${path}`);
  await browser.find(selector);
}

/// Returns what the element that matches `selector` shows. With a `number`, it is the table row that begins with it.
function shownIn(selector, number) {
  return browser.waitFor(
      `${selector} ${number ?? ''}`, `const [selector, number] = arguments;
      const place = [...document.querySelectorAll(selector)].find((one) => !number || one.innerText.trim().split(/\\s/)[0] === number);
      const level = (one) => ['stop', 'check', 'note'].find((name) => one.classList.contains(name));
      return place && {
        concerns: [...place.querySelectorAll('[data-concern]')].map((one) => level(one) + ' ' + one.dataset.concern),
        text: place.innerText,
        isSelectable: place.querySelector('[type=checkbox], [data-source]') !== null
      };`,
      selector, number);
}

/// Asserts that exactly the case's concerns are shown, in the console's own words.
function assertShown({code, level, also = [], number}, {concerns, text}, {shownLevel = level, hasTitle = true} = {}) {
  assert.deepEqual(concerns.map((one) => one.split(' ')[1]).sort(), [...code ? [code] : [], ...also].sort(), number);
  assert.doesNotMatch(text, /Not checked|[{}]|[Uu]ndefined|NaN/, number);
  if (!code) return;
  assert.ok(concerns.includes(`${shownLevel} ${code}`), `${number}: ${concerns}`);
  if (hasTitle) assert.ok(text.includes(texts[`concern_title_${code}`]), `${number}: ${text}`);
}

const notCertificates = {
  lot: 'A lot of opening stock is not a certificate.',
  chain: 'Only the chain of custody lists licences and notes.',
};
const notArriving = {
  ...notCertificates,
  issued: 'The goods have not left.',
  stock: 'The import is confirmed.',
  stopped: 'The goods cannot be received.',
};
const notLeaving = {
  ...notCertificates,
  under_way: 'The goods have left.',
  stock: 'The goods have left.',
  stopped: 'The goods have left.',
};
const notInStock = {
  issued: 'The goods were not imported.',
  under_way: 'The goods were not imported.',
  stopped: 'The goods were not imported.',
  chain: notCertificates.chain,
};

/// Returns the cases that a page must show. `reasons` says, by stage or code, why the others do not apply.
function casesExcept(reasons) {
  const rest = cases.filter(({stage, code}) => !reasons[stage] && !reasons[code]);
  assert.ok(rest.some(({code}) => code) && rest.some(({code}) => !code), 'a page needs a concern and a clean case');
  return rest;
}

test('the console has a title and a text for the concern of every case', () => {
  for (const {code} of table.cases.filter(({code}) => code))
    assert.ok(texts[`concern_title_${code}`] && texts[`concern_text_${code}`], code);
});

test('the list of certificates, and each certificate’s check', async () => {
  await signIn('EC');
  await open('/certificates?limit=100', 'main tbody');
  await browser.see('These totals include any void, expired and replaced certificates.');
  for (const one of casesExcept(notCertificates)) assertShown(one, await shownIn('main tbody tr', one.number));
  for (const one of casesExcept(notCertificates)) {
    await open(`/#${one.number}`, '.verdict small');
    const check = await shownIn('.hero');
    assertShown(one, check);
    if (one.level === 'stop' || one.level === 'check') assert.equal(await count('.verdict.green'), 0, one.number);
    if (one.level === 'stop') assert.doesNotMatch(check.text, /exporting country has confirmed/, one.number);
  }
});

test('the records with the stones of an origin', async () => {
  await open('/stones?origin=BW&limit=100', '#stone-rows tbody');
  const listed = casesExcept({chain: notCertificates.chain, expired: 'An expired certificate holds no goods.'});
  for (const one of listed.filter(({number}) => number.includes('BW')))
    assertShown(one, await shownIn('#stone-rows tbody tr', one.number));
});

test('a duplicate is in the history, and holding the goods is the page’s main action', async () => {
  await open(`/certificate/${numberWith('duplicate_reported')}`, '.stages, .problem');
  assert.match((await shownIn('.log')).text, /^Duplicate reported\s+Presented in Mumbai[^]*India/);
  assert.deepEqual(
      await browser.run('return [...document.querySelectorAll("main .primary")].map((one) => one.innerText)'),
      ['Hold the goods']);
});

test('a printed certificate or receipt names the open stops and checks that are on the ledger', async () => {
  const printed = async (path) => {
    await open(`/paper/${path}`, '.sheet');
    return browser.run('return document.querySelector(".sheet .open-concerns")?.innerText ?? ""');
  };
  for (const path of [numberWith('duplicate_reported'), `${numberWith('duplicate_reported', 'stock')}?receipt`])
    assert.equal(await printed(path), 'Open concerns at the time of printing. Stop: Duplicate reported.');
  assert.match(await printed(`${numberWith('disputed', 'stock')}?receipt`), /Check: Receipt disputed/);
  assert.match(
      await printed(numberWith('duplicate_reported', 'issued')),
      /Check: Duplicate reported \(in a source of these goods\)/);
  for (const number of [clean, numberWith('trader_message'), numberWith('report_corrected')])
    assert.equal(await printed(number), '');
});

test('the queue of arrivals has the stops first, and they cannot be selected', async () => {
  await open('/today?list=arrivals', '.tasks tbody');
  for (const one of casesExcept(notArriving)) {
    const row = await shownIn('.tasks tbody tr', one.number);
    assertShown(one, row);
    if (one.level === 'stop' || !one.code) assert.equal(row.isSelectable, !one.code, one.number);
    if (['seals', 'importer_parcels', 'importer_declared', 'trader_message'].includes(one.code))
      assert.match(row.text, /\sDiscrepancy\s/, one.number);
  }
  assert.match((await shownIn('.tasks tbody tr', clean)).text, /Confirmed\s+None/);
  const stopped = await browser.run(
      `return [...document.querySelectorAll('.tasks tbody tr')].map((row) => row.querySelector('.stop') !== null)`);
  assert.deepEqual(stopped, stopped.toSorted().reverse());
});

/// The checks that a batch leaves to the officer, as it does every stop.
const decidedSingly = ['held', 'number_reported', 'duplicate_before_loss'];

/// Asserts that the open batch review leaves out the stops, lists the checks above its rows, and calls the rest ready.
async function assertBatch(some) {
  await browser.find('.review');
  for (const one of some) {
    const row = await shownIn('.review tbody tr', one.number);
    assertShown(one, row);
    if (one.level === 'stop' || decidedSingly.includes(one.code)) {
      assert.match(row.text, /Not included/, one.number);
      assert.ok((await shownIn('.omitted')).text.includes(one.number), one.number);
    } else if (one.level === 'check') {
      assert.doesNotMatch(row.text, /Ready/, one.number);
      const above = await browser.run(
          `return [...document.querySelectorAll('.concerns, .omitted')].map((one) => one.innerText).join()`);
      assert.ok(above.includes(one.number), one.number);
    } else {
      assert.match(row.text, /Ready/, one.number);
    }
  }
}

test('the form and the review of a batch of receipts', async () => {
  const some = casesExcept(notArriving);
  // Under this policy, the form asks for one reason for the whole batch.
  office.send('EC', {action: 'participant.receipts', policy: 'importer_then_authority'});
  await open(`/several/receipt.confirm?numbers=${some.map(({number}) => number)}`, '.several');
  for (const one of some) assertShown(one, await shownIn('.several tbody tr', one.number));
  await browser.run(
      `for (const number of arguments[0]) document.getElementsByName(number)[0].value = '100'`,
      some.map(({number}) => number));
  await browser.click('#all-seals');
  await browser.press('Continue');
  const disputed = [numberWith('importer_parcels'), numberWith('office_parcels')];
  for (const number of disputed) await browser.see(`How many parcels of ${number} did you count?`);
  for (const number of disputed) await browser.type(`[name="parcels-${number}"]`, '2');
  const seals = `seals-${numberWith('office_seals')}`;
  assert.equal(await count(`[name="${seals}"]:checked`), 0);
  await browser.choose(seals, 'yes');
  // A reason for the whole batch is no decision about a certificate that was presented twice.
  await browser.type('[name=cause]', 'The importer was present');
  await browser.press('Continue');
  await assertBatch(some);
  office.send('EC', {action: 'participant.receipts', policy: 'authority_only'});
});

/// The cases whose certificate's page has been checked. Most reviews start on that page, which is costly to draw.
const checkedPages = new Set();

/// Opens the page of a case's certificate, and asserts that its one box has the stops and checks, and its history
/// the notes.
async function openCertificate(one) {
  await open(`/certificate/${one.number}`, '.stages, .problem');
  const page = await shownIn('main');
  const isNote = (concern) => concern.startsWith('note');
  const urgent = page.concerns.filter((concern) => !isNote(concern));
  assert.equal(await count('.problem'), Math.min(urgent.length, 1), one.number);
  if (urgent.length > 0) assert.deepEqual((await shownIn('.problem')).concerns, urgent, one.number);
  assert.deepEqual((await shownIn('.log')).concerns, page.concerns.filter(isNote), one.number);
  // A note stands under the title of its event, in place of its own.
  if (one.level === 'note') assert.notEqual((await shownIn(`[data-concern=${one.code}]`)).text, '', one.number);
  assertShown(one, page, {hasTitle: one.level !== 'note'});
  if (one.level === 'stop') assert.doesNotMatch(page.text, /exporting country has confirmed/, one.number);
  checkedPages.add(one);
}

/// Opens the review of a receipt for the declared figures.
async function reviewReceipt(one, more = {}) {
  await openCertificate(one);
  await browser.act('receipt.confirm');
  for (const [name, value] of Object.entries({weight_centicarats: '100', parcels: '2', ...more}))
    await browser.type(`form.event [name=${name}]`, value);
  await browser.press('Continue');
  await browser.find('.review');
}

async function assertReview(one, isDecided = false) {
  assertShown(one, await shownIn('.review'));
  const needsDecision = one.level === 'stop' && !isDecided ? 1 : 0;
  assert.deepEqual(
      [await count('.despite-stop'), await count('.review .primary:disabled')], [needsDecision, needsDecision],
      one.number);
}

test('the review of one receipt, in which a stop needs a decision', async () => {
  for (const one of casesExcept({...notArriving, banned: 'The ledger refuses the receipt, so it has no review.'})) {
    // The ledger itself asks for a reason for this stop, and giving one is the decision.
    const isDecided = one.code === 'presented_twice';
    await reviewReceipt(one, isDecided ? {cause: 'The exporter says that ours is genuine'} : {});
    await assertReview(one, isDecided);
  }
});

test('the pages of the certificates that have no review of a receipt', async () => {
  for (const one of casesExcept(notCertificates))
    if (!checkedPages.has(one)) await openCertificate(one);
});

test('the stock, the picker and the form of a re-export', async () => {
  await open('/stock?list=lots', '#stock tbody');
  for (const one of casesExcept(notInStock)) {
    const row = await shownIn('#stock tbody tr', one.number);
    assertShown(one, row);
    assert.equal(row.isSelectable, one.level !== 'stop', one.number);
  }
  const lines = (await browser.savedBy('Download CSV')).split('\r\n');
  for (const {number, code} of casesExcept(notInStock)) {
    const isBlocked = lines.find((line) => line.startsWith(`${number},`)).includes(',yes,');
    assert.equal(isBlocked, ['contested', 'stock_embargoed'].includes(code), `${number} ${code}`);
  }
  await open('/new', '[name=basis]');
  await browser.choose('basis', 'reexport');
  await browser.choose('source_method', 'named');
  for (const one of casesExcept(notInStock)) {
    await browser.type('[name=stock_filter]', one.number);
    const row = await shownIn('#stock-picker tbody tr', one.number);
    assertShown(one, row);
    assert.equal(row.isSelectable, one.level !== 'stop', one.number);
  }
  await open(`/new?source=${numberWith('duplicate_reported', 'stock')}`, '#source-origins .concern');
  assert.deepEqual((await shownIn('#source-origins')).concerns, ['check duplicate_reported']);
});

test('the decision on an application to re-export', async () => {
  const {hs, parcels} = table.defaults['cert.issue'];
  const small = {carats: '10.00', usd: '1000.00'};
  // A re-export does not inherit notes. It inherits a stop as a check, unless the ledger refuses to draw from the
  // source.
  for (const one of casesExcept(notInStock).filter(({level}) => level !== 'note')) {
    const event = {
      importer: 'IN',
      importer_trader: 'IN-TRADER-01',
      basis: 'reexport',
      ...small,
      parcels,
      hs: [{...hs[0], ...small}],
      sources: [{number: one.number, carats: small.carats}]
    };
    const request = {
      action: 'submit',
      request_id: randomBytes(16).toString('hex'),
      event,
      consignee: {name: 'Sample Gems', address: 'Mumbai'}
    };
    const {application: {id}} = JSON.parse(execFileSync('tests/cluster/operations/office_request.py', [
      `http://${node}`, office.keyFile('EC', 'trader-EC-TRADER-01'), '/v1/office/applications', JSON.stringify(request)
    ]));
    await open(`/application/${id}`, 'main .card');
    const page = await shownIn('main');
    const shownLevel = ['contested', 'stock_embargoed'].includes(one.code) ? 'stop' : 'check';
    assertShown({...one, also: []}, page, {shownLevel});
    assert.equal(await count('main > .alert.done'), one.code ? 0 : 1, `${one.number}: ${page.text}`);
  }
});

test('a failed request reads “Not checked”, and never “None” or “Confirmed”', async () => {
  await browser.run(`window.realFetch = fetch;
      window.fetch = (path, request) => path.startsWith('/v1/concerns') ? Promise.reject(new TypeError()) : realFetch(path, request);`);
  const lists = {'/today?list=arrivals': clean, '/certificates?limit=100': clean, '/stock?list=lots': 'OPEN-EC-BW'};
  for (const [path, number] of Object.entries(lists)) {
    await open(path, 'main tbody');
    const {text} = await shownIn('main tbody tr', number);
    assert.match(text, /Not checked/, path);
    assert.doesNotMatch(text, /None|Confirmed/, path);
  }
  await open(`/certificate/${clean}`, '.stages, .problem');
  await browser.see('The ledger could not be checked for concerns.');
  await browser.run('window.fetch = realFetch');
});

test('the queue, the batch and the review of shipments', async () => {
  const all = casesExcept(notLeaving);
  for (const exporter of new Set(all.map(exporterOf))) {
    const some = all.filter((one) => exporterOf(one) === exporter);
    await signIn(exporter);
    await open(`/several/cert.ship?numbers=${some.map(({number}) => number)}`, '.several');
    for (const {number} of some) await browser.type(`input[name="${number}"]`, 'S-1');
    await browser.press('Continue');
    await assertBatch(some);
    // The ledger refuses to ship goods with either of the stops, so they have no review, and the expired one no task.
    const tasks = some.filter(({code}) => code !== 'expired');
    if (tasks.length > 0) await open('/today?list=to_ship', '.tasks tbody');
    for (const one of tasks) assertShown(one, await shownIn('.tasks tbody tr', one.number));
    for (const one of tasks.filter(({level}) => level !== 'stop')) {
      await open(`/certificate/${one.number}`, '.stages, .problem');
      await browser.act('cert.ship');
      await browser.type('form.event [name=seals]', 'S-1');
      await browser.press('Continue');
      await browser.find('.review');
      await assertReview(one);
    }
  }
});

test('the importing trader’s lists and pages', async () => {
  await signIn('EC', 'trader-EC-TRADER-01');
  const reasons = {...notCertificates, trader_message: 'Only the office’s own officers see messages as concerns.'};
  const some = casesExcept(reasons)
                   .filter((one) => exporterOf(one) !== 'EC')  // that trader exports the re-exports
                   .map((one) => one.hidden_from_traders ? {number: one.number} : one);
  await open('/my?all=received', '#received');
  for (const one of some) assertShown(one, await shownIn('main tbody tr', one.number));
  const {text: stops} = await shownIn('#stopped');
  // An expired certificate has no goods to stop, and is listed among the shipments that have ended.
  for (const {number, code, level} of some.filter(({code}) => code !== 'expired'))
    assert.equal(stops.includes(number), level === 'stop', `${number} ${code}`);
  for (const one of some) {
    await open(`/my/${one.number}`, 'main .card');
    const {concerns, text} = await shownIn('main');
    // IN's only case and TZ's added stock are re-exports, whose sources this trader may not read.
    const hasSources = exporterOf(one) === 'IN' || one.code === 'production_as_stock';
    const hidden = 'Not checked, or not visible to you: the sources of the goods.';
    assert.equal(text.includes(hidden), hasSources, one.number);
    assertShown(one, {concerns, text: text.replace(hidden, '')});
  }
});

test('a visitor and a bank see the concerns that the node makes public', async () => {
  await browser.signOut();
  const publicConcerns = async (number) => (await (await fetch(`http://${node}/v1/check?number=${number}`)).json())
                                               .concerns.map(({level, code}) => `${level} ${code}`);
  for (const {number} of casesExcept({...notInStock, lot: notCertificates.lot})) {
    await open(`/receipt/#${number}`, '#receipt-result .verdict');
    const {concerns, text} = await shownIn('#receipt-result');
    assert.deepEqual(concerns, await publicConcerns(number), number);
    assert.equal(text.includes('open concerns'), concerns.some((one) => !one.startsWith('note')), number);
  }
  // This loads the public page's own small script, which must request the texts.
  await browser.go(`http://${node}/#${numberWith('duplicate_reported')}`);
  await browser.see('Stop\nDuplicate reported');
  for (const {number, visitor} of casesExcept(notCertificates)) {
    await open(`/#${number}`, '.verdict small');
    // The verdict itself states a restriction, so the page does not repeat it.
    const listed = (await publicConcerns(number)).filter((one) => one !== `stop ${visitor}`);
    assert.deepEqual((await shownIn('.hero')).concerns, listed, number);
    assert.equal(await count('.verdict.green'), 0, number);
    if (visitor) assert.match((await shownIn('.verdict.red')).text, /Ask the importing authority/, number);
  }
});

test('a number that was never issued leads to the form that reports it', async () => {
  await signIn('EC');
  await open('/#BW-0009999', '.verdict small');
  await browser.press('Officers: report this certificate');
  await browser.waitFor(
      'the form has the number', 'return document.querySelector("form.event [name=number]")?.value === "BW-0009999"');
});

test('a stop that arises during a review prevents the signature until the officer decides', async () => {
  const report = (number) => office.send('IN', {action: 'cert.second_paper', number, found: 'Presented in Mumbai'});
  const stateOf = (number) => JSON.parse(office.kimberlite('--json', 'show', number, '--read-as', 'EC')).record.state;
  const inBatch = numberWith('seals_corrected');
  await open(`/several/receipt.confirm?numbers=${inBatch}`, '.several');
  await browser.press('Start again');
  await browser.type(`input[name="${inBatch}"]`, '100');
  await browser.click('#all-seals');
  await browser.press('Continue');
  await browser.see('Ready');
  report(inBatch);
  await browser.press('Sign 1 receipt');
  await browser.find('#new-concern');
  assert.match((await shownIn('.omitted')).text, /Duplicate reported/);
  assert.deepEqual([await count('.review .primary'), stateOf(inBatch)], [0, 'shipped']);

  await open(`/certificate/${clean}`, '.stages, .problem');
  await browser.act('receipt.confirm');
  await browser.press('Resume');
  await browser.press('Continue');
  await browser.find('.review');
  report(clean);
  await browser.click('.review .primary');
  await browser.find('#new-concern');
  assert.deepEqual([await count('.review .primary:disabled'), stateOf(clean)], [1, 'shipped']);
  await browser.click('.despite-stop input');
  await browser.click('.review .primary');
  await browser.find('#notice');
  assert.equal(stateOf(clean), 'confirmed');
});
