// Client for the office's private records under /v1/office/: companies, invitations, applications and remarks. They are
// stored on the participant's own node, and never on the ledger. Every function throws Refusal. Times are in ISO 8601.
import type * as api from 'generated/api';

import {Fields} from '../proof/wire';

import {batches, jsonBytesOf} from './batches';
import {Ledger, RefusalJson, withQuery} from './ledger';

/// A company that the node's participant has enrolled as a trader.
export type Company = Omit<api.Company, 'registered_names'|keyof MailState>;

/// What a trader's key commits to: its `private_digest` is the digest of this salt and this name.
export type RegisteredName = api.RegisteredName;

export type MailState = Pick<api.Company, 'mail_failing'|'mail_stopped'>;

/// A period from which the records may lack entries. It ends with a restore, or with a loss if it has no `from`.
export type Gap = api.RecordsGap;

export type Companies = api.Companies;

/// The company at the other end of a certificate: an export's consignee, or an import's consignor.
export type ForeignParty = Required<api.NameAndAddress>;

/// The node derives the states "needs_second_approval" and "approved" from the key's record on the ledger. The holder
/// of a link does not get the person's address.
export type Invitation = api.Invitation&{person?: {id: number, name: string}};

/// A known person, or a new one. The same name and address at the same office or company mean the same person.
export type Invitee = {
  id: number
}|{name: string, email: string};

/// The node keeps only a digest of the token, so it cannot show the link again. `mailed` is false if the node sends no
/// e-mail to the address, or knows that its e-mail is failing.
export interface NewInvitation {
  invitation: Invitation;
  token: string;
  mailed: boolean;
}

export type ApplicationState = api.Application['state'];

/// The number of a trade document.
export type Reference = api.ApplicationReference;

export type AttachedFile = api.AttachedFile;

/// The node omits an empty list, and omits both from a list of applications.
export type Enclosures = Pick<api.Application, 'references'|'attachments'|'consignee_erased'>;

/// What an officer found. It has only the figures that the officer stated.
export interface Inspection {
  carats?: string|undefined;
  usd?: string|undefined;
  parcels?: number|undefined;
  finding: string;
}

export type RecordedInspection = api.RecordedInspection;

/// The part of an application that the trader writes.
export interface ApplicationContent extends Enclosures {
  event: Fields;  ///< fields of `cert.issue`, without the number, the dates and the office
  consignee: ForeignParty;
  remark: string;
}

/// An application is approved once the certificate `number` has its `private_digest`. A request that names an older
/// `revision` is refused. Only officers get inspections, and not in a list.
export type Application = Omit<api.Application, keyof ApplicationContent>&ApplicationContent;

/// A trader's message to the office about one shipment. A discrepancy stays in the work queue until it is closed.
export type Remark = api.Remark;

/// Returns true if the key is an office or root key of the node's participant, which can read all private records.
export function isOwnOfficer({key, status}: Ledger): boolean {
  return key?.party === status.participant && ['body', 'root'].includes(key.kind);
}

/// Returns true if the key belongs to a trader of the node's participant, which can read only its own records.
export function isOwnTrader({key, status}: Ledger): boolean {
  return key?.party === status.participant && key.kind === 'trader';
}

/// Reads the resource `path` below /v1/office/. Throws Refusal.
export async function get<T>(ledger: Ledger, path: string, query: Record<string, string> = {}): Promise<T> {
  return await ledger.request(withQuery(`/v1/office/${path}`, query)) as unknown as T;
}

/// Like get(), and sends `body`.
export async function post<T>(ledger: Ledger, path: string, body: object): Promise<T> {
  return await ledger.request(`/v1/office/${path}`, JSON.stringify(body)) as unknown as T;
}

const reportedGaps = new WeakMap<Ledger, Gap[]>();

/// Returns all companies to an officer, and its own company to a trader.
export async function companies(ledger: Ledger): Promise<Companies> {
  const response = await get<Companies>(ledger, 'companies');
  reportedGaps.set(ledger, response.gaps ?? []);
  return response;
}

/// Returns the gaps that came with the page's latest companies(). It makes no request.
export function knownGaps(ledger: Ledger): Gap[] {
  return reportedGaps.get(ledger) ?? [];
}

/// Adds or changes a company. A trader can change only its own e-mail address, telephone number and `wants_mail`.
/// With `isNew`, the node refuses a pseudonym that already has a company. Returns true if a changed e-mail address has
/// cancelled an invitation.
export async function saveCompany(ledger: Ledger, company: Company, {isNew = false} = {}): Promise<boolean> {
  return 'cancelled_invitations' in await post<object>(ledger, 'companies', {...company, is_new: isNew});
}

/// The maximum number of certificates in one request for foreign parties.
export const foreignPartiesMax = 100;

/// A step in the history of a certificate's names. After an erasure, it has neither `before` nor `after`.
export type NameChange = api.NameChange&{before?: ForeignParty, after?: ForeignParty};

/// The names that are fixed on certificates, by number.
export interface FixedNames {
  parties: Record<string, ForeignParty>;
  companies: Record<string, ForeignParty&{trader: string}>;
  changes: Record<string, NameChange[]>;
  known_exporters?: Record<string, ForeignParty>;  ///< of imports without a party, from the same trader's other imports
  offices?: Record<string, ForeignParty>;          ///< the letterheads of the receiving offices, by office code
}

/// A trader gets only the names on certificates that name it.
export function fixedNames(ledger: Ledger, numbers: string[]): Promise<FixedNames> {
  return get<FixedNames>(ledger, 'foreign-parties', {numbers: numbers.join(',')});
}

/// Stores the foreign party of a certificate that is on the ledger. Empty texts remove it. Only for officers. A fixed
/// text changes only with a `reason`, or when the correction with the id `correction` takes effect.
export async function saveForeignParty(
    ledger: Ledger, number: string, party: ForeignParty,
    {reason = '', correction}: {reason?: string, correction?: string} = {}): Promise<void> {
  await post(ledger, 'foreign-parties', {number, ...party, reason, correction});
}

/// Like saveForeignParty(), for the participant's own company on one certificate.
export async function saveCertificateCompany(
    ledger: Ledger, number: string, company: ForeignParty, {reason}: {reason: string}): Promise<void> {
  await post(ledger, 'certificate-companies', {number, ...company, reason});
}

/// What became of one name of a register. If it `differs`, the office's records still have `kept`.
export interface FillResult {
  outcome: 'stored'|'unchanged'|'differs'|'refused';
  kept?: ForeignParty;
  refusal?: RefusalJson;
}

/// These keep a request within the node's limits of 500 entries and 128 KiB.
export const namesEntriesMax = 500;
export const namesBytesMax = 60_000;
/// The node refuses a text of this length. Cutting a longer one lets it refuse only that entry, and not the request.
export const namesLettersMax = 1_000;

/// Fills in the names and addresses that the office's records lack, and returns one result for each entry. It replaces
/// nothing, and can be repeated. Only for officers.
export async function fillNames(
    ledger: Ledger, resource: 'companies'|'foreign-parties',
    entries: (ForeignParty&({trader: string} | {number: string}))[]): Promise<FillResult[]> {
  const cut = (text = '') => [...text].slice(0, namesLettersMax).join('');
  const all = entries.map((entry) => ({...entry, name: cut(entry.name), address: cut(entry.address)}));
  const results: FillResult[] = [];
  for (const fill of batches(all, jsonBytesOf, namesBytesMax, namesEntriesMax))
    results.push(...(await post<{results: FillResult[]}>(ledger, resource, {fill})).results);
  return results;
}

/// Returns the traders' invitations, newest first. Only for officers.
export async function invitations(ledger: Ledger): Promise<Invitation[]> {
  return (await get<{invitations: Invitation[]}>(ledger, 'invitations')).invitations;
}

/// Invites a person of a saved company to create a key, and cancels that person's other invitations whose keys are not
/// on the ledger. It also cancels the invitation `corrects`. Only for officers.
export function invite(
    ledger: Ledger, trader: string, person: Invitee, replaces?: string, corrects?: number): Promise<NewInvitation> {
  return post(ledger, 'invitations', {trader, replaces, person, corrects});
}

/// Cancels an invitation, or rejects the key that was submitted for it. A key that is already on the ledger must be
/// revoked instead. Only for those who can send such an invitation.
export async function cancelInvitation(ledger: Ledger, id: number): Promise<void> {
  await post(ledger, 'invitations', {cancel: id});
}

/// Returns the invitation that a link's token opens. With `key`, submits that key first, which works only once; sending
/// the same key again is harmless. Needs no sign-in. Once the link is cancelled or past its expiry, `name` and
/// `private_digest` are empty, unless its key is waiting for approval.
export async function enrolment(
    ledger: Ledger, token: string, key?: {public_key: string, proof: string}): Promise<Invitation> {
  return (await post<{invitation: Invitation}>(ledger, 'enrolment', {token, ...key})).invitation;
}

/// Returns all open and the 500 newest closed applications, newest first. A trader gets only its own.
export async function applications(
    ledger: Ledger, filter: {id?: string, state?: ApplicationState} = {}): Promise<Application[]> {
  return (await get<{applications: Application[]}>(ledger, 'applications', filter)).applications;
}

async function changeApplication(ledger: Ledger, body: object): Promise<Application> {
  return (await post<{application: Application}>(ledger, 'applications', body)).application;
}

/// Submits a new application, or a new revision of `earlier`. Only for traders. A retry with the same `requestId`,
/// which is 32 random hex digits, changes nothing.
export function submitApplication(
    ledger: Ledger, content: ApplicationContent, requestId: string, earlier?: Application): Promise<Application> {
  return changeApplication(
      ledger, {action: 'submit', id: earlier?.id, revision: earlier?.revision, request_id: requestId, ...content});
}

/// Only for the trader that applied.
export function withdrawApplication(ledger: Ledger, {id, revision}: Application): Promise<Application> {
  return changeApplication(ledger, {action: 'withdraw', id, revision});
}

/// Rejects an application, or returns it to the trader for changes. Only for officers.
export function declineApplication(
    ledger: Ledger, {id, revision}: Application, action: 'reject'|'request_changes', reason: string,
    inspection?: Inspection): Promise<Application> {
  return changeApplication(ledger, {action, id, revision, reason, inspection});
}

/// The revision that an officer approves, and what that officer found.
export interface Approval extends Pick<Application, 'id'|'revision'> {
  inspection?: Inspection|undefined;
}

/// Links an application to the number that the officer is about to sign. Call it before signing, so that a lost
/// response cannot leave an issued certificate's application in the queue. Only for officers.
///
/// The revision stays the same, so the call can be repeated. For 15 minutes, the application cannot be changed,
/// withdrawn or declined. For 24 hours, it cannot get another number, unless another certificate takes this one.
export function reserveNumber(
    ledger: Ledger, {id, revision, inspection}: Approval, number: string,
    consignee: ForeignParty): Promise<Application> {
  return changeApplication(ledger, {action: 'reserve', id, revision, number, consignee, inspection});
}

/// Returns the remarks on one certificate, oldest first. Without `number`, returns the open discrepancies.
export async function remarks(ledger: Ledger, number?: string): Promise<Remark[]> {
  return (await get<{remarks: Remark[]}>(ledger, 'remarks', number ? {number} : {})).remarks;
}

/// Only for a trader that the certificate names.
export async function addRemark(ledger: Ledger, remark: Pick<Remark, 'number'|'kind'|'text'>): Promise<void> {
  await post(ledger, 'remarks', remark);
}

/// Only for officers.
export async function closeRemark(ledger: Ledger, id: number, response: string): Promise<void> {
  await post(ledger, 'remarks', {close: id, response});
}
