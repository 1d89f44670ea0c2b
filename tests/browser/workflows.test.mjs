// End-to-end workflows of four roles, in a real browser against real nodes: an exporting officer, an importing officer,
// a trader, and an anonymous user with a printed certificate. HOME_FOLDER is the network's home folder.
import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from './browser.mjs';
import {FaultProxy} from './fault_proxy.mjs';
import {keyFile, kimberlite, nodes} from './office.mjs';

const home = process.env.HOME_FOLDER;
/// The number of the certificate that all four roles handle.
let number;
let browser;

before(async () => browser = await Browser.open());
after(async () => browser?.close());

const signIn = (participant, key) => browser.signIn(nodes[participant], keyFile(participant, key));

async function fill(fields) {
  for (const [name, value] of Object.entries(fields)) await browser.type(`[name="${name}"]`, value);
}

async function sign(seen) {
  await browser.press('Continue');
  await browser.see('Review before signing');
  if (seen) await browser.see(seen);
  await browser.press('Sign');
  await browser.until('it is signed', () => browser.run('return !document.querySelector(".preview")'));
}

test('an officer in Gaborone issues a certificate and ships the goods', async () => {
  await signIn('BW', 'body-BW-AUTHORITY');
  await browser.press('New certificate');
  await browser.find('[name=importer]');
  number = await browser.run('return document.querySelector("[name=number]").value');
  await fill({
    importer: 'in',
    origin: 'BW',
    weight_centicarats: '1,250.50',
    value_cents: '88000',
    parcels: '2',
    exporter_trader: 'BW-TRADER-01',
    importer_trader: 'IN-TRADER-01'
  });
  await browser.choose('basis', 'production');
  await browser.choose('hs_lines[0].code', '710231');
  await fill({'hs_lines[0].weight_centicarats': '1250.50', 'hs_lines[0].value_cents': '87000'});
  await browser.press('Continue');
  // The sum is wrong, and the dry run reports that beside the lines before anything is signed.
  await browser.see('must add up to the certificate’s total weight and value');
  await fill({'hs_lines[0].value_cents': '88000'});
  await sign('1,250.50');
  await browser.see('ship the goods');
  assert.match(await browser.text(), /1,250\.50 carats of rough diamonds: Botswana → India/);

  await browser.press('Ship the goods');
  await fill({seals: 'S-1, <img src=x onerror=alert(1)>'});
  await sign();
  await browser.see('in transit');
});

test('a misplaced decimal point causes a warning before signing', async () => {
  await browser.press('New certificate');
  await browser.find('[name=importer]');
  await fill({
    importer: 'IN',
    origin: 'BW',
    weight_centicarats: '12.50',
    value_cents: '88000',
    parcels: '1',
    exporter_trader: 'BW-TRADER-01',
    importer_trader: 'IN-TRADER-01'
  });
  await browser.choose('basis', 'production');
  await browser.choose('hs_lines[0].code', '710231');
  await fill({'hs_lines[0].weight_centicarats': '12.50', 'hs_lines[0].value_cents': '88000'});
  await browser.press('Continue');
  await browser.see('Check the decimal points.');
  await browser.press('Back');
  await browser.find('[name=importer]');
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
  await browser.press('New certificate');
  await browser.type('#register', `${home}/register.csv`);
  await browser.see(`the number ${number} has already been used`);
  await browser.see('could mean 2007-02-01 or 2007-01-02');
  await browser.press('Sign the certificates (2)');
  await browser.see('Signed and recorded');
});

test('an importing trader acknowledges a shipment', async () => {
  await signIn('IN', 'trader-IN-TRADER-01');
  await browser.press('My shipments');
  await browser.press(number);
  await browser.press('Confirm delivery');
  await browser.press('Continue');
  await browser.see('Select yes or no');
  await browser.choose('seals_intact', 'yes');
  await sign();
  await browser.see('received by the importer');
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
  await browser.see('awaiting your signature');
  await browser.press('Confirm purchase');
  await sign('AE-B-1');
  await browser.until(
      'one is left',
      async () => !(await browser.text()).includes('AE-B-1') && (await browser.text()).includes('AE-B-2'));
  resold();
  noted('purchase', 'sign', 'AE-B-2', '--trader', 'AE-TRADER-01');
});

test('an officer in Mumbai finds it among today’s work, weighs it and confirms less than declared', async () => {
  await signIn('IN', 'body-IN-AUTHORITY');
  await browser.press('Work queue');
  await browser.see('awaiting arrival');
  await browser.press(number);
  await browser.press('Record the arrival');
  await sign();
  await browser.see('weigh the goods and confirm receipt');
  await browser.press('Confirm receipt');
  await fill({weight_centicarats: '1,000.35', parcels: '1'});
  await sign('250.15 carats less than declared');
  await browser.see('received, less than declared');
  await browser.press('Work queue');
  await browser.see('Received since yesterday: 1 (1,000.35 carats)');
  await browser.go(`http://${nodes.IN}/paper/${number}?receipt`);
  await browser.see('Receipt of rough diamonds');
  await browser.until(
      'the code is drawn', () => browser.run('return document.querySelector(".code").naturalWidth > 0'));
});

test('an anonymous user sees the verdicts for a used and an unknown certificate', async () => {
  await browser.go(`http://${nodes.EC}/#${number}`);
  await browser.see('ALREADY USED');
  await browser.see('India · IN-AUTHORITY confirmed an import with this certificate');
  await browser.type('#number', 'BW-0000999');
  await browser.click('.check button');
  await browser.see('NEVER ISSUED');
});

test('the QR code shows the signed values, and a modified code is reported as forged', async () => {
  await signIn('BW', 'body-BW-AUTHORITY');
  const codeOf = async (certificate) => {
    await browser.go(`http://${nodes.BW}/paper/${certificate}`);
    await browser.find('.code');
    const text = await browser.run('return new URL(document.querySelector(".code").src).searchParams.get("text")');
    return text.split('/#');
  };
  // A certificate from a register also has its own envelope in its QR code.
  assert.match((await codeOf('BW-0000103'))[1], /^BW-0000103\../);
  const [node, sealed] = await codeOf(number);
  await browser.go(`${node}/#${sealed}`);
  await browser.see('What the printed certificate must show');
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

test('the status page shows a healthy network', async () => {
  await browser.go(`http://${nodes.AE}/node`);
  await browser.see('Network healthy');
  assert.equal((await browser.text()).match(/connected/g).length, 3);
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
  await browser.see('Signatures verified in this browser');
  await browser.go(`${proxy.address}/certificate/${number}`);
  await browser.see('DO NOT TRUST THIS PAGE');
});

test('a participant opens a motion, and another objects to it', async () => {
  await signIn('BW', 'root');
  await browser.press('Reports and decisions');
  await browser.press('Open a motion for all participants to decide');
  await fill({id: 'M-1', subject: 'the laws of Liberia'});
  const inAMonth = new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 16);
  await browser.run('document.querySelector("[name=closes_ms]").value = arguments[0]', inAMonth);
  await sign('M-1');
  await browser.see('Signed and recorded');
  await signIn('EC', 'root');
  await browser.go(`http://${nodes.EC}/today`);
  await browser.see('motions');
  await browser.press('M-1');
  await browser.see('this record was signed by the participants’ nodes');
  await browser.press('Reports and decisions');
  await browser.press('Object to a motion');
  await fill({id: 'M-1', cause: 'its laws are not in force'});
  await sign();
  await browser.see('Signed and recorded');
  await browser.go(`http://${nodes.EC}/record/motion/M-1`);
  await browser.see('this record was signed by the participants’ nodes');
  await browser.see('its laws are not in force');
});

test('a report that is due leads to its form', async () => {
  await signIn('EC', 'root');
  await browser.go(`http://${nodes.EC}/events/stats.trade/2007Q1`);
  await browser.until(
      'the period in the form',
      () => browser.run('return document.querySelector("[name=period]")?.value === "2007Q1"'));
  for (const [name, value] of Object.entries({certificates: '2', weight_centicarats: '10', value_cents: '900'}))
    for (const flow of ['exports', 'imports']) await browser.type(`[name="${flow}.${name}"]`, value);
  await browser.press('Continue');
  await browser.see('2 · 10.00 carats · US$ 900.00');
});
