// Passphrase fields.
import {passphraseCharactersMin} from '../keys/key_store';
import {Child, h} from '../ui/dom';
import {field, FieldError} from '../ui/fields';
import {translate} from '../words/words';

/// Browsers are asked not to remember passphrases, because offices share their computers.
export function passphraseInput(id: string): HTMLInputElement {
  return h('input', {type: 'password', id, autocomplete: 'off', autocapitalize: 'none'});
}

/// Renders the two fields in which a user chooses a passphrase.
export function newPassphraseFields(): {fields: Child, value: () => string, errors: () => FieldError[]} {
  const [first, again] = [passphraseInput('new-passphrase'), passphraseInput('new-passphrase-again')];
  const count = passphraseCharactersMin;
  const errors = () => {
    if (first.value.length < count) return [{control: first, message: translate('new_passphrase_short', {count})}];
    return first.value === again.value ? [] : [{control: again, message: translate('new_passphrase_differs')}];
  };
  const fields = [
    field(translate('new_passphrase'), first, {hint: translate('new_passphrase_hint', {count})}),
    field(translate('new_passphrase_again'), again)
  ];
  return {fields, value: () => first.value, errors};
}
