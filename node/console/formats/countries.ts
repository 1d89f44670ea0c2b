// Resolves typed country names to codes and to the participant that signs for them. It must match
// proto/text/countries.cc; both are tested against tests/data/vectors/texts.json.
import * as countries from '../../../proto/text/countries.json';
import {translate} from '../words/words';

import {capitals} from './codes';

export interface Country {
  code: string;       ///< a country or participant code, such as "IN"
  signsFor?: string;  ///< the member state, such as "BE", if one was named and the European Community signs for it
}

const community = 'EC';  // the participant's code since 2003
const union = 'EU';      // the code of its current name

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

/// Resolves a code in any letter case, a name from `participants` (names by code), or a common name in one of the
/// console's languages. Returns undefined if nothing matches.
export function countryOf(text: string, participants: Map<string, string>): Country|undefined {
  const code = codeOf(text, participants);
  const europe = participants.has(union) ? union : community;
  if (!code || participants.has(code) || !participants.has(europe)) return code ? {code} : undefined;
  if (code === union || code === community) return {code: europe};
  return countries.member_states.includes(code) ? {code: europe, signsFor: code} : {code};
}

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
