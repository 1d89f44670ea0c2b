// The forms that add a document, change its audience, withdraw it, and upload its file again. Each opens as a step.
import {SavedInput} from '../account/saved_input';
import {Ledger} from '../api/ledger';
import {Attachment, uploadAll, uploadedLines} from '../documents/attachments';
import {audienceChoice} from '../documents/audience';
import {FileField} from '../documents/file_field';
import {FilePicker} from '../documents/file_picker';
import {publishedReviewOf} from '../documents/reports';
import {fieldErrorOf} from '../forms/refusals';
import {Fields} from '../proof/wire';
import {reviewEvents} from '../signing/event_review';
import {startEvent} from '../signing/event_workflow';
import {Child, h, replace} from '../ui/dom';
import {FieldError, formCard, unsaved} from '../ui/fields';
import {progressBar} from '../ui/progress';
import {navigate, redraw} from '../ui/router';
import {openForm, openStep, showNotice} from '../ui/step';
import {actionLabel, translate} from '../words/words';

/// Renders a form that leads to the review of one `document.add`, and then to the document's page. A form that
/// begins with the choice of a file has no `saved` input.
function additionForm(
    ledger: Ledger, action: string, content: Child,
    source: {check(errors: FieldError[]): void, attachment(): Attachment|undefined}, saved?: SavedInput): HTMLElement {
  const submit = async () => {
    const errors: FieldError[] = [];
    source.check(errors);
    const attachment = source.attachment();
    if (errors.length > 0 || !attachment) return errors;
    const {digest} = attachment;
    const attachments = [{...attachment, review: await publishedReviewOf(ledger, digest)}];
    const done = () => navigate(`/document/${ledger.key?.party}-${digest}`);
    return reviewEvents(ledger, [], {attachments, action, saved, done})
        .catch((error: unknown) => [fieldErrorOf(error, {})]);
  };
  return formCard(saved ?? unsaved, content, translate('go_on'), submit, translate('check_follows'));
}

/// Opens the form that adds a document. `expected` is the digest that the file must have, and `file` is a file that
/// the user has already chosen.
export function openAddition(ledger: Ledger, expected?: string, file?: File): void {
  const field = new FileField(ledger, {name: 'document', upload: 'always', expected});
  const action = actionLabel('document.add');
  const form = additionForm(ledger, action, h('div', {class: 'attach'}, field.picker.element, field.details), field);
  field.picker.acceptDrops(form);
  openForm(action, translate(expected ? 'document_add_expected' : 'document_add_lead'), form);
  if (file) field.picker.choose(file);
}

/// Opens the form that changes who may read the party's own document. Throws Refusal.
export async function openAudienceChange(ledger: Ledger, name: string, {digest, bytes, type}: Fields): Promise<void> {
  const file = {name, digest: String(digest), bytes: Number(bytes), type: String(type), content: undefined};
  const choice = await audienceChoice(ledger, file, {name: 'document-audience'});
  const action = translate('document_change');
  const saved = new SavedInput(ledger, {form: 'document.audience', about: file.digest});
  openForm(action, h('bdi', {}, name), additionForm(ledger, action, choice.element, choice, saved));
}

export function openWithdrawal(ledger: Ledger, digest: string): Promise<void> {
  const notice = `${translate('document_withdraw_notice')} ${translate('document_withdraw_public')}`;
  const presets = {values: {digest}, hidden: ['digest'], about: digest, notice};
  return startEvent(ledger, openStep(), 'document.withdraw', presets, redraw);
}

/// Opens the form that uploads a missing file again. It signs nothing, because the ledger already lists the document.
export function openRepair(ledger: Ledger, digest: string): void {
  const picker = new FilePicker({name: 'document-file', expected: digest});
  const status = h('div', {role: 'status'});
  const submit = async () => {
    const errors: FieldError[] = [];
    picker.check(errors, true);
    if (errors.length > 0 || !picker.file) return errors;
    const files = [picker.file];
    await uploadAll(ledger, files, (...progress) => replace(status, progressBar(...progress)))
        .finally(() => replace(status));
    showNotice(translate('document_uploaded'), uploadedLines(ledger, files));
    redraw();
    return [];
  };
  const form = formCard(unsaved, [picker.element, status], translate('document_upload_again'), submit);
  picker.acceptDrops(form);
  openForm(translate('document_upload_again'), translate('document_add_expected'), form);
}
