// Renders table query results as HTML and CSV, with readable column headings and units.
import {Ledger, Query, Row, Table} from '../api/ledger';
import {isCertificateId} from '../formats/codes';
import {csvText} from '../formats/csv';
import {Child, h, link, replace} from '../ui/dom';
import {amount, day, dutyHeading, moment, participantName, translate, translateName} from '../words/words';

import {certificateLink} from './certificate_link';
import {isConfidential} from './confidentiality';
import {originNames, originsIn} from './origins';
import {saveFile} from './save_file';
import {asStatus, isStatusColumn, Missing, missingDollars, statusBadge} from './table_cells';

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
export function missingIn(ledger: Ledger, name: string, {columns}: Table): Missing|undefined {
  return isConfidential(ledger) ? missingDollars(name, columns) : undefined;
}

/// Returns the columns in which some row has a value other than zero, or an explanation from `missing`. Omits the
/// column "key" if a column "number", "code" or "id" has the same information.
export function shownColumns({columns}: Table, rows: Row[], missing: Missing|undefined): string[] {
  // With plaintext values, no figure is proven, so the status beside each figure would add nothing.
  const nonEmpty = columns.filter((column) => missing || column === 'status' || !isStatusColumn(column))
                       .filter(
                           (column) => rows.some(
                               (row) => (row[column] !== undefined && row[column] !== 0) || missing?.(row, column)));
  return nonEmpty.filter(
      (column) => column !== 'key' || !nonEmpty.some((other) => ['number', 'code', 'id'].includes(other)));
}

/// The columns in which 1 is shown as "yes", and 0 as an empty cell.
const flagColumns =
    ['unconnected', 'frozen', 'contested', 'presented_twice', 'unknown_origin', 'covers_exports', 'covers_unknown'];

/// A cell with more origins than this gets a minimum width, so that its row does not become very tall.
const narrowOriginsMax = 3;

export function originsCell(row: Row): HTMLElement {
  const names = originNames(originsIn(row));
  return h('td', {class: names.length > narrowOriginsMax && 'origins'}, names.join(', '));
}

function cell(row: Row, column: string, missing: Missing|undefined): HTMLElement {
  const value = row[column];
  const why = missing?.(row, column);
  if (value === undefined) return why ? h('td', {class: 'number help'}, why) : h('td');
  const status = missing && isStatusColumn(column) && asStatus(value);
  if (status) return h('td', {}, statusBadge(status));
  const text = String(value);
  const whole = (shown: Child) => h('td', {class: 'whole'}, shown);
  if (flagColumns.includes(column)) return whole(value ? translate('yes') : '');
  if (column === 'origins') return originsCell(row);
  if (typeof value === 'number') return h('td', {class: 'n'}, unitOf(column) ? amount(value) : text);
  if (['number', 'about', 'source', 'subject'].includes(column) && isCertificateId(text))
    return whole(certificateLink(text));
  if (['participant', 'code'].includes(column) && /^[A-Z]{2}$/.test(text))
    return whole(link(`/participant/${text}`, text));
  if (/^\d{4}-\d{2}-\d{2}$/.test(text)) return whole(day(text));
  if (/^\d{4}-\d{2}-\d{2}T/.test(text)) return whole(moment(text));
  const shown = column === 'duty' ? dutyHeading(text) : translateName(text);
  return /\s/.test(shown) ? h('td', {}, shown) : whole(shown);
}

export function tableOf(rows: Row[], columns: string[], missing: Missing|undefined): HTMLElement {
  const isNumber = (column: string) =>
      !flagColumns.includes(column) && rows.some((row) => typeof row[column] === 'number' || missing?.(row, column));
  return h(
      'table', {class: 'wide'},
      h('thead', {},
        h('tr', {},
          columns.map((column) => h('th', {scope: 'col', class: isNumber(column) ? 'number' : ''}, nameOf(column))))),
      h('tbody', {}, rows.map((row) => h('tr', {}, columns.map((column) => cell(row, column, missing))))));
}

/// Renders a participant's annual report: a heading and a table per section, and a signature line.
export function yearbook(table: Table, officer: string, missing: Missing|undefined): HTMLElement[] {
  const parts = new Map<string, Row[]>();
  for (const row of table.rows) {
    const name = participantName(String(row['participant']), String(row['name'] ?? row['participant']));
    const part = JSON.stringify([name, row['year'], row['section']]);
    parts.set(part, [...parts.get(part) ?? [], row]);
  }
  let year = '';
  const all = [...parts].flatMap(([part, rows]) => {
    const [name, of, section] = JSON.parse(part) as [string, string, string];
    const heading = `${name}, ${of}`;
    const first = heading === year ? [] : [h('h2', {}, heading)];
    year = heading;
    const columns =
        shownColumns(table, rows, missing).filter((one) => !['participant', 'name', 'year', 'section'].includes(one));
    return [...first, h('section', {}, h('h3', {}, translateName(section)), tableOf(rows, columns, missing))];
  });
  return [...all, h('p', {class: 'signature'}, translate('table_signature'), h('span', {class: 'officer'}, officer))];
}

function csvCell(value: string|number|undefined, column: string): string {
  if (typeof value === 'number') return unitOf(column) ? (value / 100).toFixed(2) : String(value);
  return csvText(value ?? '');
}

/// Downloads all rows of a query as CSV.
async function saveTable(ledger: Ledger, name: string, query: Query): Promise<void> {
  const all = await ledger.fullTable(name, query);
  const missing = missingIn(ledger, name, all);
  const columns = shownColumns(all, all.rows, missing);
  const lines = [
    columns.map((column) => csvCell(nameOf(column), '')),
    ...all.rows.map((row) => columns.map((column) => csvCell(row[column] ?? missing?.(row, column), column)))
  ];
  // The byte order mark makes spreadsheet programs read the file as UTF-8.
  saveFile(`${name}.csv`, ['\ufeff', ...lines.map((cells) => `${cells.join(',')}\r\n`)], 'text/csv');
}

/// Renders a button that downloads a query's result as CSV, using the signed-in key.
export function csvButton(ledger: Ledger, name: string, query: Query = {}): HTMLElement {
  const problem = h('span', {class: 'error', role: 'alert'});
  const save = () => {
    button.disabled = true;
    void saveTable(ledger, name, query)
        .then(() => replace(problem))
        .catch((error: unknown) => replace(problem, error instanceof Error ? error.message : String(error)))
        .finally(() => button.disabled = false);
  };
  const button = h('button', {type: 'button', click: save}, translate('csv'));
  return h('span', {class: 'noprint'}, button, ' ', problem);
}
