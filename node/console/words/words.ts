// What pages say, in the language that the reader chose. Each language has a file of its own; English has every text.
import type {english as everyText} from './words_en';
import {publicEnglish} from './words_en_public';

export type Words = typeof everyText;
export type Text = keyof Words;

const languages: Record<string, string> = {
  en: 'English',
  fr: 'Français',
  pt: 'Português',
  ru: 'Русский',
  ar: 'العربية',
  zh: '中文',
};
const kept = 'kimberlite-language';

export let language = chosen();
let numbers = numbersOf();
let words: Partial<Words> = {};
/// Texts of the node's schema by the English ones.
let schemaWords: Record<string, string> = {};

function chosen(): string {
  const wanted = [localStorage.getItem(kept) ?? '', ...navigator.languages.map((tag) => tag.slice(0, 2))];
  return wanted.find((tag) => tag in languages) ?? 'en';
}

/// For Intl, which takes "pt" for Brazil's: the texts are in Portugal's spelling, as those of Angola and Mozambique.
function regionalTag(): string {
  return language === 'pt' ? 'pt-PT' : language;
}

function numbersOf(): {amounts: Intl.NumberFormat, counts: Intl.NumberFormat} {
  const twoDigits = {minimumFractionDigits: 2, maximumFractionDigits: 2};
  return {amounts: new Intl.NumberFormat(regionalTag(), twoDigits), counts: new Intl.NumberFormat(regionalTag())};
}

let english: Partial<Words> = publicEnglish;
/// For pages that say more than the public one.
export function useEnglish(all: Words): void {
  english = all;
}

/// Throws unless the node sends the file: the body of an error is JSON too, and must not be taken for texts.
async function fetchWords(name: string): Promise<unknown> {
  const response = await fetch(`/words/${name}.json`);
  if (!response.ok) throw new Error(`/words/${name}.json: status ${response.status}`);
  return response.json();
}

let loaded = 'en';
/// English is part of the pages; another language comes as two files of its own.
export async function loadWords(): Promise<void> {
  const wanted = language;
  if (wanted === loaded) return;
  const load = async(name: string): Promise<unknown> => wanted === 'en' ? {} : fetchWords(name);
  const [ofPages, ofSchema] = await Promise.all([load(wanted), load(`schema/${wanted}`)]);
  words = ofPages as typeof words;
  schemaWords = ofSchema as typeof schemaWords;
  loaded = wanted;
}

/// What to do about a refusal, by the name of its reason.
let remedies: Record<string, string> = {};
/// A file of its own, for those who sign.
export async function loadRemedies(): Promise<void> {
  remedies = await fetchWords(`reasons/${language}`) as typeof remedies;
}

/// A refusal of a node: what to do, and on a line of its own what the node says, in English.
export function sayRefusal(reason: string, detail: string): string {
  return [remedies[reason], detail].filter(Boolean).join('\n');
}

/// From the next page on.
export function choose(tag: string): void {
  localStorage.setItem(kept, tag);
  language = tag;
  numbers = numbersOf();
}
export function choices(): [string, string][] {
  return Object.entries(languages);
}

/// The text, with what stands in braces filled in.
export function say(text: Text, values: Record<string, string|number> = {}): string {
  return (words[text] ?? english[text] ?? text).replace(/\{(\w+)\}/g, (_, name: string) => String(values[name] ?? ''));
}

/// What the words are in English, for papers that everybody has to read.
export function inEnglish<T>(make: () => T): T {
  const own = {language, numbers, words, schemaWords};
  language = 'en';
  numbers = numbersOf();
  words = {};
  schemaWords = {};
  try {
    return make();
  } finally {
    ({language, numbers, words, schemaWords} = own);
  }
}

/// What the schema says of an event or a field, or calls it.
export function saySchema(text: string): string {
  return schemaWords[text] ?? text;
}

/// What an event is called on the button that begins it; `help` of the schema, if it has no short name.
export function sayAction(event: string, help: string): string {
  const known = `do_${event.replace('.', '_')}` as Text;
  return known in english ? say(known) : saySchema(help);
}

/// What the node says by a name: "doubt" what looks unusual in a form, "odd" in the ledger, "why" what it asks of a
/// register. `text`: its own English, if there are no words for it.
export function sayKnown(
    of: 'doubt'|'odd'|'why'|'left'|'choice', name: string, text: string, values: Record<string, string> = {}): string {
  const known = `${of}_${name}` as Text;
  return known in english ? say(known, values) : text;
}

/// A participant by its code, in the reader's language. The ledger has a prefix that is another country's to the world.
export function sayParticipant(code: string, name: string): string {
  if (language === 'en') return name;
  if (code === 'EC') return say('name_ec');
  return new Intl.DisplayNames(regionalTag(), {type: 'region', fallback: 'none'}).of(code) ?? name;
}

/// A name of the schema for people: in words if there are any, else with blanks.
export function sayName(name: string): string {
  const known = `name_${name.replace(/ /g, '_')}` as Text;
  return known in english ? say(known) : saySchema(name.replace(/_/g, ' '));
}

/// What somebody has to do, as the heading of a list.
export function sayDuty(duty: string): string {
  const known = `duty_${duty.replace(/ /g, '_')}` as Text;
  return known in english ? say(known) : sayName(duty);
}

/// What somebody has to do, after his name.
export function sayNext(duty: string): string {
  const known = `next_${duty.replace(/ /g, '_')}` as Text;
  return known in english ? say(known) : sayDuty(duty);
}

/// What an event did to a certificate: "shipped".
export function sayStep(event: string): string {
  const known = `step_${event.replace('.', '_')}` as Text;
  return known in english ? say(known) : event;
}

/// Hundredths of a carat or cents, as people read them.
export function amount(hundredths: string|number|undefined): string {
  return numbers.amounts.format(Number(hundredths ?? 0) / 100);
}
export function count(value: string|number|undefined): string {
  return numbers.counts.format(Number(value ?? 0));
}
/// "2007-01-05T12:00:00Z" or "2007-01-05" as a day.
export function day(time: string|number|undefined): string {
  if (!time) return '';
  const date = new Date(String(time));
  if (Number.isNaN(date.getTime())) return String(time);
  // The short name of a month is a number in Portugal, which may be taken for the day.
  const month = language === 'pt' ? 'long' : 'short';
  const text = date.toLocaleDateString(regionalTag(), {year: 'numeric', month, day: 'numeric', timeZone: 'UTC'});
  // Russian adds the word for year, whose full stop would stand beside that of the sentence.
  return text.replace(/\sг\.$/, '');
}
export function moment(time: string|number|undefined): string {
  if (!time) return '';
  return `${day(time)} ${String(time).slice(11, 16)} UTC`;
}
/// "2007Q1" as "Jan – Mar 2007", "2007-03" as "Mar 2007". Years stay as they are.
export function periodName(period: string): string {
  const [, year, kind, number] = /^(\d{4})([QH-])(\d+)$/.exec(period) ?? [];
  if (!kind) return period;
  const months = kind === 'Q' ? 3 : kind === 'H' ? 6 : 1;
  const last = Number(number) * months;
  const month = (at: number) => new Date(Date.UTC(Number(year), at - 1));
  const names = new Intl.DateTimeFormat(
      regionalTag(), {year: 'numeric', month: language === 'pt' ? 'long' : 'short', timeZone: 'UTC'});
  return names.formatRange(month(last - months + 1), month(last)).replace(/\sг\./g, '');
}
