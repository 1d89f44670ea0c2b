// The workflow from a form to a signed event: the user fills in the form, reviews a preview with any warnings, and
// signs.
import {EventKind, Fields, Json} from '../proof/wire';
import {actionLabel, moment, translate, translateName} from '../words/words';

import {localizedNames} from './check';
import {complete} from './completion';
import {h, replace} from './dom';
import {shareDraft} from './drafts';
import {eventTable} from './event_table';
import {eventForm, Presets} from './form';
import {Ledger} from './ledger';
import {parameterDefaults} from './parameter_defaults';
import {SavedInput} from './saved_input';
import {Submission} from './submission';

/// Shows an event's form, followed by its preview and signature. Calls `done` once the event is on the ledger.
export async function startEvent(
    ledger: Ledger, place: HTMLElement, name: string, given: Presets, done: (event: Fields) => void): Promise<void> {
  const schema = await ledger.schema();
  const kind = schema.events.find((one) => one.name === name);
  if (!kind) return;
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
      const [[completed], known] = await Promise.all([complete(ledger, [typed]), localizedNames(ledger)]);
      const {event, warnings} = completed ?? {event: typed, warnings: []};
      const dryRun = await ledger.dryRun([event]);
      const table = eventTable(schema, kind, event, known);
      showPreview(ledger, kind, event, table, dryRun.records, warnings, place, title(), form.element, signed);
    });
    if (!given.draft) form.element.addEventListener('input', () => typed.save({...before, ...form.typed()}));
    replace(place, title(), form.element);
    place.querySelector<HTMLElement>('input,select,button')?.focus();
  };
  const found = given.draft ? undefined : await typed.load();
  if (found)
    offerSavedInput(place, title(), found.time, () => open(found.fields), () => {
      typed.forget();
      open({});
    });
  else
    open({});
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
  const [known, dryRun] = await Promise.all([localizedNames(ledger), ledger.dryRun([event])]);
  const table = eventTable(schema, kind, event, known);
  showPreview(ledger, kind, event, table, dryRun.records, [], place, h('p'), h('p'), done);
}

/// Asks whether to restore saved input, so that the user does not unknowingly sign values from an earlier session.
function offerSavedInput(
    place: HTMLElement, title: HTMLElement, time: string, goOn: () => void, drop: () => void): void {
  replace(
      place, title, h('p', {}, translate('typed_found', {time: moment(time)})),
      h('p', {class: 'buttons'}, h('button', {type: 'button', click: goOn}, translate('typed_go_on')),
        h('button', {type: 'button', class: 'quiet', click: drop}, translate('typed_drop'))));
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
  return h('label', {class: 'doubt final'}, box, ' ', translate('preview_final'));
}

/// Returns the state of the event's certificate in the `records` of a dry run. The id of a newly recorded certificate
/// is the last entry in the list of its number's records.
function stateAfter({action, number}: Fields, records: Record<string, Fields>): Json|undefined {
  const entries = (action === 'cert.record' && records[`recordings/${number}`]?.['entries'] || []) as Fields[];
  return records[`certificate/${entries[entries.length - 1]?.['id'] ?? number}`]?.['state'];
}

function showPreview(
    ledger: Ledger, kind: EventKind, event: Fields, table: HTMLElement, records: Record<string, Fields>,
    warnings: string[], place: HTMLElement, title: HTMLElement, form: HTMLElement,
    done: (event: Fields) => void): void {
  const problem = h('p', {class: 'fault', role: 'alert'});
  const after = stateAfter(event, records);
  const step = title.textContent || actionLabel(kind.name, kind.help);
  const share = () =>
      void shareDraft(ledger, event)
          .then((shared) => shared && replace(place, h('p', {class: 'verdict good'}, translate('draft_shared'))))
          .catch((error: unknown) => replace(problem, String(error instanceof Error ? error.message : error)));
  const submission = new Submission(ledger, event);
  const signedBefore = h('div');
  void submission.isUnanswered().then(
      (found) => found && replace(signedBefore, h('p', {class: 'doubt'}, translate('preview_unanswered'))));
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
        h('p', {}, after ? translate('becomes', {step, state: translateName(String(after))}) : step), table,
        warnings.map((warning) => h('p', {class: 'doubt'}, warning)), signedBefore,
        h('p', {class: 'help'}, translate('preview_accepted'), ' ', translate('preview_text')), problem,
        irreversibleCheckbox(kind.name, sign),
        h('p', {class: 'buttons noprint'}, sign,
          h('button', {type: 'button', class: 'quiet', click: () => print()}, translate('print')),
          h('button', {type: 'button', class: 'quiet', click: share}, translate('draft_save')),
          h('button', {type: 'button', class: 'quiet', click: () => replace(place, title, form)}, translate('back')))));
  read.focus();
}
