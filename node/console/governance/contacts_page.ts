// The public directory of contact details, with the buttons that publish, change and withdraw them.
import {Row} from '../api/ledger';
import {contactLink} from '../checking/verdict';
import {Fields} from '../proof/wire';
import {startEvent} from '../signing/event_workflow';
import {Child, h, link, replace} from '../ui/dom';
import {card, emptyState, padded, pageHead} from '../ui/layout';
import {openStep} from '../ui/step';
import {Column, dataTable} from '../ui/table';
import {actionLabel, day, TextKey, translate} from '../words/words';

import {Context} from './context';

const [publish, withdraw] = ['contact.publish', 'contact.withdraw'];

/// Returns the codes of the participants whose contact details the signed-in key keeps, because it is the Chair's root
/// key and they are not connected.
function keptByChair({signer, participants, ledger}: Context): string[] {
  if (!signer.signable('participant.add_unconnected')) return [];
  return participants.filter(({unconnected, withdrawn}) => unconnected && !ledger.hasPassed(withdrawn))
      .map(({code}) => String(code));
}

function mayChange(context: Context, {participant, office}: Row<'contacts_offices'>): boolean {
  const {key} = context.ledger;
  if (participant !== key?.party) return keptByChair(context).includes(String(participant));
  return key?.kind === 'root' || (key?.kind === 'body' && office === key.holder);
}

/// Opens the form of `event`. The fields in `fixed` are preset and hidden.
function openForm({ledger, done}: Context, event: string, fixed: Fields, values: Fields = {}): void {
  const about = Object.values(fixed).join(' ');
  const presets = {values: {...values, ...fixed}, hidden: Object.keys(fixed), about};
  const text = event === publish ? {notice: translate('contact_is_public')} : {info: translate('contact_withdrawal')};
  void startEvent(ledger, openStep(), event, {...presets, ...text}, done);
}

function rowButtons(context: Context, contact: Row<'contacts_offices'>): Child {
  if (!mayChange(context, contact)) return null;
  const fixed = {participant: String(contact['participant']), holder: String(contact['office'] ?? '')};
  const values =
      Object.fromEntries((['name', 'phone', 'email', 'website'] as const).map((name) => [name, contact[name] ?? '']));
  const button = (text: TextKey, click: () => void) =>
      h('button', {type: 'button', class: 'link', 'aria-label': `${translate(text)}: ${contact['name']}`, click},
        translate(text));
  return h(
      'div', {class: 'row noprint'}, button('batch_change', () => openForm(context, publish, fixed, values)),
      button('contact_withdraw', () => openForm(context, withdraw, fixed)));
}

function publishButtons(context: Context, contacts: Row<'contacts_offices'>[]): Child {
  const {key} = context.ledger;
  if (!key || key.kind === 'observer' || !context.signer.signable(publish)) return null;
  const isOffice = key.kind === 'body';
  const own: Fields = isOffice ? {participant: key.party, holder: key.holder ?? ''} : {participant: key.party};
  const button = (text: string, fixed: Fields, isPrimary: boolean) => h(
      'button', {type: 'button', class: isPrimary && 'primary', click: () => openForm(context, publish, fixed)}, text);
  return [
    keptByChair(context).length > 0 ? button(translate('contact_for_unconnected'), {holder: ''}, false) : null,
    isOffice && contacts.some((one) => mayChange(context, one)) ? null : button(actionLabel(publish), own, true)
  ];
}

function authorityCell(
    {nameOf}: Context, {participant, office, name, published_by: by, published}: Row<'contacts_offices'>): Child {
  const note = by === participant ? translate('contact_published', {day: day(published)}) :
                                    translate('contact_published_by', {day: day(published), who: nameOf(String(by))});
  return [h('bdi', {}, name), h('br'), h('small', {}, office ? [h('bdi', {}, office), ' · '] : null, note)];
}

function directory(context: Context, contacts: Row<'contacts_offices'>[]): HTMLElement {
  const address = (label: TextKey, kind: 'phone'|'email'|'website'): Column<Row<'contacts_offices'>> => ({
    label: translate(label),
    cell: (row) => contactLink(kind, row[kind]) ?? h('span', {class: 'soft'}, translate('not_reported'))
  });
  const columns: Column<Row<'contacts_offices'>>[] = [
    {
      label: translate('field_participant'),
      isUnlabelled: true,
      cell: ({participant}) => link(`/participant/${participant}`, context.nameOf(String(participant)))
    },
    {label: translate('contact_authority'), cell: (row) => authorityCell(context, row)},
    address('field_contact_phone', 'phone'), address('field_contact_email', 'email'),
    address('field_contact_website', 'website')
  ];
  if (contacts.some((one) => mayChange(context, one)))
    columns.push({label: translate('actions'), isUnlabelled: true, cell: (row) => rowButtons(context, row)});
  return dataTable(columns, contacts);
}

export async function showContactDirectory(context: Context, page: HTMLElement): Promise<void> {
  const {ledger, participants, nameOf} = context;
  const byName = (one: unknown, other: unknown) =>
      nameOf(String(one)).localeCompare(nameOf(String(other)), document.documentElement.lang);
  const members = participants.filter(({withdrawn}) => !ledger.hasPassed(withdrawn)).map(({code}) => code).sort(byName);
  const all = await context.ledger.query('contacts_offices');
  // A former participant's details are shown only to those who can withdraw them.
  const contacts = all.filter((one) => members.includes(one['participant']) || mayChange(context, one))
                       .sort((one, other) => byName(one['participant'], other['participant']));
  const missing = members.filter((code) => !contacts.some(({participant}) => participant === code));
  const missingNames = missing.map((code, index) => [index > 0 ? ' · ' : '', h('bdi', {}, nameOf(String(code)))]);
  replace(
      page,
      pageHead(
          translate('nav_contacts'), {lead: translate('contacts_lead'), actions: publishButtons(context, contacts)}),
      h('section', {class: 'card', id: 'contacts'},
        contacts.length > 0 ? directory(context, contacts) : emptyState(translate('contacts_empty'))),
      contacts.length > 0 && missing.length > 0 ?
          card(translate('contacts_missing'), padded(h('p', {}, missingNames))) :
          null);
}
