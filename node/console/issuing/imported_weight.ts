// The field for the imported part of a producer's goods. The node derives the mined part from it.
import {plainAmount} from '../formats/values';
import {Fields, hundredths} from '../proof/wire';
import {h, replace} from '../ui/dom';
import {Answers, field} from '../ui/fields';
import {carats, translate} from '../words/words';

import {amountIn, parseWeight, textInput} from './controls';

export class ImportedWeight {
  readonly element: HTMLElement;
  private readonly input: HTMLInputElement;
  private readonly rest = h('small', {id: 'mined-part', class: 'below', 'aria-live': 'polite'});

  /// `goodsWeight` returns the weight typed so far, in hundredths of a carat. If the field `isOptional`, an empty one
  /// means that nothing was imported.
  constructor(values: Fields, private readonly goodsWeight: () => bigint, private readonly isOptional = false) {
    this.input = textInput('imported_centicarats', values['imported_carats'], {inputmode: 'decimal'});
    const hint = translate(isOptional ? 'correct_imported_hint' : 'imported_weight_hint');
    this.element = field(translate('field_imported_carats'), this.input, {hint, isOptional});
    this.element.append(this.rest);
  }

  /// Returns the weight typed so far, in hundredths of a carat.
  weight(): bigint {
    return amountIn(this.input.value) ?? 0n;
  }

  typed(): Fields {
    return {imported_carats: this.input.value};
  }

  /// Shows the mined part, so that a typing error is seen before it becomes production.
  update(): void {
    const mined = this.goodsWeight() - this.weight();
    replace(
        this.rest, this.weight() > 0n && mined > 0n ? translate('mined_rest', {weight: carats(Number(mined))}) : null);
  }

  read(answers: Answers): Fields {
    const part = (text: string) => {
      const weight = this.isOptional ? plainAmount(text, 'weight_centicarats') : parseWeight(text);
      if (this.goodsWeight() > 0n && hundredths(weight) >= this.goodsWeight())
        throw new Error(translate('imported_weight_whole'));
      return weight;
    };
    if (this.isOptional) return {imported_carats: answers.optional(this.input, part) ?? '0'};
    return {imported_carats: answers.required(this.input, 'imported_weight_missing', part) ?? ''};
  }
}
