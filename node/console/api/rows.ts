// The types of the query tables' rows and conditions. With them, a misspelt table or column fails the type check.
import type * as generated from 'generated/tables';

/// Stands for a table that is chosen at run time, and accepts any column. Only generic displays use it.
export type AnyTable = '*';
export type TableName = keyof generated.Columns|AnyTable;
export type ColumnName<T extends TableName> = (generated.Columns&Record<AnyTable, string>)[T];
/// The conditions that a table accepts besides its columns.
type Argument<T extends TableName> = (generated.Arguments&Record<AnyTable, never>)[T];

/// The node omits a NULL, and a node of an earlier release lacks the newer columns.
export type Cell = string|number|undefined;
/// A row of any table that has these columns.
export type Cells<Name extends string> = Record<Name, Cell>;
/// A row of a table. If `T` names several tables, only their common columns can be read.
export type Row<T extends TableName> = T extends unknown ? Cells<ColumnName<T>>: never;
/// A row of a query with `sums`. Only the amounts and the grouping columns have values.
export type Sum<T extends TableName> = Row<T>&Cells<'rows'>;

export interface Table<R> {
  columns: string[];
  rows: R[];
  more: boolean;    ///< true if more rows follow
  next?: string;    ///< the query for the next page, relative to /v1/
  height?: number;  ///< the block height that the rows reflect
  /// The goods that a condition on origins leaves out, although they may hold such stones.
  omits?: 'mixed'|'undeclared';
}

/// A URL's query parameters. An array repeats a parameter.
export type UrlQuery = Record<string, string|number|string[]>;
export type Order<Column extends string> = Column|`-${Column}`;
type Parameter<Column extends string> = Column|`${Column}.from`|`${Column}.to`|'limit'|'offset'|'wait_for';
/// Only the argument `text` can be repeated.
type QueryOf<Column extends string, Extra extends string> = {
  order: Order<Column>,
  sums: Column|''
}&Record<Parameter<Column>|Exclude<Extra, 'text'>, string|number>&Record<Extra&'text', string|string[]>;
export type Query<T extends TableName> = T extends AnyTable ? UrlQuery : Partial<QueryOf<ColumnName<T>, Argument<T>>>;
/// Rejects a query `Q` with a condition that its table lacks. TypeScript itself does so only for plain object literals.
export type Exact<T extends TableName, Q> =
    Q&(string extends keyof Q ? unknown : Record<Exclude<keyof Q, keyof Query<T>>, never>);
export type RowOfQuery<T extends TableName, Q> = Q extends Cells<'sums'>? Sum<T>: Row<T>;

/// The participant and the year that the user has selected.
export type Selected = Partial<Record<'participant'|'year', string|number>>;

/// Returns the value of `sums` that groups by several columns.
export const groupBy = <Name extends string>(...columns: Name[]) => columns.join(',') as Name;

/// Returns the conditions that select a year by the column `quarter`, or none without a year.
export const quartersOf = (year: Cell) => year ? {'quarter.from': `${year}Q1`, 'quarter.to': `${year}Q4`} : {};
/// The same for the column `period`. As texts, a year's months and halves lie between the year and its last quarter.
export const periodsIn = (year: Cell) => year ? {'period.from': year, 'period.to': `${year}Q4`} : {};
