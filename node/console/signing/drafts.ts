// Drafts for four-eyes review: one officer prepares an event, and another signs it. On the participant's own node, a
// draft is stored as an office note and appears on /today. On other nodes it is saved as a file.
import {Ledger} from '../api/ledger';
import {Fields} from '../proof/wire';
import {isOwnNodeOffice, namesOf, notesOn, postNote} from '../records/notes';
import {navigate} from '../ui/router';
import {saveFile} from '../ui/save_file';

import {Completed} from './completion';

/// Drafts are stored as office notes (records/notes.ts) under this subject.
const about = 'draft';

export interface Draft {
  id: number;
  at: string;
  by: string;
  event: Fields;
}

/// Returns a completed event without the day and the lots that the node chose, because a colleague signs it later.
export function draftOf(event: Fields, {filled, allocation}: Completed): Fields {
  const chosen = ['ship_date', 'receipt_date', ...allocation ? ['sources', 'origin', 'origins', 'unknown_origin'] : []];
  return Object.fromEntries(
      Object.entries(event).filter(([name]) => !(chosen.includes(name) && filled.includes(name))));
}

/// Stores the draft on the node and returns true if that node belongs to the user's participant and the user has an
/// office key. Otherwise saves the draft as a file and returns false.
export async function shareDraft(ledger: Ledger, event: Fields): Promise<boolean> {
  const text = JSON.stringify(event, null, 1);
  if (isOwnNodeOffice(ledger))
    await postNote(ledger, {about, text});
  else
    saveFile(`${event['number'] ?? event['action']}.draft.json`, [text], 'application/json');
  return isOwnNodeOffice(ledger);
}

/// Returns the drafts that colleagues have stored on the node, oldest first.
export async function sharedDrafts(ledger: Ledger): Promise<Draft[]> {
  if (!isOwnNodeOffice(ledger)) return [];
  const notes = await notesOn(ledger, about);
  const names = await namesOf(ledger, notes.map((note) => note.public_key));
  return notes.map(
      ({id, at, text, public_key: key}) => ({id, at, by: names.get(key) ?? '', event: JSON.parse(text) as Fields}));
}

export async function dropDraft(ledger: Ledger, id: number): Promise<void> {
  await postNote(ledger, {remove: id});
}

/// A draft from a file can have a price, so it reaches its page in memory, and not in the address.
let draftFile: Fields|undefined;

/// Opens the form for a printed certificate with a draft. `id` is undefined for a draft from a file.
export function openRecordingDraft(draft: Fields, id?: number): void {
  draftFile = id === undefined ? draft : undefined;
  navigate(id === undefined ? '/import?record' : `/import?record&draft=${id}`);
}

/// Returns, only once, the draft from a file that openRecordingDraft() was given.
export function takeDraftFile(): Fields|undefined {
  const draft = draftFile;
  draftFile = undefined;
  return draft;
}
