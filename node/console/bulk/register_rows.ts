// Has the node fill in defaults for the rows of a register (spreadsheet) or a batch, and dry-run them. The node decides
// what each row of a register needs, with the same code as `kimberlite import`.
import {forEachConcurrently} from '../api/batches';
import {isUnavailable, Ledger, Refusal} from '../api/ledger';
import {isOwnOfficer} from '../api/office';
import {Assessment, Concern, concernText, notChecked} from '../concerns/concern';
import {eventRefusalMessage} from '../forms/refusals';
import {Fields} from '../proof/wire';
import {refusalWith} from '../signing/allocation';
import {complete, Completed, Difference, hasNewWarning, RowDetails, RowPlan, Warning} from '../signing/completion';
import {EncryptionCheck} from '../signing/encryption';
import {ListedNames} from '../signing/listed_names';
import {optionalText, translate} from '../words/words';

import {rowBatches} from './register_batches';
import {Line} from './register_reading';
import {allocationParts} from './register_stock';

/// Batch limits for /v1/complete. A node accepts 128 KiB and 1,000 events, but smaller batches update the progress bar
/// more often.
const requestBytesMax = 100 * 1024;
const requestRowsMax = 250;

export interface Row {
  line: number;      ///< line number in the file
  source: Line;      ///< the row as it was read
  event: Fields;     ///< the event in plaintext
  filled: string[];  ///< the JSON names of the fields that the node filled in
  /// the event with its price encrypted, if the network requires that; absent if the row is not valid
  toSign?: Fields|undefined;
  fault: string;   ///< why the row cannot be signed; empty if it is valid
  field: string;   ///< the field that caused the error
  reason: string;  ///< the reason code of the ledger's refusal; empty if there is none
  plan?: RowPlan|undefined;
  differences: Difference[];
  uncompared: string[];  ///< the keys of the columns that could not be compared with the ledger
  warnings: Warning[];
  assessment: Assessment;
  stops: string[];  ///< the codes of the concerns that stop a row which the ledger would accept
  onLedger: boolean;
  waits: boolean;           ///< true if the row is unchecked, because an earlier part of the file must be signed first
  signed?: Uint8Array;      ///< the signed envelope, which may already have been sent
  savedInput?: string[];    ///< the ids of the row's saved input, if it was typed into a form
  record?: Row|undefined;   ///< the event that must record the row's printed certificate first
  isOnlyRecorded: boolean;  ///< true if the receipt will not be confirmed after `record`
  wasRecorded?: boolean;    ///< true if the row's printed certificate is on the ledger
}

export const bytesOf = (value: object) => new TextEncoder().encode(JSON.stringify(value)).length;

/// Returns the concerns that stop the row.
export function stopsOf({assessment, stops}: Pick<Row, 'assessment'|'stops'>): Concern[] {
  return assessment.concerns.filter(({code, level}) => level === 'stop' && stops.includes(code));
}

function uncheckedRow(ledger: Ledger, source: Line): Row {
  const {party = '', holder = ''} = ledger.key ?? {};
  const {line, event, fault, actor} = source;
  const isOthers = actor !== undefined && actor !== party && actor !== holder;
  return {
    line,
    source,
    event,
    filled: [],
    toSign: undefined,
    fault: eventRefusalMessage(event['action'], fault) || (isOthers ? translate('register_actor', {who: actor}) : ''),
    field: fault?.field ?? '',
    reason: '',
    differences: [],
    uncompared: [],
    warnings: [],
    assessment: notChecked,
    stops: [],
    onLedger: false,
    waits: false,
    record: undefined,
    isOnlyRecorded: false
  };
}

/// Copies the result of the dry run into the row. An encrypted value that fails its check makes the row faulty.
async function applyResult(check: EncryptionCheck, row: Row, completed: Completed): Promise<void> {
  const {event, filled, warnings, assessment, refusal, onLedger} = completed;
  const {field = '', reason = ''} = refusal ?? {};
  Object.assign(row, {
    event,
    filled,
    warnings,
    assessment,
    fault: eventRefusalMessage(event['action'], refusal),
    field,
    reason,
    onLedger
  });
  if (refusal || onLedger) return;
  row.stops = completed.stops;
  try {
    row.toSign = await check.eventToSign(completed);
  } catch (error) {
    if (!(error instanceof Refusal) || isUnavailable(error)) throw error;
    row.fault = error.message;
  }
}

/// Returns the warnings that goods would count twice.
function stoppingWarnings({warnings, stops}: Completed): Warning[] {
  return warnings.filter(({code}) => stops.includes(code));
}

/// Returns why a register does not sign the event, or "" if it does.
function obstacleTo(completed: Completed): string {
  const {plan, refusal, onLedger} = completed;
  if (!refusal) {
    const concerns = stopsOf(completed).map((stop) => concernText(stop, new Map()));
    return onLedger ? '' : [...concerns, ...stoppingWarnings(completed).map(({text}) => text)].join(' ');
  }
  if (completed.allocation) return refusalWith(refusal, completed.allocation).message;
  if (plan?.values?.['remedy'] && plan.why !== 'several_deliveries')
    return translate('register_correctable', plan.values);
  // The node rejects a receipt's row with the refusal of the record that must precede it.
  const {action} = completed.event;
  const refused = action === 'receipt.confirm' && plan?.step === 'reject' && !plan.why ? 'cert.record' : action;
  return (plan?.why && optionalText(`register_${plan.why}`, plan.values)) || eventRefusalMessage(refused, refusal);
}

/// Like applyResult(), for a row of a register. A row that must first record its certificate gets the verdict on that
/// event, because its receipt can be completed for signing only afterwards.
async function applyPlan(check: EncryptionCheck, row: Row, completed: Completed): Promise<void> {
  const obstacle = obstacleTo(completed);
  row.plan = completed.plan;
  row.differences = completed.plan?.differences ?? [];
  row.uncompared = completed.plan?.uncompared ?? [];
  if (!completed.record) {
    await applyResult(check, row, completed);
    row.fault = obstacle || row.fault;
    if (completed.plan?.step === 'hold') row.wasRecorded = true;
    return;
  }
  const record = {...row};
  await applyResult(check, record, completed.record);
  const isHeld = completed.plan?.step === 'hold';
  const cause = completed.refusal?.reason === 'ACKNOWLEDGEMENT_MISSING' ? translate('register_needs_cause') : obstacle;
  const text = `${translate('register_records_only')} ${isHeld ? '' : cause}`.trim();
  Object.assign(row, {
    record,
    event: completed.event,
    filled: completed.filled,
    fault: record.fault,
    warnings: [...record.warnings, ...obstacle ? [{code: 'only_recorded', text}] : completed.warnings],
    assessment: isHeld ? record.assessment : completed.assessment,
    isOnlyRecorded: obstacle !== ''
  });
}

/// The result has no company's name, because another government's node may complete the row.
function detailsOf(ledger: Ledger, {source}: Row): RowDetails {
  const {record, record_fault, has_declared_weight, day, stated} = source;
  const isNamed = Boolean(source.foreign_party?.name) && isOwnOfficer(ledger);
  return {record, record_fault, has_declared_weight, day, stated, consignee_named: isNamed || undefined};
}

/// Returns the names that the office's records get once the row is on the ledger.
export function namesOf({event, plan, source: {foreign_party: party, companies = []}}: Row): ListedNames {
  const number = String(plan?.step === 'skip' ? plan.values?.['id'] : event['number']);
  return {foreign: party ? [{number, ...party}] : [], companies};
}

async function dryRun(
    ledger: Ledger, lines: Line[], onProgress: (done: number) => void, isRegister: boolean): Promise<Row[]> {
  const rows = lines.map((line) => uncheckedRow(ledger, line));
  const open = rows.filter(({fault}) => !fault);
  const check = new EncryptionCheck(ledger);
  const apply = isRegister ? applyPlan : applyResult;
  const sizeOf = (row: Row) => bytesOf([row.event, detailsOf(ledger, row)]);
  let done = 0;
  const ofFile = {write_off_ids: lines.find(({writeOffIds}) => writeOffIds)?.writeOffIds};
  const bytesMax = requestBytesMax - bytesOf(ofFile);
  const request = async (some: Row[]) => {
    const details = some.map((row, at) => ({...detailsOf(ledger, row), ...at === 0 ? ofFile : {}}));
    const completed =
        await complete(ledger, some.map(({event}) => event), {isDryRun: true, rows: isRegister ? details : undefined});
    await forEachConcurrently([...completed.entries()], ([at, one]) => apply(check, some[at] as Row, one));
    onProgress(done += some.length);
  };
  let hasUnsigned = false;
  for (const part of allocationParts(open, sizeOf, bytesMax, requestRowsMax)) {
    for (const row of part) row.waits = hasUnsigned;
    if (!hasUnsigned) await forEachConcurrently(rowBatches(part, sizeOf, bytesMax, requestRowsMax), request);
    hasUnsigned ||= openRows(part).length > 0;
  }
  return rows;
}

/// Has the node fill in defaults for the events of a batch and dry-run them. A row with `stops` stays valid. Calls
/// `onProgress` with the number of rows checked so far.
export function dryRunRows(ledger: Ledger, lines: Line[], onProgress: (done: number) => void): Promise<Row[]> {
  return dryRun(ledger, lines, onProgress, false);
}

/// Like dryRunRows(), for the lines of a register. A row with `stops` is faulty.
export function dryRunRegister(ledger: Ledger, lines: Line[], onProgress: (done: number) => void): Promise<Row[]> {
  return dryRun(ledger, lines, onProgress, true);
}

/// Returns true if the row, or at least its printed certificate, is on the ledger.
export const isRecorded = ({onLedger, wasRecorded = false}: Row) => onLedger || wasRecorded;

/// Returns the rows that can be signed.
export function openRows(rows: Row[]): Row[] {
  return rows.filter((row) => !row.fault && !row.onLedger && !row.waits);
}

/// Dry-runs the rows that have waited for an earlier part of the file, and updates them.
export async function checkNextPart(ledger: Ledger, rows: Row[]): Promise<void> {
  const waiting = rows.filter(({waits}) => waits);
  const current = await dryRunRegister(ledger, waiting.map(({source}) => source), () => undefined);
  waiting.forEach((row, at) => Object.assign(row, current[at]));
}

/// Returns true if the row would now be signed with other contents, or has a stop, check or warning that `reviewed`
/// lacks.
function needsReview(row: Row, reviewed: Row): boolean {
  const contents = ({event, record, isOnlyRecorded, assessment}: Row) =>
      JSON.stringify([event, record?.event, isOnlyRecorded, assessment.failed, assessment.unchecked]);
  const alerts = ({assessment}: Row) =>
      assessment.concerns.filter(({level}) => level !== 'note').map(({level, text}) => `${level} ${text}`);
  return contents(row) !== contents(reviewed) || hasNewWarning(row.warnings, reviewed.warnings) ||
      alerts(row).some((alert) => !alerts(reviewed).includes(alert));
}

/// Dry-runs the valid rows of a register again, unless they are signed already, and updates them. A row that is now
/// refused or stopped becomes faulty. Returns true if the user must review the others again.
export async function reassessRegister(ledger: Ledger, rows: Row[]): Promise<boolean> {
  const unsigned = rows.filter(({fault, waits, signed, record}) => !fault && !waits && !signed && !record?.signed);
  const current = await dryRunRegister(ledger, unsigned.map(({source}) => source), () => undefined);
  const changed = unsigned.filter((row, at) => {
    const now = current[at] as Row;
    return openRows([now]).length > 0 && (row.onLedger || needsReview(now, row));
  });
  unsigned.forEach((row, at) => Object.assign(row, current[at]));
  return changed.length > 0;
}
