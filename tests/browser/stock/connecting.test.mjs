// Tests that a government that connects neither loses nor doubles carats, on a network with confidential values.
import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {fillCertificate} from '../support/certificate_form.mjs';
import {LocalConsole, selectKey} from '../support/local_console.mjs';
import {startNetwork} from '../support/network.mjs';
import * as office from '../support/office.mjs';

const network = await startNetwork({
  validators: ['IN'],
  change: (template) =>
      template.replace(
          'clock = "wall"',
          'clock = "replay"\ngenesis_time = 2007-03-05T08:00:00Z\nparameters.confidential_values = true\n' +
              'parameters.validity_days = 62') +
      '\n[[participants]]\ncode = "AO"\nname = "Angola"\nrole = "producer"\nconnected = false\n'
});
const [recorded, underWay] = ['BW-0000001', 'BW-0000002'];
const goods = '--carats 40 --usd 900 --parcels 1 --hs 710231:40:900';
const run = (command) => office.kimberlite(...command.split(' '));
const rows = (query) => office.rowsAt(network.nodes.IN, query);
let browser;

before(async () => {
  for (const number of [recorded, underWay]) {
    run(`issue ${number} --importer AO --basis production --origin BW --exporter-trader BW-TRADER-01 ${goods}`);
    run(`ship ${number} --seal S-1`);
  }
  run(`receipt record ${recorded} --receipt-date 2007-03-05`);
  run(`record AO-0000104 --as IN --origin AO --issue-date 2007-03-02 ${goods}`);
  const offer = join(network.home, 'AO.offer');
  const lots = '--lot OPEN-AO:BW:40.00 --lot OWN-AO:AO:5.00';
  run(`offer AO --name Angola --role both --trader AO-TRADER-01 ${lots} --out ${offer}`);
  run(`participant admit AO --offer ${offer} --decision D-1 --propose MO-1 --as BW`);
  for (const code of ['BW', 'EC', 'IN']) run(`motion support MO-1 --as ${code}`);
  run('clock advance 2007-03-20T08:00:00Z');
  run('motion close MO-1 --result adopted --as EC');
  run('motion carry-out MO-1 --as EC');
  run('key rotate-viewing --as AO');
  browser = await Browser.open();
  await browser.signIn(network.nodes.IN, office.keyFile('AO', 'body-AO-AUTHORITY'));
});
after(() => browser?.close());

test('goods that may be in the opening stock are marked among the arrivals, and cause a warning', async () => {
  office.send('AO', {action: 'cert.note', number: underWay, text: 'part of OPEN-AO'});
  await browser.visit(`http://${network.nodes.IN}/today?list=arrivals`);
  await browser.see('Check opening stock');
  await browser.see('part of OPEN-AO');
  assert.doesNotMatch(await browser.text(), /Waiting/, 'the shipment names no trader');
  await browser.find(`a[href="/events/receipt.confirm/${underWay}"]`);
  assert.match(
      run(`confirm ${underWay} --carats 40 --usd 900 --cause paper --dry-run --json`), /opening stock \(OPEN-AO\)/);
});

test('confirming a recorded receipt makes it a source, and changes no total', async () => {
  const totals = () => Promise.all([rows('flows?order=participant'), rows('encrypted_totals?order=key')]);
  const earlier = await totals();
  await browser.visit(`http://${network.nodes.IN}/certificate/${recorded}`);
  await browser.act('receipt.confirm');
  await browser.press('Use this server and let it see the prices');
  await browser.see('Confirming it adds the goods to your stock.');
  for (const [name, value] of Object.entries({weight_centicarats: '40', parcels: '1', cause: 'after our offer'}))
    await browser.type(`main [name="${name}"]`, value);
  await browser.press('Continue');
  await browser.see('count them twice. If they are part of it, do not confirm.');
  await browser.click('.review button.primary');
  await browser.find('#notice');
  assert.deepEqual(await totals(), earlier);
  run(`issue AO-0000200 --importer IN --basis reexport --source ${recorded}:40 --exporter-trader AO-TRADER-01 ${
      goods}`);
});

test('issuing an export that the importer has recorded is refused', async () => {
  await browser.visit(`http://${network.nodes.IN}/new`);
  await fillCertificate(browser, {
    number: 'AO-0000104',
    importer: 'IN',
    carats: '40',
    usd: '900',
    parcels: '1',
    exporter_trader: 'AO-TRADER-01',
    importer_trader: 'IN-TRADER-01'
  });
  await browser.press('Continue');
  await browser.see('Do not issue it again.');
  assert.throws(
      () =>
          run(`issue AO-0000104 --importer IN --basis production --origin AO --exporter-trader AO-TRADER-01 ${goods}`),
      ({stdout, stderr}) => `${stdout}${stderr}`.includes('kimberlite cert attest AO-0000104-IN'));
});

test('the expiry date stays two calendar months after the date of issue', async () => {
  await browser.visit(`http://${network.nodes.IN}/new`);
  await browser.press('Start again');
  const expiresOn = (date) =>
      browser.waitFor(date, `return document.querySelector('[name=expiry_day]')?.value === '${date}'`);
  await expiresOn('2007-05-20');
  await browser.run(`const issued = document.querySelector('[name=issue_day]');
    issued.value = '2007-02-25';
    issued.dispatchEvent(new Event('input', {bubbles: true}));`);
  await expiresOn('2007-04-25');
});

test('a certificate that was entered late is listed under its date of issue', async () => {
  run(`issue AO-0000201 --importer IN --basis production --origin AO --exporter-trader AO-TRADER-01 ${goods} ` +
      '--issue-date 2007-02-25 --late-cause paper');
  for (const page of ['today?list=to_ship', 'table/parcels?month=2007-02']) {
    await browser.visit(`http://${network.nodes.IN}/${page}`);
    await browser.see('25 Feb 2007');
  }
  assert.doesNotMatch(await browser.text(), /AO-0000200/);
});

test('goods that arrived before connecting remain a task after their confirmation', async () => {
  run(`confirm ${underWay} --carats 40 --usd 900 --cause paper --receipt-date 2007-03-06 --late-cause paper`);
  await browser.visit(`http://${network.nodes.IN}/today?list=other`);
  await browser.see('Imports that may count twice in your stock');
  await browser.see('40.00 ct, OPEN-AO');
});

test('a write-off of several certificates is quoted, and the advised note confirms it', async (context) => {
  const cause = `${underWay},AO-0000202`;
  run(`stock write-off never_there --as AO --carats 40 --source OPEN-AO:40 --id AO-W1 --cause ${cause}`);
  const register = join(network.home, 'exports.csv');
  writeFileSync(
      register,
      'Certificate number,Date of issue,Destination,Country of origin,Carats,Value in US dollars,Parcels,HS code,' +
          'basis,late_cause\nAO-0000202,2007-03-06,IN,AO,5.00,900.00,1,710231,production,paper');
  await browser.visit(`http://${network.nodes.IN}/today?list=other`);
  await browser.see(`AO-W1 (40.00 ct): "${cause}"; "part of OPEN-AO"`);
  const [, phrase] = /“([^”]*) ID”/.exec(await browser.text());
  await browser.visit(`http://${network.nodes.IN}/events/cert.note/${underWay}`);
  await browser.find('main [name=text]');
  await browser.run(`document.querySelector('main [name=text]').dispatchEvent(new Event('focus'))`);
  await browser.waitFor('the phrase', `return !!document.querySelector('datalist [value="${phrase} AO-W1"]')`);
  office.send('AO', {action: 'cert.note', number: underWay, text: `${phrase} AO-W1`});
  assert.deepEqual(await rows('today?duty_id=stock_to_settle'), []);

  const localConsole = await LocalConsole.start();
  context.after(() => localConsole.end());
  await localConsole.enter(browser);
  await selectKey(browser, 'AO · AO-AUTHORITY');
  await browser.press('Import spreadsheet');
  await browser.chooseFile('#register', register);
  await browser.see(`AO-W1: "${cause}"`);
});
