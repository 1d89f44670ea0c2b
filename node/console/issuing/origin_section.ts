// The certificate form's section on where the diamonds come from: the participant's own mines, its stock, or both.
import {plainCode} from '../formats/values';
import {amountOf} from '../proof/decode';
import {Fields} from '../proof/wire';
import {h} from '../ui/dom';
import {Answers, choiceField, field} from '../ui/fields';
import {translate} from '../words/words';

import {entriesOf, Section, sectionOf, textInput, textOf, textsOf} from './controls';
import {FormContext, parseCountry, parseOrigins} from './form_context';
import {ImportedWeight} from './imported_weight';
import {destinationIn, traderIn} from './parties_section';
import {SourceChoice} from './source_choice';
import {sourcePreview} from './source_preview';

/// The fields for the participant's own production. Several origins occur only if it has several territories.
/// `isMixed` returns true while the goods are mixed with imports, whose mined part has only one origin.
function productionFields(context: FormContext, values: Fields, isMixed: () => boolean): Section {
  const origin = textInput('origin', values['origin']);
  const origins = textInput('origins', textsOf(values['origins']).join('; '));
  const zone = textInput('zone', values['zone']);
  const originField = field(translate('paper_origin'), origin);
  const more =
      h('details', {class: 'stack', open: origins.value !== ''}, h('summary', {}, translate('origin_more')),
        field(translate('origin_further'), origins, {hint: translate('origin_further_hint'), isOptional: true}));
  // A trader cannot read which areas are closed, so the zone is always in view, and its hint says when it is required.
  const element =
      h('div', {class: 'stack'}, originField,
        context.fields.has('zone') ?
            field(translate('field_zone'), zone, {hint: translate('origin_zone_hint'), isOptional: true}) :
            null,
        context.fields.has('origins') ? more : null);
  const parseOrigin = (text: string) => parseCountry(context, 'origin', text);
  const readOrigins = (answers: Answers) => {
    if (isMixed()) return {mined_origin: answers.required(origin, 'origin_country_missing', parseOrigin)};
    const first = origins.value.trim() === '' ? answers.required(origin, 'origin_country_missing', parseOrigin) :
                                                answers.optional(origin, parseOrigin);
    const further = answers.optional(origins, (text) => parseOrigins(context, text)) ?? [];
    const codes = [...new Set([...first ? [first] : [], ...further])].sort();
    return codes.length > 1 ? {origins: codes} : {origin: codes[0]};
  };
  return {
    element,
    read: (answers) => ({...readOrigins(answers), zone: answers.optional(zone, (text) => plainCode('holder', text))}),
    update: () => {
      more.hidden = isMixed();
      originField.querySelector('label')?.replaceChildren(translate(isMixed() ? 'field_mined_origin' : 'paper_origin'));
    },
    typed: () => ({origin: origin.value, origins: [origins.value], zone: zone.value})
  };
}

function basisField(context: FormContext, values: Fields): ReturnType<typeof choiceField> {
  const bases = ['production', 'reexport', ...context.fields.has('imported_carats') ? ['mixed'] as const: []] as const;
  return choiceField(
      translate('basis_question'), 'basis', bases.map((basis) => [basis, translate(`basis_${basis}`)]),
      {value: textOf(values['basis'])});
}

/// Returns the fields of the typed certificate on which the preview of its sources depends.
function outlineOf(context: FormContext, typed: Fields): Fields {
  const importer = destinationIn(context, textOf(typed['importer'])) ?? '';
  const hs = entriesOf(typed['hs']).flatMap(({hs: code}) => code ? {hs: code} : []);
  return {action: 'cert.issue', basis: 'reexport', importer, hs};
}

/// `goodsWeight` returns the weight typed so far, in hundredths of a carat.
export function originSection(context: FormContext, values: Fields, goodsWeight: () => bigint): Section {
  const basis = basisField(context, values);
  const isMixed = () => basis.value() === 'mixed';
  const production = productionFields(context, values, isMixed);
  const imported = new ImportedWeight(values, goodsWeight);
  const sources = new SourceChoice(context, values, () => isMixed() ? imported.weight() : goodsWeight(), 'reexport');
  const origins = sourcePreview(context, 'source-origins');
  const fromStock = h('div', {class: 'stack'}, imported.element, sources.element, origins.element);

  const parts = (answers: Answers) => ({basis: 'production', ...production.read(answers), ...imported.read(answers)});
  const update = (typed: Fields) => {
    production.element.hidden = basis.value() !== 'production' && !isMixed();
    production.update?.(typed);
    fromStock.hidden = basis.value() !== 'reexport' && !isMixed();
    imported.element.hidden = !isMixed();
    if (fromStock.hidden) return;
    if (isMixed()) sources.preferAllocation();
    imported.update();
    const mixed = isMixed() ? {...parts(new Answers()), carats: amountOf(goodsWeight())} as Fields : {};
    const outline = {...outlineOf(context, typed), ...mixed};
    // The form has no field for the exporter of an application.
    const trader = traderIn(context, textOf(typed['exporter_trader'] ?? values['exporter_trader']));
    sources.update({...outline, exporter_trader: trader, issue_date: textOf(typed['issue_date'])});
    const named = sources.numbers().map((number) => ({number}));
    origins.update(named.length > 0 ? {...outline, sources: named} : null);
  };
  // A single origin goes into `origin`, where released clients expect it.
  const readReexport = async (answers: Answers) => {
    const fields = await sources.read(answers);
    const [first, ...others] = textsOf(fields['origins']);
    if (first && others.length === 0 && !fields['unknown_origin'])
      return {...fields, origin: first, origins: undefined};
    return {...fields, origin: await context.stock.sharedOrigin(sources.numbers())};
  };
  const read = async (answers: Answers) => {
    switch (basis.value()) {
      case 'production':
        return {basis: 'production', ...production.read(answers)};
      case 'reexport':
        return {basis: 'reexport', ...await readReexport(answers)};
      case 'mixed':
        return {...parts(answers), ...await sources.read(answers)};
      default:
        return {basis: answers.reject(basis.element, translate('basis_missing'))};
    }
  };
  return {
    element: sectionOf('section_origin', basis.element, production.element, fromStock),
    read,
    update,
    typed: () => ({basis: basis.value() ?? '', ...production.typed(), ...imported.typed(), ...sources.typed()})
  };
}
