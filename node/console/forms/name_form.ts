// Lets an officer enter or amend the names and addresses on a certificate, which the printed documents show.
import {SavedInput} from '../account/saved_input';
import {CompanyNames, Side} from '../api/company_names';
import {Ledger, Refusal, Row} from '../api/ledger';
import {ForeignParty, isOwnOfficer, saveCertificateCompany, saveForeignParty} from '../api/office';
import {optional} from '../api/optional_data';
import {printTimes} from '../api/prints';
import {isOutOfUse} from '../records/applications';
import {h, replace} from '../ui/dom';
import {field, FieldError, formCard, messageOf} from '../ui/fields';
import {redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {closeStep, openForm, showNotice} from '../ui/step';
import {translate} from '../words/words';

import {consigneeGuard} from './consignee_check';

export const sides = ['exporter', 'importer'] as const;

/// Returns a place that shows a warning once the node reports a printed original, or fails to respond.
export function originalWarning(ledger: Ledger, certificate: Row<'certificates'|'parcels'>): HTMLElement {
  const place = h('div', {role: 'alert', hidden: true});
  if (isOutOfUse(String(certificate['state']))) return place;
  void optional(printTimes(ledger, certificate).then((times) => Boolean(times?.length)), true).then((mayExist) => {
    place.hidden = !mayExist;
    if (mayExist) replace(place, alertBox('attention', translate('original_still_valid')));
  });
  return place;
}

function editName(
    ledger: Ledger, certificate: Row<'certificates'|'parcels'>, companies: CompanyNames, side: Side,
    done: (party: ForeignParty) => void): void {
  const number = String(certificate['number']);
  const isOwn = certificate[side] === ledger.status.participant;
  const known = companies.details(certificate, side);
  const name = h('input', {name: 'party_name', dir: 'auto', autocomplete: 'off', value: known?.name});
  const address = h('textarea', {name: 'party_address', dir: 'auto', rows: 3}, known?.address);
  const reason = h('input', {name: 'party_reason', dir: 'auto', autocomplete: 'off'});
  const reasonField = field(translate('party_reason'), reason, {hint: translate('party_reason_hint')});
  reasonField.hidden = !(isOwn ? known : companies.stored({number})) || !companies.areFixed;
  const saved = new SavedInput(ledger, {form: isOwn ? 'own_party' : 'foreign_party', about: number});
  const errorOf = (error: unknown): FieldError => {
    const controls: Record<string, HTMLElement> = {name, address, reason};
    if (!(error instanceof Refusal) || !controls[error.field]) throw error;
    if (error.field !== 'reason' || error.reason !== 'MISSING_FIELD')
      return {control: controls[error.field], message: messageOf(error)};
    // A colleague may have entered a name since the form was opened.
    reasonField.hidden = false;
    return {control: reason, message: translate('party_reason_missing')};
  };
  const checkConsignee = consigneeGuard(ledger);
  const save = async () => {
    const party = {name: name.value.trim(), address: address.value.trim()};
    if (!party.name) return [{control: name, message: translate('paper_party_name_missing')}];
    const doubts = !isOwn && side === 'importer' && party.name !== known?.name ?
        await checkConsignee(certificate, party.name, name) :
        [];
    if (doubts.length > 0) return doubts;
    try {
      await (isOwn ? saveCertificateCompany : saveForeignParty)(ledger, number, party, {reason: reason.value});
    } catch (error) {
      return [errorOf(error)];
    }
    saved.discard();
    closeStep(name);
    done(party);
    return showNotice(translate('paper_party_saved'));
  };
  const fields = [
    originalWarning(ledger, certificate), isOwn ? h('p', {}, translate('party_own_only_here')) : null,
    field(translate('paper_party_name'), name), field(translate('paper_party_address'), address, {isOptional: true}),
    reasonField
  ];
  const form = formCard(saved, fields, translate('paper_party_save'), save, translate('paper_party_private'));
  openForm(translate(`paper_edit_${side}`), number, form);
  name.focus();
}

/// Returns the button that opens the form for one side. Returns null unless the user is an officer of this node, and
/// its participant is a side of the certificate. `done` gets what was saved.
export function nameButton(
    ledger: Ledger, certificate: Row<'certificates'|'parcels'>, companies: CompanyNames, side: Side,
    done: (party: ForeignParty) => void = () => redraw()): HTMLElement|null {
  const isOwn = (one: Side) => certificate[one] === ledger.status.participant;
  if (!isOwnOfficer(ledger) || !sides.some(isOwn) || (isOwn(side) && !companies.areFixed)) return null;
  const click = () => editName(ledger, certificate, companies, side, done);
  return h('button', {type: 'button', class: 'link edit-name noprint', click}, translate(`paper_edit_${side}`));
}
