// Keeps the column mappings of the user's spreadsheets in browser storage, with the answers to the parser's questions.
// The parser selects the answers that apply to a file, in the same way as for `kimberlite import`.
import {Fields} from '../proof/wire';

import {Answer, Layout, undecided} from './register_reading';

type Corrections = Record<string, Record<string, string>>;

/// The maximum number of layouts that are kept for one participant.
const layoutsMax = 100;
const layoutsKey = (party: string) => `kimberlite-layouts ${party}`;
/// The localStorage key under which earlier releases kept the answers for all layouts together.
const correctionsKey = 'kimberlite-register';
/// Prefix of the localStorage keys that the first release wrote. The rest of such a key lists all column headings,
/// separated by commas.
const legacyKeyPrefix = 'kimberlite-columns ';

/// Returns the answers that earlier releases stored. Omits default values, because those could differ per file.
function earlierAnswers(): Layout {
  const {default: _, ...all} = JSON.parse(localStorage.getItem(correctionsKey) ?? '{}') as Corrections;
  for (const place of Object.keys(localStorage).filter((name) => name.startsWith(legacyKeyPrefix))) {
    const names = place.slice(legacyKeyPrefix.length).split(',');
    const fields = JSON.parse(localStorage.getItem(place) ?? '[]') as string[];
    const known = names.length === fields.length ? names.map((name, at) => [name, fields[at]]) : [];
    all['columns'] = {...Object.fromEntries(known.filter(([, field]) => field)), ...all['columns']};
  }
  return {...all, layout: ''};
}

const ownLayouts = (party: string) => JSON.parse(localStorage.getItem(layoutsKey(party)) ?? '[]') as Layout[];

/// Returns all stored layouts of a participant, newest first.
export function storedLayouts(party: string): Layout[] {
  return [...ownLayouts(party), earlierAnswers()];
}

export function storeLayout(party: string, layout: Layout): void {
  const others = ownLayouts(party).filter((one) => one.layout !== layout.layout);
  localStorage.setItem(layoutsKey(party), JSON.stringify([layout, ...others].slice(0, layoutsMax)));
}

/// The keys that several columns can have.
const sharedKeys = ['', undecided, 'cancelled', 'unit', 'origin', 'origins', 'exporter_address', 'importer_address'];

/// Returns the layout with one more answer applied.
function answered(layout: Layout, {part, name, value, why}: Answer): Layout {
  const section: Fields = {...layout[part] as Fields};
  if (part === 'default' && value === '') {
    delete section[name];
    return {...layout, default: section};
  }
  if (part !== 'columns') return {...layout, [part]: {...section, [name]: value}};
  // Any other field can have only one column, so the user's choice dismisses any other column that had it.
  for (const [other, field] of Object.entries(section))
    if (field === value && !sharedKeys.includes(value)) section[other] = '';
  const ignored = {...layout['ignored'] as Fields};
  // The user has dismissed only the one text of a constant column, so the parser must notice when that changes.
  if (why !== 'constant_column' || value !== '') delete ignored[name];
  return {...layout, columns: {...section, [name]: value}, ignored};
}

/// Adds an answer to the stored layout with this id, and to no other.
export function storeAnswer(party: string, id: string, answer: Answer): void {
  const layout = ownLayouts(party).find((one) => one.layout === id);
  if (layout) storeLayout(party, answered(layout, answer));
}

/// Removes an answer from the stored layout with this id, so that the parser asks its question again.
export function forgetAnswer(party: string, id: string, {part, name}: Answer): void {
  if (part === 'columns') return storeAnswer(party, id, {part, name, value: undecided});
  const layout = ownLayouts(party).find((one) => one.layout === id);
  if (!layout) return;
  const {[name]: _, ...others} = {...layout[part] as Fields};
  storeLayout(party, {...layout, [part]: others});
}
