// Tests the console's verifier on evidence files from a node: it must agree with the node's tables and with
// "kimberlite verify", and reject every change. The last tests use the page /verify.
import assert from 'node:assert/strict';
import {execFileSync, spawnSync} from 'node:child_process';
import {createHash} from 'node:crypto';
import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';
import {setImmediate} from 'node:timers/promises';

import {Browser} from '../support/browser.mjs';
import {startNetwork} from '../support/network.mjs';
import * as office from '../support/office.mjs';
import {until} from '../support/wait.mjs';

import {decode, encode, fieldOf, inventedEvidence, recordsOf, relatedOf, verifyEvidence, withChangedByte, withRecords, withRelated} from './evidence_files.mjs';

const [mined, lost, replacement] = ['BW-0000001', 'BW-0000002', 'BW-0000003'];
const recorded = 'AO-0000123-IN';
const [left, right, voided] = ['IN-0000001', 'IN-0000002', 'IN-0000003'];
const [merged, last] = ['AE-0000001', 'EC-0000001'];
const corrected = 'BW-0000004';
const numbers = [corrected, mined, lost, replacement, recorded, left, right, voided, merged, last];
/// The files without related records, as released clients get them, and those with them.
const [files, whole] = [{}, {}];
let browser, node;

const goods = (carats) => ({carats, usd: '9000.00', parcels: 1, hs: [{hs: '710231', carats, usd: '9000.00'}]});
const draws = (field, sources) => Object.entries(sources).map(([name, carats]) => ({[field]: name, carats}));

function trade() {
  const send = (participant, action, fields) => office.send(participant, {action, ...fields});
  const deliver = (number, importer) => {
    send(number.slice(0, 2), 'cert.ship', {number});
    send(importer, 'receipt.confirm', {number});
  };
  const reexport = (number, importer, carats, sources) => office.issue(
      number, importer, {...goods(carats), basis: 'reexport', origin: '', sources: draws('number', sources)});
  const licence = (id, kind, area) =>
      send('BW', 'licence.grant', {id, kind, area, holder: `HOLDER-${id}`, until_date: '2007-12-31'});
  licence('BW-L-1', 'mine', 'BW-ORAPA');
  licence('BW-L-2', 'digger', '');
  licence('BW-L-3', 'buyer', 'BW-GABORONE');
  for (const index of [1, 2])
    send(
        'BW', 'production.note',
        {id: `BW-P-${index}`, licence: `BW-L-${index}`, carats: '500.00', mined_date: '2007-03-01'});
  send(
      'BW', 'purchase.note',
      {id: 'BW-B-1', licence: 'BW-L-3', sources: draws('note', {'BW-P-1': '100.00', 'BW-P-2': '33.33'})});
  office.issue(mined, 'IN', {...goods('90.00'), zone: 'BW-JWANENG'});
  deliver(mined, 'IN');
  office.issue(lost, 'IN', goods('170.01'));
  send('BW', 'export.note', {number: lost, sources: draws('note', {'BW-B-1': '100.00', 'BW-P-1': '70.01'})});
  send('BW', 'cert.ship', {number: lost});
  send('BW', 'cert.lost', {number: lost, cause: 'FLIGHT'});
  send('BW', 'cert.replace', {number: replacement, replaces: lost});
  send('IN', 'receipt.confirm', {number: replacement});
  send('BW', 'licence.revoke', {id: 'BW-L-2', cause: 'inspection'});
  send('IN', 'cert.record', {number: 'AO-0000123', issue_date: '2007-03-01', origins: ['AO', 'NA'], ...goods('80.00')});
  send('IN', 'receipt.confirm', {number: recorded});
  office.issue(corrected, 'IN', goods('100.00'));
  send('BW', 'export.note', {number: corrected, sources: draws('note', {'BW-P-1': '100.00'})});
  send('BW', 'cert.ship', {number: corrected});
  send('IN', 'receipt.hold', {number: corrected, cause: 'heavier'});
  const {carats, usd, hs} = goods('110.00');
  send('BW', 'cert.correct', {number: corrected, carats, usd, hs, cause: 'weighed again'});
  send('IN', 'receipt.confirm', {number: corrected});
  reexport(left, 'AE', '100.01', {[replacement]: '70.00', [recorded]: '30.01'});
  reexport(right, 'AE', '77.77', {[replacement]: '33.33', [mined]: '11.11', 'OPEN-IN-01': '33.33'});
  reexport(voided, 'AE', '5.00', {[replacement]: '5.00'});
  send('IN', 'cert.void', {number: voided, cause: 'cancelled'});
  for (const number of [left, right]) deliver(number, 'AE');
  reexport(merged, 'EC', '100.00', {[left]: '66.67', [right]: '33.33'});
  deliver(merged, 'EC');
  reexport(last, 'IN', '0.07', {[merged]: '0.07'});
}

async function download(path) {
  // Verifying can occupy the event loop for longer than the node keeps an idle connection. Let fetch see it close.
  for (let turn = 0; turn < 2; ++turn) await setImmediate();
  const response = await fetch(`http://${node}${path}`);
  const body = Buffer.from(await response.arrayBuffer());
  assert.ok(response.ok, `${path}: ${body}`);
  return body;
}

const network = await startNetwork({
  // Only under older rules can a correction exceed its export note. evidence_corrections.test.mjs has the newer ones.
  change: (template) => template.replace(/rules = \d/, 'rules = 4')
                            .replace('clock = "wall"', 'clock = "replay"\ngenesis_time = 2007-03-05T08:00:00Z') +
      '\n[[participants]]\ncode = "AO"\nname = "Angola"\nrole = "producer"\nconnected = false\n'
});

before(async () => {
  node = network.nodes.EC;
  trade();
  browser = await Browser.open();
  await until('the node proves the last certificate', () => download(`/v1/custody/${last}`));
  for (const number of numbers) files[number] = await download(`/v1/custody/${number}`);
  for (const number of [corrected, merged]) whole[number] = await download(`/v1/custody/${number}?related=1`);
});
after(() => browser?.close());

/// Returns a chain in the form of the table `custody_links`, whose times become flags.
function linkRows({steps, links}) {
  const byId = new Map(steps.map((step) => [step.id, step]));
  const rowOf = (step, near, link) => ({
    side: step.side,
    kind: step.kind,
    record: step.name,
    linked_kind: near?.kind,
    linked_record: near?.name,
    drawn_centicarats: link?.drawnCenticarats,
    share_centicarats: (link ?? step).shareCenticarats,
    record_share_centicarats: step.shareCenticarats,
    weight_centicarats: step.weightCenticarats,
    unlisted_centicarats: step.unlistedCenticarats,
    origins: step.origins?.join('; '),
    vouched_by: step.vouchedBy,
    receipt_vouched_by: step.receiptVouchedBy,
    state: step.state,
    exporter: step.exporter,
    importer: step.importer,
    issue_date: step.issueDate,
    printed_number: step.printedNumber,
    contested: step.isContested,
    presented_twice: step.isPresentedTwice,
    participant: step.participant,
    zone: step.zone,
    licence: step.licence,
    licence_kind: step.licenceKind,
    holder: step.holder,
    mined: step.minedDate,
    licence_revoked: step.isLicenceRevoked,
    buyer_signed: step.isSignedByBuyer,
  });
  return [
    rowOf(steps[0]), ...links.map((link) => {
      const [from, to] = [byId.get(link.from), byId.get(link.to)];
      return to.side === 'reexport' ? rowOf(to, from, link) : rowOf(from, to, link);
    })
  ];
}

/// Brings rows into one order, and removes the columns that are not set.
function comparable(rows, columns) {
  const flags = ['contested', 'presented_twice', 'licence_revoked', 'buyer_signed'];
  const cells = (row) =>
      columns.filter((name) => row[name]).map((name) => `${name}=${flags.includes(name) || row[name]}`);
  return rows.map((row) => cells(row).join(' ')).sort();
}

test('the chains and shares equal the node’s tables', async () => {
  for (const number of numbers) {
    const {chain} = await verifyEvidence(files[number]);
    const rows = linkRows(chain);
    const columns = Object.keys(rows[0]);
    const table = await office.rowsAt(node, `custody_links?number=${number}`);
    assert.deepEqual(comparable(rows, columns), comparable(table, columns));
    const shares = await office.rowsAt(node, `shares?number=${number}`);
    assert.deepEqual(
        chain.shares.map(({kind, name, centicarats, basisPoints}) => [kind, name, centicarats, basisPoints]),
        shares.map((row) => [row.kind, row.name, row.centicarats, row.basis_points]), number);
  }
});

test('a file states its network and signers, and covers every kind of record', async () => {
  const {chain, fingerprint, networkName, signers, needed, hasPrices, isReplay, names} =
      await verifyEvidence(files[merged]);
  assert.equal(fingerprint, JSON.parse(await download('/v1/status')).chain_id);
  assert.deepEqual([networkName, needed, hasPrices, isReplay], ['kimberlite.example/pages', 2, true, true]);
  assert.ok(signers.length >= needed && signers.every((code) => code in network.nodes));
  assert.equal(names.get('AO'), 'Angola');
  assert.deepEqual(
      chain.steps.map(({name}) => name).sort(),
      [merged, last, left, right, replacement, recorded, mined, 'OPEN-IN-01', 'BW-B-1', 'BW-P-1', 'BW-P-2'].sort());
});

function saved(file) {
  const path = join(network.home, `${createHash('sha256').update(file).digest('hex').slice(0, 8)}.kimberlite-evidence`);
  writeFileSync(path, file);
  return path;
}
const commandAccepts = (file) =>
    spawnSync(process.env.KIMBERLITE, ['--home', network.home, 'verify', saved(file)]).status === 0;
/// Resolves to the kind of the rejection, followed by the record's key if there is one, or to "valid".
const verdictOf = (file) => verifyEvidence(file).then(() => 'valid', ({kind, key}) => `${kind} ${key}`.trim());

/// Asserts the verdict of the console's verifier, and that the command line agrees.
async function assertVerdict(file, expected) {
  assert.equal(await verdictOf(file), expected);
  assert.equal(commandAccepts(file), expected === 'valid', expected);
}

/// Returns a number below `limit` that looks random, and is the same in every run.
const seeded = (seed, limit) => createHash('sha256').update(String(seed)).digest().readUInt32BE() % limit;
/// The command line checks one in this many changed bytes, because each run starts a process.
const commandSample = 200;

test('a change of any byte of a record is rejected', async () => {
  const file = files[merged];
  await assertVerdict(file, 'valid');
  let changes = 0;
  for (const {name, key, value = Buffer.alloc(0)} of recordsOf(file)) {
    for (const part of [key, value]) {
      for (let at = 0; at < part.length; ++at) {
        const changed = withChangedByte(file, part, at, 1 << seeded(++changes, 8));
        const verdict = await verdictOf(changed);
        assert.ok(part === key ? verdict !== 'valid' : verdict === `altered ${name}`, `${name} at ${at}: ${verdict}`);
        if (changes % commandSample === 0) assert.ok(!commandAccepts(changed), `${name} at ${at}`);
      }
    }
  }
  assert.ok(changes > 2_000);
});

test('a change of any other byte is rejected', async () => {
  const file = files[merged];
  for (let sample = 1; sample <= 1_000; ++sample) {
    const at = seeded(`place ${sample}`, file.length);
    const changed = withChangedByte(file, file, at, 1 + seeded(`mask ${sample}`, 255));
    assert.match(
        await verdictOf(changed), /^(not_evidence|newer_format|damaged|signatures|altered|source_omitted)/, `at ${at}`);
    if (sample % commandSample === 0) assert.ok(!commandAccepts(changed), `at ${at}`);
  }
});

const bytesOf = (records) => records.map(({bytes}) => bytes);
const without = (file, name, options) =>
    withRecords(file, bytesOf(recordsOf(file).slice(1).filter((one) => one.name !== name)), options);

test('each omitted record is named', async () => {
  const file = files[merged];
  for (const {name} of recordsOf(file).slice(1))
    await assertVerdict(
        without(file, name),
        name === `certificate/${last}` ? `reexport_omitted certificate/${merged}` : `source_omitted ${name}`);
  await assertVerdict(without(files[lost], `certificate/${last}`), `reexport_omitted certificate/${merged}`);
});

test('a file may omit all re-exports only if it states that', async () => {
  const omitting = without(files[merged], `certificate/${last}`, {omitsReexports: true});
  await assertVerdict(omitting, 'valid');
  const {omitsReexports, chain} = await verifyEvidence(omitting);
  assert.deepEqual([omitsReexports, chain.steps[0].unlistedCenticarats], [true, 7]);
  await assertVerdict(without(files[merged], '', {omitsReexports: true}), `surplus certificate/${last}`);
  await assertVerdict(without(files[last], '', {omitsReexports: true}), 'damaged');
});

/// Returns the file of the certificate `mined` with a correctly proven record that its chain does not need.
function withAddedRecord() {
  const added = recordsOf(files[merged]).find(({name}) => name === 'trade-note/BW-P-1');
  return withRecords(files[mined], bytesOf([...recordsOf(files[mined]).slice(1), added]));
}

/// Returns the file in which a source is 1 carat heavier.
function withAlteredWeight(file, number) {
  const heavier = (value) => decode(value).map(([field, old]) => [field, field === 8 ? old + 100 : old]);
  const alter = (bytes) => encode(decode(bytes).map(([field, old]) => [field, field === 2 ? heavier(old) : old]));
  return withRecords(
      file, recordsOf(file).slice(1).map(({name, bytes}) => name === `certificate/${number}` ? alter(bytes) : bytes));
}

test('an added record, an altered weight and other encodings are rejected', async () => {
  const file = files[merged];
  const [first, second, ...rest] = bytesOf(recordsOf(file).slice(1));
  const marked = decode(file).map(([field, value]) => [field, field === 2 ? `\ufeff${value}` : value]);
  await assertVerdict(withAddedRecord(), 'surplus trade-note/BW-P-1');
  await assertVerdict(withAlteredWeight(file, left), `altered certificate/${left}`);
  await assertVerdict(withRecords(file, [first, first, second, ...rest]), `surplus ${recordsOf(file)[1].name}`);
  await assertVerdict(withRecords(file, [second, first, ...rest]), 'damaged');
  await assertVerdict(encode(marked), 'damaged');
  for (const tail of [[5, 0], [6, 1]]) await assertVerdict(Buffer.concat([file, encode([tail])]), 'damaged');
  await assertVerdict(file.subarray(0, -1), 'damaged');
});

test('related records come only on request, and are verified', async () => {
  assert.deepEqual(relatedOf(files[merged]), []);
  const proofs =
      await Promise.all(['', '?related=1'].map((query) => download(`/v1/proof/certificate/${merged}${query}`)));
  assert.deepEqual(proofs.map((proof) => fieldOf(proof, 11) !== undefined), [false, true]);
  assert.equal((await fetch(`http://${node}/v1/custody/${merged}?related=yes`)).status, 400);

  const file = whole[merged];
  const [first, second, ...rest] = relatedOf(file);
  await assertVerdict(file, 'valid');
  const clock = rest.find((record) => String(fieldOf(record, 1)) === 'clock');
  await assertVerdict(withChangedByte(file, fieldOf(clock, 2), 1), 'altered clock');
  await assertVerdict(withRelated(file, [second, first, ...rest]), 'damaged');
  await assertVerdict(withRelated(file, [recordsOf(file)[1].bytes]), `surplus ${recordsOf(file)[1].name}`);
});

/// Selects a file on the page, and waits for the verdict.
async function select(file, verdict) {
  await browser.chooseFile('#evidence-file', saved(file));
  await browser.see(verdict);
}
const showsChain = async () => (await browser.text()).includes('Shares by origin');

test('the page compares the fingerprint with the node’s and with a trusted one', async () => {
  await browser.go(`http://${node}/verify`);
  await select(whole[corrected], 'The file is genuine for this website’s network');
  for (const text
           of ['The dates in its records are simulated', 'The file contains prices', 'is up to date with it as of'])
    await browser.see(text);
  const {fingerprint} = await verifyEvidence(files[merged]);
  await browser.type('#trusted-fingerprint', fingerprint.slice(0, 16));
  await browser.see('Enter all 64 characters. You have entered 16.');
  await browser.type('#trusted-fingerprint', fingerprint.toUpperCase().match(/.{4}/g).join(' '));
  await browser.see('The fingerprints match');
  assert.ok(await showsChain());

  const pdf = join(network.home, 'summary.pdf');
  writeFileSync(pdf, await browser.print());
  const firstPage =
      execFileSync('pdftotext', ['-l', '1', '-layout', pdf, '-'], {encoding: 'utf8'}).replace(/\s+/g, ' ');
  for (const text
           of ['The file is genuine', corrected, fingerprint.match(/.{4}/g).join(' '), 'proves nothing by itself'])
    assert.ok(firstPage.includes(text), `${text} is not in: ${firstPage}`);
  assert.doesNotMatch(firstPage, /Select another file/);

  const forged = inventedEvidence('kimberlite.example/pages', [[[1, merged], [2, 2], [3, 'AE'], [4, 'EC'], [8, 100]]]);
  await select(forged, 'Do not trust this file: it comes from a different network');
  assert.ok(!await showsChain());
  await browser.reload();
  await select(forged, 'The file is intact, but it is not from this website’s network');
});

test('the headline reassures only if the file is complete, and has no stop and no check', async () => {
  const colour = () => browser.run('return document.querySelector(".verdict").className');
  await select(whole[corrected], 'The file is genuine');
  assert.match(await browser.text(), /Details corrected[^]*100\.00 ct with a production note[^]*cover: 10\.00 ct/);
  const omitting = without(whole[merged], `certificate/${last}`, {omitsReexports: true});
  for (const [file, headline] of [
           [files[corrected], 'The file is unaltered, but not fully checked'],
           [whole[merged], 'The file is unaltered, but it shows concerns'],
           [omitting, 'the file does not show the re-exports'],
  ]) {
    await select(file, headline);
    assert.equal(await colour(), 'verdict amber');
  }
  assert.match(await browser.text(), /Licence revoked[^]*Applies to: Licence BW-L-2/);

  office.send('AE', {action: 'cert.second_paper', number: mined, found: 'at the airport'});
  const reported = await until('the node proves the report', async () => {
    const file = await download(`/v1/custody/${merged}?related=1`);
    return file.includes('at the airport') && file;
  });
  await select(reported, 'The file is unaltered, but it shows goods that must be stopped');
  assert.equal(await colour(), 'verdict red');
});

test('the page explains a rejected file, and shows no chain', async () => {
  const file = files[merged];
  const signature = file.subarray(file.lastIndexOf('kimberlite.example/pages ') + 50);
  const cases = [
    [withAlteredWeight(file, left), `differs from what the network’s servers signed: certificate ${left}`],
    [without(file, 'lot/OPEN-IN-01'), 'the file omits it: declared stock OPEN-IN-01'],
    [without(file, `certificate/${last}`), `re-export of the goods of this record: certificate ${merged}`],
    [withAddedRecord(), 'Rejected: a record was added'],
    [file.subarray(0, 1_000), 'Rejected: the file is damaged or cut off'],
    [withChangedByte(file, signature, 0), 'Rejected: the digital signatures are not valid'],
    [withChangedByte(file, file, file[1] + 1, 4), 'This page cannot read the file’s format'],
    [await download('/genesis'), 'This is not an evidence file'],
    [Buffer.concat([Buffer.from('PK\x03\x04'), file]), 'unpack it first'],
    // A value export begins like a proof.
    [Buffer.from(`080112440a20${'ab'.repeat(32)}1220${'cd'.repeat(32)}`, 'hex'), 'This is not an evidence file'],
    [Buffer.alloc(0), 'This is not an evidence file'],
  ];
  for (const [changed, verdict] of cases) {
    await select(changed, verdict);
    assert.ok(!await showsChain(), verdict);
  }
  await browser.run(
      `const dataTransfer = new DataTransfer();
       dataTransfer.items.add(new File([Uint8Array.from(arguments[0])], 'dropped'));
       const drop = new DragEvent('drop', {dataTransfer, bubbles: true, cancelable: true});
       document.querySelector('.evidence-drop').dispatchEvent(drop);`,
      [...whole[corrected]]);
  await browser.see('The file is genuine');
  assert.deepEqual(await browser.loggedErrors(), []);
});
