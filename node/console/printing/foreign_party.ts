// Lets an officer enter or correct the company at the other end of a certificate, which the printed documents name.
import {SavedInput} from '../account/saved_input';
import {CompanyNames, Side} from '../api/company_names';
import {Ledger, Row} from '../api/ledger';
import {ForeignParty, isOwnOfficer, saveForeignParty} from '../api/office';
import {h, replace} from '../ui/dom';
import {field, formCard} from '../ui/fields';
import {pageHead} from '../ui/layout';
import {redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {openStep, showNotice} from '../ui/step';
import {translate} from '../words/words';

function openForm(ledger: Ledger, number: string, side: Side, known: ForeignParty|undefined): void {
  const name = h('input', {name: 'party_name', autocomplete: 'off', value: known?.name});
  const address = h('textarea', {name: 'party_address', rows: 3}, known?.address);
  const saved = new SavedInput(ledger, {form: 'foreign_party', about: number});
  const save = async () => {
    if (!name.value.trim()) return [{control: name, message: translate('paper_party_name_missing')}];
    await saveForeignParty(ledger, number, {name: name.value.trim(), address: address.value.trim()});
    saved.discard();
    redraw();
    return showNotice(translate('paper_party_saved'));
  };
  const fields = [
    field(translate('paper_party_name'), name), field(translate('paper_party_address'), address, {isOptional: true})
  ];
  replace(
      openStep(),
      h('div', {class: 'narrow stack'}, pageHead(translate(`paper_edit_${side}`), {lead: number}),
        formCard(saved, fields, translate('paper_party_save'), save, translate('paper_party_private'))));
  name.focus();
}

/// Returns the button that opens the form, inside a warning if the company is missing. Returns null unless the user is
/// an officer of this node, and its participant is a side of the certificate.
export function foreignPartyControl(ledger: Ledger, certificate: Row, companies: CompanyNames): HTMLElement|null {
  const own = ledger.status.participant;
  if (!isOwnOfficer(ledger) || (certificate['exporter'] !== own && certificate['importer'] !== own)) return null;
  const side = certificate['exporter'] === own ? 'importer' : 'exporter';
  const known = companies.details(certificate, side);
  const click = () => openForm(ledger, String(certificate['number']), side, known);
  const button = h('button', {type: 'button', class: 'link', click}, translate(`paper_edit_${side}`));
  return known?.name ? h('p', {}, button) : alertBox('attention', translate(`paper_no_${side}`), ' ', button);
}
