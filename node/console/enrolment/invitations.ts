// The officer's forms that add, edit and invite a company, and the link that an invitation produces.
import {SavedInput} from '../account/saved_input';
import {Ledger} from '../api/ledger';
import {Company, Invitation, invite, saveCompany} from '../api/office';
import {capitals} from '../formats/codes';
import {Child, h, replace} from '../ui/dom';
import {field, formCard} from '../ui/fields';
import {pageHead} from '../ui/layout';
import {navigate, redirect} from '../ui/router';
import {alertBox} from '../ui/status';
import {openStep, showNotice} from '../ui/step';
import {translate} from '../words/words';

import {copyButton} from './codes';
import {CompanyFields, contactFields, nameFields, saveIfValid} from './company_form';
import {Directory, pendingInvitations, Trader, traderName, traderPage} from './directory';

/// The last link that an officer created in this tab. The node cannot show it again.
let lastLink: {officer: string|undefined, id: number, token: string, mailed: boolean}|undefined;

async function createLink(ledger: Ledger, trader: string, lostKey?: string): Promise<void> {
  const {invitation, token, mailed} = await invite(ledger, trader, lostKey);
  lastLink = {officer: ledger.key?.publicKey, id: invitation.id, token, mailed};
}

/// Renders a warning if a trader's phone could not open the node's links, or could not sign there.
function addressWarning({status: {public_address: address}}: Ledger): Child {
  if (!address) return alertBox('attention', translate('no_public_address'));
  const {protocol, hostname} = new URL(address);
  if (/(^|\.)localhost$|^127(\.\d+){3}$|^\[::1\]$/.test(hostname))
    return alertBox('attention', translate('public_address_is_local', {address}));
  return protocol === 'https:' ? null : alertBox('attention', translate('public_address_insecure', {address}));
}

/// Renders an open invitation's link, or returns undefined if the signed-in officer did not just create it.
export function freshLink(ledger: Ledger, {id, mail_failing: isMailFailing}: Invitation): Child {
  if (lastLink?.id !== id || lastLink.officer !== ledger.key?.publicKey) return undefined;
  // The failure is no longer reported once the node has given the message up.
  if (isMailFailing) lastLink.mailed = false;
  const address = `${ledger.status.public_address || location.origin}/enrol#${lastLink.token}`;
  const text = h('code', {id: 'enrolment-link', dir: 'ltr'}, address);
  return [
    h('p', {}, translate(lastLink.mailed ? 'link_mailed' : 'link_send_yourself')), text,
    h('div', {class: 'row'}, copyButton(translate('copy_link'), text, true)), addressWarning(ledger)
  ];
}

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
  const fields = field(translate('trader_id_label'), control, {hint: translate('trader_id_hint')});
  return {fields, controls: {trader: control}, read, errors};
}

function openForm(title: string, lead: string, ...content: Child[]): void {
  const place = openStep();
  replace(place, h('div', {class: 'narrow stack'}, pageHead(title, {lead}), content));
  place.querySelector<HTMLElement>('input,h1')?.focus();
}

/// Opens the form that adds a company and invites it.
export function inviteNewTrader(ledger: Ledger, {traders, sendsMail}: Directory): void {
  const [names, contacts, id] = [nameFields(), contactFields(undefined, sendsMail), idField(ledger, traders)];
  const saved = new SavedInput(ledger, {form: 'company.new'});
  let savedId: string|undefined;  // set if an attempt saved the company, but failed to invite it
  const save = async () => {
    const trader = id.read();
    await saveCompany(ledger, {trader, ...names.read(), ...contacts.read()}, {isNew: trader !== savedId});
    savedId = trader;
    await createLink(ledger, trader);
    saved.discard();
    navigate(traderPage(trader));
  };
  const submit = () => saveIfValid([names, contacts, id], save);
  openForm(
      translate('invite_trader'), translate('invite_lead'), addressWarning(ledger),
      formCard(
          saved, [names.fields, contacts.fields, id.fields], translate('create_link'), submit,
          translate('details_stay_here')));
}

/// Renders the form for an existing trader's details. `next` runs once they are saved, and is told whether that has
/// cancelled an invitation.
function detailsForm(
    ledger: Ledger, trader: Trader, sendsMail: boolean, button: string,
    next: (company: Company, hasCancelled: boolean) => Promise<void>): Child {
  const [names, contacts] = [nameFields(trader.company), contactFields(trader.company, sendsMail)];
  const saved = new SavedInput(ledger, {form: 'company', about: trader.id});
  const save = async () => {
    const company = {trader: trader.id, ...names.read(), ...contacts.read()};
    const hasCancelled = await saveCompany(ledger, company);
    saved.discard();
    await next(company, hasCancelled);
  };
  const submit = () => saveIfValid([names, contacts], save);
  return formCard(saved, [names.fields, contacts.fields], button, submit, translate('details_stay_here'));
}

/// Renders what a changed e-mail address means for an enrolment in progress.
function addressChangeWarnings(trader: Trader): Child {
  if (!trader.company?.email) return null;
  const isOnLedger = trader.invitations.some(({state}) => state === 'needs_second_approval');
  return [
    pendingInvitations(trader).length > 0 ? alertBox('progress', translate('address_change_cancels_link')) : null,
    isOnLedger ? alertBox('attention', translate('address_change_keeps_key')) : null
  ];
}

export function editCompany(ledger: Ledger, trader: Trader, sendsMail: boolean): void {
  const next = async (company: Company, hasCancelled: boolean) => {
    redirect(traderPage(trader.id));
    if (!hasCancelled) return showNotice(translate('company_saved'));
    const corrected = {...trader, company: {registered_names: [], ...trader.company, ...company}};
    const click = () => inviteAgain(ledger, corrected, sendsMail, pendingInvitations(trader)[0]?.replaces);
    showNotice(
        h('p', {}, translate('company_saved'), ' ', translate('address_change_cancelled_link')),
        h('p', {}, h('button', {type: 'button', click}, translate('create_new_link'))));
  };
  const form = detailsForm(ledger, trader, sendsMail, translate('save_details'), next);
  openForm(translate('edit_details'), traderName(trader), addressChangeWarnings(trader), form);
}

/// Opens the form that invites an existing trader. It shows the details, because the key will commit to the name and
/// the link may be sent to the e-mail address. `lostKey` is the public key that the new one replaces.
export function inviteAgain(ledger: Ledger, trader: Trader, sendsMail: boolean, lostKey?: string): void {
  const next = async () => {
    await createLink(ledger, trader.id, lostKey);
    redirect(traderPage(trader.id));
  };
  openForm(
      translate(lostKey ? 'replace_lost_key' : 'create_new_link'), traderName(trader),
      lostKey ?
          [
            alertBox('progress', translate('replace_lost_key_text')),
            alertBox('attention', translate('stolen_key_warning'))
          ] :
          null,
      addressWarning(ledger), detailsForm(ledger, trader, sendsMail, translate('create_link'), next));
}
