// The workflow from a form to a signed event: the user fills in the form, reviews a review with any warnings, and
// signs.
import {Ledger} from '../api/ledger';
import {reviewEvent, reviewExactEvents} from '../forms/event_review';
import {carriesValue} from '../proof/prices';
import {EventKind, Fields} from '../proof/wire';
import {h, replace} from '../ui/dom';
import {pageHead} from '../ui/layout';
import {closeStep} from '../ui/step';
import {actionLabel, moment, translate} from '../words/words';

import {complete} from './completion';
import {afterPriceWarning} from './confidentiality';
import {eventForm, Presets} from './form';
import {parameterDefaults} from './parameter_defaults';
import {reviewPresets} from './review_texts';
import {SavedInput} from './saved_input';

export {reviewEvent, reviewEvents, reviewExactEvents} from '../forms/event_review';
export {fieldErrorOf} from '../forms/refusals';

/// Shows an event's form, followed by its review and signature. Calls `done` once the event is on the ledger.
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
    closeStep(place);
    replace(place);
    done(event);
  };
  const open = (before: Fields) => {
    const values = {...given.values, ...before};
    const form = eventForm(ledger, schema, kind, {...given, values}, async (filled) => {
      const typed = given.finish ? given.finish(filled.read()) : filled.read();
      await reviewEvent(ledger, typed, {done: signed, action: given.label});
    });
    if (!given.draft) form.element.addEventListener('input', () => typed.save({...before, ...form.typed()}));
    replace(place, title(), form.element);
    place.querySelector<HTMLElement>('input,select,button')?.focus();
  };
  const begin = async () => given.draft ? open({}) : withSavedInput(typed, place, open, title());
  if (carriesValue(schema, kind))
    await afterPriceWarning(ledger, place, begin);
  else
    await begin();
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

/// Shows the review of the exact event that an adopted motion authorises. There is no form, because nothing may
/// change.
export async function carryOut(
    ledger: Ledger, place: HTMLElement, name: string, values: Fields, done: (event: Fields) => void): Promise<void> {
  await reviewExactEvents(ledger, [{action: name, ...values}], {done}, place);
}

/// Calls `open` with the input that was saved earlier, or with no fields. If there is saved input, first asks in
/// `place`, below `title`, whether to restore it, so that the user does not unknowingly sign old values.
export async function withSavedInput(
    saved: SavedInput, place: HTMLElement, open: (fields: Fields) => void, title?: HTMLElement): Promise<void> {
  const found = await saved.load();
  if (!found) return open({});
  const startAgain = () => {
    saved.forget();
    open({});
  };
  const resume =
      h('button', {type: 'button', class: 'primary', click: () => open(found.fields)}, translate('typed_go_on'));
  const question =
      h('div', {class: 'card pad stack'}, h('p', {}, translate('typed_found', {time: moment(found.time)})),
        h('p', {class: 'row'}, resume, h('button', {type: 'button', click: startAgain}, translate('typed_drop'))));
  replace(place, h('div', {class: 'narrow stack'}, title, question));
  resume.focus();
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
  return pageHead(label);
}
