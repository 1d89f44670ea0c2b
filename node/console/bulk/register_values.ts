// What a row of a register puts on the ledger, value by value. The values come from the events that will be signed and
// from the schema that encodes them, so a new field appears in the review without a change here.
import {nowMs} from '../api/clock';
import {CompanyNames, loadCompanyNames} from '../api/company_names';
import {Ledger} from '../api/ledger';
import {ForeignParty} from '../api/office';
import {countryCodes} from '../formats/countries';
import {kindOf, valueField} from '../proof/prices';
import {EventKind, Fields, Schema} from '../proof/wire';
import {eventValues} from '../records/event_table';
import {fieldLabel} from '../records/labels';
import {statedOrigins, territoryName} from '../records/origins';
import {Child, h} from '../ui/dom';
import {capitalized, count, periodName, translate} from '../words/words';

import {Mark} from './register_reading';
import {isLate, isRecorded, Row} from './register_rows';

/// What is needed to show values in words.
export interface Vocabulary {
  schema: Schema;
  countries: Map<string, string>;         ///< the names of all participants and territories, by code
  companyOf: (trader: string) => string;  ///< returns "" if the office has no name for the trader
  office: CompanyNames;                   ///< has the foreign parties of rows that are on the ledger
}

/// `participants` has names by code. The office's records take precedence over `listed`, the file's companies.
export async function loadVocabulary(
    ledger: Ledger, participants: Map<string, string>, rows: Row[],
    listed: Record<string, ForeignParty> = {}): Promise<Vocabulary> {
  const named = rows.filter((row) => isRecorded(row) && row.source.foreign_party).map(({event}) => event);
  const [schema, own] = await Promise.all([ledger.schema(), loadCompanyNames(ledger, named)]);
  const codes = [...countryCodes(), ...participants.keys()];
  return {
    schema,
    office: own,
    countries: new Map(codes.map((code) => [code, territoryName(code, participants)])),
    companyOf: (trader) => own.ofTrader(trader) === trader ? listed[trader]?.name ?? '' : own.ofTrader(trader)
  };
}

/// An event as it will be signed, but with its encrypted prices in plaintext, and with the date that the ledger
/// assumes.
export interface ReviewedEvent {
  event: Fields;
  marks: [key: string, mark: Mark][];
}

/// A value of an event. Its `key` is the field's JSON name, except that "origins" stands for all of `originFields`.
export interface Value {
  key: string;
  label: string;
  content: Child;
}

const originFields = ['origin', 'origins', 'unknown_origin'];

const statesOrigins = (schema: Schema, event: Fields) =>
    schema.messages[kindOf(schema, event)?.message ?? '']?.some(({json}) => json === 'unknown_origin');

/// By event: the date for which the ledger takes the current day in UTC if the event omits it.
const assumedDates: Record<string, string> = {
  'cert.ship': 'ship_date',
  'receipt.confirm': 'receipt_date'
};

function reviewedEvent(schema: Schema, row: Row, ofReader: Record<string, Mark> = {}): ReviewedEvent {
  const {event, toSign = event, filled} = row;
  // An event that cannot carry an encrypted value is signed without its prices.
  const {[valueField]: _, ...shown} = valueField in toSign ? event : toSign;
  if (isLate(row)) delete shown['late_cause'];  // the review has one field for it, which the user can still edit
  const marks = new Map<string, [string, Mark]>();
  for (const [name, mark] of [...Object.entries(ofReader), ...filled.map((one): [string, Mark] => [one, 'filled'])]) {
    const isOrigin = originFields.includes(name) && statesOrigins(schema, event);
    const key = isOrigin ? 'origins' : name;
    if (isOrigin || (shown[name] ?? '') !== '') marks.set(`${key} ${mark}`, [key, mark]);
  }
  const date = assumedDates[String(event['action'])];
  if (date && !shown[date]) {
    shown[date] = new Date(nowMs()).toISOString().slice(0, 10);
    marks.set(date, [date, 'filled']);
  }
  return {event: shown, marks: [...marks.values()]};
}

/// Returns the events that a valid row signs, in order.
export function eventsOf(schema: Schema, row: Row): ReviewedEvent[] {
  const {marks, record_marks: recordMarks, shipment} = row.source;
  const isShipment = shipment?.event['action'] === row.event['action'];
  return [
    ...row.record ? [reviewedEvent(schema, row.record, shipment ? marks : recordMarks)] : [],
    ...row.isOnlyRecorded ? [] : [reviewedEvent(schema, row, isShipment ? shipment?.marks : marks)]
  ];
}

function originsContent({countries}: Vocabulary, event: Fields): string {
  // Only a new certificate is mixed if it names no origin.
  const unstated = translate(event['action'] === 'cert.issue' ? 'paper_mixed' : 'not_reported');
  return capitalized(statedOrigins(event, countries) || unstated);
}

/// Renders every value of a valid event.
export function valuesOf(vocabulary: Vocabulary, event: Fields): Value[] {
  const {schema, countries, companyOf} = vocabulary;
  const kind = kindOf(schema, event) as EventKind;
  const value = (key: string, content: Child) => ({key, label: fieldLabel(kind.name, key), content});
  const trader = (id: string) => [id, companyOf(id) ? [' ', h('small', {}, h('bdi', {}, companyOf(id)))] : null];
  const values = eventValues(schema, kind, event, countries, trader).map(([{json}, content]) => {
    if (json === 'period') return value(json, periodName(String(content)));
    // A message whose figures are all 0 has no fields.
    return value(json, Array.isArray(content) && content.length === 0 ? count(0) : content);
  });
  if (!statesOrigins(schema, event)) return values;
  return [
    value('origins', originsContent(vocabulary, event)), ...values.filter(({key}) => !originFields.includes(key))
  ];
}
