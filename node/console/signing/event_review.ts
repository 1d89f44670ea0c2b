// Prepares typed events for the review step, and signs them in one envelope.
import {discardSavedInput} from '../account/input_storage';
import {loadCompanyNames} from '../api/company_names';
import {isConfidential} from '../api/confidentiality';
import {Change, Correction} from '../api/corrections';
import {dryRunEnvelope} from '../api/envelopes';
import {isDrastic, isIrreversible} from '../api/irreversible';
import {Ledger, Refusal} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {Assessment, mergedAssessment, Names, withCompanies} from '../concerns/concern';
import {additionOf, Attachment, attachmentCard, audienceWarning, uploadAll, uploadedLines} from '../documents/attachments';
import {refusalOfEvent} from '../forms/refusals';
import {kindOf, valueField, withoutPrices} from '../proof/prices';
import {EventKind, Fields, Json, Schema} from '../proof/wire';
import {stateTag} from '../records/certificate_link';
import {eventTable} from '../records/event_table';
import {withOriginNames} from '../records/origins';
import {Child, h, replace} from '../ui/dom';
import {card} from '../ui/layout';
import {Progress} from '../ui/progress';
import {closeStep, extendNotice, openStep, showNotice} from '../ui/step';
import {actionLabel, optionalText, translate} from '../words/words';

import {allocationCard, drawsOf, refusalWith} from './allocation';
import {complete} from './completion';
import {correctionCards, finalPartiesCard, mayCorrect, uncorrectableNote} from './correction_review';
import {draftOf, shareDraft} from './drafts';
import {EncryptionCheck} from './encryption';
import {FollowUp} from './follow_up';
import {hasNewConcerns, Reviewed, shownIds} from './reassessment';
import {reportNewConcern, showReview} from './review_step';
import {Submission} from './submission';
import {PrivateText, savePrivateText, withoutPrivateText} from './unpublished_texts';
import {completeWithMove, moveLength} from './write_off_move';

export interface ReviewOptions {
  /// What must happen once the events are on the ledger, even if the user learns that only after a reload.
  followUp?: FollowUp|undefined;
  /// Called if this page sees the events reach the ledger, with the first event as the node completed it. The review
  /// has closed and a notice is shown by then; the callback may show its own.
  done: (event: Fields, correction?: Correction) => void;
  saved?: {ids: string[]}|undefined;  ///< the form's saved input, which is deleted once the events are on the ledger
  title?: string;
  action?: string|undefined;  ///< replaces the event's usual name
  signLabel?: string;
  meaning?: Child;        ///< what the user states by signing
  content?: Child;        ///< cards to show above the events' fields
  hidesFields?: boolean;  ///< true if `content` already shows all that is signed
  warnings?: Child[];     ///< shown before the node's own warnings
  /// Runs before the events are signed, but not before they are resent. If it throws, nothing is signed.
  beforeSigning?: () => Promise<void>;
  hasNoDraft?: boolean;        ///< true if a colleague cannot sign in the user's place
  draftFields?: Fields;        ///< further keys to store with a draft
  hasConsigneeName?: boolean;  ///< true if the office's records will name the certificate's consignee
  isWide?: boolean;
  /// Renders the button that leads from a correction's change back to its field.
  editButton?: (change: Pick<Change, 'field'>) => Child;
  /// Gets an error that followed the click on Sign. If it returns true, the review does not show the error.
  recover?: (error: unknown, review: HTMLElement) => Promise<boolean>;
  attachments?: Attachment[];  ///< documents to upload, and to add in the same envelope after the events
}

/// An event that is ready to be signed.
interface Prepared {
  kind: EventKind;
  event: Fields;             ///< the event in plaintext
  signed: Fields;            ///< the event as it goes into the envelope
  shown?: Fields;            ///< the fields to show, if they differ from `event`
  draft?: Fields|undefined;  ///< the fields to save for a colleague, if they differ from `event`
  card?: Child;              ///< replaces the table of the event's fields
  warnings: Child[];
  notes?: Child[];
  reviewed?: Reviewed|undefined;  ///< absent if the event has no certificate, source, correction or allocation
  hasStop?: boolean;              ///< true if the event releases goods that have a stop
  text?: PrivateText|undefined;   ///< a text that is saved as a file when the user signs
}

function eventKind(schema: Schema, event: Fields): EventKind {
  const kind = kindOf(schema, event);
  if (!kind) throw new Error(translate('draft_bad'));
  return kind;
}

/// Throws Refusal if a drastic event has a field for a reason, and that field is empty.
function checkReason(schema: Schema, event: Fields): void {
  const kind = eventKind(schema, event);
  if (isDrastic(kind) && !event['cause'] && schema.messages[kind.message]?.some(({json}) => json === 'cause'))
    throw new Refusal('MISSING_FIELD', 'cause', translate('reason_required'));
}

/// Completes typed events, and encrypts their prices if the network requires that. Throws Refusal.
async function prepare(
    ledger: Ledger, schema: Schema, typed: Fields[], {hasConsigneeName}: ReviewOptions): Promise<Prepared[]> {
  if (typed.length === 0) return [];
  for (const event of typed) checkReason(schema, event);
  const sent = await Promise.all(typed.map((event) => withoutPrivateText(ledger, event)));
  const all = await completeWithMove(
      ledger, sent.map(({event}) => event), {hasConsigneeName, isDryRun: typed.some(mayCorrect)});
  if (all.length !== typed.length) throw new Refusal('UNAVAILABLE', '', translate('no_answer'));
  const check = new EncryptionCheck(ledger);
  const prepared = await Promise.all(all.map(async(completed, at): Promise<Prepared> => {
    const {correction, allocation, onLedger, refusal} = completed;
    // The usual advice for this refusal, to take the next number, would count the shipment twice.
    const recorded = completed.warnings.find(({code}) => code === 'recorded_export');
    if (refusal && recorded) throw new Refusal('DUPLICATE_NUMBER', `events[${at}].event.number`, recorded.text);
    // The node refuses the value, or wants the user's own instead of its default.
    const value = completed.warnings.find(({field}) => field === 'usd');
    if (value && (refusal ? refusal.field === 'usd' : completed.filled.includes('usd')))
      throw new Refusal('BAD_AMOUNT', `events[${at}].event.usd`, value.text, false, refusal?.explanation);
    // The refusal of a completed event names the field, but not the event.
    if (refusal)
      throw refusalWith(
          {...refusal, field: `events[${at}].event.${refusal.field.replace(/^events\[\d+\]\.\w+\.?/, '')}`},
          allocation);
    if (correction && onLedger)
      throw new Refusal('EXISTS_ALREADY', '', translate('correct_repeated', {id: correction.id}));
    const signed = await check.eventToSign(completed);
    const dropsPrices = isConfidential(ledger) && !(valueField in signed);
    const plain = dropsPrices ? withoutPrices(schema, completed.event) : completed.event;
    const text = sent[at]?.text;
    // A draft must have the text and not its digest, because the colleague's page chooses another salt.
    const event = text ? typed[at] as Fields : plain;
    return {
      kind: eventKind(schema, event),
      event,
      signed,
      draft: draftOf(event, completed),
      // The digest that ties a certificate to its application means nothing to the officer.
      shown: {...plain, ...text?.fields, ...plain['action'] === 'cert.issue' ? {private_digest: ''} : {}},
      warnings: completed.warnings.map(({text}) => text),
      notes: completed.notes.map(({text}) => text),
      reviewed: plain['number'] || plain['sources'] || correction || allocation ? {
        event: completed.typed,
        assessment: completed.assessment,
        warnings: completed.warnings,
        correction,
        allocation
      } :
                                                                                  undefined,
      hasStop: completed.stops.length > 0,
      text
    };
  }));
  return [...(all[0]?.move?.events ?? []).map((event) => prepareExact(schema, event)), ...prepared];
}

function prepareExact(schema: Schema, event: Fields): Prepared {
  return {kind: eventKind(schema, event), event, signed: event, warnings: []};
}

function prepareAttachment(schema: Schema, attachment: Attachment): Prepared {
  const warnings = [audienceWarning(attachment)];
  return {...prepareExact(schema, additionOf(attachment)), card: attachmentCard(attachment), warnings};
}

function mayDryRun(ledger: Ledger): boolean {
  return ledger.key?.kind !== 'delegate' || ledger.status.log_readers !== 'members';
}

/// Returns the node's warning if the files leave little of the document quota. Throws Refusal.
async function quotaWarnings(ledger: Ledger, all: Prepared[]): Promise<string[]> {
  const additions = all.filter(({kind}) => kind.name === 'document.add').map(({signed}) => signed);
  if (additions.length === 0 || !mayDryRun(ledger)) return [];
  // In a dry run, the last warning also counts the earlier files.
  const completed = await complete(ledger, additions, {isDryRun: true});
  return completed.flatMap(({warnings}) => warnings.filter(({code}) => code === 'document_quota'))
      .slice(-1)
      .map(({text}) => text);
}

/// Returns the state of the event's certificate in the `records` of a dry run. The id of a newly recorded certificate
/// is the last entry in the list of its number's records.
function stateAfter({action, number}: Fields, records: Record<string, Fields>): Json|undefined {
  const entries = (action === 'cert.record' && records[`recordings/${number}`]?.['entries'] || []) as Fields[];
  return records[`certificate/${entries[entries.length - 1]?.['id'] ?? number}`]?.['state'];
}

/// Dry-runs the events. A delegate on a members-only network may not do that, but may add documents, and the node
/// checks an upload's size and quota before it reads the file. Throws Refusal.
async function dryRun(ledger: Ledger, all: Prepared[]): Promise<{records: Record<string, Fields>}> {
  if (!mayDryRun(ledger) && all.every(({kind}) => kind.name === 'document.add')) return {records: {}};
  return dryRunEnvelope(ledger, all.map(({signed}) => signed));
}

/// Dry-runs the events, and renders a card with the fields of each. Throws Refusal.
async function eventCards(ledger: Ledger, all: Prepared[], {action, hidesFields}: ReviewOptions): Promise<Child> {
  const [schema, known, companies, {records}] =
      await Promise.all([ledger.schema(), localizedNames(ledger), loadCompanyNames(ledger), dryRun(ledger, all)]);
  const moved = moveLength(all.map(({event}) => event));
  const cards = all.map(({kind, event, shown = event, card: ownCard, reviewed}, at) => {
    if (ownCard) return ownCard;
    const state = stateAfter(event, records);
    const table =
        eventTable(schema, kind, shown, withOriginNames(known, shown), (trader) => companies.ofTrader(trader));
    if (at < moved) return [h('h2', {class: 'pad'}, actionLabel(kind.name)), table];
    const after =
        state ? [h('span', {class: 'soft'}, translate('status_after_signing')), stateTag(String(state))] : null;
    const fields = reviewed?.correction ? h('details', {class: 'card signed-fields'},
                                            h('summary', {class: 'pad'}, translate('correct_all_fields')), table) :
                                          card(action ?? actionLabel(kind.name), table, after);
    return [
      hidesFields ? null : fields,
      reviewed?.allocation && allocationCard(reviewed.allocation, {participants: known, companies})
    ];
  });
  const summary = h('summary', {class: 'pad'}, translate('write_off_move_fields'));
  return [
    cards.slice(moved), moved > 0 ? h('details', {class: 'card signed-fields'}, summary, cards.slice(0, moved)) : null
  ];
}

/// Returns the concerns of the events' certificates. Throws Refusal.
async function concernsOf(ledger: Ledger, all: Prepared[]): Promise<{assessment: Assessment, names: Names}> {
  const byNumber =
      new Map(all.flatMap(({event, reviewed}) => reviewed ? [[event['number'], reviewed.assessment]] : []));
  const assessment = mergedAssessment([...byNumber.values()]);
  if (assessment.concerns.length === 0) return {assessment, names: new Map()};
  return {assessment, names: withCompanies(...await Promise.all([localizedNames(ledger), loadCompanyNames(ledger)]))};
}

function wordingOf(
    {kind, reviewed}: Prepared, {title, action = actionLabel(kind.name), signLabel, meaning}: ReviewOptions) {
  const correction = reviewed?.correction;
  if (correction)
    return {
      title: translate('correct_check'),
      lead: [h('b', {}, correction.about), h('br'), translate('nothing_recorded_yet')],
      label: translate('do_correct_sign'),
      meaning: [translate('correct_meaning'), ' ', correction.state === 'applied' ? translate('correct_at_once') : null]
    };
  const key = kind.name.replace('.', '_');
  return {
    title,
    label: signLabel ?? optionalText(`sign_${key}`) ?? translate('sign_action', {action}),
    meaning: meaning ?? optionalText(`meaning_${key}`)
  };
}

/// Relates the ledger's refusal to the event that caused it. Returns any other error unchanged.
function placedRefusal(ledger: Ledger, schema: Schema, events: Fields[], error: unknown): unknown {
  if (!(error instanceof Refusal)) return error;
  const event = events[Number(/^events\[(\d+)\]/.exec(error.field)?.[1] ?? 0)];
  return event ? refusalOfEvent(ledger, schema, eventKind(schema, event), event, error) : error;
}

/// Dry-runs prepared events and shows their review in `place`, or else in a new step. The callback `prepareAgain` is
/// used if a concern or a warning arises before the user signs. Throws Refusal.
async function reviewPrepared(
    ledger: Ledger, all: Prepared[], options: ReviewOptions, place?: HTMLElement,
    prepareAgain?: () => Promise<Prepared[]>): Promise<void> {
  const first = all[moveLength(all.map(({event}) => event))];
  if (!first) return;
  const reviewed = all.flatMap((one) => one.reviewed ?? []);
  const shownWarnings = all.flatMap((one) => one.reviewed ? shownIds({...one.reviewed, event: one.signed}) : []);
  const correction = first.reviewed?.correction;
  const followUp =
      {...options.followUp, savedInput: [options.saved?.ids ?? []], shownWarnings, correction: correction?.id};
  const submission = new Submission(ledger, all.map(({signed}) => signed), followUp);
  const [cards, concerns, parties, changes, quota] = await Promise.all([
    eventCards(ledger, all, options), concernsOf(ledger, all), finalPartiesCard(ledger, first.event),
    correction && correctionCards(ledger, correction, options.editButton), quotaWarnings(ledger, all)
  ]);
  const texts = all.flatMap(({text}) => text ?? []);
  const step = place ?? openStep();
  const leave = (notice: string) => {
    closeStep(step);
    replace(step);
    showNotice(notice);
  };
  const {attachments = [], hasConsigneeName} = options;
  const isDryRun = all.some(({event}) => mayCorrect(event));
  const send = async (progress: Progress) => {
    if (prepareAgain && !submission.isUnanswered &&
        await hasNewConcerns(ledger, reviewed, {hasConsigneeName, isDryRun}, completeWithMove)) {
      const again = await prepareAgain();
      await reviewPrepared(ledger, again, options, step, prepareAgain);
      const hasSameLots =
          drawsOf(first.reviewed?.allocation) === drawsOf(again.find((one) => one.reviewed)?.reviewed?.allocation);
      return reportNewConcern(step, hasSameLots ? 'concerns_arose' : 'allocation_changed');
    }
    if (!submission.isUnanswered) await options.beforeSigning?.();
    await uploadAll(ledger, attachments, progress);
    texts.forEach(savePrivateText);
    const problem = await submission.send();
    // The notice comes first. If the callback's redraw fails, the user still sees that the event is on the ledger.
    leave(translate(correction?.state === 'pending' ? 'correct_sent_pending' : 'sent'));
    options.done(first.event, correction);
    extendNotice([uploadedLines(ledger, attachments), problem ? h('p', {class: 'error'}, problem) : null]);
  };
  const fail = async (error: unknown) => {
    const placed = placedRefusal(ledger, await ledger.schema(), all.map(({event}) => event), error);
    if (!await options.recover?.(placed, step)) throw placed;
  };
  const saveDraft = async () => {
    if (!await shareDraft(ledger, {...first.draft ?? first.event, ...options.draftFields})) return;
    for (const id of options.saved?.ids ?? []) discardSavedInput(id);
    leave(translate('draft_shared'));
  };
  // A draft cannot carry a file.
  const hasDraft = all.length === 1 && attachments.length === 0 && !options.hasNoDraft && ledger.key?.kind !== 'trader';
  const {title, lead, label, meaning} = wordingOf(first, options);
  showReview(ledger, step, {
    title,
    lead,
    concerns,
    warnings: [
      ...options.warnings ?? [], ...quota, ...all.flatMap(({warnings}) => warnings),
      ...texts.map(({fileName}) => translate('review_file_saved', {name: fileName}))
    ],
    notes: all.flatMap(({notes = []}) => notes),
    content: [changes, options.content, parties, cards],
    isNarrow: !options.isWide && !correction,
    signing: {
      label,
      meaning: meaning && [meaning, uncorrectableNote(ledger, first.kind.name)],
      isIrreversible: all.some(({kind}) => isIrreversible(ledger, kind)),
      overridesStop: all.some(({hasStop}) => hasStop),
      send: (progress) => send(progress).catch(fail),
      mayBeRecorded: () => submission.isUnanswered,
      saveDraft: hasDraft && !correction ? saveDraft : undefined,
    },
  });
}

/// Completes, encrypts and dry-runs typed events, and opens their review as a further step. They are signed in one
/// envelope, so the ledger accepts all or none. Throws Refusal, whose field is a path for fieldErrorOf().
export async function reviewEvents(ledger: Ledger, typed: Fields[], options: ReviewOptions): Promise<void> {
  const schema = await ledger.schema();
  try {
    const additions = (options.attachments ?? []).map((attachment) => prepareAttachment(schema, attachment));
    const prepareAll = async () => [...await prepare(ledger, schema, typed, options), ...additions];
    await reviewPrepared(ledger, await prepareAll(), options, undefined, prepareAll);
  } catch (error) {
    throw placedRefusal(ledger, schema, typed, error);
  }
}

/// Like reviewEvents(), for one event.
export function reviewEvent(ledger: Ledger, typed: Fields, options: ReviewOptions): Promise<void> {
  return reviewEvents(ledger, [typed], options);
}

/// Shows the review of events that are signed exactly as given, in `place` or else in a new step. Throws Refusal.
export async function reviewExactEvents(
    ledger: Ledger, events: Fields[], options: ReviewOptions, place?: HTMLElement): Promise<void> {
  const schema = await ledger.schema();
  const all = events.map((event) => prepareExact(schema, event));
  await reviewPrepared(ledger, all, options, place);
}
