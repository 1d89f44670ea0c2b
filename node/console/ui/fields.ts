// Form fields and their errors. A form lists all of its errors in one summary, and repeats each beside its field.
import {isBroadAdvice, TextKey, translate, translateCount} from '../words/words';

import {Child, h, replace} from './dom';
import {icon} from './icons';
import {alertBox} from './status';

type Control = HTMLInputElement|HTMLSelectElement|HTMLTextAreaElement;

/// An error in a form. Without a control, it concerns the whole form.
export interface FieldError {
  control?: HTMLElement|undefined;
  message: string;
  detail?: string;        ///< the node's own words, which only the summary shows
  remedy?: Child;         ///< a link in the summary
  spansFields?: boolean;  ///< true if a change to another field can fix it
}

let idsGiven = 0;
const newId = () => `field-${++idsGiven}`;

function describe(control: HTMLElement, hint: Child): HTMLElement[] {
  const texts = [...hint ? [h('small', {id: newId()}, hint)] : [], h('p', {id: newId(), class: 'error'})];
  control.setAttribute('aria-describedby', texts.map(({id}) => id).join(' '));
  return texts;
}

/// Renders a control below its label. A hint must add to the label. `unit` follows the control.
export function field(
    label: string, control: Control,
    {hint, unit, isOptional}: {hint?: Child, unit?: Child, isOptional?: boolean} = {}): HTMLElement {
  control.id ||= newId();
  return h(
      'div', {class: 'field'},
      h('label',
        {for: control.id
        },
        isOptional ? translate('optional_label', {label}) : label),
      describe(control, hint), h('div', {class: 'row'}, control, unit ? h('span', {}, unit) : null));
}

/// Renders radio buttons for `choices`, which are pairs of a value and a label. None is selected unless it is `value`.
export function choiceField(
    legend: string, name: string, choices: [string, Child][], {hint, value}: {hint?: Child, value?: string} = {}):
    {element: HTMLFieldSetElement, value: () => string | undefined} {
  const radios = choices.map(([one]) => h('input', {type: 'radio', name, value: one, checked: one === value}));
  const element = h('fieldset', {class: 'field'}, h('legend', {}, legend));
  element.append(
      ...describe(element, hint),
      h('div', {class: 'row'}, radios.map((radio, at) => h('label', {class: 'choice'}, radio, choices[at]?.[1]))));
  return {element, value: () => radios.find(({checked}) => checked)?.value};
}

/// Returns a hidden file input, and the label that opens it.
export function fileChooser(
    attributes: {id: string, name?: string, accept?: string}, text: Child, receive: (file: File) => void,
    style = 'btn'): [HTMLInputElement, HTMLElement] {
  const change = () => {
    const file = input.files?.[0];
    input.value = '';  // so that choosing the same file again fires another change event
    if (file) receive(file);
  };
  const input: HTMLInputElement = h('input', {...attributes, type: 'file', change});
  return [input, h('label', {'for': input.id, class: style}, text)];
}

/// Scrolls to a control or a group of controls, and focuses it.
export function focusOn(control: HTMLElement): void {
  (control.closest('.field') ?? control).scrollIntoView({block: 'center'});
  (control.querySelector<HTMLElement>('input,select,textarea,button') ?? control).focus({preventScroll: true});
}

/// Renders the node's own English words below `advice`. They are folded away if the advice is enough.
export function errorDetail(advice: string|undefined, detail: string|undefined): HTMLElement|null {
  if (!detail) return null;
  return h(
      'details', {class: 'error-detail', open: isBroadAdvice(advice ?? '')},
      h('summary', {}, translate('record_details')), h('bdi', {}, detail));
}

/// Renders fields that few users need behind a summary. They are shown at once if `isOpen`, and when one has an error.
export function foldedFields(summary: TextKey, content: Child, isOpen = false): HTMLDetailsElement {
  return h(
      'details', {class: 'folded', open: isOpen}, h('summary', {}, translate(summary)),
      h('div', {class: 'stack'}, content));
}

/// Adds a button below a text field, which enters a usual answer.
export function offerAnswer(element: HTMLElement, answer: string): void {
  const click = () => {
    const input = element.querySelector('input') as HTMLInputElement;
    input.value = answer;
    input.dispatchEvent(new Event('input', {bubbles: true}));
  };
  element.append(h('button', {type: 'button', class: 'offer', click}, answer));
}

function errorSummary(errors: FieldError[]): HTMLElement {
  const item = ({control, message, detail, remedy}: FieldError) =>
      h('li', {},
        control ? h('button', {type: 'button', class: 'link', click: () => focusOn(control)}, message) : message,
        errorDetail(message, detail), remedy);
  const title =
      errors.every(({control}) => control) ? translateCount('errors_title', errors.length) : translate('errors_other');
  return h(
      'div', {class: 'error-summary', role: 'alert', tabindex: -1},
      alertBox('blocked', h('h2', {}, title), h('ul', {}, errors.map(item))));
}

/// Replaces the errors of `form`, and moves the focus to their summary. Returns true if there are any errors.
/// An error is withdrawn when its input changes.
export function showErrors(form: HTMLElement, errors: FieldError[]): boolean {
  form.querySelector('.error-summary')?.remove();
  for (const text of form.querySelectorAll('.field > .error')) replace(text);
  for (const control of form.querySelectorAll('[aria-invalid]')) control.removeAttribute('aria-invalid');
  if (errors.length === 0) return false;
  let [listed, summary] = [errors, errorSummary(errors)];
  for (const error of errors) {
    const {control, message, detail, remedy, spansFields} = error;
    control?.closest('details')?.setAttribute('open', '');
    const text = control?.closest('.field')?.querySelector(':scope > .error');
    if (text) replace(text, icon('stop'), ' ', message);
    if (control?.matches('input,select,textarea')) control.setAttribute('aria-invalid', 'true');
    const withdraw = () => {
      if (!form.contains(summary)) return;  // a later check has replaced these errors
      control?.removeAttribute('aria-invalid');
      if (text) replace(text);
      // The user may need the node's explanation or the link while typing.
      if (detail || remedy) return;
      listed = listed.filter((other) => other !== error);
      const outdated = summary;
      summary = errorSummary(listed);
      summary.removeAttribute('role');  // a screen reader must not interrupt the typing
      outdated.replaceWith(...listed.length > 0 ? [summary] : []);
    };
    (spansFields ? form : control)?.addEventListener('input', withdraw, {once: true});
  }
  form.prepend(summary);
  summary.focus();
  return true;
}

/// Returns the message of anything that was thrown.
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/// Parses a form's answers, and collects all errors instead of stopping at the first.
export class Answers {
  readonly errors: FieldError[] = [];

  reject(control: HTMLElement, message: string): undefined {
    this.errors.push({control, message});
    return undefined;
  }

  /// Returns undefined if the control is empty, or if `parse` throws.
  optional<T>(control: Control, parse: (text: string) => T): T|undefined {
    const text = control.value.trim();
    try {
      return text === '' ? undefined : parse(text);
    } catch (error) {
      return this.reject(control, messageOf(error));
    }
  }

  /// Like optional(), and reports the error `missing` if the control is empty.
  required<T>(control: Control, missing: TextKey, parse: (text: string) => T): T|undefined {
    return control.value.trim() === '' ? this.reject(control, translate(missing)) : this.optional(control, parse);
  }
}

/// Saves the input of a form. See account/saved_input.ts.
export interface InputKeeper {
  attach(form: HTMLElement): void;
}

/// For a form that asks for a secret, a file or a number to look up, or that has no fields.
export const unsaved: InputKeeper = {
  attach: () => undefined
};

/// Renders a form in a card, with one primary button. `submit` returns the errors to show, if any; an exception is
/// shown too. The button is disabled while `submit` runs. `footnote` appears below the button.
export function formCard(
    saved: InputKeeper, content: Child, buttonText: string, submit: () => Promise<FieldError[]|void>,
    footnote?: Child): HTMLFormElement {
  const button = h('button', {type: 'submit', class: 'primary big'}, buttonText);
  const run = async (event: Event) => {
    event.preventDefault();
    if (button.disabled) return;
    button.disabled = true;
    showErrors(form, []);
    const errors = await submit().catch((error: unknown) => [{message: messageOf(error)}]);
    button.disabled = false;
    showErrors(form, errors ?? []);
  };
  const form: HTMLFormElement =
      h('form', {class: 'card pad stack', novalidate: true, submit: (event) => void run(event)}, content,
        h('div', {}, button), footnote ? h('small', {}, footnote) : null);
  saved.attach(form);
  return form;
}
