// Prints certificates as an officer does, and reads the result with independent programs (poppler and zbarimg).
import {execFileSync} from 'node:child_process';
import {writeFileSync} from 'node:fs';
import {join} from 'node:path';

import {network, request} from './network.mjs';
import {keyFile, rowsAt} from './office.mjs';
import {readTexts} from './pdf.mjs';
import {readQrCode} from './qr_code.mjs';

/// The resolution of a scanner, or of a phone held over the whole page.
const dotsPerInch = 150;

/// Posts to the office's records as an officer of India.
export function postAsIndia(resource, body) {
  execFileSync('/usr/bin/python3', [
    'tests/cluster/operations/office_request.py', `http://${network.nodes.IN}`, keyFile('IN', 'body-IN-AUTHORITY'),
    `/v1/office/${resource}`, JSON.stringify(body)
  ]);
}

/// Stores the names of India's authority and exporting company, which every original needs.
export function enterOwnNames() {
  postAsIndia('letterhead', {name: 'Sample Authority'});
  postAsIndia('companies', {trader: 'IN-TRADER-01', name: 'Sample Exports'});
}

export async function enterConsignees(...numbers) {
  await network.catchUp();
  postAsIndia('foreign-parties', {fill: numbers.map((number) => ({number, name: 'Sample Buyer'}))});
}

/// Asks for the originals of the print page. The next print to a PDF takes the place of the print dialog.
export async function openOriginals(browser) {
  await browser.find('.paper-page form button.primary');
  if (await browser.run('window.print = () => {}; return document.querySelector("[name=reprint_reason]") !== null'))
    await browser.type('[name=reprint_reason]', 'Paper jam');
  await browser.click('.paper-page form button.primary');
  await browser.find('.originals');
}

/// Prints the page on A4 or Letter paper. Returns the text of each sheet, and a function that scans the first.
export async function printPages(browser, paper = 'A4') {
  const file = join(network.home, 'print.pdf');
  const onLetter = async () => Buffer.from((await browser.command('Page.printToPDF', {})).data, 'base64');
  writeFileSync(file, await (paper === 'A4' ? browser.print() : onLetter()));
  const scan = () => {
    execFileSync('pdftoppm', ['-q', '-r', String(dotsPerInch), '-gray', '-singlefile', file, file]);
    return readQrCode(`${file}.pgm`);
  };
  return {pages: readTexts(file), scan};
}

/// Returns the address in the QR code for a certificate's latest `action`, made from the first bundle of a public log.
export async function codeFromLog(node, number, action = 'cert.issue') {
  const [{log_index: index}] = await rowsAt(node, `events?number=${number}&action=${action}&order=-log_index`);
  const response = await fetch(`http://${node}/tile/entries/000.p/${index + 1}`, {headers: {connection: 'close'}});
  const bundle = Buffer.from(await response.arrayBuffer());
  let at = 0;
  for (let skipped = 0; skipped < index; ++skipped) at += 2 + bundle.readUInt16BE(at);
  const {public_address: site} = JSON.parse((await request(node, '/v1/status')).body);
  // The entry's length, and the envelope's tag and length, take five bytes.
  return `${site}/#${number}.${bundle.subarray(at + 5).toString('base64url')}`;
}
