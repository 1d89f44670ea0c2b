// The lists of the work queue: their labels, columns and batch actions, and their CSV files.
import {concernsColumn, concernSummary} from '../concerns/chips';
import {wholeWords} from '../records/whole_words';
import {csvAmount, saveCsv} from '../tables/table_view';
import {Child, h, link} from '../ui/dom';
import {tag, Tone} from '../ui/status';
import {Column} from '../ui/table';
import {amount, count, day, moment, TextKey, translate, translateCount, translateName} from '../words/words';

import {ListName} from './duties';
import {Receipt, Task} from './tasks';

/// An event that /several records for many rows at once.
export interface BatchAction {
  event: string;
  duties: string[];  ///< the duties of the rows that it applies to
  label: (rows: number) => string;
}

export interface ListLayout {
  title: TextKey;
  empty: TextKey;
  allCountries?: TextKey;  ///< the first choice of the country filter; absent if the list has no such filter
  isUrgent?: boolean;
  actions?: BatchAction[];  ///< the first is the primary one
  columns: (context: ListContext) => Column<Task>[];
}

export interface ListContext {
  today: string;  ///< the ledger's date
  draftButtons: (task: Task) => Child;
}

const receipts: Record<Receipt, [Tone, TextKey]> = {
  waiting: ['waiting', 'queue_receipt_waiting'],
  confirmed: ['done', 'queue_receipt_confirmed'],
  discrepancy: ['attention', 'queue_receipt_discrepancy'],
  unchecked: ['waiting', 'concerns_failed'],
};

const column = (label: TextKey, cell: Column<Task>['cell'], more: Partial<Column<Task>> = {}): Column<Task> =>
    ({label: translate(label), cell, ...more});
const isolated = (text: string|undefined) => text ? h('bdi', {}, text) : null;
const whole = (text: string) => text ? h('span', {class: 'whole'}, text) : null;

/// The first column. `country` is the text that names the other party below the link.
function subjectColumn(label: TextKey, country?: TextKey): Column<Task> {
  const cell = (task: Task) =>
      [task.address ? link(task.address, h('bdi', {}, task.subject)) : isolated(task.subject),
       task.country ? h('small', {}, country ? translate(country, {country: task.country}) : task.country) : null];
  return column(label, cell, {isUnlabelled: true});
}

const companyColumn = (label: TextKey) => column(label, ({company}) => wholeWords(company));
const dateColumn = (label: TextKey) => column(label, ({date}) => whole(day(date)));
const weightColumn = (label: TextKey) =>
    column(label, ({centicarats}) => centicarats === undefined ? null : amount(centicarats), {isNumber: true});
const parcelsColumn = () =>
    column('list_parcels', ({parcels}) => parcels === undefined ? null : count(parcels), {isNumber: true});
const concerns = () => concernsColumn(({assessment}: Task) => assessment);
const detailLines = ({details = []}: Task) => details.map((text) => h('p', {}, isolated(text)));

function dueColumn(today: string, label: TextKey = 'list_due'): Column<Task> {
  return column(label, ({due}) => {
    if (due === today) return tag('progress', translate('queue_due_today'), 'clock');
    if (!due || due > today) return whole(day(due));
    return tag('blocked', translate('queue_overdue_since', {day: day(due)}), 'clock');
  });
}

function arrivalCell({duty, date, details = []}: Task): Child {
  if (duty === 'held') return tag('attention', translateName('held'));
  // The tag stands for the advice, which is the last detail. Any other detail quotes the office's notes.
  const quotes = details.slice(0, -1).map((text) => h('small', {}, isolated(text)));
  if (duty === 'stock_to_compare') return [tag('attention', translate('queue_check_opening_stock')), quotes];
  return duty === 'to_arrive' ? h('span', {class: 'soft whole'}, translate('queue_in_transit')) : whole(day(date));
}

function receiptCell({receipt}: Task): Child {
  return receipt && tag(receipts[receipt][0], translate(receipts[receipt][1]));
}

function taskCell({what, details = []}: Task): Child {
  return [h('p', {}, what), details.map((text) => h('small', {}, isolated(text)))];
}

function actionColumn(cell: Column<Task>['cell']): Column<Task> {
  const header = h('span', {class: 'sr'}, translate('list_action'));
  return column('list_action', (task) => h('div', {class: 'row actions'}, cell(task)), {header, isUnlabelled: true});
}

const reviewColumn = () => actionColumn(
    ({address, subject}) =>
        h('a', {href: address, class: 'btn', 'aria-label': translate('queue_review_subject', {subject})},
          translate('queue_review')));

export const layouts: Record<ListName, ListLayout> = {
  arrivals: {
    title: 'queue_arrivals',
    empty: 'queue_no_arrivals',
    allCountries: 'list_all_exporting_countries',
    actions: [
      {
        event: 'receipt.confirm',
        duties: ['to_arrive', 'to_confirm'],
        label: (rows) => translateCount('queue_enter_weights', rows)
      },
      {event: 'cert.arrive', duties: ['to_arrive'], label: (rows) => translateCount('queue_record_arrivals', rows)}
    ],
    columns: ({today}) =>
        [subjectColumn('list_certificate', 'queue_from'), companyColumn('list_importer'), weightColumn('list_declared'),
         parcelsColumn(), column('list_seals', ({seals}) => wholeWords(seals)), column('list_receipt', receiptCell),
         concerns(), column('list_arrived', arrivalCell), dueColumn(today)]
  },
  to_ship: {
    title: 'queue_to_ship',
    empty: 'queue_no_shipments',
    allCountries: 'list_all_importing_countries',
    actions: [{event: 'cert.ship', duties: ['to_ship'], label: (rows) => translateCount('queue_enter_seals', rows)}],
    columns: ({today}) =>
        [subjectColumn('list_certificate', 'queue_to'), companyColumn('list_exporter'), weightColumn('list_weight'),
         parcelsColumn(), concerns(), dateColumn('list_issued'), dueColumn(today, 'list_ship_by')]
  },
  applications: {
    title: 'queue_applications',
    empty: 'queue_no_applications',
    allCountries: 'list_all_importing_countries',
    columns: () =>
        [subjectColumn('list_application', 'queue_to'), companyColumn('list_exporter'),
         column('consignee', detailLines), weightColumn('list_weight'), dateColumn('list_submitted'), reviewColumn()]
  },
  discrepancies: {
    title: 'queue_discrepancies',
    empty: 'queue_no_discrepancies',
    allCountries: 'list_all_countries',
    isUrgent: true,
    columns: () =>
        [subjectColumn('list_certificate'), companyColumn('list_company'), weightColumn('list_declared'),
         column('list_finding', detailLines), concerns(), dateColumn('list_reported'), reviewColumn()]
  },
  overdue: {
    title: 'queue_overdue',
    empty: 'queue_no_overdue',
    allCountries: 'list_all_countries',
    isUrgent: true,
    columns: ({today}) =>
        [subjectColumn('list_subject'), column('list_task', taskCell), companyColumn('list_company'),
         weightColumn('list_weight'), concerns(), dueColumn(today)]
  },
  enrolments: {
    title: 'queue_enrolments',
    empty: 'queue_no_enrolments',
    columns:
        () => [subjectColumn('list_company'), column('list_task', taskCell), dateColumn('list_invited'), reviewColumn()]
  },
  drafts: {
    title: 'queue_drafts',
    empty: 'queue_no_drafts',
    columns: ({draftButtons}) =>
        [column('list_task', ({what, subject}) => h('b', {}, `${what} ${subject}`), {isUnlabelled: true}),
         column('list_prepared_by', detailLines), column('list_date', ({date}) => moment(date)),
         actionColumn(draftButtons)]
  },
  other: {
    title: 'queue_other',
    empty: 'queue_no_tasks',
    allCountries: 'list_all_countries',
    columns: ({today}) => [subjectColumn('list_subject'), column('list_task', taskCell), concerns(), dueColumn(today)]
  },
};

const csvColumns: [TextKey, (task: Task) => string | undefined][] = [
  ['list_subject', ({subject}) => subject],
  ['list_task', ({what}) => what],
  ['list_country', ({country}) => country],
  ['list_company', ({company}) => company],
  ['list_weight', ({centicarats}) => csvAmount(centicarats)],
  ['list_parcels', ({parcels}) => parcels?.toString()],
  ['list_seals', ({seals}) => seals],
  ['list_receipt', ({receipt}) => receipt && translate(receipts[receipt][1])],
  ['record_details', ({details}) => details?.join(' ')],
  ['list_date', ({date}) => date?.slice(0, 10)],
  ['list_due', ({due}) => due],
  ['concerns', ({assessment}) => assessment && concernSummary(assessment)],
];

/// Downloads the tasks as a CSV file, without the columns that are empty in all rows.
export function saveTasks(list: ListName, tasks: Task[]): Promise<void> {
  const used = csvColumns.filter(([, text]) => tasks.some(text));
  const rows = tasks.map((task) => used.map(([, text]) => text(task) ?? ''));
  return saveCsv(`${list}.csv`, [used.map(([label]) => translate(label)), ...rows]);
}
