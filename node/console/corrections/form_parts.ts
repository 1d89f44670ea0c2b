// Builds the fields of a correction's form, from the sections of the certificate form and from the schema.
import {isConfidential} from '../api/confidentiality';
import {Offer} from '../api/corrections';
import {Attachment} from '../documents/attachments';
import {plainAmount} from '../formats/values';
import {prefilledInput} from '../forms/event_form';
import {amountIn, announceInput, entriesOf, Section, sectionOf, textInput, textOf, textsOf} from '../issuing/controls';
import {countryText, FormContext, parseOrigins, traderText} from '../issuing/form_context';
import {goodsSection} from '../issuing/goods_section';
import {ImportedWeight} from '../issuing/imported_weight';
import {destinationIn, partiesSection} from '../issuing/parties_section';
import {preferAllocation, sourceMethodField} from '../issuing/source_choice';
import {Sources} from '../issuing/sources';
import {isUnset, withoutPrices} from '../proof/prices';
import {Fields} from '../proof/wire';
import {importedWeightOf} from '../records/origins';
import {Child, h} from '../ui/dom';
import {Answers, field} from '../ui/fields';
import {TextKey, translate} from '../words/words';

import {Subject} from './subject';

const hasUnknownPrice = ({ledger}: FormContext, {values}: Offer) => isConfidential(ledger) && isUnset(values['usd']);

/// Returns the offer's values as the form shows them, with names for codes and pseudonyms.
export function shownValues(context: FormContext, {names, id}: Subject, offer: Offer): Fields {
  const values = hasUnknownPrice(context, offer) ?
      withoutPrices(context.schema, {...offer.values, action: offer.event}) :
      offer.values;
  const consignee = names.companies.stored({number: id});
  return {
    ...values,
    importer: countryText(context, 'importer', textOf(values['importer'])),
    exporter_trader: traderText(context, textOf(values['exporter_trader'])),
    origins: textsOf(values['origins']).map((code) => countryText(context, 'origin', code)),
    consignee_name: consignee?.name ?? '',
    consignee_address: consignee?.address ?? '',
    with_receipt: null,
    imported_carats: importedWeightOf(values),
    ...offer.kind === 'split' ? {receipt_date: null} : {},
    // In the lines for named sources, allocated ones would pass as tracked.
    ...values['allocated'] ? {source_method: 'allocated', sources: []} : {},
  };
}

/// The fields for one offer, filled with `values`. The form reads only the parts that the officer has changed.
export class FormParts {
  readonly all: Section[] = [];
  readonly content: Child;
  readonly attachments: (() => Attachment | undefined)[] = [];

  constructor(
      private readonly context: FormContext, private readonly offer: Offer, private readonly values: Fields,
      private readonly earlierShipment?: Fields) {
    const fields = offer.fields.includes('hs') ? this.certificate() : this.offered(...offer.fields);
    this.content = [fields, h('section', {}, this.generated('cause'))];
  }

  typed(): Fields {
    return Object.assign({}, ...this.all.map((part) => part.typed()));
  }

  private add(part: Section): HTMLElement {
    this.all.push(part);
    return part.element;
  }

  private generated(json: string): Child {
    const {ledger, schema} = this.context;
    const input = prefilledInput(ledger, schema, {...this.values, action: this.offer.event}, json, this.attachments);
    return input && this.add({
      element: input.element,
      read: ({errors}) => ({[json]: input.read(errors)}),
      typed: () => ({[json]: input.typed()})
    });
  }

  private offered(...names: string[]): Child[] {
    return names.filter((name) => this.offer.fields.includes(name)).map((name) => this.generated(name));
  }

  private certificate(): Child {
    const {context, offer, values} = this;
    const has = (name: string) => offer.fields.includes(name);
    const section = (title: TextKey, content: Child[]) => content.length > 0 ? sectionOf(title, content) : null;
    const parties = has('exporter_trader') ? this.parties() : section('consignee', this.offered('importer_trader'));
    const goods = goodsSection(values, hasUnknownPrice(context, offer));
    this.add(goods).append(h('div', {}, this.offered('with_receipt')));
    return [
      parties, goods.element,
      section(
          'section_origin',
          [has('sources') ? this.importedGoods(goods) : null, this.origins(), this.offered('zone', 'notes')]),
      section(
          'correct_section_dates',
          [
            h('div', {class: 'field-row dates'}, this.offered('issue_date', 'expiry_date', 'ship_date')),
            this.offered('seals', 'scan_digest'), has('ship_date') ? this.earlierShipmentButton() : null
          ])
    ];
  }

  /// A date records the shipment again, so the officer must ask for it.
  private earlierShipmentButton(): Child {
    if (!this.earlierShipment) return null;
    const {ship_date: date, seals} = this.earlierShipment;
    const click = () => {
      for (const [name, text] of Object.entries({ship_day: textOf(date), seals: textsOf(seals).join('; ')})) {
        const control = button.form?.elements.namedItem(name) as HTMLInputElement;
        control.value = text;
        announceInput(control);
      }
    };
    const button = h('button', {type: 'button', click}, translate('correct_earlier_shipment'));
    return h('div', {}, button);
  }

  private parties(): HTMLElement {
    const {context, offer} = this;
    const element = this.add(partiesSection(context, this.values, {asksExporter: true, isCorrection: true}));
    const control = (name: string) => element.querySelector(`[name=${name}]`) as HTMLInputElement;
    const [destination, trader] = [control('importer'), control('importer_trader')];
    for (const fixed of [destination, trader].filter(({name}) => !offer.fields.includes(name))) {
      fixed.readOnly = true;
      fixed.closest('.field')?.append(h('small', {class: 'below'}, translate('correct_fixed')));
    }
    // A trader is registered with one participant, so it cannot follow the goods to another.
    destination.addEventListener('change', () => {
      const isRedirected = destinationIn(context, destination.value) !== offer.values['importer'];
      if (!isRedirected || trader.value !== offer.values['importer_trader']) return;
      trader.value = '';
      announceInput(trader);
    });
    return element;
  }

  /// The sources of production cover only its imported part, and are hidden while it has none.
  private importedGoods(goods: ReturnType<typeof goodsSection>): HTMLElement {
    if (!this.offer.fields.includes('imported_carats')) return this.add(this.sources(goods.weight, goods.element));
    const imported = new ImportedWeight(this.values, goods.weight, true);
    const sources = this.sources(() => imported.weight(), imported.element);
    const update = () => {
      sources.element.hidden = imported.weight() === 0n;
      imported.update();
    };
    for (const {element} of [goods, imported]) element.addEventListener('input', update);
    update();
    return this.add({
      element: h('div', {class: 'stack'}, imported.element, sources.element),
      read: async (answers) =>
          ({...imported.read(answers), ...sources.element.hidden ? {} : await sources.read(answers)}),
      typed: () => ({...imported.typed(), ...sources.typed()})
    });
  }

  /// `weight` returns what the sources must add up to, which changes with the input in `weightFields`.
  private sources(weight: () => bigint, weightFields: HTMLElement): Section {
    const {kind, values} = this.offer;
    // A voided certificate has returned its carats to the stock.
    const drawn = kind === 'revive' ? [] : entriesOf(values['sources']);
    const held = new Map(drawn.map(({number, carats}) => [textOf(number), Number(amountIn(carats) ?? 0)]));
    const sources = new Sources(this.context, this.values, weight, 'reexport', held);
    const method = sourceMethodField(this.values);
    preferAllocation(method);
    const isAllocated = () => method.value() === 'allocated';
    const option = (value: string) => h('option', {value, selected: value === this.values['lower_lot']}, value);
    const lot = h('select', {name: 'lower_lot'}, ['', ...held.keys()].map(option));
    const kept = textInput('lower_carats', this.values['lower_carats'], {inputmode: 'decimal'});
    const keptField = field(translate('correct_lower_weight'), kept);
    const note =
        h('div', {class: 'stack'}, h('p', {class: 'soft'}, translate('correct_allocated_hint')),
          held.size > 0 ? [field(translate('correct_lower_lot'), lot, {isOptional: true}), keptField] : null);
    const element = h('div', {class: 'stack'}, method.element, note, sources.element);
    const update = () => {
      [sources.element.hidden, note.hidden] = [isAllocated(), !isAllocated()];
      keptField.hidden = lot.value === '';
      if (!isAllocated()) sources.update();
    };
    weightFields.addEventListener('input', () => isAllocated() || sources.followWeight());
    element.addEventListener('input', update);
    update();
    const read = async (answers: Answers) => {
      if (!isAllocated()) return {allocated: false, sources: await sources.read(answers)};
      if (lot.value === '') return {allocated: true, sources: []};
      const carats = answers.required(kept, 'source_weight_missing', (text) => plainAmount(text, 'weight_centicarats'));
      return {allocated: true, sources: [{number: lot.value, carats: carats ?? ''}]};
    };
    return {
      element,
      read,
      typed: () => ({
        source_method: method.value() ?? '',
        sources: isAllocated() ? [] : sources.typed(),
        lower_lot: lot.value,
        lower_carats: kept.value
      })
    };
  }

  private origins(): HTMLElement {
    const {context, values, offer} = this;
    const origins = textInput('origins', textsOf(values['origins']).join('; '));
    const unknown = h('input', {type: 'checkbox', name: 'unknown_origin', checked: values['unknown_origin'] === true});
    const parse = (text: string) => parseOrigins(context, text);
    const hint = [
      translate('separate_with_semicolons'),
      entriesOf(offer.values['sources']).length > 0 && !offer.values['allocated'] ?
          [' ', translate('correct_origins_hint')] :
          null
    ];
    return this.add({
      element:
          h('div', {class: 'stack'}, field(translate('field_origins'), origins, {hint}),
            offer.fields.includes('unknown_origin') ?
                h('label', {class: 'choice'}, unknown, translate('field_unknown_origin')) :
                null),
      read: (answers: Answers) => ({origins: answers.optional(origins, parse) ?? [], unknown_origin: unknown.checked}),
      typed: () => ({origins: [origins.value], unknown_origin: unknown.checked})
    });
  }
}
