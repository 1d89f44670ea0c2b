// The review step that precedes every signature. It always shows the omitted rows first, then one list of
// findings, then what will be signed, and only then the Sign button, so that nobody signs with a warning out of view.
import {loadCompanyNames} from '../api/company_names';
import {Ledger, Refusal} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {Assessment, hasStop, mergedAssessment, Names} from '../concerns/concern';
import {concernPanel} from '../concerns/panel';
import {remedyLink, withoutEventNames} from '../forms/refusals';
import {Child, h, replace} from '../ui/dom';
import {errorDetail, FieldError, messageOf, showErrors} from '../ui/fields';
import {icon} from '../ui/icons';
import {pageHead} from '../ui/layout';
import {Progress, progressBar} from '../ui/progress';
import {alertBox} from '../ui/status';
import {onStepClosed} from '../ui/step';
import {TextKey, translate} from '../words/words';

import {reportAfterReview, reportEarlierSignatures} from './earlier_signatures';
import {ResendWarning} from './resend_check';
import {hasUnstoredSignature} from './signature_store';

/// A row that will not be signed.
export interface OmittedRow {
  title: Child;     ///< names the row and its problem
  text?: Child;     ///< says how to fix it
  actions?: Child;  ///< buttons
}

/// A field that the user fills in above the Sign button.
export interface SigningInput {
  element: HTMLElement;
  errors: () => FieldError[];  ///< any error prevents the signature
}

export interface Signing {
  label: string;    ///< the button's text, which begins with "Sign" and names the action
  meaning?: Child;  ///< what the user states by signing
  input?: SigningInput|undefined;
  isIrreversible?: boolean;
  overridesStop?: boolean;  ///< true if the events release goods that have a stop
  /// Signs and sends, and then leaves the review. If it throws, the review shows the error and the user can call it
  /// again, so it must resend the same signed bytes.
  send: (progress: Progress) => Promise<void>;
  /// Returns false only if the ledger certainly has none of the events that `send` has signed so far.
  mayBeRecorded: () => boolean;
  saveDraft?: (() => Promise<void>)|undefined;  ///< hands the unsigned event to a colleague
}

export interface Review {
  title?: string|undefined;
  lead?: Child;
  comparison?: Child;  ///< of a file with the ledger; it precedes the omitted rows
  omitted?: {title: string, note?: string, rows: OmittedRow[]};
  concerns?: {assessment: Assessment, names: Names};  ///< of what will be signed
  warnings?: Child[];
  notes?: Child[];  ///< normal conditions, which need no action
  warningsTitle?: string;
  content: Child;              ///< cards that show everything that will be signed
  signing: Signing|undefined;  ///< undefined if nothing can be signed
  isNarrow?: boolean;          ///< true for the width of a form
}

const omittedItem = ({title, text, actions}: OmittedRow) =>
    h('li', {class: 'row'}, h('div', {class: 'grow'}, h('b', {}, title), text ? h('p', {}, text) : null),
      actions ? h('div', {class: 'row noprint'}, actions) : null);

export function omittedCard(omitted: Review['omitted']): HTMLElement|null {
  if (!omitted || omitted.rows.length === 0) return null;
  return h(
      'section', {class: 'card blocked omitted'},
      h('header', {class: 'row'}, h('h2', {}, icon('stop'), omitted.title),
        omitted.note ? h('span', {class: 'end soft'}, omitted.note) : null),
      h('ul', {class: 'list'}, omitted.rows.map(omittedItem)));
}

function findings({concerns, warnings = [], notes, warningsTitle}: Review): Child {
  const {assessment = mergedAssessment([]), names = new Map()} = concerns ?? {};
  const isWarned = warnings.length > 0 || assessment.concerns.some(({level}) => level === 'check');
  const heading = isWarned && !hasStop(assessment) ? warningsTitle ?? translate('warnings_title') : undefined;
  return concernPanel(assessment, names, {heading, warnings, notes});
}

/// Renders "Sign as" with the name of the key's office, company or participant.
function signerHeading(ledger: Ledger): HTMLElement {
  const {party = '', holder = '', kind} = ledger.key ?? {};
  const heading = h('h2', {}, holder ? translate('sign_as', {office: holder}) : translate('sign_for', {who: party}));
  const named = async () => {
    if (!holder) return translate('sign_for', {who: (await localizedNames(ledger)).get(party) ?? party});
    return translate(
        'sign_as', {office: kind === 'trader' ? (await loadCompanyNames(ledger)).ofTrader(holder) : holder});
  };
  void named().then((text) => replace(heading, text), () => undefined);  // the code still identifies the signer
  return heading;
}

function failure(ledger: Ledger, isUnknown: boolean, error: unknown): HTMLElement {
  // The usual heading would advise the user to send the signature again.
  if (error instanceof ResendWarning)
    return alertBox('attention', h('p', {class: 'reason'}, h('b', {}, error.message)));
  // A refusal has the localised advice on its first line, and the node's own English message below it.
  const text = withoutEventNames(messageOf(error));
  const [advice, ...detail] = error instanceof Refusal ? text.split('\n') : [text];
  return alertBox(
      isUnknown ? 'attention' : 'blocked', h('h3', {}, translate(isUnknown ? 'maybe_recorded' : 'nothing_recorded')),
      h('p', {class: 'reason'}, advice), errorDetail(advice, detail.join('\n')), remedyLink(error),
      isUnknown && hasUnstoredSignature(ledger) ? h('p', {}, translate('signature_not_stored')) : null);
}

/// Hides the parts of a review that hold only while nothing is signed.
function hideUnsignedParts(inside: Element): void {
  inside.closest('.review')?.querySelectorAll<HTMLElement>('.while-unsigned').forEach((part) => part.hidden = true);
}

/// Keeps the user from unknowingly signing again what an earlier signature may have recorded. `mayProceed` settles the
/// earlier signatures, and returns false if the user has yet to read about one.
function repetitionGuard(ledger: Ledger): {element: HTMLElement, mayProceed: () => Promise<boolean>} {
  const box = h('input', {type: 'checkbox'});
  const element = h('label', {class: 'choice not-repeated', hidden: true}, box, translate('earlier_differs'));
  const settle = async () => {
    const {hasNewRecord, isUnanswered} = await reportEarlierSignatures(ledger, () => element.isConnected);
    element.hidden = !isUnanswered;
    if (hasNewRecord || isUnanswered) hideUnsignedParts(element);
    return !hasNewRecord && (!isUnanswered || box.checked);
  };
  let opening: Promise<boolean>|undefined = settle().finally(() => opening = undefined);
  return {element, mayProceed: async () => await (opening ?? settle()) && element.isConnected};
}

/// Renders the Sign button. It shows its progress in `status`, and its errors in `problem`.
function signButton(
    ledger: Ledger, signing: Signing, mayProceed: () => Promise<boolean>, status: HTMLElement,
    problem: HTMLElement): HTMLButtonElement {
  const sign = async () => {
    if (signing.input && showErrors(signing.input.element, signing.input.errors())) return;
    const review = button.closest('.review');
    // While the events are being sent, no other control may change or resend them.
    const controls =
        [...(button.closest('.step') ?? review)?.querySelectorAll<HTMLButtonElement>('button:enabled,input:enabled') ??
         []];
    for (const control of controls) control.disabled = true;
    replace(problem);
    replace(status, translate('sending'));
    const stay = (why: HTMLElement) => {
      replace(problem, why);
      // A retry resends the signed bytes, so a later change to the input would have no effect.
      const fixed = signing.mayBeRecorded() ? signing.input?.element : undefined;
      for (const control of controls) control.disabled = fixed?.contains(control) ?? false;
      problem.focus();
    };
    try {
      if (signing.mayBeRecorded() || await mayProceed())
        await signing.send((...progress) => replace(status, progressBar(...progress)));
      else
        stay(alertBox('attention', translate('earlier_read_first')));
    } catch (error) {
      if (signing.mayBeRecorded()) hideUnsignedParts(button);
      if (error instanceof ResendWarning) replace(button, translate('earlier_resend_anyway'));
      stay(failure(ledger, signing.mayBeRecorded(), error));
    }
    replace(status);
  };
  // An officer who moves through forms with Enter must not sign by one press too many.
  const keydown = (event: Event) => {
    if ((event as KeyboardEvent).key !== 'Enter') return;
    event.preventDefault();
    replace(status, translate('sign_with_space'));
  };
  const button: HTMLButtonElement = h(
      'button', {type: 'button', class: 'primary big', click: () => void sign(), keydown}, icon('pen'), signing.label);
  return button;
}

/// Renders the checkboxes that must all be ticked to enable `button`.
function confirmations({overridesStop, isIrreversible}: Signing, button: HTMLButtonElement): Child {
  const boxes: HTMLInputElement[] = [];
  const update = () => button.disabled = boxes.some(({checked}) => !checked);
  const choice = (style: string, text: string) => {
    const box = h('input', {type: 'checkbox', change: update});
    boxes.push(box);
    update();
    return h('label', {class: `choice ${style}`}, box, text);
  };
  return [
    overridesStop ? choice('despite-stop', translate('concerns_decision')) : null,
    isIrreversible ? choice('final', translate('preview_final')) : null
  ];
}

function signingCard(ledger: Ledger, signing: Signing): HTMLElement {
  const status = h('div', {role: 'status', class: 'soft'});
  const problem = h('div', {role: 'alert', class: 'failure', tabindex: -1});
  const guard = repetitionGuard(ledger);
  const button = signButton(ledger, signing, guard.mayProceed, status, problem);
  const link = (text: string, click: () => void) => h('button', {type: 'button', class: 'link', click}, text);
  const saveDraft = () =>
      void signing.saveDraft?.().catch((error: unknown) => replace(problem, alertBox('blocked', messageOf(error))));
  return h(
      'section', {class: 'card pad stack sign-card noprint'}, signing.input?.element,
      h('div', {}, signerHeading(ledger), signing.meaning ? h('p', {}, signing.meaning) : null,
        h('p', {}, translate('signature_is_permanent'))),
      confirmations(signing, button), guard.element, problem,
      h('div', {class: 'row'}, button, link(translate('print'), () => print()),
        signing.saveDraft ? h('span', {class: 'while-unsigned'}, link(translate('draft_save'), saveDraft)) : null),
      status);
}

/// Shows a review in `place`, which normally comes from openStep(). Scrolls to the top and focuses the heading.
export function showReview(ledger: Ledger, place: HTMLElement, review: Review): void {
  const {title = translate('check_before_signing'), lead = translate('nothing_recorded_yet'), content, signing} =
      review;
  replace(
      place,
      h('div', {class: `review stack${review.isNarrow ? ' narrow' : ''}`, 'data-mark': translate('draft_mark')},
        pageHead(title, {lead: h('span', {class: 'while-unsigned'}, lead)}), review.comparison,
        omittedCard(review.omitted), findings(review), content, signing ? signingCard(ledger, signing) : null));
  onStepClosed(place, () => void (signing?.mayBeRecorded() && reportAfterReview(ledger)));
  scrollTo(0, 0);
  place.querySelector('h1')?.focus({preventScroll: true});
}

/// Tells the user why the review in `place` has replaced the one that the user tried to sign.
export function reportNewConcern(place: HTMLElement, text: TextKey = 'concerns_arose'): void {
  place.querySelector('.head')?.after(
      h('div', {id: 'new-concern', role: 'alert'}, alertBox('attention', translate(text))));
}
