// Explains the dollars in the tables of a network with confidential values. It marks published totals as proven,
// reported or held back, and gives the cause of each empty cell, which must not pass for a zero.
import {AnyTable, Row} from '../api/ledger';
import {Child, h} from '../ui/dom';
import {tag, Tone} from '../ui/status';
import {amount, count, translate, translateCount} from '../words/words';

/// "partial" is a proven total that lacks some values.
const statuses = ['proven', 'reported', 'held_back', 'partial'] as const;
export type Status = typeof statuses[number];

export function asStatus(value: unknown): Status|undefined {
  return statuses.find((status) => status === value);
}

const tones: Record<Status, Tone> = {
  proven: 'done',
  reported: 'progress',
  held_back: 'attention',
  partial: 'attention'
};

/// What is known about a total's dollars.
export interface Standing {
  status: Status|undefined;
  unchecked: number;  ///< the number of its values that no second government could open
}

/// Returns the words for a total. One with unchecked values is never plainly "proven".
export function statusText({status, unchecked}: Standing): string {
  const word = status && translate(status === 'proven' && unchecked > 0 ? 'total_exact' : `total_${status}`);
  return [word, unchecked > 0 && translateCount('total_unchecked', unchecked)].filter(Boolean).join(' · ');
}

export function statusBadge(standing: Standing&{status: Status}): HTMLElement {
  const {status, unchecked} = standing;
  return unchecked > 0 ? tag('attention', statusText(standing)) :
                         tag(tones[status], statusText(standing), status === 'reported' ? 'info' : undefined);
}

/// Renders one line of explanation for each kind of total in `used`.
export function statusLegend(used: Standing[]): Child {
  const isUsed = (one: Status) =>
      used.some(({status, unchecked}) => status === one && (one !== 'proven' || !unchecked));
  const kinds = [...statuses.filter(isUsed), ...used.some(({unchecked}) => unchecked) ? ['unchecked' as const] : []];
  return kinds.map((kind) => h('p', {class: 'soft'}, translate(`total_${kind}_text`)));
}

/// Returns the standing of the total whose columns start with `prefix`, such as "exported_" or "".
export function standingIn(row: Row<AnyTable>, prefix: string): Standing {
  return {status: asStatus(row[`${prefix}status`]), unchecked: Number(row[`${prefix}unchecked_entries`] ?? 0)};
}

/// Returns the complete total to show in an empty `column` of dollars. Such a total is in another column, because late
/// changes or earlier quarters separate it from the row's goods.
export function adjustedCents(row: Row<AnyTable>, column: string): number|undefined {
  const prefix = /^(\w*)cents$/.exec(column)?.[1];
  if (!['proven', 'reported'].includes(String(row[`${prefix}status`]))) return undefined;
  return row[prefix ? `${prefix}part_cents` : 'proven_cents'] as number | undefined;
}

/// Returns true for a row of `totals` that only belongs to a span. The span's last quarter has its total and its count
/// of unchecked values.
const isInsideSpan = (row: Row<AnyTable>) => row['to_quarter'] !== undefined && row['to_quarter'] !== row['quarter'];

/// Renders a status column's cell, or returns undefined if it has no status of a total.
export function statusCell(row: Row<AnyTable>, column: string): HTMLElement|undefined {
  const {status, unchecked} = standingIn(row, column.replace(/status$/, ''));
  if (status === 'proven' && isInsideSpan(row)) return h('span', {class: 'soft'}, translate('total_see_last_quarter'));
  return status && statusBadge({status, unchecked});
}

/// Returns a figure of the table `reported` for display, or undefined for any other cell. That table has hundredths of
/// the quantity that its column `what` names, even if that is a count.
export function reportedFigure(name: string, row: Row<AnyTable>, column: string): string|undefined {
  if (name !== 'reported' || !['reported', 'ledger'].includes(column)) return undefined;
  return String(row['what']).endsWith('_certs') ? count(Number(row[column]) / 100) : amount(row[column]);
}

/// Returns the text that replaces an empty cell, or "" if the cell has a value or none applies.
export type Missing = (row: Row<AnyTable>, column: string) => string;

/// The tables of published figures, whose dollars are empty only if a participant has not published them.
const publishedTables = ['published', 'vintages', 'totals', 'statistics', 'event_stats_trade'];
/// Dollars that exist only in some rows, or that such a network does not have.
const optionalColumn = /^(acknowledgement_value|proven|\w+_part)_cents$/;

export const isStatusColumn = (column: string) => /^((mined|produced|exported|imported)_)?status$/.test(column);

/// Returns the explanations for the table `name`.
export function missingDollars(name: string, columns: string[]): Missing {
  return (row, column) => {
    // The table `reported` has one row per quantity, and not one column.
    if (name === 'reported' && String(row['what']).endsWith('_usd') && row[column] === undefined)
      return column === 'ledger' ? translate('confidential_short') :
          column === 'reported'  ? translate('total_held_back') :
                                   '';
    const prefix = /^(\w+?_)??(?:value_)?cents$/.exec(column);
    if (!prefix || row[column] !== undefined || optionalColumn.test(column)) return '';
    if (adjustedCents(row, column) !== undefined) return translate('total_adjusted');
    const what = prefix[1]?.replace(/^value_$/, '') ?? '';
    const weight = [
      `${what}centicarats`, `${what}weight_centicarats`, ...what === 'price_' ? ['centicarats'] : []
    ].find((one) => columns.includes(one));
    if (weight && !row[weight]) return '';
    if (name === 'summary' && what === 'mined_') return '';  // production is never confidential
    if (row['item'] === 'Mined, as reported') return translate('not_reported');
    if (!publishedTables.includes(name) || what === 'ledger_') return translate('confidential_short');
    if (columns.includes('rows')) return translate('total_no_sum');  // a sum has lost the statuses of its rows
    const status = asStatus(row[`${what}status`] ?? 'held_back');
    if (columns.includes(`${what}status`) && !row[`${what}status`]) return translate('total_not_reported');
    return translate(
        status === 'held_back'   ? 'total_held_back' :
            status === 'partial' ? 'total_partial' :
                                   'total_in_span');
  };
}

/// Renders the explanations of the marks and the confidential cells in these rows and columns.
export function tableLegend(rows: Row<AnyTable>[], columns: string[], missing: Missing): Child {
  const texts = new Set(rows.flatMap((row) => columns.map((column) => missing(row, column))));
  const prefixes = columns.flatMap((column) => /^(\w*?)(?:status|unchecked_entries)$/.exec(column)?.[1] ?? []);
  const marks = rows.filter((row) => !isInsideSpan(row)).flatMap((row) => prefixes.map((one) => standingIn(row, one)));
  if (texts.has(translate('total_held_back'))) marks.push({status: 'held_back', unchecked: 0});
  return [
    texts.has(translate('confidential_short')) ? h('p', {class: 'soft'}, translate('confidential_cells')) : null,
    texts.has(translate('total_adjusted')) ? h('p', {class: 'soft'}, translate('total_adjusted_text')) : null,
    texts.has(translate('total_no_sum')) ? h('p', {class: 'soft'}, translate('total_no_sum_text')) : null,
    statusLegend(marks)
  ];
}

/// The tables of totals, which lack an amount or a count only if nobody has reported it.
const totalsTables = ['published', 'summary', 'trade'];
const totalColumn = /^(?:(mined|exported|imported|export|import)_(?:centicarats|cents|certs)|exports|imports)$/;

/// Returns the text for an empty cell of the table `name` that stands for a missing figure, or "" for any other.
export function unreportedText(name: string, row: Row<AnyTable>, column: string): string {
  const total = totalsTables.includes(name) ? totalColumn.exec(column) : null;
  if (total && column.endsWith('_cents') && row[`${total[1]}_status`] === 'held_back')
    return translate('total_held_back');
  const isUnknownInBook = name === 'yearbook' && row['note'] === 'not known' && column === 'centicarats';
  return total || isUnknownInBook ? translate('not_reported') : '';
}

/// A record of `statistics` has zeros for all that it does not report: trade in a report of production, production in
/// one of trade, an omitted value, and everything in a notice of delay.
function isUnreported(row: Row<AnyTable>, column: string): boolean {
  const [, quantity] = /^(produced|exported|imported)_/.exec(column) ?? [];
  if (!quantity) return false;
  const isOtherReport = String(row['period']).includes('Q') === (quantity === 'produced');
  return !row['version'] || isOtherReport || (column.endsWith('_cents') && Boolean(row[`${quantity}_centicarats`]));
}

/// A certificate has zeros for the figures of a receipt, an acknowledgement or a correction that has not happened.
function isUnmeasured(row: Row<AnyTable>, column: string): boolean {
  return (column.startsWith('received_') && row['received'] === undefined) ||
      (column.startsWith('acknowledgement_') && row['acknowledgement_at'] === undefined) ||
      column === 'first_weight_centicarats';
}

/// Returns the rows of the table `name` without the zeros that are not figures.
export function withoutPlaceholders(name: string, rows: Row<AnyTable>[]): Row<AnyTable>[] {
  if (!['statistics', 'certificates', 'parcels'].includes(name)) return rows;
  const isPlaceholder = name === 'statistics' ? isUnreported : isUnmeasured;
  const figures = (row: Row<AnyTable>) =>
      Object.entries(row).filter(([column, value]) => value !== 0 || !isPlaceholder(row, column));
  return rows.map((row) => Object.fromEntries(figures(row)));
}
