// Keeps a consignee's name, address and trader ID together. The holder of the ID reads the price, so an ID that the
// officer did not type must never outlast the name that it came with.
import {h, replace} from '../ui/dom';
import {translate} from '../words/words';

export interface Consignee {
  name: string;
  address: string;
  trader: string;
}

/// Fills an empty field. The click that leaves the name may be meant for typing into this field, so the first click
/// selects the value, as the Tab key does, and typing replaces it.
export function fillIn(input: HTMLInputElement, value: string): void {
  input.value = value;
  input.addEventListener('click', () => input.value === value && input.select(), {once: true});
}

export class ConsigneeLink {
  /// Tells the user that fields were cleared.
  readonly notice = h('small', {class: 'below', 'aria-live': 'polite'});
  /// The values that the console has filled in. A field that the user has changed no longer counts.
  private filled: Consignee;

  /// If `isPrefilled`, the inputs' current values count as filled in.
  constructor(private readonly inputs: Record<keyof Consignee, HTMLInputElement>, isPrefilled: boolean) {
    const {name, address, trader} = inputs;
    this.filled = isPrefilled ? {name: name.value.trim(), address: address.value, trader: trader.value} :
                                {name: '', address: '', trader: ''};
    name.addEventListener('input', () => this.followName());
  }

  /// Fills the empty fields with what an earlier certificate has for the typed name.
  fill(known: Consignee): void {
    this.filled = {...known};
    for (const part of ['address', 'trader'] as const)
      if (this.inputs[part].value === '')
        fillIn(this.inputs[part], known[part]);
      else if (this.inputs[part].value !== known[part])
        this.filled[part] = '';
    replace(this.notice);
  }

  private followName(): void {
    const {inputs, filled} = this;
    if (inputs.name.value.trim() === filled.name) return filled.name ? this.fill(filled) : undefined;
    for (const part of ['address', 'trader'] as const) {
      if (filled[part] === '' || inputs[part].value !== filled[part]) continue;
      inputs[part].value = '';
      replace(this.notice, translate('consignee_cleared'));
    }
  }
}
