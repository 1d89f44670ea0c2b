// The form for one offered correction, and its way to the review.
import {SavedInput} from '../account/saved_input';
import {Change, choiceOf, choicePage, Correction, correctionPage, Offer, recordPage} from '../api/corrections';
import {Refusal} from '../api/ledger';
import {ForeignParty, saveForeignParty} from '../api/office';
import {catchUp} from '../api/table_lag';
import {consigneeGuard, consigneeWarning} from '../forms/consignee_check';
import {originalWarning} from '../forms/name_form';
import {afterPriceWarning} from '../forms/price_warning';
import {fieldErrorOf} from '../forms/refusals';
import {controlsByPath} from '../issuing/certificate_form';
import {textOf} from '../issuing/controls';
import {FormContext, loadFormContext} from '../issuing/form_context';
import {consigneeCard} from '../issuing/new_certificate';
import {Fields} from '../proof/wire';
import {changeButton} from '../records/correction_changes';
import {appliedDetails, appliedLabel, openCorrections, signerText} from '../records/correction_status';
import {reviewEvent} from '../signing/event_review';
import {Child, h, replace} from '../ui/dom';
import {Answers, FieldError, focusOn, formCard} from '../ui/fields';
import {backLink, pageHead} from '../ui/layout';
import {redirect} from '../ui/router';
import {alertBox} from '../ui/status';
import {closeStep, showNotice} from '../ui/step';
import {moment, translate} from '../words/words';

import {offerText, offerTitle} from './choices';
import {FormParts, shownValues} from './form_parts';
import {offerWithPrices} from './local_prices';
import {isSame, withEdits} from './merge';
import {besideSummary, earlierShipment, loadSubject, Subject, summaryCard} from './subject';

/// The fields that say which correction of which record is meant. The node fills in all that the officer left alone.
const identifyingFields = ['number', 'id', 'step', 'supplement', 'keep_totals', 'cancel', 'revive'];

const isOutdated = (error: unknown) => error instanceof Refusal && error.field === 'corrections';

class CorrectionForm {
  readonly element: HTMLFormElement;
  readonly news = h('div', {id: 'corrected-first', role: 'alert', tabindex: -1});
  private readonly fields = h('div', {class: 'stack sections'});
  private readonly saved: SavedInput;
  private readonly checkConsignee: ReturnType<typeof consigneeGuard>;
  private parts: FormParts;
  private opened: Fields;  ///< the input that would change nothing

  constructor(
      private context: FormContext, private subject: Subject, private offer: Offer,
      private readonly shipment?: Fields) {
    this.checkConsignee = consigneeGuard(subject.ledger);
    this.parts = this.draw({});
    this.opened = this.parts.typed();
    const contents = {typed: () => this.input(), restore: (input: Fields) => this.restore(input)};
    const about = [subject.record, offer.step?.step, offer.values['supplement']].filter(Boolean).join(' ');
    this.saved = new SavedInput(context.ledger, {form: `correct.${offer.kind}`, about, contents});
    this.element =
        formCard(this.saved, this.fields, translate('go_on'), () => this.submit(), translate('check_follows'));
    this.element.classList.add('certificate');
  }

  private draw(typed: Fields): FormParts {
    const parts = new FormParts(
        this.context, this.offer, {...shownValues(this.context, this.subject, this.offer), ...typed}, this.shipment);
    replace(this.fields, parts.content);
    // A change of the name alone makes no new revision.
    const {ledger, certificate} = this.subject;
    if (certificate)
      this.fields.querySelector('[name=consignee_address]')
          ?.closest('.field')
          ?.after(originalWarning(ledger, certificate));
    return parts;
  }

  private input(): Fields {
    return {opened: this.opened, typed: this.parts.typed(), corrections: this.offer.values['corrections'] ?? 0};
  }

  /// Applies earlier input to the record as it is now, and shows the corrections that were made in between.
  private restore({opened, typed, corrections: seen}: Fields): void {
    this.parts = this.draw(withEdits(opened as Fields, typed as Fields, this.opened));
    const unseen = Number(this.offer.values['corrections'] ?? 0) - Number(seen);
    if (unseen > 0) this.report(unseen, translate('correct_first_kept'));
  }

  private report(count: number, advice: string): void {
    const {names, corrections: {applied}} = this.subject;
    const entry = (one: Correction) =>
        [h('h3', {}, appliedLabel(one)),
         h('small', {}, signerText(names, one.participant, one.signatures[0]?.holder), ' · ', moment(one.ended)),
         h('p', {}, h('q', {dir: 'auto'}, one.cause)), appliedDetails(one, names)];
    replace(
        this.news,
        alertBox(
            'attention', h('h2', {}, translate('correct_first')), h('p', {}, advice),
            applied.slice(0, count).map(entry)));
  }

  /// Loads the record again after another correction. Throws Refusal.
  private async refresh(): Promise<void> {
    const {ledger, record} = this.subject;
    await catchUp(ledger);
    [this.subject = this.subject, this.context] =
        await Promise.all([loadSubject(ledger, record), loadFormContext(ledger)]);
    replace(document.getElementById('summary') ?? h('div'), summaryCard(this.subject));
    // An undo must never move on to another step than the one that the officer chose.
    const offer = this.subject.corrections.offers.find(
        (one) => choiceOf(one) === choiceOf(this.offer) && isSame(one.step, this.offer.step));
    if (!offer) return this.report(1, translate('correct_not_offered'));
    const input = this.input();
    this.offer = await offerWithPrices(ledger, offer);
    this.opened = this.draw({}).typed();
    this.restore(input);
  }

  private isChanged(name: string): boolean {
    return !isSame(this.parts.typed()[name], this.opened[name]);
  }

  private proposesOrigins(): boolean {
    return this.offer.fields.includes('origins') && this.offer.changes !== undefined;
  }

  /// Returns the reason, and the fields of each part that the officer has changed.
  private async read(answers: Answers): Promise<Fields> {
    // The origins that the node proposes are signed as shown, unless they must follow other sources.
    const {origins = [], unknown_origin: unknown = false} = this.offer.values;
    const fields: Fields =
        this.proposesOrigins() && !this.isChanged('sources') ? {origins, unknown_origin: unknown} : {};
    for (const part of this.parts.all) {
      if (!Object.keys(part.typed()).some((name) => name === 'cause' || this.isChanged(name))) continue;
      for (const [name, value = ''] of Object.entries(await part.read(answers))) fields[name] = value;
    }
    // A confidential price is encrypted for a typed destination, so one that a node has prefilled must not count as
    // typed.
    if (!this.isChanged('importer')) delete fields['importer'];
    return fields;
  }

  /// Returns the consignee that the office's records must have after the correction, if they may have to change.
  private consignee(): ForeignParty|undefined {
    const {consignee_name: name, consignee_address: address} = this.parts.typed();
    const isAffected =
        ['importer', 'importer_trader', 'consignee_name', 'consignee_address'].some((one) => this.isChanged(one));
    return name !== undefined && isAffected ? {name: textOf(name).trim(), address: textOf(address).trim()} : undefined;
  }

  private async submit(): Promise<FieldError[]|void> {
    const {subject: {ledger, id, record}, offer} = this;
    const answers = new Answers();
    const fields = await this.read(answers);
    if (answers.errors.length > 0) return answers.errors;
    const changesLedger =
        this.proposesOrigins() || this.isChanged('lower_lot') || offer.fields.some((name) => this.isChanged(name));
    if (changesLedger || !['details', 'receipt', 'supplement', 'trader'].includes(offer.kind))
      return this.review(fields).catch(
          async (error: unknown) => await this.recover(error) ? [] : [fieldErrorOf(error, this.controls())]);
    const consignee = this.consignee();
    if (!consignee) return [{message: translate('correct_unchanged')}];
    const doubts = this.isChanged('consignee_name') ?
        await this.checkConsignee(offer.values, consignee.name, this.controls()['consignee_name']) :
        [];
    if (doubts.length > 0) return doubts;
    await saveForeignParty(ledger, id, consignee, {reason: textOf(fields['cause'])});
    this.saved.discard();
    showNotice(translate('correct_consignee_saved'));
    redirect(recordPage(record));
  }

  /// Returns true if the error is that another correction came first. The form then shows it, and `review` is closed.
  private async recover(error: unknown, review?: HTMLElement): Promise<boolean> {
    if (!isOutdated(error)) return false;
    await this.refresh();
    if (review) closeStep(review);
    this.news.focus();
    return true;
  }

  private controls(): Record<string, HTMLElement|undefined> {
    return controlsByPath(this.context, this.offer.event, this.element);
  }

  private editButton({field}: Pick<Change, 'field'>): Child {
    const controls = this.controls();
    const name = field.replace('delivery_date', 'receipt_date').replace(/^(hs|received|delivery)_/, '');
    const control = controls[name] ?? controls[`${name}s`];
    if (!control) return null;
    const button: HTMLElement = changeButton(() => {
      closeStep(button);
      focusOn(control);
    });
    return button;
  }

  /// Warns if the consignee's name and trader ID no longer seem to belong together.
  private async consigneeWarnings(fields: Fields, {name}: ForeignParty): Promise<string[]> {
    const named = await consigneeWarning(this.subject.ledger, {...this.offer.values, ...fields}, name);
    const keepsName = name && !this.isChanged('consignee_name') && !this.isChanged('consignee_address');
    return named.length === 0 && keepsName ? [translate('correct_name_kept', {name})] : named;
  }

  private async review(fields: Fields): Promise<void> {
    const {subject: {ledger, id}, offer: {event: action, values}} = this;
    const identity = Object.fromEntries(Object.entries(values).filter(([name]) => identifyingFields.includes(name)));
    const consignee = this.consignee();
    // A write-off can be corrected only once, so its event does not count the earlier corrections.
    const seen = this.subject.writeOff ? {} : {corrections: values['corrections'] ?? 0};
    return reviewEvent(ledger, {action, ...identity, ...seen, ...fields}, {
      done: (_, correction) => redirect(correctionPage(correction?.id ?? '')),
      saved: this.saved,
      attachments: this.parts.attachments.flatMap((chosen) => chosen() ?? []),
      followUp: consignee && {certificate: {number: id, consignee}},
      content: consignee && consigneeCard(consignee),
      hasConsigneeName: Boolean(this.parts.typed()['consignee_name']),
      warnings: consignee ? await this.consigneeWarnings(fields, consignee) : [],
      editButton: (change) => this.editButton(change),
      recover: (error, review) => this.recover(error, review)
    });
  }
}

/// Throws Refusal.
export async function showCorrectionForm(subject: Subject, offer: Offer, page: HTMLElement): Promise<void> {
  const {ledger, record, id} = subject;
  const [context, shipment] = await Promise.all([loadFormContext(ledger), earlierShipment(subject)]);
  const place = h('div', {class: 'stack'});
  replace(
      page, backLink(choicePage(record), translate('correct_title')),
      pageHead(offerTitle(subject, offer), {lead: [h('b', {}, id), h('br'), offerText(subject, offer)]}),
      besideSummary(subject, openCorrections({pending: subject.corrections.pending}, subject.names), place));
  const open = () => {
    const form = new CorrectionForm(context, subject, offer, shipment);
    replace(place, form.news, form.element);
  };
  return offer.fields.includes('usd') ? afterPriceWarning(ledger, place, open) : open();
}
