// Has the node fill in defaults for the rows of a register (spreadsheet) or a batch, and dry-run them. The node decides
// what each row of a register needs, with the same code as `kimberlite import`.
import {forEachConcurrently, jsonBytesOf} from '../api/batches';
import {isUnavailable, Ledger, Refusal} from '../api/ledger';
import {isOwnOfficer} from '../api/office';
import {Assessment, concernText, concernTitle, Names, notChecked} from '../concerns/concern';
import {consigneeWarnings} from '../forms/consignee_check';
import {eventRefusalMessage, refusedField} from '../forms/refusals';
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
  notes: Warning[];
  assessment: Assessment;
  stops: string[];  ///< the codes of the concerns and warnings for which the node leaves the row out
  onLedger: boolean;
  waits: boolean;          ///< true if the row is unchecked, because an earlier part of the file must be signed first
  signed?: Uint8Array;     ///< the signed envelope, which may already have been sent
  savedInput?: string[];   ///< the ids of the row's saved input, if it was typed into a form
  record?: Row|undefined;  ///< the event that must first record the row's printed certificate, or issue its certificate
  isOnlyRecorded: boolean;  ///< true if the receipt or the shipment will not be signed after `record`
  wasRecorded?: boolean;    ///< true if the row's certificate is on the ledger
}

/// Returns a text about a row with two events, in the wording for an export if the second is a shipment.
export function twoEventText(
    key: 'register_records'|'register_records_only'|'register_recorded_only'|'register_receipt_changed',
    {source}: Row): string {
  return translate(source.shipment ? `${key}_export` : key);
}

/// A node of release 0.5.0 reports only the differences.
export const isChanged = ({plan}: Row) => plan?.class ? plan.class === 'changed' : Boolean(plan?.differences);
export const isPossibleEdit = ({plan}: Row) => plan?.why === 'possible_edit';
export const isLate = ({plan}: Row) => plan?.late === true;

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
    plan: undefined,
    warnings: [],
    notes: [],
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
  const {event, filled, warnings, notes, assessment, stops, refusal, onLedger} = completed;
  const [field, reason] = refusal ? [refusedField(refusal), refusal.reason] : ['', ''];
  Object.assign(
      row, {event, filled, warnings, notes, assessment, stops, fault: obstacleTo(completed), field, reason, onLedger});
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

/// Returns true if a correction can give the ledger the row's values, and no other explanation is more likely.
export const isCorrectable = (plan?: RowPlan) =>
    Boolean(plan?.values?.['remedy']) && plan?.why !== 'several_deliveries';

/// Returns why the event is not signed with the others, or "" if it is.
function obstacleTo(completed: Completed): string {
  const {plan, refusal, onLedger} = completed;
  const stopped = onLedger ? '' : stopsOf(completed, new Map()).map(({text}) => text).join(' ');
  if (!refusal || (stopped && plan?.step === 'reject')) return stopped;
  if (completed.allocation) return refusalWith(refusal, completed.allocation).message;
  if (isCorrectable(plan)) return translate('register_correctable', plan?.values);
  // The node rejects a receipt's row with the refusal of the record that must precede it.
  const {action} = completed.event;
  const refused = action === 'receipt.confirm' && plan?.step === 'reject' && !plan.why ? 'cert.record' : action;
  return (plan?.why && optionalText(`register_${plan.why}`, plan.values)) || eventRefusalMessage(refused, refusal);
}

/// Like applyResult(), with the row's plan. A row that must first record its certificate gets the verdict on that
/// event, because its receipt or shipment can be completed for signing only afterwards.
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
  const text = `${twoEventText('register_records_only', row)} ${isHeld ? '' : cause}`.trim();
  Object.assign(row, {
    record,
    event: completed.event,
    filled: completed.filled,
    fault: record.fault,
    warnings: [...record.warnings, ...obstacle ? [{code: 'only_recorded', text}] : completed.warnings],
    notes: [...record.notes, ...obstacle ? [] : completed.notes],
    assessment: isHeld ? record.assessment : completed.assessment,
    isOnlyRecorded: obstacle !== ''
  });
}

/// Like applyPlan(), for a row of exports. Its event is the shipment, unless that is on the ledger, or the certificate
/// is left out.
async function applyExport(check: EncryptionCheck, row: Row, issue: Completed, shipment: Completed): Promise<void> {
  if (shipment.onLedger || obstacleTo(issue)) return applyPlan(check, row, issue);
  if (!issue.onLedger) {
    const late = Boolean(issue.plan?.late || (shipment.plan?.late && !obstacleTo(shipment)));
    await applyPlan(check, row, {...shipment, record: issue, plan: {...issue.plan as RowPlan, late}});
    const {concerns} = issue.assessment;
    const further = shipment.assessment.concerns.filter(({code}) => !concerns.some((one) => one.code === code));
    row.assessment = {...issue.assessment, concerns: [...concerns, ...row.isOnlyRecorded ? [] : further]};
    return;
  }
  const plan = {...issue.plan, ...shipment.plan as RowPlan, values: {...issue.plan?.values, ...shipment.plan?.values}};
  const [warnings, notes] = [[...issue.warnings, ...shipment.warnings], [...issue.notes, ...shipment.notes]];
  await applyPlan(check, row, {...shipment, plan, warnings, notes});
  if (row.fault) row.wasRecorded = true;
}

/// Leaves a possible edit out if the node has ignored its match, as release 0.5.0 does behind a newer local console.
function holdUnjudgedEdit(row: Row): void {
  const {plan, source: {match, isDifferent}} = row;
  if (plan?.class || !match?.resembles || isDifferent || openRows([row]).length === 0) return;
  Object.assign(row, {plan: {step: 'reject', why: 'possible_edit'}, fault: translate('register_edit_text')});
}

const linesOf = ({source}: Row) => source.shipment ? [source, source.shipment] : [source];

/// The result has no company's name, because another government's node may complete the row.
function detailsOf(ledger: Ledger, line: Line): RowDetails {
  const {record, record_fault, has_declared_weight, day, stated, register, follows} = line;
  const match = line.isDifferent ? {} : line.match;
  const isNamed = Boolean(line.foreign_party?.name) && isOwnOfficer(ledger);
  return {
    record,
    record_fault,
    has_declared_weight,
    day,
    stated,
    register,
    follows,
    match,
    consignee_named: isNamed || undefined
  };
}

/// Returns the names that the office's records get once the row is on the ledger.
export function namesOf({event, plan, source: {foreign_party: party, companies = []}}: Row): ListedNames {
  const number = String(plan?.step === 'skip' ? plan.values?.['id'] : event['number']);
  return {foreign: party ? [{number, ...party}] : [], companies};
}

/// Adds the warnings about the consignees of the rows that issue a certificate.
async function compareConsignees(ledger: Ledger, rows: Row[]): Promise<void> {
  const issuing = rows.filter((row) => !isRecorded(row) && !row.waits && row.source.event['action'] === 'cert.issue');
  const named = issuing.map(({source}) => ({event: source.event, name: source.foreign_party?.name ?? ''}));
  const warnings = await consigneeWarnings(ledger, named);
  issuing.forEach((row, at) => row.warnings = [...row.warnings, ...warnings[at] ?? []]);
}

interface DryRunOptions {
  lateCause?: string|undefined;  ///< without it, late rows count as valid, but the ledger would refuse their events
  onProgress?: (done: number) => void;  ///< gets the number of rows checked so far
}

/// Has the node fill in defaults for the lines, and dry-run them. A row with `stops` is faulty.
export async function dryRunRows(
    ledger: Ledger, way: 'register'|'batch', lines: Line[],
    {lateCause, onProgress}: DryRunOptions = {}): Promise<Row[]> {
  const rows = lines.map((line) => uncheckedRow(ledger, line));
  const open = rows.filter(({fault}) => !fault);
  const check = new EncryptionCheck(ledger);
  const sizeOf = (row: Row) => jsonBytesOf(linesOf(row).map((line) => [line.event, detailsOf(ledger, line)]));
  let done = 0;
  const request = async (some: Row[]) => {
    const sent = some.flatMap(linesOf);
    const options =
        way === 'register' ? {rows: sent.map((line) => detailsOf(ledger, line)), lateCause} : {isBatch: true};
    const completed = await complete(ledger, sent.map(({event}) => event), {...options, isDryRun: true});
    await forEachConcurrently(some, async (row) => {
      const [first, shipment] = linesOf(row).map((line) => completed[sent.indexOf(line)]) as [Completed, Completed?];
      await (shipment ? applyExport(check, row, first, shipment) : applyPlan(check, row, first));
      holdUnjudgedEdit(row);
    });
    onProgress?.(done += some.length);
  };
  let hasUnsigned = false;
  for (const part of allocationParts(open, sizeOf, requestBytesMax, requestEventsMax)) {
    for (const row of part) row.waits = hasUnsigned;
    if (!hasUnsigned) await forEachConcurrently(rowBatches(part, sizeOf, requestBytesMax, requestEventsMax), request);
    hasUnsigned ||= openRows(part).length > 0;
  }
  await compareConsignees(ledger, open);
  return rows;
}

/// Returns true if the row, or at least its certificate, is on the ledger.
export const isRecorded = ({onLedger, wasRecorded = false}: Row) => onLedger || wasRecorded;

/// Returns true if the row is not faulty, and none of its events has a signature.
export const isUnsigned = ({fault, signed, record}: Row) => !fault && !signed && !record?.signed;

/// Returns the rows that can be signed.
export function openRows(rows: Row[]): Row[] {
  return rows.filter((row) => !row.fault && !row.onLedger && !row.waits);
}

/// Dry-runs the rows that are still to be signed or checked, and updates them. The `answered` rows join them, with the
/// user's answer about the entry that each resembles. Changes nothing if it throws.
export async function checkRemainingRows(
    ledger: Ledger, rows: Row[], answered: Row[] = [], isDifferent = false): Promise<void> {
  const remaining = rows.filter((row) => answered.includes(row) || (isUnsigned(row) && !row.onLedger));
  const lines = remaining.map((row) => answered.includes(row) ? {...row.source, isDifferent} : row.source);
  const current = await dryRunRows(ledger, 'register', lines);
  remaining.forEach((row, at) => Object.assign(row, current[at]));
}

/// Returns true if the row would now be signed with other contents, or has a stop, check or warning that `reviewed`
/// lacks. The review shows the shared reason for late entry in its own field.
function needsReview(row: Row, reviewed: Row): boolean {
  const contents = (one: Row) => JSON.stringify(
      [one.event, one.record?.event, one.isOnlyRecorded, isLate(one), one.assessment.failed, one.assessment.unchecked],
      (key, value: unknown) => key === 'late_cause' && isLate(one) ? undefined : value);
  const alerts = ({assessment}: Row) =>
      assessment.concerns.filter(({level}) => level !== 'note').map(({level, text}) => `${level} ${text}`);
  return contents(row) !== contents(reviewed) || hasNewWarning(row.warnings, reviewed.warnings) ||
      alerts(row).some((alert) => !alerts(reviewed).includes(alert));
}

/// Returns why the row cannot have the shared reason for late entry, or undefined if nothing speaks against that.
function objectionToLateCause(row: Row): string|undefined {
  if (!isLate(row)) return undefined;
  const refused = [row.record, row].find((one) => one?.field === 'late_cause');
  return refused?.fault ?? row.warnings.find(({code}) => code === 'price_in_text')?.text;
}

/// Dry-runs the valid rows of a register again, unless they are signed already, and updates them. A row that is now
/// refused or stopped becomes faulty. Returns true if the user must review the others again. Throws, and changes
/// nothing, if the user must reword `lateCause`.
export async function reassessRegister(ledger: Ledger, rows: Row[], lateCause: string): Promise<boolean> {
  // In a list of events, what a row means can depend on the earlier rows that are on the ledger.
  const unsigned = rows.filter((row) => isUnsigned(row) && !row.waits && !(row.onLedger && row.source.register));
  const current = await dryRunRows(ledger, 'register', unsigned.map(({source}) => source), {lateCause});
  const objection = current.map(objectionToLateCause).find(Boolean);
  if (objection) throw new Error(objection);
  const changed = unsigned.filter((row, at) => {
    const now = current[at] as Row;
    return openRows([now]).length > 0 && (row.onLedger || needsReview(now, row));
  });
  unsigned.forEach((row, at) => Object.assign(row, current[at]));
  return changed.length > 0;
}
