// Looks up the names of events, and the labels and hints of an event's fields in words/en/fields.ts. The schema's
// comments are written for the command line, so the console never shows them.
import {capitalized, optionalText, translateName} from '../words/words';

/// Returns the most specific text for a field. `scope` is the name of the event, such as "cert.void", or for a nested
/// field the JSON name of its parent. The keys tried are KIND_cert_void_FIELD, KIND_cert_FIELD and KIND_FIELD.
function textOf(kind: 'field'|'hint', scope: string, json: string): string|undefined {
  return optionalText(`${kind}_${scope.replace('.', '_')}_${json}`) ??
      optionalText(`${kind}_${scope.split('.')[0]}_${json}`) ?? optionalText(`${kind}_${json}`);
}

/// Returns a field's label. The public page does not bundle the labels, and gets the field's translated name.
export function fieldLabel(scope: string, json: string): string {
  return textOf('field', scope, json) ?? capitalized(translateName(json));
}

/// Returns a field's hint. The parts of a nested message have none, because their parent's hint covers them.
export function fieldHint(scope: string, json: string): string|undefined {
  return scope.includes('.') ? textOf('hint', scope, json) : undefined;
}

/// Returns the name of an event that is on the ledger, such as "Licence revoked". An event of a newer release has none,
/// and shows its code.
export function eventName(action: string): string {
  const name = action.replace('.', '_');
  return capitalized(optionalText(`happened_${name}`) ?? optionalText(`step_${name}`) ?? '') || action;
}

/// Returns the label of one of a field's possible values.
export function choiceLabel(value: string): string {
  return optionalText(`option_${value.replace(/ /g, '_')}`) ?? capitalized(translateName(value));
}

/// Returns the label of a detail that a correction changes. `of` is its HS code, source or note.
export function changeLabel({field, of = ''}: {field: string, of?: string}): string {
  if (field.startsWith('hs_')) return `${fieldLabel('hs', field.slice('hs_'.length))} (${choiceLabel(of)})`;
  return optionalText(`changed_${field}`, {id: of}) ?? fieldLabel('correct.licence', field);
}
