// The page of one application. The trader follows, revises or withdraws it, and an officer decides on it.
import {AttachmentLimits, attachmentLimits} from '../api/attachments';
import {Ledger, Row, unlessNotFound} from '../api/ledger';
import {Application, applications} from '../api/office';
import {isClear} from '../concerns/concern';
import {concernPanel} from '../concerns/panel';
import {ApplicationCheck, askReason, checkApplication, editApplication, InspectionForm, inspectionForm, withImpliedAllocation} from '../issuing/application_decision';
import {confirmWithdrawal, reviseApplication, whyNoApplications} from '../issuing/application_form';
import {applicationSummary} from '../issuing/application_summary';
import {attachmentWarnings, enclosuresCard} from '../issuing/enclosures_card';
import {FormContext, loadFormContext} from '../issuing/form_context';
import {inspectionWarnings, recordedInspections} from '../issuing/inspection_card';
import {applicationTag, isOutOfUse, lostRevisionNote} from '../records/applications';
import {certificateLink, stateTag} from '../records/certificate_link';
import {allocationCard} from '../signing/allocation';
import {certificateStates, currentState} from '../trader/shipments';
import {Child, h, replace} from '../ui/dom';
import {errorDetail, messageOf} from '../ui/fields';
import {backLink, card, emptyState, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {moment, TextKey, translate} from '../words/words';

const isOpen = ({state}: Application) => state === 'submitted' || state === 'changes_needed';

async function findApplication(ledger: Ledger, id: string): Promise<Application|undefined> {
  return /^\d+$/.test(id) ? (await unlessNotFound(applications(ledger, {id})))?.[0] : undefined;
}

/// Renders the office's decision with its reason, or what the trader is waiting for.
function stateNote({state, reason, number}: Application, isTrader: boolean, certificateState?: string): HTMLElement|
    null {
  const withReason =
      (title: TextKey) => [h('h2', {}, translate(title)), h('p', {class: 'remark', dir: 'auto'}, reason)];
  switch (state) {
    case 'submitted':
      return isTrader ? alertBox('progress', translate('application_waiting')) : null;
    case 'changes_needed':
      return alertBox('attention', withReason('application_changes_asked'));
    case 'rejected':
      return alertBox('blocked', withReason('application_was_rejected'));
    case 'approved':
      return alertBox(
          isOutOfUse(certificateState) ? 'attention' : 'done',
          h('h2', {},
            translate(isOutOfUse(certificateState) ? 'application_certificate_ended' : 'application_was_approved')),
          h('p', {}, certificateLink(number), ' ', certificateState && stateTag(certificateState)),
          h('p', {}, translate('application_approved_note')));
    case 'withdrawn':
      return null;
  }
}

/// Names the replacement of a certificate, and the replacement of that one in turn.
async function replacementNotes(ledger: Ledger, lost: Row<'certificates'>|undefined): Promise<Child> {
  if (!lost?.['replaced_by']) return null;
  const number = String(lost['replaced_by']);
  const [replacement] = await ledger.query('certificates', {key: number});
  return [
    h('p', {}, translate('details_replaced_by'), ' ', certificateLink(number), ' ',
      replacement && stateTag(currentState(ledger, replacement))),
    await replacementNotes(ledger, replacement)
  ];
}

/// Says if the certificate of an approved application was replaced or amended. A trader that it no longer names may get
/// no row.
async function amendmentNote(ledger: Ledger, {state, number = '', trader}: Application): Promise<Child> {
  if (state !== 'approved') return null;
  const [[{revision = 0} = {} as Row<'check'>], [certificate]] =
      await Promise.all([ledger.query('check', {number}), ledger.query('certificates', {key: number})]);
  if (certificate?.['replaced_by']) return alertBox('progress', await replacementNotes(ledger, certificate));
  if (Number(revision) < 2) return null;
  if (certificate?.['exporter_trader'] !== trader) return alertBox('attention', translate('application_reassigned'));
  const hasNoCurrentCopy = certificate['state'] === 'lost' || isOutOfUse(currentState(ledger, certificate));
  return hasNoCurrentCopy ? null : alertBox('attention', translate('application_amended', {revision}));
}

function earlierRequests({earlier_requests: requests}: Application): Child {
  const items = requests?.map(
      ({at, reason}) => h('li', {}, h('p', {class: 'remark'}, h('bdi', {}, reason)), h('small', {}, moment(at))));
  return items && card(translate('application_earlier_requests'), h('ul', {class: 'list'}, items));
}

function checkNotes({countries}: FormContext, {problem, warnings, notes, assessment}: ApplicationCheck): Child {
  const findings = concernPanel(assessment, countries, {warnings, notes});
  if (!problem && warnings.length === 0 && isClear(assessment))
    return [alertBox('done', translate('application_check_passed')), findings];
  const texts = [
    h('h2', {}, translate('application_refused')), h('p', {}, problem?.message),
    errorDetail(problem?.message, problem?.detail)
  ];
  return [problem ? alertBox('blocked', texts) : null, findings];
}

/// Renders a button that opens a step. It shows in `problem` why the step could not be opened.
type StepButton = (text: TextKey, open: () => Promise<void>|void, isPrimary?: boolean) => HTMLElement;

function stepButtons(problem: HTMLElement): StepButton {
  let isOpening = false;
  return (text, open, isPrimary = false) => {
    const click = async () => {
      if (isOpening) return;
      isOpening = true;
      replace(problem);
      try {
        await open();
      } catch (error) {
        replace(problem, alertBox('blocked', h('p', {class: 'remark'}, messageOf(error))));
      }
      isOpening = false;
    };
    return h('button', {type: 'button', class: isPrimary && 'primary', click: () => void click()}, translate(text));
  };
}

function traderActions(
    context: FormContext, limits: AttachmentLimits, application: Application, button: StepButton): Child {
  if (!isOpen(application))
    return h('a', {class: 'btn', href: `/apply?application=${application.id}`}, translate('application_copy'));
  const isReturned = application.state === 'changes_needed';
  const revise = () =>
      reviseApplication(context, limits, application, isReturned ? stateNote(application, true) : null);
  return [
    button('application_edit', revise, isReturned),
    button('application_withdraw', () => confirmWithdrawal(context.ledger, application))
  ];
}

/// `check` and `inspection` are undefined if the key cannot issue certificates. The inspection has the Approve button.
function officerActions(
    context: FormContext, application: Application, check: ApplicationCheck|undefined,
    inspection: InspectionForm|undefined, button: StepButton): Child {
  if (!isOpen(application)) return null;
  const isWaiting = application.state === 'submitted';
  return [
    inspection && button('application_edit', () => editApplication(context, application, inspection), !!check?.problem),
    isWaiting ?
        button('application_request_changes', () => askReason(context, application, 'request_changes', inspection)) :
        null,
    button('application_reject', () => askReason(context, application, 'reject', inspection))
  ];
}

export async function showApplication(ledger: Ledger, page: HTMLElement, id: string): Promise<void> {
  const isTrader = ledger.key?.kind === 'trader';
  const back =
      isTrader ? backLink('/my', translate('nav_my')) : backLink('/today?list=applications', translate('nav_queue'));
  const title = translate('application_title', {id});
  const unavailable = await whyNoApplications(ledger);
  if (unavailable) return replace(page, back, pageHead(title), unavailable);
  const [context, found, limits] =
      await Promise.all([loadFormContext(ledger), findApplication(ledger, id), attachmentLimits(ledger)]);
  const application = found && withImpliedAllocation(context, found);
  if (!application)
    return replace(
        page, back, pageHead(title), h('div', {class: 'card'}, emptyState(translate('application_unknown'))));

  const isToDecide = !isTrader && application.state === 'submitted';
  const check = isToDecide && ledger.key?.exporting ? await checkApplication(context, application) : undefined;
  const certificateState = (await certificateStates(ledger, [application])).get(application.id);
  const problem = h('div', {role: 'alert'});
  const button = stepButtons(problem);
  const inspection = check && inspectionForm(context, application);
  const actions = isTrader ? traderActions(context, limits, application, button) :
                             officerActions(context, application, check, inspection, button);
  const lead = [
    h('bdi', {}, context.names.ofTrader(application.trader)), ' · ',
    translate('application_submitted_at', {time: moment(application.submitted)})
  ];
  const event = {...check?.event ?? application.event, exporter_trader: application.trader};
  const {tolerance} = context;
  const warnings =
      [...inspectionWarnings(application, {figures: event, tolerance}), ...attachmentWarnings(application)];
  replace(
      page, back, pageHead(title, {status: applicationTag(application.state, certificateState), lead, actions}),
      problem, stateNote(application, isTrader, certificateState), await amendmentNote(ledger, application),
      lostRevisionNote(application),
      check && checkNotes(context, {...check, warnings: [...check.warnings, ...warnings]}),
      isToDecide && !check ? alertBox('progress', translate('new_needs_exporting_office')) : null,
      earlierRequests(application), await applicationSummary(context, {...application, event}, isOpen(application)),
      check?.allocation &&
          allocationCard(check.allocation, {participants: context.countries, companies: context.names}),
      enclosuresCard(application, ledger),
      recordedInspections(application, {figures: application.event, tolerance}, 'application_as_applied'),
      check?.problem ? null : inspection?.element);
}
