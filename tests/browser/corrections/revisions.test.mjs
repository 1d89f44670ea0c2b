// Tests the prints of amended certificates and corrected receipts, and their checks on the page and the command line.
import assert from 'node:assert/strict';
import {join} from 'node:path';
import {after, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {FaultProxy} from '../support/fault_proxy.mjs';
import {network, request, startNetwork} from '../support/network.mjs';
import {issue, keyFile, kimberlite, rowsAt, send} from '../support/office.mjs';
import {codeFromLog, enterConsignees, enterOwnNames, openOriginals, printPages} from '../support/printing.mjs';
import {until} from '../support/wait.mjs';

const browser = await Browser.open();
after(() => browser.close());

const site = () => `http://${network.nodes.IN}`;
const correct = (party, verb, number, fields) =>
    send(party, {action: `correct.${verb}`, number, cause: 'TYPING ERROR', ...fields});
const amend = (number, fields) => correct('IN', 'certificate', number, fields);
const goods = (carats, usd) => ({carats, usd, hs: [{hs: '710231', carats, usd}]});

function shipped(serial) {
  const number = `IN-000000${serial}`;
  issue(number, 'EC');
  send('IN', {action: 'cert.ship', number});
  return number;
}

/// Opens an address, and returns the page's text once it has all the `expected` texts.
async function open(address, ...expected) {
  await browser.go('about:blank');
  await browser.go(address);
  for (const text of expected) await browser.see(text);
  return browser.text();
}

/// Prints a receipt or an original as India's officer, and returns the fragment of its QR code.
async function print(path, ...expected) {
  const isReceipt = path.endsWith('?receipt');
  if (!isReceipt) await enterConsignees(path.split('?')[0]);
  await browser.signIn(network.nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
  await browser.visit(`${site()}/paper/${path}`);
  await browser.find('.sheet');
  for (const text of expected) await browser.see(text);
  if (!isReceipt) await openOriginals(browser);
  const count = await browser.run('return document.querySelectorAll(".originals .leaf, .receipt-sheet").length');
  const {pages, scan} = await printPages(browser);
  assert.equal(pages.length, count);
  if (!isReceipt) await browser.see('Print the original again');
  return scan().split('#')[1];
}

const scan = (code, ...expected) => open(`${site()}/#${code}`, ...expected);

/// Returns the code that an office could make from the envelope of its latest proposal.
async function codeOfProposal(number) {
  return (await codeFromLog(network.nodes.IN, number, 'correct.certificate')).split('#')[1];
}

test('with a public log', async (context) => {
  await startNetwork({validators: ['IN']});
  enterOwnNames();
  const redirected = shipped(1);
  const first = await print(redirected);
  amend(redirected, {importer: 'BW', importer_trader: 'BW-TRADER-01'});
  const second = await print(redirected, 'Revision 2', 'Importer: European Community → Botswana', 'TYPING ERROR');

  // The new destination is a concern of every revision.
  await context.test('only the latest revision scans as genuine', async () => {
    const text = await scan(first, 'CORRECTED', 'The current revision is 2', 'European Community → Botswana');
    assert.doesNotMatch(text, /GENUINE|must show/);
    assert.doesNotMatch(await scan(second, 'GENUINE, BUT WITH CONCERNS', 'Revision 2', 'must show'), /Changed since/);
    assert.match(kimberlite('check', first), /^CORRECTED: IN-AUTHORITY[^]*importer: EC -> BW/);
    assert.match(kimberlite('check', second), /^GENUINE, BUT WITH CONCERNS/);
  });

  await context.test('a typed check needs the revision', async () => {
    assert.doesNotMatch(await scan(redirected, 'CHECK THE REVISION'), /GENUINE/);
    for (const [revision, title] of [
             ['1', 'CORRECTED'], ['3', 'no such revision'], ['x', 'whole number'],
             ['2', 'GENUINE, BUT WITH CONCERNS']]) {
      await browser.type('#revision', revision);
      await browser.press('Compare');
      await browser.see(title);
    }
    assert.equal((await rowsAt(network.nodes.IN, `check?number=${redirected}&carats=1500.00`))[0].verdict, 'amended');
    for (const wrong of ['revision=0', 'revision=1&envelope_id=12', `envelope_id=${'0'.repeat(64)}`])
      assert.equal((await request(network.nodes.IN, `/v1/check?number=${redirected}&${wrong}`)).status, 400);
    assert.match(kimberlite('check', redirected, '--revision', '1'), /^CORRECTED/);
    assert.throws(() => kimberlite('check', redirected, '--revision', '3'), {status: 7, stdout: /^ALTERED/});
    const proof = join(network.home, 'proof');
    kimberlite('prove', redirected, '--out', proof);
    assert.match(kimberlite('verify', proof), /^CHECK THE REVISION.*\nThe current revision is 2/m);
  });

  await context.test('offline, a scan shows the revision, but not that it is in effect', async () => {
    const proxy = await FaultProxy.open(network.nodes.IN);
    try {
      await open(`${proxy.address}/`, 'Measures in force');
      await until('the page is cached', () => browser.run(`
        return navigator.serviceWorker.getRegistration().then((worker) => worker?.active?.state === 'activated')`));
    } finally {
      await proxy.stop();
    }
    await open(`${proxy.address}/#${first}`, 'SIGNED', 'revision 1. A later revision may exist');
    await open(`${proxy.address}/#${second}`, 'SIGNED', 'revision 2. It may not have taken effect');
  });

  await context.test('a proposal is not in effect, and cert.correct prints a code with only its revision', async () => {
    const number = shipped(2);
    send('EC', {action: 'receipt.hold', number, cause: 'WEIGHT'});
    amend(number, goods('9000.00', '88000.00'));
    const proposal = await codeOfProposal(number);
    assert.doesNotMatch(await scan(proposal, 'NOT IN EFFECT'), /must show/);
    send('IN', {action: 'cert.correct', number, cause: 'TYPING ERROR', ...goods('1490.00', '88000.00')});
    send('EC', {action: 'correct.sign', id: `${number}-C2`});
    assert.throws(() => kimberlite('check', proposal), {status: 7, stdout: /^NOT IN EFFECT/});
    assert.equal(await print(number, '1,500.00 → 1,490.00', 'only the certificate number'), `${number}.2`);
    await scan(`${number}.2`, 'HELD', 'This copy is the current revision');
    await scan(`${number}.1`, 'CORRECTED');
  });

  await context.test('a long amendment prints a code with only its revision', async () => {
    amend(redirected, {seals: Array.from({length: 32}, (_, at) => `A-SEAL-WITH-A-LONG-NUMBER-${at}`)});
    assert.equal(await print(redirected, 'Revision 3', 'Seals'), `${redirected}.3`);
    assert.match(kimberlite('check', `${redirected}.3`), /^GENUINE, BUT WITH CONCERNS/);
  });

  await context.test('a receipt stays verifiable, and another importing trader forges nothing', async () => {
    const number = shipped(3);
    const certificate = await print(number);
    const verify = (code, ...expected) => open(`${site()}/receipt/#${code}`, ...expected);
    send('EC', {action: 'receipt.confirm', number, cause: 'AT THE COUNTER'});
    const old = await print(`${number}?receipt`);
    correct('EC', 'receipt', number, {carats: '1499.00'});
    await verify(old, 'corrected after this receipt was printed', '1,499.00');
    assert.match(kimberlite('check', old), /THIS PRINT IS OUT OF DATE/);
    const current = await print(`${number}?receipt`);
    assert.equal(current.split('.')[1], '', 'the confirmation has the old weight');
    assert.doesNotMatch(await verify(current, '1,499.00'), /after this receipt was printed/);
    correct('EC', 'undo', number, {step: 'receipt'});
    await verify(current, 'Receipt withdrawn');
    correct('EC', 'trader', number, {importer_trader: ''});
    await verify(old, 'Receipt withdrawn', 'now names another importer');
    assert.equal(await print(number, 'not in the QR code:', 'Importing trader: EC-TRADER-01 → —'), certificate);
    const scanned = await scan(certificate, 'GENUINE', 'a genuine copy may show either');
    for (const text of [scanned, kimberlite('check', certificate)]) {
      assert.match(text, /EC-TRADER-01[^]*must show[^]*IN-TRADER-01/);
      assert.doesNotMatch(text, /must show[^]*EC-TRADER-01/);
    }
  });
});

test('with confidential values and a members-only log, a scan only names the changes', async () => {
  await startNetwork({
    validators: ['IN'],
    settings: '\n[access]\nreaders = []\n',
    change: (toml) =>
        toml.replace('log_readers = "public"', 'log_readers = "members"\nparameters.confidential_values = true')
  });
  enterOwnNames();
  const number = shipped(4);
  amend(number, {parcels: 3});
  const second = await print(number, 'Parcels: 2 → 3', 'US$ 88,000.00');
  assert.match(kimberlite('check', second), /88,?000\.00/);
  amend(number, goods('1490.00', '91000.00'));
  const third = await print(number, 'Revision 3', 'US$ 91,000.00');
  assert.doesNotMatch(await browser.text(), /88,000/);

  const layout = {format: 'kimberlite-form-v1', width: 210, height: 297, points: 11, places: {}};
  await browser.run('localStorage.setItem("kimberlite-form IN", arguments[0])', JSON.stringify(layout));
  await print(`${number}?form`, 'This certificate must show its revision', 'Revision 3');

  await browser.signOut();
  await scan(third, 'GENUINE', '91,000.00');
  assert.doesNotMatch(await scan(second, 'CORRECTED', 'Carats', 'Value in US dollars'), /1,490|91,000|Parcels/);
  assert.doesNotMatch(await scan(`${number}.2`, 'CORRECTED'), /Changed since/);
});
