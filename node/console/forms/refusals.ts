// Places the ledger's refusal of an event at the form field that caused it.
import {choicePage, OfferKind} from '../api/corrections';
import {Ledger, Refusal, RefusalJson, refusalMessage} from '../api/ledger';
import {isCertificateId} from '../formats/codes';
import {EventKind, Fields, Schema} from '../proof/wire';
import {Child, h} from '../ui/dom';
import {explanationOf} from '../ui/explanation';
import {FieldError, messageOf} from '../ui/fields';
import {optionalText, translate, translateRefusal} from '../words/words';

import {recordingAdvice, wantedCause} from './recording_advice';

/// Converts a refusal's field to a path of JSON names. The node uses the path in the envelope, so that
/// "events[0].certificate_issue.hs_lines[0].weight_centicarats" becomes "hs[0].carats".
export function jsonPath(schema: Schema, kind: EventKind, path: string): string {
  let message = kind.message;
  const rename = (part: string) => {
    const field = schema.messages[message]?.find(({name, json}) => name === part || json === part);
    message = field?.message ?? '';
    return field?.json ?? part;
  };
  return path.replace(/^events\[\d+\]\.\w+\.?/, '').replace(/[a-z_]\w*/g, rename);
}

/// A refusal in which the rules name a correction. `address` is the page of that correction.
class CorrectableRefusal extends Refusal {
  constructor({reason, field, message, explanation}: Refusal, readonly address: string) {
    super(reason, field, message, false, explanation);
  }
}

const formsByCorrection: Partial<Record<string, OfferKind>> = {
  'correct.certificate': 'details',
  'correct.note': 'details',
  'correct.undo': 'undo',
  'correct.cancel': 'cancel',
  'correct.receipt': 'receipt',
  'correct.trader': 'trader'
};

/// Removes the names of corrections from a message for display, because the console offers a link instead.
export const withoutEventNames = (message: string) => message.replace(/ \(event correct\.[^)]*\)/g, '');

/// Returns the state key of the record that stands in an event's way, if the event names it.
function obstacleOf({reason}: Refusal, field: string, kind: EventKind, event: Fields): string|undefined {
  if (reason !== 'SOURCE_OVERDRAWN')
    return kind.on?.startsWith('certificate/') ? `certificate/${event['number']}` : undefined;
  if (!field.startsWith('sources')) return undefined;
  const sources = (event['sources'] ?? []) as Fields[];
  const {number, note} = sources[sources.length === 1 ? 0 : Number(/\d+/.exec(field))] ?? {};
  if (note) return `trade-note/${note}`;
  return isCertificateId(String(number)) ? `certificate/${number}` : undefined;
}

/// The reasons whose usual advice is meant for a new entry, and would mislead an officer who corrects one.
const reasonsForNewEntries = [
  'CERT_EXPIRED', 'EXCESS_OVER_TOLERANCE', 'IMPORTER_RULE', 'ORIGIN_NOT_PROVEN', 'RECORD_FULL', 'WRONG_STATE',
  'ZONE_NOT_ALLOWED'
];

/// Returns the advice for a refused correction, or undefined if the reason's usual advice fits.
export function correctionAdvice(reason: string, field: string): string|undefined {
  if (reason === 'SOURCE_OVERDRAWN' && !/sources|notes/.test(field)) return translate('refused_drawn');
  return reasonsForNewEntries.includes(reason) ? translateRefusal('CORRECTION_NOT_ALLOWED', '') : undefined;
}

const needsLateCause = (refusal: RefusalJson) =>
    refusal.reason === 'BAD_DATES' && wantedCause(refusal) === 'late_cause';

/// Returns the field that the user must change. For an earlier date, that is the missing reason, and not the date.
export const refusedField = (refusal: RefusalJson) => needsLateCause(refusal) ? 'late_cause' : refusal.field;

/// Returns the advice for a refused event, or undefined if the reason's usual advice fits.
function eventAdvice(name: string, refusal: RefusalJson): string|undefined {
  const {reason, field} = refusal;
  if (name.startsWith('correct.')) return correctionAdvice(reason, field);
  if (name === 'cert.ship' && /EMBARGOED|ZONE_NOT_ALLOWED/.test(reason) && explanationOf(refusal).corrections?.length)
    return translate('refused_past_shipment');
  if (name === 'cert.record') return recordingAdvice(refusal);
  if (needsLateCause(refusal)) return translate('refused_late');
  if (name === 'incident.report' && reason === 'MALFORMED_NUMBER') return translate('incident_refused_number');
  if (reason === 'MALFORMED_NUMBER' && field === 'tech') return translate('hint_tech');
  // An importer cannot choose the number of the certificate that it is shown.
  return reason === 'DUPLICATE_NUMBER' && field.endsWith('cause') ? translate('twice_cause') : undefined;
}

/// Like refusalMessage(), with the advice that fits the refused event, whose name is `action`.
export function eventRefusalMessage(action: unknown, refusal: RefusalJson|undefined): string {
  const advice = refusal && eventAdvice(String(action), refusal);
  return advice ? `${advice}\n${refusal.message}` : refusalMessage(refusal);
}

/// Returns the ledger's refusal of an event in the form that fieldErrorOf() and remedyLink() take.
export function refusalOfEvent(
    {key}: Ledger, schema: Schema, kind: EventKind, event: Fields, refusal: Refusal): Refusal {
  const field = jsonPath(schema, kind, refusedField(refusal));
  const {reason, message, explanation} = refusal;
  const [correction, ...others] = explanationOf(refusal).corrections ?? [];
  const record = correction && key?.kind === 'body' && obstacleOf(refusal, field, kind, event);
  const advice = eventAdvice(kind.name, {reason, field, message, explanation});
  const placed =
      new Refusal(reason, field, message.replace(/^.*(?=\n)/, (usual) => advice ?? usual), false, explanation);
  if (!record) return placed;
  return new CorrectableRefusal(
      placed, choicePage(record, others.length === 0 ? formsByCorrection[correction] : undefined));
}

/// Renders the link to the correction that a refusal names, or null if it names none.
export function remedyLink(error: unknown): Child {
  return error instanceof CorrectableRefusal ? h('p', {}, h('a', {href: error.address}, translate('correct_title'))) :
                                               null;
}

/// Converts an error from reviewEvent() to an error of a form. `controls` has the form's controls by the JSON name of
/// their field, such as "carats". An error at "hs[0].carats" goes to that key, or else to "hs[0]", or else to "hs".
export function fieldErrorOf(error: unknown, controls: Record<string, HTMLElement|undefined>): FieldError {
  // A refusal has the localised advice on its first line, and the node's own English message below it.
  const [message = '', ...detail] = messageOf(error).split('\n');
  const path = error instanceof Refusal ? error.field : '';
  const control = controls[path] ?? controls[path.replace(/\..*/, '')] ?? controls[path.replace(/[[.].*/, '')];
  // The general advice for this reason speaks of a range, which does not fit a text with a fixed form.
  const isOutOfRange = error instanceof Refusal && error.reason === 'FIELD_OUT_OF_RANGE';
  const subject = path.endsWith('trader') ? 'trader' : path;
  return {
    control,
    message: (isOutOfRange && optionalText(`malformed_${subject}`)) || message,
    detail: withoutEventNames(detail.join(' ')).replace(/ \((\w+_cause|revive|keep_totals)\)/, ''),
    remedy: remedyLink(error),
    spansFields: error instanceof Refusal && ['BAD_DATES', 'SOURCE_OVERDRAWN', 'TOO_COSTLY'].includes(error.reason)
  };
}
