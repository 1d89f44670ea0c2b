// Tests printed certificates and their verification on a network with confidential values. Codes are scanned from A4
// prints with an independent program (zbarimg).
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {FaultProxy} from '../support/fault_proxy.mjs';
import {startNetwork} from '../support/network.mjs';
import * as office from '../support/office.mjs';
import {enterConsignees, enterOwnNames, openOriginals, printPages} from '../support/printing.mjs';
import {until} from '../support/wait.mjs';

const [reexport, longest, tooLong, corrected, lost, replacement] =
    [1, 2, 3, 4, 5, 6].map((serial) => `IN-000000${serial}`);
const knownTo = 'Confidential: known to India and European Community';
const dollars = ['88,000.00', '8,000.00', '10,000.00', '70,000.00'];
let browser, proxy, code, receiptCode;
/// The paths and bodies of all requests that passed through the proxy.
const requests = [];

const sourcesMax = 25;
/// Returns a lot's name, which is as long as a certificate number.
const lot = (index) => `MINE-IN-${String(index + 1).padStart(2, '0')}`;
function issueReexport(number, sourceCount) {
  const sources =
      Array.from({length: sourceCount}, (_, index) => ({number: lot(index), carats: (1500 / sourceCount).toFixed(2)}));
  office.issue(number, 'EC', {basis: 'reexport', origin: '', sources});
}

const origins = ['AO', 'BW', 'CD', 'ZA'];
const lots = Array.from(
    {length: sourcesMax},
    (_, index) =>
        `[[lots]]\nlot = "${lot(index)}"\nholder = "IN"\norigin = "${origins[index % 4]}"\ncarats = "1000.00"\n`);
// Under rules version 4, a corrected certificate keeps its code. corrections/revisions.test.mjs tests version 5.
const network = await startNetwork({
  validators: ['BW', 'IN'],
  change:
      (template) => [template.replace('rules = 5', 'rules = 4\nparameters.confidential_values = true'), ...lots].join(
          '\n')
});

before(async () => {
  enterOwnNames();
  issueReexport(reexport, 4);
  browser = await Browser.open();
  proxy = await FaultProxy.open(network.nodes.IN);
  proxy.intercept = (path, body) => void requests.push(`${path} ${body}`);
  await browser.signIn(new URL(proxy.address).host, office.keyFile('IN', 'body-IN-AUTHORITY'));
});
after(async () => {
  await browser?.close();
  await proxy?.stop().catch(() => undefined);
});

/// Waits until the node's tables have a certificate in this state.
const waitFor = (node, number, state = 'issued') => until(
    `${number} is ${state}`,
    async () => (await office.rowsAt(node, `certificates?number=${number}`))[0]?.state === state);

async function openPaper(address, path) {
  if (!path.endsWith('?receipt')) await enterConsignees(path);
  await browser.go(`${address}/paper/${path}`);
  await browser.find('.sheet');
}

/// Prints the receipt or the original, scans it, and returns the parts of the code's fragment.
async function scanPrint() {
  if (!await browser.run('return document.querySelector(".code") !== null')) await openOriginals(browser);
  const count = await browser.run('return document.querySelectorAll(".originals .leaf, .receipt-sheet").length');
  const {pages, scan} = await printPages(browser);
  assert.equal(pages.length, count);
  return scan().split('#')[1].split('.');
}

async function check(parts, expected, path = '/') {
  await browser.go('about:blank');
  await browser.go(`${proxy.address}${path}#${parts.join('.')}`);
  for (const text of expected) await browser.see(text);
  return browser.text();
}

test('a party prints the dollars, and a code with the seed', async () => {
  await waitFor(network.nodes.IN, reexport);
  await openPaper(proxy.address, reexport);
  for (const figure of dollars) await browser.see(`US$ ${figure}`);
  await browser.see('The QR code reveals the value to anyone who scans it');
  await browser.see('Mixed: Angola, Botswana');
  code = await scanPrint();
  assert.match(code.join('.'), new RegExp(`^${reexport}\\.[\\w-]{800,}\\.[\\w-]{43}$`));
});

test('the certificate page verifies the dollars, and catches a node that changes them', async () => {
  const show = async (change, expected) => {
    proxy.change = change;
    await browser.go(`${proxy.address}/certificate/${reexport}`);
    await browser.see(expected);
  };
  const oneCentMore = (path, content) => path.startsWith('/v1/certificates?') || path.startsWith('/v1/opening/') ?
      content.toString().replace('8800000', '8800001').replace('88000.00', '88000.01') :
      undefined;
  await show(oneCentMore, 'differ from what the participants signed (US dollars)');
  await show(
      (path) => path.startsWith('/v1/opening/') ? '{"values": []}' : undefined,
      'differ from what the participants signed (US dollars)');
  await show(() => undefined, 'Signatures verified');
  await browser.see('88,000.00');
});

test('the longest code can be scanned, and a longer one has only the number', async () => {
  issueReexport(longest, 20);
  issueReexport(tooLong, sourcesMax);
  await waitFor(network.nodes.IN, tooLong);
  await openPaper(proxy.address, longest);
  await openOriginals(browser);
  assert.equal(
      await browser.run('return document.querySelector(".code").viewBox.baseVal.width'), 17 + 4 * 30 + 8, 'version 30');
  await check(await scanPrint(), dollars);
  await openPaper(proxy.address, tooLong);
  await browser.see('its QR code contains only the certificate number');
  await browser.see('US$ 88,000.00');
  assert.deepEqual(await scanPrint(), [tooLong]);
});

test('the code of a corrected certificate does not reveal the earlier value', async () => {
  office.issue(corrected, 'EC');
  office.send('IN', {action: 'cert.ship', number: corrected});
  await waitFor(network.nodes.IN, corrected, 'shipped');
  await openPaper(proxy.address, corrected);
  const earlier = await scanPrint();
  office.send('EC', {action: 'receipt.hold', number: corrected, cause: 'SEALS'});
  const hs = [{hs: '710231', carats: '1490.00', usd: '91000.00'}];
  office.send(
      'IN', {action: 'cert.correct', number: corrected, carats: '1490.00', usd: '91000.00', hs, cause: 'TYPING ERROR'});
  await until(
      'the correction', async () => (await office.rowsAt(network.nodes.IN, `check?number=${corrected}`))[0].corrected);
  await openPaper(proxy.address, corrected);
  await browser.see('US$ 91,000.00');
  await browser.see('Scanning the QR code will not confirm the value of the goods');
  assert.deepEqual(await scanPrint(), earlier.slice(0, 2));
  await check(earlier, ['corrected the certificate on', '1,490.00', knownTo, 'the value was US$ 88,000.00']);
});

test('a replacement prints the value of the lost certificate', async () => {
  office.issue(lost, 'EC');
  office.send('IN', {action: 'cert.ship', number: lost});
  office.send('IN', {action: 'cert.lost', number: lost, cause: 'FLIGHT'});
  office.send('IN', {action: 'cert.replace', number: replacement, replaces: lost});
  await waitFor(network.nodes.IN, lost, 'replaced');
  await openPaper(proxy.address, replacement);
  for (const figure of dollars) await browser.see(`US$ ${figure}`);
  await browser.see('its QR code contains only the certificate number');
});

test('a receipt and its code show the value at import', async () => {
  office.send('IN', {action: 'cert.ship', number: longest});
  office.send('EC', {action: 'receipt.confirm', number: longest, usd: '87500.25', cause: 'AT THE COUNTER'});
  await waitFor(network.nodes.IN, longest, 'confirmed');
  await openPaper(proxy.address, `${longest}?receipt`);
  await browser.see('US$ 87,500.25');
  await browser.see('US$ 88,000.00');
  const [number, envelope, seed, ...rest] = await scanPrint();
  await check([number, envelope, seed, ...rest], ['Import confirmed', '87,500.25'], '/receipt/');
  await check([number, envelope, seed], ['Import confirmed', '87,500.25']);
  const otherSeed = (seed[0] === 'A' ? 'B' : 'A') + seed.slice(1);
  await check([number, envelope, otherSeed, ...rest], ['Receipt not genuine'], '/receipt/');
  receiptCode = [number, envelope, seed, ...rest];
});

test('a third party prints neither the dollars nor a code, and its page verifies', async () => {
  const address = `http://${network.nodes.BW}`;
  await waitFor(network.nodes.BW, reexport);
  await openPaper(address, reexport);
  await browser.see(knownTo);
  assert.doesNotMatch(await browser.text(), /US\$ \d|The QR code reveals/);
  await browser.see('A copy has no QR code');
  await browser.go(`${address}/certificate/${reexport}`);
  await browser.see('Signatures verified');
});

test('the issuing office gets no original at another government’s node', async () => {
  await browser.signIn(network.nodes.BW, office.keyFile('IN', 'body-IN-AUTHORITY'));
  await browser.visit(`http://${network.nodes.BW}/paper/${reexport}`);
  await browser.see('This server cannot log your print');
  await browser.signIn(new URL(proxy.address).host, office.keyFile('IN', 'body-IN-AUTHORITY'));
});

test('offline, a code with three lines and four sources shows its value, and a wrong seed is detected', async () => {
  await browser.go(`${proxy.address}/today`);
  await browser.signOut();
  await check(code, ['GENUINE AND VALID', ...dollars]);
  await until('the page is cached', () => browser.run(`
    return navigator.serviceWorker.getRegistration().then((worker) => worker?.active?.state === 'activated')`));
  await proxy.stop();

  const offline = ['the ledger cannot be reached', 'SIGNED'];
  assert.doesNotMatch(
      await check(code, [...offline, ...dollars, 'Mixed: Angola, Botswana']), /Confidential|[0-9a-f]{32}/);
  assert.doesNotMatch(await check(receiptCode, [...offline, '87,500.25'], '/receipt/'), /\bhold\b/i);
  const [number, envelope, seed] = code;
  for (const [other, message] of [
           [(seed[0] === 'A' ? 'B' : 'A') + seed.slice(1), 'Do not trust the printed value'],
           [seed.slice(0, 20), 'Scan it again'], ['', 'this QR code does not include it']])
    assert.doesNotMatch(await check([number, envelope, other], [...offline, message, knownTo]), /US\$|88,000/);
});

test('no request contained the seed', () => {
  assert.ok(requests.some((request) => request.startsWith(`/v1/opening/${reexport}`)));
  for (const seed of [code[2], Buffer.from(code[2], 'base64url').toString('hex')])
    assert.deepEqual(requests.filter((request) => request.includes(seed)), []);
});
