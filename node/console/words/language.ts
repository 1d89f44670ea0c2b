// The user's choice of language, and the files that hold its translations. This module contains no texts, so that
// preload.ts stays small.

/// The tags are apart from the names, which preload.ts does not need.
const tags = ['en', 'fr', 'pt', 'ru', 'ar', 'zh'] as const;
export const languages: Record<typeof tags[number], string> = {
  en: 'English',
  fr: 'Français',
  pt: 'Português',
  ru: 'Русский',
  ar: 'العربية',
  zh: '中文',
};
const storageKey = 'kimberlite-language';

/// Returns the language that the user selected, or else the first of the browser's languages that the console has.
export function chosenLanguage(): string {
  const wanted = navigator.languages.map((tag) => tag.slice(0, 2));
  try {
    wanted.unshift(localStorage.getItem(storageKey) ?? '');
  } catch {
    // Some browsers deny storage to a page that is opened from a disk, as the standalone verifier is.
  }
  return wanted.find((tag) => (tags as readonly string[]).includes(tag)) ?? 'en';
}

export function storeLanguage(tag: string): void {
  try {
    localStorage.setItem(storageKey, tag);
  } catch {
    // Without storage, the choice lasts until the page is closed.
  }
}

/// The files of one language. "public" translates en/public.ts, "evidence" translates en/custody.ts and en/evidence.ts,
/// and "console" translates the other files of en/. "concerns" translates generated/concerns.json, "schema" has the
/// verdicts and names of the node's schema, and "reasons" has the advice for refusals. "checks" translates
/// checks/en.json.
export type WordsFile = 'public'|'checks'|'evidence'|'console'|'concerns'|'schema'|'reasons';

/// Returns the URL path of a translation file.
export function wordsPath(file: WordsFile, language: string): string {
  return `/words/${file === 'console' ? '' : `${file}/`}${language}.json`;
}
