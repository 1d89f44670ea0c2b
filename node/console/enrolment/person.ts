// How a person appears in lists and forms. It is the same for officers and for the people of a company.
import {SavedInput} from '../account/saved_input';
import {forgetHeaderName} from '../account/sign_in';
import {Ledger} from '../api/ledger';
import {Invitee} from '../api/office';
import {Person, PersonKey, savePerson} from '../api/people';
import {personWithKey} from '../api/person_names';
import {Child, h} from '../ui/dom';
import {field, formCard} from '../ui/fields';
import {facts} from '../ui/layout';
import {openForm} from '../ui/step';
import {translate} from '../words/words';

import {CompanyFields, saveIfValid} from './company_form';
import {ActionButton, finishWith} from './steps';

type Details = Pick<Person, 'name'|'email'>;

/// Returns the person's keys that can sign, or may do so later.
export const liveKeys = ({keys}: Person): PersonKey[] =>
    keys.filter(({status}) => ['active', 'not_yet_valid', 'needs_second_approval'].includes(status));

const keyDigitsShown = 8;
const shortKey = ({keys: [key]}: Person) => key?.public_key.slice(0, keyDigitsShown) ?? '';

/// Returns the person's name. Without one, the start of the key tells the keys of one office or company apart.
export const displayName = (person: Person) => person.name || `${person.holder} ${shortKey(person)}`.trim();

export const isSignedIn = (ledger: Ledger, person: Person) => !!personWithKey([person], ledger.key?.publicKey);

/// Renders the person's name above the e-mail address.
export function personCell(ledger: Ledger, person: Person): Child {
  const {name, email} = person;
  return [
    name ? h('b', {}, h('bdi', {}, name)) : translate('person_unnamed'),
    isSignedIn(ledger, person) ? [' ', translate('person_you')] : null,
    h('small', {}, h('bdi', {dir: 'ltr'}, name ? email : shortKey(person)))
  ];
}

export function personFacts({name = '', email = ''}: Partial<Details> = {}): [string, Child][] {
  return [
    [translate('person_name_label'), name && h('bdi', {}, name)],
    [translate('person_email_label'), email && h('bdi', {dir: 'ltr'}, email)]
  ];
}

function personFields(known?: Details, editable = ['name', 'email']): CompanyFields<Details> {
  const input = (part: keyof Details, type: string, dir: string) => h('input', {
    name: `person_${part}`,
    type,
    dir,
    value: known?.[part],
    autocomplete: 'off',
    disabled: !editable.includes(part)
  });
  const [name, email] = [input('name', 'text', 'auto'), input('email', 'email', 'ltr')];
  return {
    fields: [
      field(translate('person_name_label'), name),
      field(translate('person_email_label'), email, {hint: translate('person_email_hint'), isOptional: true})
    ],
    controls: {name, email},
    read: () => ({name: name.value.trim(), email: email.value.trim()}),
    errors: () =>
        [...name.value.trim() ? [] : [{control: name, message: translate('person_name_missing')}],
         ...email.validity.typeMismatch ? [{control: email, message: translate('company_email_invalid')}] : []]
  };
}

/// Returns the part of an invitation that says who is invited. The details of a person who has had a key are fixed
/// there, because other details would mean another person.
export function inviteeFields(known?: Person): CompanyFields<Invitee> {
  if (known?.id !== undefined && known.name && known.keys.length > 0) {
    const {id} = known;
    return {
      fields: h('div', {class: 'card'}, facts(personFacts(known))),
      controls: {},
      read: () => ({id}),
      errors: () => []
    };
  }
  const part = personFields(known);
  const controls = Object.entries(part.controls).map(([name, control]) => [`person.${name}`, control]);
  return {...part, controls: Object.fromEntries(controls)};
}

function editPerson(ledger: Ledger, person: Person): void {
  const {id, keys: [key]} = person;
  const details = personFields(person, person.can_change);
  const saved = new SavedInput(ledger, {form: 'person', about: String(id ?? key?.public_key)});
  const save = async () => {
    await savePerson(ledger, id === undefined ? {public_key: key?.public_key ?? ''} : {id}, details.read());
    saved.discard();
    forgetHeaderName();
    finishWith('person_saved');
  };
  const submit = () => saveIfValid([details], save);
  openForm(
      translate(person.name ? 'edit_details' : 'person_add_name'), h('bdi', {}, displayName(person)),
      formCard(saved, details.fields, translate('save_details'), submit, translate('details_stay_here')));
}

/// Renders the button that edits a person, or null if the user may not do that.
export function editButton(ledger: Ledger, person: Person|undefined, button: ActionButton): HTMLElement|null {
  if (!person?.can_change.some((part) => person.name || part === 'name')) return null;
  const edit = () => editPerson(ledger, person);
  return button(person.name ? 'application_edit' : 'person_add_name', edit, 'link', displayName(person));
}
