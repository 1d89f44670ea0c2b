// The trader's side of an application: the form, the check of the answers, and the withdrawal.
import {SavedInput} from '../account/saved_input';
import {AttachmentLimits} from '../api/attachments';
import {Ledger, Refusal} from '../api/ledger';
import {Application, ApplicationContent, isOwnOfficer, isOwnTrader, submitApplication, withdrawApplication} from '../api/office';
import {optional} from '../api/optional_data';
import {localizedNames} from '../api/participant_names';
import {mergedAssessment} from '../concerns/concern';
import {concernPanel} from '../concerns/panel';
import {consigneeWarning} from '../forms/consignee_check';
import {Fields, toHex} from '../proof/wire';
import {warningsAbout} from '../signing/completion';
import {Child, h, replace} from '../ui/dom';
import {field, formCard, unsaved} from '../ui/fields';
import {navigate, redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {openForm, showNotice} from '../ui/step';
import {translate} from '../words/words';

import {applicationSummary} from './application_summary';
import {certificateForm, formValues} from './certificate_form';
import {Section, textOf} from './controls';
import {enclosuresCard} from './enclosures_card';
import {EnclosuresSection, enclosuresSection} from './enclosures_section';
import {FormContext} from './form_context';

/// The node's limit for a remark or a reason.
export const messageLettersMax = 2_000;
const requestIdBytes = 16;

/// Returns an explanation if this node keeps no applications for the signed-in key, and otherwise null.
export async function whyNoApplications(ledger: Ledger): Promise<HTMLElement|null> {
  if (isOwnOfficer(ledger) || isOwnTrader(ledger)) return null;
  const {key, status} = ledger;
  if (!key || !['trader', 'body', 'root'].includes(key.kind))
    return alertBox('attention', translate('applications_not_for_key'));
  const countries = await localizedNames(ledger);
  const named = (code: string) => ({who: countries.get(code) ?? code});
  return alertBox(
      'attention', h('h2', {}, translate('applications_elsewhere')),
      h('p', {}, translate('applications_this_node', named(status.participant))),
      h('p', {}, translate('applications_own_node', named(key.party))));
}

/// The request ID is saved with the input, so that a retry after a reload does not create a second application.
function remarkSection(values: Fields, requestId: () => string): Section {
  const remark = h('textarea', {name: 'remark', rows: 3, maxlength: messageLettersMax, dir: 'auto'});
  remark.value = textOf(values['remark']);
  return {
    element: h('section', {}, field(translate('application_remark'), remark, {isOptional: true})),
    read: () => ({}),
    typed: () => ({remark: remark.value, request_id: requestId()})
  };
}

/// Names the file or the reference that the node has refused, because the step has no field for it.
function namedRefusal(error: unknown, {attachments, references}: ApplicationContent): unknown {
  if (!(error instanceof Refusal)) return error;
  const [, list, at] = /^(attachments|references)\[(\d+)\]/.exec(error.field) ?? [];
  const name = list === 'attachments' ? attachments?.[Number(at)]?.name : references?.[Number(at)]?.text;
  return name ? new Error(`${name}: ${error.message}`) : error;
}

/// Opens the step in which the trader checks the answers and submits them.
async function checkAnswers(
    context: FormContext, content: ApplicationContent,
    {saved, requestId, earlier}: {saved: SavedInput, requestId: string, earlier: Application|undefined}):
    Promise<void> {
  const {ledger} = context;
  const submit = async () => {
    const {id} = await submitApplication(ledger, content, requestId, earlier).catch((error: unknown) => {
      throw namedRefusal(error, content);
    });
    saved.discard();
    showNotice(translate('application_sent', {id}));
    navigate(`/application/${id}`);
  };
  const shown = {...content, event: {...content.event, exporter_trader: ledger.key?.holder ?? ''}};
  // The office checks the application again, so the trader may submit it even if the node gives no advice now.
  const advice =
      warningsAbout(ledger, {...shown.event, action: 'cert.issue'}, {hasConsigneeName: content.consignee.name !== ''});
  const [named, warnings, summary] = await Promise.all([
    consigneeWarning(ledger, shown.event, content.consignee.name), optional(advice, []),
    applicationSummary(context, shown, true)
  ]);
  const step = openForm(
      translate('application_check'), translate('application_check_lead'),
      concernPanel(mergedAssessment([]), context.countries, {warnings: [...named, ...warnings]}), summary,
      content.attachments && enclosuresCard(content),
      formCard(unsaved, h('p', {}, translate('application_declaration')), translate('application_submit'), submit));
  step.classList.add('check-answers');
}

/// Shows the form in `place`, below `note`. `values` come from the page's address.
/// `earlier` is the application that the form revises.
export function showApplicationForm(
    context: FormContext, limits: AttachmentLimits, place: HTMLElement,
    {values, note, earlier}: {values?: Fields, note?: Child, earlier?: Application}): void {
  let requestId = '';
  let enclosed: EnclosuresSection|undefined;
  const lastSections = (given: Fields) => {
    requestId = textOf(given['request_id']);
    enclosed = enclosuresSection(context.ledger, limits, given);
    return [enclosed, remarkSection(given, () => requestId)];
  };
  const submit = async (content: ApplicationContent, saved: SavedInput) => {
    requestId ||= toHex(crypto.getRandomValues(new Uint8Array(requestIdBytes)));
    await saved.save();
    await checkAnswers(context, {...content, ...enclosed?.enclosures()}, {saved, requestId, earlier});
  };
  const about = earlier ? `${earlier.id}.${earlier.revision}` : '';
  const {references = [], attachments = []} = earlier ?? {};
  const form = certificateForm(context, {
    values: values ?? (earlier ? {...formValues(earlier), remark: earlier.remark, references, attachments} : {}),
    subject: {form: 'application', about, link: values ? location.search : ''},
    asksExporter: false,
    lastSections,
    footnote: translate('application_form_footnote'),
    submit
  });
  replace(place, note, form);
}

/// Opens the step in which the trader revises an application. `reason` repeats what the office asked for.
export function reviseApplication(
    context: FormContext, limits: AttachmentLimits, earlier: Application, reason: Child): void {
  const place = h('div', {class: 'stack'});
  openForm(translate('application_edit_title', {id: earlier.id}), null, place);
  showApplicationForm(context, limits, place, {earlier, note: reason});
}

/// Opens the step in which the trader confirms the withdrawal of an application.
export function confirmWithdrawal(ledger: Ledger, application: Application): void {
  const withdraw = async () => {
    await withdrawApplication(ledger, application);
    showNotice(translate('application_withdrawn', {id: application.id}));
    redraw();
  };
  openForm(
      translate('application_withdraw_title', {id: application.id}), null,
      formCard(
          unsaved, h('p', {}, translate('application_withdraw_text')), translate('application_withdraw'), withdraw));
}
