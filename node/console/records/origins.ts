// Loads and formats the set of territories where the goods of a certificate or lot were mined.
import {Cells, Ledger, Row} from '../api/ledger';
import {countryCodes, countryName} from '../formats/countries';
import {amountOf} from '../proof/decode';
import {Fields, hundredths} from '../proof/wire';
import {capitalized, participantName, translate} from '../words/words';

export interface Origins {
  codes: string[];
  hasUnknown: boolean;  ///< true if some of the diamonds have none of these origins
}

/// Reads the origins of a table row. Tables separate the codes with spaces or semicolons, and mark an unknown part with
/// the entry "unknown" or the column `unknown_origin`. A row without a list has its only origin in `origin`.
export function originsIn(row: Partial<Cells<'origin'|'origins'|'unknown_origin'>>): Origins {
  const entries = String(row['origins'] ?? row['origin'] ?? '').split(/[; ]+/).filter(Boolean);
  return {
    codes: entries.filter((entry) => entry !== 'unknown'),
    hasUnknown: entries.includes('unknown') || Boolean(row['unknown_origin'])
  };
}

/// Reads the origins of an event.
export function originsOf({origin, origins, mined_origin: mined, unknown_origin: hasUnknown}: Fields): Origins {
  const codes = [origin, origins].flat().filter(Boolean).map(String);
  // An application can list only the origins of its imported part.
  const lacksMined = mined && codes.length > 0 && !codes.includes(String(mined));
  return {codes: lacksMined ? [...codes, String(mined)].sort() : codes, hasUnknown: hasUnknown === true};
}

/// Returns the origins of an event as a certificate states them, or "" if it has none. `known` has names by code.
export function statedOrigins(event: Fields, known: Map<string, string>): string {
  const origins = originsOf(event);
  return originNames(origins).length > 0 ? originsText(origins, (code) => territoryName(code, known)) : '';
}

/// Returns a territory's localised name. `known` maps participant codes to names.
export function territoryName(code: string, known: Map<string, string>): string {
  return participantName(code, known.get(code) ?? countryName(code));
}

/// Joins the origins of a share whose record does not divide its weight among them, as in "AO or unknown".
const groupSeparator = ' or ';

export const isOriginGroup = (origin: string) => origin.includes(groupSeparator);

/// Returns an origin from a URL in the letter case of the node's tables.
export function typedOrigin(text: string): string {
  return text.trim().toUpperCase().replace(/UNKNOWN| OR /g, (word) => word.toLowerCase());
}

/// Returns the localised name of a share's origin, which is a territory, "unknown" or a group of these.
export function originName(origin: string, known: Map<string, string>): string {
  const nameOf = (code: string) => code === 'unknown' ? translate('shares_unknown') : territoryName(code, known);
  const list = origin.split(groupSeparator).map(nameOf).join(', ');
  return isOriginGroup(origin) ? capitalized(translate('shares_either', {list})) : list;
}

/// Returns the names that a filter by origin offers, by code. Stones can come from a country that is no participant.
export function originChoices(known: Map<string, string>): Map<string, string> {
  // The European Community has two codes, and `known` has the one that this ledger uses.
  const countries = countryCodes().filter((code) => code !== 'EU');
  return new Map([...known.keys(), ...countries, 'unknown'].map((code) => [code, originName(code, known)]));
}

/// Returns `known` with the names of the event's origins added, which need not be participants. eventTable() cannot
/// look them up itself, because the list of countries is too large for the public page.
export function withOriginNames(known: Map<string, string>, event: Fields): Map<string, string> {
  const {codes} = originsOf(event);
  return new Map([...codes.map((code): [string, string] => [code, territoryName(code, known)]), ...known]);
}

/// Returns the entries of a list of origins, with the unknown part last. Each code is passed through `nameOf`.
export function originNames({codes, hasUnknown}: Origins, nameOf = (code: string) => code): string[] {
  return [...codes.map(nameOf), ...hasUnknown ? [translate('origin_unknown')] : []];
}

/// Returns the origins as a certificate states them, such as "Botswana" or "mixed: Angola, Botswana". A mixed
/// certificate of an older rules version has no list, and is only called mixed.
export function originsText(origins: Origins, nameOf?: (code: string) => string): string {
  const names = originNames(origins, nameOf);
  return names.length > 1 ? translate('origin_mixed', {list: names.join(', ')}) : names[0] ?? translate('paper_mixed');
}

/// A row of `certificates`, to which a page can add the lists that have their own tables.
export type Certificate = Row<'certificates'>&Partial<Cells<'origins'|'seals'>>;

/// Returns the row of `certificates` with this id, or undefined if there is none. Adds the column `origins` for a
/// certificate that has several.
export async function loadCertificate(ledger: Ledger, number: string): Promise<Certificate|undefined> {
  const [[row], {messages}] = await Promise.all([ledger.query('certificates', {number}), ledger.schema()]);
  const hasLists = messages['CertificateRecord']?.some((field) => field.json === 'origins' && ledger.supports(field));
  if (!row || row['origin'] || !hasLists) return row;
  const entries = await ledger.query('certificates_origins', {key: number, order: 'entry'});
  return {...row, origins: entries.map(({value}) => value).join(' ')};
}

/// Returns true if an event or a record is production that is mixed with imported goods.
export function isMixedProduction(fields: Fields): boolean {
  return ['imported_carats', 'mined_carats', 'mined_origin'].some((name) => Boolean(fields[name])) &&
      fields['basis'] !== 'reexport';
}

/// Returns where the goods of an event or of a certificate's row come from: own production, a re-export, or a mix.
export function basisLabel(goods: Fields|Row<'certificates'>): string {
  const fields = goods as Fields;
  if (fields['basis'] === 'reexport') return translate('basis_reexport');
  return translate(isMixedProduction(fields) || fields['mined_centicarats'] ? 'basis_mixed' : 'basis_production');
}

/// Returns the imported weight of mixed production as a decimal, or "" for other goods. The weights must be valid.
export function importedWeightOf({imported_carats: imported, mined_carats: mined, carats}: Fields): string {
  if (imported) return String(imported);
  return mined ? amountOf(hundredths(String(carats)) - hundredths(String(mined))) : '';
}
