// A participant's traders: their keys from the ledger, joined with the companies and invitations of the office's node.
import {Ledger, Row} from '../api/ledger';
import {companies, Companies, Invitation, invitations, isOwnOfficer} from '../api/office';
import {tag, Tone} from '../ui/status';
import {TextKey, translate} from '../words/words';

export interface Trader {
  id: string;  ///< the pseudonym
  company?: Companies['companies'][number];
  keys: Row[];                ///< rows of the table `keys`
  invitations: Invitation[];  ///< newest first
}

export interface Directory {
  traders: Trader[];
  /// False at another participant's node. The traders then have only their keys.
  hasOfficeRecords: boolean;
  sendsMail: boolean;
}

/// Loads the traders of the signed-in officer's participant. Throws Refusal.
export async function loadDirectory(ledger: Ledger): Promise<Directory> {
  // The table `traders` would not do, because it is empty on a network without a trader registry.
  const keyRows = ledger.query('keys', {party: ledger.key?.party ?? '', kind: 'trader'});
  const records = isOwnOfficer(ledger) ? Promise.all([companies(ledger), invitations(ledger)]) : undefined;
  const [keys, office] = await Promise.all([keyRows, records]);
  const byId = new Map<string, Trader>();
  const traderOf = (id: string) => byId.get(id) ?? byId.set(id, {id, keys: [], invitations: []}).get(id) as Trader;
  for (const key of keys) traderOf(String(key['holder'])).keys.push(key);
  for (const company of office?.[0].companies ?? []) traderOf(company.trader).company = company;
  for (const invitation of office?.[1] ?? []) traderOf(invitation.trader).invitations.push(invitation);
  return {traders: [...byId.values()], hasOfficeRecords: office !== undefined, sendsMail: !!office?.[0].sends_mail};
}

/// Returns the invitations whose keys are not on the ledger yet.
export const pendingInvitations = (trader: Trader) =>
    trader.invitations.filter(({state}) => state === 'open' || state === 'submitted');

export const traderName = ({id, company}: Trader) => company?.name || id;
export const traderPage = (id: string) => `/traders/${encodeURIComponent(id)}`;

export type KeyStatus = 'active'|'needs_second_approval'|'not_yet_valid'|'expired'|'revoked';

export function keyStatus(ledger: Ledger, key: Row): KeyStatus {
  if (key['revoked']) return 'revoked';
  if (ledger.hasPassed(key['to'])) return 'expired';
  if (key['awaits_approval']) return 'needs_second_approval';
  return key['from'] && !ledger.hasPassed(key['from']) ? 'not_yet_valid' : 'active';
}

/// The label and tone of each status of a trader or a key. The list of traders is sorted in this order.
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

export function statusLabel(status: TraderStatus): string {
  return translate(statuses[status][0]);
}

export function statusTag(status: TraderStatus): HTMLElement {
  const [label, tone]: readonly[TextKey, Tone] = statuses[status];
  return tag(tone, translate(label));
}
