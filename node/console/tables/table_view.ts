// Renders table query results as HTML and CSV, with readable column headings and units.
import {reportDownload} from '../api/activity';
import {isConfidential} from '../api/confidentiality';
import {correctionPage} from '../api/corrections';
import {AnyTable, Cell, Exact, fetchBytes, Ledger, Query, Row, Table, TableName, tableToDownload, UrlQuery, withQuery} from '../api/ledger';
import {downloadNote} from '../concerns/download_note';
import {isCertificateId} from '../formats/codes';
import {csvText} from '../formats/csv';
import {certificateLink} from '../records/certificate_link';
import {originNames, originsIn, territoryName} from '../records/origins';
import {Child, h, link, replace} from '../ui/dom';
import {messageOf} from '../ui/fields';
import {icon} from '../ui/icons';
import {card} from '../ui/layout';
import {saveFile} from '../ui/save_file';
import {Column, dataTable} from '../ui/table';
import {actionLabel, amount, capitalized, day, dutyHeading, moment, participantName, translate, translateName} from '../words/words';

import {adjustedCents, isStatusColumn, Missing, missingDollars, reportedFigure, statusCell, unreportedText, withoutPlaceholders} from './table_cells';

const unitOf = (column: string) => /^(?:(.+?)_)??(?:(?:weight|value)_)?(centicarats|cents)$/.exec(column);

/// Returns a column's localised heading, with the unit if the column is an amount.
export function nameOf(column: string): string {
  if (column === 'price_cents') return translate('a_carat');
  // the column is a time, so its heading differs from the translation of the state "shipped"
  if (column === 'shipped') return translate('step_cert_ship');
  const [, what, unit] = unitOf(column) ?? [];
  if (!unit) return translateName(column);
  return [what ? translateName(what) : '', translate(unit === 'cents' ? 'usd' : 'carats')].filter(Boolean).join(', ');
}

/// Returns the explanations for a table's empty cells. Only a network with confidential values has any.
export function missingIn(ledger: Ledger, name: string, {columns}: Table<Row<AnyTable>>): Missing|undefined {
  return isConfidential(ledger) ? missingDollars(name, columns) : undefined;
}

/// Returns the columns in which some row has a value other than zero, or an explanation from `missing`. Omits the
/// column "key" if a column "number", "code" or "id" has the same information, and the columns of a duty that
/// serve programs.
export function shownColumns(
    {columns}: Table<Row<AnyTable>>, rows: Row<AnyTable>[], missing: Missing|undefined): string[] {
  // With plaintext values, no figure is proven, so the status beside each figure would add nothing.
  const nonEmpty = columns.filter((column) => missing || column === 'status' || !isStatusColumn(column))
                       .filter(
                           (column) => rows.some(
                               (row) => (row[column] !== undefined && row[column] !== 0) || missing?.(row, column)));
  const omitted = [
    ...nonEmpty.some((other) => ['number', 'code', 'id'].includes(other)) ? ['key'] : [],
    ...columns.includes('duty') ? ['duty_id', 'page'] : []
  ];
  return nonEmpty.filter((column) => !omitted.includes(column));
}

/// The columns in which 1 is shown as "yes", and 0 as an empty cell.
const flagColumns = [
  'applies', 'unconnected', 'frozen', 'contested', 'presented_twice', 'unknown_origin', 'covers_exports',
  'covers_unknown', 'outdated'
];

/// The columns that hold a participant's code.
const countryColumns = ['participant', 'exporter', 'importer', 'partner', 'party'];
/// A cell with more characters than this gets a minimum width, so that its row does not become very tall.
const shortTextMax = 30;

/// How a table's cells are shown.
export interface CellStyle {
  table: string;  ///< the table's name
  missing: Missing|undefined;
  countries: Map<string, string>;  ///< the participants' names by code
}

function textCell(text: string, column: string, {table, countries}: CellStyle): Child {
  const whole = (shown: Child) => h('span', {class: 'whole'}, shown);
  if (['number', 'about', 'source', 'subject'].includes(column) && isCertificateId(text)) return certificateLink(text);
  if (table === 'corrections' && ['id', 'previous'].includes(column)) return whole(link(correctionPage(text), text));
  if (column === 'code' && /^[A-Z]{2}$/.test(text)) return link(`/participant/${text}`, text);
  if (column === 'participant' && /^[A-Z]{2}$/.test(text))
    return link(`/participant/${text}`, countries.get(text) ?? text);
  if (countryColumns.includes(column) && countries.has(text)) return countries.get(text);
  if (/^\d{4}-\d{2}-\d{2}$/.test(text)) return whole(day(text));
  if (/^\d{4}-\d{2}-\d{2}T/.test(text)) return whole(moment(text));
  const shown = column === 'duty'          ? dutyHeading(text) :
      ['event', 'action'].includes(column) ? actionLabel(text) :
                                             translateName(text);
  return shown.length > shortTextMax ? h('span', {class: 'long'}, shown) : /\s/.test(shown) ? shown : whole(shown);
}

function cell(row: Row<AnyTable>, column: string, style: CellStyle): Child {
  const value = row[column];
  if (value === undefined) {
    const why = style.missing?.(row, column) || unreportedText(style.table, row, column);
    const adjusted = adjustedCents(row, column);
    if (why && adjusted !== undefined) return [amount(adjusted), h('small', {}, why)];
    return why ? h('span', {class: 'soft'}, why) : null;
  }
  const status = style.missing && isStatusColumn(column) && statusCell(row, column);
  if (status) return status;
  if (flagColumns.includes(column)) return value ? translate('yes') : null;
  if (typeof value === 'number')
    return reportedFigure(style.table, row, column) ?? (unitOf(column) ? amount(value) : String(value));
  if (column !== 'origins') return textCell(value, column, style);
  const origins = originNames(originsIn(row), (code) => territoryName(code, style.countries)).join(', ');
  return h('span', {class: origins.length > shortTextMax && 'long'}, origins);
}

export function tableOf(rows: Row<AnyTable>[], columns: string[], style: CellStyle): HTMLElement {
  const isNumber = (column: string) => !flagColumns.includes(column) &&
      rows.some((row) => typeof row[column] === 'number' || style.missing?.(row, column));
  const columnOf = (name: string): Column<Row<AnyTable>> =>
      ({label: capitalized(nameOf(name)), cell: (row) => cell(row, name, style), isNumber: isNumber(name)});
  return dataTable(columns.map(columnOf), rows);
}

/// Renders a participant's annual report: a card per section, and a signature line.
export function yearbook(table: Table<Row<AnyTable>>, officer: string, style: CellStyle): HTMLElement[] {
  const parts = new Map<string, Row<AnyTable>[]>();
  for (const row of table.rows) {
    const name = participantName(String(row['participant']), String(row['name'] ?? row['participant']));
    const part = JSON.stringify([name, row['year'], row['section']]);
    parts.set(part, [...parts.get(part) ?? [], row]);
  }
  const all = [...parts].map(([part, rows]) => {
    const [name, year, section] = JSON.parse(part) as [string, string, string];
    const columns = shownColumns(table, rows, style.missing)
                        .filter((one) => !['participant', 'name', 'year', 'section'].includes(one));
    return card([translateName(section), h('small', {}, `${name}, ${year}`)], tableOf(rows, columns, style));
  });
  return [...all, h('p', {class: 'signature'}, translate('table_signature'), h('span', {class: 'officer'}, officer))];
}

/// Returns hundredths as a number that every spreadsheet can read, or an empty cell if the amount is unknown.
export function csvAmount(hundredths: number|undefined): string {
  return hundredths === undefined ? '' : (hundredths / 100).toFixed(2);
}

/// Downloads rows of cells as a CSV file. No text can become a formula. Throws Refusal if the node cannot be told, for
/// its activity log.
export async function saveCsv(fileName: string, rows: string[][]): Promise<void> {
  await reportDownload(fileName);
  const escaped = (text: string) => /^-?\d+(\.\d+)?$/.test(text) ? text : csvText(text);
  // The byte order mark makes spreadsheet programs read the file as UTF-8.
  saveFile(fileName, ['\ufeff', ...rows.map((cells) => `${cells.map(escaped).join(',')}\r\n`)], 'text/csv');
}

/// Returns the headings and the cells of a table's CSV file. An unknown price is an empty cell, so that its column
/// holds only numbers.
export function csvRows(ledger: Ledger, name: string, table: Table<Row<AnyTable>>): string[][] {
  const rows = withoutPlaceholders(name, table.rows);
  const columns = shownColumns(table, rows, missingIn(ledger, name, table));
  const text = (value: Cell, column: string) =>
      typeof value === 'number' && unitOf(column) ? csvAmount(value) : String(value ?? '');
  return [columns.map(nameOf), ...rows.map((row) => columns.map((column) => text(row[column], column)))];
}

/// Renders a download button. It is disabled while `save` runs, and any error appears beside it.
export function downloadButton(save: () => Promise<void>, label = translate('csv')): HTMLElement {
  const problem = h('span', {class: 'error', role: 'alert'});
  const click = () => {
    button.disabled = true;
    void save()
        .then(() => replace(problem), (error: unknown) => replace(problem, messageOf(error)))
        .finally(() => button.disabled = false);
  };
  const button = h('button', {type: 'button', click}, icon('download'), label);
  return h('span', {class: 'row download noprint'}, button, problem);
}

/// Renders a button that downloads the certificates of a query as an Excel workbook, using the signed-in key. Its note
/// also applies to the CSV button beside it.
export function workbookButton(ledger: Ledger, name: 'certificates'|'parcels', query: UrlQuery): Child {
  const type = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';
  const path = withQuery(`/v1/${name}`, {...query, format: 'xlsx'});
  const save = async () => saveFile('certificates.xlsx', [await fetchBytes(ledger, path)], type);
  return [downloadNote(), downloadButton(save, translate('table_workbook'))];
}

/// Renders a button that downloads all rows of a query as CSV, using the signed-in key.
export function csvButton<T extends TableName, Q extends Query<T>>(
    ledger: Ledger, name: T, query: Exact<T, Q>): HTMLElement {
  return downloadButton(
      async () => saveCsv(`${name}.csv`, csvRows(ledger, name, await tableToDownload<T, Q>(ledger, name, query))));
}
