// A trader's own company: its details, its contacts, its people and the backup of its key.
import {isLocalConsole} from '../account/local_console';
import {SavedInput} from '../account/saved_input';
import {keyPage} from '../account/sign_in';
import {Ledger} from '../api/ledger';
import {companies, Company, isOwnTrader, saveCompany} from '../api/office';
import {Person} from '../api/people';
import {keptPeople} from '../api/person_names';
import {KeyStore} from '../keys/key_store';
import {Key} from '../keys/keys';
import {Child, h, link, replace} from '../ui/dom';
import {formCard} from '../ui/fields';
import {card, facts, padded, pageHead} from '../ui/layout';
import {redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {showNotice} from '../ui/step';
import {translate} from '../words/words';

import {copyButton} from './codes';
import {contactFields, saveIfValid} from './company_form';
import {statusTag} from './directory';
import {backupCard} from './new_key';
import {editButton, personCell} from './person';
import {actionButtons} from './steps';

function identityCard({name, address}: Company): HTMLElement {
  const details = facts([
    [translate('paper_party_name'), h('bdi', {}, name)],
    [translate('paper_party_address'), address && h('bdi', {class: 'lines'}, address)]
  ]);
  return h('div', {class: 'card'}, details, h('footer', {}, h('small', {}, translate('office_changes_name'))));
}

function traderIdCard({holder}: Key): HTMLElement {
  const id = h('b', {class: 'trader-id', dir: 'ltr'}, holder);
  const copy = h('div', {class: 'row'}, id, copyButton(translate('copy_trader_id'), id));
  return card(translate('field_trader'), padded(copy, h('p', {class: 'soft'}, translate('trader_id_for_exporters'))));
}

function contactsForm(ledger: Ledger, company: Company, sendsMail: boolean): HTMLElement {
  const {trader, name, address} = company;
  const contacts = contactFields(company, sendsMail);
  const saved = new SavedInput(ledger, {form: 'company.contacts'});
  const save = async () => {
    const hasCancelled = await saveCompany(ledger, {trader, name, address, ...contacts.read()});
    saved.discard();
    redraw();
    showNotice(translate('contacts_saved'), hasCancelled ? [' ', translate('address_change_cancelled_link')] : null);
  };
  const content = [h('h2', {}, translate('contacts_title')), contacts.fields];
  return formCard(saved, content, translate('save_contacts'), () => saveIfValid([contacts], save));
}

function peopleCard(ledger: Ledger, all: Person[]): HTMLElement {
  const problems = h('div');
  const button = actionButtons(problems);
  const item = (person: Person) =>
      h('li', {class: 'row'}, h('div', {class: 'grow'}, personCell(ledger, person)), editButton(ledger, person, button),
        statusTag(person.status));
  return card(translate('nav_people'), [
    problems, h('ul', {class: 'list', id: 'people'}, all.filter(({status}) => status !== 'cancelled').map(item)),
    h('footer', {}, h('small', {}, translate('office_changes_people')))
  ]);
}

async function keyCards({status}: Ledger, {publicKey}: Key): Promise<Child> {
  const all = await new KeyStore(status.chain_id).savedKeys().catch(() => []);
  const saved = all.find((key) => key.publicKey === publicKey);
  const offer = saved || isLocalConsole() ? null : h('p', {}, link(keyPage, translate('save_key')));
  return [
    backupCard(saved) ?? card(translate('backup_title'), padded(h('p', {}, translate('keep_key_file')), offer)),
    card(translate('if_key_lost_title'), padded(h('p', {}, translate('if_key_lost_text'))))
  ];
}

export async function showOwnCompany(ledger: Ledger, page: HTMLElement, key: Key): Promise<void> {
  const records = isOwnTrader(ledger) ? await companies(ledger) : undefined;
  const [keys, kept] = await Promise.all([keyCards(ledger, key), keptPeople(ledger)]);
  const company = records?.companies.find(({trader}) => trader === key.holder);
  const missing = alertBox('progress', translate(records ? 'own_details_missing' : 'own_details_elsewhere'));
  replace(
      page,
      h('div', {class: 'narrow stack'}, pageHead(translate('nav_company')), company ? identityCard(company) : missing,
        traderIdCard(key), kept && peopleCard(ledger, kept.people),
        company?.mail_stopped ? alertBox('attention', translate('company_mail_stopped')) : null,
        company ? contactsForm(ledger, company, !!records?.sends_mail) : null, keys));
}
