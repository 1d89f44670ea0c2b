// The form that invites an officer to create a key.
import {SavedInput} from '../account/saved_input';
import {Ledger} from '../api/ledger';
import {inviteOfficer, OfficerRole, People, Person} from '../api/people';
import {CompanyFields, saveIfValid} from '../enrolment/company_form';
import {addressWarning, adoptLink, correctedId} from '../enrolment/links';
import {inviteeFields, liveKeys} from '../enrolment/person';
import {capitals} from '../formats/codes';
import {h, withWholeIds} from '../ui/dom';
import {field, formCard} from '../ui/fields';
import {redirect} from '../ui/router';
import {alertBox} from '../ui/status';
import {openForm} from '../ui/step';
import {TextKey, translate} from '../words/words';

/// Returns what says whether a person signs exports and imports: a key, or else the invitation.
export const roleOf = (person: Person) => liveKeys(person)[0] ?? person.invitation ?? person.keys[0];

function roleFields({people}: People, known?: Person): CompanyFields<OfficerRole> {
  const offices =
      [...new Set(people.filter(({kind, keys}) => kind === 'officer' && keys.length > 0).map(({holder}) => holder))];
  const office = h('input', {
    name: 'office',
    list: 'offices',
    value: known?.holder ?? (offices.length === 1 ? offices[0] : ''),
    disabled: !!known?.keys.length,
    autocomplete: 'off',
    spellcheck: 'false',
    dir: 'ltr'
  });
  const box = (name: 'exporting'|'importing') =>
      h('input', {type: 'checkbox', name, checked: known && roleOf(known)?.[name]});
  const [exporting, importing] = [box('exporting'), box('importing')];
  const choice = (control: HTMLElement, label: TextKey, hint: TextKey) =>
      h('label', {class: 'choice'}, control, h('span', {}, translate(label), h('small', {}, translate(hint))));
  const roles =
      h('fieldset', {class: 'field'}, h('legend', {}, translate('officer_role_question')), h('p', {class: 'error'}),
        h('div', {class: 'officer-roles'}, choice(exporting, 'officer_exports', 'officer_exports_hint'),
          choice(importing, 'officer_imports', 'officer_imports_hint')));
  return {
    fields: [
      field(
          translate('officer_office_label'), office,
          {hint: withWholeIds(translate('officer_office_hint', {offices: offices.join(', ') || '–'}))}),
      h('datalist', {id: 'offices'}, offices.map((value) => h('option', {value}))), roles
    ],
    controls: {office, exporting: roles},
    read: () => ({office: capitals(office.value.trim()), exporting: exporting.checked, importing: importing.checked}),
    errors: () =>
        [...office.value.trim() ? [] : [{control: office, message: translate('officer_office_missing')}],
         ...exporting.checked || importing.checked ? [] :
                                                     [{control: roles, message: translate('officer_role_missing')}]]
  };
}

/// Opens the form for a new officer, or for a new link to the officer `known`. The new key replaces that officer's
/// present one.
export function openInvitation(ledger: Ledger, staff: People, known?: Person): void {
  const lostKey = known && liveKeys(known)[0]?.public_key;
  const [invitee, role] = [inviteeFields(known), roleFields(staff, known)];
  const saved = new SavedInput(ledger, {form: 'officer.invite', about: String(known?.id ?? lostKey ?? '')});
  const save = async () => {
    adoptLink(
        ledger, await inviteOfficer(ledger, invitee.read(), role.read(), lostKey, correctedId(known?.invitation)));
    saved.discard();
    redirect('/people');
  };
  const submit = () => saveIfValid([invitee, role], save);
  openForm(
      translate(
          lostKey   ? 'officer_replace_key' :
              known ? 'create_new_link' :
                      'invite_officer'),
      translate(staff.approval === 'root' ? 'invite_officer_lead_root' : 'invite_officer_lead'),
      lostKey ? alertBox('attention', translate('officer_replace_key_text')) : null, addressWarning(ledger),
      formCard(saved, [invitee.fields, role.fields], translate('create_link'), submit, translate('details_stay_here')));
}
