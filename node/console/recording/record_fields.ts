// The fields of the form that records a printed certificate, in the certificate's order. What few certificates need is
// folded, and a field for a reason appears only when the ledger asks for it.
import {FormContext as InputContext, Input} from '../forms/input_types';
import {isMandatory, valueInput} from '../forms/inputs';
import {causeFields} from '../forms/recording_advice';
import {recentTraders, suggest, Suggestion} from '../forms/suggestions';
import {entriesOf, Section, sectionOf, textInput, textsOf} from '../issuing/controls';
import {FormContext, traderText} from '../issuing/form_context';
import {goodsSection} from '../issuing/goods_section';
import {foreignPartyInputs, traderIn} from '../issuing/parties_section';
import {Fields} from '../proof/wire';
import {h, replace} from '../ui/dom';
import {Answers, field} from '../ui/fields';
import {translate} from '../words/words';

/// Returns the inputs for those of these fields that the network's rules version has, by their JSON names.
type InputsFor = (...names: string[]) => Map<string, Input>;

const elementsOf = (inputs: Map<string, Input>) => [...inputs.values()].map(({element}) => element);

function sectionWith(element: HTMLElement, inputs: Map<string, Input>): Section {
  return {
    element,
    read: ({errors}) => Object.fromEntries([...inputs].map(([name, input]) => [name, input.read(errors)])),
    typed: () => Object.fromEntries([...inputs].map(([name, input]) => [name, input.typed()]))
  };
}

function numberAndDates(inputsFor: InputsFor): Section {
  const inputs = inputsFor('number', 'issue_date', 'expiry_date');
  return sectionWith(sectionOf('section_number', elementsOf(inputs)), inputs);
}

async function importingCompanies(context: FormContext): Promise<Suggestion[]> {
  const traders = await recentTraders(context.ledger, 'importer');
  return traders.map(([trader, name]) => [traderText(context, trader), name && trader]);
}

/// Returns the typed importer's name if it is no enrolled company, and otherwise an empty text.
export function unenrolledImporter(context: FormContext, typed: string): string {
  const text = typed.trim();
  // Without any traders, traderIn() would pass a company's name on as a pseudonym.
  return context.traders.length > 0 && traderIn(context, text) ? '' : text;
}

function partiesAndOrigin(
    context: FormContext, values: Fields, inputsFor: InputsFor, exporter: HTMLInputElement): Section {
  const importer =
      textInput('importer_trader', values['importer_trader'], {dir: 'auto', maxlength: exporter.maxLength});
  const importerField =
      field(translate('list_importing_company'), importer, {hint: translate('recording_importer_hint')});
  const echo = importerField.appendChild(h('small', {class: 'below', 'aria-live': 'polite'}));
  const inputs = inputsFor('origins');
  const element = sectionOf(
      'recording_parties',
      context.storesNames ? field(translate('list_exporting_company'), exporter) :
                            h('small', {}, translate('recording_exporter_not_stored')),
      importerField, elementsOf(inputs));
  importer.after(suggest(importer, () => importingCompanies(context)));
  const origins = sectionWith(element, inputs);
  const parseImporter = (text: string) => {
    if (!unenrolledImporter(context, text)) return traderIn(context, text);
    // A mistyped trader ID is no company's name.
    if (!context.storesNames || /^[a-z]{2}-\S*\d$/i.test(text))
      throw new Error(translate('recording_importer_unknown', {text}));
    return undefined;
  };
  const read = async (answers: Answers) => {
    if (context.storesNames) answers.required(exporter, 'recording_exporter_missing', String);
    return {importer_trader: answers.optional(importer, parseImporter), ...await origins.read(answers)};
  };
  const isNamed = () => context.storesNames && unenrolledImporter(context, importer.value);
  return {
    element,
    read,
    typed: () => ({exporter_name: exporter.value, importer_trader: importer.value, ...origins.typed()}),
    update: () => replace(echo, isNamed() ? translate('recording_importer_typed') : '')
  };
}

function printedGoods(values: Fields): Section {
  const goods = goodsSection(values);
  const differs = h('input', {type: 'checkbox', name: 'total_differs', checked: values['total_differs'] === true});
  const question =
      h('div', {class: 'field'}, h('label', {class: 'choice'}, differs, translate('recording_total_differs')));
  const hasSeveralLines = () => entriesOf(goods.typed()['hs']).length > 1;
  const update = () => question.hidden = !hasSeveralLines() && !differs.checked;
  goods.element.lastElementChild?.before(question);
  goods.element.addEventListener('input', update);
  update();
  return {...goods, typed: () => ({...goods.typed(), total_differs: differs.checked})};
}

function rareDetails(context: FormContext, inputsFor: InputsFor, address: HTMLInputElement): Section {
  const inputs = inputsFor('seals', 'unknown_origin', 'exporter', 'scan_digest');
  const element =
      h('details', {class: 'stack'}, h('summary', {}, translate('recording_more')),
        context.storesNames ? field(translate('recording_exporter_address'), address, {isOptional: true}) : null,
        elementsOf(inputs));
  const section = sectionWith(h('section', {}, element), inputs);
  const typed = (): Fields => ({...section.typed(), exporter_address: address.value});
  element.open = Object.values(typed()).some((value) => Array.isArray(value) ? textsOf(value).length > 0 : value);
  return {...section, typed};
}

function reasons(values: Fields, inputsFor: InputsFor, isReplacement: boolean): Section {
  const inputs = inputsFor(...causeFields, ...isReplacement ? ['cause'] : []);
  for (const [name, {element}] of inputs) {
    element.hidden = name !== 'cause' && !values[name];
    // The schema calls these fields optional, but the form shows one only if the entry needs it.
    const cause = causeFields.find((one) => one === name);
    if (cause) element.querySelector('label')?.replaceChildren(translate(`field_${cause}`));
  }
  return sectionWith(h('div', {class: 'stack reasons'}, elementsOf(inputs)), inputs);
}

/// `values` has fields of `cert.record`, and may have `exporter_name`, `exporter_address` and `total_differs`. A
/// replacement also asks for the `cause` with which the old record is voided. Each file chooser adds itself to
/// `attachments`.
export function recordSections(
    context: FormContext, values: Fields, isReplacement: boolean, attachments: InputContext['attachments']): Section[] {
  const {ledger, schema: {messages}, participants} = context;
  const event = 'cert.record';
  const shared: InputContext = {ledger, event, participants, current: () => ({}), hidden: {}, attachments};
  const fields = [...messages['CertificateRecordPrinted'] ?? [], ...messages['CertificateVoidRecord'] ?? []];
  const inputsFor: InputsFor = (...names) => new Map(names.flatMap((json): [string, Input][] => {
    const one = fields.find((other) => other.json === json);
    if (!one || !ledger.supports(one)) return [];
    const isRequired = isMandatory(one) || json === 'cause';
    return [[json, valueInput(shared, {field: one, scope: event, name: one.name, preset: values[json], isRequired})]];
  }));
  const {name, address} = foreignPartyInputs('exporter', values);
  return [
    numberAndDates(inputsFor), partiesAndOrigin(context, values, inputsFor, name), printedGoods(values),
    rareDetails(context, inputsFor, address), reasons(values, inputsFor, isReplacement)
  ];
}
