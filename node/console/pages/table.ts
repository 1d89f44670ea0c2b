// The page that shows any ledger table for reading, printing and download: /table/NAME?CONDITIONS.
// See deploy/manual/reference/tables.md.
import {AnyTable, Ledger, Row, Table, TableName, tablePage} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {figureColumns} from '../charts/anomalies';
import {officerField, officerName, signsFor} from '../printing/officer';
import {showCertificateList} from '../queue/certificate_list';
import {omittedGoods} from '../queue/omitted_goods';
import {describeQuery, pagedQuery, pagingFooter} from '../queue/paging';
import {isOneSided} from '../records/vouching';
import {tableLegend, withoutPlaceholders} from '../tables/table_cells';
import {csvButton, missingIn, shownColumns, tableOf, workbookButton, yearbook} from '../tables/table_view';
import {h, link, replace} from '../ui/dom';
import {emptyState, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {capitalized, optionalText, translate, translateName} from '../words/words';

/// Returns the columns that add nothing to the others. The values of `figureColumns` appear in an anomaly's `detail`.
/// The table of certificates is wide, so it names vouchers only if some are one-sided.
function redundantColumns(name: string, {rows}: Table<Row<AnyTable>>): string[] {
  const vouchers =
      ['vouched_by', 'receipt_vouched_by'].filter((column) => !rows.some((row) => isOneSided(row[column])));
  return [
    ...figureColumns, ...name === 'certificates' ? ['printed_number', ...vouchers] : [],
    ...name === 'indicators' ? ['group_name'] : [], ...rows.some(({origins}) => origins) ? ['origin'] : []
  ];
}

const isPartial = (row: Row<AnyTable>) => ['coverage', 'export_coverage', 'import_coverage', 'note'].some(
    (column) => row[column] === 'partial');

function titleOf(name: string): string {
  return name === 'totals' ? translate('table_totals') :
                             optionalText(`table_of_${name}`) ?? capitalized(translateName(name));
}

function whyEmpty(name: string, isFiltered: boolean): HTMLElement {
  return isFiltered ? emptyState(translate('table_no_match'), link(`/table/${name}`, translate('list_clear_filters'))) :
                      emptyState(translate('table_empty'));
}

export async function showTable(ledger: Ledger, page: HTMLElement, path: string): Promise<void> {
  const name = path as TableName;
  const query = pagedQuery();
  const {conditions, order, limit, offset} = query;
  if (['parcels', 'search'].includes(name) && !('sums' in conditions)) return showCertificateList(ledger, page);
  const [table, countries] = await Promise.all(
      [ledger.table(name as AnyTable, {...conditions, ...order, limit, offset}), localizedNames(ledger)]);
  const rows = withoutPlaceholders(name, table.rows);
  const total =
      table.more || offset > 0 ? Number((await ledger.sums(name as AnyTable, conditions))['rows']) : rows.length;
  const style = {table: name, missing: missingIn(ledger, name, table), countries};
  // A column that the query filters by equality is the same in all rows, unless the value is a list.
  const fixed = Object.keys(conditions).filter((column) => !conditions[column]?.includes(','));
  const hidden = [...redundantColumns(name, table), ...fixed];
  const columns = shownColumns(table, rows, style.missing).filter((column) => !hidden.includes(column));
  const isBook = table.columns.includes('section');
  const signs = isBook && signsFor(ledger, conditions['participant']);
  const lead = describeQuery(ledger, conditions, countries);
  const actions = [
    h('button', {type: 'button', click: () => print()}, translate('print')),
    name === 'certificates' && !('sums' in conditions) ? workbookButton(ledger, name, {...conditions, ...order}) : null,
    csvButton(ledger, name as AnyTable, {...conditions, ...order})
  ];
  const footer = total > rows.length ? pagingFooter(query, rows.length, total) : null;
  const content = rows.length > 0 && isBook ?
      [yearbook(table, signs ? await officerName(ledger) : '', style), footer] :
      h('section', {class: 'card'},
        rows.length > 0 ? tableOf(rows, columns, style) : whyEmpty(name, Object.keys(conditions).length > 0), footer);
  if (!isBook) page.classList.add('broad');
  replace(
      page, pageHead(titleOf(name), {lead, actions}), omittedGoods(table, conditions),
      rows.some(isPartial) ? alertBox('attention', translate('partial_rows')) : null,
      name === 'proven_totals' ?
          alertBox(
              'attention',
              [translate('total_records_note'), ' ', link(tablePage('totals'), translate('table_totals'))]) :
          null,
      name === 'dollars' && style.missing && rows.length > 0 ? alertBox('attention', translate('total_late_note')) :
                                                               null,
      content, style.missing && tableLegend(rows, columns, style.missing),
      signs ? await officerField(ledger, page) : null);
}
