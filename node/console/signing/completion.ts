// Client for /v1/complete, which fills in an event's default values and warns about unusual input.
import type * as api from 'generated/api';

import {localConsoleHeaders} from '../account/local_console';
import {nowMs} from '../api/clock';
import {isConfidential} from '../api/confidentiality';
import {Correction} from '../api/corrections';
import {Ledger, Refusal, RefusalJson} from '../api/ledger';
import {Assessment, assessmentIn} from '../concerns/concern';
import {printedNumberOf} from '../formats/codes';
import {maySendPrices} from '../forms/price_warning';
import {hasPrice, valueField} from '../proof/prices';
import {Fields, Json} from '../proof/wire';
import {changeLabel} from '../records/labels';
import {amount, day, language, optionalText, participantName, translate, translateMessage} from '../words/words';

import {Allocation} from './allocation';

/// `level` is set if the entry only repeats a concern, for programs that do not know concerns.
type WarningJson = api.Warning;

/// A warning about an event. Programs decide by its `code`, and people read its localised `text`.
export interface Warning {
  code: string;
  text: string;
  number?: string;  ///< the certificate that it names
  field?: string;   ///< the JSON name of the field that it is about
}

/// Returns a text that stays the same while a warning's figures change, and when an earlier row becomes a certificate.
export function warningId({code, number = ''}: Warning): string {
  if (code === 'repeat_record') return `repeat ${printedNumberOf(number)}`;
  return `${code === 'repeat_row' ? 'repeat' : code} ${number}`;
}

export function hasNewWarning(current: Warning[], shown: Warning[]): boolean {
  return current.some((warning) => !shown.map(warningId).includes(warningId(warning)));
}

/// What a row of a register states besides its event, as /v1/register returns it.
export interface RowDetails {
  record?: Fields|undefined;             ///< in a register of imports, the event that records the printed certificate
  record_fault?: RefusalJson|undefined;  ///< why the row gives no such event
  has_declared_weight?: boolean|undefined;
  day?: string|undefined;
  stated?: Fields|undefined;  ///< what the row says about an existing certificate; it is compared, and never signed
  register?: boolean|undefined;
  follows?: boolean|undefined;  ///< true for the shipment of a certificate that the same row issues
  match?: api.RowMatch|undefined;
  consignee_named?: true|undefined;  ///< set by the console if the office's records will name the consignee
}

/// The node's decision on a row of a register. `why` names the cause if a record stands in the row's way.
export type RowPlan = Omit<api.RowPlan, 'values'>&{values?: Record<string, string>};

export interface Completed {
  typed: Fields;
  event: Fields;     ///< the event in plaintext, including the fields that the node filled in
  filled: string[];  ///< JSON names of the filled-in fields
  warnings: Warning[];
  notes: Warning[];        ///< the warnings that the node calls routine
  assessment: Assessment;  ///< of the certificate that the event creates or acts on; empty for other events
  stops: string[];         ///< the codes of the concerns and warnings that keep the event out of a batch
  /// Set by a dry run if the ledger would refuse the event. If the ledger already has the event, `onLedger` is set
  /// instead. It is also set without a dry run if the event's price cannot be encrypted, or its sources cannot be
  /// allocated.
  refusal?: RefusalJson|undefined;
  onLedger: boolean;
  correction?: Correction|undefined;  ///< set by a dry run: the event's correction as it would be afterwards
  encrypted?: {value: Fields, seed: string, withoutSupplements: boolean}|
      undefined;                                             ///< not checked yet; see encryption.ts
  first?: {value: Fields, seed: string}|undefined;           ///< the same for a receipt's first delivery
  allocation?: Allocation|undefined;                         ///< set if the node chose the sources, or tried to
  move?: {events: Fields[], warnings: Warning[]}|undefined;  ///< see write_off_move.ts
  plan?: RowPlan|undefined;                                  ///< set for a row of a register
  record?: Completed|undefined;  ///< the event that must record the row's printed certificate first
}
/// One event in the node's JSON response.
type CompletedJson = Omit<api.CompletedEvent, 'record'|'event'|'plaintext'|'concerns'>&Partial<Assessment>&
    Pick<Completed, 'refusal'|'correction'|'allocation'|'plan'>&
    {event: Fields, plaintext?: Fields, record?: CompletedJson};

/// Limits for one request. A node accepts 128 KiB and 1,000 events, but smaller requests update a progress bar more
/// often.
export const requestBytesMax = 100 * 1024;
export const requestEventsMax = 250;

/// Lets the rules accept late rows before the user has given a reason. No event or concern here gets it.
const lateCauseStandIn = 'to be given';

/// What a request tells the node besides its events.
export interface CompletionOptions {
  isDryRun?: boolean;                    ///< also dry-runs the events in order
  isBatch?: boolean;                     ///< true if the user signs the events without deciding on each
  rows?: RowDetails[]|undefined;         ///< marks the events as the rows of a register, and has one entry for each
  lateCause?: string|undefined;          ///< the reason for those of `rows` that are entered late
  hasConsigneeName?: boolean|undefined;  ///< true if the office's records will name the certificate's consignee
}

function localizeWarning({doubt: code, values, text}: WarningJson): string {
  const isAmount = (value: Json) => /^\d+\.\d\d$/.test(String(value));
  const shown =
      ([name, value]: [string, Json]) => [name, isAmount(value) ? amount(Number(value) * 100) : String(value)];
  const placeholders = Object.fromEntries(Object.entries(values).map(shown));
  if (values['code'] && values['country'])
    placeholders['country'] = participantName(String(values['code']), String(values['country']));
  if (values['date']) placeholders['date'] = day(String(values['date']));
  if (Array.isArray(values['changes'])) {
    const labels =
        values['changes'].map((one) => String(one).split(':')).map(([field = '', of = '']) => changeLabel({field, of}));
    placeholders['changes'] = new Intl.ListFormat(language).format(labels);
  }
  // In texts, {importer} is always a country. The node uses that name for the weight that the importing trader reports.
  const all = {reported: placeholders['importer'], ...placeholders};
  // A warning that foresees a concern has that concern's text.
  const sentence = translateMessage('doubt', code, optionalText(`concern_text_${code}`, all) ?? text, all);
  const remedy = optionalText(`doubt_${code}_${values['remedy']}`, placeholders);
  return remedy ? `${sentence} ${remedy}` : sentence;
}

/// Returns today's date in the user's time zone, as YYYY-MM-DD.
function today(): string {
  const now = new Date(nowMs());
  return [now.getFullYear(), now.getMonth() + 1, now.getDate()].map((part) => String(part).padStart(2, '0')).join('-');
}

function post(ledger: Ledger, request: object): Promise<unknown> {
  const body = JSON.stringify({key: ledger.key?.publicKey ?? '', day: today(), ...request});
  const headers = isConfidential(ledger) ? localConsoleHeaders() : {};
  return ledger.request('/v1/complete', new TextEncoder().encode(body), {headers});
}

export function warningFrom(json: WarningJson): Warning {
  const {number, field} = json.values;
  return {code: json.doubt, text: localizeWarning(json), number: String(number ?? ''), field: String(field ?? '')};
}

/// Returns the attestation that replaces a row's cert.issue. The node supplies only the record's id and revision.
function attestationOf({carats = null}: Fields, {number = null, revision = null}: Fields = {}): Fields {
  return {action: 'cert.attest', number, carats, revision};
}

/// Returns the event of a row. The node decides whether it has a reason for late entry, but never supplies the text.
function rowEventOf({late_cause: own, ...sent}: Fields, {plan, event}: CompletedJson, lateCause?: string): Fields {
  if (plan?.step === 'attest') return attestationOf(sent, event);
  const cause = event['late_cause'] && (own || lateCause);
  return cause ? {...sent, late_cause: cause} : sent;
}

function completedFrom(sent: Fields, response: CompletedJson, row?: RowDetails, lateCause?: string): Completed {
  const typed = row ? rowEventOf(sent, response, lateCause) : sent;
  const {event = {}, plaintext = event, seed, dropped, filled = [], doubts = [], stops = [], refusal} = response;
  const value = event[valueField] as Fields | undefined;
  for (const {values} of response.concerns ?? [])
    if (values['cause'] === lateCauseStandIn) delete values['cause'];
  const warnings = doubts.filter(({level, routine}) => !level && !routine).map(warningFrom);
  return {
    typed,
    event: {...typed, ...Object.fromEntries(filled.map((name) => [name, plaintext[name] ?? null]))},
    filled,
    warnings: dropped ? [...warnings, {code: 'price_dropped', text: translate('price_dropped')}] : warnings,
    notes: doubts.filter(({routine}) => routine).map(warningFrom),
    assessment: assessmentIn(response),
    stops,
    refusal,
    onLedger: response.on_ledger ?? false,
    encrypted: value && seed ? {value, seed, withoutSupplements: event['without_supplements'] === true} : undefined,
    first: response.first_seed ? {value: event['first_value'] as Fields, seed: response.first_seed} : undefined,
    correction: response.correction,
    allocation: response.allocation,
    move: response.move && {events: response.move.events as Fields[], warnings: response.move.doubts.map(warningFrom)},
    plan: response.plan,
    record: response.record && completedFrom(row?.record ?? {}, response.record, {}, lateCause),
  };
}

/// Returns the events with defaults filled in by the node. Values that the user entered are kept unchanged. Throws
/// Refusal. It sends no confidential price to another government's node unless the user has agreed to that.
export async function complete(ledger: Ledger, typed: Fields[], options: CompletionOptions = {}): Promise<Completed[]> {
  const {isDryRun, isBatch, rows, lateCause, hasConsigneeName} = options;
  const schema = maySendPrices(ledger) ? undefined : await ledger.schema();
  // What a row states has its prices in the same fields as the event that records a certificate.
  const records = rows?.flatMap(({record = {}, stated}) => [record, {...stated, action: 'cert.record'}]) ?? [];
  if (schema && [...typed, ...records].some((event) => hasPrice(schema, event)))
    throw new Refusal('VALUE_NOT_ENCRYPTED', '', translate('foreign_node_title'));
  const request = {events: typed, rows, batch: isBatch, 'try': isDryRun, consignee_named: hasConsigneeName};
  const {events} = await post(ledger, {...request, late_cause: rows && (lateCause || lateCauseStandIn)}) as
      {events: CompletedJson[]};
  return events.map((one, at) => completedFrom(typed[at] ?? {}, one, rows?.[at], lateCause));
}

/// Returns the texts of the node's warnings about an event that is not reviewed with reviewEvent(). Throws Refusal.
export async function warningsAbout(ledger: Ledger, event: Fields, options: CompletionOptions = {}): Promise<string[]> {
  const [completed] = await complete(ledger, [event], options);
  return completed?.warnings.map(({text}) => text) ?? [];
}
