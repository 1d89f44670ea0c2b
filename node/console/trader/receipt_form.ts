// The form for the number on a printed import receipt.
import {certificateId} from '../formats/codes';
import {h} from '../ui/dom';
import {field, formCard, unsaved} from '../ui/fields';
import {navigate} from '../ui/router';
import {translate} from '../words/words';

/// Renders the form, which opens the result as /receipt/#NUMBER.
export function receiptNumberForm(): HTMLElement {
  const input = h('input', {name: 'number', autocomplete: 'off', autocapitalize: 'characters', spellcheck: 'false'});
  const submit = async () => {
    const {number} = certificateId(input.value);
    return number ? navigate(`/receipt/#${number}`) : [{control: input, message: translate('bad_number')}];
  };
  return formCard(
      unsaved, field(translate('receipt_number_label'), input, {hint: translate('receipt_number_hint')}),
      translate('check'), submit);
}
