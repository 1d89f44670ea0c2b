// What a register contains, and what of it will not be signed.
import {papersLink} from '../records/certificate_link';
import {Child, h} from '../ui/dom';
import {amount, count, TextKey, translate, translateMessage} from '../words/words';

import {headingOf} from './register_differences';
import {eventNames, lineRanges, namedLines} from './register_lists';
import {isStatistics, Reading, TableReading} from './register_reading';
import {openRows, Row, twoEventText} from './register_rows';
import {awaitsSources, isWriteOff} from './register_stock';
import {rowName} from './register_table';
import {Vocabulary} from './register_values';

/// A warning that more rows than this share is listed once, with their lines.
const repeatedWarningsMax = 3;
/// The warnings about rows that are on the ledger.
const unchangedRowWarnings = ['write_off_assumed', 'row_voided'];

/// A register that has been parsed and dry-run.
export interface CheckedRegister {
  fileName: string;
  reading: Reading;
  rows: Row[];
  vocabulary: Vocabulary;
  lateCause: string;                 ///< as the user has typed it so far
  onlyOnLedger: string[]|undefined;  ///< the result of findOnlyOnLedger()
  pending: Map<string, string>;      ///< the result of pendingCorrections()
  saveFaults: () => Child;           ///< renders the button that downloads the faulty rows
}

/// Rows are signed in the order of their dates, but the user looks them up by line.
export const byLine =
    <One extends {line: number}>(rows: One[]) => [...rows].sort((one, other) => one.line - other.line);

/// Renders a title such as the file's name, and below it the events that the rows stand for.
export function fileTitle(name: string, {table, lines}: Reading): Child {
  const actions = lines.flatMap(({event, shipment}) => [event['action'], shipment?.event['action']]);
  return [h('bdi', {}, name), eventNames([table?.event, ...actions])];
}

/// Renders the file's totals, for comparison with the office's register.
function fileTotals({totals}: TableReading, rows: Row[]): HTMLElement {
  const amounts = (['carats', 'usd'] as const).map((name) => [name, amount(Number(totals[name] ?? 0) * 100)]);
  const unread = rows.length - Number(totals['certificates']);
  const found = [
    translate(
        rows.every(isWriteOff) ? 'register_found_write_offs' : 'register_found',
        {...Object.fromEntries(amounts), count: count(rows.length)}),
    unread > 0 ? ` ${translate('register_found_unread', {count: count(unread)})}` : null
  ];
  return h('p', {}, found, ' ', totals['agrees'] ? h('span', {class: 'ok'}, translate('register_agrees')) : '');
}

/// Lists the skipped and joined rows, the ignored columns and the ignored texts. They are never folded away, because
/// each may change what the user is about to sign.
function notImported({event, joined, columns, texts, left_out: skipped}: TableReading): Child {
  const reasons: Record<string, number[]> = {};
  for (const {line, why} of skipped) (reasons[why] ??= []).push(line);
  const {no_shipment: unshipped = []} = event === 'cert.issue' ? reasons : {};
  if (unshipped.length > 0) delete reasons['no_shipment'];
  const line = (key: TextKey, items: string[]) =>
      items.length > 0 ? h('p', {}, translate(key), ' ', h('bdi', {}, items.join(' · '))) : null;
  return [
    line(
        'register_left_out',
        Object.entries(reasons).map(([why, lines]) => `${lineRanges(lines)} (${translateMessage('left', why, why)})`)),
    line('register_unshipped', unshipped.length > 0 ? [namedLines(unshipped)] : []),
    line('register_joined', joined.map(({line, further}) => [line, ...further].join('+'))),
    line('register_ignored_columns', columns.filter(({field}) => field === '').map(({name}) => name)),
    line('register_ignored_texts', texts.map(({text}) => text))
  ];
}

/// Lists the columns that were neither signed nor compared with the ledger, each with its lines.
function uncomparedColumns(reading: Reading, rows: Row[]): Child {
  const lines: Record<string, number[]> = {};
  for (const {line, plan} of rows.filter(({fault}) => !fault))
    for (const key of plan?.uncompared ?? []) (lines[key] ??= []).push(line);
  return Object.entries(lines).map(
      ([key, all]) =>
          h('p', {}, translate('register_uncompared', {column: headingOf(reading, key), lines: lineRanges(all)})));
}

/// Returns a link that prints the certificates or receipts of rows that are on the ledger, if they have any.
export function printLink(all: Row[]): Child {
  const rows = all.filter(({plan}) => plan?.step !== 'attest' && plan?.step !== 'skip');
  if (rows.length === 0) return null;
  const action = rows[0]?.event['action'];
  const numbers = new Set(rows.flatMap(({event: {number}}) => number ? [String(number)] : []));
  return action === 'cert.record' ? null : papersLink([...numbers], action === 'receipt.confirm');
}

/// Lists the warnings or the notes by row. Repeated ones are listed once, so that they do not bury the others.
export function warningsOfRows(rows: Row[], kind: 'warnings'|'notes'): Child[] {
  const all = byLine(rows).flatMap((row) => row[kind].map((warning) => ({row, ...warning})));
  const unchecked = all.find(({code}) => code === 'repeat_unchecked');
  const others = all.filter(({code}) => code !== unchecked?.code);
  const lines: Record<string, number[]> = {};
  for (const {row, text} of others) (lines[text] ??= []).push(row.line);
  const repeated = new Map(Object.entries(lines).filter(([, some]) => some.length > repeatedWarningsMax));
  const item = (title: string, text: string) => [h('b', {}, title), ': ', text];
  return [
    ...unchecked ? [unchecked.text] : [], ...[...repeated].map(([text, some]) => item(namedLines(some), text)),
    ...others.filter(({text}) => !repeated.has(text)).map(({row, text}) => item(rowName(row), text))
  ];
}

/// Renders what the file contains, and what of it will not be signed.
export function fileSummary({reading, rows}: CheckedRegister): HTMLElement {
  const {table, notices} = reading;
  const twoEvents = openRows(rows).find(({record, isOnlyRecorded}) => record && !isOnlyRecorded);
  const noted =
      rows.filter(({onLedger, warnings}) => onLedger && warnings.some(({code}) => unchangedRowWarnings.includes(code)));
  const allocated =
      openRows(rows).filter((row) => awaitsSources(row.source) && (row.record ?? row).event['allocated']).length;
  const waiting = rows.filter(({waits}) => waits).length;
  const isAllSkipped = rows.length === 0 && Boolean(table?.left_out.length);
  return h(
      'div', {class: 'file-summary'}, isAllSkipped ? h('p', {}, h('b', {}, translate('register_all_skipped'))) : null,
      rows.length > 0 && table?.event && !isStatistics(table.event) ? fileTotals(table, rows) : null,
      warningsOfRows(noted, 'warnings').map((warning) => h('p', {}, warning)),
      notices.map((notice) => h('p', {}, notice)), table ? notImported(table) : null, uncomparedColumns(reading, rows),
      allocated > 0 ? h('p', {}, h('b', {}, translate('register_allocated', {count: count(allocated)}))) : null,
      waiting > 0 ? h('p', {}, h('b', {}, translate('register_waiting', {count: count(waiting)}))) : null,
      twoEvents ? h('p', {}, twoEventText('register_records', twoEvents)) : null,
      openRows(rows).length === 0 && !isAllSkipped ? h('p', {}, h('b', {}, translate('register_nothing_to_sign'))) :
                                                     null);
}
