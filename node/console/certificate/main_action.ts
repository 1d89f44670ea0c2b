// Chooses the main button of a certificate's page.
import {Ledger} from '../api/ledger';
import {concernTitle} from '../concerns/concern';
import {ActionOptions, Actions} from '../signing/actions';
import {h} from '../ui/dom';
import {TextKey, translate} from '../words/words';

import {Contents} from './contents';
import {remarkOf, responseButton} from './disagreements';
import {dueSteps, lateShipmentDuty, openConcerns, Step} from './next_steps';

/// The actions as the buttons show them, and what replaces the button of the next step.
export type MainAction = Actions&Pick<ActionOptions, 'main'|'decision'>;

/// The labels of the steps that are taken on another page.
const pageLabels: Partial<Record<string, TextKey>> = {
  'cert.close_incident': 'do_cert_close_incident',
  'correct.certificate': 'do_fix_details',
  'correct.sign': 'correct_review'
};

function mayTake(
    {key}: Ledger, {actions: {actions, corrections}}: Contents, {event, participant, duty, page}: Step): boolean {
  // A ban can rule out the receipt, but the office must still decide.
  if (duty === 'held') return actions.some((action) => action.event === 'receipt.refuse' || action.event === event);
  if (!page) return actions.some((action) => action.event === event);
  if (event === 'correct.sign') return corrections?.pending.some(({can_sign: canSign}) => canSign) ?? false;
  return participant === key?.party && key.kind === (event === 'cert.close_incident' ? 'root' : 'body');
}

/// Returns the ways in which an office can end a hold. None of them is the usual one, so none is the main button.
function decisionOnHold({assessment: {concerns}}: Contents): ActionOptions['decision'] {
  const isBarred = concerns.some(({code, values, source}) => code === 'banned' && !source && !values['exceptions']);
  const events = [...isBarred ? [] : ['receipt.confirm'], 'receipt.refuse', 'cert.seize'];
  return {label: translate('held_decide'), events};
}

/// Without a stop or check, the usual next steps keep their buttons. Otherwise only the most urgent step that the user
/// can take has one. Calls `done` after the officer has responded to a trader.
export function mainAction(ledger: Ledger, contents: Contents, {next, actions}: Actions, done: () => void): MainAction {
  const [worst] = openConcerns(contents);
  const step = dueSteps(contents).find((one) => mayTake(ledger, contents, one));
  const linked = (label: TextKey) =>
      ({next: [], actions, main: h('a', {href: step?.page, class: 'btn primary'}, translate(label))});
  if (step?.duty === lateShipmentDuty) return linked('do_enter_shipment');
  if (!worst) return {next, actions};
  const remark = remarkOf(contents, worst);
  if (remark) return {next: [], actions, main: responseButton(ledger, remark, 'primary', done)};
  if (!step) return {next: [], actions};
  const label = step.page && pageLabels[step.event];
  if (label) return linked(label);
  if (step.duty === 'held') return {next: [], actions, decision: decisionOnHold(contents)};
  if (step.event !== 'receipt.hold') return {next: [step], actions};
  const cause = concernTitle(worst);
  return {
    next: [step],
    actions: actions.map((one) => one.event === step.event ? {...one, values: {...one.values, cause}} : one)
  };
}
