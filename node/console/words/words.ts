// Translation and locale-aware formatting. Each language has its own files, and English is the fallback.
import {publicEnglish} from './en/public';
import {chosenLanguage, languages, storeLanguage, WordsFile, wordsPath} from './language';
import type {english as everyText} from './words_en';

export type Words = typeof everyText;
export type TextKey = keyof Words;
type WithSingular<Key> = Key extends `${infer Plural}_one` ? Plural&TextKey : never;
type CountedKey = WithSingular<TextKey>;

export let language = chosenLanguage();
let numbers = numbersOf();
let words: Partial<Words> = {};
/// Translations of the schema's texts, keyed by the English text.
let schemaWords: Record<string, string> = {};

/// Returns the locale for Intl. Portuguese becomes "pt-PT": plain "pt" would mean Brazil, but the texts use the
/// European spelling, as Angola and Mozambique do. English becomes "en-GB", which puts the day before the month.
function regionalTag(): string {
  return {en: 'en-GB', pt: 'pt-PT'}[language] ?? language;
}

function numbersOf(): {amounts: Intl.NumberFormat, counts: Intl.NumberFormat} {
  const twoDigits = {minimumFractionDigits: 2, maximumFractionDigits: 2};
  return {amounts: new Intl.NumberFormat(regionalTag(), twoDigits), counts: new Intl.NumberFormat(regionalTag())};
}

let english: Partial<Words> = publicEnglish;
/// Installs a larger set of English texts. By default only those of the public page are available.
export function useEnglish(all: Partial<Words>): void {
  english = all;
}

/// Installs translations that are part of the bundle, for a page that cannot load them from a node.
export function useTranslations(bundled: Partial<Words>): void {
  words = bundled;
}

type Texts = Record<string, string>;

/// Fetches a translation file. Throws on an error status, because an error's body is JSON too and must not be used as
/// translations.
async function fetchWords(path: string): Promise<Texts> {
  const response = await fetch(path);
  if (!response.ok) throw new Error(`${path}: status ${response.status}`);
  return response.json() as Promise<Texts>;
}

/// The translation files that have arrived, by path. There is at most one entry for each file of each language.
const loaded = new Map<string, Texts>();

/// Loads `files` of the selected language in parallel, unless they are loaded already. English is bundled and needs no
/// request. Never throws: the texts of a file that fails to load appear in English, and the next call tries again.
export async function loadTranslations(...files: WordsFile[]): Promise<void> {
  const missing =
      language === 'en' ? [] : files.map((file) => wordsPath(file, language)).filter((path) => !loaded.has(path));
  await Promise.allSettled(missing.map(async (path) => loaded.set(path, await fetchWords(path))));
  const textsOf = (file: WordsFile) => loaded.get(wordsPath(file, language)) ?? {};
  words = {
    ...textsOf('public'),
    ...textsOf('checks'),
    ...textsOf('evidence'),
    ...textsOf('console'),
    ...textsOf('concerns')
  };
  schemaWords = textsOf('schema');
}

/// Loads texts that are too long for the public page's bundle. `sample` is one of the file's keys. Returns false if
/// they are still missing, and never throws.
export async function loadTexts(file: 'concerns'|'checks', sample: TextKey): Promise<boolean> {
  const loadEnglish = async () => Object.assign(english, await fetchWords(wordsPath(file, 'en')));
  await Promise.allSettled([sample in english || loadEnglish(), loadTranslations(file)]);
  return sample in english;
}

/// Advice on how to fix each refusal, keyed by reason code.
let remedies: Record<string, string> = {};
/// Loads the advice for refusals. It is a separate file, because only signed-in users need it.
export async function loadRemedies(): Promise<void> {
  const path = wordsPath('reasons', language);
  remedies = loaded.get(path) ?? await fetchWords(path);
  loaded.set(path, remedies);
}

/// Returns the localised advice for a refusal, followed by the node's English message on a new line.
export function translateRefusal(reason: string, detail: string): string {
  return [remedies[reason], detail].filter(Boolean).join('\n');
}

/// The reasons that cover so many cases that their advice cannot say what is wrong.
const broadReasons = [
  'BAD_AMOUNT', 'BAD_DATES', 'BAD_REQUEST', 'CORRECTION_NOT_ALLOWED', 'FIELD_OUT_OF_RANGE', 'MISSING_FIELD',
  'NOT_ELIGIBLE', 'NOT_FOUND', 'PERIOD_NOT_ENDED', 'SIGNER_NOT_AUTHORISED', 'TEXT_TOO_LONG', 'WRONG_STATE'
];

/// Returns true if the user cannot act on this advice without the node's own message.
export function isBroadAdvice(advice: string): boolean {
  return broadReasons.some((reason) => remedies[reason] === advice);
}

/// Selects and stores the language. The texts change when the next page is drawn.
export function selectLanguage(tag: string): void {
  storeLanguage(tag);
  language = tag;
  numbers = numbersOf();
}
export function languageChoices(): [string, string][] {
  return Object.entries(languages);
}

/// Returns the text for a translation key, with its {placeholders} replaced by `values`.
export function translate(text: TextKey, values: Record<string, string|number> = {}): string {
  return (words[text] ?? english[text] ?? text).replace(/\{(\w+)\}/g, (_, name: string) => String(values[name] ?? ''));
}

/// Like translate(), for a key that is computed. Returns undefined if there is no such text.
export function optionalText(key: string, values?: Record<string, string|number>): string|undefined {
  return key in english ? translate(key as TextKey, values) : undefined;
}

/// Like translate(), with `counted` as the placeholder {count}. If it is 1, uses the key with the suffix "_one".
/// Languages with more plural forms word the other text so that it fits every number.
export function translateCount(text: CountedKey, counted: number, values: Record<string, string|number> = {}): string {
  return translate(counted === 1 ? `${text}_one` : text, {...values, count: count(counted)});
}

/// Runs the callback `make` with the language temporarily set to English, for bilingual printed documents.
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

/// Translates an English text from the schema, such as a field's name or help.
export function translateSchemaText(text: string): string {
  return schemaWords[text] ?? text;
}

/// Returns the label of the button that starts an event. An event of a newer release has none, and shows its name.
export function actionLabel(event: string): string {
  return optionalText(`do_${event.replace('.', '_')}`) ?? event;
}

/// Translates a message that the node identifies by `name`, and falls back to the node's English `text`. The parameter
/// `of` is the prefix of the translation key:
/// - "doubt" for warnings.
/// - "odd" for anomalies.
/// - "why", "left" or "choice" for the register parser's questions, skipped rows and possible answers.
export function translateMessage(
    of: 'doubt'|'odd'|'why'|'left'|'choice', name: string, text: string, values: Record<string, string> = {}): string {
  const known = `${of}_${name}` as TextKey;
  return known in english ? translate(known, values) : text;
}

/// Returns a participant's localised name. The code EC is a special case, because in ISO 3166 it means Ecuador.
export function participantName(code: string, name: string): string {
  // Intl throws for a text that is not a region's code, such as an empty one or an observer's.
  if (language === 'en' || !/^[A-Z]{2}$/.test(code)) return name;
  if (code === 'EC') return translate('name_ec');
  return new Intl.DisplayNames(regionalTag(), {type: 'region', fallback: 'none'}).of(code) ?? name;
}

/// Returns the localised name of a country that need not be a participant, or `code` itself if it names none.
export function regionName(code: string): string {
  return /^[A-Z]{2}$/.test(code) && new Intl.DisplayNames(regionalTag(), {type: 'region'}).of(code) || code;
}

/// Translates an identifier from the schema. Falls back to the identifier with spaces for underscores.
export function translateName(name: string): string {
  const known = `name_${name.replace(/ /g, '_')}` as TextKey;
  return known in english ? translate(known) : translateSchemaText(name.replace(/_/g, ' '));
}

/// Returns a name with an initial capital, for a tag, heading or cell. Names are stored as they appear in a sentence.
export function capitalized(text: string): string {
  return text.replace(/^./u, (first) => first.toLocaleUpperCase(language));
}

/// Returns a duty's name as a list heading.
export function dutyHeading(duty: string): string {
  const known = `duty_${duty.replace(/ /g, '_')}` as TextKey;
  return known in english ? translate(known) : translateName(duty);
}

/// Returns a duty (pending task) as an instruction, such as "ship the goods". It is shown after the name of the
/// responsible participant.
export function dutyInstruction(duty: string): string {
  const known = `next_${duty.replace(/ /g, '_')}` as TextKey;
  return known in english ? translate(known) : dutyHeading(duty);
}

/// Returns an event's label in a certificate's history, such as "shipped".
export function historyLabel(event: string): string {
  const known = `step_${event.replace('.', '_')}` as TextKey;
  return known in english ? translate(known) : event;
}

/// Formats hundredths of a carat, or cents, with two decimals in the user's locale.
export function amount(hundredths: string|number|undefined): string {
  return numbers.amounts.format(Number(hundredths ?? 0) / 100);
}
/// Formats hundredths of a carat with the unit, as in "2,947.11 ct".
export function carats(hundredths: string|number|undefined): string {
  return translate('carats_amount', {amount: amount(hundredths)});
}
/// Formats cents with the currency, as in "US$126,254.19".
export function dollars(cents: string|number): string {
  return translate('dollars_amount', {amount: amount(cents)});
}
export function count(value: string|number|undefined): string {
  return numbers.counts.format(Number(value ?? 0));
}
/// Formats the size of a file as file managers do, in multiples of 1,024 bytes. A small file is rounded up to 1 kB.
export function fileSize(bytes: number): string {
  const kilobytes = Math.ceil(bytes / 1024);
  const [size, unit] = kilobytes < 1024 ? [kilobytes, 'kilobyte'] : [kilobytes / 1024, 'megabyte'];
  return size.toLocaleString(regionalTag(), {style: 'unit', unit, maximumFractionDigits: 1});
}
/// Formats hundredths of a percent as a percentage with two decimals.
export function percent(basisPoints: string|number|undefined): string {
  return (Number(basisPoints ?? 0) / 10_000)
      .toLocaleString(regionalTag(), {style: 'percent', minimumFractionDigits: 2});
}
/// Formats `part` as a percentage of `whole`, so that equal parts always read the same. Both are whole numbers, and a
/// half is rounded up. The percentages of all parts need not add up to exactly 100.
export function percentOf(part: number, whole: number): string {
  return percent(whole > 0 ? Number((BigInt(part) * 10_000n + BigInt(whole) / 2n) / BigInt(whole)) : 0);
}
/// Formats "2007-01-05T12:00:00Z" or "2007-01-05" as a localised date.
export function day(time: string|number|undefined): string {
  if (!time) return '';
  const date = new Date(String(time));
  if (Number.isNaN(date.getTime())) return String(time);
  // In Portugal's locale the short month is a number, which could be mistaken for the day.
  const month = language === 'pt' ? 'long' : 'short';
  const text = date.toLocaleDateString(regionalTag(), {year: 'numeric', month, day: 'numeric', timeZone: 'UTC'});
  // Remove the Russian abbreviation for "year", whose full stop would double the one that ends a sentence.
  return text.replace(/\sг\.$/, '');
}
export function moment(time: string|number|undefined): string {
  if (!time) return '';
  return `${day(time)} ${String(time).slice(11, 16)} UTC`;
}
/// Formats a period: "2007Q1" becomes "Jan – Mar 2007", and "2007-03" becomes "Mar 2007". Years are unchanged.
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
