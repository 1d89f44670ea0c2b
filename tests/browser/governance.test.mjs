// Tests the pages of decisions, reports, measures and participants. The events come from the schema, so a
// new event fails these tests until it has a label and a page.
import assert from 'node:assert/strict';
import {execFile} from 'node:child_process';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {after, before, test} from 'node:test';
import {promisify} from 'node:util';

import {Browser} from './support/browser.mjs';
import {importConsole} from './support/console_modules.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, keyFile, kimberlite, rowsAt, send} from './support/office.mjs';
import {until} from './support/wait.mjs';

const network = await startNetwork({validators: ['EC']});
const {nodes} = network;
const node = nodes.EC;
const {english} = await importConsole(['words/words_en']);
const {events} = await (await fetch(`http://${node}/v1/schema`)).json();
let browser;

before(async () => {
  browser = await Browser.open();
});
after(async () => browser?.close());

const open = (path) => browser.visit(`http://${node}${path}`);
const signIn = (party, key) => browser.signIn(node, keyFile(party, key));
const all = (selector, value) =>
    browser.run(`return [...document.querySelectorAll(arguments[0])].map((one) => ${value})`, selector);
async function textOf(selector) {
  await browser.find(selector);
  return (await all(selector, 'one.innerText'))[0];
}
async function fill(fields) {
  for (const [name, value] of Object.entries(fields)) await browser.type(`.step:last-child [name="${name}"]`, value);
}
async function openDecisions() {
  await browser.click('.nav a[href="/more"]');
  await browser.click('.index a[href="/scheme"]');
}
async function sign() {
  await browser.press('Continue');
  await browser.click('.review button.primary');
  await browser.see('Signed and recorded');
}

const governancePath = /^\/(scheme|reports|reviews|measures|participants|participant\/\w+|explorer)(\?list=\w+)?$/;

/// Follows the navigation, the index and the tabs, as a user can. Returns the events that these pages offer,
/// and the kinds of record that they list.
async function explore() {
  const [offered, listed] = [new Set(), new Set()];
  const links = async () => (await all('.nav a, .index a, .page-tabs a', 'one.getAttribute("href")'))
                                .filter((path) => governancePath.test(path));
  await browser.click('.nav a[href="/more"]');
  await browser.find('main .index');
  const paths = new Set(await links());
  for (const path of paths) {
    await open(path);
    await browser.find(path === '/explorer' ? '#page #evidence' : '#page .card');
    assert.deepEqual(await all('main .records .alert', 'one.innerText'), [], path);
    for (const event of await all('main [data-event]', 'one.dataset.event')) offered.add(event);
    for (const record of await all('main [data-record]', 'one.dataset.record')) listed.add(record);
    for (const further of await links()) paths.add(further);
  }
  return {offered, listed};
}

test('every event has a short label of its own', () => {
  const labelOf = ({name}) => english[`do_${name.replace('.', '_')}`];
  assert.deepEqual(events.filter((event) => !(labelOf(event)?.length <= 50)).map(({name}) => name), []);
});

test('every event that a person signs is offered on a list, or on a listed record', async () => {
  // The European Community is in the Chair.
  const roles = [
    ['root', ['own_key', 'chair', 'delegate']], ['body-EC-AUTHORITY', ['any_body', 'exporting_body', 'importing_body']]
  ];
  // The first eight have their own pages, and only an observer signs the last.
  const elsewhere = [
    'cert.issue', 'cert.record', 'contact.publish', 'contact.withdraw', 'document.add', 'document.withdraw',
    'stock.write_off', 'correct.write_off', 'observer.leave'
  ];
  for (const [key, signers] of roles) {
    await signIn('EC', key);
    const {offered, listed} = await explore();
    listed.add('certificate');
    const isOwn =
        ({signed_by: first,
          also_signed_by: others = [],
          later_signed_by: later =
              []}) => [first, ...others, ...later.map(({signer}) => signer)].some((signer) => signers.includes(signer));
    // This network has plaintext values, so it refuses the events for confidential ones.
    const wanted = events.filter((event) => isOwn(event) && !event.confidential_only);
    const isReachable = ({name, on}) => offered.has(name) || listed.has(on?.split('/')[0]) || elsewhere.includes(name);
    assert.deepEqual(wanted.filter((event) => !isReachable(event)).map(({name}) => name), [], key);
    assert.deepEqual([...offered].filter((name) => !wanted.some((event) => event.name === name)), [], key);
  }
});

test('an observer finds its own page, and is not offered a participant’s reports', async () => {
  await signIn('WDC', 'observer');
  await open('/reports');
  await browser.find('[data-event="stats.query"]');
  assert.deepEqual(await all('[data-event="stats.trade"]', '1'), []);
  await browser.click('.nav a[href="/more"]');
  await browser.press('Your keys and settings');
  await browser.find('[data-event="observer.leave"]');
  assert.equal(await textOf('h1'), 'World Diamond Council');
});

test('a participant opens a motion, and another objects on its page', async () => {
  await signIn('BW', 'root');
  await openDecisions();
  await browser.press('Propose a motion');
  await browser.find('[data-proposal]');
  const decided = events.filter(({decides}) => decides).map(({name}) => name);
  assert.deepEqual((await all('[data-proposal]', 'one.dataset.proposal')).sort(), [...decided, 'motion.open'].sort());
  await browser.click('[data-proposal="motion.open"]');
  await fill({id: 'M-GOV', subject: 'the laws of Liberia'});
  await browser.choose('closes_ms', new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 16));
  await sign();
  await browser.see('the laws of Liberia');
  await signIn('EC', 'root');
  await openDecisions();
  await browser.press('M-GOV');
  await browser.see('Signatures verified');
  assert.equal(await textOf('main .primary'), 'Support the motion');
  await browser.press('Object to the motion');
  await fill({cause: 'its laws are not in force'});
  await sign();
  await browser.see('Objections');
  assert.match(await textOf('main'), /European Community\s+its laws are not in force/);
});

test('a delegate, whose key gives no read access, supports the motion', async () => {
  const file = join(tmpdir(), 'delegate-IN-RAO.key');
  const ends = new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 19) + 'Z';
  kimberlite('keys', 'new', file);
  kimberlite('key', 'register', file, '--as', 'IN', '--kind', 'delegate', '--holder', 'IN-RAO', '--to', ends, '-y');
  await until('the key', async () => (await rowsAt(node, 'keys?holder=IN-RAO')).length === 1);
  await browser.signIn(node, file);
  await browser.press('Decisions');
  await browser.press('M-GOV');
  await browser.press('Support the motion');
  await sign();
  await browser.see('Supporters so far: 1 (3 required)');
  await signIn('EC', 'root');
});

test('a measure’s page proposes to lift that measure', async () => {
  await open('/record/measure/M-GH');
  await browser.press('Propose lifting the measure');
  await browser.find('.step [name=id]');
  assert.deepEqual(await all('.step [name=id]', 'one.value'), ['M-GH']);
});

test('the released addresses under /events open the form above its list', async () => {
  await open('/events/stats.trade/2007Q1');
  await browser.find('.step [name=period]');
  assert.deepEqual(await all('[name=period]', 'one.value'), ['2007Q1']);
  await browser.press('Back');
  await browser.see('Submitted statistics');
  await open('/events');
  await browser.see('Open matters');
  assert.equal(await browser.run('return location.pathname'), '/scheme');
  await signIn('EC', 'body-EC-AUTHORITY');
  await open('/events/stats.trade/2007Q1');
  await browser.see('Your key is not allowed to sign this.');
});

test('a long list has pages, and opens a record by its ID', async () => {
  const id = (number) => `GH-LIST-${String(number).padStart(2, '0')}`;
  const licence =
      {action: 'licence.grant', kind: 'mine', holder: 'MINE-1', area: 'GH-AKWATIA', until_date: '2099-01-01'};
  const grant = (_, at) => promisify(execFile)(
      process.env.KIMBERLITE,
      ['--home', network.home, 'send', JSON.stringify({...licence, id: id(at + 1)}), '--as', 'GH']);
  await Promise.all(Array.from({length: 26}, grant));
  await signIn('GH', 'body-GH-AUTHORITY');
  await until('the licences', async () => (await rowsAt(node, 'licences?area=GH-AKWATIA')).length === 26);
  await open('/reports?list=mines');
  assert.doesNotMatch(await textOf('#licences'), new RegExp(id(26)));
  await browser.press('Next page');
  await browser.see(id(26));
  await browser.type('#licences input', id(7));
  await browser.press('Open record');
  await browser.see(`Licence ${id(7)}`);
  await browser.find('[data-event="production.note"]');
});

test('a visitor sees names and plain words, and no zero for a missing figure', async () => {
  issue('GH-0000071', 'EC');
  send('WDC', {action: 'cert.coapprove', number: 'GH-0000071'});
  send('GH', {action: 'cert.ship', number: 'GH-0000071'});
  await until('the export', async () => (await rowsAt(node, 'flows?participant=GH&flow=export')).length > 0);
  await browser.signOut();
  await open('/measures');
  assert.match(await textOf('#measures'), /Ghana\s+Monitored exports\s+An expert must approve each export/);
  assert.deepEqual(await all('[data-event]', '1'), []);
  await open('/participants');
  await browser.find('#participants td');
  assert.deepEqual(
      await all('#participants td:first-child', 'one.innerText'),
      ['Botswana', 'European Community', 'Ghana', 'India', 'United Arab Emirates']);
  await browser.press('Ghana');
  await browser.see('Production and trade by year');
  assert.deepEqual(await all('td[data-label=Production]', 'one.innerText'), ['Not reported']);
  assert.match(await textOf('td[data-label=Exports]'), /^[\d,]+\.\d\d ct/);
});

test('a ban is amended in a prefilled form, and an office then confirms goods as an exception', async () => {
  const number = 'BW-0000081';
  const scope = {origin: 'BW', instrument: 'Act 1', hs_codes: ['710210'], covers_exports: true, covers_unknown: true};
  send('EC', {action: 'ban.impose', ...scope});
  issue(number, 'EC');
  send('BW', {action: 'cert.ship', number});
  await signIn('EC', 'root');
  await open('/record/ban/EC-BW');
  await browser.press('Amend an import ban');
  await browser.click('.step [name=covers_exports]:checked');
  await browser.click('.step [name=allows_exceptions]');
  await fill({hs_codes: ''});
  await browser.press('Continue');
  await browser.see('This amendment narrows the ban');
  await browser.click('.review button.primary');
  await browser.see('Signed and recorded');
  const [ban] = await rowsAt(node, 'bans?key=EC-BW');
  assert.deepEqual([ban.instrument, !!ban.covers_exports, !!ban.covers_unknown], ['Act 1', false, true]);

  await signIn('EC', 'body-EC-AUTHORITY');
  await open(`/certificate/${number}`);
  await browser.see('Exceptions are possible');
  await browser.act('receipt.confirm');
  const [{weight_centicarats: weight, parcels}] = await rowsAt(node, `certificates?number=${number}`);
  await fill({weight_centicarats: (weight / 100).toFixed(2), parcels: String(parcels), ban_exception: 'Old stock'});
  assert.equal((await browser.text()).match(/Reason for .*exception/g).length, 1);
  await sign();
  await browser.see('Reason: Old stock');
});
