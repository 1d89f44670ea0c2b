// The certificate form's section on who sends the goods, and who receives them.
import {unlessRefused} from '../api/ledger';
import {isUnconnected} from '../api/unconnected';
import {countryField, countryName} from '../formats/countries';
import {plainCode} from '../formats/values';
import {recentTraders, suggest, Suggestion} from '../forms/suggestions';
import {Fields} from '../proof/wire';
import {complete, Warning} from '../signing/completion';
import {h, replace} from '../ui/dom';
import {Answers, field} from '../ui/fields';
import {participantName, TextKey, translate} from '../words/words';

import {Consignee, ConsigneeLink, fillIn} from './consignee_link';
import {announceInput, Section, sectionOf, textInput} from './controls';
import {countryText, FormContext, parseCountry, traderText} from './form_context';

/// The node's limits for a foreign party.
const foreignLettersMax = {
  name: 200,
  address: 500
};

/// Creates the controls for the company abroad, such as `consignee_name` and `consignee_address`.
export function foreignPartyInputs(role: 'consignee'|'exporter', values: Fields) {
  const input = (part: 'name'|'address') =>
      textInput(`${role}_${part}`, values[`${role}_${part}`], {maxlength: foreignLettersMax[part], dir: 'auto'});
  return {name: input('name'), address: input('address')};
}

/// Returns the distinct values of `recent`, followed by the remaining ones of `all`.
function recentFirst(recent: unknown[], all: string[]): string[] {
  return [...new Set([...recent.filter(Boolean).map(String), ...all])];
}

function destinations(context: FormContext): Suggestion[] {
  const {ledger, participants, countries, party, recent} = context;
  const others = participants.filter(({code, withdrawn}) => code !== party && !ledger.hasPassed(withdrawn));
  const nameOf = (code: string) => countries.get(code) ?? code;
  const codes = others.map(({code}) => String(code)).sort((one, other) => nameOf(one).localeCompare(nameOf(other)));
  const label = (code: string) =>
      isUnconnected(others.find((row) => row['code'] === code)) ? translate('country_unconnected', {who: code}) : code;
  return recentFirst(recent.map(({importer}) => importer), codes)
      .filter((code) => codes.includes(code))
      .map((code) => [countryText(context, 'importer', code), label(code)]);
}

/// Returns the code of the typed destination, or undefined while it is empty or unknown.
export function destinationIn(context: FormContext, text: string): string|undefined {
  try {
    return parseCountry(context, 'importer', text.trim());
  } catch {
    return undefined;
  }
}

/// Explains that the destination does not use this ledger, or that the European Community signs for it.
function destinationNotice(context: FormContext, text: string): string {
  const {participants, countries} = context;
  const code = destinationIn(context, text);
  if (!code) return '';
  const who = countries.get(code) ?? code;
  if (isUnconnected(participants.find((row) => row['code'] === code)))
    return translate('importer_unconnected', {who, field: translate('consignee_trader_id')});
  const signsFor = text.trim() === who ? undefined : countryField('importer', text.trim(), countries).signsFor;
  return signsFor ? translate('country_signs', {who, country: participantName(signsFor, countryName(signsFor))}) : '';
}

/// Returns the pseudonym of the own trader whose name or pseudonym was typed. Throws `unknown` if there is none.
export function parseTrader(context: FormContext, text: string, unknown: TextKey = 'exporter_unknown'): string {
  const {traders} = context;
  const pseudonym = plainCode('holder', text);
  // Without the list of traders, the ledger checks the pseudonym.
  if (traders.length === 0 || traders.includes(pseudonym)) return pseudonym;
  const named = traders.find((trader) => traderText(context, trader).toLowerCase() === text.toLowerCase());
  if (!named) throw new Error(translate(unknown, {text}));
  return named;
}

/// Like parseTrader(), but returns an empty text while the trader is unknown.
export function traderIn(context: FormContext, text: string): string {
  try {
    return parseTrader(context, text.trim());
  } catch {
    return '';
  }
}

/// Returns the participant's traders, with the recent exporters first.
export function ownTraders(context: FormContext): Suggestion[] {
  return recentFirst(context.recent.map((row) => row['exporter_trader']), context.traders)
      .map((trader) => [traderText(context, trader), context.names.ofTrader(trader) === trader ? '' : trader]);
}

/// Returns the traders of the typed destination.
async function importers(context: FormContext, destination: string): Promise<Suggestion[]> {
  const code = destinationIn(context, destination);
  return code ? recentTraders(context.ledger, 'importer', code) : [];
}

/// Returns each recent consignee by its name, as its latest certificate has it.
function recentConsignees(context: FormContext): Map<string, Consignee&{destination: string}> {
  const consignees = new Map<string, Consignee&{destination: string}>();
  for (const row of context.recent) {
    const {name, address} = context.names.details(row, 'importer') ?? {name: '', address: ''};
    if (name === '' || consignees.has(name)) continue;
    const destination = countryText(context, 'importer', String(row['importer']));
    consignees.set(name, {name, address, trader: String(row['importer_trader'] ?? ''), destination});
  }
  return consignees;
}

/// Returns the node's warnings about a certificate that has only these parties. They say which company is not
/// identified, or may be named. Returns none if the node rejects a value, which the form reports later.
async function partyWarnings({ledger}: FormContext, parties: object, hasConsigneeName: boolean): Promise<Warning[]> {
  const [completed] =
      await unlessRefused(complete(ledger, [{action: 'cert.issue', ...parties}], {hasConsigneeName}), []);
  return completed?.warnings ?? [];
}

interface PartiesOptions {
  asksExporter: boolean;  ///< false for an application, whose exporter is the applicant
  /// True if the form starts with a certificate's own consignee, whose name may only have been misspelt.
  isCorrection?: boolean;
}

export function partiesSection(
    context: FormContext, values: Fields, {asksExporter, isCorrection}: PartiesOptions): Section {
  const {isTrader, storesNames} = context;
  const input = (name: string) => textInput(name, values[name]);
  const [exporter, destination, importer] = [input('exporter_trader'), input('importer'), input('importer_trader')];
  const {name, address} = foreignPartyInputs('consignee', values);
  const inputs = [...asksExporter ? [exporter] : [], destination, ...storesNames ? [name, address] : [], importer];
  const consignees = recentConsignees(context);
  const consignee = new ConsigneeLink({name, address, trader: importer}, !isCorrection);
  const notice = h('small', {class: 'below', 'aria-live': 'polite'});

  const followDestination = () => replace(notice, destinationNotice(context, destination.value));
  const followConsignee = () => {
    const known = consignees.get(name.value);
    const typedCode = destinationIn(context, destination.value);
    if (!known || (typedCode && typedCode !== destinationIn(context, known.destination))) return;
    if (destination.value === '') fillIn(destination, known.destination);
    // The destination may have returned to paper since.
    const code = destinationIn(context, known.destination);
    const hasTraders = !isUnconnected(context.participants.find((row) => row['code'] === code));
    consignee.fill(hasTraders ? known : {...known, trader: ''});
    followDestination();
    announceInput(name);
  };
  destination.addEventListener('change', followDestination);
  name.addEventListener('change', followConsignee);

  const destinationField = field(translate('destination'), destination);
  destinationField.append(notice);
  const nameField = field(translate('consignee_name'), name, {hint: translate('consignee_hint')});
  nameField.append(consignee.notice);
  const element = sectionOf(
      asksExporter ? 'section_parties' : 'consignee',
      asksExporter ? field(translate('list_exporter'), exporter, {hint: translate('exporter_hint')}) : null,
      destinationField,
      storesNames ? [nameField, field(translate('consignee_address'), address, {isOptional: !isTrader})] :
                    h('small', {}, translate('consignee_not_stored')),
      field(translate('consignee_trader_id'), importer, {hint: translate('consignee_trader_hint'), isOptional: true}),
      suggest(exporter, async () => ownTraders(context)), suggest(destination, async () => destinations(context)),
      suggest(importer, () => importers(context, destination.value)),
      suggest(name, async () => [...consignees].map(([one, known]) => [one, known.destination])));
  followDestination();

  const given = (control: HTMLInputElement) => control.value.trim() !== '';
  const readExporter = (answers: Answers) =>
      asksExporter ? answers.optional(exporter, (text) => parseTrader(context, text)) : undefined;
  const readImporter = (answers: Answers) => answers.optional(importer, (text) => plainCode('holder', text));
  const read = async (answers: Answers) => {
    // The errors of this first reading are dropped, so that all errors appear in the order of their fields.
    const traders = {exporter_trader: readExporter(new Answers()), importer_trader: readImporter(new Answers())};
    const warnings =
        await partyWarnings(context, {...traders, importer: destinationIn(context, destination.value)}, given(name));
    const isWarned = (code: string) => warnings.some((warning) => warning.code === code);
    const rejectName = (control: HTMLInputElement) => {
      const warning = warnings.find((one) => one.code === 'possible_name' && one.field === control.name);
      if (warning) answers.reject(control, warning.text);
    };
    rejectName(exporter);
    if (asksExporter && isWarned('no_exporter') && !given(exporter))
      answers.reject(exporter, translate('exporter_missing'));
    const parties = {
      exporter_trader: readExporter(answers),
      importer: answers.required(destination, 'destination_missing', (text) => parseDestination(context, text)),
    };
    // A website that cannot store the name must still accept a consignee that is not enrolled. Its review warns.
    const needsName = storesNames && (isWarned('no_importer') || given(name) || given(address));
    if (needsName) answers.required(name, 'consignee_name_missing', String);
    if (needsName && isTrader) answers.required(address, 'consignee_address_missing', String);
    rejectName(importer);
    return {...parties, importer_trader: readImporter(answers)};
  };
  return {element, read, typed: () => Object.fromEntries(inputs.map((one) => [one.name, one.value]))};
}

/// Throws unless the text names another participant.
function parseDestination(context: FormContext, text: string): string {
  const code = parseCountry(context, 'importer', text);
  if (code === context.party) throw new Error(translate('destination_is_own'));
  if (!context.countries.has(code)) throw new Error(translate('destination_not_participant'));
  return code;
}
