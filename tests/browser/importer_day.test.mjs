// Tests a new importer's first day on a phone, on a members-only network that trusts no IP address: from the office's
// link to a receipt that a bank verifies without a key.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {mkdtempSync, readdirSync, readFileSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {approve, enrol, invite} from './support/enrolment.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {asPilot, startNetwork} from './support/network.mjs';
import * as office from './support/office.mjs';
import {readQrCode} from './support/qr_code.mjs';
import {until} from './support/wait.mjs';

const tapsMax = 15;
const phoneWidth = 360;
const company = {
  name: 'Sample Gems NV',
  address: '1 Example Street, Antwerp',
  email: 'imports@example.org'
};
const [whole, short, voided, replaced, replacement] = [1, 2, 3, 4, 5].map((serial) => `BW-000000${serial}`);
const folder = mkdtempSync(join(tmpdir(), 'importer-'));
let node, officer, phone, bank, proxy, trader, code;
/// The paths and bodies of all of the bank's requests.
const bankRequests = [];

const sendmail = join(folder, 'sendmail');
writeFileSync(sendmail, `#!/bin/sh\ncd '${folder}' && cat > part.$$ && mv part.$$ mail.$$\n`, {mode: 0o755});
const network = await startNetwork({
  validators: ['EC', 'IN'],
  change: (template) => asPilot(template).replace('code = "IN"\n', '$&receipt_policy = "importer_suffices"\n'),
  settings: `\n[access]\nreaders = []\n[mail]\nsendmail = "${sendmail}"\nfrom = "kp@example.org"\n`
});

before(async () => {
  node = network.nodes.EC;
  [officer, phone, bank] = await Promise.all([Browser.open(), Browser.open(), Browser.open()]);
  await phone.setWidth(phoneWidth);
  await officer.signIn(node, office.keyFile('EC', 'body-EC-AUTHORITY'));
  proxy = await FaultProxy.open(node);
  proxy.intercept = (path, body) => void bankRequests.push(`${path} ${body}`);
});
after(async () => {
  for (const browser of [officer, phone, bank]) await browser?.close();
  await proxy?.stop();
});

const textOf = (browser, selector) =>
    browser.waitFor(selector, 'return document.querySelector(arguments[0])?.innerText', selector);

/// Returns the texts of all mails so far, decoded from quoted-printable.
function mails() {
  const files = readdirSync(folder).filter((name) => name.startsWith('mail.'));
  return files.map((name) => readFileSync(join(folder, name), 'utf8').replace(/=\r?\n/g, ''));
}

const get = async (path) => (await fetch(`http://${node}/v1/${path}`)).json();
const checkRow = async (number) => (await get(`check?number=${number}`)).rows[0];

function ship(number) {
  office.issue(number, 'EC', {importer_trader: trader});
  office.send('BW', {action: 'cert.ship', number, seals: [`S-${number.slice(-1)}`]});
}

async function assertFitsPhone() {
  assert.ok(await phone.run('return document.documentElement.scrollWidth') <= phoneWidth, 'the page scrolls sideways');
}

async function sign() {
  await phone.find('.review');
  await assertFitsPhone();
  await phone.click('.review button.primary');
  await phone.find('#notice');
}

/// Prints the phone's page, and returns the fragment of its QR code.
async function scanPrint() {
  const file = join(folder, 'receipt');
  await phone.find('svg.code');
  writeFileSync(`${file}.pdf`, await phone.print());
  assert.match(execFileSync('pdfinfo', [`${file}.pdf`], {encoding: 'utf8'}), /^Pages: +1$/m);
  execFileSync('pdftoppm', ['-r', '150', '-gray', '-singlefile', `${file}.pdf`, file]);
  const [address, fragment] = readQrCode(`${file}.pgm`).split('#');
  assert.match(address, /\/receipt\/$/);
  return fragment;
}

/// Opens a code at the bank, and checks the verdict's colour and text.
async function assertVerdict(fragment, colour, expected) {
  await bank.go('about:blank');
  await bank.go(`${proxy.address}/receipt/#${fragment}`);
  assert.match(await textOf(bank, '.verdict'), expected);
  assert.equal(await bank.run('return document.querySelector(".verdict").className'), `verdict ${colour}`);
  assert.doesNotMatch(await bank.text(), /\bhold\b/i);
}

/// Returns the code with other bytes for the importer's key, salt and name.
function withImporter(fragment, change) {
  const parts = fragment.split('.');
  parts[3] = change(Buffer.from(parts[3], 'base64url')).toString('base64url');
  return parts.join('.');
}

test('an importer who has only a link enrols, is notified, and confirms a receipt', async (context) => {
  const invitation = await invite(officer, node, company);
  trader = invitation.trader;
  phone.clicks = 1;  // the tap on the link
  await enrol(phone, invitation.link, 'a long sample passphrase');
  await approve(officer, node, trader);
  await phone.see('No shipment needs your confirmation');

  ship(whole);
  await phone.see('1 shipment needs your confirmation');
  await phone.waitFor('the count', 'return document.title.startsWith("(1) My shipments")');
  assert.equal(await phone.run('return document.querySelector(".nav a .count").textContent'), '1');
  const mail = await until('the mail', () => mails().find((text) => text.includes(`${whole} is on its way`)));
  assert.match(mail, /^To: .*imports@example\.org[^]*\/my$/m);
  assert.doesNotMatch(mails().join(), /88,?000|US\$/);
  assert.match(await textOf(phone, '#to-confirm'), /From: Botswana[^]*1,500\.00 ct[^]*S-1/);
  await assertFitsPhone();

  await phone.press('Confirm receipt');
  await phone.find('[name=carats]');
  assert.deepEqual(
      await phone.run(
          `return [...[...document.querySelectorAll('[name=carats], [name=parcels]')].map(({value}) => value),
                   document.querySelector('input:checked')]`),
      ['', '', null]);
  await phone.type('[name=carats]', '1499.90');
  await phone.click('[name=seals][value=unseen]');
  await phone.type('[name=parcels]', '2');
  await phone.press('Continue');
  assert.match(await textOf(phone, '.review .compare'), /1,500\.00\s+1,499\.90[^]*Seals\s+S-1\s+Not reported/);
  await sign();
  context.diagnostic(`from the link to the signed confirmation: ${phone.clicks} taps`);
  assert.ok(phone.clicks <= tapsMax, `${phone.clicks} taps`);
  assert.match(await textOf(phone, '#incoming'), new RegExp(`${whole}[^]*Waiting for the office`));
});

test('the importer corrects the report, with a comment for the office', async () => {
  await phone.press('View your report');
  assert.match(await textOf(phone, '.compare'), /Seals\s+S-1\s+Not reported/);
  await phone.press('Correct my delivery report');
  await phone.see('You previously reported 1,499.90 ct');
  await phone.press('Continue');
  assert.match(await textOf(phone, '.error-summary'), /Enter the weight[^]*Select whether the seals were intact/);
  await phone.type('[name=carats]', '1500');
  await phone.click('[name=seals][value=yes]');
  await phone.type('[name=comment]', 'Weighed again <b>today</b>');
  await phone.press('Continue');
  await sign();
  await phone.press('View your report');
  await phone.see('Weighed again <b>today</b>');
  assert.match(await textOf(phone, '.compare'), /1,500\.00\s+1,500\.00/);
  office.send('EC', {action: 'receipt.confirm', number: whole});
});

test('void and replaced certificates are not incoming', async () => {
  office.issue(voided, 'EC', {importer_trader: trader});
  office.send('BW', {action: 'cert.void', number: voided, cause: 'SALE_CANCELLED'});
  ship(replaced);
  office.send('BW', {action: 'cert.lost', number: replaced, cause: 'FLIGHT'});
  office.send('BW', {action: 'cert.replace', number: replacement, replaces: replaced});
  ship(short);
  await phone.press('My shipments');
  await phone.see('2 shipments need your confirmation');
  const numbersIn = async (list) => (await textOf(phone, list)).match(/BW-\d+/g)?.sort() ?? [];
  assert.deepEqual(await numbersIn('#to-confirm'), [short, replacement]);
  assert.deepEqual(await numbersIn('#incoming'), []);
  assert.deepEqual(await numbersIn('#ended'), [voided, replaced]);
});

test('the importer reports a discrepancy, reads the response, and disputes the receipt', async () => {
  await phone.click(`#to-confirm a[href="/my/${short}"]`);
  await phone.press('Report a discrepancy');
  await phone.click('[name=arrived][value=yes]');
  await phone.type('[name=carats]', '1300');
  await phone.click('[name=seals][value=no]');
  await phone.type('[name=parcels]', '2');
  await phone.type('[name=description]', 'One parcel was open');
  // The trader leaves the form and resumes it. The review below shows that nothing was lost.
  await phone.press('My shipments');
  await phone.find('#to-confirm');
  await phone.back();
  await phone.press('Resume');
  await phone.press('Continue');
  assert.match(await textOf(phone, '.review'), /1,300\.00[^]*One parcel was open/);
  await sign();
  assert.match(await textOf(phone, '#incoming'), /Discrepancy reported/);

  office.send('EC', {action: 'receipt.confirm', number: short, carats: '1380.00'});
  await officer.go(`http://${node}/certificate/${short}`);
  await officer.see('One parcel was open');
  await officer.press('Respond');
  await officer.type('.step textarea', 'We weighed 1,380 carats');
  await officer.click('.step button.primary');
  await officer.find('#notice');

  await until('the receipt', async () => (await textOf(phone, '#received')).includes(short));
  assert.match(await textOf(phone, '#received'), new RegExp(`${short}[^,]*1,380\\.00 ct`));
  await phone.click(`#received a[href="/my/${short}"]`);
  await phone.see('We weighed 1,380 carats');
  await phone.press('Dispute the receipt');
  await phone.type('[name=cause]', '80 carats too many');
  await phone.press('Continue');
  await sign();
  await phone.see('Receipt disputed');
  await phone.press('Download receipt');
  await assertVerdict(
      await scanPrint(), 'amber', /with warnings[^]*quantity received was less[^]*disputes[^]*1,380\.00 ct/);
});

test('a bank without a key verifies the receipt and the importer’s name', async () => {
  await phone.press('My shipments');
  const download = `#received a[href="/paper/${whole}?receipt"]`;
  await phone.find(download);
  assert.ok(
      await phone.run('return document.querySelector(arguments[0]).getBoundingClientRect().right', download) <
      phoneWidth);
  await phone.click(download);
  code = await scanPrint();
  assert.match(await textOf(phone, '.sheet'), /Sample Gems NV\s+1 Example Street[^]*\/receipt to verify this receipt/);
  await assertFitsPhone();
  await assertVerdict(code, 'grey', /^Import confirmed\n[^]*Sample Gems NV[^]*1,500\.00 ct[^]*\d+ \w+ \d{4}/);

  const importer = Buffer.from(code.split('.')[3], 'base64url');
  for (const secret of [code.split('.')[3], importer.subarray(32, 48).toString('hex'), 'Sample'])
    assert.deepEqual(bankRequests.filter((request) => request.includes(secret)), []);
});

test('a changed name, salt or number is rejected, and a truncated code is not green', async () => {
  const otherName = (bytes) => Buffer.concat([bytes.subarray(0, 48), Buffer.from('Other Gems NV')]);
  const otherSalt = (bytes) => bytes.map((byte, at) => at === 40 ? byte ^ 1 : byte);
  for (const change of [otherName, otherSalt]) {
    await assertVerdict(withImporter(code, change), 'red', /name does not match/);
    assert.doesNotMatch(await bank.text(), /Gems NV/);
  }
  await assertVerdict(code.replace(whole, short), 'red', /not genuine/);
  await assertVerdict(withImporter(code, () => Buffer.alloc(0)), 'amber', /the importer’s name cannot be verified/);
  for (const cut of [5, 30]) await assertVerdict(code.slice(0, -cut), 'grey', /Scan it again/);
});

test('a typed number reveals neither the importer nor the weight', async () => {
  await bank.go(`${proxy.address}/receipt`);
  await bank.type('[name=number]', whole.replace('-', ' '));
  await bank.click('main button.primary');
  assert.match(await textOf(bank, '.verdict.amber'), /Import confirmed[^]*Scan the QR code/);
  const response = await fetch(`http://${node}/v1/check?number=${whole}&receipt_token=${'0'.repeat(32)}`);
  for (const text of [await bank.text(), await response.text()])
    assert.doesNotMatch(text, new RegExp(`${trader}|Sample|1,500|150000`));
});

test('the importer’s name does not verify the receipt of another trader', async () => {
  const other = 'BW-0000006';
  office.issue(other, 'EC');
  office.send('BW', {action: 'cert.ship', number: other});
  office.send('EC', {action: 'receipt.confirm', number: other, cause: 'Goods are still in customs'});
  await phone.signIn(node, office.keyFile('EC', 'trader-EC-TRADER-01'));
  await phone.click(`#received a[href="/paper/${other}?receipt"]`);
  await phone.see('but not the importing company’s name');
  const unnamed = await scanPrint();
  await assertVerdict(unnamed, 'amber', /the importer’s name cannot be verified[^]*1,500\.00 ct/);
  await assertVerdict(
      withImporter(unnamed, () => Buffer.from(code.split('.')[3], 'base64url')), 'red', /does not match/);
});

test('a receipt that only the importer has confirmed says so', async () => {
  const number = 'BW-0000007';
  office.issue(number, 'IN');
  office.send('BW', {action: 'cert.ship', number});
  await phone.signIn(network.nodes.IN, office.keyFile('IN', 'trader-IN-TRADER-01'));
  await phone.press('Confirm receipt');
  await phone.type('[name=carats]', '1500');
  await phone.type('[name=parcels]', '2');
  await phone.click('[name=seals][value=yes]');
  await phone.press('Continue');
  await sign();
  await phone.press('Download receipt');
  const unchecked = /Only the importing company has confirmed the import/;
  assert.match(await textOf(phone, '.sheet'), unchecked);
  await until('the bank’s node has the receipt', async () => (await checkRow(number)).receipt === 'confirmed');
  await assertVerdict(await scanPrint(), 'amber', unchecked);
});

test('the receipt outlasts the importer’s key, but not its withdrawal', async () => {
  const key = Buffer.from(code.split('.')[3], 'base64url').subarray(0, 32).toString('hex');
  const awaitNode = (condition) => until('the node has the event', condition);
  office.send('EC', {action: 'key.revoke', public_key: key});
  await awaitNode(async () => (await get(`record/key/${key}`)).record.revoked);
  await assertVerdict(code, 'grey', /Sample Gems NV/);
  assert.match(office.kimberlite('check', code, '--read-as', 'EC'), /^IMPORT CONFIRMED[^]*1500\.00 ct/);

  office.send('EC', {action: 'receipt.withdraw', number: whole, cause: 'THE WRONG PARCEL'});
  await awaitNode(async () => (await checkRow(whole)).receipt === 'withdrawn');
  await assertVerdict(code, 'red', /Receipt withdrawn/);
});
