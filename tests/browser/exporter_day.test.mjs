// Tests an exporter's day on a members-only network with confidential values: applications from a phone, the office's
// decisions on them, stock, re-exports, copies and drafts.
import assert from 'node:assert/strict';
import {randomBytes} from 'node:crypto';
import {mkdirSync, readFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {attach, fillInspection} from './support/application.mjs';
import {Browser} from './support/browser.mjs';
import {fillCertificate} from './support/certificate_form.mjs';
import {seeErrorDetail} from './support/error_detail.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {asPilot, startNetwork} from './support/network.mjs';
import * as office from './support/office.mjs';

const approvalClicksMax = 4;
const phoneWidth = 360;
const exporter = 'Sample <img src=x> Gems Ltd';
const consignee = {
  consignee_address: '7 Example Quay, Antwerp',
  consignee_name: 'Fictional <b>Stones</b> NV'
};
const shipment = {
  importer: 'Belgium',
  carats: '120',
  usd: '7,200.00',
  parcels: '1',
  importer_trader: 'ec-trader-01',
  ...consignee
};
const [ownLot, smallLot, othersLot] = ['BW-0000001', 'BW-0000002', 'BW-0000003'];
let officer, phone, proxy, node;
/// Every request to India's node, as {path, body}.
const requests = [];

const network = await startNetwork({validators: ['IN'], change: asPilot});

before(async () => {
  [officer, phone, proxy] = await Promise.all([Browser.open(), Browser.open(), FaultProxy.open(network.nodes.IN)]);
  proxy.intercept = (path, body) => void requests.push({path, body: body.toString('latin1')});
  node = proxy.address.slice('http://'.length);
  await phone.setWidth(phoneWidth);
  await officer.downloadTo(network.home);
  for (const [number, carats, trader] of [[ownLot, '1500.00', 1], [smallLot, '40.00', 1], [othersLot, '300.00', 2]]) {
    const usd = String(Number(carats) * 60);
    office.issue(
        number, 'IN', {carats, usd, hs: [{hs: '710231', carats, usd}], importer_trader: `IN-TRADER-0${trader}`});
    office.send('BW', {action: 'cert.ship', number, seals: ['S-1']});
    office.send('IN', {action: 'receipt.confirm', number, cause: 'Goods are still in customs'});
  }
  await officer.signIn(node, office.keyFile('IN', 'body-IN-AUTHORITY'));
  await open(officer, 'traders/IN-TRADER-01');
  await officer.press('Add details');
  await officer.type('.step [name=name]', exporter);
  await officer.press('Save details');
  await officer.find('#notice');
  await phone.signIn(node, office.keyFile('IN', 'trader-IN-TRADER-01'));
});
after(async () => {
  for (const browser of [officer, phone]) await browser?.close();
  await proxy?.stop();
});

const open = (browser, path) => browser.visit(`http://${node}/${path}`);
const certificate = async (number) => (await office.rowsAt(network.nodes.IN, `certificates?number=${number}`))[0];

const textOf = (browser, selector) =>
    browser.waitFor(selector, 'return document.querySelector(arguments[0])?.innerText', selector);

const textsOf = (browser, selector) =>
    browser.run('return [...document.querySelectorAll(arguments[0])].map((one) => one.innerText.trim())', selector);

/// Returns the values of the certificate form's controls.
async function valuesOf(browser, ...names) {
  await browser.find('form.certificate');
  return browser.run(
      'return arguments[0].map((name) => document.querySelector("form.certificate")[name]?.value)', names);
}

const errorAt = (browser, name) => browser.waitFor(
    `an error at ${name}`,
    'return document.getElementsByName(arguments[0])[0].closest(".field").querySelector(".error").innerText.trim()',
    name);

async function assertFitsPhone() {
  assert.ok(await phone.run('return document.documentElement.scrollWidth') <= phoneWidth, 'the page scrolls sideways');
}

async function assertNoMarkup(browser) {
  assert.equal(await browser.run('return document.querySelector("img[src=x]")'), null);
  assert.ok(!(await textsOf(browser, 'b')).includes('Stones'));
}

async function submitApplication(id) {
  await phone.press('Continue');
  await phone.find('.check-answers');
  await assertFitsPhone();
  await phone.press('Submit application');
  await phone.see(`Application ${id} has been sent`);
  await phone.see('Waiting for review');
}

/// Signs the open review, and returns the certificate.
async function signCertificate(number) {
  await officer.click('.review button.primary');
  await officer.see(`Certificate ${number} is signed and recorded.`);
  return certificate(number);
}

async function drawnBy(number) {
  const rows = await office.rowsAt(network.nodes.IN, `certificates_sources?key=${number}&order=entry`);
  return rows.map((row) => [row.number, row.weight_centicarats]);
}

test('a trader sees all errors of an application at once, and then submits it', async () => {
  await open(phone, 'new');
  await phone.find('form.certificate');
  assert.equal(await phone.run('return location.pathname'), '/apply');
  await phone.type('[name="hs_lines[0].weight_centicarats"]', '0');
  await phone.press('Continue');
  await phone.find('.error-summary');
  assert.deepEqual(await textsOf(phone, '.error-summary li'), [
    'Enter the destination country.', 'Enter the consignee’s name.', 'Enter the consignee’s address.',
    'Choose the HS code.', 'Enter a weight greater than 0.', 'Enter the value in US dollars.',
    'Enter the number of parcels.', 'Choose own production or re-export.'
  ]);
  await assertFitsPhone();
  await fillCertificate(phone, {...shipment, remark: 'For Friday’s <i>flight</i>'});
  await submitApplication(1);
  assert.match(await textOf(phone, 'main'), /European Community[^]*120\.00[^]*7,200\.00[^]*India[^]*<i>flight<\/i>/);
  await assertFitsPhone();
  await assertNoMarkup(phone);
});

test('the office asks for changes, and the trader submits the application again', async () => {
  await open(officer, 'application/1');
  await officer.press('Ask for changes');
  await officer.press('Return to the trader');
  assert.equal(await errorAt(officer, 'reason'), 'Enter the reason.');
  await officer.type('[name=reason]', 'The invoice lists two parcels.');
  await officer.press('Return to the trader');
  await officer.see('Application 1 has been returned to the trader.');

  await open(phone, 'application/1');
  await phone.see('The invoice lists two parcels.');
  await phone.press('Edit');
  assert.deepEqual(
      await valuesOf(phone, 'importer', 'consignee_name', 'hs_lines[0].value_cents', 'remark'),
      ['European Community', consignee.consignee_name, '7200.00', 'For Friday’s <i>flight</i>']);
  await phone.type('[name=parcels]', '2');
  await submitApplication(1);
});

test('an officer issues the certificate from the queue in at most four clicks', async () => {
  await open(officer, 'today?list=arrivals');
  officer.clicks = 0;
  await officer.click('.tabs a[href*="list=applications"]');
  await officer.press('Review');
  await fillInspection(officer, {carats: '120'});
  await officer.pressKeys(':focus', 'Tab');
  await officer.command('Input.insertText', {text: '2'});
  await officer.pressKeys(':focus', 'Enter');
  assert.ok((await textOf(officer, '.review')).includes(exporter));
  await assertNoMarkup(officer);
  const issued = await signCertificate('IN-0000001');
  assert.ok(officer.clicks <= approvalClicksMax, `${officer.clicks} clicks`);
  console.log(`# a certificate from an application: ${officer.clicks} clicks`);
  const {importer, origin, weight_centicarats: weight, value_cents: value, parcels} = issued;
  assert.deepEqual(
      [issued.exporter_trader, issued.importer_trader, importer, origin, weight, value, parcels],
      ['IN-TRADER-01', 'EC-TRADER-01', 'EC', 'IN', 12_000, 720_000, 2]);
  await officer.see(consignee.consignee_name);
  await open(phone, 'application/1');
  assert.match(await textOf(phone, 'main .alert.done'), /approved this application\s+IN-0000001/);
});

test('a copy of an application is rejected, and another is withdrawn', async () => {
  const applyAgain = async (id) => {
    await open(phone, 'apply');
    await phone.press('European Community · Fictional');
    await phone.see('Copied from application');
    assert.deepEqual(
        await valuesOf(phone, 'consignee_address', 'hs_lines[0].code', 'hs_lines[0].weight_centicarats', 'parcels'),
        [consignee.consignee_address, '710231', '', '']);
    await fillCertificate(phone, {carats: '10', usd: '600', parcels: '1'});
    await submitApplication(id);
  };
  await applyAgain(2);
  await open(officer, 'application/2');
  await officer.press('Reject');
  await officer.type('[name=reason]', 'The mining licence has expired.');
  await officer.press('Reject application');
  await officer.see('Application 2 has been rejected.');
  await open(phone, 'application/2');
  assert.match(await textOf(phone, 'main .alert.blocked'), /rejected[^]*The mining licence has expired\./);
  assert.deepEqual(await textsOf(phone, '.acts > *'), ['Copy to a new application']);

  await applyAgain(3);
  await phone.press('Withdraw application');
  await phone.find('.step');
  await phone.press('Withdraw application');
  await phone.see('Application 3 has been withdrawn.');
  await open(officer, 'application/3');
  assert.equal(await textOf(officer, '.head .tag'), 'Withdrawn');
  assert.deepEqual(await textsOf(officer, '.acts > *'), []);
});

test('a trader re-exports from its own stock, and the officer corrects what the ledger would refuse', async () => {
  await open(phone, 'stock?list=lots');
  await phone.click(`#stock [value="${ownLot}"]`);
  assert.deepEqual(await textsOf(phone, '#stock tbody a'), [ownLot, smallLot]);
  assert.match(await textOf(phone, '.stats'), /1,540\.00 ct/);
  await assertFitsPhone();
  await phone.press('Re-export from 1 lot');
  await fillCertificate(phone, {...shipment, basis: 'reexport', importer_trader: 'EC-NOBODY'});
  await phone.press('Take 120.00 ct more from this lot');
  await phone.see('the origin as “Botswana”');
  await assertFitsPhone();
  await submitApplication(4);

  await open(officer, 'application/4');
  await seeErrorDetail(officer, 'not registered the trader EC-NOBODY');
  assert.match(
      await textOf(officer, 'main .alert.blocked'),
      /did not pass the automatic checks[^]*not registered the trader EC-NOBODY/);
  assert.deepEqual(await textsOf(officer, '.acts > *'), ['Edit', 'Ask for changes', 'Reject']);
  await officer.press('Edit');
  await fillInspection(officer, {carats: '120', parcels: '1'});
  await officer.press('Continue');
  await errorAt(officer, 'importer_trader');
  await officer.type('[name=importer_trader]', 'EC-TRADER-02');
  await officer.press('Continue');
  await officer.find('#application-changes');
  assert.deepEqual(
      await textsOf(officer, '#application-changes td'), ['Consignee’s trader ID', 'EC-NOBODY', 'EC-TRADER-02']);
  const {origin, importer_trader: importer} = await signCertificate('IN-0000002');
  assert.deepEqual([origin, importer, await drawnBy('IN-0000002')], ['BW', 'EC-TRADER-02', [[ownLot, 12_000]]]);
  await open(phone, 'application/4');
  await phone.see('The office has approved this application');
});

test('the stock is filtered by text, owner and origin, and downloaded', async () => {
  const total = async () => (await textOf(officer, '#stock tfoot')).trim().replace(/\s+/g, ' ');
  await open(officer, 'stock?list=lots');
  assert.equal(await total(), 'Total of 23 lots 21,720.00');
  await officer.choose('origin', 'BW');
  assert.equal(await total(), 'Total of 3 lots 1,720.00');
  await officer.choose('owner', 'IN-TRADER-01');
  assert.equal(await total(), 'Total of 2 lots 1,420.00');
  await officer.type('#stock [name=text]', 'GEMS 0002');
  assert.equal(await total(), 'Total of 1 lot 40.00');
  await assertNoMarkup(officer);
  await officer.press('Download CSV');
  const file = await officer.downloaded('stock.csv');
  const [, ...lines] = readFileSync(file, 'utf8').trim().split('\r\n');
  assert.equal(lines.length, 1);
  assert.match(lines[0], new RegExp(`^${smallLot},${exporter},Botswana,Botswana,[-\\d]{10},0,40\\.00,`));
});

test('an officer draws a re-export with two HS codes partly from filtered stock', async () => {
  await open(officer, 'new');
  await officer.type('[name=consignee_name]', consignee.consignee_name);
  await fillCertificate(officer, {
    basis: 'reexport',
    sources: 'named',
    exporter_trader: exporter.toUpperCase(),
    carats: '70',
    usd: '4200',
    parcels: '1'
  });
  assert.deepEqual(
      await valuesOf(officer, 'importer', 'consignee_address'), ['European Community', consignee.consignee_address],
      'a recent consignee fills in its details');
  await officer.press('Add another HS code');
  await officer.choose('hs_lines[1].code', '710221');
  await officer.type('[name="hs_lines[1].weight_centicarats"]', '30,5');
  await officer.type('[name="hs_lines[1].value_cents"]', '1830');
  assert.match(await textOf(officer, '#goods-total'), /Total: 100\.50 ct, US\$6,030\.00\s+US\$60\.00 per carat/);
  await officer.type('[name=stock_filter]', 'botswana');
  assert.deepEqual(await textsOf(officer, '#stock-picker tbody b'), [ownLot, smallLot, othersLot]);
  assert.match(await textOf(officer, '#stock-picker tbody'), new RegExp(`${othersLot}[^]*IN-TRADER-02`));
  await officer.click(`[data-source="${smallLot}"]`);
  assert.equal(await textOf(officer, '#source-balance'), 'Take another 60.50 ct from stock');
  await officer.click(`[data-source="${othersLot}"]`);
  const weights = ['sources[0].weight_centicarats', 'sources[1].weight_centicarats'];
  assert.deepEqual(await valuesOf(officer, ...weights), ['40.00', '60.50']);
  const balance = () => officer.run('return document.getElementById("source-balance").innerText');
  await officer.type('[name="sources[1].number"]', 'BW-0009999');
  assert.equal(await balance(), '', 'an unknown lot is no match');
  await officer.type('[name="sources[1].number"]', othersLot);
  assert.match(await balance(), /matches the weight of the goods/);

  await officer.type(`[name="${weights[0]}"]`, '40.01');
  await officer.press('Continue');
  assert.equal(await errorAt(officer, weights[0]), `${smallLot} has only 40.00 ct left. Enter this weight or less.`);
  await officer.type(`[name="${weights[0]}"]`, '39');
  assert.equal(await officer.run('return document.querySelectorAll("[aria-invalid], .field > .error *").length'), 0);
  await officer.press('Continue');
  assert.match(
      await errorAt(officer, 'sources'), /taken from the lots add up to 99\.50 ct, but the goods weigh 100\.50 ct/);
  await officer.press('Take 1.00 ct more from this lot');
  await officer.press('Continue');
  const {origin, value_cents: value, exporter_trader: trader} = await signCertificate('IN-0000003');
  assert.deepEqual([origin, value, trader], ['BW', 603_000, 'IN-TRADER-01']);
  assert.deepEqual(await drawnBy('IN-0000003'), [[smallLot, 4_000], [othersLot, 6_050]]);
  await officer.see(consignee.consignee_name);
});

test('a copy of a re-export has no amounts and no exhausted source, and keeps its consignee as a draft', async () => {
  await open(officer, 'new');
  await officer.click('#copy-last a[href$="IN-0000003"]');
  await officer.see('Copied from IN-0000003');
  const kept = ['exporter_trader', 'consignee_name', 'basis', 'hs_lines[0].code', 'hs_lines[1].code'];
  assert.deepEqual(
      await valuesOf(officer, ...kept, 'sources[0].number', 'sources[1].number', 'number'),
      [exporter, consignee.consignee_name, 'reexport', '710231', '710221', othersLot, null, 'IN-0000004']);
  const amounts =
      [0, 1].flatMap((at) => [`hs_lines[${at}].weight_centicarats`, `hs_lines[${at}].value_cents`]).concat('parcels');
  assert.deepEqual(await valuesOf(officer, ...amounts, 'sources[0].weight_centicarats'), Array(6).fill(''));
  for (const [at, text] of ['10', '600', '5', '300', '1'].entries())
    await officer.type(`[name="${amounts[at]}"]`, text);
  await officer.press('Take 15.00 ct more from this lot');
  await officer.type('[name=consignee_name]', 'Fictional Rough BV');
  assert.deepEqual(await valuesOf(officer, 'consignee_address', 'importer_trader'), ['', '']);
  await officer.press('Continue');
  await officer.press('Save draft for a colleague');
  await officer.see('The draft is saved.');

  await open(officer, 'today?list=drafts');
  await officer.press('Review');
  await officer.see('A colleague prepared this draft.');
  await officer.press('Continue');
  assert.equal((await signCertificate('IN-0000004')).value_cents, 90_000);
  assert.deepEqual(await drawnBy('IN-0000004'), [[othersLot, 1_500]]);
  await officer.see('Fictional Rough BV');
  await open(officer, 'today?list=drafts');
  await officer.see('No drafts are waiting');
});

test('input that an earlier release saved with totals is restored into the line of goods', async () => {
  const {chain_id: chainId} = await (await fetch(`${proxy.address}/v1/status`)).json();
  const [owner] = /[0-9a-f]{64}/.exec(readFileSync(office.keyFile('IN', 'body-IN-AUTHORITY'), 'utf8'));
  const fields = {importer: 'AE', carats: '12,5', usd: '500', hs: [{hs: '710210', carats: '', usd: ''}]};
  await officer.run(
      'localStorage.setItem(arguments[0], arguments[1])', `kimberlite-typed ${chainId} ${owner} cert.issue `,
      JSON.stringify({time: new Date().toISOString(), fields}));
  await open(officer, 'new');
  await officer.press('Resume');
  assert.deepEqual(
      await valuesOf(
          officer, 'importer', 'hs_lines[0].code', 'hs_lines[0].weight_centicarats', 'hs_lines[0].value_cents'),
      ['AE', '710210', '12,5', '500']);
});

test('company names and addresses go only to the office’s private records', () => {
  const named = requests.filter(({path, body}) => /Fictional|Example Quay|Gems/i.test(path + body));
  const paths = new Set(named.map(({path}) => path.replace(/^\/v1\/office\/.*/, '/v1/office')));
  assert.deepEqual([...paths].sort(), ['/v1/office', '/v1/office-notes']);
  const envelopes = requests.filter(({path}) => path === '/v1/envelope');
  assert.equal(envelopes.filter(({body}) => body.includes('IN-TRADER-01')).length, 4);
});

test('an application whose response is lost is not duplicated by a retry after a reload', async (context) => {
  const {intercept} = proxy;
  context.after(() => proxy.intercept = intercept);
  await open(phone, 'apply');
  await fillCertificate(phone, {...shipment, origin: 'IN'});
  await phone.press('Continue');
  await phone.find('.check-answers');
  proxy.intercept = (path, body, content, response) => body.includes('"submit"') && response.destroy();
  await phone.press('Submit application');
  await phone.find('.check-answers .error-summary');
  proxy.intercept = intercept;
  await phone.reload();
  await phone.press('Resume');
  await submitApplication(5);
  await open(phone, 'application/6');
  await phone.see('This application does not exist');
});

test('an application shows that its certificate was voided', async () => {
  office.send('IN', {action: 'cert.void', number: 'IN-0000002', cause: 'the sale fell through'});
  await open(phone, 'application/4');
  assert.match(await textOf(phone, 'main .alert.attention'), /can no longer be used\s+IN-0000002/);
  const state = await textOf(phone, '.head .tag');
  assert.match(state, /^Void/);
  await open(phone, 'my');
  assert.deepEqual(
      (await textsOf(phone, '#applications .tag')).slice(-4), [state, 'Withdrawn', 'Rejected', 'Approved']);
});

test('an application shows that its certificate was revived, amended and given to another trader', async () => {
  const amend = (fields) =>
      office.send('IN', {action: 'correct.certificate', number: 'IN-0000002', cause: 'typing error', ...fields});
  amend({revive: true, parcels: 9});
  await open(phone, 'application/4');
  await phone.see('Only printed copies of revision 2 are current');
  assert.equal(await textOf(phone, '.head .tag'), 'Approved');
  amend({exporter_trader: 'IN-TRADER-02'});
  await open(phone, 'application/4');
  await phone.see('no longer names the applicant');
});

const scan = Buffer.concat([Buffer.from('%PDF-1.4\n'), randomBytes(200_000)]);
const scripts = {
  'list.html': '<html><script>document.title = "ran"</script>',
  'licence.svg': '<svg xmlns="http://www.w3.org/2000/svg" onload="document.title = \'ran\'"/>'
};

test('attachments and references survive lost responses, a reload and a request for changes', async (context) => {
  const {intercept} = proxy;
  context.after(() => proxy.intercept = intercept);
  const folder = join(network.home, 'phone');
  mkdirSync(folder);
  const attachScan = () => attach(phone, 'invoice', join(folder, '\u200finvoice\u202f7.pdf'), scan);
  await open(phone, 'apply');
  await fillCertificate(phone, {...shipment, carats: '80', reference_air_waybill: '176-<img src=x>'});
  for (const [name, text] of Object.entries(scripts)) await attach(phone, 'other', join(folder, name), text);
  const parts = [];
  const refusal = JSON.stringify({reason: 'RECORD_FULL', field: 'attachments', message: 'the disk is nearly full'});
  proxy.intercept = (_, body, __, response) => {
    if (!body.includes('"upload"')) return false;
    parts.push(JSON.parse(body).part);
    return parts.length === 1 ? response.writeHead(502).end() :
                                parts.length === 4 && response.writeHead(400).end(refusal);
  };
  await attachScan();
  await phone.see('the disk is nearly full');
  await phone.reload();
  await phone.press('Resume');
  await phone.press('Continue');
  await phone.see('invoice 7.pdf has not been uploaded.');
  await assertFitsPhone();
  await attachScan();
  assert.deepEqual(parts, [1, 1, 2, 3, 4, 5]);
  await submitApplication(6);

  await open(officer, 'application/6');
  await fillInspection(officer, {carats: '70'});
  await officer.press('Ask for changes');
  await officer.type('[name=reason]', 'Add the invoice number.');
  await officer.press('Return to the trader');
  await officer.see('has been returned');
  await open(phone, 'application/6');
  await phone.press('Edit');
  await phone.type('[name=reference_invoice]', '2027/7');
  await submitApplication(6);
  assert.deepEqual(
      await textsOf(phone, '.enclosures :is(dd, b)'),
      ['2027/7', '176-<img src=x>', ...Object.keys(scripts), 'invoice 7.pdf']);
});

test('an inspection starts empty, and figures that differ from it are signed only after a confirmation', async () => {
  await open(officer, 'application/6');
  assert.match(await textOf(officer, '.inspection'), /Differs\s+80\.00\s+70\.00/);
  assert.match(await officer.text(), /still differ from an earlier inspection[^]*Add the invoice number/);
  assert.doesNotMatch(await officer.text(), /found no problems/);
  await officer.press('Approve');
  assert.match(await errorAt(officer, 'inspected_carats'), /^Enter the measured weight/);
  await fillInspection(officer, {carats: '79,5', parcels: '1', finding: 'Weighed <b>Stones</b> twice'});
  await officer.press('Edit');
  assert.deepEqual(await valuesOf(officer, 'inspected_carats', 'inspected_usd'), ['79,5', '']);
  await officer.press('Continue');
  await officer.click('.review button.primary');
  await officer.see('tick the box under Inspection');
  assert.equal(await certificate('IN-0000005'), undefined);
  await officer.click('[name=despite_inspection]');
  await signCertificate('IN-0000005');
  assert.match(
      await textOf(officer, '.cols .inspection:has(.remark)'),
      /Differs\s+80\.00\s+79\.50[^]*7,200\.00\s+Not reported\s+Weighed <b>Stones/);
});

test(
    'a certificate’s page saves the attachments under harmless names, and reports a damaged or lost one',
    async (context) => {
      context.after(() => proxy.change = () => undefined);
      const download = (name) => officer.click(`[aria-label="Download: ${name}"]`);
      for (const [name, text] of Object.entries(scripts)) {
        await download(name);
        assert.equal(readFileSync(await officer.downloaded(`${name}.txt`), 'utf8'), text);
      }
      assert.match(await officer.run('return document.title'), /IN-0000005/);
      await download('invoice 7.pdf');
      assert.ok(readFileSync(await officer.downloaded('invoice 7.pdf')).equals(scan));
      proxy.change = (path, content) => path.startsWith('/v1/office/') ?
          String(content).replace(/"data":"./, '"data":"A').replace('"sha256"', '"problem":"missing",$&') :
          undefined;
      await download('invoice 7.pdf');
      await officer.see('The file invoice 7.pdf is damaged');
      await officer.reload();
      await officer.see('The file list.html is missing');
    });

test('a replacement gets the next number, and is named in its history and on the application', async () => {
  const number = 'IN-0000005';
  office.send('IN', {action: 'correct.certificate', number, parcels: 2, cause: 'typing error'});
  office.send('IN', {action: 'cert.ship', number, seals: ['S-5']});
  office.send('IN', {action: 'cert.lost', number, cause: 'lost by the courier'});
  await open(officer, `certificate/${number}`);
  await officer.act('cert.replace');
  await officer.press('Continue');
  await officer.click('.review button.primary');
  await officer.see('Replaced by IN-0000006');
  await open(officer, 'certificate/IN-0000006');
  assert.match(await textOf(officer, '.log'), /Issued as a replacement\s+80\.00 ct\s+Replaces IN-0000005/);
  await open(phone, 'application/6');
  await phone.see('Replaced by IN-0000006');
  assert.doesNotMatch(await phone.text(), /Only printed copies/);
});

test('another trader cannot open the application, and another node takes none', async () => {
  await phone.signIn(node, office.keyFile('IN', 'trader-IN-TRADER-02'));
  await open(phone, 'application/1');
  await phone.see('This application does not exist, or it belongs to another company.');
  assert.doesNotMatch(await phone.text(), /Fictional|Gems/);

  await phone.signIn(node, office.keyFile('BW', 'trader-BW-TRADER-01'));
  requests.length = 0;
  await open(phone, 'apply');
  assert.match(
      await textOf(phone, 'main .alert'),
      /website belongs to another participant \(India\)[^]*website of your own authority \(Botswana\)/);
  assert.equal(await phone.run('return document.querySelector("form.certificate")'), null);
  assert.deepEqual(requests.filter(({path, body}) => path.startsWith('/v1/office') || body !== ''), []);
});
