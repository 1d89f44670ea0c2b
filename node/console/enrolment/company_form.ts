// The fields of a company's details, which officers and the company itself edit.
import {Refusal} from '../api/ledger';
import {Company} from '../api/office';
import {fieldErrorOf} from '../forms/refusals';
import {Child, h} from '../ui/dom';
import {field, FieldError} from '../ui/fields';
import {translate} from '../words/words';

export interface CompanyFields<Part> {
  fields: Child;
  controls: Record<string, HTMLElement>;  ///< by the name of the field in the node's refusals
  read: () => Part;
  errors: () => FieldError[];
}

export function nameFields(company?: Company): CompanyFields<Pick<Company, 'name'|'address'>> {
  const name = h('input', {name: 'name', value: company?.name, autocomplete: 'off', dir: 'auto'});
  const address = h('textarea', {name: 'address', rows: 3, autocomplete: 'off', dir: 'auto'}, company?.address);
  return {
    fields: [
      field(translate('paper_party_name'), name, {hint: translate('company_name_hint')}),
      field(translate('paper_party_address'), address, {isOptional: true})
    ],
    controls: {name, address},
    read: () => ({name: name.value.trim(), address: address.value.trim()}),
    errors: () => name.value.trim() ? [] : [{control: name, message: translate('company_name_missing')}]
  };
}

/// The checkbox for notifications appears only if the node sends mail. A new company gets notifications by default.
export function contactFields(
    company: Company|undefined, sendsMail: boolean): CompanyFields<Pick<Company, 'email'|'phone'|'wants_mail'>> {
  const email = h('input', {name: 'email', type: 'email', value: company?.email, autocomplete: 'off', dir: 'ltr'});
  const phone = h('input', {name: 'phone', type: 'tel', value: company?.phone, autocomplete: 'off', dir: 'ltr'});
  const wantsMail =
      h('input', {name: 'wants_mail', type: 'checkbox', checked: company?.email ? company.wants_mail : true});
  const notifications =
      h('label', {class: 'choice'}, wantsMail,
        h('span', {}, translate('mail_notifications'), h('small', {}, translate('mail_notifications_hint'))));
  return {
    fields: [
      field(translate('company_email_label'), email, {isOptional: true}),
      field(translate('field_contact_phone'), phone, {isOptional: true}), sendsMail ? notifications : null
    ],
    controls: {email, phone},
    read: () =>
        ({email: email.value.trim(), phone: phone.value.trim(), wants_mail: wantsMail.checked && email.value !== ''}),
    errors: () => email.validity.typeMismatch ? [{control: email, message: translate('company_email_invalid')}] : []
  };
}

/// Runs `save` if the `parts` of a form have no errors. Returns their errors, or else the node's refusal.
export async function saveIfValid(parts: CompanyFields<unknown>[], save: () => Promise<void>): Promise<FieldError[]> {
  const errors = parts.flatMap((part) => part.errors());
  if (errors.length > 0) return errors;
  const controls = Object.assign({}, ...parts.map((part) => part.controls)) as Record<string, HTMLElement>;
  return save().then(() => [], (error: unknown) => [refusedDetail(error, controls)]);
}

function refusedDetail(error: unknown, controls: Record<string, HTMLElement>): FieldError {
  const shown = fieldErrorOf(error, controls);
  // The general advice for this reason is that no action is needed.
  const isNameTaken =
      error instanceof Refusal && error.reason === 'EXISTS_ALREADY' && shown.control?.matches('[name=person_name]');
  return isNameTaken ? {...shown, message: translate('person_name_taken')} : shown;
}
