// Explains the dollars in the tables of a network with confidential values. It marks published totals as proven,
// reported or held back, and gives the cause of each empty cell, which must not pass for a zero.
import {Row} from '../api/ledger';
import {Child, h} from '../ui/dom';
import {tag, Tone} from '../ui/status';
import {translate} from '../words/words';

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

export function statusBadge(status: Status): HTMLElement {
  return tag(tones[status], translate(`total_${status}`), status === 'reported' ? 'info' : undefined);
}

/// Renders one line of explanation for each status that occurs in `used`.
export function statusLegend(used: unknown[]): Child {
  return statuses.filter((status) => used.includes(status))
      .map((status) => h('p', {class: 'soft'}, translate(`total_${status}_text`)));
}

/// Returns the text that replaces an empty cell, or "" if the cell has a value or none applies.
export type Missing = (row: Row, column: string) => string;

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
    const what = prefix[1]?.replace(/^value_$/, '') ?? '';
    const weight = [
      `${what}centicarats`, `${what}weight_centicarats`, ...what === 'price_' ? ['centicarats'] : []
    ].find((one) => columns.includes(one));
    if (weight && !row[weight]) return '';
    if (name === 'summary' && what === 'mined_') return '';  // production is never confidential
    if (!publishedTables.includes(name) || what === 'ledger_') return translate('confidential_short');
    const status = asStatus(row[`${what}status`] ?? 'held_back');
    if (columns.includes(`${what}status`) && !row[`${what}status`]) return translate('total_not_reported');
    return translate(
        status === 'held_back'   ? 'total_held_back' :
            status === 'partial' ? 'total_partial' :
                                   'total_in_span');
  };
}

/// Renders the explanations of the marks and the confidential cells in these rows and columns.
export function tableLegend(rows: Row[], columns: string[], missing: Missing): Child {
  const texts = new Set(rows.flatMap((row) => columns.map((column) => missing(row, column))));
  const marks = rows.flatMap((row) => columns.filter(isStatusColumn).map((column) => row[column]));
  return [
    texts.has(translate('confidential_short')) ? h('p', {class: 'soft'}, translate('confidential_cells')) : null,
    statusLegend([...marks, texts.has(translate('total_held_back')) && 'held_back'])
  ];
}

/// The tables of totals, which lack an amount or a count only if nobody has reported it.
const totalsTables = ['published', 'summary', 'trade'];
const totalColumn = /^(?:(mined|exported|imported|export|import)_(?:centicarats|cents|certs)|exports|imports)$/;

/// Returns the text for an empty cell of the table `name` that stands for a missing figure, or "" for any other.
export function unreportedText(name: string, row: Row, column: string): string {
  const total = totalsTables.includes(name) ? totalColumn.exec(column) : null;
  if (total && column.endsWith('_cents') && row[`${total[1]}_status`] === 'held_back')
    return translate('total_held_back');
  const isUnknownInBook = name === 'yearbook' && row['note'] === 'not known' && column === 'centicarats';
  return total || isUnknownInBook ? translate('not_reported') : '';
}

/// Returns the rows of the table `name` without the zeros that are not figures. A record of `statistics` has zeros for
/// all that it does not report: trade in a report of production, production in one of trade, an omitted value, and
/// everything in a notice of delay.
export function withoutPlaceholders(name: string, rows: Row[]): Row[] {
  if (name !== 'statistics') return rows;
  const isPlaceholder = (row: Row, column: string) => {
    const [, quantity] = /^(produced|exported|imported)_/.exec(column) ?? [];
    if (!quantity || row[column] !== 0) return false;
    const isOtherReport = String(row['period']).includes('Q') === (quantity === 'produced');
    return !row['version'] || isOtherReport || (column.endsWith('_cents') && Boolean(row[`${quantity}_centicarats`]));
  };
  return rows.map((row) => Object.fromEntries(Object.entries(row).filter(([column]) => !isPlaceholder(row, column))));
}
