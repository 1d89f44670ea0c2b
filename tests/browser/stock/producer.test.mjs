// A producer's week under rules version 6, with a pilot's settings: mixed production through the form, an application,
// a register and the command, and an export that was forgotten. Each test continues with what the earlier ones left.
import assert from 'node:assert/strict';
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, test} from 'node:test';

import {goods, Officer} from '../corrections/officer.mjs';
import {labelled, verifyEvidence} from '../observer/evidence_files.mjs';
import {applyWithInvoice, fillInspection} from '../support/application.mjs';
import {Browser} from '../support/browser.mjs';
import {fillCertificate} from '../support/certificate_form.mjs';
import {asPilot, onPaper, startNetwork} from '../support/network.mjs';
import {issue, kimberlite, rowsAt, send} from '../support/office.mjs';

const {home, nodes: {BW: node}} = await startNetwork({
  validators: ['BW'],
  change: (template) => asPilot(template)
                            .replace('rules = 5', 'rules = 6')
                            .replace('clock = "wall"', 'clock = "replay"\ngenesis_time = 2007-03-05T08:00:00Z') +
      onPaper('NA', 'Namibia')
});
const browser = await Browser.open();
after(() => browser.close());
const officer = new Officer(browser, node);

const imported = 'NA-0000001-BW';
const trader = 'BW-TRADER-01';
send('BW', {
  action: 'cert.record',
  number: 'NA-0000001',
  origins: ['NA'],
  ...goods('2000.00'),
  issue_date: '2007-03-05',
  importer_trader: trader
});
send('BW', {action: 'receipt.confirm', number: imported, carats: '2000.00', cause: 'inspected'});
await officer.signIn('BW');

const asOffice = (...args) => JSON.parse(kimberlite('--json', ...args));
/// Returns the mined part, its origin, and the carats of each source.
function partsOf(number) {
  const {record} = asOffice('show', number);
  return [record.mined_carats, record.mined_origin, ...(record.sources ?? []).map(({carats}) => carats)];
}
async function sign(awaited) {
  await browser.click('.review button.primary');
  await browser.see(awaited);
}
const shipment = {
  importer: 'India',
  consignee_name: 'Sample Gems Ltd',
  consignee_address: 'Surat',
  usd: '9000',
  parcels: '1'
};

test('ordinary production asks for no imported weight', async () => {
  await officer.open('new');
  await fillCertificate(browser, {...shipment, carats: '1000'});
  assert.doesNotMatch(await browser.text(), /Imported weight/);
});

test('an officer states the imported weight, and the certificate shows both parts', async () => {
  await fillCertificate(browser, {
    ...shipment,
    basis: 'mixed',
    carats: '1000',
    exporter_trader: trader,
    number: 'BW-0000001',
    imported_centicarats: '1000',
    declared_origins: 'Namibia'
  });
  await browser.press('Continue');
  await browser.see('The imported weight must be less than the whole weight');
  await officer.fill({imported_centicarats: '300'});
  await browser.see('Own production: 700.00 ct');
  await browser.find('#allocation-preview tbody');
  await officer.assertAccessible('the form for mixed production');
  await browser.press('Continue');
  await browser.find('.review');
  assert.match(await browser.text(), /Own production mixed with imports[^]*mined part\s+700\.00/);
  await sign('Own production mixed with imports');
  assert.deepEqual(partsOf('BW-0000001'), ['700.00', 'BW', '300.00']);
  assert.match(await browser.text(), /Mined part\s+700\.00 ct\s+Botswana\s+Imported weight\s+300\.00 ct/);
  await officer.open('paper/BW-0000001');
  await browser.find('[data-detail=mined_carats]');
  assert.match(await browser.text(), /Mined carats\s+700\.00\s+·\s+Botswana/);
});

test('a copy keeps the kind and the origins, but no weight', async () => {
  await officer.open('new');
  assert.match(
      await browser.run('return document.querySelector("#copy-last").innerText'), /Own production mixed with imports/);
  await officer.open('new?copy=BW-0000001');
  assert.deepEqual(
      await officer.valuesOf('imported_centicarats', 'origin', 'declared_origins'), ['', 'Botswana', 'Namibia']);
});

test('a lower imported weight waits for a second key', async () => {
  await officer.openForm('BW-0000001', 'details');
  assert.deepEqual(await officer.valuesOf('imported_centicarats'), ['300.00']);
  assert.match(await officer.review({imported_centicarats: '250'}), /mined part\D+700\.00\D+750\.00/);
  await officer.sign('Waiting for signatures');
  kimberlite('correct', 'sign', 'BW-0000001-C1', '--as', 'BW', '--yes');
  assert.deepEqual(partsOf('BW-0000001'), ['750.00', 'BW', '250.00']);
});

test('a certificate that was entered as all mined gains its imported part', async () => {
  issue('BW-0000002', 'IN', goods('500.00'));
  await officer.openForm('BW-0000002', 'details');
  await officer.review({imported_centicarats: '100', origins: 'Botswana; Namibia'});
  await officer.sign();
  assert.deepEqual(partsOf('BW-0000002'), ['400.00', 'BW', '100.00']);
});

test('the page and both verifiers give each part its own origin and mine', async () => {
  send(
      'BW',
      {action: 'licence.grant', id: 'BW-L-1', kind: 'mine', area: 'BW-ORAPA', holder: 'M', until_date: '2007-12-31'});
  send('BW', {action: 'production.note', id: 'BW-P-1', licence: 'BW-L-1', carats: '900.00', mined_date: '2007-03-05'});
  kimberlite(
      'issue', 'BW-0000003', '--importer', 'IN', '--basis', 'production', '--carats', '400', '--usd', '900',
      '--parcels', '1', '--hs', '710231', '--imported-carats', '100', '--source', 'NA-0000001:100', '--zone',
      'BW-ORAPA', '--yes');
  send('BW', {action: 'export.note', number: 'BW-0000003', sources: [{note: 'BW-P-1', carats: '300.00'}]});
  const expected = {
    'BW-0000003': ['origin BW 30000', 'origin NA 10000', 'reach mine 30000', 'reach country 10000'],
    'BW-0000001': ['origin BW 75000', 'origin BW or NA 25000', 'reach country 75000', 'reach allocated 25000'],
  };
  const path = join(home, 'file');
  for (const [number, shares] of Object.entries(expected)) {
    kimberlite('prove', '--custody', number, '--out', path);
    assert.match(kimberlite('verify', path), /its mined part, origin BW/);
    const {chain} = await verifyEvidence(readFileSync(path));
    const listed = chain.shares.filter(({kind}) => ['origin', 'reach'].includes(kind));
    assert.deepEqual(listed.map(({kind, name, centicarats}) => `${kind} ${name} ${centicarats}`), shares);
    await assert.rejects(verifyEvidence(labelled(readFileSync(path), 2)), /need the format/);
    await officer.open(`custody/${number}`);
    await browser.see('Signatures verified in this browser');
    await browser.see(`Mined part of ${number}`);
    assert.doesNotMatch(await browser.text(), /Not checked/);
    assert.equal(await browser.run('return document.querySelector("main [role=alert]").innerText'), '');
  }
});

test('a register needs one column, and next week its rows are unchanged', () => {
  const path = join(home, 'exports.csv');
  writeFileSync(path, [
    'Certificate number,Date of issue,Destination,Country of origin,Carats,Of which imported,Value,Parcels,HS code,Drawn from',
    'BW-0000011,2007-03-05,IN,Botswana,110,,1100,1,710231,',
    'BW-0000012,2007-03-05,IN,"Botswana, Namibia",120,20,1200,1,710231,',
    'BW-0000013,2007-03-05,IN,,130,30,1300,1,710231,NA-0000001 (30 ct)',
    'BW-0000014,2007-03-05,IN,Namibia,40,40,1400,1,710231,NA-0000001 (40 ct)',
  ].join('\n'));
  // The first run only shows how it reads a new layout.
  assert.throws(() => kimberlite('import', path, '--as', 'BW'), /400\.00 carats, 90\.00 carats imported/);
  kimberlite('import', path, '--as', 'BW');
  assert.deepEqual(
      ['BW-0000011', 'BW-0000012', 'BW-0000013', 'BW-0000014'].map(partsOf),
      [[undefined, undefined], ['100.00', 'BW', '20.00'], ['100.00', 'BW', '30.00'], [undefined, undefined, '40.00']]);
  assert.match(kimberlite('import', path, '--as', 'BW', '--check'), /4 unchanged/);
  writeFileSync(path, readFileSync(path, 'utf8').replace('120,20,', '120,-,'));
  assert.throws(
      () => kimberlite('import', path, '--as', 'BW', '--check'), ({stdout}) => /3 unchanged, 1 changed/.test(stdout));
});

test('a trader applies with the imported weight, and the office allocates it', async () => {
  await browser.signOut();
  await officer.signIn('BW', `trader-${trader}`);
  const id = await applyWithInvoice(
      browser, node, home, {basis: 'mixed', imported_centicarats: '45', declared_origins: 'Namibia'});
  await browser.signOut();
  await officer.signIn('BW');
  assert.match(await officer.open(`application/${id}`), /Imported weight\s+45\.00 ct/);
  await fillInspection(browser, {carats: '120', parcels: '1'});
  await browser.press('Approve');
  await sign('Own production mixed with imports');
  assert.deepEqual(partsOf(await browser.run('return location.pathname.split("/").pop()')), ['75.00', 'BW', '45.00']);
});

test('a forgotten export gets its true dates, and its page leads to the correction that ships it', async () => {
  send('CLOCK', {action: 'clock.advance', to: '2007-09-01T08:00:00Z'});
  issue('BW-0000021', 'IN', {...goods('80.00'), issue_date: '2007-04-02', late_cause: 'found in the register'});
  assert.deepEqual((await rowsAt(node, 'today?about=BW-0000021')).map(({duty_id: duty}) => duty), ['to_correct']);
  assert.match(await officer.open('certificate/BW-0000021'), /second key/);
  await browser.press('Enter the shipment');
  await browser.choose('ship_day', '2007-04-03');
  await officer.review({seals: 'S-21'});
  await officer.sign('Waiting for signatures');
  kimberlite('correct', 'sign', 'BW-0000021-C1', '--as', 'BW', '--yes');
  assert.equal(asOffice('show', 'BW-0000021').record.ship_date, '2007-04-03');
});
