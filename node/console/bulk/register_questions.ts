// The controls with which the user answers the register parser's questions and corrects its column mapping.
import {SavedInput} from '../account/saved_input';
import {Ledger} from '../api/ledger';
import {Field, Fields} from '../proof/wire';
import {h} from '../ui/dom';
import {field as labelled, formCard, showErrors} from '../ui/fields';
import {padded} from '../ui/layout';
import {alertBox} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {capitalized, TextKey, translate, translateMessage, translateName} from '../words/words';

import {Answer, Question, TableReading, undecided} from './register_reading';

/// The fields of the register's event type, by JSON name.
export type FieldsByName = Map<string, Field>;

/// Returns the label of an answer or a column's key. A key such as "exports_carats" names a flow and a figure, and
/// "carats_710231" a figure and an HS code.
export function nameOf(choice: string): string {
  const [, amount, code] = /^(carats|usd)_(\d{6})$/.exec(choice) ?? [];
  if (amount && code) return `${nameOf(code)}: ${nameOf(amount)}`;
  const [, flow, figure] = /^(production|exports|imports)_(.*)/.exec(choice) ?? [];
  if (flow && figure) return `${nameOf(flow)}: ${nameOf(figure)}`;
  return choice ? translateMessage('choice', choice.replace('.', '_'), translateName(choice)) :
                  translate('register_unread');
}

/// An input control. read() returns undefined while it is empty.
interface Control {
  element: HTMLInputElement|HTMLSelectElement;
  hint?: string;
  below?: HTMLElement;
  read(): string|undefined;
  write(value: string): void;
}

function pickList(choices: string[], required: boolean, chosen = '', labelOf = nameOf): Control {
  const select =
      h('select', {required}, h('option', {value: ''}, '…'),
        choices.map((one, at) => h('option', {value: at, selected: one !== '' && one === chosen}, labelOf(one))));
  return {
    element: select,
    read: () => choices[select.value === '' ? -1 : Number(select.value)],
    write: (value) => select.selectedIndex = choices.indexOf(value) + 1
  };
}

let lists = 0;

/// Creates the control for a field's value, in the format of a spreadsheet cell. `participants` lists names to suggest.
function valueControl(field: Partial<Field>|undefined, participants: string[], required: boolean, value = ''): Control {
  const choices = (field?.choices ?? []).map((one) => Array.isArray(one) ? one[1] : one);
  if (choices.length > 0) return pickList(choices, required, value);
  const element = h('input', {type: field?.kind === 'date' ? 'date' : 'text', required, value, autocomplete: 'off'});
  const read = () => element.value.trim() || undefined;
  const write = (text: string) => element.value = text;
  if (field?.json?.endsWith('trader')) return {element, hint: translate('register_trader_hint'), read, write};
  if (field?.form !== 'code') return {element, read, write};
  const suggestions = h('datalist', {id: `roll-${++lists}`}, participants.map((name) => h('option', {value: name})));
  element.setAttribute('list', suggestions.id);
  return {element, below: suggestions, read, write};
}

/// The answer that leaves a company without a trader ID on the ledger.
const noTrader = 'none';
const asksForTrader = (why: string) => why === 'unknown_company' || why === 'foreign_company';

/// Creates the control for the trader ID of `company`, with a checkbox for having none.
function traderControl(company: string, required: boolean): Control {
  const id = valueControl({json: 'trader'}, [], required);
  const change = () => id.element.disabled = box.checked;
  const box: HTMLInputElement = h('input', {type: 'checkbox', name: `${noTrader} ${company}`, change});
  const write = (value: string) => {
    box.checked = value === noTrader;
    id.write(box.checked ? '' : value);
    change();
  };
  const below = h('label', {class: 'choice'}, box, translate('register_no_trader'));
  return {...id, below, read: () => box.checked ? noTrader : id.read(), write};
}

/// Offers the answer that was given for another layout. The control stays empty until the user accepts it.
function suggestion(text: string, click: () => void): HTMLElement {
  const button = h('button', {type: 'button', class: 'link', click}, translate('register_use_suggested'));
  return h(
      'div', {class: 'suggested'}, alertBox('progress', translate('register_suggested', {answer: text}), ' ', button));
}

interface Asked {
  element: HTMLElement;
  control: Control['element'];
  answers(): Answer[];
  enter(value: string): void;
}

function asked(about: Omit<Answer, 'value'>, text: string, {element, hint, below, read, write}: Control): Asked {
  element.name = `${about.part} ${about.name}`;
  const answers = () => {
    const value = read();
    return value === undefined ? [] : [{...about, value}];
  };
  const enter = (value: string) => {
    write(value);
    element.dispatchEvent(new Event('input', {bubbles: true}));
  };
  return {element: h('div', {}, labelled(text, element, {hint}), below), control: element, answers, enter};
}

function questionOf(
    {part, name, why, values, text, choices, must, suggested}: Question, fields: FieldsByName,
    participants: string[]): Asked {
  const {field = ''} = values;
  const required = must || why === 'missing_field';
  // A country may be typed by name, also where it is no field of the event, as in statistics.
  const kind = why === 'unknown_country' ? {form: 'code'} : fields.get(field);
  const labelOf = (choice: string) => translateMessage('choice', `${why}_${choice}`, nameOf(choice));
  const isCompany = asksForTrader(why);
  const control = isCompany ? traderControl(name, required) :
      choices.length > 0    ? pickList(choices, required, '', labelOf) :
                              valueControl(kind, participants, required);
  if (part === 'columns' && choices.includes('')) control.hint = translate('register_unread_hint');
  const question =
      asked({part, name, why}, translateMessage('why', why, text, {...values, name, field: nameOf(field)}), control);
  if (suggested === undefined) return question;
  const label = isCompany && suggested === noTrader ? translate('register_no_trader') :
      control.element instanceof HTMLSelectElement  ? labelOf(suggested) :
                                                      suggested;
  question.element.append(suggestion(label, () => question.enter(suggested)));
  return question;
}

/// Renders the buttons that answer several open questions at once. `shown` has the control of each question.
function shortcuts(questions: Question[], shown: Asked[]): HTMLElement {
  const button = (text: TextKey, values: (string|undefined)[]) => {
    const click = () => values.forEach((value, at) => {
      if (value !== undefined && shown[at]?.answers().length === 0) shown[at]?.enter(value);
    });
    const isUseful = values.filter((value) => value !== undefined).length > 1;
    return isUseful ? h('button', {type: 'button', click}, translate(text)) : null;
  };
  return h(
      'div', {class: 'row'}, button('register_use_all_suggested', questions.map(({suggested}) => suggested)),
      button('register_no_traders', questions.map(({why}) => asksForTrader(why) ? noTrader : undefined)));
}

/// Returns the fields that no column supplies. Omits fields that have a default, and fields that an open question may
/// still assign to a column.
function lacking({missing, questions}: TableReading, fields: FieldsByName): string[] {
  return missing.filter((name) => !fields.get(name)?.default && !questions.some(({choices}) => choices.includes(name)));
}

/// Returns the fields that caused the ledger to refuse some of `rows`, and that have neither a column nor a default
/// value.
export function refusedFields({columns, fields, map}: TableReading, rows: {field: string}[]): string[] {
  // No one value of these can be right for all rows.
  const ofEachRow = ['sources', 'allocated', 'write_off_date', 'carats'];
  const known = [...ofEachRow, ...columns.map(({field}) => field), ...Object.keys(map['default'] as Fields)];
  return fields.filter((name) => !known.includes(name) && rows.some(({field}) => field === name));
}

/// Renders the form with the parser's questions, or returns null if there are none. The form also prompts for each
/// field in the list `needed`; that value then applies to all rows. Passes the answers to the callback `done`.
export function questionForm(
    {ledger, fileName}: {ledger: Ledger, fileName: string}, questions: Question[], needed: string[],
    fields: FieldsByName, participants: string[], done: (answers: Answer[]) => Promise<void>): HTMLElement|null {
  const all = [
    ...questions.map((question) => questionOf(question, fields, participants)),
    ...needed.map(
        (name) => asked(
            {part: 'default', name}, translate('why_missing_field', {field: translateName(name)}),
            valueControl(fields.get(name), participants, true)))
  ];
  if (all.length === 0) return null;
  // A list's answer is a position, so it fits only the same question with the same choices.
  const link = JSON.stringify([fileName, ...all.map(({element}) => element.textContent)]);
  const saved = new SavedInput(ledger, {form: 'register', link});
  const submit = async () => {
    const missing = all.filter(({control, answers}) => control.required && answers().length === 0);
    if (missing.length === 0) {
      await done(all.flatMap((one) => one.answers()));
      saved.discard();
    }
    return missing.map(
        (one) => ({control: one.control, message: translate('register_answer', {number: all.indexOf(one) + 1})}));
  };
  const form = formCard(
      saved, [h('h2', {}, translate('register_asks')), all.map(({element}) => element), shortcuts(questions, all)],
      translate('go_on'), submit);
  form.classList.add('questions');
  const errorOf = ({values: {refused: answer}}: Question, at: number) =>
      answer ? [{control: all[at]?.control, message: translate('register_answer_refused', {answer})}] : [];
  showErrors(form, questions.flatMap(errorOf));
  return form;
}

/// Renders the editable column mapping, with an example per column, and the default values. The section starts expanded
/// if the flag `shown` is true.
export function columnMapping(
    register: TableReading, fields: FieldsByName, participants: string[], shown: boolean,
    done: (answers: Answer[]) => void): HTMLElement {
  const {columns, fields: known, map} = register;
  type FileColumn = TableReading['columns'][0];
  const choice = ({name, field}: FileColumn) => {
    const choose = () => done([{part: 'columns', name, value: select.value}]);
    const select: HTMLSelectElement =
        h('select', {'aria-label': name, change: choose},
          field === undecided ? h('option', {value: undecided}, '…') : null,
          ['', ...known].map((one) => h('option', {value: one, selected: one === field}, nameOf(one))));
    return select;
  };
  const headings: Column<FileColumn>[] = [
    {label: translate('register_column'), cell: ({name}) => h('b', {}, name), isUnlabelled: true},
    {label: translate('register_example'), cell: ({example}) => example},
    {label: translate('register_imported_as'), cell: choice}
  ];
  const defaultRow = ([name, value]: [string, string]) => {
    const {element, answers} = asked(
        {part: 'default', name}, capitalized(nameOf(name)), valueControl(fields.get(name), participants, false, value));
    element.addEventListener('change', () => done([answers()[0] ?? {part: 'default', name, value: ''}]));
    return element;
  };
  const defaults = {
    ...Object.fromEntries(lacking(register, fields).map((name) => [name, ''])),
    ...map['default'] as Record<string, string>
  };
  const defaultRows = Object.entries(defaults).map(defaultRow);
  return h(
      'details', {class: 'card column-mapping', open: shown}, h('summary', {class: 'pad'}, translate('register_read')),
      dataTable(headings, columns),
      defaultRows.length > 0 ?
          padded(h('h2', {}, translate('register_defaults')), h('div', {class: 'facts'}, defaultRows)) :
          null);
}
