// The officer's forms that add and edit a company, and invite its people.
import {SavedInput} from '../account/saved_input';
import {Ledger} from '../api/ledger';
import {Invitation, invite, Invitee, saveCompany} from '../api/office';
import {Person} from '../api/people';
import {personWithKey} from '../api/person_names';
import {capitals} from '../formats/codes';
import {Child, h} from '../ui/dom';
import {field, formCard} from '../ui/fields';
import {navigate, redirect} from '../ui/router';
import {alertBox} from '../ui/status';
import {openForm, showNotice} from '../ui/step';
import {TextKey, translate} from '../words/words';

import {CompanyFields, contactFields, nameFields, saveIfValid} from './company_form';
import {Directory, pendingInvitations, Trader, traderName, traderPage} from './directory';
import {addressWarning, adoptLink, correctedId, isPending} from './links';
import {inviteeFields} from './person';

/// Returns the pseudonym after the highest one in use, such as "IN-TRADER-04".
function suggestedId(participant: string, traders: Trader[]): string {
  const prefix = `${participant}-TRADER-`;
  const numberOf = ({id}: Trader) => id.startsWith(prefix) ? Number(/^\d{1,9}$/.exec(id.slice(prefix.length)) ?? 0) : 0;
  const highest = traders.reduce((most, trader) => Math.max(most, numberOf(trader)), 0);
  return `${prefix}${String(highest + 1).padStart(2, '0')}`;
}

function idField({key}: Ledger, traders: Trader[]): CompanyFields<string> {
  const value = suggestedId(key?.party ?? '', traders);
  const control = h('input', {name: 'trader', value, autocomplete: 'off', spellcheck: 'false', dir: 'ltr'});
  const read = () => capitals(control.value.trim());
  const errors = () => {
    if (!/^[A-Z0-9-]{1,32}$/.test(read())) return [{control, message: translate('trader_id_invalid')}];
    return traders.some(({id}) => id === read()) ? [{control, message: translate('trader_id_taken')}] : [];
  };
  const fields = field(translate('field_trader'), control, {hint: translate('trader_id_hint')});
  return {fields, controls: {trader: control}, read, errors};
}

/// What a new link continues. All parts are missing for a new person.
interface Renewal {
  lostKey?: string|undefined;      ///< the public key that the new one replaces
  earlier?: Invitation|undefined;  ///< the invitation that the new one supersedes
}

function inviteeSection(known?: Person): CompanyFields<Invitee> {
  const part = inviteeFields(known);
  return {...part, fields: [h('h2', {}, translate('invitee_title')), part.fields]};
}

/// Opens the form that adds a company and invites its first person.
export function inviteNewTrader(ledger: Ledger, directory: Directory): void {
  const {traders, sendsMail} = directory;
  const [names, contacts, id] = [nameFields(), contactFields(undefined, sendsMail), idField(ledger, traders)];
  const invitee = inviteeSection();
  const saved = new SavedInput(ledger, {form: 'company.new'});
  let savedId: string|undefined;  // set if an attempt saved the company, but failed to invite it
  const save = async () => {
    const trader = id.read();
    await saveCompany(ledger, {trader, ...names.read(), ...contacts.read()}, {isNew: trader !== savedId});
    savedId = trader;
    adoptLink(ledger, await invite(ledger, trader, invitee.read()));
    saved.discard();
    navigate(traderPage(trader));
  };
  const form = partsForm(saved, [names, contacts, id, invitee], 'create_link', save);
  openForm(translate('invite_trader'), translate('invite_lead'), addressWarning(ledger), form);
}

function partsForm(
    saved: SavedInput, parts: CompanyFields<unknown>[], button: TextKey, save: () => Promise<void>): HTMLElement {
  const submit = () => saveIfValid(parts, save);
  return formCard(saved, parts.map(({fields}) => fields), translate(button), submit, translate('details_stay_here'));
}

/// Renders what a changed e-mail address means for a link that went to the company, and not to a person.
function addressChangeWarnings({company, invitations}: Trader): Child {
  const affected = invitations.filter(({person}) => company?.email && !person);
  const isOnLedger = affected.some(({state}) => state === 'needs_second_approval');
  return [
    affected.some(isPending) ? alertBox('progress', translate('address_change_cancels_link')) : null,
    isOnLedger ? alertBox('attention', translate('address_change_keeps_key')) : null
  ];
}

export function editCompany(ledger: Ledger, directory: Directory, trader: Trader): void {
  const [names, contacts] = [nameFields(trader.company), contactFields(trader.company, directory.sendsMail)];
  const saved = new SavedInput(ledger, {form: 'company', about: trader.id});
  const save = async () => {
    const company = {trader: trader.id, ...names.read(), ...contacts.read()};
    const hasCancelled = await saveCompany(ledger, company);
    saved.discard();
    redirect(traderPage(trader.id));
    if (!hasCancelled) return showNotice(translate('company_saved'));
    const corrected = {...trader, company: {registered_names: [], ...trader.company, ...company}};
    const lostKey = pendingInvitations(trader).find(({person}) => !person)?.replaces;
    const click = () => invitePerson(ledger, directory, corrected, {lostKey});
    showNotice(
        h('p', {}, translate('company_saved'), ' ', translate('address_change_cancelled_link')),
        h('p', {}, h('button', {type: 'button', click}, translate('create_new_link'))));
  };
  const form = partsForm(saved, [names, contacts], 'save_details', save);
  openForm(translate('edit_details'), traderName(trader), addressChangeWarnings(trader), form);
}

/// Opens the form that invites a person of an existing trader. It has the company's details only if they are missing,
/// because the key commits to the name.
export function invitePerson(
    ledger: Ledger, directory: Directory, trader: Trader, {lostKey, earlier}: Renewal = {}): void {
  const known =
      earlier?.person ? trader.people.find(({id}) => id === earlier.person?.id) : personWithKey(trader.people, lostKey);
  const [names, contacts] = [nameFields(trader.company), contactFields(trader.company, directory.sendsMail)];
  const needsCompany = !trader.company?.name;
  const invitee = inviteeSection(known);
  const saved =
      new SavedInput(ledger, {form: 'person.invite', about: `${trader.id} ${known?.id ?? lostKey ?? ''}`.trim()});
  const save = async () => {
    if (needsCompany) await saveCompany(ledger, {trader: trader.id, ...names.read(), ...contacts.read()});
    adoptLink(ledger, await invite(ledger, trader.id, invitee.read(), lostKey, correctedId(earlier)));
    saved.discard();
    redirect(traderPage(trader.id));
  };
  const lossAdvice = [
    alertBox('progress', translate('replace_lost_key_text')), alertBox('attention', translate('stolen_key_warning'))
  ];
  openForm(
      translate(
          lostKey     ? 'replace_lost_key' :
              earlier ? 'create_new_link' :
                        'invite_person'),
      traderName(trader), lostKey ? lossAdvice : null, addressWarning(ledger),
      partsForm(saved, needsCompany ? [names, contacts, invitee] : [invitee], 'create_link', save));
}
