// Resolves typed country names to codes. A member state of the European Community resolves to the Community, which
// signs for it. This file must match proto/text/countries.cc; both are tested against tests/data/vectors/texts.json.
import * as countries from '../../../proto/text/countries.json';
import {translate} from '../words/words';

import {capitals} from './codes';

export interface Country {
  code: string;       ///< a country or participant code, such as "IN"
  signsFor?: string;  ///< the typed member state, such as "BE", if `code` is the European Community; else absent
}

const community = 'EC';  // the European Community's code as a participant since 2003
const union = 'EU';      // the code for the same participant under its current name, the European Union

/// Normalises a name for comparison: only letters and digits, in lower case and without accents.
function nameKey(name: string): string {
  return name.normalize('NFKD').replace(/[^\p{L}\p{N}]/gu, '').toLowerCase();
}

let codes: Map<string, string>|undefined;

function codeOf(text: string, participants: Map<string, string>): string|undefined {
  codes ??= new Map(Object.entries(countries.names as Record<string, string[]>)
                        .flatMap(([code, names]) => names.map((name): [string, string] => [nameKey(name), code])));
  const key = nameKey(text);
  const known = codes.get(key);
  if (known) return known === union ? community : known;
  if (/^[a-z]{2}$/.test(key)) return capitals(key);
  return [...participants].find(([, name]) => key !== '' && nameKey(name) === key)?.[0];
}

/// Resolves `text` to a country, or returns undefined if nothing matches. The text may be a code in any letter case, a
/// participant's name, or a country's common name in one of the console's languages. `participants` maps codes to
/// names.
export function countryOf(text: string, participants: Map<string, string>): Country|undefined {
  const code = codeOf(text, participants);
  const europe = participants.has(union) ? union : community;
  if (!code || participants.has(code) || !participants.has(europe)) return code ? {code} : undefined;
  if (code === union || code === community) return {code: europe};
  return countries.member_states.includes(code) ? {code: europe, signsFor: code} : {code};
}

export const countryCodes = () => Object.keys(countries.names);

/// Returns a country's common English name.
export function countryName(code: string): string {
  return (countries.names as Record<string, string[]>)[code]?.[0] ?? code;
}

/// Resolves a country that was typed into `field`, and throws if it is unknown. A member state maps to the European
/// Community only as exporter or importer; as an origin it keeps its own code.
export function countryField(field: string, text: string, participants: Map<string, string>): Country {
  const country = countryOf(text, participants);
  if (!country) throw new Error(translate('country_unknown', {text}));
  return /(ex|im)porter$/.test(field) ? country : {code: country.signsFor ?? country.code};
}
