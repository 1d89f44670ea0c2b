// Has the node fill in defaults for the rows of a register (spreadsheet) and dry-run them, and renders the rows for
// review.
import {Ledger, Refusal, refusalMessage} from '../api/ledger';
import {batches, forEachConcurrently} from '../parts/batches';
import {certificateLink, papersLink} from '../parts/certificate_link';
import {complete, Completed} from '../parts/completion';
import {isConfidential} from '../parts/confidentiality';
import {EncryptionCheck} from '../parts/encryption';
import {isUnset} from '../proof/prices';
import {Fields, hundredths} from '../proof/wire';
import {append, h} from '../ui/dom';
import {amount, count, day, translate, translateMessage, translateName} from '../words/words';

import {isStatistics, Line} from './register_reading';
import {excludeContradictingRow, excludeHeldRows, excludeVoidedRows, unrecordedRows, voidedRecords} from './register_records';

/// Batch limits for /v1/complete. A node accepts 128 KiB and 1,000 events, but smaller batches update the progress bar
/// more often.
const requestBytesMax = 100 * 1024;
const requestRowsMax = 250;
const shownMax = 100;

export interface Row {
  line: number;   ///< line number in the file
  event: Fields;  ///< the event in plaintext
  toSign?:
      Fields;      ///< the event with its price encrypted, if the network requires that; absent if the row is not valid
  fault: string;   ///< why the row cannot be signed; empty if it is valid
  field: string;   ///< the field that caused the error
  reason: string;  ///< the reason code of the ledger's refusal; empty if there is none
  warnings: string[];  ///< localised warnings
  onLedger: boolean;
  signed?: Uint8Array;  ///< the signed envelope, which may already have been sent
  record?: Row;         ///< the event that must record the row's printed certificate first
}

export const bytesOf = (event: Fields) => new TextEncoder().encode(JSON.stringify(event)).length;

/// Copies the result of the dry run into the row. An encrypted value that fails its check makes the row faulty.
async function applyResult(check: EncryptionCheck, row: Row, completed: Completed): Promise<void> {
  const {event, warnings, refusal, onLedger} = completed;
  const {field = '', reason = ''} = refusal ?? {};
  Object.assign(row, {event, warnings, fault: refusalMessage(refusal), field, reason, onLedger});
  if (refusal || onLedger) return;
  try {
    row.toSign = await check.eventToSign(completed);
  } catch (error) {
    if (!(error instanceof Refusal) || error.reason === 'UNAVAILABLE') throw error;
    row.fault = error.message;
  }
}

async function dryRunEvents(ledger: Ledger, lines: Line[], onProgress: (done: number) => void): Promise<Row[]> {
  const {party = '', holder = ''} = ledger.key ?? {};
  const rows = lines.map(({line, event, fault, actor}): Row => {
    const isOthers = actor !== undefined && actor !== party && actor !== holder;
    return {
      line,
      event,
      fault: refusalMessage(fault) || (isOthers ? translate('register_actor', {who: actor}) : ''),
      field: fault?.field ?? '',
      reason: '',
      warnings: [],
      onLedger: false
    };
  });
  const open = rows.filter(({fault}) => !fault);
  const check = new EncryptionCheck(ledger);
  let done = 0;
  await forEachConcurrently(
      batches(open, ({event}) => bytesOf(event), requestBytesMax, requestRowsMax), async (some) => {
        const completed = await complete(ledger, some.map(({event}) => event), 'try');
        await forEachConcurrently([...completed.entries()], ([at, one]) => applyResult(check, some[at] as Row, one));
        onProgress(done += some.length);
      });
  return rows;
}

/// Has the node fill in defaults for the parsed lines and dry-run them. Calls `onProgress` with the number of rows
/// checked so far. A row that must first record its certificate gets the result of that event.
export async function dryRunRows(ledger: Ledger, lines: Line[], onProgress: (done: number) => void): Promise<Row[]> {
  const rows = await dryRunEvents(ledger, lines, onProgress);
  const recordLines = new Map<Row, Line>();
  lines.forEach(({line, record, record_fault: fault}, at) => {
    if (record || fault) recordLines.set(rows[at] as Row, {line, event: record ?? {}, ...fault ? {fault} : {}});
  });
  const imports = [...recordLines.keys()];
  const voided = imports.some(({reason}) => reason === 'WRONG_STATE') ? await voidedRecords(ledger) : [];
  // A voided record must not block the true certificate, so such a row starts again from its printed number.
  rows.forEach((row, at) => {
    if (voided.some(({number, printed_number}) => printed_number && number === row.event['number']))
      Object.assign(row, {event: lines[at]?.event, reason: 'UNKNOWN_CERTIFICATE'});
  });
  const unrecorded = await unrecordedRows(ledger, imports);
  const records = await dryRunEvents(ledger, unrecorded.map((row) => recordLines.get(row) as Line), () => undefined);
  records.forEach((record, at) => {
    const {fault, field, reason, warnings} = record;
    // An exporter that has been connected for long must have issued the certificate on the ledger.
    if (reason !== 'ALREADY_CONNECTED') Object.assign(unrecorded[at] as Row, {record, fault, field, reason, warnings});
  });
  await excludeVoidedRows(ledger, unrecorded, voided);
  await excludeHeldRows(ledger, imports);
  await forEachConcurrently([...recordLines], ([row, {event}]) => excludeContradictingRow(ledger, row, event));
  return rows;
}

/// Returns the values to show for a row, which include those of the certificate that it records.
const valuesOf = ({event, record}: Row): Fields => ({...record?.event, ...event});

const isOpen = (row: Row) => !row.fault && !row.onLedger;
export function openRows(rows: Row[]): Row[] {
  return rows.filter(isOpen);
}

function sum(rows: Row[], field: string): bigint {
  return rows.reduce((all, row) => all + hundredths(String(valuesOf(row)[field] ?? '0')), 0n);
}

/// Renders the totals of the rows to be signed: certificates, carats, dollars, parcels and the range of issue dates.
export function sumOf(ledger: Ledger, rows: Row[]): HTMLElement {
  const lacksPrices = isConfidential(ledger) && rows.some((row) => isUnset(valuesOf(row)['usd']));
  const days = rows.map((row) => String(valuesOf(row)['issue_date'] ?? '')).filter(Boolean).sort();
  const parcels = rows.reduce((all, row) => all + Number(valuesOf(row)['parcels'] ?? 0), 0);
  const parts: [string, string][] = [
    [translate('register_certificates'), count(rows.length)],
    [translate('carats'), amount(Number(sum(rows, 'carats')))],
    [translate('usd'), lacksPrices ? translate('name_not_known') : amount(Number(sum(rows, 'usd')))],
    [translate('parcels'), count(parcels)],
    [translate('register_days'), [...new Set([days[0], days[days.length - 1]])].map((one) => day(one)).join(' – ')],
  ];
  return h('dl', {class: 'sums'}, parts.map(([name, value]) => h('div', {}, h('dt', {}, name), h('dd', {}, value))));
}

/// Returns a row's sort rank: errors, then warnings, then valid rows, then rows that are already on the ledger.
function rankOf({fault, warnings, onLedger}: Row): number {
  return fault ? 0 : onLedger ? 3 : warnings.length > 0 ? 1 : 2;
}

const isReceipt = (row: Row|undefined) => row?.event['action'] === 'receipt.confirm';
const isRecord = (row: Row|undefined) => row?.event['action'] === 'cert.record';
/// Returns the field that names the other side of the row's shipment.
const partnerField = (row: Row|undefined) => isReceipt(row) || isRecord(row) ? 'exporter' : 'importer';

/// Renders a row's cells. Values that are not valid amounts or dates are shown as they are in the file.
function cellsOf(row: Row): HTMLElement[] {
  const event = valuesOf(row);
  const [number = '', partner = '', carats = '', usd = '', ...days] = [
    'number', partnerField(row), 'carats', 'usd', 'issue_date', 'expiry_date'
  ].map((name) => String(event[name] ?? ''));
  const isAmount = (text: string) => /^\d+(\.\d+)?$/.test(text);
  const price = isAmount(carats) && isAmount(usd) && Number(carats) > 0 ? String(Number(usd) / Number(carats)) : '';
  return [
    h('td', {class: 'whole'}, number), h('td', {}, partner),
    ...[carats, usd, price].map((text) => h('td', {class: 'n'}, isAmount(text) ? amount(Number(text) * 100) : text)),
    ...days.map((text) => h('td', {class: 'whole'}, /^\d{4}-\d\d-\d\d$/.test(text) ? day(text) : text))
  ];
}

const reportFlows = ['production', 'exports', 'imports'];

/// Renders the cells of a report of statistics: its period, and the weight and value of each flow.
function reportCells({event}: Row): HTMLElement[] {
  const isProduction = event['action'] === 'stats.production' && 'period' in event;
  const figures = (flow: string) => (flow === 'production' ? isProduction && event : event[flow]) as Fields | undefined;
  const shown = (flow: string, name: string) =>
      figures(flow) ? amount(Number(hundredths(String(figures(flow)?.[name] ?? '0')))) : '';
  return [
    h('td', {class: 'whole'}, String(event['period'] ?? '')),
    ...reportFlows.flatMap((flow) => ['carats', 'usd'].map((name) => h('td', {class: 'n'}, shown(flow, name))))
  ];
}

/// Returns the headings of the table, each with whether its column holds numbers.
function headingsOf(first: Row|undefined): [string, boolean][] {
  const text = (name: string): [string, boolean] => [translateName(name), false];
  const figures = [translate('carats'), translate('usd')];
  if (!isStatistics(first?.event['action'])) {
    return [
      text('number'), text(partnerField(first)),
      ...[...figures, translate('a_carat')].map((name): [string, boolean] => [name, true]), text('issue_date'),
      text('expiry_date')
    ];
  }
  const ofFlow = (flow: string) =>
      figures.map((name): [string, boolean] => [`${translateMessage('choice', flow, flow)}: ${name}`, true]);
  return [text('period'), ...reportFlows.flatMap(ofFlow)];
}

function rowOf(row: Row): HTMLElement[] {
  const {fault, warnings, onLedger, line} = row;
  const notes = fault ? [h('p', {class: 'error'}, translate('register_line', {line}), ' ', h('bdi', {}, fault))] :
      onLedger        ? [h('p', {class: 'soft'}, translate('register_on_ledger'))] :
                        [
                   ...row.record ? [h('p', {class: 'soft'}, translate('register_records'))] : [],
                   ...warnings.map((warning) => h('p', {class: 'warning'}, warning))
                 ];
  const cells = isStatistics(row.event['action']) ? reportCells(row) : cellsOf(row);
  const note = notes.length > 0 ? [h('tr', {class: 'note'}, h('td', {colspan: cells.length}, notes))] : [];
  return [h('tr', {class: notes.length > 0 ? 'noted' : ''}, cells), ...note];
}

/// Renders the rows, with errors and warnings first. Rows beyond the first hundred are shown on request.
export function rowTable(rows: Row[]): HTMLElement {
  const sorted = [...rows].sort((one, other) => rankOf(one) - rankOf(other));
  const body = h('tbody', {}, sorted.slice(0, shownMax).map(rowOf));
  const names = headingsOf(rows[0]);
  const all =
      h('button', {
        type: 'button',
        click: () => {
          append(body, sorted.slice(shownMax).map(rowOf));
          all.remove();
        }
      },
        translate('register_all', {count: count(rows.length)}));
  return h(
      'div', {class: 'rows', tabindex: 0, role: 'region', 'aria-label': translate('register_title')},
      h('table', {},
        h('thead', {},
          h('tr', {}, names.map(([name, isNumber]) => h('th', {scope: 'col', class: isNumber ? 'number' : ''}, name)))),
        body),
      sorted.length > shownMax ? all : null);
}

/// Renders links to the rows' certificates.
export function linksOf(rows: Row[]): HTMLElement {
  const links = (some: Row[]) =>
      some.map(({event}) => [h('span', {class: 'whole'}, certificateLink(String(event['number']))), ' ']);
  const more = rows.slice(shownMax);
  return h(
      'div', {},
      h('p', {},
        isRecord(rows[0]) ? null : papersLink(rows.map(({event}) => String(event['number'])), isReceipt(rows[0]))),
      h('p', {}, links(rows.slice(0, shownMax))),
      more.length > 0 ?
          h('details', {}, h('summary', {}, translate('register_all', {count: count(rows.length)})), links(more)) :
          null);
}
