// The lists of the pages Decisions and Measures.
import {Row} from '../api/ledger';
import {Child, h, link} from '../ui/dom';
import {day, optionalText, translate} from '../words/words';

import {choiceColumn, column, dayColumn, endColumn, labelOf, partyColumn, recordColumn, statusColumn, statusTag, subjectText, textColumn} from './cells';
import {Context} from './context';
import {listOf, ListTab} from './lists';

/// Returns the name of a kind of record, such as "Motion".
export function recordKindName(kind: string): string {
  return optionalText(`kind_${kind.replace(/-/g, '_')}`) ?? labelOf(kind.replace(/-/g, '_'));
}

function matterCell({record, id, text}: Row<'matters'>, context: Context): Child {
  return [
    link(`/record/${record}/${id}`, String(id)), ' ', h('span', {class: 'soft'}, recordKindName(String(record))),
    text ? h('div', {}, h('bdi', {}, subjectText(context, String(text)))) : null
  ];
}

function progressCell({state, given, needed}: Row<'matters'>): Child {
  const support = needed ? translate('scheme_supports', {given: Number(given), needed: Number(needed)}) : undefined;
  return [statusTag(String(state)), support ? h('small', {}, support) : null];
}

const openMatters = listOf('matters', {
  name: 'matters',
  query: {order: 'due'},
  columns: [
    column('id', 'subject', (_, context, row) => matterCell(row, context)),
    partyColumn('participant'),
    column('state', 'state', (_, __, row) => progressCell(row)),
    column(
        'due', 'due_date',
        (due, _, {state}) => state === 'adopted' ? translate('scheme_lapses', {day: day(due)}) : day(due)),
  ]
});

const subjectColumn = column('subject', 'subject', (text, context) => h('bdi', {}, subjectText(context, text)));

const adoptedDecisions = listOf('decisions', {
  name: 'decisions',
  query: {order: '-decided'},
  columns: [recordColumn('motion', 'id'), subjectColumn, partyColumn('proposed_by', 'opened_by'), dayColumn('decided')]
});

const motions = listOf('motions', {
  name: 'motions',
  record: 'motion',
  query: {order: '-opened'},
  columns: [
    recordColumn('motion', 'key'), subjectColumn, partyColumn('opened_by'), statusColumn('state'), dayColumn('closes')
  ]
});

const meetings = listOf('meetings', {
  name: 'meetings',
  record: 'meeting',
  query: {order: '-from_date'},
  events: ['meeting.convene', 'meeting.record'],
  columns: [
    recordColumn('meeting', 'key'), choiceColumn('kind'), textColumn('place'), dayColumn('from_date'),
    dayColumn('to_date')
  ]
});

const chair = listOf('chair', {
  name: 'chair',
  events: ['chair.select_vice', 'chair.handover'],
  columns: [textColumn('term'), partyColumn('chair'), partyColumn('vice_chair'), partyColumn('next_vice_chair')]
});

const groups = listOf('groups', {
  name: 'groups',
  record: 'group',
  events: ['group.appoint'],
  columns: [recordColumn('group', 'key'), textColumn('name'), partyColumn('chair'), dayColumn('appointed')]
});

export const decisionTabs: ListTab[] = [
  {id: 'open', title: 'tab_overview', lists: [openMatters, adoptedDecisions]},
  {id: 'motions', title: 'list_motions', lists: [motions]},
  {id: 'meetings', title: 'list_meetings', lists: [meetings]},
  {id: 'groups', title: 'tab_groups', lists: [chair, groups]},
];

const effectColumn = column('kind', 'effect', (kind) => optionalText(`effect_${kind}`));
const targetColumn = recordColumn('measure', 'target', 'target', (code, {nameOf}) => nameOf(code));

/// Returns true if the measure has been lifted. A lapsed term does not end a measure.
const isLifted = (measure: Row<'measures'>, {ledger}: Context) => ledger.hasPassed(measure['to']);

export const measuresInForce = listOf('measures', {
  name: 'measures',
  record: 'measure',
  query: {order: '-from'},
  partyColumn: 'target',
  events: ['measure.impose'],
  arrange: (rows, context) => rows.filter((row) => !isLifted(row, context)),
  columns: [
    targetColumn, statusColumn('kind', 'measure'), effectColumn, partyColumn('imposed_by'), textColumn('resolution'),
    dayColumn('from', 'since')
  ]
});

export const liftedMeasures = listOf('measures', {
  name: 'lifted_measures',
  query: {order: '-from'},
  partyColumn: 'target',
  arrange: (rows, context) => rows.filter((row) => isLifted(row, context)),
  columns: [
    targetColumn, choiceColumn('kind', 'measure'), partyColumn('imposed_by'), textColumn('resolution'),
    dayColumn('from'), dayColumn('to')
  ]
});

const bans = listOf('bans', {
  name: 'bans',
  record: 'ban',
  query: {order: '-from'},
  events: ['ban.impose', 'ban.amend', 'ban.lift'],
  columns: [
    recordColumn('ban', 'origin', 'banned_origin', (code, {nameOf}) => nameOf(code)),
    partyColumn('importer', 'imposed_by'), textColumn('instrument'), endColumn('to', 'in force', 'lifted'),
    dayColumn('from', 'since')
  ]
});

export const measureLists = [measuresInForce, bans, liftedMeasures];
