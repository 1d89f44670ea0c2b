// Office notes and photographs attached to a certificate or a key. They are stored on the participant's own node, and
// not on the ledger.
import {Ledger} from '../api/ledger';

export interface Note {
  id: number;
  at: string;
  public_key: string;
  text: string;
  picture?: string;  ///< a JPEG file in base64
}

export async function notesOn(ledger: Ledger, about: string): Promise<Note[]> {
  return (await ledger.request(`/v1/office-notes?about=${encodeURIComponent(about)}`) as unknown as {notes: Note[]})
      .notes;
}

/// Returns true if the signed-in key belongs to an office of the node's own participant. Only those keys may use notes.
export const isOwnNodeOffice = ({key, status}: Ledger) => key?.kind === 'body' && key.party === status.participant;

export async function postNote(ledger: Ledger, note: Record<string, string|number>): Promise<void> {
  await ledger.request('/v1/office-notes', JSON.stringify(note));
}

/// Returns the name of a key's holder, which is the first line of the latest office note on that key. Falls back to the
/// first 8 hex digits of the key.
async function nameOf(ledger: Ledger, publicKey: string): Promise<string> {
  const notes = await notesOn(ledger, `key/${publicKey}`);
  return notes[notes.length - 1]?.text.split('\n')[0] || publicKey.slice(0, 8);
}

/// Returns the names of the holders of these keys, or an empty map if the user may not read office notes.
export async function namesOf(ledger: Ledger, publicKeys: string[]): Promise<Map<string, string>> {
  if (!isOwnNodeOffice(ledger)) return new Map();
  const names = [...new Set(publicKeys)].map(async(one): Promise<[string, string]> => [one, await nameOf(ledger, one)]);
  return new Map(await Promise.all(names));
}
