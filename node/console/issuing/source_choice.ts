// The choice between naming the sources of a re-export or a write-off, and letting the node allocate them.
import {amountOf} from '../proof/decode';
import {Fields} from '../proof/wire';
import {Child, h} from '../ui/dom';
import {Answers, choiceField} from '../ui/fields';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

import {entriesOf, textOf} from './controls';
import {DeclaredOrigins, declaredOrigins, declaredValues} from './declared_origins';
import {FormContext} from './form_context';
import {SourcePreview, sourcePreview} from './source_preview';
import {Sources} from './sources';
import {StockUse} from './stock';

/// Returns the form's initial values for an event's sources. Allocated sources are dropped, because in the lines for
/// named ones they would pass as tracked.
export function sourceValues(context: FormContext, event: Fields): Fields {
  return event['allocated'] === true ? {source_method: 'allocated', sources: [], ...declaredValues(context, event)} :
                                       {};
}

/// Renders the choice, whose values are "named" and "allocated". Nothing is selected unless `values` decide it.
export function sourceMethodField(values: Fields): ReturnType<typeof choiceField> {
  const choice = (method: 'named'|'allocated'): [string, Child] => {
    const hint = h('span', {class: 'soft'}, translate(`sources_${method}_hint`));
    return [method, h('span', {}, h('b', {}, translate(`sources_${method}`)), hint)];
  };
  const value = textOf(values['source_method']) || (entriesOf(values['sources']).length > 0 ? 'named' : '');
  const method = choiceField(
      translate('sources_question'), 'source_method', [choice('named'), choice('allocated')],
      {hint: translate('sources_question_hint'), value});
  method.element.classList.add('options', 'offers');
  return method;
}

/// Selects "allocated" if nothing is selected. An office seldom knows the lots behind mixed production.
export function preferAllocation(method: ReturnType<typeof choiceField>): void {
  const choice = method.element.querySelector<HTMLInputElement>('[value=allocated]');
  if (choice && !method.value()) choice.checked = true;
}

/// Before rules version 5, it has only the lines for named sources.
export class SourceChoice {
  readonly element: HTMLElement;
  private readonly method: ReturnType<typeof choiceField>|undefined;
  private readonly named: Sources;
  private readonly declared: DeclaredOrigins;
  private readonly allocated: HTMLElement;
  private readonly preview: SourcePreview;
  private trader: string|undefined;

  /// `weight` returns the weight typed so far, in hundredths of a carat.
  constructor(
      private readonly context: FormContext, values: Fields, private readonly weight: () => bigint, use: StockUse) {
    this.method = context.fields.has('allocated') ? sourceMethodField(values) : undefined;
    this.named = new Sources(context, values, weight, use);
    this.declared = declaredOrigins(context, values, () => this.trader);
    this.preview =
        sourcePreview(context, 'allocation-preview', h('p', {class: 'soft'}, translate('allocation_needs_input')));
    // An allocation can include the lots of other traders, so only an officer sees it.
    const result = context.isTrader ? alertBox('progress', translate('allocation_by_office')) : this.preview.element;
    this.allocated = h('div', {class: 'stack reveal'}, this.declared.element, result);
    this.element = h('div', {class: 'stack'}, this.method?.element, this.named.element, this.method && this.allocated);
  }

  /// Chooses allocation, unless the user has already chosen.
  preferAllocation(): void {
    if (this.method) preferAllocation(this.method);
  }

  /// Returns the sources that the user names, and none if they are allocated.
  numbers(): string[] {
    return this.chosen() === 'named' ? this.named.numbers() : [];
  }

  typed(): Fields {
    const choice = this.method && {source_method: this.method.value() ?? '', ...this.declared.typed()};
    return {sources: this.named.typed(), ...choice};
  }

  /// Call it when the section appears, and after any input in the form. `outline` has the event's other fields that
  /// the allocation depends on, where an empty text means none. It must have no price.
  update(outline: Fields): void {
    this.trader = textOf(outline['trader'] ?? outline['exporter_trader']);
    this.named.element.hidden = this.chosen() !== 'named';
    this.allocated.hidden = this.chosen() !== 'allocated';
    if (!this.named.element.hidden) this.named.update();
    if (!this.allocated.hidden && !this.context.isTrader) this.updatePreview(outline);
  }

  /// Throws Refusal if the lots cannot be loaded.
  async read(answers: Answers): Promise<Fields> {
    if (this.chosen() === 'allocated') return {allocated: true, ...this.declared.read(answers)};
    if (!this.method || this.chosen()) return {sources: await this.named.read(answers)};
    answers.reject(this.method.element, translate('sources_method_missing'));
    return {};
  }

  private chosen(): string|undefined {
    return this.method ? this.method.value() : 'named';
  }

  private updatePreview(outline: Fields): void {
    const origins = this.declared.read(new Answers());
    const event = {carats: amountOf(this.weight()), ...outline, ...origins, allocated: true};
    this.preview.update(origins && this.weight() > 0n ? event : null);
  }
}
