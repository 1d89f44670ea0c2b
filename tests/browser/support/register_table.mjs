// A table of registers, and the verdict that each row must get from `kimberlite import` and from the web console. Each
// client imports its own copy, with other certificate numbers. India imports, and Namibia must not be connected.
import assert from 'node:assert/strict';
import {spawnSync} from 'node:child_process';
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';

import {network} from './network.mjs';
import {cellsIn, countsIn} from './register_review.mjs';

const goods = (carats, hs = '710231') => ({carats, usd: '9000.00', parcels: 2, hs: [{hs, carats, usd: '9000.00'}]});
const by = (actor, action, more) => ({actor, action, ...more});
/// The weight of the goods in each client's copy. With equal weights, rows would be possible edits of the other copy's.
const weights = ['130.00', '150.00'];
const duplicate = by('AE', 'cert.second_paper', {found: 'at the airport'});
const confirmed = by('IN', 'receipt.confirm');
const voided = by('IN', 'cert.void_record', {cause: 'typing error'});

/// Returns the registers. A case has the events that precede the import (`before`), its `rows` without the number, the
/// `verdicts` of those rows, and the `states` of India's certificates with that number afterwards. A verdict is "sent",
/// "known" for a row that is on the ledger already, or the text of a row that is left out: first as the command line
/// prints it, and then as the console shows it.
function registers(day, weight) {
  const shipped = [
    by('BW', 'cert.issue', {importer: 'IN', basis: 'production', origin: 'BW', ...goods(weight)}), by('BW', 'cert.ship')
  ];
  const recorded = (actor = 'IN', more = {}) =>
      by(actor, 'cert.record',
         {issue_date: day, origins: ['NA'], importer_trader: `${actor}-TRADER-01`, ...goods(weight), ...more});
  const arrival = ({issued = day, declared = weight, origin = 'NA'} = {}) =>
      `${issued},${declared},${weight},9000.00,2,710231,${origin},IN-TRADER-01`;
  const arrivals = [
    {rows: [arrival()], verdicts: ['sent'], states: 'confirmed'},
    {before: [recorded()], rows: [arrival()], verdicts: ['sent'], states: 'confirmed'},
    {before: [recorded(), confirmed], rows: [arrival()], verdicts: ['known'], states: 'confirmed'},
    {
      before: [recorded()],
      rows: [arrival({declared: '60.00'})],
      verdicts: [[/^declared_carats: /, new RegExp(`Declared carats\\s+60.00\\s+${weight}`)]],
      states: 'arrived'
    },
    {
      before: [recorded()],
      rows: [arrival({issued: '2007-02-28'})],
      verdicts: [[/^issue_date: /, /Date of issue\s+28 Feb 2007\s+\d+ Mar 2007/]],
      states: 'arrived'
    },
    {
      before: [recorded(), confirmed],
      rows: [arrival({origin: 'AO'})],
      verdicts: [[/^origin: /, /Countries of origin\s+Angola\s+Namibia/]],
      states: 'confirmed'
    },
    {
      before: [recorded(), by('IN', 'receipt.hold', {cause: 'torn seal'}), by('IN', 'cert.note', {text: 'phoned'})],
      rows: [arrival()],
      verdicts: [[/on hold \(torn seal\)/, /being held.*torn seal[^]*Decide separately/]],
      states: 'held'
    },
    {
      before: [recorded('BW')],
      rows: [arrival()],
      verdicts: [[/on hold \(another certificate/, /being held.*another certificate/]],
      states: 'held'
    },
    {before: [recorded(), voided], rows: [arrival()], verdicts: [[/was voided/, /then voided/]], states: 'voided'},
    {
      before: [recorded('IN', goods(weight, '710221')), voided],
      rows: [arrival()],
      verdicts: ['sent'],
      states: 'voided confirmed'
    },
    {
      before: [recorded(), confirmed, by('IN', 'correct.undo', {step: 'receipt', cause: 'another parcel'})],
      rows: [arrival()],
      verdicts: [[/-IN-C1 undid or changed \(another parcel\)/, /-IN-C1.? undid or changed/]],
      states: 'arrived'
    },
    {
      rows: [arrival({origin: ''})],
      verdicts: [[/does not state the countries/, /does not state the countries/]],
      states: ''
    },
    {prefix: 'BW', rows: [arrival({origin: 'BW'})], verdicts: [[/^number: /, /BW-/]], states: ''},
    {prefix: 'BW', before: shipped, rows: [arrival({origin: 'BW'})], verdicts: ['sent'], states: 'confirmed'},
    {
      prefix: 'BW',
      before: [...shipped, duplicate],
      rows: [arrival({origin: 'BW'})],
      verdicts: [[/at the airport.*--despite duplicate_reported/, /Duplicate reported[^]*at the airport/]],
      states: 'shipped'
    },
    {
      prefix: 'BW',
      before: [...shipped, confirmed, duplicate],
      rows: [arrival({origin: 'BW'})],
      verdicts: ['known'],
      states: 'confirmed'
    },
    {
      prefix: 'BW',
      before: [...shipped, by('IN', 'cert.note', {text: 'phoned'})],
      rows: [arrival({origin: 'BW'})],
      verdicts: ['sent'],
      check: 'note_attached',
      states: 'confirmed'
    },
    {
      prefix: 'BW',
      before: [...shipped, by('IN', 'receipt.hold', {cause: 'wet parcel'})],
      rows: [arrival({origin: 'BW'})],
      verdicts: [[/wet parcel/, /wet parcel[^]*Decide separately/]],
      states: 'held'
    },
  ];
  const event = (action, {carats = '', found = '', cause = ''} = {}) =>
      `${action},${carats},${carats && '900.00'},${carats && 1},${found},${cause}`;
  const events = [
    {
      rows: [event('receipt.confirm'), event('receipt.confirm')],
      before: [recorded()],
      verdicts: ['sent', [/confirmed/, /confirmed/]],
      states: 'confirmed'
    },
    {
      before: [recorded(), voided],
      rows: [event('cert.void_record', {cause: 'typing error'})],
      verdicts: ['known'],
      states: 'voided'
    },
    {
      prefix: 'BW',
      before: shipped,
      rows: [
        event('cert.second_paper', {found: 'in the post'}), event('receipt.confirm'),
        event('receipt.hold', {cause: 'duplicate'})
      ],
      verdicts: ['sent', [/in the post.*--despite/, /Duplicate reported[^]*in the post/], 'sent'],
      states: 'held'
    },
    {
      prefix: 'BW',
      before: [
        ...shipped,
        by('IN', 'receipt.confirm',
           {carats: (weight - 10).toFixed(2), usd: '8100.00', parcels: 1, cause: 'one parcel missing'})
      ],
      rows: [event('receipt.supplement', {carats: '10.00'})],
      verdicts: ['sent'],
      states: 'confirmed'
    },
  ];
  const records = [{
    before: [recorded(), voided],
    rows: [`cert.record,${day},NA,${weight},9000.00,2,710231:${weight}:9000.00`],
    verdicts: [[/is void, because the correction .*-C1/, /-IN-C1.? undid or changed/]],
    states: 'voided'
  }];
  return [
    {
      name: 'arrivals',
      headings:
          'Date of issue,Declared carats,Carats received,Value (USD),Parcels,HS code,Countries of origin,Importer',
      answers: {
        'Declared carats': ['declared_carats', 'carats on the certificate'],
        'Carats received': ['carats', 'carats']
      },
      cases: arrivals
    },
    {name: 'events', headings: 'event,carats,usd,parcels,found,cause', cases: events},
    {name: 'records', headings: 'event,issue_date,origins,carats,usd,parcels,hs', cases: records},
  ];
}

const spawnImport = (...args) =>
    spawnSync(process.env.KIMBERLITE, ['--home', network.home, '--json', 'import', ...args], {encoding: 'utf8'});

function runImport(...args) {
  const {stdout, stderr, status} = spawnImport(...args);
  assert.match(stdout, /^\{/, stderr);
  return {status, ...JSON.parse(stdout)};
}

/// Imports a file on the command line. Returns the texts of the rows that were left out by line, the number of rows
/// that were on the ledger, and the codes of the other rows' checks. `answers` gives each ambiguous column's field, and
/// that field's label in the console.
async function importByCommand(file, answers) {
  if (answers) {
    const [, layout] = /by editing (.*):$/m.exec(spawnImport('--as', 'IN', '--check', file).stderr);
    const answer = (_, name) => `"${name}" = "${answers[name][0]}"`;
    writeFileSync(layout, readFileSync(layout, 'utf8').replace(/^"(.*)" = "\?"/gm, answer));
  }
  const {faults} = runImport('--as', 'IN', '--check', file);
  const {status, differing, on_ledger: known, concerns} = runImport('--as', 'IN', file);
  assert.deepEqual(faults.map(({line}) => line), differing.map(({line}) => line));
  assert.equal(status, differing.length > 0 ? 6 : 0);
  const leftOut = new Map(differing.map(({line, message}) => [line, message]));
  const checks = concerns.filter(({level, line}) => level === 'check' && !leftOut.has(line)).map(({code}) => code);
  return {leftOut, known, checks};
}

/// Like importByCommand(), in a console that shows the page for imports.
async function importInConsole(browser, file, answers) {
  await browser.chooseFile('#register', file);
  if (answers) {
    await browser.find('form.questions');
    await browser.run(
        `document.querySelectorAll('form.questions select').forEach((one, at) => {
      one.selectedIndex = [...one.options].findIndex(({text}) => text === arguments[0][at][1]);
    });`,
        Object.values(answers));
    await browser.click('form.questions button[type=submit]');
  }
  const known = Number((await countsIn(browser)).unchanged);
  const [checks, rows] = await browser.run(`const all = (selector) => [...document.querySelectorAll(selector)];
    return [all('.review .concerns .check[data-concern]').map((one) => one.dataset.concern),
            all('.signed-rows tbody tr').map((row) => [!!row.querySelector('.check, .stop'), row.innerText])];`);
  for (const [hasAlert, text] of rows) assert.ok(!hasAlert || !text.includes('Passed'), text);
  if (rows.length > 0) {
    await browser.click('.review button.primary');
    await browser.see('Signed certificates');
  }
  const texts = await browser.run(`return [...document.querySelectorAll('.omitted li')].map((one) => one.innerText)`);
  const leftOut =
      texts.flatMap((text) => /, line \d+/.test(text) ? [[Number(/, line (\d+)/.exec(text)[1]), text]] : []);
  const changed =
      (await cellsIn(browser, '.changed-rows tbody tr')).map(([line, ...cells]) => [Number(line), cells.join(' ')]);
  return {leftOut: new Map([...leftOut, ...changed.reverse()]), known, checks};
}

/// Imports every register with both clients, and asserts the verdicts. `browser` is signed in as India's office at
/// `node`. `rowsAt` is the function of office.mjs.
export async function assertEqualVerdicts(browser, node, rowsAt) {
  const day = (await (await fetch(`http://${node}/v1/status`)).json()).ledger_time.slice(0, 10);
  const inConsole = async (file, answers) => {
    await browser.visit(`http://${node}/import`);
    return importInConsole(browser, file, answers);
  };
  const copies =
      [importByCommand, inConsole].flatMap((client, side) => registers(day, weights[side]).map((register, at) => {
        const numberOf = ({prefix = 'NA'}, index) => `${prefix}-0${7 + side}0${at}${String(index).padStart(3, '0')}`;
        const cases = register.cases.map((one, index) => ({...one, number: numberOf(one, index)}));
        return {...register, cases, client, side};
      }));
  const write = (name, lines) => {
    writeFileSync(join(network.home, name), `${lines.join('\n')}\n`);
    return join(network.home, name);
  };
  const history =
      copies.flatMap(({cases}) => cases).flatMap(({before = [],
                                                   number}) => before.map((one) => JSON.stringify({...one, number})));
  assert.deepEqual(runImport(write('history.ndjson', history)).differing, []);

  for (const {name, headings, answers, cases, client, side} of copies) {
    const rows = cases.flatMap(({rows, verdicts, number}) => rows.map((row, at) => [`${number},${row}`, verdicts[at]]));
    const file = write(`${name}-${side}.csv`, [`number,${headings}`, ...rows.map(([text]) => text)]);
    const {leftOut, known, checks} = await client(file, answers);
    rows.forEach(([text, verdict], at) => {
      const found = leftOut.get(at + 2);
      if (Array.isArray(verdict))
        assert.match(found ?? `${client.name} did not leave out ${text}`, verdict[side]);
      else
        assert.equal(found, undefined, `${client.name}, ${text}: ${found}`);
    });
    assert.equal(known, rows.filter(([, verdict]) => verdict === 'known').length, `${client.name}, ${name}`);
    assert.deepEqual(checks, cases.flatMap(({check}) => check ?? []), `${client.name}, ${name}`);
    const certificates = await rowsAt(node, 'certificates?importer=IN&order=number&limit=1000');
    const statesOf = ({number}) => certificates.filter((one) => one.number.startsWith(number)).map(({state}) => state);
    assert.deepEqual(
        cases.map((one) => statesOf(one).join(' ')), cases.map(({states}) => states), `${client.name}, ${name}`);
  }
}
