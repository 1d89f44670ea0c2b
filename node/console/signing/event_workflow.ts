// The workflow from a form to a signed event: the user fills in the form, checks the review, and signs.

import {receiptNeedsCause} from '../api/actions';
import {Ledger} from '../api/ledger';
import {publicationOffer} from '../documents/reports';
import {eventForm, EventForm, Presets} from '../forms/event_form';
import {afterPriceWarning} from '../forms/price_warning';
import {loadFigures, withoutMeasurements, withRequiredCause} from '../forms/receipts';
import {carriesValue} from '../proof/prices';
import {Fields} from '../proof/wire';
import {Child, h, replace} from '../ui/dom';
import {pageHead} from '../ui/layout';
import {closeStep, openStep} from '../ui/step';
import {actionLabel, translate} from '../words/words';

import {complete, warningsAbout} from './completion';
import {openRecordingDraft} from './drafts';
import {reviewEvent, reviewExactEvents, ReviewOptions} from './event_review';
import {exporterFields, exporterWarnings, linkExporter, splitExporter} from './exporter_name';
import {FollowUp} from './follow_up';
import {reviewPresets} from './unpublished_texts';

/// Shows a form below its heading and `above`, in one column, and moves the focus to its first field.
function showForm(place: HTMLElement, heading: HTMLElement, form: EventForm, above?: Child): void {
  replace(place, h('div', {class: 'narrow stack'}, heading, above, form.element));
  form.element.querySelector<HTMLElement>('input,select,button')?.focus({preventScroll: true});
}

/// Removes a form whose event is on the ledger, so that it cannot be signed again if the page is slow to redraw.
function closeForm(place: HTMLElement): void {
  closeStep(place);
  replace(place);
}

/// Asks for a receipt's reason only if the ledger needs one. Throws Refusal.
async function withReceiptCause(ledger: Ledger, name: string, presets: Presets): Promise<Presets> {
  const number = name === 'receipt.confirm' && String(presets.values['number'] ?? '');
  const [certificate] = number ? await ledger.query('certificates', {number}) : [];
  if (!number || !certificate) return presets;
  const isNeeded = presets.missing?.includes('cause') ?? await receiptNeedsCause(ledger, number);
  return isNeeded ? withRequiredCause(presets, certificate) : presets;
}

/// Shows an event's form in `place`, followed by its review. Calls `done` once the event is on the ledger.
export async function startEvent(
    ledger: Ledger, place: HTMLElement, name: string, presets: Presets, done: ReviewOptions['done'],
    followUp?: FollowUp): Promise<void> {
  replace(place, h('p', {}, translate('loading')));
  const schema = await ledger.schema();
  const kind = schema.events.find((one) => one.name === name);
  if (!kind) return;
  const given =
      withoutMeasurements(name, reviewPresets(ledger, schema, name, await withReceiptCause(ledger, name, presets)));
  const number = given.hidden?.includes('number') ? String(given.values['number']) : '';
  const subject = number || (given.hidden?.includes('id') ? String(given.values['id'] ?? '') : '');
  const heading = () => pageHead(given.label ?? actionLabel(kind.name), {lead: subject});
  const [figures, documents, seller] = await Promise.all([
    loadFigures(ledger, name, given.values['number']),
    name === 'review.publish' && subject ? publicationOffer(ledger, subject) : given.documents,
    exporterFields(ledger, name, number)
  ]);
  const signed: typeof done = (...result) => {
    closeForm(place);
    done(...result);
  };
  const review = async (filled: EventForm) => {
    const exporter = splitExporter(filled.read());
    const typed = given.finish ? given.finish(exporter.event) : exporter.event;
    const attachments = await filled.attachments();
    const saved = {ids: [...filled.saved.ids, ...given.follows?.ids ?? []]};
    const content = [given.context?.() ?? figures?.(typed), exporter.summary];
    await reviewEvent(ledger, typed, {
      done: signed,
      action: given.label,
      content,
      warnings: exporterWarnings(seller, filled.read()),
      attachments,
      saved,
      followUp: {...followUp, ...exporter.followUp}
    });
  };
  const open = () => {
    const moreFields = [...given.moreFields ?? [], ...seller.fields];
    const values = {...seller.values, ...given.values};
    const form = eventForm(ledger, schema, kind, {...given, values, documents, moreFields}, review);
    linkExporter(form.element, seller);
    const above = figures && h('div', {}, figures(form.read()));
    if (above) form.element.addEventListener('input', () => replace(above, figures(form.read())));
    showForm(place, heading(), form, given.context?.() ?? above);
  };
  if (!carriesValue(schema, kind)) return open();
  const warning = h('div');
  replace(place, h('div', {class: 'narrow stack'}, heading(), warning));
  await afterPriceWarning(ledger, warning, open);
}

/// Proposes an event in a motion: shows the event's form with the initial `values`, and then the form of the motion
/// that carries it.
export async function propose(
    ledger: Ledger, place: HTMLElement, name: string, done: (event: Fields) => void,
    values: Fields = {}): Promise<void> {
  const schema = await ledger.schema();
  const kind = schema.events.find((one) => one.name === name);
  if (!kind) return;
  const signed = (event: Fields) => {
    closeForm(place);
    done(event);
  };
  const about = [
    'proposed', name, ...Object.values(values).map((value) => typeof value === 'string' ? value : JSON.stringify(value))
  ].join(' ');
  const form = eventForm(ledger, schema, kind, {values, hidden: ['motion'], about}, async (filled) => {
    const [completed] = await complete(ledger, [filled.read()]);
    const finish = (motion: Fields) => ({...motion, event: {...completed?.event, motion: motion['id'] ?? ''}});
    const [draft] = await complete(ledger, [finish({action: 'motion.open', id: 'draft'})]);
    const closes = draft?.event['closes'] ?? '';
    const presets = {values: {closes}, hidden: ['subject'], finish, documents: {attachments: filled.attachments}};
    await startEvent(
        ledger, openStep(), 'motion.open', {...presets, about, earlierAbout: '', follows: filled.saved}, signed);
  });
  showForm(place, pageHead(actionLabel(kind.name), {lead: translate('motion_follows')}), form);
}

/// Shows the review of the exact event that an adopted motion authorises. There is no form, because nothing may
/// change.
export async function carryOut(
    ledger: Ledger, place: HTMLElement, name: string, values: Fields, done: (event: Fields) => void): Promise<void> {
  const event = {action: name, ...values};
  await reviewExactEvents(ledger, [event], {done, warnings: await warningsAbout(ledger, event)}, place);
}

/// Opens a colleague's draft for review and signature. The office in the draft (`body` in the schema) is replaced by
/// the user's own office. The node's draft `draftId` is deleted once the event is on the ledger.
export async function openDraft(
    ledger: Ledger, place: HTMLElement, draft: Fields, signed: (event: Fields) => void,
    draftId?: number): Promise<void> {
  const {action, ...values} = draft;
  if (typeof action !== 'string') throw new Error(translate('draft_bad'));
  if (action === 'cert.record') return openRecordingDraft(draft, draftId);
  if ('body' in values) values['body'] = ledger.key?.holder ?? '';
  await startEvent(ledger, place, action, {values, hidden: ['body'], draft: true}, signed, {draftId});
}
