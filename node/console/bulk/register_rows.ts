// Has the node fill in defaults for the rows of a register (spreadsheet) and dry-run them.
import {Ledger, Refusal, refusalMessage} from '../api/ledger';
import {batches, forEachConcurrently} from '../parts/batches';
import {complete, Completed} from '../parts/completion';
import {EncryptionCheck} from '../parts/encryption';
import {Fields} from '../proof/wire';
import {translate} from '../words/words';

import {Line} from './register_reading';
import {excludeContradictingRow, excludeHeldRows, excludeVoidedRows, unrecordedRows, voidedRecords} from './register_records';

/// Batch limits for /v1/complete. A node accepts 128 KiB and 1,000 events, but smaller batches update the progress bar
/// more often.
const requestBytesMax = 100 * 1024;
const requestRowsMax = 250;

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

/// Returns the rows that can be signed.
export function openRows(rows: Row[]): Row[] {
  return rows.filter((row) => !row.fault && !row.onLedger);
}
