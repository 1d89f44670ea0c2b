// The officer's side of an application: its check against the ledger, and the steps to approve, edit or decline it.
import {SavedInput} from '../account/saved_input';
import {Application, ApplicationContent, declineApplication, Inspection} from '../api/office';
import {Assessment, notChecked} from '../concerns/concern';
import {consigneeWarning} from '../forms/consignee_check';
import {fieldErrorOf} from '../forms/refusals';
import {Fields} from '../proof/wire';
import {nextNumber} from '../records/next_number';
import {isMixedProduction} from '../records/origins';
import {Allocation, refusalWith} from '../signing/allocation';
import {reviewEvent} from '../signing/event_review';
import {completeWithMove} from '../signing/write_off_move';
import {h} from '../ui/dom';
import {Answers, field, FieldError, formCard} from '../ui/fields';
import {navigate} from '../ui/router';
import {openForm, showNotice} from '../ui/step';
import {translate} from '../words/words';

import {messageLettersMax} from './application_form';
import {changesCard} from './application_summary';
import {certificateForm, formValues} from './certificate_form';
import {entriesOf, textOf} from './controls';
import {attachmentWarnings} from './enclosures_card';
import {FormContext} from './form_context';
import {inspectionCard, inspectionDiffers, inspectionWarnings, recordedInspections, Reference} from './inspection_card';
import {InspectionSection, inspectionSection} from './inspection_section';
import {consigneeCard, openIssued} from './new_certificate';
import {numberAndDates, numberSection} from './number_section';

export interface ApplicationCheck {
  event: Fields;                  ///< the applied fields, with those that the node fills in
  problem: FieldError|undefined;  ///< why the ledger would refuse the certificate
  warnings: string[];
  notes: string[];
  assessment: Assessment;
  allocation: Allocation|undefined;
}

/// Returns the application, marked as allocated if it has imported goods and names no sources. A program that submits
/// an application may leave out that mark.
export function withImpliedAllocation({fields}: FormContext, application: Application): Application {
  const {event} = application;
  const isImplied = fields.has('allocated') && (event['basis'] === 'reexport' || isMixedProduction(event)) &&
      entriesOf(event['sources']).length === 0;
  return isImplied ? {...application, event: {...event, allocated: true}} : application;
}

/// Returns the number that an officer has reserved, unless another certificate has taken it, or else the next one.
async function numberFor(context: FormContext, {number}: Application): Promise<string> {
  const isFree = number && (await context.ledger.query('certificates', {number})).length === 0;
  return isFree ? number : nextNumber(context);
}

/// Adds what ties a certificate to its application, and what the applicant may not choose.
function issueFor(application: Application, fields: Fields): Fields {
  return {
    ...fields,
    action: 'cert.issue',
    exporter_trader: application.trader,
    private_digest: application.private_digest
  };
}

/// Returns the certificate as it was applied for. The applicant may not see the origins of all sources.
async function issueAsApplied(context: FormContext, application: Application): Promise<Fields> {
  const {event} = application;
  const named = isMixedProduction(event) ? [] : entriesOf(event['sources']);
  const origin = await context.stock.sharedOrigin(named.map(({number}) => textOf(number)));
  return issueFor(application, {...origin ? {origin} : {}, ...event, number: await numberFor(context, application)});
}

/// Dry-runs the certificate as it was applied for. Throws Refusal if the node does not respond.
export async function checkApplication(context: FormContext, application: Application): Promise<ApplicationCheck> {
  const event = await issueAsApplied(context, application);
  const [completed] = await completeWithMove(
      context.ledger, [event], {isDryRun: true, hasConsigneeName: application.consignee.name !== ''});
  return {
    event: completed?.allocation ? event : completed?.event ?? event,
    allocation: completed?.allocation,
    assessment: completed?.assessment ?? notChecked,
    problem: completed?.refusal && fieldErrorOf(refusalWith(completed.refusal, completed.allocation), {}),
    warnings: [
      ...await consigneeWarning(context.ledger, event, application.consignee.name),
      ...completed?.warnings.map(({text}) => text) ?? []
    ],
    notes: completed?.notes.map(({text}) => text) ?? []
  };
}

/// Returns the review's card for an inspection. If that differs from the certificate, the officer must confirm it to
/// sign.
function inspectionReview(inspection: Inspection, reference: Reference) {
  const differs = inspectionDiffers(inspection, reference);
  const box = h('input', {type: 'checkbox', name: 'despite_inspection'});
  const consent = differs ? h('label', {class: 'choice'}, box, translate('inspection_consent')) : null;
  return {
    card: inspectionCard(inspection, reference, 'inspection_certified', consent),
    warnings: differs ? [translate('inspection_warning')] : [],
    check: () => {
      if (differs && !box.checked) throw new Error(translate('inspection_consent_missing'));
    }
  };
}

/// Opens the review of the certificate in `content`. Throws Refusal.
async function reviewApproval(
    context: FormContext, application: Application, content: ApplicationContent, inspection: Inspection,
    saved: {ids: string[]}): Promise<void> {
  const {event, consignee} = content;
  const {id, revision} = application;
  const applied = {...application, event: issueFor(application, application.event)};
  const reference = {figures: event, tolerance: context.tolerance};
  const inspected = inspectionReview(inspection, reference);
  return reviewEvent(context.ledger, event, {
    done: openIssued,
    followUp: {certificate: {number: String(event['number']), consignee, application: {id, revision, inspection}}},
    saved,
    warnings: [
      ...await consigneeWarning(context.ledger, event, consignee.name), ...inspected.warnings,
      ...inspectionWarnings(application, reference), ...attachmentWarnings(application)
    ],
    beforeSigning: async () => inspected.check(),
    content: [
      recordedInspections(application, reference, 'inspection_certified'), inspected.card,
      changesCard(context, applied, content), consigneeCard(consignee)
    ],
    hasConsigneeName: consignee.name !== '',
    hasNoDraft: true
  });
}

export interface InspectionForm {
  element: HTMLElement;
  saved: SavedInput;
  typed(): Fields;
}

/// Creates the form in which the officer enters the inspection, and goes on to the review.
export function inspectionForm(context: FormContext, application: Application): InspectionForm {
  const section = inspectionSection({});
  const saved =
      new SavedInput(context.ledger, {form: 'application.inspect', about: `${application.id}.${application.revision}`});
  const approve = async () => {
    const answers = new Answers();
    const inspection = section.inspection(answers);
    if (answers.errors.length > 0) return answers.errors;
    const event = await issueAsApplied(context, application);
    return reviewApproval(context, application, {...application, event}, inspection, saved);
  };
  const element = formCard(
      saved, section.element, translate('application_approve'), approve, translate('certificate_form_footnote'));
  return {element, saved, typed: section.typed};
}

/// Opens the certificate form with the application's answers, and with the input of the `begun` inspection.
/// Throws Refusal.
export async function editApplication(
    context: FormContext, application: Application, begun: InspectionForm): Promise<void> {
  const [defaults, number] = await Promise.all([numberAndDates(context), numberFor(context, application)]);
  let inspected: InspectionSection;
  const form = certificateForm(context, {
    values: {...formValues(application), ...begun.typed(), number},
    subject: {form: 'application.edit', about: `${application.id}.${application.revision}`},
    asksExporter: false,
    lastSections: (values) => [inspected = inspectionSection(values), numberSection(context, defaults, values)],
    footnote: translate('certificate_form_footnote'),
    submit: (edited, saved) => reviewApproval(
        context, application, {...edited, event: issueFor(application, edited.event)}, inspected.inspection(),
        {ids: [...saved.ids, ...begun.saved.ids]})
  });
  openForm(translate('application_edit_title', {id: application.id}), context.names.ofTrader(application.trader), form);
}

/// Opens the step that asks for the reason to reject an application, or to return it for changes. It continues the
/// `begun` inspection, which is stored with the decision.
export function askReason(
    context: FormContext, application: Application, action: 'reject'|'request_changes',
    begun: InspectionForm|undefined): void {
  const {id, revision, trader} = application;
  const saved = new SavedInput(context.ledger, {form: `application.${action}`, about: `${id}.${revision}`});
  const reason = h('textarea', {name: 'reason', rows: 4, maxlength: messageLettersMax, dir: 'auto'});
  const inspected = begun && inspectionSection(begun.typed(), true);
  const decline = async () => {
    const answers = new Answers();
    const text = reason.value.trim();
    if (text === '') answers.reject(reason, translate('application_reason_missing'));
    const found = inspected?.inspection(answers);
    if (answers.errors.length > 0) return answers.errors;
    const isEntered = found && Object.values(found).some(Boolean);
    await declineApplication(context.ledger, application, action, text, isEntered ? found : undefined);
    saved.discard();
    begun?.saved.discard();
    showNotice(translate(`application_${action}_done`, {id}));
    return navigate('/today?list=applications');
  };
  const hint = translate(`application_${action}_hint`);
  const fields = [field(translate('field_cause'), reason, {hint}), inspected?.element];
  const form = formCard(saved, fields, translate(`application_${action}_send`), decline);
  openForm(translate(`application_${action}_title`, {id}), context.names.ofTrader(trader), form);
  reason.focus();
}
