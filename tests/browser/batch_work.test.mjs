// Tests the features for busy offices: batch entry, copying a certificate, re-exports, search, notes and drafts.
import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {startNetwork} from './support/network.mjs';
import {daysAgo, issue, keyFile, kimberlite, rowsAt, send} from './support/office.mjs';
import {until} from './support/wait.mjs';

const network = await startNetwork({validators: ['AE', 'BW', 'EC']});
const {nodes} = network;
const numbers = (first, length) => Array.from({length}, (_, at) => `BW-000${first + at}`);
const arrivals = numbers(9101, 10);
/// These arrive in the European Community, whose importers must confirm delivery before the office confirms receipt.
const others = numbers(9111, 3);
let browser;

const record = (number) => JSON.parse(kimberlite('--json', 'show', number)).record;
const texts = (selector) =>
    browser.run('return [...document.querySelectorAll(arguments[0])].map((one) => one.innerText.trim())', selector);
const sign = () => browser.click('.step:last-child .review button.primary');
const weigh = (number, weight) => browser.type(`input[name="${number}"]`, weight);

before(async () => {
  for (const number of [...arrivals, ...others]) issue(number, arrivals.includes(number) ? 'AE' : 'EC');
  for (const number of arrivals) send('BW', {action: 'cert.ship', number, seals: [`S-${number.slice(-3)}`]});
  send('EC', {action: 'participant.receipts', policy: 'importer_then_authority'});
  await rowsAt(nodes.AE, 'tables');
  browser = await Browser.open();
});
after(() => browser?.close());

test('a batch prefills nothing, and lists all errors', async () => {
  await browser.signIn(nodes.AE, keyFile('AE', 'body-AE-AUTHORITY'));
  await browser.visit(`http://${nodes.AE}/several/receipt.confirm?numbers=${arrivals}`);
  await browser.see('Enter the weights of 10 arriving shipments');
  const filled = `return [...document.querySelectorAll('.several input')]
      .filter((input) => input.type === 'radio' ? input.checked : input.value).length`;
  assert.equal(await browser.run(filled), 0);
  await browser.enter(`input[name="${arrivals[4]}"]`, 'much');
  assert.equal(await browser.run('return document.activeElement.name'), arrivals[5], 'Enter moves to the next row');
  await browser.press('Continue');
  assert.deepEqual(await texts('.error-summary li'), [
    'BW-0009105: much is not a valid amount. Use only digits and a decimal point, such as 1234.50.',
    'How many parcels of BW-0009105 did you count? Enter the number.',
    'Are the seals of BW-0009105 intact? Select an answer.'
  ]);
  assert.deepEqual(await texts('.review'), [], 'a row with an error must prevent signing');
});

test('a tenfold typo and an overweight are on the screen when the review opens, and are not signed', async () => {
  await browser.setWidth(1280, 720);
  await browser.reload();
  await browser.press('Start again');
  await browser.see('Enter the weights of 10 arriving shipments');
  browser.clicks = 0;
  const weights = ['1500', '1499.78', '1500', '1400', '1500', '1500', '1500', '150.00', '1600', '1500'];
  for (const [at, number] of arrivals.entries()) await weigh(number, weights[at]);
  await browser.press('All seals are intact');
  assert.ok(await browser.run('return scrollY > 0'), 'the form is longer than the screen');
  await browser.press('Continue');
  await browser.find('.review');
  const visible = await browser.run(`return [...document.querySelectorAll('.omitted li b, .warned')]
      .filter((one) => one.getBoundingClientRect().top >= 0 && one.getBoundingClientRect().bottom <= innerHeight)
      .map((one) => one.textContent)`);
  assert.deepEqual(visible, [
    'BW-0009108 weighs 90.00% less than declared', 'BW-0009109 weighs 100.00 ct more than declared',
    'BW-0009104: The weight is 100.00 carats less than declared. ' +
        'The weight differs, but the value received is still the same as the declared value (88,000.00 US dollars). ' +
        'Enter the value of the goods that arrived, because a later delivery adds its own.'
  ]);
  assert.deepEqual(
      await texts('.omitted button'), ['Change weight', 'Record a shortfall', 'Change weight', 'Hold these goods']);
  assert.deepEqual(
      (await texts('.review tfoot td')).filter(Boolean),
      ['Total of included shipments', '12,000.00', '11,899.78', '−100.22', '16', '704,000.00']);
  assert.ok(browser.clicks + 1 <= 12, `${browser.clicks} clicks before the signature`);

  await browser.press('Change BW-0009104');
  await browser.type('[name="usd-BW-0009104"]', '82000');
  await browser.press('Continue');
  await browser.see('698,000.00');
  await browser.press('Sign 8 receipts');
  await browser.see('The import of 8 shipments is confirmed.');
  const received = weights.map((weight, at) => at === 7 || at === 8 ? 0 : Number(weight));
  assert.deepEqual(arrivals.map((number) => Number(record(number).received_carats ?? 0)), received);
  assert.equal(record(arrivals[3]).received_usd, '82000.00');
  await browser.setWidth(1100);
  await browser.press('Print import receipts (8)');
  await browser.waitFor('each has a sheet', 'return document.querySelectorAll(".sheet").length === 8');
  const pages = (await browser.print()).toString('latin1').match(/\/Type\s*\/Page\b/g);
  assert.equal(pages.length, 8, 'each on a page of its own');
});

test('the officer holds goods with broken seals and records a shortfall from the review', async () => {
  const [short, broken] = arrivals.slice(7);
  await browser.visit(`http://${nodes.AE}/several/receipt.confirm`);
  await browser.press('Start again');
  await weigh(short, '150');
  await weigh(broken, '1500');
  await browser.choose(`seals-${broken}`, 'no');
  await browser.type(`[name="parcels-${short}"]`, '1');
  await browser.press('All seals are intact');
  await browser.press('Continue');
  await browser.see(`${broken} has broken seals`);
  await browser.see(`${short} has a different number of parcels`);
  assert.deepEqual(await texts('.review button.primary'), []);
  await browser.click('.omitted li:last-child button:last-child');
  await browser.find('form.event');
  await browser.press('Continue');
  await sign();
  await browser.see('1 shipment will not be signed now');
  await browser.press('Record a shortfall');
  await browser.find('form.event');
  await browser.press('Continue');
  await browser.see('Enter the value of the goods that arrived');
  await browser.type('form.event [name=value_cents]', '8800');
  await browser.press('Continue');
  await sign();
  await browser.waitFor('the queue opens', 'return location.pathname === "/today"');
  assert.deepEqual([record(broken).state, record(short).state], ['held', 'confirmed_short']);
  assert.deepEqual([record(short).received_carats, record(short).received_parcels], ['150.00', 1]);
  await browser.visit(`http://${nodes.AE}/certificate/${broken}`);
  await browser.see('Weighed by the office: 1,500.00 ct. Parcels counted: 2. Seals broken.');
  const byOffice = async (within) => (await texts(`${within} .compare tbody td:last-child`)).map((text) => text.trim());
  assert.deepEqual(await byOffice('main'), ['1,500.00', 'Broken', '2']);
  await browser.act('receipt.confirm');
  await browser.find('form.event');
  assert.deepEqual(await byOffice('.step'), ['1,500.00', 'Broken', '2']);
  await browser.type('.step [name=weight_centicarats]', '1500');
  await browser.type('.step [name=parcels]', '2');
  await browser.press('Continue');
  await browser.find('.review');
  assert.deepEqual(await byOffice('.review'), ['1,500.00', 'Broken', '2']);
  await browser.press('Back');
  await browser.type('.step [name=parcels]', '1');
  await browser.press('Continue');
  await browser.see('The office’s count of parcels was 2, but you are confirming 1.');
  assert.match((await byOffice('.review'))[2], /^1[^]*Earlier: 2$/);
});

test('a batch leaves held goods out, and leads to the form that releases them', async () => {
  const held = arrivals[8];
  await browser.visit(`http://${nodes.AE}/several/receipt.confirm?numbers=${held}`);
  await weigh(held, '1500');
  await browser.choose(`seals-${held}`, 'yes');
  await browser.press('All seals are intact');
  await browser.press('Continue');
  await browser.find('.review');
  assert.deepEqual(await texts('.review button.primary'), []);
  await browser.press('Decide separately');
  await browser.find('form.event');
  await browser.press('Continue');
  await browser.find('.step:last-child .review .concern[data-concern=held]');
  await sign();
  await browser.waitFor('the queue opens', 'return location.pathname === "/today"');
  assert.equal(record(held).state, 'confirmed');
});

test('shipments and arrivals are signed in batches, and a reason goes only where it is needed', async () => {
  await browser.signIn(nodes.BW, keyFile('BW', 'body-BW-AUTHORITY'));
  await browser.visit(`http://${nodes.BW}/several/cert.ship?numbers=${others.slice(0, 2)}`);
  await browser.type(`input[name="${others[0]}"]`, 'A-1; A-2');
  await browser.type(`input[name="${others[1]}"]`, 'A-3');
  await browser.press('Continue');
  assert.match(await browser.text(), /Importing trader[^]*European Community[^]*EC-TRADER-01/);
  await browser.press('Sign 2 shipments');
  await browser.see('The departure of 2 shipments is recorded.');
  assert.deepEqual(others.map((number) => record(number).seals ?? []), [['A-1', 'A-2'], ['A-3'], []]);
  const report = {
    action: 'receipt.acknowledge',
    number: others[0],
    carats: '1500.00',
    usd: '88000.00',
    parcels: 2,
    seals_intact: true
  };
  await rowsAt(nodes.EC, 'tables');
  await browser.signIn(nodes.EC, keyFile('EC', 'body-EC-AUTHORITY'));
  await browser.visit(`http://${nodes.EC}/several/cert.arrive?numbers=${others}`);
  await browser.see(`not waiting for this step, so they are not listed below: ${others[2]}`);
  await browser.press('Sign 2 arrivals');
  await browser.see('The arrival of 2 shipments is recorded.');
  kimberlite('send', JSON.stringify(report), '--as', 'EC', '--office', 'EC-TRADER-01');
  await rowsAt(nodes.EC, 'tables');
  await browser.visit(`http://${nodes.EC}/several/receipt.confirm`);
  for (const number of others.slice(0, 2)) await weigh(number, '1500');
  await browser.press('All seals are intact');
  await browser.press('Continue');
  assert.deepEqual(await texts('.error-summary li'), ['Fill in “Reason for confirming now”.']);
  await browser.see('The importing company has not confirmed delivery');
  await browser.type('[name=cause]', 'The importer was present.');
  await browser.press('Continue');
  await browser.find('.review');
  assert.deepEqual(await texts('.warned'), []);
  assert.deepEqual(await texts('.routine'), [`Your reason is recorded for ${others[1]}: “The importer was present.”`]);
  await browser.press('Sign 2 receipts');
  await browser.see('The import of 2 shipments is confirmed.');
  assert.deepEqual(others.map((number) => record(number).state), ['confirmed', 'confirmed', 'issued']);
});

test('one click adds an import as the source of a re-export', async () => {
  await browser.signIn(nodes.AE, keyFile('AE', 'body-AE-AUTHORITY'));
  await browser.visit(`http://${nodes.AE}/new`);
  await browser.choose('basis', 'reexport');
  await browser.choose('source_method', 'named');
  await browser.type('[name="hs_lines[0].weight_centicarats"]', '2000');
  await browser.click(`#stock-picker button[data-source="${arrivals[3]}"]`);
  const taken =
      await browser.run(`return [...document.querySelectorAll('[name^="sources["]')].map(({value}) => value)`);
  assert.deepEqual(taken.filter(Boolean), [arrivals[3], '1400.00']);
});

test('a certificate like the last one takes three fields', async () => {
  await browser.signIn(nodes.BW, keyFile('BW', 'body-BW-AUTHORITY'));
  issue('BW-0009120', 'IN', {hs: [{hs: '710231', carats: '1500.00', usd: '88000.00'}]});
  await rowsAt(nodes.BW, 'tables');
  await browser.visit(`http://${nodes.BW}/new`);
  await browser.press('India');
  await browser.see('Copied from BW-0009120');
  await browser.type('[name="hs_lines[0].weight_centicarats"]', '1480');
  await browser.type('[name="hs_lines[0].value_cents"]', '87000');
  await browser.type('[name=parcels]', '2');
  await browser.press('Continue');
  await browser.find('.review');
  assert.ok(
      await browser.run('return document.activeElement.matches(".review h1")'), 'pressing Enter twice must not sign');
  await sign();
  await browser.see('Certificate BW-0009121 is signed');
  assert.equal(record('BW-0009121').importer_trader, 'IN-TRADER-01');
});

test('a certificate is found by its last digits, its seal and its trader', async () => {
  const look = async (text, found) => {
    await browser.visit(`http://${nodes.BW}/node`);
    await browser.enter('[role=search] input', text);
    await browser.see(found);
  };
  await look('9121', 'BW-0009121');
  await look('s-103', 'BW-0009103');
  await look('AE-TRADER-01', 'BW-0009104');
  await look('nobody', 'No certificates match');
  await browser.visit(`http://${nodes.BW}/certificates`);
  await browser.see('BW-0009121');
  await browser.choose('importer', 'AE');
  await browser.waitFor('the choice stands in the address', 'return location.search.includes("importer=AE")');
  await browser.see('BW-0009101');
  assert.doesNotMatch(await browser.text(), /BW-0009121/);
});

test('an office stores notes and photographs, and sees its signers’ names', async () => {
  await browser.signIn(nodes.BW, keyFile('BW', 'body-BW-AUTHORITY'));
  const photograph = `${network.home}/seal.png`;
  const picture =
      await browser.run(`const canvas = Object.assign(document.createElement('canvas'), {width: 1100, height: 1300});
    canvas.getContext('2d').fillText('S-9120', 500, 600);
    return canvas.toDataURL();`);
  writeFileSync(photograph, picture.split(',')[1], 'base64');
  await browser.visit(`http://${nodes.BW}/certificate/BW-0009120`);
  await browser.press('Add an internal note');
  await browser.type('.notes ~ div textarea', 'The invoice <b>is</b> in folder 7');
  await browser.chooseFile('#note-picture', photograph);
  await browser.press('Save note');
  await browser.see('The invoice <b>is</b> in folder 7');
  await browser.find('.notes canvas');
  await browser.click('.log a');
  await browser.press('Add an internal note');
  await browser.type('textarea', 'Naledi Tau');
  await browser.press('Save note');
  await browser.find('.notes li');
  await browser.visit(`http://${nodes.BW}/certificate/BW-0009120`);
  await browser.see('Botswana · BW-AUTHORITY · Naledi Tau');
  await browser.press('Remove');
  await until('the note is gone', async () => !(await browser.text()).includes('folder 7'));
  // An office of another participant cannot see or write notes on this node.
  await browser.signIn(nodes.BW, keyFile('AE', 'body-AE-AUTHORITY'));
  await browser.visit(`http://${nodes.BW}/certificate/BW-0009120`);
  await browser.see('History');
  assert.doesNotMatch(await browser.run('return document.body.textContent'), /Add an internal note|Naledi/);
});

test('a colleague finds a draft in the work queue and signs it', async () => {
  await browser.signIn(nodes.BW, keyFile('BW', 'body-BW-AUTHORITY'));
  await browser.visit(`http://${nodes.BW}/certificate/BW-0009120`);
  // The node fills in the office's day only if it is not the day in UTC.
  const timezoneId = new Date().getUTCHours() < 12 ? 'Etc/GMT+12' : 'Etc/GMT-12';
  await browser.command('Emulation.setTimezoneOverride', {timezoneId});
  await browser.press('Seal and release');
  await browser.type('[name=seals]', 'S-9120');
  await browser.press('Continue');
  await browser.press('Save draft for a colleague');
  await browser.see('Your colleagues will find it in their work queue.');
  assert.equal(record('BW-0009120').state, 'issued');
  await browser.visit(`http://${nodes.BW}/today?list=drafts`);
  await browser.see('Seal and release');
  await browser.see('BW-0009120');
  await browser.press('Review');
  await browser.find('[name=ship_day]');
  assert.equal(await browser.run('return document.querySelector("[name=ship_day]").value'), '', 'a draft is undated');
  await browser.press('Continue');
  await sign();
  await browser.see('No drafts are waiting');
  assert.deepEqual([record('BW-0009120').state, record('BW-0009120').seals], ['shipped', ['S-9120']]);
});

test('a batch with an earlier date asks once for the reason, at the field for that reason', async () => {
  const late = numbers(9201, 2);
  for (const number of late) {
    issue(number, 'AE', {issue_date: daysAgo(9), late_cause: 'Power cut'});
    send('BW', {action: 'cert.ship', number, ship_date: daysAgo(8), late_cause: 'Power cut'});
  }
  await browser.signIn(nodes.AE, keyFile('AE', 'body-AE-AUTHORITY'));
  await browser.visit(`http://${nodes.AE}/several/receipt.confirm?numbers=${late}`);
  for (const number of late) await weigh(number, '1500');
  await browser.press('All seals are intact');
  await browser.press('Other date');
  await browser.choose('receipt_day', daysAgo(6));
  await browser.press('Continue');
  assert.match((await texts('.field:has([name=late_cause]) .error')).join(), /Give the reason for the late entry/);
  assert.doesNotMatch(await browser.text(), /late_cause/);
  await browser.type('[name=late_cause]', 'Power cut');
  await browser.press('Continue');
  await browser.press('Sign 2 receipts');
  await browser.see('The import of 2 shipments is confirmed.');
});
