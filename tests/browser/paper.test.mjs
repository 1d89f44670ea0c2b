// Tests the printed certificate's QR code, by scanning screenshots and A4 prints with an independent program (zbarimg).
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {mkdtempSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {languages} from './support/full_run.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, send} from './support/office.mjs';
import {readQrCode} from './support/qr_code.mjs';

const network = await startNetwork({validators: ['IN']});
const {nodes} = network;
/// The resolution of a scanner, or of a phone held over the whole page.
const dotsPerInch = 150;
const folder = mkdtempSync(join(network.home, 'paper-'));
const valid = 'IN-0000001';
const voided = 'IN-0000002';
const waiting = 'GH-0000001';
let browser;

before(async () => {
  for (const number of [valid, voided, waiting]) issue(number, 'EC');
  send('IN', {action: 'cert.void', number: voided, cause: 'SALE_CANCELLED'});
  browser = await Browser.open({paints: true});
});
after(async () => browser?.close());

async function openPaper(number) {
  await browser.go(`http://${nodes.IN}/paper/${number}`);
  await browser.waitFor('the code is drawn', 'return document.querySelector(".code").naturalWidth > 0');
}

/// Prints the page, checks that it fits one sheet, and returns the path of its PNG image.
async function print(number) {
  const [file, picture] = [join(folder, `${number}.pdf`), join(folder, `${number}-print`)];
  writeFileSync(file, await browser.print());
  assert.match(execFileSync('pdfinfo', [file], {encoding: 'utf8'}), /^Pages: +1$/m, `${number} on one page`);
  execFileSync('pdftoppm', ['-r', String(dotsPerInch), '-png', '-singlefile', file, picture]);
  return `${picture}.png`;
}

for (const [number, mark, state] of [
         [valid, '', 'GENUINE AND VALID'], [voided, 'VOID', 'VOID'], [waiting, 'NOT YET CLEARED', 'NOT YET CLEARED']]) {
  test(`the QR code of ${number} opens the signed values: ${state}`, async () => {
    await openPaper(number);
    assert.equal(await browser.run('return document.querySelector(".sheet").dataset.mark'), mark);
    const screen = join(folder, `${number}-screen.png`);
    await browser.screenshot(screen);
    const address = readQrCode(screen);
    assert.match(address, new RegExp(`^http://in\\.localhost:${nodes.IN.split(':')[1]}/#${number}\\.[\\w-]{300,}$`));
    assert.equal(readQrCode(await print(number)), address);

    await browser.go(address);
    await browser.see(state);
    await browser.see('What the printed certificate must show');
    for (const line
             of ['European Community', '1,500.00', '88,000.00', 'IN-AUTHORITY'.replace('IN', number.slice(0, 2)),
                 'EC-TRADER-01'])
      await browser.see(line);
  });
}

test('the longest QR code can be scanned from a print', async () => {
  const number = 'IN-0000003';
  const sources =
      Array.from({length: 20}, (_, i) => ({number: `OPEN-IN-${String(i + 1).padStart(2, '0')}`, carats: '75.00'}));
  issue(number, 'EC', {basis: 'reexport', origin: '', sources});
  await openPaper(number);
  const code = readQrCode(await print(number));
  assert.ok(code.length > 890 && code.length < 1000, `${code.length} characters`);
  await browser.go(code);
  await browser.see('What the printed certificate must show');
});

test('a certificate fits one page in every language, with English on it', async () => {
  await browser.go(`http://${nodes.IN}/`);
  for (const tag of languages.slice(1)) {
    await browser.run('localStorage.setItem("kimberlite-language", arguments[0])', tag);
    await openPaper(valid);
    assert.equal(await browser.run('return document.documentElement.lang'), tag);
    await print(valid);
    const text = await browser.text();
    for (const line
             of ['Kimberley Process Certificate', 'handled in accordance with the provisions', 'Date of expiry',
                 'India'])
      assert.ok(text.includes(line), `${tag}: ${line}`);
  }
  await openPaper(voided);
  assert.match(await browser.run('return document.querySelector(".sheet").dataset.mark'), /^.+\nVOID$/);
  await browser.run('localStorage.removeItem("kimberlite-language")');
});
