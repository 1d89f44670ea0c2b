// Adds up rows of the table `published`, and tells a missing or incomplete figure from a real one.
import {Row} from '../api/ledger';
import {adjustedCents, asStatus, Standing, standingIn} from '../tables/table_cells';

/// The prefixes of the table's columns.
export const quantities = ['mined', 'exported', 'imported'] as const;
export type Quantity = typeof quantities[number];

/// The status is that of the value, if all rows agree on it.
export interface Figure extends Standing {
  centicarats: number|undefined;  ///< undefined if no row reports the quantity
  cents: number|undefined;        ///< undefined unless every row that reports the quantity has its value
  isAdjusted: boolean;            ///< true if the value includes changes or goods of other periods
  reporters: number;              ///< the number of rows that report the quantity
  isIncomplete: boolean;          ///< true if a weight or a value covers only a part of its year
}

const monthsPerYear = 12;

/// Returns the periods of the reports behind a row's quantity. Trade is reported by quarter, and production is not.
export function periodsOf(row: Row<'published'>, quantity: Quantity): string[] {
  const periods = String(row['periods'] ?? '').split(' ').filter(Boolean).sort();
  return periods.filter((period) => period.includes('Q') === (quantity !== 'mined'));
}

/// Returns the number of months in periods such as "2007", "2007H1", "2007Q1" and "2007Q1-2007Q3".
function monthsIn(periods: string[]): number {
  const ordinal = (quarter: string) => Number(quarter.slice(0, 4)) * 4 + Number(quarter.slice(5));
  const months = (period: string) => {
    if (!period.includes('Q')) return period.includes('H') ? monthsPerYear / 2 : monthsPerYear;
    const [first = '', last = first] = period.split('-');
    return (ordinal(last) - ordinal(first) + 1) * monthsPerYear / 4;
  };
  return periods.reduce((sum, period) => sum + months(period), 0);
}

/// With confidential values, the dollars can cover other periods than the carats.
function coversYear(row: Row<'published'>, quantity: Quantity): boolean {
  const ofValue =
      quantity === 'mined' || row[`${quantity}_cents`] === undefined ? undefined : row[`${quantity}_periods`];
  return monthsIn(periodsOf(row, quantity)) >= monthsPerYear &&
      (ofValue === undefined || monthsIn(String(ofValue).split(' ')) >= monthsPerYear);
}

/// Returns the total of one quantity over `rows`.
export function figureOf(rows: Row<'published'>[], quantity: Quantity): Figure {
  const [weight, value] = [`${quantity}_centicarats`, `${quantity}_cents`] as const;
  const reporting = rows.filter((row) => row[weight] !== undefined || row[value] !== undefined);
  const cents = reporting.flatMap((row) => row[value] ?? adjustedCents(row, value) ?? []).map(Number);
  const sumOf = (values: number[]) => values.length > 0 ? values.reduce((sum, one) => sum + one) : undefined;
  const statuses = new Set(reporting.map((row) => row[`${quantity}_status`]));
  return {
    centicarats: sumOf(reporting.flatMap((row) => row[weight] ?? []).map(Number)),
    cents: cents.length === reporting.length ? sumOf(cents) : undefined,
    isAdjusted: reporting.some((row) => adjustedCents(row, value) !== undefined),
    status: statuses.size === 1 ? asStatus([...statuses][0]) : undefined,
    unchecked: sumOf(reporting.map((row) => standingIn(row, `${quantity}_`).unchecked)) ?? 0,
    reporters: reporting.length,
    isIncomplete: reporting.some((row) => !coversYear(row, quantity))
  };
}
