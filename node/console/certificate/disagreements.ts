// What a trader has told the office about a shipment: a closed dispute on the ledger, and remarks on the office's own
// node.
import {SavedInput} from '../account/saved_input';
import {Cell, Ledger, Row} from '../api/ledger';
import {closeRemark, isOwnOfficer, Remark} from '../api/office';
import {Child, h, replace} from '../ui/dom';
import {field, FieldError, formCard} from '../ui/fields';
import {card, pageHead} from '../ui/layout';
import {alertBox, tag} from '../ui/status';
import {openStep, showNotice} from '../ui/step';
import {moment, translate} from '../words/words';

import {Contents} from './contents';

const quoted = (text: Cell) => h('q', {dir: 'auto'}, text);

/// Renders a dispute of the receipt with the office's decision, or returns null if none is closed. An open dispute is a
/// concern.
export function closedDispute(certificate: Row<'certificates'>): HTMLElement|null {
  const {dispute_at: raised, dispute_closed: closed, dispute_closed_by: office = ''} = certificate;
  if (!closed) return null;
  return h(
      'section', {id: 'dispute'},
      alertBox(
          'waiting', h('b', {}, translate('dispute_closed_title')),
          h('p', {}, translate('dispute_raised', {time: moment(raised)}), ' ', quoted(certificate['dispute_cause'])),
          h('p', {}, translate('dispute_decided', {office, time: moment(closed)}), ' ',
            quoted(certificate['dispute_decision']))));
}

function openResponseForm(ledger: Ledger, remark: Remark, done: () => void): void {
  const response = h('textarea', {name: 'response', rows: 3});
  const saved = new SavedInput(ledger, {form: 'remark.response', about: `${remark.number} ${remark.id}`});
  const send = async(): Promise<FieldError[]> => {
    if (!response.value.trim()) return [{control: response, message: translate('remark_response_missing')}];
    await closeRemark(ledger, remark.id, response.value.trim());
    saved.discard();
    showNotice(translate('remark_closed_notice'));
    done();
    return [];
  };
  const fields = [
    h('p', {}, quoted(remark.text)),
    field(translate('remark_response'), response, {hint: translate('remark_response_hint')})
  ];
  replace(
      openStep(), pageHead(translate('remark_respond_title'), {lead: remark.number}),
      h('div', {class: 'narrow'}, formCard(saved, fields, translate('remark_send'), send)));
  response.focus();
}

function remarkItem(ledger: Ledger, {companies}: Contents, remark: Remark, done: () => void): HTMLElement {
  const {kind, response, text, trader, at} = remark;
  const isOpen = kind === 'discrepancy' && response === undefined;
  const respond = () => openResponseForm(ledger, remark, done);
  const status: Child = kind === 'comment' ?
      null :
      tag(isOpen ? 'attention' : 'done', translate(isOpen ? 'remark_open' : 'remark_closed'));
  return h(
      'li', {class: 'row'},
      h('div', {class: 'grow'}, status, h('p', {class: 'remark'}, quoted(text)),
        h('small', {}, h('bdi', {}, companies.ofTrader(trader)), ' · ', moment(at)),
        response === undefined ?
            null :
            h('p', {class: 'remark'}, translate('remark_office_responded'), ' ', quoted(response))),
      isOpen && isOwnOfficer(ledger) ? h('button', {type: 'button', click: respond}, translate('remark_respond')) :
                                       null);
}

/// Returns null if there are no remarks. Calls `done` after the officer has closed a discrepancy.
export function remarksCard(ledger: Ledger, contents: Contents, done: () => void): HTMLElement|null {
  if (contents.remarks.length === 0) return null;
  const items = contents.remarks.map((remark) => remarkItem(ledger, contents, remark, done));
  return card(translate('remarks_title'), h('ul', {id: 'remarks', class: 'list'}, items));
}
