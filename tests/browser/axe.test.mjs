// Runs the axe-core accessibility rules (screen reader names, contrast, heading order, labels) on every page in every
// language. At a small phone's width, checks that nothing overflows, and runs the rules in one language. AXE is the
// path of the axe-core script. Only CI installs it (package.json); without it these tests are skipped.
import assert from 'node:assert/strict';
import {existsSync, readdirSync, readFileSync, writeFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {fillCertificate} from './support/certificate_form.mjs';
import {startNetwork} from './support/own_network.mjs';

// A separate network, because a published contact, review or figure would change what other test files see.
const network = startNetwork((template) => template);
const {enrol, invite} = await import('./support/enrolment.mjs');
const {issue, keyFile, kimberlite, nodes, rowsAt, send} = await import('./support/office.mjs');

const {AXE: file, KIMBERLITE_REQUIRE_AXE: required} = process.env;
const leftOut = existsSync(file) || required ? false : `axe-core is not in ${file}: CI installs it`;
const languages = ['en', 'fr', 'pt', 'ru', 'ar', 'zh'];
const widths = [1100, 320];
const number = 'IN-0000011';
const shipped = 'IN-0000012';
const ofAnybody = [
  '', 'figures', 'participants', 'participant/IN', 'measures', 'signin', 'receipt', 'enrol', `#${number}`,
  'record/participant/IN'
];
const ofOffices = [
  'today', 'new', 'import', 'events', 'scheme', `certificate/${shipped}`, `paper/${number}`, 'form',
  'several/cert.ship', 'certificates', 'table/certificates', 'table/yearbook', 'stock', 'traders', 'reports',
  'indicators'
];
const ofTraders = ['my', `my/${shipped}`, 'company', 'apply', 'application/1'];
const reexported = 'IN-0000021';
const digest = 'ab'.repeat(32);
/// The observers' pages, each with an element that appears when its data has arrived. ID stands for an envelope's id.
const ofObservers = new Map([
  ['explorer', 'main a[href^="/envelope/"]'],
  ['explorer/blocks', 'main tbody tr'],
  ['block/1', 'main a[href^="/envelope/"]'],
  ['envelope/ID', 'main a[href^="/block/"]'],
  ['epoch/1', 'main tbody tr'],
  [`custody/${reexported}`, '.flow-box'],
  ['verify', '#evidence-file'],
  ['audit', 'main h2'],
  ['reviews', 'main tbody tr'],
  ['reviews?participant=BW', 'main h2'],
  ['figures?list=published', 'main tbody tr'],
  ['contacts', '#contacts'],
  ['library', 'main tbody tr'],
  [`document/BW-${digest}`, '#report'],
]);
/// Addresses from earlier releases, which show one of the pages above.
const aliases = ['node'];
let browser;

before(async () => {
  if (leftOut) return;
  for (const one of [number, shipped]) issue(one, 'EC');
  send('IN', {action: 'cert.ship', number: shipped, seals: ['S-1']});
  browser = await Browser.open();
  // Inject axe-core into every page that loads from now on.
  await browser.command('Page.addScriptToEvaluateOnNewDocument', {source: readFileSync(file, 'utf8')});
});
after(async () => {
  await browser?.close();
  network.bash('stop_network "$1"');
});

/// Returns the violations of the page. With `resultTypes`, axe-core does not spend time on describing passed elements.
const faults = () => browser.runAsync(`
  const done = arguments[0];
  axe.run({resultTypes: ['violations']}).then(({violations}) => done(violations.map(({id, nodes}) => id + ': ' + nodes.map((one) => one.html.slice(0, 120)).join(' | '))));`);

/// Checks the page as it is now. `where` names it in the findings.
async function findingsHere(where, language) {
  const all = [];
  for (const width of widths) {
    await browser.setWidth(width);
    const found = width === widths[0] || language === languages[0] ? await faults() : [];
    if (await browser.run('return document.documentElement.scrollWidth > innerWidth'))
      found.push('wider than the window');
    const [title, ...headings] = await browser.run(`return [document.title,
          ...[...document.querySelectorAll('main h1')].filter((one) => one.checkVisibility()).map((one) => one.textContent)]`);
    if (!headings.some((heading) => title.includes(heading))) found.push(`the title "${title}" is not a heading`);
    all.push(...found.map((finding) => `${where} in ${language}, ${width} wide: ${finding}`));
  }
  await browser.setWidth(widths[0]);
  return all;
}

function untilDrawn(language) {
  return browser.until(
      'the page is drawn',
      () => browser.run(
          `return document.documentElement.lang === arguments[0] &&
           document.querySelector('header:not([data-outdated]) nav') !== null && document.querySelector('main h1') !== null;`,
          language));
}

async function findings(address, language) {
  await browser.go(address);
  await untilDrawn(language);
  return findingsHere(address, language);
}

const selectLanguage = (language) => browser.run('localStorage.setItem("kimberlite-language", arguments[0])', language);

/// Changes the language with the header's selector, which is faster than loading the page and axe-core again.
async function switchLanguage(language) {
  await browser.run(
      `const header = document.querySelector('header.frame');
       header.dataset.outdated = '';
       header.querySelector('select').value = arguments[0];
       header.querySelector('select').dispatchEvent(new Event('change'));`,
      language);
  await untilDrawn(language);
}

/// Checks each page in every language. `awaited` maps a page to an element that must be present first.
async function check(node, pages, awaited = new Map()) {
  const all = [];
  for (const page of pages) {
    const address = `http://${node}/${page}`;
    await selectLanguage(languages[0]);
    await browser.go(address);
    await untilDrawn(languages[0]);
    for (const language of languages) {
      if (language !== languages[0]) await switchLanguage(language);
      if (awaited.has(page)) await browser.find(awaited.get(page));
      all.push(...await findingsHere(address, language));
    }
  }
  await browser.run('localStorage.removeItem("kimberlite-language")');
  assert.deepEqual(all, []);
}

test('the list of checked pages is complete', () => {
  const looked = [...ofAnybody, ...ofObservers.keys(), ...ofOffices, ...ofTraders, ...aliases].map(
      (page) => page.split(/[/?]/)[0]);
  const folder = new URL('../../node/console/pages/', import.meta.url);
  assert.deepEqual(readdirSync(folder).filter((file) => !looked.includes(file.replace('.ts', ''))), []);
});

test('axe-core detects a planted violation', {skip: leftOut}, async () => {
  await browser.go(`http://${nodes.AE}/`);
  await browser.find('#number');
  assert.deepEqual(await faults(), []);
  await browser.run('document.querySelector("main label").style.color = "#ddd"; document.documentElement.lang = "";');
  assert.deepEqual((await faults()).map((fault) => fault.split(':')[0]).sort(), ['color-contrast', 'html-has-lang']);
});

test('public pages have no violations', {skip: leftOut}, async () => {
  await browser.go(`http://${nodes.AE}/`);
  await check(nodes.AE, ofAnybody);
});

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

test('the observers’ pages have no violations', {skip: leftOut}, async () => {
  recordObservedTrade();
  const [{envelope_id: id}] = await rowsAt(nodes.AE, `events?number=${reexported}`);
  const awaited = new Map([...ofObservers].map(([page, element]) => [page.replace('/ID', `/${id}`), element]));
  await browser.go(`http://${nodes.AE}/`);
  await check(nodes.AE, awaited.keys(), awaited);
});

test('further states of the observers’ pages have no violations', {skip: leftOut}, async () => {
  const all = [];
  const states = [
    ['explorer/events', 'main a[href^="/envelope/"]'],
    ['explorer/epochs', 'main a[href^="/epoch/"]'],
    ['explorer/search?text=nothing', '#ledger-search'],
    [`envelope/${'0'.repeat(64)}`, 'main h1'],
    ['#BW-0000021', '.verdict .contact'],
    [`custody/${reexported}`, '.flow-box'],
  ];
  for (const [page, element] of states) {
    await browser.go(`http://${nodes.AE}/${page}`);
    await browser.find(element);
    all.push(...await findingsHere(page, 'en'));
  }
  await browser.press('View as table');
  all.push(...await findingsHere('the chain as a table', 'en'));
  assert.deepEqual(all, []);
});

test('an accepted and a rejected evidence file have no violations', {skip: leftOut}, async () => {
  const all = [];
  const evidence = Buffer.from(await (await fetch(`http://${nodes.AE}/v1/custody/${reexported}`)).arrayBuffer());
  const cases = [['accepted', evidence, '.flow-box'], ['rejected', evidence.subarray(1), '.verdict h2']];
  for (const language of ['en', 'ar']) {
    await selectLanguage(language);
    for (const [outcome, bytes, element] of cases) {
      const path = `${process.env.HOME_FOLDER}/${outcome}.kimberlite-evidence`;
      writeFileSync(path, bytes);
      await browser.go(`http://${nodes.AE}/verify`);
      await browser.type('#evidence-file', path);
      await browser.find(element);
      all.push(...await findingsHere(`the ${outcome} file`, language));
    }
  }
  await selectLanguage(languages[0]);
  assert.deepEqual(all, []);
});

test('the standalone verifier has no violations', {skip: leftOut}, async () => {
  const path = `${process.env.HOME_FOLDER}/verifier.html`;
  writeFileSync(path, await (await fetch(`http://${nodes.AE}/verifier.html`)).text());
  await browser.go(`file://${path}`);
  await browser.find('#evidence-file');
  assert.deepEqual(await findingsHere('the standalone verifier', 'en'), []);
});

test('office pages have no violations', {skip: leftOut}, async () => {
  await browser.signIn(nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
  await check(nodes.IN, ofOffices);
});

test('trader pages have no violations', {skip: leftOut}, async () => {
  await browser.signIn(nodes.EC, keyFile('EC', 'trader-EC-TRADER-01'));
  await browser.go(`http://${nodes.EC}/apply`);
  const consignee = {consignee_name: 'Example Polishing Pvt Ltd', consignee_address: '1 Sample Road, Surat'};
  await fillCertificate(browser, {importer: 'IN', origin: 'BW', carats: '10', usd: '700', parcels: '1', ...consignee});
  await browser.press('Continue');
  await browser.find('.check-answers');
  assert.deepEqual(await findingsHere('the answers', 'en'), []);
  await browser.press('Submit application');
  await browser.find('#notice');
  await check(nodes.EC, ofTraders);
});

for (const language of ['en', 'ar']) {
  test(`errors, menus and reviews have no violations in ${language}`, {skip: leftOut}, async (context) => {
    const all = [];
    const inspect = async (selector) => {
      await browser.find(selector);
      all.push(...await findingsHere(selector, language));
    };
    const submit = () => browser.click('main form button[type=submit]');
    await browser.signIn(nodes.EC, keyFile('EC', 'body-EC-AUTHORITY'));
    await selectLanguage(language);
    context.after(() => selectLanguage('en'));
    for (const page of ['today?list=arrivals', 'today?list=applications', 'application/1', 'traders/EC-TRADER-01'])
      all.push(...await findings(`http://${nodes.EC}/${page}`, language));

    await browser.go(`http://${nodes.EC}/several/receipt.confirm?numbers=${shipped}`);
    await browser.type(`input[name="${shipped}"]`, '150');
    await inspect('#all-seals');
    await browser.click('#all-seals');
    await submit();
    await inspect('.review .omitted');

    await browser.go(`http://${nodes.EC}/certificate/${shipped}`);
    await browser.click('main .menu summary');
    await inspect('.menu[open]');
    await browser.act('receipt.hold');
    await submit();
    await inspect('.error-summary');
    await browser.reload();
    await browser.act('receipt.confirm');
    await browser.find('.step h1');
    // The second language finds the input of the first.
    if (language !== 'en') await browser.click('.step button.primary');
    await browser.type('[name=weight_centicarats]', '1499');
    await browser.type('[name=parcels]', '2');
    await submit();
    await inspect('.review .compare');
    assert.deepEqual(all, []);
  });
}

test('the spreadsheet import, saved keys and enrolment have no violations', {skip: leftOut}, async () => {
  const all = [];
  const register = `${process.env.HOME_FOLDER}/axe.csv`;
  writeFileSync(register, 'Certificate number;Destination;Carats;Visa\nIN-0000013;EC;1,5;A. D.');
  await browser.signIn(nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
  await browser.go(`http://${nodes.IN}/import`);
  await browser.type('#register', register);
  await browser.see('How the columns will be imported');
  all.push(...await findingsHere('the import', 'en'));
  const {link} = await invite(browser, nodes.IN, {name: 'Sample Gems NV'});
  all.push(...await findingsHere('the invitation', 'en'));
  await browser.go(`http://${nodes.IN}/signin/key`);
  for (const id of ['new-passphrase', 'new-passphrase-again']) await browser.type(`#${id}`, 'seven green parrots');
  all.push(...await findingsHere('saving a key', 'en'));
  await browser.click('main form button[type=submit]');
  await browser.find('#notice');
  await browser.signOut();
  await browser.go(`http://${nodes.IN}/signin`);
  await browser.find('#passphrase');
  all.push(...await findingsHere('a saved key', 'en'));
  await browser.go(link);
  await browser.find('#new-passphrase');
  all.push(...await findingsHere('enrolment', 'en'));
  await browser.go('about:blank');
  await enrol(browser, link);
  all.push(...await findingsHere('waiting for approval', 'en'));
  assert.deepEqual(all, []);
});
