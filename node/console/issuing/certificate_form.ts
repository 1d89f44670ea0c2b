// The form for a new certificate. A trader's application uses it too, with a remark in place of the number and dates.
import {SavedInput, Subject} from '../account/saved_input';
import {ApplicationContent} from '../api/office';
import {fieldErrorOf, jsonPath} from '../forms/refusals';
import {kindOf} from '../proof/prices';
import {Fields, Json} from '../proof/wire';
import {importedWeightOf, isMixedProduction} from '../records/origins';
import {Answers, FieldError, formCard} from '../ui/fields';
import {translate} from '../words/words';

import {Section, textOf, textsOf} from './controls';
import {countryText, FormContext, traderText} from './form_context';
import {goodsSection} from './goods_section';
import {originSection} from './origin_section';
import {partiesSection} from './parties_section';
import {sourceValues} from './source_choice';

export interface FormOptions {
  /// Fields of `cert.issue` with codes and pseudonyms, and optionally `consignee_name` and `consignee_address`.
  values: Fields;
  subject: Subject;  ///< of the saved input
  asksExporter: boolean;
  lastSections: (values: Fields) => Section[];
  footnote: string;
  /// Called with valid answers. A Refusal that it throws is shown at the field that it names.
  submit: (content: ApplicationContent, saved: SavedInput) => Promise<void>;
}

/// Returns the form's initial values for an application, or for a certificate with its consignee.
export function formValues({event, consignee}: Pick<ApplicationContent, 'event'|'consignee'>): Fields {
  return {...event, consignee_name: consignee.name, consignee_address: consignee.address};
}

/// Replaces codes and pseudonyms with names. A participant that is a single country is the default origin.
function withNames(context: FormContext, values: Fields): Fields {
  const {participants, party} = context;
  const isOneCountry = Number(participants.find(({code}) => code === party)?.['member_states'] ?? 1) <= 1;
  const isMixed = isMixedProduction(values);
  const mined = isMixed ? [values['mined_origin'] ?? ''] : [values['origin'] ?? '', ...textsOf(values['origins'])];
  const [origin = isOneCountry ? party : '', ...further] =
      new Set(values['basis'] === 'production' ? textsOf(mined) : []);
  const originText = (code: string) => countryText(context, 'origin', code);
  return {
    ...values,
    ...sourceValues(context, values),
    ...isMixed ? {basis: 'mixed', imported_carats: importedWeightOf(values)} : {},
    importer: countryText(context, 'importer', textOf(values['importer'])),
    exporter_trader: traderText(context, textOf(values['exporter_trader'])),
    origin: originText(origin),
    origins: further.map(originText),
  };
}

/// Returns the form's visible controls by the JSON path of their field. Computed fields map to what they come from.
export function controlsByPath(
    {schema}: FormContext, action: string, form: HTMLElement): Record<string, HTMLElement|undefined> {
  const kind = kindOf(schema, {action});
  const visible =
      [...form.querySelectorAll<HTMLElement>('[name],[data-field]')].filter((control) => !control.closest('[hidden]'));
  const named: Record<string, HTMLElement> = Object.fromEntries(visible.map(
      (one) => [kind && jsonPath(schema, kind, one.getAttribute('name') ?? one.dataset['field'] ?? ''), one]));
  const origin = named['origin'] ?? named['sources'] ?? named['declared_origins'];
  return {
    carats: named['hs[0].carats'],
    usd: named['hs[0].usd'],
    hs: named['hs[0].hs'],
    mined_carats: named['imported_carats'],
    mined_origin: origin,
    origins: origin,
    unknown_origin: origin,
    ...named,
    origin,
  };
}

interface SectionFormOptions extends Pick<FormOptions, 'values'|'subject'> {
  sections: (values: Fields) => Section[];
  footnote?: string;
  check?: (event: Fields, answers: Answers) => void;  ///< for what depends on several sections
  submit: (event: Fields, saved: SavedInput, typed: Fields) => Promise<FieldError[]|void>;  ///< gets valid answers
}

/// Creates a form whose sections each give some fields of an event. Saved input is restored into new sections.
export function sectionForm({ledger}: FormContext, options: SectionFormOptions): HTMLFormElement {
  const {values, subject, footnote = translate('check_follows')} = options;
  let sections = options.sections(values);
  const typed = (): Fields => Object.assign({}, ...sections.map((section) => section.typed()));
  const update = () => sections.forEach((section) => section.update?.(typed()));
  const restore = (earlier: Fields) => {
    const replaced = sections;
    sections = options.sections({...values, ...earlier});
    sections.forEach(({element}, at) => replaced[at]?.element.replaceWith(element));
    update();
  };
  const saved = new SavedInput(ledger, {...subject, contents: {typed, restore}});
  const submit = async () => {
    const answers = new Answers();
    const fields: [string, Json|undefined][] = [];
    for (const section of sections) fields.push(...Object.entries(await section.read(answers)));
    const event = Object.fromEntries(fields.filter(([, value]) => value !== undefined)) as Fields;
    options.check?.(event, answers);
    update();
    return answers.errors.length > 0 ? answers.errors : options.submit(event, saved, typed());
  };
  const form = formCard(saved, sections.map(({element}) => element), translate('go_on'), submit, footnote);
  form.addEventListener('input', update);
  update();
  return form;
}

export function certificateForm(context: FormContext, options: FormOptions): HTMLFormElement {
  const sections = (values: Fields) => {
    const goods = goodsSection(values);
    const parties = partiesSection(context, values, options);
    return [parties, goods, originSection(context, values, goods.weight), ...options.lastSections(values)];
  };
  const submit = (event: Fields, saved: SavedInput, typed: Fields) => {
    const text = (name: string) => textOf(typed[name]).trim();
    const consignee = {name: text('consignee_name'), address: text('consignee_address')};
    return options.submit({event, consignee, remark: text('remark')}, saved)
        .catch((error: unknown) => [fieldErrorOf(error, controlsByPath(context, 'cert.issue', form))]);
  };
  const values = withNames(context, options.values);
  const form: HTMLFormElement = sectionForm(context, {...options, values, sections, submit});
  form.classList.add('certificate');
  return form;
}
