// The remarks that a trader has sent to its office about a shipment, and the office's responses.
import {SavedInput} from '../account/saved_input';
import {Cell, Ledger} from '../api/ledger';
import {closeRemark, isOwnOfficer, Remark} from '../api/office';
import {Concern} from '../concerns/concern';
import {Child, h, replace} from '../ui/dom';
import {field, FieldError, formCard} from '../ui/fields';
import {card, pageHead} from '../ui/layout';
import {tag} from '../ui/status';
import {openStep, showNotice} from '../ui/step';
import {moment, translate} from '../words/words';

import {Contents} from './contents';

const quoted = (text: Cell) => h('q', {dir: 'auto'}, text);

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

/// Returns the open discrepancy that a concern quotes, if it quotes one.
export function remarkOf({remarks}: Contents, {code, values}: Concern): Remark|undefined {
  if (code !== 'trader_message') return undefined;
  return remarks.find(
      ({kind, response, text}) => kind === 'discrepancy' && response === undefined && text === values['message']);
}

/// Returns null unless the user is an officer of this node. Calls `done` after the officer has closed the discrepancy.
export function responseButton(ledger: Ledger, remark: Remark, style: string, done: () => void): HTMLElement|null {
  const click = () => openResponseForm(ledger, remark, done);
  return isOwnOfficer(ledger) ? h('button', {type: 'button', class: style, click}, translate('remark_respond')) : null;
}

function remarkItem(ledger: Ledger, {companies}: Contents, remark: Remark, done: () => void): HTMLElement {
  const {kind, response, text, trader, at} = remark;
  const isOpen = kind === 'discrepancy' && response === undefined;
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
      isOpen ? responseButton(ledger, remark, 'btn', done) : null);
}

/// Renders the remarks that the problem box does not quote, or returns null if there are none.
export function remarksCard(ledger: Ledger, contents: Contents, done: () => void): HTMLElement|null {
  const inBox = contents.assessment.concerns.map((concern) => remarkOf(contents, concern));
  const items =
      contents.remarks.filter((one) => !inBox.includes(one)).map((one) => remarkItem(ledger, contents, one, done));
  return items.length > 0 ? card(translate('remarks_title'), h('ul', {id: 'remarks', class: 'list'}, items)) : null;
}
