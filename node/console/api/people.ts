// Client for /v1/office/people: who holds the keys of a participant's offices, administrators and companies. Names are
// stored on the participant's own node, and never on the ledger. Every function throws Refusal.
import {Ledger} from './ledger';
import {Invitation, Invitee, NewInvitation} from './office';

export type PersonKind = 'officer'|'administrator'|'trader';

/// A "declined" key was revoked before its approval.
export type KeyStatus = 'active'|'not_yet_valid'|'needs_second_approval'|'removed'|'expired'|'declined';

/// The best status of the person's keys. Without a usable key, it is that of an unfinished invitation, if there is one.
export type PersonStatus = KeyStatus|'invited'|'submitted'|'link_expired'|'cancelled';

/// A key that is on the ledger.
export interface PersonKey {
  public_key: string;
  status: KeyStatus;
  exporting: boolean;
  importing: boolean;
  registered?: string;
  registered_by?: string;  ///< the key that gave the first approval
  approved_by?: string;
  ended?: string;  ///< when the key was revoked or expired
}

export interface Person {
  id?: number;  ///< missing for a key that nobody has named yet
  kind: PersonKind;
  holder: string;  ///< the code of the office or administrator, or the company's pseudonym
  name: string;    ///< Without `id`, it is the first line of the latest note on the key. Empty if unknown or erased.
  email: string;
  status: PersonStatus;
  keys: PersonKey[];
  invitation?: Invitation;         ///< the person's newest one; only for those who can invite this person
  can_change: ('name'|'email')[];  ///< what the reader may change with savePerson()
  mail_stopped?: true;             ///< set if no e-mail goes to this address, because its person was removed
}

export interface People {
  people: Person[];
  /// Who approves an officer. It is "root" before rules version 5, and while there are fewer than two administrators.
  approval: 'administrators'|'root';
  has_administrator_rules: boolean;  ///< true if the network's rules version allows administrators
  sends_mail: boolean;
}

async function post<T>(ledger: Ledger, path: string, body: object): Promise<T> {
  return await ledger.request(`/v1/office/${path}`, JSON.stringify(body)) as unknown as T;
}

/// Returns the officers and administrators, or with `trader` the people of that company. A trader always gets those of
/// its own company.
export async function people(ledger: Ledger, trader?: string): Promise<People> {
  const query = trader ? `?trader=${encodeURIComponent(trader)}` : '';
  return await ledger.request(`/v1/office/people${query}`) as unknown as People;
}

/// Changes a person, or names the holder of a key. The address may be empty. Keys of one office or company that get the
/// same name and address belong to one person.
export async function savePerson(
    ledger: Ledger, who: {id: number}|{public_key: string}, details: {name: string, email: string}): Promise<void> {
  await post(ledger, 'people', {...who, ...details});
}

export interface OfficerRole {
  office: string;
  exporting: boolean;
  importing: boolean;
}

/// Like invite(), for an officer. Only for administrators and the root key, who can also use cancelInvitation() on it.
export function inviteOfficer(
    ledger: Ledger, person: Invitee, role: OfficerRole, replaces?: string, corrects?: number): Promise<NewInvitation> {
  return post(ledger, 'invitations', {kind: 'officer', person, ...role, replaces, corrects});
}
