// The page that records one event for several certificates: /several/receipt.confirm for the weights of arrivals,
// /several/cert.ship for the seals of shipments, and /several/cert.arrive. `?numbers=A,B` selects the certificates.
import {receiptNeedsCause} from '../api/actions';
import {forEachConcurrently} from '../api/batches';
import {loadCompanyNames} from '../api/company_names';
import {Ledger, responseRowsMax, Row} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {checkEntries} from '../bulk/batch_checks';
import {Batch, BatchForm, BatchKind, batchKinds, Entry} from '../bulk/batch_form';
import {batchReview, Exits} from '../bulk/batch_review';
import {hasStop} from '../concerns/concern';
import {loadConcerns} from '../concerns/load';
import {fieldInputs} from '../forms/event_form';
import {Input} from '../forms/input_types';
import {afterPriceWarning} from '../forms/price_warning';
import {reasonsBeforeTrader} from '../forms/receipts';
import {carriesValue, kindOf} from '../proof/prices';
import {Fields} from '../proof/wire';
import {reportNewConcern, showReview} from '../signing/review_step';
import {Child, h, link, replace} from '../ui/dom';
import {offerAnswer} from '../ui/fields';
import {backLink, emptyState, pageHead} from '../ui/layout';
import {navigate, redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {closeStep, openStep, showNotice} from '../ui/step';
import {translate, translateCount} from '../words/words';

const toQueue = () => backLink('/today', translate('batch_back_to_queue'));

/// Returns the certificates that wait for the event, in the order of `numbers` if any are selected. Held goods need a
/// decision of their own, so they are included only if they are selected. Without a selection, `more` is true if older
/// certificates were left out.
async function loadParcels(
    ledger: Ledger, {side, states}: BatchKind, numbers: string[]): Promise<{parcels: Row<'parcels'>[], more: boolean}> {
  const wanted = states.filter((state) => state !== 'held' || numbers.length > 0);
  const own = {[side]: ledger.key?.party ?? ''};
  const pages = await Promise.all(
      wanted.map((state) => ledger.table('parcels', {...own, state, order: '-issued', limit: responseRowsMax})));
  const [all, more] = [pages.flatMap(({rows}) => rows.reverse()), pages.some((page) => page.more)];
  if (numbers.length === 0) return {parcels: all, more};
  const rowsOf = (number: string) => all.filter((row) => row['number'] === number);
  await forEachConcurrently(more ? numbers.filter((number) => rowsOf(number).length === 0) : [], async (number) => {
    const rows = await ledger.query('parcels', {...own, number});
    all.push(...rows.filter(({state}) => wanted.some((one) => one === state)));
  });
  return {parcels: numbers.flatMap(rowsOf), more: false};
}

function finish(notice: Child): void {
  navigate('/today');
  showNotice(notice);
}

/// Arrivals need no input, so their page is the review itself.
async function showArrivals(batch: Batch, place: HTMLElement, parcels: Row<'parcels'>[]): Promise<void> {
  const entries =
      parcels.map((parcel) => ({parcel, event: {action: batch.kind.event, number: String(parcel['number'])}}));
  const recorded: Exits['recorded'] = (_, notice, isFinished) => {
    if (isFinished) return finish(notice);
    redraw();
    showNotice(notice);
  };
  const checkAgain = () => showArrivals(batch, place, parcels).then(() => reportNewConcern(place));
  showReview(
      batch.ledger, place, batchReview(batch, await checkEntries(batch, entries, {}), {}, {recorded, checkAgain}));
}

/// Returns the input for the reason to confirm receipts before their traders have, if the ledger needs one. The receipt
/// policy is the same for all of them, so one receipt is enough to ask about. Throws Refusal.
async function causeInput({ledger, kind, assessments}: Batch, parcels: Row<'parcels'>[]): Promise<Input|undefined> {
  const unconfirmed =
      parcels.filter((row) => !row['acknowledgement_at'] && !hasStop(assessments(String(row['number']))));
  const schema = await ledger.schema();
  const event = kind.noun === 'receipts' && kindOf(schema, {action: kind.event});
  if (!event || !unconfirmed[0] || !await receiptNeedsCause(ledger, String(unconfirmed[0]['number']))) return undefined;
  const input = fieldInputs(ledger, schema, event, ['cause'], true).get('cause');
  input?.element.querySelector('label')?.after(h('small', {}, translate('cause_before_trader')));
  for (const reason of reasonsBeforeTrader(unconfirmed.every((row) => row['importer_trader'])))
    if (input) offerAnswer(input.element, reason);
  return input;
}

async function showForm(batch: Batch, place: HTMLElement, parcels: Row<'parcels'>[]): Promise<void> {
  const {ledger, kind} = batch;
  const noun = kind.noun === 'receipts' ? 'receipts' : 'shipments';
  const heading = () =>
      pageHead(translateCount(`batch_title_${noun}`, form.size), {lead: translate(`batch_text_${noun}`)});
  const check = async (entries: Entry[], shared: Fields) => {
    const checked = await checkEntries(batch, entries, shared);
    for (const {row, parcel} of checked)
      if (row) row.savedInput = form.savedInputOf(String(parcel['number']));
    return checked;
  };
  const review = async (entries: Entry[], shared: Fields, notice?: Child) => {
    const checked = await check(entries, shared);
    const step = openStep(translate(`batch_back_${noun}`));
    const leaveTo = (focus: () => void) => {
      closeStep(step);
      focus();
    };
    const recorded: Exits['recorded'] = (numbers, text, isFinished) => {
      const rest = entries.filter(({parcel}) => !numbers.includes(String(parcel['number'])));
      form.remove(numbers);
      closeStep(step);
      if (isFinished || form.size === 0) return finish(text);
      replace(place, heading(), form.element);
      showNotice(text);
      if (rest.length > 0) void review(rest, shared, text);
    };
    const exits: Exits = {
      change: (number) => leaveTo(() => form.focus(number)),
      recorded,
      checkAgain: async () => {
        showReview(ledger, step, batchReview(batch, await check(entries, shared), shared, exits));
        reportNewConcern(step);
      }
    };
    showReview(ledger, step, batchReview(batch, checked, shared, exits));
    if (notice) showNotice(notice);
  };
  const schema = await ledger.schema();
  const event = schema.events.find(({name}) => name === kind.event);
  const shared = event ? fieldInputs(ledger, schema, event, kind.shared) : new Map<string, Input>();
  const form: BatchForm = new BatchForm(batch, parcels, shared, await causeInput(batch, parcels), review);
  const open = () => {
    replace(place, heading(), form.element);
    form.focus();
  };
  if (!carriesValue(schema, event)) return open();
  const warning = h('div');
  replace(place, heading(), warning);
  await afterPriceWarning(ledger, warning, open);
}

export async function showSeveral(ledger: Ledger, page: HTMLElement, name: string): Promise<void> {
  const kind = batchKinds.find(({event}) => event === name);
  const numbers = [...new Set(new URLSearchParams(location.search).get('numbers')?.split(',').filter(Boolean))];
  const [{parcels, more}, countries] = await Promise.all(
      [kind ? loadParcels(ledger, kind, numbers) : {parcels: [], more: false}, localizedNames(ledger)]);
  if (!kind || parcels.length === 0) {
    const empty = emptyState(translate('batch_empty'), link('/today', translate('batch_back_to_queue')));
    return replace(page, pageHead(translate('batch_empty_title')), h('div', {class: 'card'}, empty));
  }
  const gone = numbers.filter((number) => !parcels.some((row) => row['number'] === number));
  const [assessments, companies] = await Promise.all(
      [loadConcerns(ledger, parcels.map((row) => String(row['number']))), loadCompanyNames(ledger, parcels)]);
  const place = h('div', {class: 'stack'});
  replace(
      page, toQueue(), more ? alertBox('attention', translate('batch_only_newest')) : null,
      gone.length > 0 ? alertBox('attention', translate('batch_gone', {numbers: gone.join(', ')})) : null, place);
  const batch = {ledger, kind, countries, companies, assessments, isSelection: numbers.length > 0};
  await (kind.noun === 'arrivals' ? showArrivals : showForm)(batch, place, parcels);
}
