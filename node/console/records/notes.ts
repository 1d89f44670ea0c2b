// Office notes and photographs attached to a certificate or a key. They are stored on the participant's own node, and
// not on the ledger.
import {Ledger} from '../api/ledger';
import {isOwnOfficer} from '../api/office';
import {optional} from '../api/optional_data';
import {keptPeople, personWithKey} from '../api/person_names';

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

/// Returns the names of the officers who hold these keys, or an empty map if the user is not one of the node's own
/// officers. A key that nobody has named appears as its first 8 hex digits. Throws Refusal.
export async function namesOf(ledger: Ledger, publicKeys: string[]): Promise<Map<string, string>> {
  if (!isOwnOfficer(ledger) || publicKeys.length === 0) return new Map();
  const staff = await optional(keptPeople(ledger), undefined);
  return new Map(publicKeys.map((key) => [key, personWithKey(staff?.people, key)?.name || key.slice(0, 8)]));
}
