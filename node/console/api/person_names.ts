// Looks up who holds a key. Only the participant's own node knows that, so every page must also work without names.
import {Ledger, unlessRefused} from './ledger';
import {People, people, Person} from './people';

/// Returns the officers and administrators, or the people of `trader`. Returns undefined if the node keeps none for
/// this user, because it is another government's node or refuses the key. Throws Refusal if the request fails.
export async function keptPeople(ledger: Ledger, trader?: string): Promise<People|undefined> {
  const {key, status} = ledger;
  const mayRead = key?.party === status.participant && ['body', 'root', 'administrator', 'trader'].includes(key.kind);
  return mayRead ? unlessRefused(people(ledger, trader), undefined) : undefined;
}

export function personWithKey(all: Person[]|undefined, publicKey: unknown): Person|undefined {
  return all?.find(({keys}) => keys.some((key) => key.public_key === publicKey));
}

/// Returns the name of the person who holds a key, or an empty string. `key` is the key's record. Throws Refusal.
export async function personName(
    ledger: Ledger, publicKey: string, key: {party?: unknown, kind?: unknown, holder?: unknown}): Promise<string> {
  if (key.party !== ledger.status.participant || key.kind === 'root') return '';
  const kept = await keptPeople(ledger, key.kind === 'trader' ? String(key.holder) : undefined);
  return personWithKey(kept?.people, publicKey)?.name ?? '';
}

/// Returns the name of the signed-in person, or an empty string. Throws Refusal.
export async function ownName(ledger: Ledger): Promise<string> {
  return ledger.key ? personName(ledger, ledger.key.publicKey, ledger.key) : '';
}
