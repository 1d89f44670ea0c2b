// Loads what the certificate form suggests and checks against: participants, traders and recent certificates.
import {CompanyNames, loadCompanyNames} from '../api/company_names';
import {Ledger, Row, unlessRefused} from '../api/ledger';
import {isOwnOfficer, isOwnTrader} from '../api/office';
import {namesByCode} from '../api/participant_names';
import {countryField} from '../formats/countries';
import {typedList} from '../formats/values';
import {Schema} from '../proof/wire';
import {Tolerance} from '../records/facts';
import {territoryName} from '../records/origins';

import {Stock} from './stock';

/// Suggestions and copies come from this many of the latest certificates.
const recentMax = 50;

export interface FormContext {
  ledger: Ledger;
  party: string;
  isTrader: boolean;
  participants: Row<'participants'>[];
  countries: Map<string, string>;  ///< localized names by participant code
  names: CompanyNames;
  storesNames: boolean;           ///< false at another participant's node, which does not store the consignee's name
  traders: string[];              ///< the pseudonyms of the participant's own traders
  recent: Row<'certificates'>[];  ///< the office's or the trader's latest exports, newest first
  stock: Stock;
  fields: Set<string>;  ///< the JSON names of the fields that `cert.issue` has under the network's rules version
  schema: Schema;
  tolerance: Tolerance;
}

/// Returns the pseudonyms of a participant's traders, or none if the user may not list them.
async function tradersOf(ledger: Ledger, participant: string): Promise<string[]> {
  return (await unlessRefused(ledger.query('traders', {participant}), [])).map(({trader}) => String(trader));
}

/// Throws Refusal.
export async function loadFormContext(ledger: Ledger): Promise<FormContext> {
  const {party = '', holder = '', kind} = ledger.key ?? {};
  const isTrader = kind === 'trader';
  const own = {exporter: party, [isTrader ? 'exporter_trader' : 'issuing_body']: holder};
  const [participants, recent, traders, schema, tolerance] = await Promise.all([
    ledger.query('participants'), ledger.query('certificates', {...own, order: '-issued', limit: recentMax}),
    isTrader ? [] : tradersOf(ledger, party), ledger.schema(), Tolerance.load(ledger)
  ]);
  const countries = namesByCode(participants);
  const names = await loadCompanyNames(ledger, recent);
  const storesNames = isOwnOfficer(ledger) || isOwnTrader(ledger);
  const stock = new Stock(ledger, countries, names);
  const fields =
      new Set(schema.messages['CertificateIssue']?.filter((one) => ledger.supports(one)).map(({json}) => json));
  return {
    ledger,
    party,
    isTrader,
    participants,
    countries,
    names,
    storesNames,
    traders,
    recent,
    stock,
    fields,
    schema,
    tolerance
  };
}

/// Returns the code of a country that was typed into `field`. Throws if the country is unknown.
export function parseCountry({countries}: FormContext, field: string, text: string): string {
  return [...countries].find(([, name]) => name === text)?.[0] ?? countryField(field, text, countries).code;
}

/// Returns the sorted, distinct codes in a typed list of origins. Throws if a country is unknown.
export function parseOrigins(context: FormContext, text: string): string[] {
  return [...new Set(typedList(text).map((one) => parseCountry(context, 'origin', one)))].sort();
}

/// Returns what a form shows for a country: its name, or its code if the name would not be read back as that code.
export function countryText(context: FormContext, field: string, code: string): string {
  const name = territoryName(code, context.countries);
  try {
    return parseCountry(context, field, name) === code ? name : code;
  } catch {
    return code;
  }
}

/// Returns what a form shows for one of the participant's own traders. It adds the pseudonym to an ambiguous name.
export function traderText({names, traders}: FormContext, trader: string): string {
  const name = names.ofTrader(trader);
  return traders.some((other) => other !== trader && names.ofTrader(other) === name) ? `${name} (${trader})` : name;
}
