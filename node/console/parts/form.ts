// Generates event forms from the schema, with help texts, choices and an error message beside each field.
import {Ledger, Refusal} from '../api/ledger';
import {countryField, countryName} from '../formats/countries';
import {plainAmount, plainCode, plainCount, typedList} from '../formats/values';
import {carriesValue, isUnset, valueField} from '../proof/prices';
import {EventKind, Field, Fields, hundredths, Json, Schema} from '../proof/wire';
import {append, h, replace} from '../ui/dom';
import {amount, moment, participantName, translate, translateName, translateSchemaText} from '../words/words';

import {isAccepted, isConfidential} from './confidentiality';
import {fitsField, isUnconnected} from './connection';
import {sourceOrigins} from './source_origins';
import {drawableStock, stockTable} from './stock';

/// A form's initial values and options.
export interface Presets {
  values: Fields;
  hidden?: string[];    ///< JSON names of fields that are preset and not shown
  required?: string[];  ///< JSON names of optional fields that the user must fill in this time
  label?: string;       ///< replaces the event's usual title
  notice?: string;      ///< an explanation to show above the fields
  info?: string;        ///< like `notice`, for a text that is not a warning
  extra?: HTMLElement;  ///< further controls to show below the fields
  about?: string;       ///< the subject under which unfinished input is saved; the default is a hidden number
  draft?: boolean;      ///< true if the values come from a colleague's draft
  finish?: (typed: Fields) => Fields;  ///< derives further fields from the visible ones
}

interface Input {
  element: HTMLElement;
  read(): Json|undefined;
  typed(): Json;  ///< returns the unparsed input, which can later be a form's initial value
}

/// Participant names by code, cached for each client once they are loaded.
const participantNames = new WeakMap<Ledger, Map<string, string>>();
/// The codes of the participants that are not connected, cached in the same way.
const unconnectedCodes = new WeakMap<Ledger, Set<unknown>>();

async function loadParticipantNames(ledger: Ledger): Promise<void> {
  const rows = await ledger.query('participants');
  participantNames.set(ledger, new Map(rows.map((row) => [String(row['code']), String(row['name'])])));
  unconnectedCodes.set(ledger, new Set(rows.filter(isUnconnected).map(({code}) => code)));
}

/// Returns a field's autocomplete suggestions as [value, label]: participants, traders, or source certificates and
/// lots.
async function options(ledger: Ledger, field: Field, fields: () => Fields): Promise<[string, string][]> {
  if (field.form === 'code') {
    const known = await ledger.query('participants');
    const event = String(fields()['action']);
    return known.filter((row) => !ledger.hasPassed(row['withdrawn']) && fitsField(row, event, field.name))
        .map((row) => {
          const who = participantName(String(row['code']), String(row['name']));
          // The origin of diamonds is a place, so its connection does not matter.
          const isMarked = isUnconnected(row) && !field.name.startsWith('origin');
          return [String(row['code']), isMarked ? translate('country_unconnected', {who}) : who];
        });
  }
  if (field.form === 'holder' && field.name.endsWith('_trader')) {
    // An event without the field `importer` is signed by the importer.
    const {importer = ledger.key?.party} = fields();
    const party = field.name === 'exporter_trader' ? ledger.key?.party : importer;
    const known = party ? await ledger.query('traders', {participant: String(party)}) : [];
    return known.map((row) => [String(row['trader']), '']);
  }
  if (field.form === 'source_number') {
    return (await drawableStock(ledger))
        .map((row) => [String(row['source']), `${amount(row['left_centicarats'])} ${translate('carats')}`]);
  }
  return [];
}

/// A number prefix has the format of a country's code, but is not one: the prefix EU must not become the code EC.
const isCountry = ({form, name}: Field) => form === 'code' && name !== 'prefix';

/// Parses typed text into the field's value. Throws an error that explains the expected format.
function valueOf(ledger: Ledger, field: Field, typed: string): Json {
  if (field.kind === 'hundredths') return plainAmount(typed, field.name);
  if (field.kind === 'count') return plainCount(typed);
  if (field.kind === 'time') return new Date(typed).toISOString();
  if (isCountry(field)) return countryField(field.name, typed, participantNames.get(ledger) ?? new Map()).code;
  return field.kind === 'text' ? plainCode(field.form, typed) : typed;
}

/// Converts a UTC timestamp to the value of a datetime-local input: local time, to the minute.
function localTime(time: string): string {
  const ms = Date.parse(`${time.slice(0, 16)}Z`);
  return Number.isNaN(ms) ? '' : new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}

/// If the text `typed` names a member state of the European Community, returns a notice that the Community signs for
/// that state. If it names an importer that is not connected, returns a notice of what follows. Otherwise returns "".
function countryNotice(ledger: Ledger, field: Field, typed: string): string {
  const participants = participantNames.get(ledger);
  if (!participants || typed.trim() === '') return '';
  try {
    const {code, signsFor} = countryField(field.name, typed, participants);
    const who = participantName(code, participants.get(code) ?? code);
    if (field.name === 'importer' && unconnectedCodes.get(ledger)?.has(code))
      return translate('importer_unconnected', {who});
    return signsFor ? translate('country_signs', {who, country: participantName(signsFor, countryName(signsFor))}) : '';
  } catch {
    return '';  // the error is shown when the form is submitted
  }
}

let inputCount = 0;

/// Creates the input for a single value of a field.
function valueInput(ledger: Ledger, field: Field, preset: Json|undefined, name: string, all: () => Fields): Input {
  const id = `field-${++inputCount}`;
  const required = !field.optional && !field.default && (field.form !== undefined || field.asked === true);
  const common = {id, name, required, 'aria-describedby': `${id}-help`};
  const isUnknown = field.price && isConfidential(ledger) && isUnset(preset);
  const given = preset === undefined || preset === null || isUnknown ? undefined : String(preset);
  const text = field.kind === 'time' && given ? localTime(given) : given;
  if (field.choices && field.choices.length > 0) {
    const values = field.choices.map((choice) => Array.isArray(choice) ? choice[1] : choice);
    const select =
        h('select', common, h('option', {value: ''}),
          values.map((value) => h('option', {value, selected: value === text}, translateName(value))));
    return {element: select, read: () => select.value || undefined, typed: () => select.value};
  }
  if (field.kind === 'flag' && field.asked) {
    const select =
        h('select', common, h('option', {value: ''}),
          (['yes', 'no'] as const)
              .map((value) => h('option', {value, selected: given === String(value === 'yes')}, translate(value))));
    const read = () => {
      if (select.value === '') throw new Error(translate('yes_or_no'));
      return select.value === 'yes';
    };
    return {element: select, read, typed: () => select.value === '' ? null : select.value === 'yes'};
  }
  if (field.kind === 'flag') {
    const box = h('input', {...common, required: false, type: 'checkbox', checked: preset === true});
    return {element: box, read: () => box.checked || undefined, typed: () => box.checked};
  }
  const type = field.kind === 'date' ? 'date' : field.kind === 'time' ? 'datetime-local' : 'text';
  const input = h('input', {
    ...common,
    type,
    value: text,
    autocomplete: 'off',
    spellcheck: 'false',
    inputmode: field.kind === 'hundredths' ? 'decimal' :
        field.kind === 'count'             ? 'numeric' :
                                             undefined
  });
  const read = () => input.value.trim() === '' ? undefined : valueOf(ledger, field, input.value.trim());
  const notice = h('small', {class: 'soft', 'aria-live': 'polite'});
  if (isCountry(field))
    input.addEventListener('change', () => replace(notice, countryNotice(ledger, field, input.value)));
  if (field.kind === 'time') {
    const showUtc = () => replace(notice, input.value ? `= ${moment(String(read()))}` : '');
    input.addEventListener('input', showUtc);
    showUtc();
  }
  const list = h('datalist', {id: `${id}-options`});
  input.addEventListener('focus', () => {
    void options(ledger, field, all)
        .then((known) => {
          replace(list, known.map(([value, label]) => h('option', {value}, label)));
          if (known.length > 0) input.setAttribute('list', list.id);
        })
        .catch(() => undefined);
  });
  return {
    element: h('span', {class: 'input'}, input, list, notice),
    read,
    typed: () => field.kind === 'time' ? read() ?? '' : input.value
  };
}

function helpText({help, default: filled}: Field): string {
  const text = translateSchemaText(help ?? '');
  return filled ? translate('help_default', {help: text, value: translateSchemaText(filled)}) : text;
}

function label(field: Field, input: Input): HTMLElement {
  const control = input.element.matches('input,select') ? input.element : input.element.querySelector('input');
  const id = control?.id ?? '';
  return h(
      'div', {class: 'field'},
      h('label',
        {for: id
        },
        translateName(field.json), field.optional ? h('small', {}, ` (${translate('optional')})`) : ''),
      input.element, h('small', {id: `${id}-help`, class: 'soft'}, helpText(field)),
      h('p', {class: 'error', role: 'alert', 'data-field': control?.getAttribute('name') ?? ''}));
}

/// Creates a labelled input for one field, for use outside an event's form. `read` throws if the input is invalid.
export function fieldInput(ledger: Ledger, field: Field): Pick<Input, 'element'|'read'> {
  const input = valueInput(ledger, field, undefined, field.name, () => ({}));
  return {element: label(field, input), read: input.read};
}

/// Creates the input for a repeated field: a text box of separated values, or one row of inputs per nested message.
/// `parts` are the nested message's fields.
function listInput(ledger: Ledger, field: Field, parts: Field[], preset: Json|undefined, all: () => Fields): Input {
  const {name} = field;
  const entries = Array.isArray(preset) ? preset : [];
  if (field.kind !== 'message') {
    const input = valueInput(ledger, {...field, optional: true}, entries.join('; ') || undefined, name, all);
    const typed = () => String(input.typed() ?? '');
    // Free-text fields, which have `bytes_max`, may contain commas, so split them only at semicolons.
    const texts = () =>
        field.bytes_max ? typed().split(';').map((one) => one.trim()).filter(Boolean) : typedList(typed());
    return {
      element: input.element,
      // An empty list would keep the node from filling in the default.
      read: () => texts().length === 0 && entries.length === 0 && field.default ?
          undefined :
          texts().map((one) => valueOf(ledger, field, one)),
      typed: () => [input.typed()]
    };
  }
  const lines: {row: HTMLElement, inputs: [Field, Input][]}[] = [];
  const body = h('div', {class: 'lines'});
  const add = (values: Fields) => {
    const at = lines.length;
    const inputs = parts.map((part): [Field, Input] => {
      const value = part.form === 'hs_code' ? {...part, choices: ['710210', '710221', '710231']} : part;
      return [part, valueInput(ledger, value, values[part.json], `${name}[${at}].${part.name}`, all)];
    });
    const row =
        h('div', {class: 'line'}, inputs.map(([part, input]) => label({...part, help: ''}, input)),
          h('button', {
            type: 'button',
            click: () => {
              lines.splice(lines.findIndex((line) => line.row === row), 1);
              row.remove();
              element.dispatchEvent(new Event('input', {bubbles: true}));
            }
          },
            translate('remove')));
    lines.push({row, inputs});
    body.append(row);
  };
  entries.forEach((entry) => add(entry as Fields));
  if (entries.length === 0 && !field.optional) add({});
  const takes = parts.some(({form}) => form === 'source_number');
  const take = (source: string, carats: string) => {
    add({number: source, carats});
    element.dispatchEvent(new Event('input', {bubbles: true}));
  };
  const together = h('p', {class: 'soft', 'aria-live': 'polite'});
  const sum = (name: string) => filled().reduce((all, entry) => all + hundredths(String(entry[name] ?? '0')), 0n);
  const addUp = () => {
    if (!parts.some(({json}) => json === 'carats')) return;
    try {
      const text = parts.some(({json}) => json === 'usd') ? 'sum' : 'sum_carats';
      replace(together, translate(text, {carats: amount(Number(sum('carats'))), usd: amount(Number(sum('usd')))}));
    } catch {
      replace(together);  // an amount is still incomplete
    }
  };
  const element =
      h('fieldset', {'data-field': name, input: addUp}, h('legend', {}, translateName(field.json)),
        takes ? stockTable(ledger, take) : null, body, together,
        h('button', {type: 'button', click: () => add({})}, translate('add')),
        h('p', {class: 'error', role: 'alert', 'data-field': name}));
  const filled = () => lines
                           .map(({inputs}) => {
                             const entry: Fields = {};
                             for (const [part, input] of inputs) {
                               const value = input.read();
                               if (value !== undefined) entry[part.json] = value;
                             }
                             return entry;
                           })
                           .filter((entry) => Object.keys(entry).length > 0);
  const read = () => {
    // A list may be left entirely empty if it is optional or the node fills in a default.
    const wanted = !field.optional && !('default' in field) && filled().length === 0;
    lines.forEach(({inputs}, at) => {
      const begun = inputs.some(([, input]) => input.read() !== undefined);
      const [empty] = inputs.find(([part, input]) => part.form && !part.optional && input.read() === undefined) ?? [];
      if (empty && (begun || wanted))
        throw new Refusal(
            'MISSING_FIELD', `${name}[${at}].${empty.name}`,
            translate('left_empty', {field: translateName(empty.json)}));
    });
    return filled();
  };
  const typed = () =>
      lines.map(({inputs}) => Object.fromEntries(inputs.map(([part, input]) => [part.json, input.typed()])));
  return {element, read, typed};
}

/// Creates the inputs for a single nested message, whose fields are `parts`.
function groupInput(ledger: Ledger, field: Field, parts: Field[], preset: Fields, all: () => Fields): Input {
  const inputs = parts.map(
      (part): [Field, Input] => [part, valueInput(ledger, part, preset[part.json], `${field.name}.${part.name}`, all)]);
  const element =
      h('fieldset', {}, h('legend', {}, translateName(field.json)),
        h('div', {class: 'line'}, inputs.map(([part, input]) => label({...part, help: ''}, input))),
        h('p', {class: 'error', role: 'alert', 'data-field': field.name}));
  const read = () => Object.fromEntries(inputs.flatMap(([part, input]) => {
    const value = input.read();
    return value === undefined ? [] : [[part.json, value]];
  }));
  return {element, read, typed: () => Object.fromEntries(inputs.map(([part, input]) => [part.json, input.typed()]))};
}

/// If a list of goods has a single entry that gives only the HS code, copies the event's total weight and value into
/// that entry.
function completeGoods(schema: Schema, fields: Field[], event: Fields): void {
  for (const field of fields.filter(({list, kind}) => list && kind === 'message')) {
    const [kind, ...others] = schema.messages[field.message ?? ''] ?? [];
    const entries = event[field.json] as Fields[];
    const [entry] = entries;
    if (!kind || !entry || entries.length !== 1 || Object.keys(entry).join() !== kind.json) continue;
    for (const {json} of others)
      if (event[json] !== undefined) entry[json] = event[json] ?? null;
  }
}

/// For each event that adds a key, the arguments after --for in the command that creates the key's proof of possession.
const keyUses: Partial<Record<string, string>> = {
  'key.register': 'HOLDER',
  'key.assign': 'assigned',
  'node.register': 'node',
  'observer.admit': 'observer',
  'participant.admit': 'root|node|HOLDER --admission',
  'roll.apply': 'root',
};

const isKeyProof = ({name}: Field) => name === 'proof' || name === 'proofs';

/// Explains how the holder of a new key creates its proof. The page cannot do that, because it never sees that key.
function keyProofHelp(ledger: Ledger, {name}: EventKind): HTMLElement {
  const party = name.endsWith('.register') ? ledger.key?.party : 'CODE';
  return h(
      'p', {class: 'soft'}, translate('key_proof_help'), ' ',
      h('code', {dir: 'ltr'}, `kimberlite keys prove FILE --party ${party} --for ${keyUses[name]}`));
}

/// Returns the fields of `message`, which is the event or a part of it, that the user can fill in on this network. A
/// nested event is never typed, and neither is a confidential price that the event cannot carry.
function typedFields(ledger: Ledger, schema: Schema, kind: EventKind, message = kind.message): Field[] {
  const dropsPrices = isConfidential(ledger) && !carriesValue(schema, kind);
  return (schema.messages[message] ?? [])
      .filter(
          (field) => isAccepted(ledger, field) && field.form !== 'event' && field.json !== valueField &&
              !(field.price && dropsPrices));
}

/// Returns the fields of an event's form.
export function formFields(ledger: Ledger, schema: Schema, kind: EventKind): Field[] {
  const fields = typedFields(ledger, schema, kind);
  // The schema marks proofs as optional for the sake of older rules versions. They became mandatory for all keys in the
  // version that added one to node.register.
  const needsProof = schema.messages['NodeRegister']?.some((field) => isKeyProof(field) && ledger.supports(field)) &&
      fields.some(({form, optional}) => form === 'public_key' && !optional);
  return fields.map((field) => needsProof && isKeyProof(field) ? {...field, optional: false} : field);
}

/// An error that holds the validation errors of all fields.
class ValidationErrors extends Error {
  constructor(readonly all: Refusal[]) {
    super(all.map(({message}) => message).join('\n'));
  }
}

export interface EventForm {
  element: HTMLFormElement;
  /// Returns the parsed event. Throws ValidationErrors if any field is invalid.
  read(): Fields;
  /// Returns the unparsed input of the fields that the user has changed.
  typed(): Fields;
  /// Shows each error beside the field that it names.
  showErrors(refusals: Refusal[]): void;
}

/// Only re-exports have source certificates, so shows the field "sources" only while the basis "reexport" is selected.
function followBasis(ledger: Ledger, form: HTMLElement, all: () => Fields): void {
  const basis = form.querySelector<HTMLSelectElement>('select[name=basis]');
  const sources = form.querySelector<HTMLElement>('fieldset[data-field=sources]');
  if (!basis || !sources) return;
  const look = () => sources.hidden = basis.value !== 'reexport';
  basis.addEventListener('change', look);
  look();
  sources.append(sourceOrigins(ledger, form, all));
}

/// Returns the event that the inputs and the hidden presets describe. Throws ValidationErrors.
function readEvent(schema: Schema, kind: EventKind, presets: Presets, inputs: [Field, Input][]): Fields {
  const event: Fields = {action: kind.name};
  for (const name of presets.hidden ?? []) {
    const value = presets.values[name];
    if (value !== undefined) event[name] = value;
  }
  const faults: Refusal[] = [];
  for (const [field, input] of inputs) {
    try {
      const value = input.read();
      if (value !== undefined)
        event[field.json] = value;
      else if (presets.required?.includes(field.json))
        throw new Error(translate('left_empty', {field: translateName(field.json)}));
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      faults.push(error instanceof Refusal ? error : new Refusal('BAD_REQUEST', field.name, why));
    }
  }
  if (faults.length > 0) throw new ValidationErrors(faults);
  completeGoods(schema, inputs.map(([field]) => field), event);
  return event;
}

/// Creates the form for an event. On submit, it calls the callback `done` and shows any error that the callback throws.
export function eventForm(
    ledger: Ledger, schema: Schema, kind: EventKind, presets: Presets,
    done: (form: EventForm) => Promise<void>): EventForm {
  const inputs: [Field, Input][] = [];
  const all = (): Fields => {
    const fields: Fields = {action: kind.name};
    for (const [field, input] of inputs) {
      try {
        fields[field.json] = input.read() ?? null;
      } catch {
        fields[field.json] = null;
      }
    }
    return fields;
  };
  void loadParticipantNames(ledger).catch(() => undefined);  // country codes can be parsed without the list
  const summary = h('p', {class: 'error', role: 'alert'});
  const element =
      h('form', {novalidate: true, class: 'event'}, presets.notice ? h('p', {class: 'warning'}, presets.notice) : null,
        presets.info ? h('p', {}, presets.info) : null);
  for (const field of formFields(ledger, schema, kind)) {
    const preset = presets.values[field.json];
    if (presets.hidden?.includes(field.json)) continue;
    const parts = typedFields(ledger, schema, kind, field.message ?? '');
    const input = field.list     ? listInput(ledger, field, parts, preset, all) :
        field.kind === 'message' ? groupInput(ledger, field, parts, (preset ?? {}) as Fields, all) :
                                   valueInput(ledger, field, preset, field.name, all);
    inputs.push([field, input]);
    append(element, field.kind === 'message' ? input.element : label(field, input));
    if (isKeyProof(field)) append(element, keyProofHelp(ledger, kind));
  }
  followBasis(ledger, element, all);
  const button = h('button', {type: 'submit'}, translate('go_on'));
  append(element, [presets.extra, summary, button]);
  const typed = () => inputs.map(([field, input]): [string, Json] => [field.json, input.typed()]);
  const first = new Map(typed().map(([name, value]) => [name, JSON.stringify(value)]));
  const form: EventForm = {
    element,
    typed: () => Object.fromEntries(typed().filter(([name, value]) => JSON.stringify(value) !== first.get(name))),
    read: () => readEvent(schema, kind, presets, inputs),
    showErrors: (refusals) => {
      element.querySelectorAll('.fault').forEach((fault) => replace(fault));
      const places = [...element.querySelectorAll<HTMLElement>('.fault[data-field]')];
      const at = refusals.map((refusal) => {
        // The node names a field by its path in the envelope. Strip the prefix, so that
        // "events[0].certificate_issue.hs_lines[0].code" becomes this form's "hs_lines[0].code".
        const path = refusal.field.replace(/^events\[\d+\]\.\w+\./, '');
        const field = inputs.find(([{json}]) => json === path)?.[0].name ?? path;  // /v1/complete uses JSON names
        const place = places.find((one) => one.dataset['field'] === field) ??
            places.find((one) => field.startsWith(one.dataset['field'] ?? '?'));
        replace(place ?? summary, refusal.message);
        return place?.dataset['field'];
      });
      const control = [...element.elements].find((one) => one.getAttribute('name') === at[0]);
      if (control instanceof HTMLElement) control.focus();
    },
  };
  element.addEventListener('submit', (event) => {
    event.preventDefault();
    button.disabled = true;
    void done(form)
        .catch((error: unknown) => {
          const one = error instanceof Refusal ? error : new Refusal('', '', String(error));
          form.showErrors(error instanceof ValidationErrors ? error.all : [one]);
        })
        .finally(() => button.disabled = false);
  });
  return form;
}
