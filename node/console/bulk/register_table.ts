// Renders the rows of a register (spreadsheet) and their totals for review.
import {isConfidential} from '../api/confidentiality';
import {Ledger} from '../api/ledger';
import {concernChips} from '../concerns/chips';
import {concernText, isClear} from '../concerns/concern';
import {isUnset} from '../proof/prices';
import {Fields, hundredths} from '../proof/wire';
import {Child, h} from '../ui/dom';
import {facts} from '../ui/layout';
import {tag} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {amount, capitalized, carats, count, day, dollars, periodName, TextKey, translate, translateMessage} from '../words/words';

import {isStatistics} from './register_reading';
import {Row} from './register_rows';

/// A list shows this many rows, and the others on request.
export const shownMax = 100;

/// Returns the values to show for a row, which include those of the certificate that it records.
const valuesOf = ({event, record}: Row): Fields => ({...record?.event, ...event});
const textIn = (row: Row, field: string) => String(valuesOf(row)[field] ?? '');
const sum = (rows: Row[], field: string) =>
    Number(rows.reduce((all, row) => all + hundredths(textIn(row, field) || '0'), 0n));

/// Renders the totals of the rows to be signed: certificates, carats, dollars, parcels and the range of issue dates.
export function totalsOf(ledger: Ledger, rows: Row[]): HTMLElement {
  const lacksPrices = isConfidential(ledger) && rows.some((row) => isUnset(valuesOf(row)['usd']));
  const given = (field: string, shown: string) => rows.some((row) => textIn(row, field)) ? shown : '';
  const days = rows.map((row) => textIn(row, 'issue_date')).filter(Boolean).sort();
  const parcels = rows.reduce((all, row) => all + Number(textIn(row, 'parcels')), 0);
  return facts([
    [translate('nav_certificates'), count(rows.length)],
    [translate('register_total_weight'), given('carats', carats(sum(rows, 'carats')))],
    [
      translate('register_total_value'),
      lacksPrices ? translate('confidential_short') : given('usd', dollars(sum(rows, 'usd')))
    ],
    [translate('list_parcels'), given('parcels', count(parcels))],
    [translate('list_issued'), [...new Set([days[0], days[days.length - 1]])].map((one) => day(one)).join(' – ')],
  ]);
}

/// Returns the certificate number or the period that a row is about, with its line in the file.
export function rowName(row: Row): string {
  const subject = textIn(row, 'number') || textIn(row, 'period');
  return translate(subject ? 'register_line_subject' : 'register_line', {line: row.line, subject});
}

const isImport = (row: Row|undefined) => ['receipt.confirm', 'cert.record'].includes(String(row?.event['action']));

function certificateColumns(rows: Row[], countries: Map<string, string>): Column<Row>[] {
  const figure = (label: TextKey, value: (row: Row) => number): Column<Row> => ({
    label: translate(label),
    cell: (row) => Number.isFinite(value(row)) ? amount(value(row) * 100) : null,
    isNumber: true
  });
  const amountIn = (row: Row, field: string) => parseFloat(textIn(row, field));
  const date = (label: TextKey, field: string): Column<Row> => ({
    label: translate(label),
    cell: (row) => textIn(row, field) ? h('span', {class: 'whole'}, day(textIn(row, field))) : null
  });
  const partner = (row: Row) => textIn(row, isImport(row) ? 'exporter' : 'importer');
  const number = (row: Row) =>
      [h('b', {class: 'whole'}, textIn(row, 'number')),
       row.record ? h('small', {}, translate(row.isOnlyRecorded ? 'register_records_only' : 'register_records')) :
                    null];
  return [
    {label: translate('list_certificate'), cell: number, isUnlabelled: true}, {
      label: translate(isImport(rows[0]) ? 'list_from' : 'list_to'),
      cell: (row) => countries.get(partner(row)) ?? (partner(row) || null)
    },
    figure('list_weight', (row) => amountIn(row, 'carats')), figure('list_value', (row) => amountIn(row, 'usd')),
    figure('register_price', (row) => amountIn(row, 'usd') / amountIn(row, 'carats')),
    date('list_issued', 'issue_date'), date('register_expires', 'expiry_date')
  ];
}

/// Returns the columns of reports of statistics: the period, and the weight and value of each flow.
function reportColumns(): Column<Row>[] {
  const figure = (flow: string, field: 'carats'|'usd'): Column<Row> => {
    const cell = ({event}: Row) => {
      const isProduction = event['action'] === 'stats.production';
      const figures = (flow === 'production' ? isProduction && event : event[flow]) as Fields | undefined;
      return figures ? amount(Number(hundredths(String(figures[field] ?? '0')))) : null;
    };
    const name = capitalized(translateMessage('choice', flow, flow));
    return {label: `${name}: ${translate(field)}`, cell, isNumber: true};
  };
  return [
    {
      label: translate('register_period'),
      cell: (row) => h('b', {}, periodName(textIn(row, 'period'))),
      isUnlabelled: true
    },
    ...['production', 'exports', 'imports'].flatMap((flow) => [figure(flow, 'carats'), figure(flow, 'usd')])
  ];
}

/// Renders `render(items)`. Beyond `shownMax` items, renders the first ones and a button that shows all.
export function shortened<Item>(items: Item[], render: (items: Item[]) => Child): HTMLElement {
  const showAll = () => place.replaceWith(h('div', {}, render(items)));
  const button = h('button', {type: 'button', click: showAll}, translate('register_all', {count: count(items.length)}));
  const place: HTMLElement =
      h('div', {}, render(items.slice(0, shownMax)), items.length > shownMax ? h('p', {class: 'pad'}, button) : null);
  return place;
}

const hasPassed = ({warnings, assessment}: Row) =>
    warnings.length === 0 && isClear(assessment) && assessment.unchecked.length === 0;

/// Renders the result of a row's checks, and its notes. The review shows its warnings and other concerns above the
/// table.
function checkCell(row: Row, countries: Map<string, string>): Child {
  const {warnings, assessment} = row;
  const {concerns, unchecked, failed} = assessment;
  const notes = concerns.filter(({level}) => level === 'note');
  return [
    hasPassed(row) ? tag('done', translate('register_passed')) : null,
    warnings.length > 0 ? tag('attention', translate('register_has_warning')) : null,
    failed || concerns.length + unchecked.length > 0 ? concernChips(assessment) : null,
    notes.map((note) => h('small', {}, concernText(note, countries)))
  ];
}

/// Renders valid rows, those that have not passed first. Omits the columns that are empty in all rows.
export function rowTable(rows: Row[], countries: Map<string, string>): HTMLElement {
  const check: Column<Row> = {label: translate('register_check'), cell: (row) => checkCell(row, countries)};
  const all = isStatistics(rows[0]?.event['action']) ? reportColumns() : certificateColumns(rows, countries);
  const columns = [...all.filter(({cell}) => rows.some(cell)), check];
  const sorted = [...rows.filter((row) => !hasPassed(row)), ...rows.filter(hasPassed)];
  return shortened(sorted, (some) => dataTable(columns, some));
}
