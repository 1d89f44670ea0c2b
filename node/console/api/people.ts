// Client for /v1/office/people: who holds the keys of a participant's offices, administrators and companies. Names are
// stored on the participant's own node, and never on the ledger. Every function throws Refusal.
import type * as api from 'generated/api';

import {Ledger} from './ledger';
import {get, Invitation, Invitee, NewInvitation, post} from './office';

/// The best status of the person's keys. Without a usable key, it is that of an unfinished invitation, if there is one.
export type PersonStatus = Person['status'];

/// A key that is on the ledger.
export type PersonKey = api.PersonKey;

/// A key that nobody has named yet has no `id`, and its `name` is the first line of the latest note on it. `holder` is
/// the code of the office or administrator, or the company's pseudonym. `can_change` applies to savePerson().
export type Person = api.Person&{invitation?: Invitation};

/// `approval` is "root" before rules version 5, and while there are fewer than two administrators.
export type People = Omit<api.People, 'people'>&{people: Person[]};

/// Returns the officers and administrators, or with `trader` the people of that company. A trader always gets those of
/// its own company.
export function people(ledger: Ledger, trader?: string): Promise<People> {
  return get(ledger, 'people', trader ? {trader} : {});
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
