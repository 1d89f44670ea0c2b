// Lets an officer enter the name and postal address of the authority, which its certificates show.
import {SavedInput} from '../account/saved_input';
import {Refusal} from '../api/ledger';
import {saveLetterhead} from '../api/prints';
import {h, replace} from '../ui/dom';
import {field, formCard} from '../ui/fields';
import {pageHead} from '../ui/layout';
import {redraw} from '../ui/router';
import {openStep, showNotice} from '../ui/step';
import {translate} from '../words/words';

import {Sheet} from './sheet';

function openForm({ledger, authority}: Sheet): void {
  const name = h('input', {name: 'authority_name', autocomplete: 'off', value: authority.name});
  name.readOnly = authority.contact !== '';
  const address = h('textarea', {name: 'authority_address', rows: 3}, authority.address);
  const saved = new SavedInput(ledger, {form: 'letterhead'});
  const save = async () => {
    if (!name.value.trim()) return [{control: name, message: translate('letterhead_name_missing')}];
    try {
      await saveLetterhead(ledger, {name: name.value, address: address.value});
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      return [{control: {name, address}[error.field], message: error.message}];
    }
    saved.discard();
    redraw();
    return showNotice(translate('letterhead_saved'));
  };
  const fields = [
    field(translate('letterhead_name'), name, {hint: name.readOnly ? translate('letterhead_published') : null}),
    field(translate('paper_party_address'), address, {hint: translate('letterhead_address_hint'), isOptional: true})
  ];
  replace(
      openStep(),
      h('div', {class: 'narrow stack'}, pageHead(translate('letterhead_edit'), {lead: ledger.key?.holder}),
        formCard(saved, fields, translate('paper_party_save'), save, translate('paper_party_private'))));
  (name.readOnly ? address : name).focus();
}

export function letterheadButton(sheet: Sheet): HTMLElement {
  return h('button', {type: 'button', class: 'link', click: () => openForm(sheet)}, translate('letterhead_edit'));
}
