// Tables of records. On a phone, each row becomes a block in which every cell shows its column's label.
import {Child, h} from './dom';

export interface Column<Row> {
  label: string;
  cell: (row: Row) => Child;
  header?: Child;          ///< replaces the label in the heading, for example with a checkbox
  isNumber?: boolean;      ///< aligns the digits, and never wraps them
  isUnlabelled?: boolean;  ///< shows no label on a phone; for a row's name, checkbox or action
  total?: Child;           ///< this column's cell in the table's footer
}

export function dataTable<Row>(columns: Column<Row>[], rows: Row[]): HTMLElement {
  const cell = ({label, isNumber, isUnlabelled}: Column<Row>, content: Child) =>
      h('td', {class: isNumber && 'n', 'data-label': !isUnlabelled && label}, h('div', {}, content));
  const heading = ({header, label, isNumber}: Column<Row>) =>
      h('th', {scope: 'col', class: isNumber && 'n'}, header ?? label);
  const hasTotals = columns.some(({total}) => total !== undefined);
  // The wrapper takes the focus so that a keyboard can scroll a table that is wider than the window.
  return h(
      'div', {class: 'scroll', tabindex: 0},
      h('table', {class: 'fold'}, h('thead', {}, h('tr', {}, columns.map(heading))),
        h('tbody', {}, rows.map((row) => h('tr', {}, columns.map((column) => cell(column, column.cell(row)))))),
        hasTotals ? h('tfoot', {}, h('tr', {}, columns.map((column) => cell(column, column.total)))) : null));
}
