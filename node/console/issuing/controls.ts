// The controls from which the sections of the certificate form are built, and the collection of their errors.
import {plainAmount} from '../formats/values';
import {Fields, hundredths, Json} from '../proof/wire';
import {Child, h} from '../ui/dom';
import {Answers} from '../ui/fields';
import {TextKey, translate} from '../words/words';

/// One part of the certificate form. Both functions use the JSON names of `cert.issue`.
export interface Section {
  element: HTMLElement;
  /// Returns the parsed fields, and reports each invalid answer to `answers`.
  read(answers: Answers): Record<string, Json|undefined>|Promise<Record<string, Json|undefined>>;
  /// Returns the unparsed input, which can later be the form's initial values.
  typed(): Fields;
  /// Gets the whole form's unparsed input at the start, and after each change.
  update?(typed: Fields): void;
}

/// Returns a stored value as text. Applications, drafts and saved input can hold any JSON.
export function textOf(value: Json|undefined): string {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}

/// Returns the objects in a stored list.
export function entriesOf(value: Json|undefined): Fields[] {
  return Array.isArray(value) ? value.filter((entry): entry is Fields => typeof entry === 'object' && !!entry) : [];
}

/// Returns the texts in a stored list.
export function textsOf(value: Json|undefined): string[] {
  return Array.isArray(value) ? value.map(textOf).filter(Boolean) : [];
}

/// Returns a typed amount in hundredths, or undefined if it is empty or invalid.
export function amountIn(value: Json|undefined): bigint|undefined {
  try {
    return hundredths(plainAmount(textOf(value)));
  } catch {
    return undefined;
  }
}

/// Adds up typed amounts, in hundredths. An invalid amount counts as 0.
export function sumOf(values: (Json|undefined)[]): bigint {
  return values.reduce<bigint>((sum, value) => sum + (amountIn(value) ?? 0n), 0n);
}

/// Parses a weight in carats. Throws unless it is greater than 0.
export function parseWeight(text: string): string {
  const weight = plainAmount(text, 'weight_centicarats');
  if (hundredths(weight) === 0n) throw new Error(translate('weight_is_zero'));
  return weight;
}

export function textInput(
    name: string, value: Json|undefined, attributes: Record<string, string|number> = {}): HTMLInputElement {
  return h(
      'input', {type: 'text', name, value: textOf(value), autocomplete: 'off', spellcheck: 'false', ...attributes});
}

export function sectionOf(title: TextKey, ...content: Child[]): HTMLElement {
  return h('section', {class: 'stack'}, h('h2', {}, translate(title)), content);
}

/// Tells the form that a script has changed its input, so that it updates its totals and saves the input.
export function announceInput(element: HTMLElement): void {
  element.dispatchEvent(new Event('input', {bubbles: true}));
}

/// One entry of a repeated field. `controls` are keyed by the field's name in the schema.
export interface Line {
  element: HTMLElement;
  controls: Record<string, HTMLInputElement|HTMLSelectElement>;
}

/// The lines of a repeated field. Controls are named as the node names them in a refusal: "hs_lines[0].code".
export class Lines<One extends Line> {
  readonly element = h('div');
  all: One[] = [];

  constructor(private readonly name: string) {}

  add(line: One): One {
    const remove = () => {
      this.keep((other) => other !== line);
      announceInput(this.element);
    };
    line.element.append(h('button', {type: 'button', class: 'link remove', click: remove}, translate('remove')));
    this.all.push(line);
    this.element.append(line.element);
    this.renumber();
    return line;
  }

  /// Removes the lines in which nothing is entered, but leaves at least `linesMin` lines.
  dropEmpty(linesMin: number): void {
    const isFilled = ({controls}: One) => Object.values(controls).some(({value}) => value.trim() !== '');
    const hasFilled = this.all.some(isFilled);
    this.keep((line, at) => hasFilled ? isFilled(line) : at < linesMin);
  }

  private keep(isKept: (line: One, at: number) => boolean): void {
    const kept = this.all.filter(isKept);
    for (const line of this.all)
      if (!kept.includes(line)) line.element.remove();
    this.all = kept;
    this.renumber();
  }

  private renumber(): void {
    this.all.forEach(({controls}, at) => {
      for (const [part, control] of Object.entries(controls)) control.name = `${this.name}[${at}].${part}`;
    });
  }
}
