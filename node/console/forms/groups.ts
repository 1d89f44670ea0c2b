// The inputs of a generated form for nested messages: a group of fields, or a list with one group in each line.
import {Field, Fields, hundredths, Json} from '../proof/wire';
import {fieldHint, fieldLabel} from '../records/labels';
import {Child, h, replace} from '../ui/dom';
import {FieldError} from '../ui/fields';
import {icon} from '../ui/icons';
import {amount, translate} from '../words/words';

import {FormContext, Input, Slot} from './input_types';
import {isMandatory, valueInput} from './inputs';

/// Returns the fields of a nested message that the user can fill in.
export type PartsOf = (field: Field) => Field[];

function fieldset({field, scope, name, isRequired}: Slot, ...content: Child[]): HTMLElement {
  const [label, hint] = [fieldLabel(scope, field.json), fieldHint(scope, field.json)];
  return h(
      'fieldset', {class: 'field group', 'data-field': name},
      h('legend', {}, isRequired || field.default ? label : translate('optional_label', {label})),
      hint ? h('small', {}, hint) : null, h('p', {class: 'error'}), content);
}

/// Creates the inputs for the fields of one nested message. Its value is undefined while all of them are empty.
function partsInput(context: FormContext, {field, name, preset}: Slot, partsOf: PartsOf): Input {
  const inputs = partsOf(field).map((part): [string, Input] => {
    const given = (preset as Fields | undefined)?.[part.json];
    const slot =
        {field: part, scope: field.json, name: `${name}.${part.name}`, preset: given, isRequired: isMandatory(part)};
    return [part.json, inputFor(context, slot, partsOf)];
  });
  const read = (errors: FieldError[]) => {
    const entries =
        inputs.map(([json, input]) => [json, input.read(errors)]).filter(([, value]) => value !== undefined);
    return entries.length === 0 ? undefined : Object.fromEntries(entries) as Fields;
  };
  return {
    element: h('div', {class: 'parts'}, inputs.map(([, {element}]) => element)),
    read,
    typed: () => Object.fromEntries(inputs.map(([json, input]) => [json, input.typed()])),
    controls: (path) => inputs.flatMap(([json, input]) => input.controls(`${path}.${json}`))
  };
}

function groupInput(context: FormContext, slot: Slot, partsOf: PartsOf): Input {
  const parts = partsInput(context, slot, partsOf);
  const element = fieldset(slot, parts.element);
  return {
    element,
    read: (errors) => parts.read(errors) ?? (slot.isRequired ? {} : undefined),
    typed: parts.typed,
    controls: (path) => [[path, element], ...parts.controls(path)]
  };
}

const isBlank = (line: Input) => Object.values(line.typed() as Fields).every((value) => !value);

/// Returns the total weight and value of a list's entries, or an empty string if they have no weight.
function totalText(parts: Field[], entries: Fields[]): string {
  const has = (name: string) => parts.some(({json}) => json === name);
  if (!has('carats') || entries.length === 0) return '';
  const sum = (name: string) =>
      amount(Number(entries.reduce((all, one) => all + hundredths(String(one[name] ?? '0')), 0n)));
  return translate(has('usd') ? 'sum' : 'sum_carats', {carats: sum('carats'), usd: sum('usd')});
}

function listInput(context: FormContext, slot: Slot, partsOf: PartsOf): Input {
  const lines: Input[] = [];
  const body = h('div');
  const total = h('small', {'aria-live': 'polite'});
  let linesMade = 0;
  const add = (preset: Json|undefined): HTMLElement => {
    const line = partsInput(context, {...slot, name: `${slot.name}[${linesMade++}]`, preset}, partsOf);
    const remove = () => {
      lines.splice(lines.indexOf(line), 1);
      row.remove();
      addButton.focus();
      element.dispatchEvent(new Event('input', {bubbles: true}));
    };
    const row: HTMLElement =
        h('div', {class: 'entry'}, line.element,
          h('button', {type: 'button', class: 'link', click: remove}, translate('remove')));
    lines.push(line);
    body.append(row);
    return row;
  };
  const addLine = () => add(undefined).querySelector<HTMLElement>('input,select')?.focus();
  const addButton = h('button', {type: 'button', click: addLine}, icon('plus'), translate('add'));
  const element = fieldset(slot, body, h('div', {class: 'row'}, addButton, total));
  const filled = () => lines.filter((line) => !isBlank(line));
  const read = (errors: FieldError[]) => {
    if (slot.isRequired && filled().length === 0) {
      const before = errors.length;
      lines[0]?.read(errors);
      const message = translate('line_missing', {field: fieldLabel(slot.scope, slot.field.json)});
      if (errors.length === before) errors.push({control: element, message});
    }
    return filled().map((line) => (line.read(errors) ?? {}) as Fields);
  };
  element.addEventListener('input', () => replace(total, totalText(partsOf(slot.field), read([]))));
  const entries = Array.isArray(slot.preset) ? slot.preset : [];
  for (const entry of entries) add(entry);
  if (entries.length === 0 && !slot.field.optional) add(undefined);
  return {
    element,
    read,
    typed: () => lines.map((line) => line.typed()),
    controls: (path) => [[path, element], ...filled().flatMap((line, at) => line.controls(`${path}[${at}]`))]
  };
}

/// Creates the input for any field.
export function inputFor(context: FormContext, slot: Slot, partsOf: PartsOf): Input {
  if (slot.field.kind !== 'message') return valueInput(context, slot);
  return slot.field.list ? listInput(context, slot, partsOf) : groupInput(context, slot, partsOf);
}
