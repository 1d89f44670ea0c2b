// A participant's traders: their keys from the ledger, joined with the companies and invitations of the office's node.
import {Ledger, Row} from '../api/ledger';
import {companies, Companies, Invitation, invitations, isOwnOfficer} from '../api/office';
import {Person} from '../api/people';
import {keptPeople} from '../api/person_names';
import {tag, Tone} from '../ui/status';
import {TextKey, translate} from '../words/words';

import {isPending} from './links';

export interface Trader {
  id: string;  ///< the pseudonym
  company?: Companies['companies'][number];
  keys: Row<'keys'>[];        ///< rows of the table `keys`
  invitations: Invitation[];  ///< newest first
  people: Person[];           ///< loaded only for the trader whose page is shown
}

export interface Directory {
  traders: Trader[];
  /// False at another participant's node. The traders then have only their keys.
  hasOfficeRecords: boolean;
  sendsMail: boolean;
}

/// Loads the traders of the signed-in officer's participant, and the people of the trader `shown`. Throws Refusal.
export async function loadDirectory(ledger: Ledger, shown: string): Promise<Directory> {
  // The table `traders` would not do, because it is empty on a network without a trader registry.
  const keyRows = ledger.query('keys', {party: ledger.key?.party ?? '', kind: 'trader'});
  const records = isOwnOfficer(ledger) ? Promise.all([companies(ledger), invitations(ledger)]) : undefined;
  const [keys, office, kept] = await Promise.all([keyRows, records, keptPeople(ledger, shown)]);
  const byId = new Map<string, Trader>();
  const traderOf = (id: string) =>
      byId.get(id) ?? byId.set(id, {id, keys: [], invitations: [], people: []}).get(id) as Trader;
  for (const key of keys) traderOf(String(key['holder'])).keys.push(key);
  for (const company of office?.[0].companies ?? []) traderOf(company.trader).company = company;
  for (const invitation of office?.[1] ?? []) traderOf(invitation.trader).invitations.push(invitation);
  if (kept && byId.has(shown)) traderOf(shown).people = kept.people;
  return {traders: [...byId.values()], hasOfficeRecords: office !== undefined, sendsMail: !!office?.[0].sends_mail};
}

/// Returns the invitations whose keys are not on the ledger yet.
export const pendingInvitations = (trader: Trader) => trader.invitations.filter(isPending);

export const traderName = ({id, company}: Trader) => company?.name || id;
export const traderPage = (id: string) => `/traders/${encodeURIComponent(id)}`;

export type KeyStatus = 'active'|'needs_second_approval'|'not_yet_valid'|'expired'|'revoked';

export function keyStatus(ledger: Ledger, key: Row<'keys'>): KeyStatus {
  if (key['revoked']) return 'revoked';
  if (ledger.hasPassed(key['to'])) return 'expired';
  if (key['awaits_approval']) return 'needs_second_approval';
  return key['from'] && !ledger.hasPassed(key['from']) ? 'not_yet_valid' : 'active';
}

/// The label and tone of each status of a trader, a person or a key. Lists are sorted in this order.
const statuses = {
  submitted: ['trader_status_submitted', 'attention'],
  needs_second_approval: ['trader_status_second_approval', 'attention'],
  link_expired: ['trader_status_link_expired', 'attention'],
  invited: ['trader_status_invited', 'waiting'],
  active: ['trader_status_active', 'done'],
  not_yet_valid: ['trader_status_not_yet_valid', 'waiting'],
  no_key: ['trader_status_no_key', 'waiting'],
  expired: ['trader_status_key_expired', 'blocked'],
  revoked: ['trader_status_key_revoked', 'blocked'],
  removed: ['person_status_removed', 'blocked'],
  declined: ['person_status_declined', 'blocked'],
  cancelled: ['person_status_cancelled', 'waiting'],
} as const;
export type TraderStatus = keyof typeof statuses;
export const traderStatuses = Object.keys(statuses) as TraderStatus[];

export function traderStatus(ledger: Ledger, {keys, invitations: all}: Trader): TraderStatus {
  const found = new Set<TraderStatus>(keys.map((key) => keyStatus(ledger, key)));
  if (all.some(({state}) => state === 'submitted')) found.add('submitted');
  if (all.some(({state}) => state === 'open')) found.add('invited');
  if (all[0]?.state === 'expired' && !found.has('active')) found.add('link_expired');
  return traderStatuses.find((status) => found.has(status)) ?? 'no_key';
}

/// Returns what an officer's key or invitation permits.
export function roleName({exporting, importing}: {exporting?: boolean, importing?: boolean} = {}): string {
  if (exporting) return translate(importing ? 'officer_exports_imports' : 'officer_exports');
  return importing ? translate('officer_imports') : '';
}

export function statusLabel(status: TraderStatus): string {
  return translate(statuses[status][0]);
}

export function statusTag(status: TraderStatus): HTMLElement {
  const [label, tone]: readonly[TextKey, Tone] = statuses[status];
  return tag(tone, translate(label));
}
