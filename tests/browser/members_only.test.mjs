// Tests the console on a members-only network that trusts no IP address, so that access depends only on the signed-in
// key. For each role, every link must either work or explain why access is denied.
import assert from 'node:assert/strict';
import {mkdirSync, readdirSync, readFileSync} from 'node:fs';
import {dirname, join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {startNetwork} from './support/network.mjs';
import * as office from './support/office.mjs';
import {enterConsignees, enterOwnNames, openOriginals, printPages} from './support/printing.mjs';
import {until} from './support/wait.mjs';

let browser;

const network = await startNetwork({
  change: (template) =>
      template.replace('log_readers = "public"', 'log_readers = "members"\nparameters.confidential_values = false'),
  settings: '\n[access]\nreaders = []\n'
});

const {nodes} = network;
const profile = join(network.home, '../profile');

before(async () => {
  office.send('BW', {action: 'contact.publish', participant: 'BW', name: 'Diamond Office', phone: '+2675550100'});
  office.issue('BW-0000001', 'IN');
  office.send('BW', {action: 'cert.ship', number: 'BW-0000001', seals: ['S-1']});
  office.issue('IN-0000001', 'EC');
  browser = await Browser.open({folder: profile});
});
after(() => browser?.close());

/// Text that must never appear on a page: raw JSON, reason codes and command-line advice.
const forPrograms = /\{"|NOT_A_PARTICIPANT|--read-as|access\.readers|undefined|The request failed/;

/// Opens `address`, waits until it has loaded, and returns its text and links.
async function look(address) {
  // The front page and the standalone verifier have their own scripts.
  await (['/', '/verifier.html'].includes(new URL(address).pathname) ? browser.go(address) : browser.visit(address));
  await browser.waitFor(`${address} is drawn`, `
    const main = document.querySelector('main');
    return main?.querySelector('h1') &&
        !/Loading…|Checking the|Verifying signatures/.test(main.innerText);`);
  const {text, links} = await browser.run(`
    const links = [...document.querySelectorAll('a[href]')].map((link) => link.href);
    return {text: document.querySelector('main').innerText, links};`);
  assert.doesNotMatch(text, forPrograms, address);
  return {text, links};
}

/// Returns the kind of page at `address`, so that the crawl visits each kind only once.
function kindOf(address) {
  const {pathname, search} = new URL(address);
  const [, page, subject] = pathname.split('/');
  return page === 'table' ? `table/${subject}` : page + (search === '?receipt' ? search : '');
}

/// Crawls the console, starting from the front page, a certificate and a few lists, and from the pages `unlinked`.
/// Returns the text of each kind of page.
async function walk(number, unlinked = []) {
  const home = `http://${nodes.BW}/`;
  const next = [
    '', `certificate/${number}`, `paper/${number}`, 'table/certificates', 'certificates', 'today', 'participant/BW',
    ...unlinked
  ].map((path) => home + path);
  const seen = {};
  for (let address = next.shift(); address; address = next.shift()) {
    const kind = kindOf(address);
    if (kind in seen) continue;
    if (kind === 'metrics') {  // not an HTML page
      assert.equal((await fetch(address)).status, 200);
      continue;
    }
    const {text, links} = await look(address);
    seen[kind] = text;
    next.push(...links.filter((link) => link.startsWith(home)));
  }
  return seen;
}

/// Returns the kinds of page that contain `text`.
const saying = (seen, text) => Object.keys(seen).filter((kind) => seen[kind].includes(text)).sort();

/// Pages that the index offers neither to a visitor nor to a trader. They can still arrive there by a bookmark.
const membersPages = ['flows', 'indicators', 'reports', 'scheme'];

const saved = () => browser.savedBy('Download CSV');

test('an anonymous user reads public data, and gets an explanation for the rest', async () => {
  const seen = await walk('BW-0000001', membersPages);
  assert.deepEqual(
      saying(seen, 'Only members can view this. Sign in to continue.'),
      ['certificates', 'figures', 'indicators', 'paper', 'reports', 'scheme', 'table/certificates']);
  const {links} = await look(`http://${nodes.BW}/more`);
  assert.deepEqual(links.map(kindOf).filter((kind) => membersPages.includes(kind)), []);
  assert.match(seen.today, /Sign in/);
  assert.doesNotMatch(seen.today, /BW-0000001/);
  assert.match(seen.certificate, /GENUINE/);
  assert.match(seen['table/participants'], /Botswana/);
  await look(`http://${nodes.BW}/table/participants`);
  assert.match(await saved(), /^code,name,.*\r\nAE,United Arab Emirates,/);
});

test('the front page and the audit page show an anonymous user only what is public', async () => {
  await browser.go(`http://${nodes.BW}/`);
  await browser.see('trade totals are available only to authorities and observers');
  assert.doesNotMatch(await browser.text(), /Certificates issued|Carats certified|Only members can view/);
  await browser.see('Monitored exports');
  await browser.find('#operator a[href="tel:+2675550100"]');
  const {text} = await look(`http://${nodes.BW}/audit`);
  assert.match(
      text, /Only members can read this ledger in full[^]*An observer can read the lists and totals, but cannot/);
});

test('with the key of an office every link works, and lists are saved in carats and dollars', async () => {
  await browser.signIn(nodes.BW, office.keyFile('BW', 'body-BW-AUTHORITY'));
  const seen = await walk('BW-0000001');
  assert.deepEqual(saying(seen, 'Only the participants’ authorities can view this'), []);
  assert.deepEqual(saying(seen, 'Only members can view this'), []);
  for (const kind
           of ['today', 'new', 'import', 'reports', 'figures', 'participant', 'table/yearbook', 'table/flows',
               'record'])
    assert.ok(kind in seen, `a link leads to ${kind}`);
  assert.match(seen['table/yearbook'], /Exports by destination[^]*India\s+1\s+1,500\.00\s+88,000\.00/);
  await browser.visit(`http://${nodes.BW}/today`);
  await browser.press('Certificates entered since yesterday: 1');
  await browser.see('88,000.00');
  assert.match(await saved(), /\r\nBW-0000001,shipped,BW,IN,BW-TRADER-01,IN-TRADER-01,1500\.00,88000\.00,2,/);
  await browser.press('BW-0000001');
  await browser.see('Signatures verified');
});

test('the front page reports a stopped validator, and an open page resumes after its node restarts', async () => {
  await browser.visit(`http://${nodes.BW}/today`);
  await browser.see('Certificates entered since yesterday: 1');
  await network.stop('SIGTERM', ['BW']);
  // Meanwhile, another node's front page tells the truth about the network.
  const queue = await browser.openWindow();
  await until('India’s node misses Botswana’s', async () => {
    const {peers} = await (await fetch(`http://${nodes.IN}/v1/status`)).json();
    return !peers.find(({participant}) => participant === 'BW').connected;
  });
  await browser.visit(`http://${nodes.IN}/`);
  await browser.see('Offline: Botswana');
  assert.match(await browser.text(), /Partly offline\s+Validators online\s+3 of 4[^]*will stop if one more validator/);
  await browser.closeWindow(queue);
  await network.start(['BW']);
  office.issue('EC-0000001', 'BW');
  office.send('EC', {action: 'cert.ship', number: 'EC-0000001', seals: ['S-1']});
  await browser.see('EC-0000001');
});

test('a trader reads only the certificates that name the trader', async () => {
  await browser.signIn(nodes.BW, office.keyFile('BW', 'trader-BW-TRADER-01'));
  const seen = await walk('BW-0000001', membersPages);
  assert.match(seen.my, /BW-0000001/);
  assert.match(seen.paper, /1,500\.00/);
  assert.doesNotMatch(seen['table/certificates'], /IN-0000001/);
  assert.match((await look(`http://${nodes.BW}/certificate/IN-0000001`)).text, /GENUINE/);
  assert.match(
      (await look(`http://${nodes.BW}/table/motions`)).text, /Only the participants’ authorities can view this/);
});

test('an observer reads everything but the dollars of a certificate', async () => {
  await browser.signIn(nodes.BW, office.keyFile('WDC', 'observer'));
  const seen = await walk('BW-0000001');
  assert.deepEqual(saying(seen, 'Only members can view this'), []);
  assert.match(seen['table/certificates'], /1,500\.00/);
  assert.match(seen.paper, /Only the participants’ authorities can view this/);
  assert.match(seen.certificate, /Observers cannot verify certificates on this page/);
  await browser.visit(`http://${nodes.BW}/scheme`);
  await browser.see('Automatic updates contain confidential prices, so observers do not receive them');
  for (const kind of ['table/certificates', 'certificates', 'certificate'])
    assert.doesNotMatch(seen[kind], /88,000|US dollars|US\$/, kind);
});

test('an observer offers assistance on a record whose proof it may not read', async () => {
  office.send('BW', {action: 'assistance.need', id: 'N-1', kind: 'training', text: 'Valuation of rough diamonds'});
  await browser.visit(`http://${nodes.BW}/record/need/N-1`);
  await browser.see('Valuation of rough diamonds');
  await browser.see('could not check that the summary matches the ledger');
  await browser.act('assistance.offer');
  await browser.find('.step [name=text]');
  assert.equal(await browser.run('return document.querySelector(".step [name=id]").value'), 'N-1');
});

const noted = 'IN-0000002';
const textOf = (selector) =>
    browser.waitFor(selector, 'return document.querySelector(arguments[0])?.innerText', selector);
/// The fragment of the address in the QR code of `noted`.
let scanned;

/// Opens the check at India's node, and returns the page's text once its verdict has this colour.
async function check(fragment, colour) {
  await browser.visit(`http://${nodes.IN}/${fragment}`);
  await browser.find(`.verdict.${colour} small`);
  return browser.text();
}

test('an officer reads attached notes in the history, and the printed certificate omits them', async () => {
  await browser.signOut();
  office.issue(noted, 'EC', {hs: [{hs: '710231', carats: '1500.00', usd: '88000.00'}]});
  office.send('AE', {action: 'cert.note', number: noted, text: '<b>Seen in Dubai</b>', digest: 'ab'.repeat(32)});
  await browser.signIn(nodes.IN, office.keyFile('IN', 'body-IN-AUTHORITY'));
  assert.match(await check(`#${noted}`, 'green'), /GENUINE AND VALID/);
  office.send('IN', {action: 'cert.note', number: noted, text: 'Issued on a forged invoice'});
  const {text} = await look(`http://${nodes.IN}/certificate/${noted}`);
  assert.match(
      await textOf('.log'),
      /^Note attached\s+Issued on a forged invoice\s+India[^]*<b>Seen in Dubai<\/b>[^]*\nIssued\n/);
  assert.match(await textOf('.problem .check'), /forged invoice/);
  assert.equal(text.match(/Seen in Dubai/g).length, 1);
  const proof = await browser.savedBy('Download proof of this record');
  assert.ok(proof.includes(noted) && !proof.includes('forged invoice'), 'a proof for a bank must omit the notes');
  await browser.press('View chain of custody');
  await browser.see('contain attached notes that traders and banks may not read');

  enterOwnNames();
  await enterConsignees(noted);
  await browser.visit(`http://${nodes.IN}/paper/${noted}`);
  await openOriginals(browser);
  const {pages, scan} = await printPages(browser);
  assert.doesNotMatch(pages.join(), /Open concerns|Note attached|forged invoice/);
  scanned = new URL(scan()).hash;
});

test('a list shows one tag for several notes of the same level', async () => {
  office.send('IN', {action: 'cert.note', number: noted, text: 'The exporter was asked'});
  const {text} = await look(`http://${nodes.IN}/certificates`);
  assert.equal(text.match(/Check: Note attached/g).length, 1);
});

test('a trader sees no trace of the notes, no warning and no advice to sign in', async () => {
  await browser.signIn(nodes.IN, office.keyFile('IN', 'trader-IN-TRADER-01'));
  const {text} = await look(`http://${nodes.IN}/certificate/${noted}`);
  assert.doesNotMatch(text, /attached|forged invoice|Seen in Dubai/i);
  assert.equal(await browser.run('return document.querySelectorAll(".attention, .blocked, .unchecked").length'), 0);
  const checked = await check(scanned, 'grey');
  assert.match(checked, /An officer makes the full check/);
  assert.doesNotMatch(checked, /sign in|Not checked|attached/i);
  await browser.signOut();
});

test('a visitor’s scan is neutral and fits a phone, and a typed number reveals no detail', async () => {
  await browser.setWidth(360, 820);
  await browser.go(`http://${nodes.IN}/`);
  const text = await check(scanned, 'grey');
  assert.match(text, /GENUINE\s+Compare the paper with this list\.\s+Before you release the goods, sign in/);
  assert.match(
      text, /13\s+HS code\s+7102\.31\s+15\s+Weight in carats\s+1,500\.00\s+16\s+Value in US\$\s+88,000\.00\s+If/);
  assert.doesNotMatch(text, /Not checked|Not examined|attached|History/);
  assert.ok(
      await browser.run('return document.body.scrollHeight <= innerHeight && document.body.scrollWidth <= innerWidth'));
  assert.doesNotMatch(await check(`#${noted}`, 'grey'), /must show|1,500|88,000|TRADER|AUTHORITY|European/);
  assert.match(await check(scanned.slice(0, -20), 'amber'), /IN-0000002\s+NOT FULLY CHECKED[^]*Scan it again/);
});

test('a visitor’s scan of banned goods is red, and gives no reason', async () => {
  office.send('EC', {action: 'ban.impose', origin: 'IN', instrument: 'Example Regulation'});
  office.send('IN', {action: 'cert.ship', number: noted, seals: ['S-2']});
  const text = await check(scanned, 'red');
  assert.match(text, /DO NOT RELEASE YET\s+Ask the importing authority\.[^]*UTC\.\s+The paper must show/);
  assert.doesNotMatch(text, /Regulation|\bban/i);
});

test('the browser caches no authenticated responses', async () => {
  await browser.close();
  const kept = readdirSync(profile, {recursive: true, withFileTypes: true}).filter((one) => one.isFile());
  const found = kept.map((one) => readFileSync(join(one.parentPath, one.name), 'latin1'))
                    .flatMap((text) => text.match(/http:\/\/[\d.]+:\d+\/v1\/[\w/-]+/g) ?? []);
  assert.ok(kept.some(({parentPath}) => parentPath.includes('Cache_Data')));
  assert.deepEqual([...new Set(found)], []);
});

test('an applicant opens its duties and its review', async () => {
  const key = office.keyFile('KE', 'root');
  mkdirSync(dirname(key));
  office.kimberlite('keys', 'new', key);
  office.kimberlite('membership', 'apply', 'KE', '--name', 'Kenya', '--authorities', 'Mines', '--root-key', key, '-y');
  const day = new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 10);
  const {height} = JSON.parse(office.kimberlite(
      '--json', 'review', 'call', 'RM-KE', '--kind', 'experts', '--participant', 'KE', '--from-date', day, '--to-date',
      day, '-y'));
  assert.ok((await fetch(`http://${nodes.BW}/v1/applications?wait_for=${height}`)).ok);
  const own = await Browser.open();
  try {
    await own.signIn(nodes.BW, key);
    await own.see('You have no tasks.');
    assert.doesNotMatch(await own.text(), forPrograms);
    await own.visit(`http://${nodes.BW}/record/review/RM-KE`);
    await own.see('Expert mission');
    assert.doesNotMatch(await own.text(), forPrograms);
  } finally {
    await own.close();
  }
});
