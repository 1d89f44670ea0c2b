// The lists of the pages under /reports.
import {Correction} from '../api/corrections';
import {ColumnName, Row} from '../api/ledger';
import {certificateLink} from '../records/certificate_link';
import {correctionTag} from '../records/correction_status';
import {stonesLink} from '../records/flow_links';
import {Child, h} from '../ui/dom';
import {actionLabel, capitalized, carats, dutyHeading, optionalText, periodName, translate} from '../words/words';

import {choiceColumn, column, countColumn, dayColumn, deadline, endColumn, labelOf, ListColumn, partyColumn, periodColumn, recordColumn, statusColumn, textColumn, weightColumn} from './cells';
import {Context} from './context';
import {openFormAbout} from './event_forms';
import {listOf, ListTab} from './lists';
import {recommendations, reviews} from './review_lists';

/// The event that fulfils each duty in the view `report_duties`.
const reportEvents: Record<string, string> = {
  report_of_trade: 'stats.trade',
  report_of_production: 'stats.production',
  report_of_year: 'report.annual',
};

function submitButton({duty_id: id, about}: Row<'report_duties'>, context: Context): Child {
  const kind = context.signer.signable(reportEvents[String(id)] ?? '');
  if (!kind) return null;
  const click = () => void openFormAbout(context, kind, String(about));
  const name = `${actionLabel(kind.name)}: ${periodName(String(about))}`;
  return h('button', {type: 'button', title: name, click}, translate('submit_report'));
}

const reportsDue = listOf('report_duties', {
  name: 'reports_due',
  query: {order: 'due'},
  partyColumn: 'participant',
  columns: [
    column('duty_id', 'report', (id) => optionalText(id) ?? capitalized(dutyHeading(id))), periodColumn('about'),
    partyColumn('participant'), column('due', 'due_date', deadline),
    (context) => ({
      label: labelOf('action'),
      header: h('span', {class: 'sr'}, labelOf('action')),
      isUnlabelled: true,
      isNumber: true,
      cell: (row) => submitButton(row, context)
    })
  ]
});

/// Returns the column of a weight that the reports of one kind of period have: "H" for half-years, "Q" for quarters. A
/// record without a version holds only a notice of delay, so its zeros are not figures.
function reportedWeight(name: ColumnName<'statistics'>, label: string, periodKind: 'H'|'Q'): ListColumn<typeof name> {
  const cell = (row: Row<'statistics'>) => {
    if (!String(row['period']).includes(periodKind)) return null;
    return row['version'] ? carats(row[name]) : translate('not_reported');
  };
  return () => ({label: labelOf(label), isNumber: true, cell});
}

const statistics = listOf('statistics', {
  name: 'statistics',
  record: 'statistics',
  query: {order: '-period'},
  partyColumn: 'participant',
  events: ['stats.trade', 'stats.production', 'stats.unable', 'notice.nonreporting'],
  columns: [
    recordColumn('statistics', 'period', 'period', periodName), partyColumn('participant'),
    reportedWeight('produced_centicarats', 'produced_carats', 'H'),
    reportedWeight('exported_centicarats', 'exported_carats', 'Q'),
    reportedWeight('imported_centicarats', 'imported_carats', 'Q'), dayColumn('reported')
  ]
});

const statisticsQueries = listOf('statistics_queries', {
  name: 'queries',
  record: 'statistics-query',
  query: {order: '-at'},
  events: ['stats.query'],
  columns: [
    recordColumn('statistics-query', 'key'), partyColumn('asked_by'), partyColumn('addressee'), periodColumn('period'),
    endColumn('answered', 'open', 'answered')
  ]
});

const annualReports = listOf('annual_reports', {
  name: 'annual_reports',
  record: 'annual-report',
  query: {order: '-year'},
  events: ['report.annual'],
  columns: [
    recordColumn('annual-report', 'participant', 'participant', (code, {nameOf}) => nameOf(code)), textColumn('year'),
    countColumn('infringements'), dayColumn('reported')
  ]
});

const indications = listOf('indications', {
  name: 'indications',
  record: 'indication',
  query: {order: '-raised'},
  events: ['indication.raise'],
  columns: [
    recordColumn('indication', 'key'), partyColumn('about'), textColumn('text'), statusColumn('state'),
    dayColumn('raised')
  ]
});

const plans = listOf('plans', {
  name: 'plans',
  record: 'plan',
  events: ['plan.propose'],
  columns: [recordColumn('plan', 'key'), partyColumn('participant'), textColumn('cause'), statusColumn('state')]
});

const assistance = listOf('needs', {
  name: 'assistance',
  record: 'need',
  query: {order: '-raised'},
  events: ['assistance.need'],
  columns: [
    recordColumn('need', 'key'), partyColumn('participant'), textColumn('text'), statusColumn('state'),
    partyColumn('donor')
  ]
});

/// A record stays pending after its deadline.
function correctionState(state: string, {ledger}: Context, {until}: Row<'corrections'>): Child {
  return correctionTag(state === 'pending' && ledger.hasPassed(until) ? 'lapsed' : state as Correction['state']);
}

const corrections = listOf('corrections', {
  name: 'corrections',
  record: 'correction',
  query: {order: '-proposed'},
  columns: [
    recordColumn('correction', 'key'), partyColumn('participant'),
    column('action', 'kind', (action) => actionLabel(action)), textColumn('cause'), dayColumn('proposed', 'opened'),
    column('state', 'state', correctionState)
  ]
});

const licences = listOf('licences', {
  name: 'licences',
  record: 'licence',
  partyColumn: 'participant',
  events: ['licence.grant'],
  columns: [
    recordColumn('licence', 'key'), choiceColumn('kind'), textColumn('holder'), textColumn('area'),
    dayColumn('until_date'), dayColumn('revoked')
  ]
});

const mineRecords = listOf('trade_notes', {
  name: 'mine_records',
  record: 'trade-note',
  query: {order: '-noted'},
  partyColumn: 'participant',
  events: ['production.note', 'purchase.note', 'controls.require'],
  columns: [
    recordColumn('trade-note', 'key'), choiceColumn('kind'), textColumn('licence'),
    weightColumn('weight_centicarats', 'carats'), weightColumn('drawn_centicarats', 'drawn_carats'), dayColumn('noted')
  ]
});

const linkedExports = listOf('export_notes', {
  name: 'linked_exports',
  record: 'export-note',
  query: {order: '-noted'},
  columns: [recordColumn('export-note', 'number', 'number'), dayColumn('noted'), dayColumn('released')]
});

const closedAreas = listOf('closed_areas_closures', {
  name: 'closed_areas',
  partyColumn: 'key',
  events: ['area.close', 'area.open'],
  columns: [
    recordColumn('closed-areas', 'zone', 'zone'), partyColumn('key', 'participant'), textColumn('cause'),
    dayColumn('from', 'closed'), dayColumn('to', 'reopened'),
    () => ({label: translate('nav_certificates'), cell: ({zone, key}) => stonesLink('zone', String(zone), String(key))})
  ]
});

const footprints = listOf('footprints', {
  name: 'footprints',
  record: 'footprint',
  events: ['footprint.publish'],
  columns: [
    recordColumn('footprint', 'key'), partyColumn('territory'), textColumn('area'), partyColumn('published_by'),
    partyColumn('approved_by')
  ]
});

const comparisons = listOf('comparisons', {
  name: 'comparisons',
  record: 'comparison',
  query: {order: '-compared'},
  columns: [
    recordColumn('comparison', 'number', 'number'), textColumn('footprint'), statusColumn('verdict', 'verdict'),
    partyColumn('expert'), partyColumn('second_expert')
  ]
});

const incidents = listOf('incidents', {
  name: 'incidents',
  record: 'incident',
  events: ['incident.report'],
  columns: [recordColumn('incident', 'number', 'number'), endColumn('closed', 'open', 'closed')]
});

const convictions = listOf('convictions', {
  name: 'convictions',
  record: 'conviction',
  query: {order: '-judged_date'},
  events: ['conviction.notice'],
  columns: [
    recordColumn('conviction', 'key'), partyColumn('participant'), textColumn('offence'), dayColumn('judged_date'),
    dayColumn('quashed')
  ]
});

const technicalCertificates = listOf('technical', {
  name: 'technical',
  record: 'technical',
  columns: [
    recordColumn('technical', 'key'), column('number', 'number', (number) => certificateLink(number)),
    partyColumn('issued_by'), textColumn('cause')
  ]
});

export const reportTabs: ListTab[] = [
  {id: 'statistics', title: 'tab_statistics', lists: [reportsDue, statistics, statisticsQueries]},
  {id: 'annual', title: 'list_annual_reports', lists: [annualReports]},
  {id: 'reviews', title: 'nav_reviews', lists: [reviews, recommendations]},
  {id: 'compliance', title: 'tab_compliance', lists: [indications, plans]},
  {id: 'corrections', title: 'list_corrections', lists: [corrections]},
  {id: 'enforcement', title: 'tab_enforcement', lists: [incidents, convictions, technicalCertificates]},
  {id: 'mines', title: 'tab_mines', lists: [licences, mineRecords, linkedExports, closedAreas]},
  {id: 'footprints', title: 'tab_footprints', lists: [footprints, comparisons]},
  {id: 'assistance', title: 'tab_assistance', lists: [assistance]},
];
