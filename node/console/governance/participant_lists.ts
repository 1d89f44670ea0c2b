// The lists of the page Participants, and of each participant's own page.
import {Cell, Cells, Row} from '../api/ledger';
import {isUnconnected} from '../api/unconnected';
import {Child, h, link} from '../ui/dom';
import {tag} from '../ui/status';
import {capitalized, count, language, optionalText, translate, translateName} from '../words/words';

import {choiceColumn, column, countColumn, dayColumn, endColumn, partyColumn, recordColumn, statusColumn, textColumn} from './cells';
import {Context} from './context';
import {List, listOf, ListTab} from './lists';

/// Renders the membership status of a row of the table `participants`.
export function membershipTag(participant: Row<'participants'>, {ledger}: Context): HTMLElement {
  if (ledger.hasPassed(participant['withdrawn'])) return tag('waiting', translate('membership_former'), 'back');
  if (participant['withdrawn']) return tag('attention', translate('membership_leaving'));
  return isUnconnected(participant) ? tag('waiting', translate('membership_unconnected'), 'info') :
                                      tag('done', translate('membership_connected'));
}

/// Returns the number of countries that a participant represents. A genesis document may omit it for a single country.
export function countriesOf({member_states: states}: Row<'participants'>): number {
  return Number(states) || 1;
}

export function roleName(role: Cell): string|undefined {
  return role === undefined ? undefined : optionalText(`role_${role}`) ?? capitalized(String(role));
}

function byName<R extends Cells<'code'>>(rows: R[], {nameOf}: Context): R[] {
  return [...rows].sort(
      (one, other) => nameOf(String(one['code'])).localeCompare(nameOf(String(other['code'])), language));
}

const participants = listOf('participants', {
  name: 'participants',
  events: ['participant.admit', 'participant.add_unconnected', 'key.assign', 'stock.add'],
  arrange: byName,
  isDownloadable: true,
  columns: [
    partyColumn('code', 'participant'), textColumn('code'), column('role', 'role', roleName),
    () => ({label: translate('countries_represented'), isNumber: true, cell: (row) => count(countriesOf(row))}),
    column('code', 'state', (_, context, row) => membershipTag(row, context)), dayColumn('admitted')
  ]
});

const observers = listOf('observers', {
  name: 'observers',
  events: ['observer.admit'],
  arrange: byName,
  columns: [partyColumn('code', 'name'), choiceColumn('kind'), dayColumn('admitted'), dayColumn('left')]
});

const applications = listOf('applications', {
  name: 'applications',
  record: 'application',
  query: {order: '-received'},
  events: ['roll.apply'],
  columns: [
    recordColumn('application', 'name', 'applicant'), dayColumn('received'),
    statusColumn('recommendation', 'recommendation'), dayColumn('admitted')
  ]
});

const prefixRequests = listOf('prefix_requests', {
  name: 'prefix_requests',
  record: 'prefix-request',
  events: ['prefix.register'],
  columns: [
    recordColumn('prefix-request', 'prefix', 'prefix'), partyColumn('participant'),
    endColumn('done', 'open', 'in force')
  ]
});

const mergers = listOf('mergers', {
  name: 'mergers',
  record: 'merger',
  events: ['participant.merge'],
  columns: [
    recordColumn('merger', 'code', 'participant', (code, {nameOf}) => nameOf(code)), partyColumn('into'),
    endColumn('done', 'open', 'in force')
  ]
});

export const membershipTabs: ListTab[] = [
  {id: 'participants', title: 'list_participants', lists: [participants]},
  {id: 'observers', title: 'list_observers', lists: [observers]},
  {id: 'requests', title: 'tab_requests', lists: [applications, prefixRequests, mergers]},
];

const keyDigitsShown = 16;
const shortKey = (key: string) => h('code', {dir: 'ltr'}, `${key.slice(0, keyDigitsShown)}…`);

function keyLink({public_key: key, holder, kind}: Row<'key_status'>): Child {
  return link(`/record/key/${key}`, holder ?? keyKindName(String(kind)));
}

export function keyKindName(kind: string): string {
  return optionalText(`key_kind_${kind}`) ?? capitalized(translateName(kind));
}

const keys = listOf('key_status', {
  name: 'keys',
  record: 'key',
  query: {order: 'kind'},
  partyColumn: 'participant',
  events: ['key.register', 'key.seal', 'key.viewing'],
  columns: [
    column('public_key', 'holder', (_, __, row) => keyLink(row)), column('kind', 'kind', keyKindName),
    column('public_key', 'public_key', shortKey), statusColumn('status'), choiceColumn('recovery_key')
  ]
});

const nodeColumns = [textColumn('node_address'), column('node_key', 'public_key', shortKey)];

const validator = listOf('validators_validators', {
  name: 'validator',
  partyColumn: 'participant',
  events: ['node.register', 'node.set_address', 'node.retire'],
  columns: nodeColumns
});

const candidate = listOf('candidates_nodes', {name: 'candidate', partyColumn: 'participant', columns: nodeColumns});

const prefixes = listOf('prefixes_holders', {
  name: 'prefixes',
  partyColumn: 'participant',
  events: ['prefix.register'],
  columns: [
    textColumn('key', 'prefix'), dayColumn('from'), dayColumn('to'),
    column('digits', 'digits', (digits) => Number(digits) || null)
  ]
});

const specimens = listOf('specimens_papers', {
  name: 'specimens',
  partyColumn: 'key',
  events: ['specimen.publish'],
  columns:
      [recordColumn('specimens', 'features', 'features'), dayColumn('from_date', 'from'), dayColumn('to_date', 'to')]
});

const receiptPolicies = listOf('participants_receipt_policies', {
  name: 'receipt_policies',
  partyColumn: 'key',
  events: ['participant.receipts'],
  columns: [column('policy', 'policy', (policy) => optionalText(`policy_${policy}`) ?? policy), dayColumn('from')]
});

const recognitions = listOf('recognitions', {
  name: 'recognitions',
  partyColumn: 'importer',
  events: ['recognition.declare'],
  columns: [partyColumn('participant'), dayColumn('from'), textColumn('cause')]
});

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
  listOf('network_parameter_changes', {
    name: 'rule_changes',
    query: {order: '-from'},
    events: ['rules.begin', 'rule.change'],
    columns: [choiceColumn('parameter'), countColumn('value'), dayColumn('from')]
  }),
  listOf('evidence', {
    name: 'evidence',
    record: 'evidence',
    events: ['evidence.report'],
    columns: [
      recordColumn('evidence', 'participant', 'participant', (code, {nameOf}) => nameOf(code)),
      partyColumn('reported_by'), dayColumn('at')
    ]
  }),
];
