// The workflow from a form to a signed event: the user fills in the form, reviews a preview with any warnings, and
// signs.
import {Ledger, Refusal} from '../api/ledger';
import {carriesValue, valueField, withoutPrices} from '../proof/prices';
import {EventKind, Fields, Json, Schema} from '../proof/wire';
import {Child, h, replace} from '../ui/dom';
import {actionLabel, moment, translate, translateName} from '../words/words';

import {localizedNames} from './check';
import {complete} from './completion';
import {afterPriceWarning, isConfidential} from './confidentiality';
import {shareDraft} from './drafts';
import {EncryptionCheck} from './encryption';
import {eventTable} from './event_table';
import {eventForm, Presets} from './form';
import {parameterDefaults} from './parameter_defaults';
import {PrivateText, reviewPresets, savePrivateText, withoutPrivateText} from './review_texts';
import {SavedInput} from './saved_input';
import {Submission} from './submission';

/// What the user reviews before signing.
export interface Preview {
  kind: EventKind;
  event: Fields;     ///< the event in plaintext
  signed: Fields[];  ///< the events of the envelope
  content: Child;
  records: Record<string, Fields>;  ///< the result of the dry run
  warnings: string[];
  text?: PrivateText|undefined;  ///< a text that is saved as a file when the user signs
  hasNoDraft?: boolean;          ///< true if a colleague cannot open `event` in a form
}

/// Completes a typed event, encrypts its price if the network requires that, and dry-runs it. Throws Refusal.
async function prepare(ledger: Ledger, schema: Schema, kind: EventKind, typed: Fields): Promise<Preview> {
  const {event: sent, text} = await withoutPrivateText(ledger, typed);
  const [[completed], known] = await Promise.all([complete(ledger, [sent]), localizedNames(ledger)]);
  if (!completed) throw new Refusal('UNAVAILABLE', '', translate('no_answer'));
  const signed = await new EncryptionCheck(ledger).eventToSign(completed);
  const {records} = await ledger.dryRun([signed]);
  const isEncrypted = valueField in signed;
  const plain = isConfidential(ledger) && !isEncrypted ? withoutPrices(schema, completed.event) : completed.event;
  const content = [
    eventTable(schema, kind, {...plain, ...text?.fields}, known),
    isEncrypted ? h('p', {class: 'checked'}, translate('encryption_checked')) : null,
    text ? h('p', {class: 'warning'}, translate('review_file_saved', {name: text.fileName})) : null
  ];
  // A draft must have the text and not its digest, because the colleague's page chooses another salt.
  return {kind, event: text ? typed : plain, signed: [signed], content, records, warnings: completed.warnings, text};
}

/// Shows an event's form, followed by its preview and signature. Calls `done` once the event is on the ledger.
export async function startEvent(
    ledger: Ledger, place: HTMLElement, name: string, presets: Presets, done: (event: Fields) => void): Promise<void> {
  const schema = await ledger.schema();
  const kind = schema.events.find((one) => one.name === name);
  if (!kind) return;
  const given = reviewPresets(ledger, schema, name, presets);
  const about = given.about ?? (given.hidden?.includes('number') ? String(given.values['number']) : '');
  const title = () => heading(kind, given.label);
  const typed = await SavedInput.open(ledger, name, about);
  const signed = (event: Fields) => {
    typed.forget();
    done(event);
  };
  const open = (before: Fields) => {
    const values = {...given.values, ...before};
    const form = eventForm(ledger, schema, kind, {...given, values}, async (filled) => {
      const typed = given.finish ? given.finish(filled.read()) : filled.read();
      showPreview(ledger, await prepare(ledger, schema, kind, typed), place, title(), form.element, signed);
    });
    if (!given.draft) form.element.addEventListener('input', () => typed.save({...before, ...form.typed()}));
    replace(place, title(), form.element);
    place.querySelector<HTMLElement>('input,select,button')?.focus();
  };
  const found = given.draft ? undefined : await typed.load();
  const begin = () => found ? offerSavedInput(place, title(), found.time, () => open(found.fields), () => {
    typed.forget();
    open({});
  }) : open({});
  if (carriesValue(schema, kind))
    await afterPriceWarning(ledger, place, begin);
  else
    begin();
  place.scrollIntoView({block: 'nearest'});
}

/// Proposes an event in a motion: shows the event's form, and then the form of the motion that carries it.
export async function propose(
    ledger: Ledger, place: HTMLElement, name: string, done: (event: Fields) => void): Promise<void> {
  const schema = await ledger.schema();
  const kind = schema.events.find((one) => one.name === name);
  if (!kind) return;
  const form = eventForm(ledger, schema, kind, {values: {}, hidden: ['motion']}, async (filled) => {
    const [completed] = await complete(ledger, [filled.read()]);
    const finish = (motion: Fields) => ({...motion, event: {...completed?.event, motion: motion['id'] ?? ''}});
    await startEvent(
        ledger, place, 'motion.open',
        {values: {closes: await earliestClosingTime(ledger)}, hidden: ['subject'], finish}, done);
  });
  replace(place, heading(kind), form.element);
  place.querySelector<HTMLElement>('input,select,button')?.focus();
  place.scrollIntoView({block: 'nearest'});
}

/// Returns the earliest closing time that is valid for a motion opened within the next hour.
async function earliestClosingTime(ledger: Ledger): Promise<string> {
  const hourMs = 3_600_000;
  const [parameters] = await ledger.query('parameters_now');
  const days = Number(parameters?.['objection_days'] ?? parameterDefaults.objection_days);
  return new Date(Date.parse(ledger.status.ledger_time) + (days * 24 + 1) * hourMs).toISOString();
}

/// Shows the preview of the exact event that an adopted motion authorises. There is no form, because nothing may
/// change.
export async function carryOut(
    ledger: Ledger, place: HTMLElement, name: string, values: Fields, done: (event: Fields) => void): Promise<void> {
  const schema = await ledger.schema();
  const kind = schema.events.find((one) => one.name === name);
  if (!kind) return;
  const event = {action: name, ...values};
  const [known, {records}] = await Promise.all([localizedNames(ledger), ledger.dryRun([event])]);
  const content = eventTable(schema, kind, event, known);
  showPreview(ledger, {kind, event, signed: [event], content, records, warnings: []}, place, h('p'), h('p'), done);
}

/// Asks whether to restore saved input, so that the user does not unknowingly sign values from an earlier session.
function offerSavedInput(
    place: HTMLElement, title: HTMLElement, time: string, goOn: () => void, drop: () => void): void {
  replace(
      place, title, h('p', {}, translate('typed_found', {time: moment(time)})),
      h('p', {class: 'row'}, h('button', {type: 'button', click: goOn}, translate('typed_go_on')),
        h('button', {type: 'button', click: drop}, translate('typed_drop'))));
}

/// Opens a colleague's draft for review and signature. The office in the draft (`body` in the schema) is replaced by
/// the user's own office.
export async function openDraft(
    ledger: Ledger, place: HTMLElement, draft: Fields, signed: (event: Fields) => void): Promise<void> {
  const {action, ...values} = draft;
  if (typeof action !== 'string') throw new Error(translate('draft_bad'));
  if ('body' in values) values['body'] = ledger.key?.holder ?? '';
  await startEvent(ledger, place, action, {values, hidden: ['body'], draft: true}, signed);
}

function heading(kind: EventKind, label = actionLabel(kind.name, kind.help)): HTMLElement {
  return h('h2', {}, label);
}

/// Events that no later event can undo.
const irreversibleEvents = new Set([
  'cert.void', 'cert.void_record', 'cert.lost', 'receipt.refuse', 'seizure.forfeit', 'key.revoke', 'node.retire',
  'participant.withdraw', 'participant.merge', 'observer.leave'
]);

/// For an irreversible event, returns a checkbox that must be ticked to enable `button`. Otherwise returns null.
function irreversibleCheckbox(name: string, button: HTMLButtonElement): HTMLElement|null {
  if (!irreversibleEvents.has(name)) return null;
  button.disabled = true;
  const box: HTMLInputElement = h('input', {type: 'checkbox', change: () => button.disabled = !box.checked});
  return h('label', {class: 'warning final'}, box, ' ', translate('preview_final'));
}

/// Returns the state of the event's certificate in the `records` of a dry run. The id of a newly recorded certificate
/// is the last entry in the list of its number's records.
function stateAfter({action, number}: Fields, records: Record<string, Fields>): Json|undefined {
  const entries = (action === 'cert.record' && records[`recordings/${number}`]?.['entries'] || []) as Fields[];
  return records[`certificate/${entries[entries.length - 1]?.['id'] ?? number}`]?.['state'];
}

/// Shows the preview in `place`, with a button that returns to `title` and `form`. Calls `done` once the event is on
/// the ledger.
export function showPreview(
    ledger: Ledger, preview: Preview, place: HTMLElement, title: HTMLElement, form: HTMLElement,
    done: (event: Fields) => void): void {
  const {kind, event, signed, content, records, warnings, text, hasNoDraft} = preview;
  const problem = h('p', {class: 'error', role: 'alert'});
  const after = stateAfter(event, records);
  const step = title.textContent || actionLabel(kind.name, kind.help);
  const share = () =>
      void shareDraft(ledger, event)
          .then((shared) => shared && replace(place, h('p', {class: 'verdict good'}, translate('draft_shared'))))
          .catch((error: unknown) => replace(problem, String(error instanceof Error ? error.message : error)));
  // A private text has a new salt each time, so an earlier envelope would not match the file that is saved now.
  const submission = new Submission(ledger, text ? signed[0] ?? event : event, signed);
  const signedBefore = h('div');
  void submission.isUnanswered().then(
      (found) => found && replace(signedBefore, h('p', {class: 'warning'}, translate('preview_unanswered'))));
  // Show the confirmation before calling `done`. If the redraw then fails, the user still sees that the event is on the
  // ledger.
  const accepted = () => {
    replace(place, h('p', {class: 'verdict good'}, translate('sent')));
    done(event);
  };
  const sign: HTMLButtonElement =
      h('button', {
        type: 'button',
        click: () => {
          sign.disabled = true;
          replace(problem);
          if (text) savePrivateText(text);
          submission.send().then(accepted, (error: unknown) => {
            replace(problem, translate('failed', {why: error instanceof Error ? error.message : String(error)}));
            sign.disabled = false;
          });
        }
      },
        translate('sign'));
  // Focus the heading and not the Sign button, so that pressing Enter twice cannot sign an unread preview.
  const read = h('h2', {tabindex: -1}, translate('preview'));
  replace(
      place,
      h('section', {class: 'preview', 'aria-live': 'polite', 'data-mark': translate('draft_mark')}, read,
        h('p', {}, after ? translate('becomes', {step, state: translateName(String(after))}) : step), content,
        warnings.map((warning) => h('p', {class: 'warning'}, warning)), signedBefore,
        h('p', {class: 'soft'}, translate('preview_accepted'), ' ', translate('preview_text')), problem,
        irreversibleCheckbox(kind.name, sign),
        h('p', {class: 'row noprint'}, sign, h('button', {type: 'button', click: () => print()}, translate('print')),
          hasNoDraft ? null : h('button', {type: 'button', click: share}, translate('draft_save')),
          h('button', {type: 'button', click: () => replace(place, title, form)}, translate('back')))));
  read.focus();
}
