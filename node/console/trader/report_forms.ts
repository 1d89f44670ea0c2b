// The forms with which an importing trader confirms a delivery, corrects that report, reports a discrepancy, or
// disputes the office's receipt.
import {SavedInput} from '../account/saved_input';
import {isConfidential} from '../api/confidentiality';
import {Ledger} from '../api/ledger';
import {addRemark, Remark} from '../api/office';
import {plainAmount, plainCount} from '../formats/values';
import {hasDetailedFindings} from '../forms/receipts';
import {fieldErrorOf} from '../forms/refusals';
import {Fields, hundredths} from '../proof/wire';
import {acknowledgementIn, comparison, Measured} from '../records/comparison';
import {Tolerance} from '../records/facts';
import {Certificate} from '../records/origins';
import {reviewEvent} from '../signing/event_review';
import {Child, h} from '../ui/dom';
import {Answers, choiceField, field, FieldError, formCard} from '../ui/fields';
import {card, padded} from '../ui/layout';
import {navigate} from '../ui/router';
import {showNotice} from '../ui/step';
import {carats, dollars, TextKey, translate, translateCount} from '../words/words';

import {awaitsConfirmation} from './shipments';

export interface Shipment {
  ledger: Ledger;
  certificate: Certificate;  ///< a row of the table `certificates`, with its `seals` as text
  byOffice: Measured|undefined;
  tolerance: Tolerance;
  declaredValue: string;  ///< a sentence with the amount, or with the participants that know it
  takesRemarks: boolean;  ///< true if this node keeps the records of the trader's own office
}

/// The limit of the field `cause` in the event `receipt.dispute`.
const disputeBytesMax = 200;

function yesOrNo(
    legend: TextKey, name: string, hint?: string, others: [string, string][] = []): ReturnType<typeof choiceField> {
  return choiceField(
      translate(legend), name, [['yes', translate('option_yes')], ['no', translate('option_no')], ...others], {hint});
}

/// The fields for what the trader found. They never start with the declared figures.
class Findings {
  private readonly weight = h('input', {name: 'carats', size: 12, inputmode: 'decimal', autocomplete: 'off'});
  private readonly parcels = h('input', {name: 'parcels', size: 5, inputmode: 'numeric', autocomplete: 'off'});
  private readonly value = h('input', {name: 'usd', size: 14, inputmode: 'decimal', autocomplete: 'off'});
  private readonly seals: ReturnType<typeof choiceField>;
  readonly element: HTMLElement;

  constructor(private readonly shipment: Shipment) {
    const {certificate} = shipment;
    const {seals, parcels} = certificate;
    const earlier = acknowledgementIn(certificate, 'acknowledgement_');
    const weightHint =
        earlier ? translate('my_weight_earlier', {weight: carats(earlier.centicarats)}) : translate('my_weight_hint');
    this.parcels.value = String(earlier?.parcels ?? '');
    this.seals = yesOrNo(
        'field_seals_intact', 'seals', seals ? translate('my_seals_hint', {seals}) : undefined,
        hasDetailedFindings(shipment.ledger) ? [['unseen', translate('field_seals_unreported')]] : []);
    this.element = h(
        'div', {class: 'stack trader-findings'},
        field(translate('my_weight_label'), this.weight, {hint: weightHint, unit: translate('carats')}),
        this.seals.element,
        field(translate('my_parcels_label'), this.parcels, {hint: translateCount('my_parcels_hint', Number(parcels))}),
        this.valueField());
  }

  /// A trader's report has no value on a network with confidential values, so only the declared one is shown there.
  private valueField(): Child {
    const {value_cents: declared, acknowledgement_value_cents: reported} = this.shipment.certificate;
    if (isConfidential(this.shipment.ledger) || declared === undefined)
      return h('p', {class: 'soft'}, this.shipment.declaredValue);
    if (reported !== undefined && reported !== declared) this.value.value = (Number(reported) / 100).toFixed(2);
    const hint = translate('my_value_hint', {value: dollars(declared)});
    return h(
        'details', {open: this.value.value !== ''}, h('summary', {}, translate('my_value_differs')),
        field(translate('field_receipt_usd'), this.value, {hint, unit: translate('usd'), isOptional: true}));
  }

  /// Returns the event `receipt.acknowledge`, which is valid only if `answers` got no error.
  read(answers: Answers): Fields {
    const weight =
        answers.required(this.weight, 'my_weight_missing', (text) => plainAmount(text, '_centicarats')) ?? '';
    if (weight === '0.00') answers.reject(this.weight, translate('my_weight_zero'));
    if (!this.seals.value()) answers.reject(this.seals.element, translate('my_seals_missing'));
    const parcels = answers.required(this.parcels, 'my_parcels_missing', plainCount) ?? '';
    const usd = answers.optional(this.value, (text) => plainAmount(text, '_cents'));
    return {
      action: 'receipt.acknowledge',
      number: String(this.shipment.certificate['number']),
      carats: weight,
      parcels: Number(parcels),
      seals_intact: this.seals.value() === 'yes',
      ...this.seals.value() === 'unseen' ? {seals_unreported: true} : {},
      ...usd ? {usd} : {}
    };
  }

  /// Returns the controls by the names of the event's fields.
  controls(): Record<string, HTMLElement> {
    return {carats: this.weight, parcels: this.parcels, usd: this.value};
  }
}

function finish(address: string, notice: TextKey, {number}: Certificate): void {
  navigate(address);
  showNotice(translate(notice, {number: String(number)}));
}

/// Opens the review of the trader's findings, or returns the node's refusal. `remark` is sent just before signing.
async function reviewFindings(
    {ledger, certificate, byOffice, tolerance, declaredValue}: Shipment, findings: Findings, event: Fields,
    remark: Pick<Remark, 'kind'|'text'>, saved: SavedInput): Promise<FieldError[]|void> {
  const measured = {
    centicarats: Number(hundredths(String(event['carats']))),
    parcels: Number(event['parcels']),
    sealsIntact: event['seals_unreported'] ? undefined : event['seals_intact'] === true
  };
  const content = [
    card(
        translate('my_figures_of', {number: String(certificate['number'])}),
        [comparison(certificate, tolerance, byOffice, measured), h('footer', {}, declaredValue)]),
    remark.text ? card(translate('my_message'), padded(h('p', {class: 'remark'}, remark.text))) : null
  ];
  return reviewEvent(ledger, event, {
           content,
           hidesFields: event['usd'] === undefined,
           beforeSigning: async () => {
             if (remark.text) await addRemark(ledger, {number: String(certificate['number']), ...remark});
           },
           saved,
           done: () => finish('/my', 'my_report_signed', certificate)
         })
      .catch((error: unknown) => [fieldErrorOf(error, findings.controls())]);
}

/// Renders the form for the first report on a delivery, or for its correction.
export function confirmationForm(shipment: Shipment, saved: SavedInput): HTMLElement {
  const findings = new Findings(shipment);
  const comment = h('textarea', {name: 'comment', rows: 2});
  const submit = async () => {
    const answers = new Answers();
    const event = findings.read(answers);
    if (answers.errors.length > 0) return answers.errors;
    return reviewFindings(shipment, findings, event, {kind: 'comment', text: comment.value.trim()}, saved);
  };
  const commentField = field(translate('my_comment'), comment, {hint: translate('my_remark_hint'), isOptional: true});
  return formCard(
      saved, [findings.element, shipment.takesRemarks ? commentField : null], translate('go_on'), submit,
      translate('my_nothing_sent'));
}

/// Renders the form for a discrepancy. If the goods came and the trader has not reported them yet, it also asks for the
/// findings, which the trader then signs.
export function discrepancyForm(shipment: Shipment, saved: SavedInput): HTMLElement {
  const {certificate} = shipment;
  const arrived = awaitsConfirmation(certificate) ? yesOrNo('my_arrived_question', 'arrived') : undefined;
  const findings = new Findings(shipment);
  const description = h('textarea', {name: 'description', rows: 4});
  const hasFindings = () => arrived?.value() === 'yes';
  const submit = async () => {
    const answers = new Answers();
    if (arrived && !arrived.value()) answers.reject(arrived.element, translate('my_arrived_missing'));
    const event = hasFindings() ? findings.read(answers) : undefined;
    const text = answers.required(description, 'my_description_missing', String) ?? '';
    if (answers.errors.length > 0) return answers.errors;
    if (event) return reviewFindings(shipment, findings, event, {kind: 'discrepancy', text}, saved);
    await addRemark(shipment.ledger, {number: String(certificate['number']), kind: 'discrepancy', text});
    saved.discard();
    return finish(`/my/${certificate['number']}`, 'my_discrepancy_sent', certificate);
  };
  const form = formCard(
      saved,
      [
        arrived?.element, findings.element,
        field(translate('my_description'), description, {hint: translate('my_remark_hint')})
      ],
      translate('my_send_report'), submit);
  const adapt = () => {
    findings.element.hidden = !hasFindings();
    form.querySelector('[type=submit]')?.replaceChildren(translate(hasFindings() ? 'go_on' : 'my_send_report'));
  };
  arrived?.element.addEventListener('change', adapt);
  adapt();
  return form;
}

export function disputeForm({ledger, certificate, byOffice, tolerance}: Shipment, saved: SavedInput): HTMLElement {
  const cause = h('textarea', {name: 'cause', rows: 3});
  const number = String(certificate['number']);
  const submit = async () => {
    const answers = new Answers();
    const text = answers.required(cause, 'my_dispute_missing', (typed) => typed.replace(/\s+/g, ' ')) ?? '';
    if (new TextEncoder().encode(text).length > disputeBytesMax)
      answers.reject(cause, translate('my_dispute_long', {count: disputeBytesMax}));
    if (answers.errors.length > 0) return answers.errors;
    return reviewEvent(ledger, {action: 'receipt.dispute', number, cause: text}, {
      content: card(translate('figures_compared'), comparison(certificate, tolerance, byOffice)),
      saved,
      done: () => finish(`/my/${number}`, 'my_dispute_signed', certificate)
    });
  };
  return formCard(
      saved, field(translate('my_dispute_label'), cause, {hint: translate('my_dispute_hint')}), translate('go_on'),
      submit, translate('my_nothing_sent'));
}
