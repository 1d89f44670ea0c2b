// The concerns of a certificate or a lot, and their texts. The node finds them (node/facts/concerns/), and the
// console only displays them. This module, panel.ts and chips.ts make no requests.
import type * as api from 'generated/api';

import {amount, count, day, optionalText, translate} from '../words/words';

/// "stop": do not release, confirm or re-export the goods. "check": look before you sign. "note": worth knowing.
export type Level = 'stop'|'check'|'note';

/// `title` and `text` are in English, and are shown only if the console does not know the code.
export interface Concern extends api.Concern {
  values: Record<string, string|number>;  ///< carats are decimal strings, and counts are numbers
}

export interface Assessment {
  concerns: Concern[];      ///< worst first
  unchecked: string[];      ///< the groups of facts that the node did not check, or that the reader may not read
  not_examined?: string[];  ///< the groups of facts that are beyond this kind of assessment; they change no verdict
  failed?: boolean;         ///< true if the node gave no assessment, so nothing is known
}

/// The names of participants and companies, by code. A Map will do.
export interface Names {
  get(code: string): string|undefined;
}

/// Adds the names of the office's own traders, which only its officers and the traders themselves know.
export function withCompanies(countries: Names, companies: {ofTrader(code: string): string}): Names {
  return {get: (code) => countries.get(code) ?? companies.ofTrader(code)};
}

export const notChecked: Assessment = {
  concerns: [],
  unchecked: [],
  failed: true
};

/// Combines the assessments of several events that are signed together.
export function mergedAssessment(all: Assessment[]): Assessment {
  const rank = ({level}: Concern) => ['stop', 'check', 'note'].indexOf(level);
  return {
    concerns: all.flatMap(({concerns}) => concerns).sort((one, other) => rank(one) - rank(other)),
    unchecked: [...new Set(all.flatMap(({unchecked}) => unchecked))],
    failed: all.some(({failed}) => failed)
  };
}

/// Returns the assessment in a response of the node, or `notChecked` if it has none, as for a malformed event.
export function assessmentIn({concerns, unchecked = [], not_examined = []}: Partial<Assessment>): Assessment {
  return concerns ? {concerns, unchecked, not_examined} : notChecked;
}

export const hasStop = ({concerns}: Assessment) => concerns.some(({level}) => level === 'stop');

/// Returns true if there is a stop or a check, or if the node gave no assessment.
export function needsAttention({concerns, failed}: Assessment): boolean {
  return failed || concerns.some(({level}) => level !== 'note');
}

/// Returns true if the node checked everything and found no stop and no check. Only then may a page say "Ready".
export const isClear = (assessment: Assessment) => !needsAttention(assessment) && assessment.unchecked.length === 0;

/// Returns the names of groups of facts as a list in the user's language.
export const factsText = (names: string[]) => names.map((name) => optionalText(`unchecked_${name}`) ?? name).join('; ');

/// Returns a sentence such as "Not examined: attached notes.", or "". Show it quietly beside a verdict, never in lists.
export function unexaminedText(names: string[] = []): string {
  return names.length > 0 ? translate('concerns_unexamined', {facts: factsText(names)}) : '';
}

export function concernTitle({code, title, source}: Concern): string {
  const own = optionalText(`concern_title_${code}`) ?? title;
  return source ? translate('concern_from_source', {title: own, source}) : own;
}

/// The values that users typed, which must appear unchanged.
const typedValues = [
  'cause', 'found', 'message', 'instrument', 'zone', 'area', 'licence', 'measure', 'record', 'resolution', 'footprint',
  'motion'
];

function formatted(name: string, value: string|number, names: Names): string {
  if (typeof value === 'number') return count(value);
  if (typedValues.includes(name)) return value;
  if (name.endsWith('_date')) return day(value);
  return /^\d+\.\d\d$/.test(value) ? amount(value.replace('.', '')) :
                                     optionalText(`concern_${name}_${value}`) ?? names.get(value) ?? value;
}

/// Returns the concern's sentences in the user's language.
export function concernText({code, text, values, withheld}: Concern, names: Names): string {
  if (withheld) return optionalText('concern_withheld') ?? '';
  const shown = Object.fromEntries(Object.entries(values).map(([name, one]) => [name, formatted(name, one, names)]));
  // In the console's texts {importer} is always a country, so the importing trader's figure is called {reported}.
  const own = optionalText(`concern_text_${code}`, {...shown, reported: shown['importer'] ?? ''});
  const extras =
      (['exceptions', 'expired_date', 'second_expert', 'resolution', 'cause'] as const).filter((name) => shown[name]);
  return own ? extras.reduce((start, name) => translate(`concern_with_${name}`, {...shown, text: start}), own) : text;
}
