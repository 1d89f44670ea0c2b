// Places the ledger's refusal of an event at the form field that caused it.
import {Refusal} from '../api/ledger';
import {EventKind, Schema} from '../proof/wire';
import {FieldError, messageOf} from '../ui/fields';
import {optionalText} from '../words/words';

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
    detail: detail.join(' ')
  };
}
