// Tests the public check as a border guard uses it: every certificate state must show the schema's verdict and
// instruction. Also tests printed certificates that differ from the ledger.
import assert from 'node:assert/strict';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, kimberlite, rowsAt, send} from './support/office.mjs';
import {codeFromLog} from './support/printing.mjs';
import {scanPage} from './support/qr_code.mjs';
import {until} from './support/wait.mjs';

// Under rules version 4, a corrected certificate keeps its code. corrections/revisions.test.mjs tests version 5.
const network =
    await startNetwork({validators: ['IN'], change: (template) => template.replace('rules = 5', 'rules = 4')});
const {nodes} = network;
const {states, verdicts} = await (await fetch(`http://${nodes.IN}/v1/schema`)).json();
/// The events that bring a certificate from India to the European Community into each state. Expiry needs time to pass,
/// so the ledger's own tests cover it.
const ship = ['IN', 'cert.ship'];
const lost = [ship, ['IN', 'cert.lost', {cause: 'FLIGHT'}]];
const refused = [ship, ['EC', 'receipt.refuse', {cause: 'SEALS'}]];
const seized = [ship, ['EC', 'cert.seize', {cause: 'LAW 1'}]];
const returning = [...refused, ['EC', 'tech.issue', {tech: 'EC-T000031', cause: 'REFUSED'}]];
const close = (party) => [party, 'cert.close', {cause: 'AGREED'}];
const paths = {
  pending_coapproval: [],
  issued: [],
  voided: [['IN', 'cert.void', {cause: 'SALE_CANCELLED'}]],
  shipped: [ship],
  arrived: [ship, ['EC', 'cert.arrive']],
  held: [ship, ['EC', 'receipt.hold', {cause: 'SEALS'}]],
  confirmed: [ship, ['EC', 'receipt.confirm', {cause: 'AT THE COUNTER'}]],
  confirmed_short: [ship, ['EC', 'receipt.confirm', {carats: '1000.00', usd: '60000.00', cause: 'AT THE COUNTER'}]],
  refused,
  returning,
  returned:
      [...returning.slice(0, 2), ['EC', 'tech.issue', {tech: 'EC-T000032', cause: 'REFUSED'}], ['IN', 'tech.close']],
  lost,
  replaced: [...lost, ['IN', 'cert.replace']],
  seized,
  forfeited: [...seized, ['EC', 'seizure.forfeit']],
  closed_by_review: [...lost, close('IN'), close('EC')],
};
let browser;
/// Shows the receipts that are scanned. Only this browser paints, which costs much CPU time.
let screen;
let last = 2_000;

before(async () => {
  browser = await Browser.open();
  screen = await Browser.open({paints: true});
});
after(() => Promise.all([browser?.close(), screen?.close()]));

function newNumber(prefix = 'IN') {
  return `${prefix}-${String(++last).padStart(7, '0')}`;
}

function certificateIn(state) {
  const number = newNumber(state === 'pending_coapproval' ? 'GH' : 'IN');
  issue(number, 'EC');
  for (const [party, action, fields] of paths[state])
    send(party, {action, ...action === 'cert.replace' ? {number: newNumber(), replaces: number} : {number}, ...fields});
  return number;
}

async function open(address) {
  await browser.go('about:blank');
  await browser.go(address);
  // The offline result appears first, if the browser has one.
  await browser.find('.verdict small, #receipt-result .verdict');
}
const type = (number) => open(`http://${nodes.IN}/#${number}`);
const scan = () => scanPage(screen, join(network.home, 'verdict.png'));
const verdictText = () => browser.run('return document.querySelector(".verdict").innerText');

const verdictShown = () => browser.run('return document.querySelector(".verdict").className');

test('every certificate state shows its verdict and instruction', async () => {
  for (const [state, {verdict}] of Object.entries(states)) {
    if (state === 'expired') continue;
    assert.ok(state in paths, `the test has no path to the certificate state ${state}`);
    const number = certificateIn(state);
    await type(number);
    const {title, order, colour} = verdicts.find(({name}) => name === verdict);
    await browser.see(title);
    await browser.see(order.split('{')[0].trim());
    assert.equal(await verdictShown(), `verdict ${colour}`, state);
    const [row] = await rowsAt(nodes.IN, `check?number=${number}`);
    assert.equal(row.verdict, verdict, state);
    assert.doesNotMatch(row.text + row.order, /[{}]/);
    const {paper} = JSON.parse(kimberlite('--json', 'show', number));
    const shown =
        await browser.run(`return [...document.querySelectorAll('[data-concern]')].map((one) => one.dataset.concern)`);
    assert.deepEqual(
        {...paper, concerns: paper.concerns.map(({code}) => code)}, {
          verdict,
          headline: row.headline,
          title: row.title,
          text: row.text,
          order: row.order,
          concerns: shown,
          unchecked: [],
          not_examined: []
        },
        state);
  }
});

test('an altered weight is detected without a QR code', async () => {
  const number = certificateIn('shipped');
  const compare = async (carats) => {
    await type(number);
    await browser.type('#weight', carats);
    await browser.press('Compare');
  };
  await compare('1500.00');
  await browser.see('The weight matches the official record');
  await browser.see('GENUINE AND VALID');
  await compare('1900.00');
  await browser.see('ALTERED');
  assert.ok(!(await browser.text()).includes('GENUINE'));
});

test('the QR code of a corrected certificate is not reported as forged', async () => {
  const number = certificateIn('held');
  const hs = [{hs: '710231', carats: '1490.00', usd: '88000.00'}];
  send('IN', {action: 'cert.correct', number, carats: '1490.00', usd: '88000.00', hs, cause: 'TYPING ERROR'});
  const code = await codeFromLog(nodes.IN, number);
  await browser.go('about:blank');
  await browser.go(code);
  await browser.see('corrected the certificate on');
  await browser.see('1,490.00');
  assert.doesNotMatch(await browser.text(), /1,500\.00|FORGED|ALTERED/);
});

test('an answered report of a duplicate is a warning, which does not hide a forged QR code', async () => {
  const [number, other] = [certificateIn('shipped'), certificateIn('issued')];
  send('EC', {action: 'cert.second_paper', number, found: 'AT THE AIRPORT'});
  send('IN', {action: 'cert.close_incident', number, text: 'A PHOTOCOPY'});
  await rowsAt(nodes.IN, `certificates?number=${other}`);
  await type(number);
  await browser.see('VALID, BUT A DUPLICATE WAS REPORTED');
  assert.equal(await verdictShown(), 'verdict amber');
  const code = await codeFromLog(nodes.IN, other);
  await browser.go('about:blank');
  await browser.go(code.replace(other, number));
  await browser.see(`The QR code belongs to another certificate, ${other}.`);
  assert.equal(await verdictShown(), 'verdict red');
});

test('a truncated QR code is not green', async () => {
  const number = certificateIn('shipped');
  await rowsAt(nodes.IN, `certificates?number=${number}`);
  await open((await codeFromLog(nodes.IN, number)).slice(0, -20));
  assert.equal(await verdictShown(), 'verdict amber');
  assert.match(await verdictText(), /^NOT FULLY CHECKED[^]*Scan it again/);
});

/// Returns the code of the receipt, once India's node has the weight received.
async function receiptCode(number, centicarats) {
  await until('the receipt in the tables of that node', async () => {
    const rows = await rowsAt(nodes.IN, `certificates?number=${number}`);
    return rows[0]?.received_centicarats === centicarats;
  });
  await screen.go(`http://${nodes.IN}/paper/${number}?receipt`);
  return scan();
}

test('the QR code of a receipt neither clears goods nor orders them held', async () => {
  const number = certificateIn('confirmed');
  const code = await receiptCode(number, 150_000);
  const asInEarlierReleases = code.replace('/receipt/', '/').replace(/\.\.\.[\w-]+$/, '');
  for (const address of [code, code.replace('#', '%23'), asInEarlierReleases]) {
    await open(address);
    assert.match(
        await verdictText(), /^Import confirmed, but the importer’s name cannot be verified[^]*1,500\.00 ct/);
    assert.equal(await verdictShown(), 'verdict amber');
    assert.match(await verdictText(), /cannot be used as a Kimberley Process certificate/);
    await browser.see('88,000.00');
    assert.doesNotMatch(await browser.text(), /\bhold\b|GENUINE AND VALID/i);
  }
  for (const address of [code, asInEarlierReleases]) {
    const printed = kimberlite('check', address);
    assert.match(printed, /^IMPORT CONFIRMED[^]*88,?000\.00/);
    assert.doesNotMatch(printed, /\bhold\b/i);
    assert.equal(JSON.parse(kimberlite('--json', 'check', address)).paper.verdict, 'used');
  }
});

test('the border verdict leads the holder of a receipt to its own check', async () => {
  const number = certificateIn('confirmed');
  await type(number);
  assert.match(await verdictText(), /^ALREADY USED[^]*for border officers only\. Do you have an import receipt\?/);
  await browser.press('Verify an import receipt');
  await browser.see('Import confirmed');
  const proof = join(network.home, `${number}.proof`);
  kimberlite('prove', number, '--out', proof);
  assert.match(
      kimberlite('verify', proof),
      /ALREADY USED.*\nNot examined: .*\n.*If you hold an import receipt.*\nIMPORT CONFIRMED ACCORDING TO THIS FILE/);
});

test('a log that is two days old does not show that a proof is current', async () => {
  const proof = join(network.home, 'old.proof');
  kimberlite('prove', certificateIn('issued'), '--out', proof);
  await browser.go(`http://${nodes.IN}/verify`);
  await browser.run('window.realNow = Date.now; Date.now = () => realNow() + 2 * 86_400_000');
  await browser.chooseFile('#evidence-file', proof);
  await browser.find('.verdict.amber');
  await browser.see('This server may lack the latest records');
  await browser.run('Date.now = realNow');
});

test('the QR code of a receipt shows the total after a supplement', async () => {
  const number = certificateIn('confirmed_short');
  const first = await receiptCode(number, 100_000);
  send('EC', {action: 'receipt.supplement', number, id: 'REST', carats: '500.00', usd: '100.00', parcels: 1});
  await open(await receiptCode(number, 150_000));
  assert.match(await verdictText(), /Weight received\s+1,500\.00 ct/);
  assert.doesNotMatch(await browser.text(), /1,000\.00|quantity received was less/);
  await open(first);
  assert.match(await verdictText(), /An older printout may show different figures[^]*Weight received\s+1,500\.00 ct/);
  assert.match(await browser.text(), /Last delivery[^]*cover only the first delivery/);
});

test('the QR code of a certificate is not accepted as a receipt', async () => {
  const number = certificateIn('confirmed');
  await open((await codeFromLog(nodes.IN, number)).replace('/#', '/receipt/#'));
  assert.match(await verdictText(), /^Not a receipt/);
});

test('a number with a missing zero gets a suggestion', async () => {
  const number = certificateIn('issued');
  await browser.go('about:blank');
  await browser.go(`http://${nodes.IN}/`);
  await browser.type('#number', number.replace('-0', '-'));
  await browser.click('.check button');
  await browser.see('Did you mean');
  await browser.press(number);
  await browser.see('GENUINE AND VALID');
});

test('a URL with %23 in place of # works', async () => {
  const number = certificateIn('issued');
  await browser.go(`http://${nodes.IN}/%23${number}`);
  await browser.see('GENUINE AND VALID');
});
