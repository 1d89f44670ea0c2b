// Tests documents on a members-only network that trusts no IP address: attaching, publishing, reading without a key,
// checking a dropped file, and files that are altered, secret or try to run scripts.
import assert from 'node:assert/strict';
import {createHash} from 'node:crypto';
import {mkdirSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {LocalConsole} from './support/local_console.mjs';
import {startNetwork} from './support/network.mjs';
import {keyFile, kimberlite, send} from './support/office.mjs';
import {until} from './support/wait.mjs';

const start = 'clock = "replay"\ngenesis_time = 2007-03-05T08:00:00Z\nparameters.confidential_values = false';
const secondObserver = '\n[[observers]]\ncode = "PAC"\nname = "Partnership Africa Canada"\nkind = "civil_society"\n';
const network = await startNetwork({
  change: (template) => template.replace('clock = "wall"', start).replace('"public"', '"members"') + secondObserver,
  settings: '\n[access]\nreaders = []\n'
});

const downloads = join(network.home, 'downloads');
const id = 'RV-GH-2007';
const report = makeFile('final report.pdf', `%PDF-1.4\n${'The mines keep records.\n'.repeat(4_000)}`);
/// The paths of all requests that went through the proxy with a body.
const posted = [];
let browser, proxy, localConsole;

before(async () => {
  [browser, proxy] = await Promise.all([Browser.open({paints: true}), FaultProxy.open(network.nodes.BW)]);
  proxy.intercept = (path, body) => void (body.length > 0 && posted.push(path));
  mkdirSync(downloads);
  await browser.downloadTo(downloads);
});
after(async () => {
  await browser?.close();
  await Promise.all([proxy?.stop(), localConsole?.end()]);
});

function makeFile(name, content) {
  const path = join(network.home, name);
  writeFileSync(path, content);
  return {path, content, digest: createHash('sha256').update(content).digest('hex')};
}
const uploads = () => posted.filter((path) => path.startsWith('/v1/document/'));
const open = (path) => browser.visit(`${proxy.address}/${path}`);
const signIn = (code, key = 'root') => browser.signIn(new URL(proxy.address).host, keyFile(code, key));
async function textOf(selector) {
  await browser.find(selector);
  return browser.run('return document.querySelector(arguments[0]).innerText', selector);
}
/// Opens the review step, and returns its text.
async function review() {
  await browser.press('Continue');
  return textOf('.review');
}
async function sign() {
  await browser.click('.review button.primary');
  await browser.see('Signed and recorded');
}
/// Waits until the browser has saved a file, removes it, and returns its content.
async function saved(name) {
  const file = await browser.downloaded(name);
  const content = readFileSync(file, 'utf8');
  rmSync(file);
  return content;
}
/// Drops a file on the window, as a user does from a file manager.
async function drop(path) {
  for (const type of ['dragEnter', 'dragOver', 'drop'])
    await browser.command(
        'Input.dispatchDragEvent', {type, x: 5, y: 300, data: {items: [], files: [path], dragOperationsMask: 1}});
}

test('a key file, an empty file and a file that is too large are refused before any upload', async () => {
  send('GH', {action: 'review.invite', id, round: 1, from_date: '2007-03-05', to_date: '2007-03-05'});
  send('EC', {action: 'review.team', id, leader: 'BW', governments: ['IN'], observers: ['WDC', 'PAC']});
  await signIn('BW');
  await open(`record/review/${id}`);
  await browser.act('review.report');
  await browser.chooseFile('[name=digest-file]', keyFile('BW', 'root'));
  await browser.see('This file contains a secret key');
  await browser.press('Continue');
  assert.match(await textOf('.error-summary'), /This file contains a secret key/);
  await browser.chooseFile('[name=digest-file]', makeFile('empty.pdf', '').path);
  await browser.see('This file is empty');
  const large = makeFile('large.pdf', '%PDF-').path;
  truncateSync(large, 32 * 1024 * 1024 + 1);
  await browser.chooseFile('[name=digest-file]', large);
  await browser.see('too large to upload. The limit is 32 MB');
  assert.doesNotMatch(await browser.text(), /Who may read this file/);
  assert.deepEqual(uploads(), []);
});

test('the leader attaches the report for the governments and the team’s observers', async () => {
  await browser.chooseFile('[name=digest-file]', report.path);
  await browser.see('Who may read this file?');
  await browser.type('[name="findings[0].section"]', 'IV');
  await browser.type('[name="findings[0].text"]', 'The mines keep records');
  await browser.choose('findings[0].grade', 'compliant');
  await browser.press('Continue');
  assert.match(await textOf('.error-summary'), /Choose who may read the file/);
  await browser.choose('digest-audience', 'participants');
  assert.match(
      await review(),
      /governments of all participants will be able to read[^]*Partnership Africa Canada[^]*cannot recall the copies/);
  assert.deepEqual(uploads(), []);
  await sign();
  await browser.see('The file is stored on at least');
  assert.deepEqual(uploads(), [`/v1/document/BW-${report.digest}`]);
  await browser.find(`main a[href="/document/BW-${report.digest}"]`);
  assert.equal((await fetch(`${proxy.address}/v1/document/BW-${report.digest}`)).status, 404);
});

test('the Chair publishes the review and its own copy of the report in one envelope', async () => {
  for (const member of ['IN', 'WDC', 'PAC']) send(member, {action: 'review.sign', id, digest: report.digest});
  kimberlite('clock', 'advance', '2007-08-01T08:00:00Z');
  await signIn('EC');
  await open(`record/review/${id}`);
  await browser.act('review.publish');
  await browser.choose('publish-report', 'public');
  assert.match(await review(), /Anyone in the world will be able to read this file/);
  posted.length = 0;
  await sign();
  assert.deepEqual(
      posted.filter((path) => /^\/v1\/(document|envelope)/.test(path)),
      [`/v1/document/EC-${report.digest}`, '/v1/envelope']);
});

test('a visitor without a key opens the report, and sees that its team signed it', async () => {
  await browser.signOut();
  await browser.go(`${proxy.address}/`);
  await browser.click('.onward a[href="/library"]');
  assert.match(await textOf('.published'), /^Ghana[^]*Report of the review RV-GH-2007[^]*2007/);
  await browser.press('Report of the review');
  assert.match(
      await textOf('#report'),
      /This is the report that the review team signed[^]*4 of 4[^]*Botswana\s+India\s+World Diamond Council\s+Partnership/);
  await browser.see('Signatures verified');
  await browser.press('Download the file');
  await browser.see('it is exactly the report that the review team signed');
  assert.equal(await saved(`${id}-report.pdf`), report.content);
  await open('reviews');
  await browser.find(`#reviews a[href="/document/EC-${report.digest}"]`);
  await open(`document/BW-${report.digest}`);
  await browser.see('This document does not exist, or you are not among its readers');
});

test('a file that is altered on the way is not saved', async () => {
  proxy.change = (path, body) =>
      path.startsWith('/v1/document/') ? Buffer.from(body.toString().replace('keep', 'lose')) : undefined;
  await open(`document/EC-${report.digest}`);
  await browser.press('Download the file');
  await browser.see('The file that arrived is not the one on the ledger');
  proxy.change = () => undefined;
  assert.deepEqual(readdirSync(downloads), []);
});

test('a valid proof of another record is refused', async () => {
  const proof = await (await fetch(`${proxy.address}/v1/proof/document/EC-${report.digest}`)).arrayBuffer();
  const original = proxy.intercept;
  proxy.intercept = (path, body, content, response) =>
      path.startsWith('/v1/proof/') && response.end(Buffer.from(proof));
  await open(`document/GH-${report.digest}`);
  await browser.see(`the proof is for document/EC-${report.digest}`);
  proxy.intercept = original;
});

test('a dropped file is named with its record and signers, and is not uploaded', async () => {
  posted.length = 0;
  await browser.go(`${proxy.address}/`);
  await browser.find('.onward');
  await drop(report.path);
  await browser.see('This is the report that the review team signed');
  assert.match(await textOf('main table'), /Review RV-GH-2007[^]*Botswana/);
  await drop(makeFile('forged.pdf', `${report.content} `).path);
  await browser.see('forged.pdf');
  await browser.see('No record that you may read cites this file');
  assert.deepEqual(posted, []);
});

test('a delegate adds a document, and an office widens its audience and withdraws it', async () => {
  const key = join(network.home, 'delegate.key');
  kimberlite('keys', 'new', key);
  const until = '2007-08-20T08:00:00Z';
  kimberlite('key', 'register', key, '--as', 'BW', '--kind', 'delegate', '--holder', 'BW-MOE', '--to', until, '-y');
  await browser.signIn(new URL(proxy.address).host, key);
  await open('events/document.add');
  await browser.chooseFile('[name=document-file]', makeFile('minutes.txt', 'The minutes').path);
  await browser.choose('document-audience', 'participants');
  await review();
  await sign();
  await browser.press('Download the file');
  await browser.see('it is exactly the one on the ledger');
  await signIn('BW', 'body-BW-AUTHORITY');
  await open('library?list=own');
  await browser.press('Botswana: document of 1 Aug 2007');
  await browser.see('Not public');
  await browser.press('Change who can read it');
  await browser.choose('document-audience', 'public');
  await review();
  await sign();
  await browser.see('Anyone (public)');
  await browser.act('document.withdraw');
  await browser.type('[name=cause]', 'The wrong version');
  await review();
  await sign();
  await browser.see('This document was withdrawn on 1 Aug 2007');
});

test('a visitor still finds withdrawn and restricted documents, and what cited them', async () => {
  const [annual, study] = [makeFile('annual.txt', 'Our controls'), makeFile('study.txt', 'Our study')];
  kimberlite('report', 'annual', '2005', '--as', 'BW', '--digest', annual.path, '--audience', 'public', '-y');
  send('BW', {action: 'document.withdraw', digest: annual.digest, cause: 'It names a private person'});
  for (const audience of ['public', 'members'])
    send('PAC', {action: 'document.add', digest: study.digest, bytes: study.content.length, type: 'other', audience});
  send('PAC', {action: 'document.withdraw', digest: study.digest, cause: 'A secret reason'});
  await browser.signOut();
  await open('library');
  const list = await textOf('.published');
  assert.match(list, /Annual report BW-2005[^]*withdrawn on 1 Aug 2007\. It names a private person/);
  await browser.press('Partnership Africa Canada: document of 1 Aug 2007');
  await browser.see('No record that you may read cites this file');
  for (const text of [list, await textOf('main')]) {
    assert.match(text, /its readers were restricted on 1 Aug 2007/);
    assert.doesNotMatch(text, /A secret reason|Download the file/);
  }
  await drop(annual.path);
  assert.match(await textOf('.file-check table'), /Annual report BW-2005\s+Annual report submitted\s+Botswana/);
  await browser.see('It names a private person');
  await signIn('BW', 'body-BW-AUTHORITY');
});

test('HTML and SVG that are declared as PDF or PNG run nothing, at the node or at the local console', async () => {
  const script = '<script>localStorage.setItem("ran", "yes")</script>';
  const files = [
    {type: 'pdf', ...makeFile('page.html', `<!doctype html>${script}`)},
    {type: 'png', ...makeFile('image.svg', `<svg xmlns="http://www.w3.org/2000/svg">${script}</svg>`)}
  ];
  for (const {type, path, digest, content} of files) {
    // The form would declare the true format, so the event comes first, and the page repairs its missing file.
    send('BW', {action: 'document.add', digest, bytes: content.length, type, audience: 'public'});
    await open(`document/BW-${digest}`);
    await browser.see('This server does not have the file at the moment');
    await browser.press('Upload the file again');
    await browser.chooseFile('[name=document-file]', path);
    await browser.find('.chosen button');
    await browser.click('.step button.primary');
    await browser.see('The file is uploaded');
  }
  localConsole = await LocalConsole.start();
  for (const origin of [proxy.address, localConsole.origin]) {
    for (const {type, digest, content} of files) {
      const raw = `${origin}/v1/document/BW-${digest}`;
      const {headers} = await until('the file', () => fetch(raw).then((response) => response.ok && response));
      assert.equal(headers.get('content-type'), 'application/octet-stream');
      assert.match(headers.get('content-disposition'), /^attachment/);
      assert.match(headers.get('content-security-policy'), /sandbox/);
      assert.equal(headers.get('x-content-type-options'), 'nosniff');
      await browser.visit(`${origin}/document/BW-${digest}`);
      await browser.press('Download the file');
      await browser.see('The file does not have the format that was declared for it');
      assert.equal(await saved(`document-BW-${digest.slice(0, 8)}.bin`), content);
      if (type === 'png') {
        await browser.press('Show the image');
        await browser.see('it is not a valid one, so it is not shown');
      }
      await browser.run('location.assign(arguments[0])', raw);
      assert.equal(await saved(`BW-${digest}`), content);
      assert.deepEqual(
          await browser.run('return [localStorage.getItem("ran"), location.pathname, frames.length]'),
          [null, `/document/BW-${digest}`, 0]);
    }
  }
});

test('the review warns before a scan leaves little of the document quota', async () => {
  for (const letter of 'abcde')
    send(
        'IN', {action: 'document.add', digest: letter.repeat(64), bytes: 32_000_000, type: 'pdf', audience: 'members'});
  await signIn('IN');
  await open('library?add');
  await browser.chooseFile('[name=document-file]', makeFile('scan.pdf', '%PDF-1.4 scan').path);
  await browser.see('Who may read this file?');
  await browser.choose('document-audience', 'participants');
  assert.match(await review(), /leaves only 39\.9\d MB of your allowance for documents, which grows by 200\.00 MB/);
  await sign();
});
