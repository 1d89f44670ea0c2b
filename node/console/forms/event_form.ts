// Generates an event's form from the schema. The labels and hints come from words/en/fields.ts.
import {Since} from 'generated/rules';

import {SavedInput, Subject} from '../account/saved_input';
import {isAccepted, isConfidential} from '../api/confidentiality';
import {isDrastic} from '../api/irreversible';
import {Ledger, Refusal} from '../api/ledger';
import {optional} from '../api/optional_data';
import {Attachment, AttachmentSource, distinctAttachments} from '../documents/attachments';
import {carriesValue, kindOf} from '../proof/prices';
import {EventKind, Field, Fields, Json, Schema} from '../proof/wire';
import {Child, h} from '../ui/dom';
import {FieldError, foldedFields, formCard, offerAnswer} from '../ui/fields';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

import {inputFor} from './groups';
import {FormContext, Input} from './input_types';
import {isMandatory, valueInput} from './inputs';
import {fieldErrorOf} from './refusals';

/// A form's initial values and options.
export interface Presets {
  values: Fields;
  hidden?: string[];            ///< JSON names of fields that are preset and not shown
  required?: string[];          ///< JSON names of optional fields that the user must fill in this time
  missing?: string[];           ///< the fields that the node says the signer must still fill in
  offers?: string[];            ///< usual answers for the field `cause`
  moreFields?: Field[];         ///< fields of another event in the same envelope, which the form also asks for
  label?: string;               ///< replaces the event's usual title
  notice?: string;              ///< an explanation to show above the fields
  info?: string;                ///< like `notice`, for a text that is not a warning
  extra?: HTMLElement;          ///< further controls to show below the fields
  context?: () => HTMLElement;  ///< renders what the event decides on, for the form and for its review
  about?: string;               ///< the subject under which unfinished input is saved; the default is the hidden values
  earlierAbout?: string;        ///< see Subject
  follows?: SavedInput;         ///< the input of the form that led to this one, which is signed with it
  draft?: boolean;              ///< true if the values come from a colleague's draft
  documents?: AttachmentSource|undefined;  ///< adds documents that no field of the event cites
  finish?: (typed: Fields) => Fields;      ///< derives further fields from the visible ones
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
          (field) => isAccepted(ledger, field) && field.form !== 'event' && field.message !== 'ConfidentialValue' &&
              !(field.price && dropsPrices));
}

/// Returns the fields of an event's form.
function formFields(ledger: Ledger, schema: Schema, kind: EventKind): Field[] {
  const fields = typedFields(ledger, schema, kind);
  // The schema marks proofs as optional for the sake of older rules versions. They became mandatory for all keys in the
  // version that added one to node.register.
  const needsProof = schema.messages['NodeRegister']?.some((field) => isKeyProof(field) && ledger.supports(field)) &&
      fields.some(({form, optional}) => form === 'public_key' && !optional);
  // The same holds for the id of a supplement.
  const needsId = kind.name === 'receipt.supplement' && ledger.supports({since: Since.supplementNeedsId});
  const isNeeded = (field: Field) => (needsProof && isKeyProof(field)) || (needsId && field.json === 'id');
  return fields.map((field) => isNeeded(field) ? {...field, optional: false} : field);
}

export interface EventForm {
  element: HTMLFormElement;
  saved: SavedInput;
  /// Returns the event that the valid inputs and the hidden presets describe.
  read(): Fields;
  /// Returns the unparsed input of the fields that the user has changed.
  typed(): Fields;
  /// Returns the documents that the user has chosen to add. Throws if their choices conflict or a file is unavailable.
  attachments(): Promise<Attachment[]>;
}

/// The fields that the ledger accepts empty, although an empty answer would state something: no consent, or no
/// production.
const alwaysAsked = ['review.answer consents', 'stats.production carats'];

function isRequired(kind: EventKind, field: Field, presets: Presets): boolean {
  const isFilledList = field.kind === 'message' && field.list && !field.optional && !field.default;
  return isMandatory(field) || isFilledList || presets.required?.includes(field.json) ||
      alwaysAsked.includes(`${kind.name} ${field.json}`) || (field.json === 'cause' && isDrastic(kind));
}

function contextOf(ledger: Ledger, event: string, current: () => Fields, hidden: Fields = {}): FormContext {
  const context: FormContext = {ledger, event, participants: [], current, hidden, attachments: []};
  void optional(ledger.query('participants'), []).then((rows) => context.participants = rows);
  return context;
}

/// Creates the inputs for some fields of an event, by JSON name, for use outside the event's own form.
export function fieldInputs(
    ledger: Ledger, schema: Schema, kind: EventKind, names: string[], isRequired = false): Map<string, Input> {
  const context = contextOf(ledger, kind.name, () => ({}));
  const input = (field: Field) =>
      valueInput(context, {field, scope: kind.name, name: field.name, preset: undefined, isRequired});
  const fields = formFields(ledger, schema, kind).filter(({json}) => names.includes(json));
  return new Map(fields.map((field) => [field.json, input(field)]));
}

/// Creates the input that changes one field of `event`. An emptied input yields an empty value, and never a default. A
/// null value requires an answer, which for a flag is yes or no. A file chooser adds itself to `attachments`.
export function prefilledInput(
    ledger: Ledger, schema: Schema, event: Fields, json: string, attachments: FormContext['attachments']): Input|
    undefined {
  const kind = kindOf(schema, event);
  const found = kind && formFields(ledger, schema, kind).find((one) => one.json === json);
  if (!found) return undefined;
  const {default: _, ...field} = found;
  const isRequired = event[json] === null || (field.kind !== 'flag' && !field.optional);
  const context = {ledger, event: kind.name, participants: [], current: () => ({}), hidden: event, attachments};
  const slot = {field, scope: kind.name, name: field.name, preset: event[json], isRequired};
  const input = inputFor(context, slot, ({message}) => typedFields(ledger, schema, kind, message));
  return {...input, read: (errors) => input.read(errors) ?? (field.kind === 'flag' ? false : '')};
}

/// Returns true for a field that is hidden, unless the page or a refusal shows that the ledger needs it.
function isOnRequest({name}: EventKind, {json}: Field): boolean {
  return json === 'ban_exception' || (name === 'receipt.confirm' && json === 'cause');
}

/// Returns true for a field that only a late entry needs, or the fingerprint of a file that few steps of a shipment
/// cite.
function isRare({name}: EventKind, {json, form}: Field): boolean {
  if (!/^(cert|receipt|seizure|tech)\./.test(name)) return false;
  const isDateOfStep = json === 'ship_date' || (json === 'receipt_date' && name !== 'receipt.record');
  return isDateOfStep || json === 'late_cause' || form === 'digest';
}

/// Shows the field that a refusal asks for, and returns its error.
function requestedField(error: unknown, controls: Record<string, HTMLElement|undefined>): FieldError|undefined {
  if (!(error instanceof Refusal)) return undefined;
  const isException = error.reason === 'IMPORTER_RULE' && error.field === 'ban_exception';
  const needsCause = error.reason === 'ACKNOWLEDGEMENT_MISSING' || error.field === 'cause';
  const control = isException ? controls['ban_exception'] : needsCause ? controls['cause'] : undefined;
  if (!control) return undefined;
  control.closest('.field')?.removeAttribute('hidden');
  return isException ? {control, message: translate('ban_exception_needed')} :
                       {...fieldErrorOf(error, controls), control};
}

/// Shows the field "sources" only while the form states imported goods.
function followBasis(form: HTMLElement, current: () => Fields): void {
  const sources = form.querySelector<HTMLElement>('fieldset[data-field=sources]');
  if (!sources || !form.querySelector('[name=basis]')) return;
  const {basis, imported_carats: imported, mined_carats: mined} = current();
  sources.hidden = basis !== 'reexport' && !imported && !mined;
}

/// Returns the subject of a form's saved input. Changes to a draft are offered only for the same draft.
function subjectOf({name: form}: EventKind, {values, hidden = [], about, earlierAbout, draft}: Presets): Subject {
  if (draft) return {form, about: 'draft', link: JSON.stringify(values)};
  if (about !== undefined) return {form, about, earlierAbout};
  if (hidden.includes('number')) return {form, about: String(values['number'])};
  return {form, about: hidden.flatMap((name) => name === 'body' ? [] : values[name] ?? []).join(' '), earlierAbout: ''};
}

/// Returns the event that the inputs and the hidden presets describe, and appends all errors to `errors`.
function readEvent(
    schema: Schema, kind: EventKind, presets: Presets, inputs: [Field, Input][], errors: FieldError[]): Fields {
  const event: Fields = {action: kind.name};
  for (const name of presets.hidden ?? []) {
    const value = presets.values[name];
    if (value !== undefined) event[name] = value;
  }
  for (const [{json}, input] of inputs) {
    const value = input.read(errors);
    if (value !== undefined) event[json] = value;
  }
  completeGoods(schema, inputs.map(([field]) => field), event);
  return event;
}

/// Creates the form for an event. If the user continues and every field is valid, it calls the callback `done`, and
/// shows any error that the callback throws at the field that caused it.
export function eventForm(
    ledger: Ledger, schema: Schema, kind: EventKind, presets: Presets,
    done: (form: EventForm) => Promise<void>): EventForm {
  const current = (): Fields => Object.fromEntries(inputs.map(([{json}, input]) => [json, input.read([]) ?? null]));
  const context = contextOf(ledger, kind.name, current, readEvent(schema, kind, presets, [], []));
  const partsOf = ({message = ''}: Field) => typedFields(ledger, schema, kind, message);
  // The node fills in the office of the user's key.
  const isShown = ({json}: Field) => !presets.hidden?.includes(json) && !(json === 'body' && ledger.key?.holder);
  const inputsWith =
      (values: Fields) => [...formFields(ledger, schema, kind), ...presets.moreFields ?? []].filter(isShown).map(
          (field): [Field, Input] => {
            const slot = {field, scope: kind.name, name: field.name, preset: values[field.json]};
            const input = inputFor(context, {...slot, isRequired: isRequired(kind, field, presets)}, partsOf);
            input.element.hidden = isOnRequest(kind, field) && !slot.preset && !presets.required?.includes(field.json);
            if (field.json === 'cause') presets.offers?.forEach((answer) => offerAnswer(input.element, answer));
            return [field, input];
          });
  let inputs = inputsWith(presets.values);
  const all = () => inputs.map(([field, input]): [string, Json] => [field.json, input.typed()]);
  const first = new Map(all().map(([name, value]) => [name, JSON.stringify(value)]));
  const typed = () => Object.fromEntries(all().filter(([name, value]) => JSON.stringify(value) !== first.get(name)));
  const restore = (earlier: Fields) => {
    const replaced = inputs;
    inputs = inputsWith({...presets.values, ...earlier});
    inputs.forEach(([, input], at) => replaced[at]?.[1].element.replaceWith(input.element));
    if (inputs.some(([field]) => isFolded(field) && earlier[field.json])) fold.open = true;
    followBasis(element, current);
  };
  const saved = new SavedInput(ledger, {...subjectOf(kind, presets), contents: {typed, restore}});
  const submit = async(): Promise<FieldError[]> => {
    const errors: FieldError[] = [];
    readEvent(schema, kind, presets, inputs, errors);
    presets.documents?.check?.(errors);
    if (errors.length > 0) return errors;
    const controls = Object.fromEntries(inputs.flatMap(([{json}, input]) => input.controls(json)));
    return done(form).then(
        () => [], (error: unknown) => [requestedField(error, controls) ?? fieldErrorOf(error, controls)]);
  };
  const isFolded = (field: Field) => isRare(kind, field) && !isRequired(kind, field, presets);
  const rare = inputs.filter(([field]) => isFolded(field));
  const fold = foldedFields(
      'more_fields', rare.map(([, {element}]) => element),
      rare.some(([{json, default: usual}]) => presets.values[json] && (!usual || presets.draft)));
  const content: Child = [
    presets.notice ? alertBox('attention', presets.notice) : null, presets.info ? h('p', {}, presets.info) : null,
    inputs.length === 0 && !presets.extra && !presets.documents ? h('p', {}, translate('nothing_to_fill_in')) : null,
    inputs.filter(([field]) => !isFolded(field))
        .map(([field, {element}]) => [element, isKeyProof(field) ? keyProofHelp(ledger, kind) : null]),
    rare.length > 0 ? fold : null, presets.extra, presets.documents?.element
  ];
  const element = formCard(saved, content, translate('go_on'), submit, translate('check_follows'));
  element.classList.add('event');
  followBasis(element, current);
  element.addEventListener('change', () => followBasis(element, current));
  const form: EventForm = {
    element,
    saved,
    typed,
    read: () => readEvent(schema, kind, presets, inputs, []),
    attachments: async () => distinctAttachments(
        [...context.attachments.flatMap((chosen) => chosen() ?? []), ...await presets.documents?.attachments() ?? []]),
  };
  return form;
}
