// The lists of review visits and recommendations: in full for members and observers, and their published parts for
// anybody else.
import {Cell, Cells, Row} from '../api/ledger';
import {optional} from '../api/optional_data';
import {notReported} from '../charts/chart';
import {documentLink, documentRows, preferredDocument} from '../documents/records';
import {Child, h, link, replace} from '../ui/dom';
import {tag} from '../ui/status';
import {day, language, translate} from '../words/words';

import {choiceColumn, column, dayColumn, deadline, labelOf, ListColumn, partyColumn, recordColumn, statusColumn, textColumn} from './cells';
import {Context} from './context';
import {listOf} from './lists';

/// The states of a participant's review visit, the most urgent first.
const visitStates = ['outstanding', 'planned', 'made', 'unknown'] as const;
export type VisitState = typeof visitStates[number];

/// Returns the state of a row of the table `visits`.
export function visitState({outstanding, planned, visited}: Row<'visits'>): VisitState {
  return outstanding === 'yes' ? 'outstanding' : planned ? 'planned' : visited ? 'made' : 'unknown';
}

export function visitTag(visit: Row<'visits'>): HTMLElement {
  const state = visitState(visit);
  if (state === 'unknown') return notReported();
  return tag(
      ({outstanding: 'attention', planned: 'progress', made: 'done'} as const)[state], translate(`visit_${state}`));
}

function byUrgency(rows: Row<'visits'>[], {nameOf}: Context): Row<'visits'>[] {
  const rank = (row: Row<'visits'>) => visitStates.indexOf(visitState(row));
  const name = (row: Row<'visits'>) => nameOf(String(row['participant']));
  return [...rows].sort((one, other) => rank(one) - rank(other) || name(one).localeCompare(name(other), language));
}

/// Renders a date of a row of the table `visits` as a link to the participant's reviews.
export function visitDate(visit: Row<'visits'>, name: 'visited'|'planned'): Child {
  return visit[name] ? link(`/reviews?participant=${visit['participant']}`, day(visit[name])) : null;
}

export const visits = listOf('visits', {
  name: 'visits',
  partyColumn: 'participant',
  arrange: byUrgency,
  isDownloadable: true,
  columns: [
    partyColumn('participant'), column('participant', 'state', (_, __, row) => visitTag(row)),
    () => ({label: translate('visit_last'), cell: (row) => visitDate(row, 'visited') ?? notReported()}),
    () => ({label: translate('visit_next'), cell: (row) => visitDate(row, 'planned')})
  ]
});

/// The column that links the report of each published review, once the node has responded.
const reportColumn: ListColumn<'id'|'state'|'leader'> = ({ledger}) => {
  // A list renders some cells twice.
  const requests = new Map<string, Promise<Child>>();
  const reportLink = async (review: string, leader: Cell) => {
    const report = preferredDocument(await documentRows(ledger, 'documents', {review}), leader);
    return report ? documentLink(report, translate('report_open')) : h('small', {}, translate('document_none'));
  };
  const cell = ({id, state, leader}: Cells<'id'|'state'|'leader'>) => {
    if (state !== 'published' || !ledger.hasDocuments) return null;
    const place = h('div');
    const request = requests.get(String(id)) ?? optional(reportLink(String(id), leader), null);
    requests.set(String(id), request);
    void request.then((found) => replace(place, found));
    return place;
  };
  return {label: labelOf('report'), cell};
};

const reviewColumns = [
  partyColumn('participant'), choiceColumn('kind'), statusColumn('state'), dayColumn('from_date'), dayColumn('to_date'),
  partyColumn('leader'), reportColumn
];

export const reviews = listOf('reviews', {
  name: 'reviews',
  record: 'review',
  query: {order: '-from_date'},
  events: ['review.invite', 'review.record', 'review.call', 'review.open_round'],
  isDownloadable: true,
  columns: [recordColumn('review', 'key'), ...reviewColumns]
});

export const publicReviews = listOf('public_reviews', {
  name: 'reviews',
  query: {order: '-from_date'},
  isDownloadable: true,
  columns: [textColumn('id'), ...reviewColumns]
});

/// The states of a recommendation, in the order of its progress.
export const recommendationStates = ['open', 'accepted', 'in_progress', 'done', 'verified', 'rejected'];
/// The states in which the party responsible still has to act.
const pendingStates = recommendationStates.slice(0, recommendationStates.indexOf('done'));

const recommendationColumns = [
  partyColumn('owner'), statusColumn('state'),
  column(
      'due_date', 'due_date',
      (due, context, {state}: Cells<'state'>) =>
          pendingStates.includes(String(state)) ? deadline(due, context) : h('span', {class: 'whole'}, day(due)))
];
const occasionColumn = textColumn('review', 'occasion');

export const recommendations = listOf('recommendations', {
  name: 'recommendations',
  record: 'recommendation',
  events: ['recommendation.make'],
  isDownloadable: true,
  columns: [
    recordColumn('recommendation', 'key'), textColumn('text', 'recommendation'), occasionColumn,
    ...recommendationColumns
  ]
});

export const publicRecommendations = listOf('public_recommendations', {
  name: 'recommendations',
  isDownloadable: true,
  columns: [
    textColumn('id'), occasionColumn, column('meeting', 'meeting', (id) => link(`/record/meeting/${id}`, id)),
    ...recommendationColumns, dayColumn('updated')
  ]
});
