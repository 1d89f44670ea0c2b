// The labelled control for a single value of a generated form, and the parsing of what the user typed into it.
import {Since} from 'generated/rules';

import {isConfidential} from '../api/confidentiality';
import {isUnconnected} from '../api/unconnected';
import {countryField, countryName, countryOf} from '../formats/countries';
import {newNumber, plainAmount, plainCode, plainCount, typedList} from '../formats/values';
import {isUnset} from '../proof/prices';
import {Field, Json} from '../proof/wire';
import {choiceLabel, fieldHint, fieldLabel} from '../records/labels';
import {Child, h, replace} from '../ui/dom';
import {choiceField, field as labelled, FieldError, messageOf} from '../ui/fields';
import {moment, optionalText, participantName, translate} from '../words/words';

import {isFileDigest, withFileChooser} from './file_input';
import {FormContext, Input, Slot} from './input_types';
import {partnerChoices, recentTraders, sourceChoices, stockStatements, suggest, Suggestion} from './suggestions';

/// A choice among more values than this is a drop-down list.
const radiosMax = 4;
/// The HS codes of rough diamonds. A certificate has at most one line for each.
export const hsCodes = ['710210', '710221', '710231'];

/// The values that the schema lists for a field but that the event does not allow, by "EVENT FIELD".
const forbiddenChoices: Partial<Record<string, string[]>> = {
  'key.register kind': ['root', 'node', 'observer', 'clock', 'sanctions', 'sealed'],
  'motion.close result': ['open'],
  'review.call kind': ['visit'],
  'indication.weigh state': ['raised'],
};

/// The rules version from which key.register accepts each later kind of key.
const laterKeyKinds: Partial<Record<string, number>> = {
  delegate: Since.delegateKeys,
  administrator: Since.administrators
};

/// Returns true if the ledger would refuse the event without this field.
export function isMandatory(field: Field): boolean {
  return !field.optional && !field.default && Boolean(field.form || field.asked || field.choices?.length);
}

function choicesOf({ledger, event}: FormContext, field: Field): string[] {
  if (field.list) return [];
  if (field.form === 'hs_code') return hsCodes;
  const all = (field.choices ?? []).map((choice) => Array.isArray(choice) ? choice[1] : choice);
  const isInForce = (value: string) => event !== 'key.register' || ledger.supports({since: laterKeyKinds[value] ?? 0});
  return all.filter((value) => isInForce(value) && !forbiddenChoices[`${event} ${field.json}`]?.includes(value));
}

/// A number prefix has the format of a country's code, but is not one: the prefix EU must not become the code EC.
const isCountry = ({form, name}: Field) => form === 'code' && name !== 'prefix';

const namesOf = ({participants}: FormContext) =>
    new Map(participants.map(({code, name}) => [String(code), String(name)]));

/// Parses typed text into the field's value. Throws an error that explains the expected format.
function valueOf(context: FormContext, field: Field, typed: string): Json {
  if (field.kind === 'hundredths') return plainAmount(typed, field.name);
  if (field.kind === 'count') return plainCount(typed);
  if (field.kind === 'time') return new Date(typed).toISOString();
  if (context.event === 'cert.record' && field.name === 'origins' && !countryOf(typed, namesOf(context)))
    throw new Error(translate('recording_origin_unknown', {text: typed}));
  if (isCountry(field)) return countryField(field.name, typed, namesOf(context)).code;
  if ((field.form === 'digest' || field.form === 'public_key') && !/^[\da-f]{64}$/i.test(typed))
    throw new Error(translate('hexadecimal_wanted'));
  if (['cert.record', 'cert.replace'].includes(context.event ?? '') && field.name === 'number') return newNumber(typed);
  return field.kind === 'text' ? plainCode(field.form, typed) : typed;
}

/// Parses the text box of a repeated field. Free text, which has `bytes_max`, may contain commas, so it is split only
/// at semicolons.
function valuesOf(context: FormContext, field: Field, typed: string): Json[] {
  const texts = field.bytes_max ? typed.split(';').map((one) => one.trim()).filter(Boolean) : typedList(typed);
  return texts.map((one) => valueOf(context, field, one));
}

/// Converts a UTC timestamp to the value of a datetime-local input: local time, to the minute.
function localTime(time: string): string {
  const ms = Date.parse(`${time.slice(0, 16)}Z`);
  return Number.isNaN(ms) ? '' : new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}

/// Returns the name of a typed country. For a member state of the European Community, or an importer that is not
/// connected, returns a notice of what follows from that.
function countryNotice(context: FormContext, field: Field, typed: string): string {
  const names = namesOf(context);
  try {
    const {code, signsFor} = countryField(field.name, typed, names);
    const who = participantName(code, names.get(code) ?? countryName(code));
    if (field.name === 'importer' && isUnconnected(context.participants.find((row) => row['code'] === code)))
      return translate('importer_unconnected', {who, field: translate('field_importer_trader')});
    if (signsFor) return translate('country_signs', {who, country: participantName(signsFor, countryName(signsFor))});
    return who === typed ? '' : who;
  } catch {
    return '';  // the error is shown when the form is submitted
  }
}

async function suggestionsFor({ledger, event, current}: FormContext, field: Field): Promise<Suggestion[]> {
  if (isCountry(field) || field.form === 'party') return partnerChoices(ledger, event, field);
  if (field.form === 'source_number') return sourceChoices(ledger);
  if (event === 'cert.note' && field.name === 'text') return stockStatements(ledger);
  if (field.name === 'exporter_trader') return recentTraders(ledger, 'exporter');
  if (field.name !== 'importer_trader') return [];
  // An event without the field `importer` is signed by the importer.
  const {importer} = current();
  return importer === null ? [] : recentTraders(ledger, 'importer', importer ? String(importer) : undefined);
}

function presetText({ledger}: FormContext, {field, preset}: Slot): string {
  const isUnknown = field.price && isConfidential(ledger) && isUnset(preset);
  if (preset === undefined || preset === null || isUnknown) return '';
  if (Array.isArray(preset)) return preset.join('; ');
  return field.kind === 'time' && preset ? localTime(String(preset)) : String(preset);
}

/// Returns true if the form starts with the whole record. An empty control then means "none", and not the default.
const restatesRecord = (scope: string) => scope === 'ban.amend';

/// Returns a field's hint, and whether to mark it as optional. The mark is omitted for the figures in a group or line,
/// and for a field that already shows its default.
function decorations({field, scope, isRequired}: Slot, text: string): {hint: string, isOptional: boolean} {
  const hints = [
    fieldHint(scope, field.json), field.list ? translate('separate_with_semicolons') : undefined,
    field.default && !isRequired && !text && !restatesRecord(scope) ?
        optionalText(`default_${field.json}`) ?? translate('default_value') :
        ''
  ];
  const isNestedFigure = !scope.includes('.') && !field.optional;
  return {
    hint: hints.filter(Boolean).join(' '),
    isOptional: !isRequired && !isNestedFigure && !(field.default && text)
  };
}

/// Builds an Input from a control. `parse` returns undefined for an empty control, and throws for malformed input.
function inputOf(
    slot: Slot, element: HTMLElement, control: HTMLElement, parse: () => Json | undefined, typed: () => Json): Input {
  const label = fieldLabel(slot.scope, slot.field.json);
  const read = (errors: FieldError[]) => {
    try {
      const value = parse();
      const isEmpty = value === undefined || (Array.isArray(value) && value.length === 0);
      if (isEmpty && slot.isRequired)
        errors.push(
            {control, message: translate(control.matches('input') ? 'left_empty' : 'choice_missing', {field: label})});
      return value;
    } catch (error) {
      errors.push({control, message: translate('error_in_field', {field: label, problem: messageOf(error)})});
      return undefined;
    }
  };
  return {element, read, typed, controls: (path) => [[path, control]]};
}

function choiceInput(context: FormContext, slot: Slot, values: string[]): Input {
  const text = presetText(context, slot);
  const label = fieldLabel(slot.scope, slot.field.json);
  // Radio buttons cannot be cleared, and are too large for the lines of a list.
  if (values.length <= radiosMax && slot.isRequired && slot.scope === context.event) {
    const choices = values.map((value): [string, string] => [value, choiceLabel(value)]);
    const {element, value} = choiceField(label, slot.name, choices, {...decorations(slot, text), value: text});
    element.classList.add('options');
    return inputOf(slot, element, element, value, () => value() ?? '');
  }
  const select =
      h('select', {name: slot.name}, h('option', {value: ''}),
        values.map((value) => h('option', {value, selected: value === text}, choiceLabel(value))));
  const element = labelled(label, select, decorations(slot, text));
  return inputOf(slot, element, select, () => select.value || undefined, () => select.value);
}

function yesOrNoInput(slot: Slot): Input {
  const {field, scope, name, preset} = slot;
  const choices: [string, string][] = [['yes', choiceLabel('yes')], ['no', choiceLabel('no')]];
  const given = typeof preset === 'boolean' ? {value: preset ? 'yes' : 'no'} : {};
  const {element, value} =
      choiceField(fieldLabel(scope, field.json), name, choices, {hint: fieldHint(scope, field.json), ...given});
  const parse = () => value() === undefined ? undefined : value() === 'yes';
  return inputOf(slot, element, element, parse, () => parse() ?? null);
}

function checkboxInput(slot: Slot): Input {
  const box = h('input', {type: 'checkbox', name: slot.name, checked: slot.preset === true});
  const element =
      h('div', {class: 'field'}, h('p', {class: 'error'}),
        h('label', {class: 'choice'}, box, fieldLabel(slot.scope, slot.field.json)));
  return inputOf(
      slot, element, box, () => restatesRecord(slot.scope) ? box.checked : box.checked || undefined, () => box.checked);
}

/// Renders the unit of an amount, and makes screen readers announce it with the input.
function addUnit(input: HTMLInputElement, {json}: Field): void {
  const unit = h('span', {id: `${input.id}-unit`}, translate(json === 'usd' ? 'usd' : 'carats'));
  input.after(unit);
  input.setAttribute('aria-describedby', `${unit.id} ${input.getAttribute('aria-describedby')}`);
}

/// Renders a line that repeats the input as the form understands it: a country's name, or a time in UTC.
function echo(context: FormContext, field: Field, input: HTMLInputElement): Child {
  if (field.kind !== 'time' && (!isCountry(field) || field.list)) return null;
  const line = h('small', {class: 'echo', 'aria-live': 'polite'});
  const text = () => field.kind === 'time' ? `= ${moment(new Date(input.value).toISOString())}` :
                                             countryNotice(context, field, input.value.trim());
  const update = () => replace(line, input.value.trim() === '' ? '' : text());
  // On "change", the line would appear during a click on the next control, and move that control away.
  input.addEventListener('input', update);
  if (field.kind === 'time') update();
  return line;
}

function textInput(context: FormContext, slot: Slot): Input {
  const {field, scope, name, isRequired} = slot;
  const text = presetText(context, slot);
  const inputmode = ({hundredths: 'decimal', count: 'numeric'} as Record<string, string>)[field.kind];
  const type = field.kind === 'date' ? 'date' : field.kind === 'time' ? 'datetime-local' : 'text';
  const input = h('input', {
    name,
    type,
    value: text,
    required: isRequired,
    autocomplete: 'off',
    spellcheck: field.bytes_max ? undefined : 'false',
    inputmode,
    size: inputmode && 12
  });
  const hint = isFileDigest(context.event, field) ? {hint: translate('attach_hint')} : {};
  const element = labelled(fieldLabel(scope, field.json), input, {...decorations(slot, text), ...hint});
  if (field.kind === 'hundredths') addUnit(input, field);
  input.after(suggest(input, () => suggestionsFor(context, field)));
  element.append(h('div', {}, echo(context, field, input)));
  const parse = () => {
    if (input.validity.badInput) throw new Error(translate('date_incomplete'));
    const typed = input.value.trim();
    // An empty list would keep the node from filling in the default.
    if (field.list)
      return typed === '' && text === '' && field.default && !restatesRecord(scope) ? undefined :
                                                                                      valuesOf(context, field, typed);
    return typed === '' ? undefined : valueOf(context, field, typed);
  };
  const typed = () => field.kind === 'time' && input.value ? new Date(input.value).toISOString() : input.value;
  return inputOf(slot, element, input, parse, () => field.list ? [typed()] : typed());
}

/// Creates the input for a field that is not a nested message. A required flag is a yes-or-no question.
export function valueInput(context: FormContext, slot: Slot): Input {
  const choices = choicesOf(context, slot.field);
  if (choices.length > 0) return choiceInput(context, slot, choices);
  if (slot.field.kind === 'flag') return slot.isRequired ? yesOrNoInput(slot) : checkboxInput(slot);
  const text = textInput(context, slot);
  return isFileDigest(context.event, slot.field) ? withFileChooser(context, slot, text) : text;
}
