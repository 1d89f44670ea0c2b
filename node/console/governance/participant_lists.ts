// The lists of the page Participants, and of each participant's own page.
import {Row} from '../api/ledger';
import {isUnconnected} from '../api/unconnected';
import {Child, h, link} from '../ui/dom';
import {tag} from '../ui/status';
import {capitalized, count, language, optionalText, translate, translateName} from '../words/words';

import {choiceColumn, column, countColumn, dayColumn, endColumn, partyColumn, recordColumn, statusColumn, textColumn} from './cells';
import {Context} from './context';
import {List, ListTab} from './lists';

/// Renders the membership status of a row of the table `participants`.
export function membershipTag(participant: Row, {ledger}: Context): HTMLElement {
  if (ledger.hasPassed(participant['withdrawn'])) return tag('waiting', translate('membership_former'), 'back');
  if (participant['withdrawn']) return tag('attention', translate('membership_leaving'));
  return isUnconnected(participant) ? tag('waiting', translate('membership_unconnected'), 'info') :
                                      tag('done', translate('membership_connected'));
}

/// Returns the number of countries that a participant represents. A genesis document may omit it for a single country.
export function countriesOf({member_states: states}: Row): number {
  return Number(states) || 1;
}

export function roleName(role: Row[string]): string|undefined {
  return role === undefined ? undefined : optionalText(`role_${role}`) ?? capitalized(String(role));
}

function byName(rows: Row[], {nameOf}: Context): Row[] {
  return [...rows].sort(
      (one, other) => nameOf(String(one['code'])).localeCompare(nameOf(String(other['code'])), language));
}

const participants: List = {
  name: 'participants',
  table: 'participants',
  events: ['participant.admit', 'participant.add_unconnected', 'key.assign', 'stock.add'],
  arrange: byName,
  isDownloadable: true,
  columns: [
    partyColumn('code', 'participant'), textColumn('code'), column('role', 'role', roleName),
    () => ({label: translate('countries_represented'), isNumber: true, cell: (row) => count(countriesOf(row))}),
    column('code', 'state', (_, context, row) => membershipTag(row, context)), dayColumn('admitted')
  ]
};

const observers: List = {
  name: 'observers',
  table: 'observers',
  events: ['observer.admit'],
  arrange: byName,
  columns: [partyColumn('code', 'name'), choiceColumn('kind'), dayColumn('admitted'), dayColumn('left')]
};

const applications: List = {
  name: 'applications',
  table: 'applications',
  record: 'application',
  query: {order: '-received'},
  events: ['roll.apply'],
  columns: [
    recordColumn('application', 'name', 'applicant'), dayColumn('received'),
    statusColumn('recommendation', 'recommendation'), dayColumn('admitted')
  ]
};

const prefixRequests: List = {
  name: 'prefix_requests',
  table: 'prefix_requests',
  record: 'prefix-request',
  events: ['prefix.register'],
  columns: [
    recordColumn('prefix-request', 'prefix', 'prefix'), partyColumn('participant'),
    endColumn('done', 'open', 'in force')
  ]
};

const mergers: List = {
  name: 'mergers',
  table: 'mergers',
  record: 'merger',
  events: ['participant.merge'],
  columns: [
    recordColumn('merger', 'code', 'participant', (code, {nameOf}) => nameOf(code)), partyColumn('into'),
    endColumn('done', 'open', 'in force')
  ]
};

export const membershipTabs: ListTab[] = [
  {id: 'participants', title: 'list_participants', lists: [participants]},
  {id: 'observers', title: 'list_observers', lists: [observers]},
  {id: 'requests', title: 'tab_requests', lists: [applications, prefixRequests, mergers]},
];

const keyDigitsShown = 16;
const shortKey = (key: string) => h('code', {dir: 'ltr'}, `${key.slice(0, keyDigitsShown)}…`);

function keyLink({public_key: key, holder, kind}: Row): Child {
  return link(`/record/key/${key}`, holder ?? keyKindName(String(kind)));
}

export function keyKindName(kind: string): string {
  return optionalText(`key_kind_${kind}`) ?? capitalized(translateName(kind));
}

const keys: List = {
  name: 'keys',
  table: 'key_status',
  record: 'key',
  query: {order: 'kind'},
  partyColumn: 'participant',
  events: ['key.register', 'key.seal', 'key.viewing'],
  columns: [
    column('public_key', 'holder', (_, __, row) => keyLink(row)), column('kind', 'kind', keyKindName),
    column('public_key', 'public_key', shortKey), statusColumn('status'), choiceColumn('recovery_key')
  ]
};

const nodeColumns = [textColumn('node_address'), column('node_key', 'public_key', shortKey)];

const validator: List = {
  name: 'validator',
  table: 'validators_validators',
  partyColumn: 'participant',
  events: ['node.register', 'node.set_address', 'node.retire'],
  columns: nodeColumns
};

const candidate: List = {
  name: 'candidate',
  table: 'candidates_nodes',
  partyColumn: 'participant',
  columns: nodeColumns
};

const prefixes: List = {
  name: 'prefixes',
  table: 'prefixes_holders',
  partyColumn: 'participant',
  events: ['prefix.register'],
  columns: [
    textColumn('key', 'prefix'), dayColumn('from'), dayColumn('to'),
    column('digits', 'digits', (digits) => Number(digits) || null)
  ]
};

const specimens: List = {
  name: 'specimens',
  table: 'specimens_papers',
  partyColumn: 'key',
  events: ['specimen.publish'],
  columns:
      [recordColumn('specimens', 'features', 'features'), dayColumn('from_date', 'from'), dayColumn('to_date', 'to')]
};

const receiptPolicies: List = {
  name: 'receipt_policies',
  table: 'participants_receipt_policies',
  partyColumn: 'key',
  events: ['participant.receipts'],
  columns: [column('policy', 'policy', (policy) => optionalText(`policy_${policy}`) ?? policy), dayColumn('from')]
};

const recognitions: List = {
  name: 'recognitions',
  table: 'recognitions',
  partyColumn: 'importer',
  events: ['recognition.declare'],
  columns: [partyColumn('participant'), dayColumn('from'), textColumn('cause')]
};

/// The events that end a party's membership, which its own page offers in its heading.
export const leavingEvents = ['participant.withdraw', 'observer.leave'];

/// The tabs of a participant's page. An observer has only the first two.
export const partyTabs: ListTab[] = [
  {id: 'overview', title: 'tab_overview', lists: []},
  {id: 'keys', title: 'list_keys', lists: [keys]},
  {id: 'certificates', title: 'tab_certificates', lists: [prefixes, specimens, receiptPolicies, recognitions]},
  {id: 'node', title: 'tab_node', lists: [validator, candidate]},
];

/// The lists of the page Network.
export const networkLists: List[] = [
  {
    name: 'rule_changes',
    table: 'network_parameter_changes',
    query: {order: '-from'},
    events: ['rules.begin', 'rule.change'],
    columns: [choiceColumn('parameter'), countColumn('value'), dayColumn('from')]
  },
  {
    name: 'evidence',
    table: 'evidence',
    record: 'evidence',
    events: ['evidence.report'],
    columns: [
      recordColumn('evidence', 'participant', 'participant', (code, {nameOf}) => nameOf(code)),
      partyColumn('reported_by'), dayColumn('at')
    ]
  },
];
