// Has the node fill in defaults for the rows of a register (spreadsheet) or a batch, and dry-run them. The node decides
// what each row of a register needs, with the same code as `kimberlite import`.
import {forEachConcurrently, jsonBytesOf} from '../api/batches';
import {isUnavailable, Ledger, Refusal} from '../api/ledger';
import {isOwnOfficer} from '../api/office';
import {Assessment, concernText, concernTitle, Names, notChecked} from '../concerns/concern';
import {eventRefusalMessage} from '../forms/refusals';
import {Fields} from '../proof/wire';
import {refusalWith} from '../signing/allocation';
import {complete, Completed, hasNewWarning, requestBytesMax, requestEventsMax, RowDetails, RowPlan, Warning} from '../signing/completion';
import {EncryptionCheck} from '../signing/encryption';
import {ListedNames} from '../signing/listed_names';
import {optionalText, translate} from '../words/words';

import {rowBatches} from './register_batches';
import {Line} from './register_reading';
import {allocationParts} from './register_stock';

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
  warnings: Warning[];
  assessment: Assessment;
  stops: string[];  ///< the codes of the concerns and warnings for which the node leaves the row out
  onLedger: boolean;
  waits: boolean;           ///< true if the row is unchecked, because an earlier part of the file must be signed first
  signed?: Uint8Array;      ///< the signed envelope, which may already have been sent
  savedInput?: string[];    ///< the ids of the row's saved input, if it was typed into a form
  record?: Row|undefined;   ///< the event that must record the row's printed certificate first
  isOnlyRecorded: boolean;  ///< true if the receipt will not be confirmed after `record`
  wasRecorded?: boolean;    ///< true if the row's printed certificate is on the ledger
}

/// A reason to leave a row out. Only a concern has a title.
interface Stop {
  code: string;
  title?: string;
  text: string;
}

/// Puts the node's stops into words. Each code gives at least one entry.
export function stopsOf({assessment, warnings, stops}: Row|Completed, names: Names): Stop[] {
  return stops.flatMap((code): Stop[] => {
    // The worst concern comes first. The same code can also be a lesser concern of a source.
    const concerns = assessment.concerns.filter((one) => one.code === code);
    if (concerns.length === 0) return [warnings.find((one) => one.code === code) ?? {code, text: code}];
    return concerns.filter(({level}) => level === concerns[0]?.level)
        .map((one) => ({code, title: concernTitle(one), text: concernText(one, names)}));
  });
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
  const {event, filled, warnings, assessment, stops, refusal, onLedger} = completed;
  const {field = '', reason = ''} = refusal ?? {};
  Object.assign(
      row, {event, filled, warnings, assessment, stops, fault: obstacleTo(completed), field, reason, onLedger});
  if (row.fault || onLedger) return;
  try {
    row.toSign = await check.eventToSign(completed);
  } catch (error) {
    if (!(error instanceof Refusal) || isUnavailable(error)) throw error;
    row.fault = error.message;
  }
}

/// Returns true if the rules would accept the row, but a stop leaves it out. The node rejects a receipt's row if the
/// record that must precede it has a stop.
export const isStopped = ({stops, reason, plan}: Row) => stops.length > 0 && (!reason || plan?.step === 'reject');

/// Returns why the event is not signed with the others, or "" if it is.
function obstacleTo(completed: Completed): string {
  const {plan, refusal, onLedger} = completed;
  const stopped = onLedger ? '' : stopsOf(completed, new Map()).map(({text}) => text).join(' ');
  if (!refusal || (stopped && plan?.step === 'reject')) return stopped;
  if (completed.allocation) return refusalWith(refusal, completed.allocation).message;
  if (plan?.values?.['remedy'] && plan.why !== 'several_deliveries')
    return translate('register_correctable', plan.values);
  // The node rejects a receipt's row with the refusal of the record that must precede it.
  const {action} = completed.event;
  const refused = action === 'receipt.confirm' && plan?.step === 'reject' && !plan.why ? 'cert.record' : action;
  return (plan?.why && optionalText(`register_${plan.why}`, plan.values)) || eventRefusalMessage(refused, refusal);
}

/// Like applyResult(), with the row's plan. A row that must first record its certificate gets the verdict on that
/// event, because its receipt can be completed for signing only afterwards.
async function applyPlan(check: EncryptionCheck, row: Row, completed: Completed): Promise<void> {
  const isHeld = completed.plan?.step === 'hold';
  row.plan = completed.plan;
  if (!completed.record) {
    if (isHeld) row.wasRecorded = true;
    return applyResult(check, row, completed);
  }
  const record = {...row};
  await applyResult(check, record, completed.record);
  const obstacle = obstacleTo(completed);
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

/// Has the node fill in defaults for the lines, and dry-run them. A row with `stops` is faulty. Calls `onProgress` with
/// the number of rows checked so far.
export async function dryRunRows(
    ledger: Ledger, way: 'register'|'batch', lines: Line[], onProgress?: (done: number) => void): Promise<Row[]> {
  const rows = lines.map((line) => uncheckedRow(ledger, line));
  const open = rows.filter(({fault}) => !fault);
  const check = new EncryptionCheck(ledger);
  const sizeOf = (row: Row) => jsonBytesOf([row.event, detailsOf(ledger, row)]);
  let done = 0;
  const ofFile = {write_off_ids: lines.find(({writeOffIds}) => writeOffIds)?.writeOffIds};
  const bytesMax = requestBytesMax - jsonBytesOf(ofFile);
  const request = async (some: Row[]) => {
    const details = some.map((row, at) => ({...detailsOf(ledger, row), ...at === 0 ? ofFile : {}}));
    const options = way === 'register' ? {rows: details} : {isBatch: true};
    const completed = await complete(ledger, some.map(({event}) => event), {...options, isDryRun: true});
    await forEachConcurrently([...completed.entries()], ([at, one]) => applyPlan(check, some[at] as Row, one));
    onProgress?.(done += some.length);
  };
  let hasUnsigned = false;
  for (const part of allocationParts(open, sizeOf, bytesMax, requestEventsMax)) {
    for (const row of part) row.waits = hasUnsigned;
    if (!hasUnsigned) await forEachConcurrently(rowBatches(part, sizeOf, bytesMax, requestEventsMax), request);
    hasUnsigned ||= openRows(part).length > 0;
  }
  return rows;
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
  const current = await dryRunRows(ledger, 'register', waiting.map(({source}) => source));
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
  const current = await dryRunRows(ledger, 'register', unsigned.map(({source}) => source));
  const changed = unsigned.filter((row, at) => {
    const now = current[at] as Row;
    return openRows([now]).length > 0 && (row.onLedger || needsReview(now, row));
  });
  unsigned.forEach((row, at) => Object.assign(row, current[at]));
  return changed.length > 0;
}
