// The certificate form's section on where the diamonds come from: the participant's own mines, or its stock.
import {plainCode} from '../formats/values';
import {Fields} from '../proof/wire';
import {h} from '../ui/dom';
import {Answers, choiceField, field} from '../ui/fields';
import {translate} from '../words/words';

import {entriesOf, Section, sectionOf, textInput, textOf, textsOf} from './controls';
import {FormContext, parseCountry, parseOrigins} from './form_context';
import {destinationIn, traderIn} from './parties_section';
import {SourceChoice} from './source_choice';
import {sourcePreview} from './source_preview';

/// The fields for the participant's own production. Several origins occur only if it has several territories.
function productionFields(context: FormContext, values: Fields): Section {
  const origin = textInput('origin', values['origin']);
  const origins = textInput('origins', textsOf(values['origins']).join('; '));
  const zone = textInput('zone', values['zone']);
  // A trader cannot read which areas are closed, so the zone is always in view, and its hint says when it is required.
  const element =
      h('div', {class: 'stack'}, field(translate('paper_origin'), origin),
        context.fields.has('zone') ?
            field(translate('field_zone'), zone, {hint: translate('origin_zone_hint'), isOptional: true}) :
            null,
        context.fields.has('origins') ?
            h('details', {class: 'stack', open: origins.value !== ''}, h('summary', {}, translate('origin_more')),
              field(translate('origin_further'), origins, {hint: translate('origin_further_hint'), isOptional: true})) :
            null);
  const parseOrigin = (text: string) => parseCountry(context, 'origin', text);
  const read = (answers: Answers) => {
    const first = origins.value.trim() === '' ? answers.required(origin, 'origin_country_missing', parseOrigin) :
                                                answers.optional(origin, parseOrigin);
    const further = answers.optional(origins, (text) => parseOrigins(context, text)) ?? [];
    const codes = [...new Set([...first ? [first] : [], ...further])].sort();
    return {
      ...codes.length > 1 ? {origins: codes} : {origin: codes[0]},
      zone: answers.optional(zone, (text) => plainCode('holder', text))
    };
  };
  return {element, read, typed: () => ({origin: origin.value, origins: [origins.value], zone: zone.value})};
}

/// `goodsWeight` returns the weight typed so far, in hundredths of a carat.
export function originSection(context: FormContext, values: Fields, goodsWeight: () => bigint): Section {
  const basis = choiceField(
      translate('basis_question'), 'basis',
      [['production', translate('basis_production')], ['reexport', translate('basis_reexport')]],
      {value: textOf(values['basis'])});
  const production = productionFields(context, values);
  const sources = new SourceChoice(context, values, goodsWeight, 'reexport');
  const origins = sourcePreview(context, 'source-origins');
  const reexport = h('div', {class: 'stack'}, sources.element, origins.element);

  const update = (typed: Fields) => {
    production.element.hidden = basis.value() !== 'production';
    reexport.hidden = basis.value() !== 'reexport';
    if (reexport.hidden) return;
    const importer = destinationIn(context, textOf(typed['importer'])) ?? '';
    const hs = entriesOf(typed['hs']).flatMap(({hs: code}) => code ? {hs: code} : []);
    const outline = {action: 'cert.issue', basis: 'reexport', importer, hs};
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
      default:
        return {basis: answers.reject(basis.element, translate('basis_missing'))};
    }
  };
  return {
    element: sectionOf('section_origin', basis.element, production.element, reexport),
    read,
    update,
    typed: () => ({basis: basis.value() ?? '', ...production.typed(), ...sources.typed()})
  };
}
