// Keeps the user's answers to the spreadsheet parser's questions, and the user's corrections, in browser storage. Each
// is keyed by a column heading or cell text, so that it still applies when a later register has additional columns.
import {Fields} from '../proof/wire';

import {Answer, Request} from './register_reading';

type Corrections = Record<string, Record<string, string>>;

const storageKey = 'kimberlite-register';
/// Prefix of the localStorage keys that an earlier release wrote. The rest of such a key lists all column headings,
/// separated by commas.
const legacyKeyPrefix = 'kimberlite-columns ';
/// The sections of the column mapping whose answers are stored for later files. Answers in other sections apply to one
/// file only.
const storedParts = ['columns', 'values', 'notation', 'empty', 'default'];

function corrections(): Corrections {
  const all = JSON.parse(localStorage.getItem(storageKey) ?? '{}') as Corrections;
  for (const place of Object.keys(localStorage).filter((name) => name.startsWith(legacyKeyPrefix))) {
    const names = place.slice(legacyKeyPrefix.length).split(',');
    const fields = JSON.parse(localStorage.getItem(place) ?? '[]') as string[];
    const known = names.length === fields.length ? names.map((name, at) => [name, fields[at]]) : [];
    all['columns'] = {...Object.fromEntries(known.filter(([, field]) => field)), ...all['columns']};
    localStorage.removeItem(place);
    localStorage.setItem(storageKey, JSON.stringify(all));
  }
  return all;
}

export function storeCorrections(answers: Answer[]): void {
  const all = corrections();
  for (const {part, name, value} of answers)
    if (storedParts.includes(part)) all[part] = {...all[part], [name]: value};
  localStorage.setItem(storageKey, JSON.stringify(all));
}

/// Returns the stored answers as the initial mapping for a register. Omits default values, because those can differ per
/// file.
export function storedMap(): Fields {
  const {default: _, ...map} = corrections();
  return map;
}

/// Returns the parser request with one more answer applied. Selecting another sheet resets the mapping.
export function answered(request: Request, {part, name, value}: Answer): Request {
  if (part === 'sheet') return {sheet: value, map: storedMap()};
  return {...request, map: {...request.map, [part]: {...request.map[part] as Fields, [name]: value}}};
}

/// Returns the default value that the user last gave for a field that had no column, or an empty string.
export function storedDefault(field: string): string {
  return corrections()['default']?.[field] ?? '';
}
