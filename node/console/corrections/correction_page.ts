// The page of one correction, on which the parties sign, refuse or withdraw it.
import {choicePage, Correction, recordPage} from '../api/corrections';
import {Ledger} from '../api/ledger';
import {showSignInForm} from '../enrolment/sign_in_form';
import {changesCard, loadNames, Names} from '../records/correction_changes';
import {correctionAlert, correctionTag, signerText} from '../records/correction_status';
import {Action, actionButtons} from '../signing/actions';
import {audienceCard} from '../signing/correction_audience';
import {reviewEvent} from '../signing/event_review';
import {propose, startEvent} from '../signing/event_workflow';
import {Child, h, link, replace} from '../ui/dom';
import {backLink, card, padded, pageHead} from '../ui/layout';
import {redraw} from '../ui/router';
import {openStep} from '../ui/step';
import {actionLabel, moment, TextKey, translate} from '../words/words';

import {loadSubject, summaryCard} from './subject';

function signaturesCard({signatures}: Correction, names: Names): HTMLElement {
  const entry = ({party, holder, motion, at}: Correction['signatures'][number], index: number) =>
      h('li', {}, motion ? link(`/record/motion/${motion}`, motion) : h('b', {}, signerText(names, party, holder)),
        h('small', {}, translate(index === 0 ? 'correct_proposed_at' : 'correct_signed_at', {time: moment(at)})));
  return card(translate('record_signatures'), h('ol', {class: 'pad log'}, signatures.map(entry)));
}

function decisionButtons(ledger: Ledger, page: HTMLElement, correction: Correction, names: Names): Child {
  const {id, envelope_id: envelope = '', participant, missing} = correction;
  const signature = {id, envelope_id: envelope};
  const button = (text: TextKey, start: () => Promise<void>, style?: string) =>
      h('button', {type: 'button', class: style, click: () => void start()}, translate(text));
  if (!ledger.key) return button('sign_in', () => showSignInForm(ledger, page, redraw), 'primary');
  const sign = () => reviewEvent(ledger, {action: 'correct.sign', ...signature}, {done: redraw});
  const rejection = participant === ledger.key.party ? 'correct_withdraw' : 'correct_refuse';
  const context = () => changesCard(correction, names);
  const reject = () => startEvent(
      ledger, openStep(), 'correct.reject', {values: {id}, hidden: ['id'], label: translate(rejection), context},
      redraw);
  const mayMove = missing.some(({party}) => !party) && ['root', 'delegate'].includes(ledger.key.kind);
  return [
    correction.can_sign ? button('correct_review', sign, 'primary') : null,
    correction.can_reject ? button(rejection, reject) : null,
    mayMove ? button('do_motion_open', () => propose(ledger, openStep(), 'correct.sign', redraw, signature)) : null
  ];
}

/// Renders what the proposing office does once the correction has ended.
function nextLinks({state, record, about, outdates_print: needsPrint}: Correction): Child {
  if (state !== 'applied') return h('a', {href: choicePage(record), class: 'btn'}, translate('correct_title'));
  return needsPrint ? h('a', {href: `/paper/${about}`, class: 'btn primary'}, translate('print_certificate')) : null;
}

/// `actions` are those of the correction's own record. Throws Refusal.
export async function showCorrection(
    ledger: Ledger, page: HTMLElement, correction: Correction, actions: Action[]): Promise<void> {
  const {id, about, record, state, action, cause, participant} = correction;
  // A certificate that is recorded late exists only once its correction is applied.
  const subject = action === 'cert.record' && state !== 'applied' ? undefined : await loadSubject(ledger, record);
  const names = subject?.names ?? await loadNames(ledger);
  const isProposer = subject && participant === ledger.key?.party && ledger.key.kind === 'body';
  const [audience, decided] = await Promise.all([
    isProposer && state === 'applied' ? audienceCard(ledger, correction, names, translate('told_title_after')) : null,
    actionButtons(ledger, {next: [], actions: actions.filter((one) => one.decided)}, redraw)
  ]);
  const ended = isProposer ? nextLinks(correction) : null;
  replace(
      page, subject && backLink(recordPage(record), translate('correct_back_to', {id: about})),
      pageHead(translate('correct_one', {id}), {
        lead: actionLabel(action),
        status: correctionTag(state),
        actions: state === 'pending' ? [decisionButtons(ledger, page, correction, names), decided] : ended
      }),
      correctionAlert(correction, names),
      h('div', {class: 'cols side'},
        h('div', {class: 'stack'}, changesCard(correction, names),
          card(translate('field_cause'), padded(h('p', {class: 'remark'}, h('q', {dir: 'auto'}, cause)))), audience),
        h('div', {class: 'stack'}, signaturesCard(correction, names), subject && summaryCard(subject))));
}
