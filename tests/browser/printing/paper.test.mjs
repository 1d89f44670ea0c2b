// Tests the standard certificate on real PDF files: who gets an original, its pages, and what its QR code opens.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {languages} from '../support/full_run.mjs';
import {startNetwork} from '../support/network.mjs';
import {issue, keyFile, kimberlite, send} from '../support/office.mjs';
import {codeFromLog, enterConsignees, openOriginals, postAsIndia, printPages} from '../support/printing.mjs';

const {nodes} = await startNetwork({validators: ['IN']});
const [valid, voided, longest, second, third, replacement] = [1, 2, 3, 4, 5, 6].map((serial) => `IN-000000${serial}`);
const waiting = 'GH-0000001';
let browser;

before(async () => {
  postAsIndia('companies', {trader: 'IN-TRADER-01', name: 'Sample Exports Ltd', address: '1 Demo Lane\nSurat'});
  for (const number of [valid, voided, waiting, second, third]) issue(number, 'EC', {private_digest: 'ab'.repeat(32)});
  send('IN', {action: 'cert.void', number: voided, cause: 'SALE_CANCELLED'});
  browser = await Browser.open();
  await browser.signIn(nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
});
after(async () => browser?.close());

async function openPaper(numbers) {
  await browser.go(`http://${nodes.IN}/paper/${numbers}`);
  await browser.find('.sheet');
}

const detailsIn = (selector) => browser.run(
    (within) => [...document.querySelectorAll(`${within} [data-detail]`)].map(
        (one) => [one.dataset.detail, one.textContent]),
    selector);

async function printOriginal(numbers, paper) {
  await openPaper(numbers);
  await openOriginals(browser);
  return {details: await detailsIn('.originals'), ...await printPages(browser, paper)};
}

async function assertPrintsCopy() {
  const {pages} = await printPages(browser);
  assert.match(pages[0], /COPY: NOT VALID FOR SHIPMENT[^]*A copy has no QR code/);
  assert.doesNotMatch(pages.join(), /ORIGINAL|Import confirmation|Official stamp/);
  assert.equal(await browser.run('return document.querySelector(".code")'), null);
}

/// Scans a print on a phone, and expects exactly the paper's details.
async function assertScanAgrees({details, pages, scan}) {
  await browser.setWidth(360);
  await browser.go(`http://${nodes.IN}/${new URL(scan()).hash}`);
  await browser.see('Compare the paper with this list');
  assert.deepEqual(await detailsIn('.signed'), details);
  assert.equal(await browser.run('return document.querySelectorAll(".signed tr").length'), details.length);
  const printed = pages.join().replace(/\s/g, '');
  for (const [name, text] of details) assert.ok(printed.includes(text.replace(/\s/g, '')), name);
  assert.doesNotMatch(await browser.text(), /abab|digest|Body|the seals/);
  assert.ok(await browser.run('return document.documentElement.scrollWidth <= innerWidth'));
  await browser.setWidth(1280);
}

test('an original needs the names of both companies and of the authority', async () => {
  await browser.visit(`http://${nodes.IN}/certificate/${valid}`);
  await browser.press('Print certificate');
  await browser.see('first enter the names of both companies');
  await enterConsignees(valid, second, third);
  await browser.reload();
  await browser.see('first enter your authority’s name');
  await browser.press('Edit the authority');
  await browser.type('[name=authority_name]', 'Sample <Diamond> Authority');
  await browser.type('[name=authority_address]', '1 Example Road\nMumbai');
  await browser.press('Save');
  await browser.see('Sample <Diamond> Authority\n\n1 Example Road, Mumbai');
});

test('only a logged print is an original, and its scan lists the same details', async () => {
  await assertPrintsCopy();
  const original = await printOriginal(valid, 'Letter');
  assert.equal(original.pages.length, 1);
  assert.match(original.pages[0], /Print 1 · Revision 1[^]*Not reported[^]*Official stamp[^]*Import confirmation/);
  assert.doesNotMatch(original.pages[0], /COPY|SPECIMEN/);
  const code = original.scan();
  assert.equal(code, await codeFromLog(nodes.IN, valid));
  await browser.see('Originals printed: 1.');
  await assertPrintsCopy();
  await assertScanAgrees({...original, scan: () => code});
  assert.doesNotMatch(kimberlite('check', code), /abab|body|basis/);
});

test('a reprint needs a reason, and a lost response does not count twice', async () => {
  await openPaper(valid);
  await browser.press('Print the original again');
  await browser.see('still scans as valid');
  await browser.see('Enter the reason for printing again');
  await browser.type('[name=reprint_reason]', 'Paper jam');
  await browser.run(() => {
    const working = fetch;
    window.fetch = async (address, request) => {
      const response = await working(address, request);
      if (address === '/v1/office/prints') throw new TypeError('the connection is lost');
      return response;
    };
  });
  await browser.press('Print the original again');
  await browser.find('.error-summary');
  await assertPrintsCopy();
  assert.match((await printOriginal(valid)).pages[0], /Print 2 ·/);
  await browser.visit(`http://${nodes.IN}/certificate/${valid}`);
  await browser.see('Originals printed: 2');
  await browser.press('Correct a mistake');
  await browser.press('Edit the importer');
  await browser.see('still scans as valid');
});

test('a batch prints the missing originals, under the published name', async () => {
  send('IN', {action: 'contact.publish', participant: 'IN', name: 'Published Authority', email: 'kp@example.org'});
  const {pages} = await printOriginal([valid, second, voided, third]);
  assert.deepEqual(pages.map((page) => /(\S+) · ORIGINAL · Print 1 .*1\/1/.exec(page)?.[1]), [second, third]);
  assert.match(pages[0], /Published Authority\s+1 Example Road, Mumbai\s+kp@example.org/);
});

test('a replacement names the lost certificate, also in its scan', async () => {
  send('IN', {action: 'cert.ship', number: second, seals: ['S-1', 'S-2']});
  postAsIndia('foreign-parties', {number: second, name: 'Sample Gems NV', reason: 'Misspelt'});
  send('IN', {action: 'cert.lost', number: second, cause: 'FLIGHT'});
  send('IN', {action: 'cert.replace', number: replacement, replaces: second});
  const original = await printOriginal(replacement);
  assert.match(original.pages[0], new RegExp(`S-1, S-2[^]*Replaces certificate\\s+${second}`));
  assert.match(original.pages[0], /Name or address changed after issue/);
  await assertScanAgrees(original);
});

test('the scan of a corrected certificate lists the same details, including the office', async () => {
  kimberlite('correct', 'certificate', third, '--parcels', '7', '--cause', 'Miscounted', '--as', 'IN', '--yes');
  await assertScanAgrees(await printOriginal(third));
});

test('the longest names and code are printed whole, on numbered pages, with English in every language', async () => {
  const sources =
      Array.from({length: 20}, (_, i) => ({number: `OPEN-IN-${String(i + 1).padStart(2, '0')}`, carats: '75.00'}));
  issue(longest, 'EC', {basis: 'reexport', origin: '', sources});
  const consignee = {name: 'W'.repeat(200), address: 'Long Road '.repeat(50)};
  postAsIndia('foreign-parties', {number: longest, ...consignee});
  for (const tag of languages.toReversed()) {
    await browser.run('localStorage.setItem("kimberlite-language", arguments[0])', tag);
    const original = await printOriginal(longest, 'Letter');
    const {pages, scan} = original;
    assert.deepEqual(pages.map((page) => /Page (\d\/\d)/.exec(page)?.[1]), ['1/2', '2/2'], tag);
    for (const line
             of ['Kimberley Process Certificate', 'handled in accordance with the provisions', 'Date of expiry',
                 ...Object.values(consignee)])
      assert.ok(pages[0].replace(/\s/g, '').includes(line.replace(/\s/g, '')), `${tag}: ${line}`);
    assert.match(pages[1], /Import confirmation/);
    assert.match(scan(), /^.{891,999}$/);
    if (tag === 'en') await assertScanAgrees(original);
  }
});

test('a bilingual original is signed on its first page', async () => {
  for (const tag of languages.toReversed()) {
    await browser.run('localStorage.setItem("kimberlite-language", arguments[0])', tag);
    await openPaper(third);
    await openOriginals(browser);
    await browser.find('.originals .leaf:first-child .sign-lines');
  }
});

test('an office whose government has no node prints an original that says it is not logged', async () => {
  issue('BW-0000001', 'EC');
  await browser.signIn(nodes.IN, keyFile('BW', 'body-BW-AUTHORITY'));
  const original = await printOriginal('BW-0000001');
  assert.match(original.pages[0], /Print not logged[^]*Write the name and address here/);
  assert.equal(original.scan(), await codeFromLog(nodes.IN, 'BW-0000001'));
  await browser.signIn(nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
});

test('an invalid certificate and a trader get only a copy', async () => {
  const assertOnlyCopy = async (number, mark) => {
    await openPaper(number);
    assert.equal(await browser.run('return document.querySelector(".leaf").dataset.mark'), mark);
    assert.equal(await browser.run('return document.querySelector("main form")'), null);
  };
  for (const [number, state] of [[voided, 'VOID'], [second, 'REPLACED'], [waiting, 'NOT YET CLEARED']]) {
    await assertOnlyCopy(number, `COPY\n${state}`);
    await browser.go(`http://${nodes.IN}/${new URL(await codeFromLog(nodes.IN, number)).hash}`);
    await browser.see(state);
  }
  await browser.signIn(nodes.IN, keyFile('IN', 'trader-IN-TRADER-01'));
  await assertOnlyCopy(valid, 'COPY');
  await assertPrintsCopy();
});
