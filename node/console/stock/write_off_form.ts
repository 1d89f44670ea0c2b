// The form on which an officer records polishing or a loss.
import {Ledger, Refusal} from '../api/ledger';
import {fieldErrorOf} from '../forms/refusals';
import {suggest} from '../forms/suggestions';
import {controlsByPath, sectionForm} from '../issuing/certificate_form';
import {amountIn, parseWeight, textInput, textOf} from '../issuing/controls';
import {FormContext, loadFormContext, traderText} from '../issuing/form_context';
import {ownTraders, parseTrader, traderIn} from '../issuing/parties_section';
import {SourceChoice, sourceValues} from '../issuing/source_choice';
import {Fields} from '../proof/wire';
import {choiceLabel} from '../records/labels';
import {hasWriteOffs, mayWriteOff, writeOffsPage} from '../records/write_offs';
import {sharedDrafts} from '../signing/drafts';
import {reviewEvent} from '../signing/event_review';
import {h, link, replace} from '../ui/dom';
import {Answers, choiceField, field, FieldError} from '../ui/fields';
import {backLink, pageHead} from '../ui/layout';
import {redirect} from '../ui/router';
import {alertBox} from '../ui/status';
import {showNotice} from '../ui/step';
import {actionLabel, translate} from '../words/words';


const action = 'stock.write_off';

function kindField({schema}: FormContext, value: string): ReturnType<typeof choiceField> {
  const choices = schema.messages['StockWriteOff']?.find(({json}) => json === 'kind')?.choices ?? [];
  const kinds = choices.map((choice) => Array.isArray(choice) ? choice[1] : choice);
  const kind = choiceField(translate('field_stock_kind'), 'kind', kinds.map((one) => [one, choiceLabel(one)]), {value});
  kind.element.classList.add('options', 'plain');
  return kind;
}

function writeOffFields(context: FormContext, values: Fields) {
  const trader = textInput('trader', values['trader']);
  const kind = kindField(context, textOf(values['kind']));
  const weight = textInput('weight_centicarats', values['carats'], {inputmode: 'decimal', size: 12});
  const date = textInput('write_off_day', values['write_off_date'], {type: 'date'});
  const cause = textInput('cause', values['cause'], {dir: 'auto'});
  const sources = new SourceChoice(context, values, () => amountIn(weight.value) ?? 0n, 'write_off');
  const element =
      h('div', {class: 'stack'},
        field(translate('field_stock_trader'), trader, {hint: translate('hint_stock_trader'), isOptional: true}),
        suggest(trader, async () => ownTraders(context)), kind.element,
        field(translate('field_stock_write_off_carats'), weight, {hint: translate('hint_stock_write_off_carats')}),
        field(translate('field_write_off_date'), date, {hint: translate('hint_write_off_date')}), sources.element,
        field(
            translate('field_stock_write_off_cause'), cause,
            {hint: translate('hint_stock_write_off_cause'), isOptional: true}));
  const update = () => sources.update({
    action,
    trader: traderIn(context, trader.value),
    write_off_date: date.value,
    kind: kind.value() ?? '',
    cause: cause.value.trim()
  });
  const read = async (answers: Answers) => ({
    action,
    trader: answers.optional(trader, (text) => parseTrader(context, text, 'write_off_trader_unknown')),
    kind: kind.value() ?? answers.reject(kind.element, translate('write_off_kind_missing')),
    carats: answers.required(weight, 'goods_weight_missing', parseWeight),
    write_off_date: answers.required(date, 'write_off_date_missing', String),
    ...await sources.read(answers),
    cause: answers.optional(cause, String)
  });
  const typed = (): Fields => ({
    trader: trader.value,
    kind: kind.value() ?? '',
    carats: weight.value,
    write_off_date: date.value,
    cause: cause.value,
    ...sources.typed()
  });
  return {element, read, typed, update};
}

function openRecorded({id}: Fields): void {
  showNotice(translate('write_off_signed', {id: String(id)}));
  redirect(writeOffsPage);
}

/// The node derives the id from the answers, so the ledger refuses the same answers a second time.
function errorOf(error: unknown, controls: Record<string, HTMLElement|undefined>): FieldError {
  if (!(error instanceof Refusal) || error.reason !== 'EXISTS_ALREADY') return fieldErrorOf(error, controls);
  const remedy = h('p', {}, link(writeOffsPage, translate('stock_write_offs')));
  return {message: translate('write_off_repeated'), remedy};
}

function writeOffForm(context: FormContext, start: Fields, draftId: number|undefined): HTMLElement {
  const values = {...start, ...sourceValues(context, start), trader: traderText(context, textOf(start['trader']))};
  const form: HTMLElement = sectionForm(context, {
    values,
    subject: {form: action, about: draftId === undefined ? '' : 'draft', link: location.search},
    sections: (given) => [writeOffFields(context, given)],
    submit: (event, saved) => reviewEvent(context.ledger, event, {done: openRecorded, saved, followUp: {draftId}})
                                  .catch((error: unknown) => [errorOf(error, controlsByPath(context, action, form))])
  });
  return form;
}

/// The address may name a colleague's `draft`, or each `source`. Throws Refusal.
export async function showWriteOffForm(ledger: Ledger, page: HTMLElement): Promise<void> {
  const head = pageHead(actionLabel(action), {lead: translate('write_off_lead')});
  const show = (content: HTMLElement, note?: HTMLElement) =>
      replace(page, h('div', {class: 'narrow stack'}, backLink('/stock', translate('nav_stock')), head, note, content));
  if (!mayWriteOff(ledger))
    return show(
        alertBox('attention', translate(hasWriteOffs(ledger) ? 'event_not_allowed' : 'stock_upper_bound_text')));
  const query = new URLSearchParams(location.search);
  const [context, drafts] =
      await Promise.all([loadFormContext(ledger), query.has('draft') ? sharedDrafts(ledger) : []]);
  const draft = drafts.find(({id, event}) => String(id) === query.get('draft') && event['action'] === action);
  if (draft) return show(writeOffForm(context, draft.event, draft.id));
  const sources = query.getAll('source');
  const start = {trader: await context.stock.sharedOwner(sources), sources: sources.map((number) => ({number}))};
  const note = query.has('draft') ? alertBox('attention', translate('certificate_draft_gone')) : undefined;
  show(writeOffForm(context, start, undefined), note);
}
