// End-to-end workflows of four roles, in a real browser against real nodes: an exporting officer, an importing officer,
// a trader, and an anonymous user with a printed certificate.
import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {fillCertificate} from './support/certificate_form.mjs';
import {seeErrorDetail} from './support/error_detail.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {startNetwork} from './support/network.mjs';
import {keyFile, kimberlite, rowsAt} from './support/office.mjs';
import {codeFromLog} from './support/printing.mjs';
import {until} from './support/wait.mjs';

const network = await startNetwork();
const {nodes} = network;
const {home} = network;
/// The number of the certificate that all four roles handle.
let number;
let browser;

before(async () => browser = await Browser.open());
after(async () => browser?.close());

const signIn = (participant, key) => browser.signIn(nodes[participant], keyFile(participant, key));

async function fill(fields) {
  for (const [name, value] of Object.entries(fields)) await browser.type(`[name="${name}"]`, value);
}

const reviewText = () => browser.waitFor('the review', 'return document.querySelector(".review")?.innerText');

/// Continues to the review, expects `seen` in it, and signs.
async function sign(seen = '') {
  await browser.press('Continue');
  assert.ok((await reviewText()).includes(seen), await reviewText());
  await browser.click('.review button.primary');
  await browser.find('#notice');
}

async function openNewCertificate() {
  await browser.press('Work queue');
  await browser.press('New certificate');
}

const traders = {
  exporter_trader: 'BW-TRADER-01',
  importer_trader: 'IN-TRADER-01'
};

test('an officer in Gaborone issues a certificate and ships the goods', async () => {
  await signIn('BW', 'body-BW-AUTHORITY');
  await openNewCertificate();
  await fillCertificate(
      browser, {importer: 'in', origin: 'AE', carats: '1,250.50', usd: '88000', parcels: '2', ...traders});
  number = await browser.run('return document.querySelector("[name=number]").value');
  await browser.press('Continue');
  // The origin is wrong, and the dry run reports that at its field before anything is signed.
  await browser.find('[name=origin][aria-invalid]');
  await browser.see('Correct the country of origin.');
  await seeErrorDetail(browser, 'the origin must be a territory of BW');
  await fill({origin: 'BW'});
  await sign('1,250.50 ct');
  await browser.see('seal and release the goods');
  assert.match(await browser.text(), /1,250\.50 ct: Botswana → India/);

  await browser.press('Seal and release');
  await fill({seals: 'S-1, <img src=x onerror=alert(1)>'});
  await sign();
  await browser.see('In transit');
});

test('a misplaced decimal point causes a warning before signing', async () => {
  await openNewCertificate();
  await fillCertificate(browser, {importer: 'IN', carats: '12.50', usd: '88000', parcels: '1', ...traders});
  await browser.press('Continue');
  await browser.see('Check the decimal points in the weight and the value.');
  await browser.press('Back');
  await browser.click('[name=importer]');
});

test('a certificate needs both companies, and a consignee that is not enrolled causes a note', async () => {
  const textOf = (selector) => browser.run('return document.querySelector(arguments[0]).innerText', selector);
  await openNewCertificate();
  await browser.press('Start again');
  await fillCertificate(browser, {importer: 'IN', carats: '10', usd: '700', parcels: '1'});
  await browser.press('Continue');
  await browser.find('.error-summary');
  assert.match(await textOf('.error-summary ul'), /^Enter the exporter\.[^\n]*\nEnter the consignee’s name\.$/);
  await browser.type('[name=exporter_trader]', traders.exporter_trader);
  await browser.type('[name=consignee_name]', 'Example Polishing Pvt Ltd');
  await browser.press('Continue');
  await browser.find('.review .routine');
  assert.match(await textOf('.review .routine'), /has no trader ID here, so it cannot see the shipment/);
  assert.doesNotMatch(await textOf('.review'), /does not identify|names no exporter/);
  await browser.press('Back');
});

test('a register shows its errors, and its valid rows are signed', async () => {
  const day = new Date().toISOString().slice(0, 10);
  const rows = [
    'Certificate number;Date of issue;Destination;Basis;Country of origin;Carats;Value in US dollars;Parcels;HS code',
    `BW-0000101;${day};India;production;Botswana;1.250,50;88.000,00;2;7102.31`,
    `${number};${day};India;production;BW;10;900;1;710231`,
    `BW-0000102;01/02/2007;India;production;BW;10;900;1;710231`,
    `BW-0000103;${day};India;production;BW;10;900;1;710231`,
  ];
  writeFileSync(`${home}/register.csv`, rows.join('\n'));
  await browser.press('Upload a spreadsheet');
  await browser.chooseFile('#register', `${home}/register.csv`);
  await browser.press('Review rows');
  await browser.find(`.changed-rows a[href="/correct?record=certificate/${number}"]`);
  await browser.see('could mean 2007-02-01 or 2007-01-02');
  await browser.press('Sign 2 certificates');
  await browser.see('Signed 2 certificates.');
});

test('an importing trader acknowledges a shipment', async () => {
  await signIn('IN', 'trader-IN-TRADER-01');
  await browser.press('My shipments');
  await browser.press(number);
  await browser.act('receipt.acknowledge');
  await browser.press('Continue');
  await browser.see('Select whether the seals were intact');
  await fill({carats: '1250.50', parcels: '2'});
  await browser.choose('seals', 'yes');
  await sign();
  await browser.go(`http://${nodes.IN}/certificate/${number}`);
  await browser.see('eceived by the importing trader');
});

test('a buyer signs a purchase note', async () => {
  const mined = new Date().toISOString().slice(0, 10);
  const noted = (...words) => kimberlite(...words, '--yes');
  noted('controls', 'require', `${mined}T00:00:00Z`, '--as', 'AE', '--buyers-sign');
  for (const [id, kind, holder] of [['AE-L-1', 'digger', 'DIGGER-17'], ['AE-L-2', 'buyer', 'AE-TRADER-01']])
    noted('licence', 'grant', id, '--kind', kind, '--holder', holder, '--until-date', '2099-12-31');
  noted('production', 'note', 'AE-P-1', '--licence', 'AE-L-1', '--carats', '80', '--mined-date', mined);
  noted('purchase', 'note', 'AE-B-1', '--licence', 'AE-L-2', '--from', 'AE-P-1:60');
  noted('purchase', 'note', 'AE-B-2', '--licence', 'AE-L-2', '--from', 'AE-P-1:20');
  const resold = () => noted('purchase', 'note', 'AE-B-3', '--licence', 'AE-L-2', '--from', 'AE-B-1:60');
  assert.throws(resold, /has not signed the purchase note AE-B-1/);
  await signIn('AE', 'trader-AE-TRADER-01');
  await browser.press('My shipments');
  await browser.see('Purchases awaiting your signature');
  await browser.press('Confirm purchase');
  await sign('AE-B-1');
  await until(
      'one is left',
      async () => !(await browser.text()).includes('AE-B-1') && (await browser.text()).includes('AE-B-2'));
  resold();
  noted('purchase', 'sign', 'AE-B-2', '--trader', 'AE-TRADER-01');
});

test('an officer in Mumbai finds it among today’s work, weighs it and confirms less than declared', async () => {
  await signIn('IN', 'body-IN-AUTHORITY');
  await browser.press('Work queue');
  await browser.press('Arrivals');
  await browser.press(number);
  await browser.press('Record the arrival');
  await sign();
  await browser.see('weigh the goods and confirm receipt');
  await browser.press('Confirm receipt');
  await fill({weight_centicarats: '1,000.35', value_cents: '70400', parcels: '1'});
  await sign('250.15 carats less than declared');
  await browser.see('Received, less than declared');
  await browser.press('Work queue');
  await browser.see('Imports confirmed since yesterday: 1 (1,000.35 carats)');
  await browser.go(`http://${nodes.IN}/paper/${number}?receipt`);
  await browser.see('Import receipt');
  await browser.find('svg.code');
});

test('an anonymous user sees the verdicts for a used and an unknown certificate', async () => {
  await browser.go(`http://${nodes.EC}/#${number}`);
  await browser.see('ALREADY USED');
  await browser.see('India · IN-AUTHORITY confirmed an import with this certificate');
  await browser.type('#number', 'BW-0000999');
  await browser.click('#number + button');
  await browser.see('NEVER ISSUED');
});

test('the QR code shows the signed values, and a modified code is reported as forged', async () => {
  await signIn('BW', 'body-BW-AUTHORITY');
  // A certificate from a register also has its own envelope, which its QR code needs.
  const [{envelope_id: id}] = await rowsAt(nodes.BW, 'events?number=BW-0000103&action=cert.issue');
  assert.equal((await rowsAt(nodes.BW, `events?envelope_id=${id}`)).length, 1);
  const [node, sealed] = (await codeFromLog(nodes.BW, number)).split('/#');
  await browser.go(`${node}/#${sealed}`);
  await browser.see('The paper must show');
  await browser.see('1,250.50');
  const middle = Math.floor(sealed.length / 2);
  const changed = sealed.slice(0, middle) + (sealed[middle] === 'A' ? 'B' : 'A') + sealed.slice(middle + 1);
  await browser.go(`${node}/today`);
  await browser.go(`${node}/#${changed}`);
  await browser.see('FORGED');
});

test('the console supports six languages, including right-to-left Arabic', async () => {
  const titles = {fr: 'authentique', pt: 'autêntico', ru: 'Подлинный', ar: 'أصلية', zh: '这份证书'};
  await browser.go(`http://${nodes.EC}/`);
  for (const [tag, word] of Object.entries(titles)) {
    await browser.run('localStorage.setItem("kimberlite-language", arguments[0])', tag);
    await browser.go(`http://${nodes.EC}/`);
    await browser.see(word);
    assert.equal(await browser.run('return document.documentElement.dir'), tag === 'ar' ? 'rtl' : 'ltr');
  }
  await browser.run('localStorage.removeItem("kimberlite-language")');
});

test('the browser logged no errors or policy violations', async () => {
  assert.deepEqual(await browser.loggedErrors(), []);
});

test('a page warns when the node’s data differs from the proof', async (context) => {
  const proxy = await FaultProxy.open(nodes.EC);
  proxy.change = (path, content) => path.startsWith('/v1/certificates?') ?
      content.toString().replace('"received_centicarats":100035', '"received_centicarats":125050') :
      undefined;
  context.after(() => proxy.stop());
  await browser.go(`http://${nodes.EC}/certificate/${number}`);
  await browser.see('Signatures verified');
  await browser.go(`${proxy.address}/certificate/${number}`);
  await browser.see('DO NOT TRUST THIS PAGE');
});
