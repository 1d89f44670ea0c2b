// Pages that consist of lists of records. Each list carries the buttons that create its records.
import {BoundedQuery, SmallTable} from '../api/bounded_queries';
import {AnyTable, ColumnName, Query, Row, Table, TableName, tablePage, UrlQuery, withQuery} from '../api/ledger';
import {csvButton} from '../tables/table_view';
import {choiceInAddress} from '../ui/address';
import {Child, h, replace} from '../ui/dom';
import {loadFailure} from '../ui/failures';
import {card, emptyState, tabs} from '../ui/layout';
import {navigate} from '../ui/router';
import {Column, dataTable} from '../ui/table';
import {TextKey, translate} from '../words/words';

import {ListColumn} from './cells';
import {Context, deniedText, isForbidden} from './context';
import {eventButtons} from './event_forms';

type WithEmptyText<Key> = Key extends `list_${infer Name}_empty` ? Name : never;

interface ListLayout<T extends TableName> {
  name: WithEmptyText<TextKey>;  ///< selects the texts list_NAME and list_NAME_empty
  columns: ListColumn<ColumnName<T>>[];
  query?: Query<T>;
  record?: string;              ///< the kind of record in each row, as in its state key
  events?: string[];            ///< the events that the list offers; the most common one comes first
  partyColumn?: ColumnName<T>;  ///< limits the list to the page's party, if the page has one
  isDownloadable?: boolean;     ///< offers the list's rows as a CSV file
  /// Filters and sorts the rows in the browser. Such a list loads all rows, and shows them on one page.
  arrange?: T extends SmallTable|AnyTable?(rows: Row<T>[], context: Context) => Row<T>[]: never;
}

export type List = ListLayout<AnyTable>&{table: AnyTable};

/// Returns a list of a table's rows. The type check compares the layout with that table's columns.
export const listOf = <T extends TableName>(table: T, layout: ListLayout<T>) => ({...layout, table}) as unknown as List;

export interface ListTab {
  id: string;
  title: TextKey;
  lists: List[];
}

const rowsPerPage = 25;

/// Renders a box that opens a record by its ID, which is quicker than paging through a long list.
function recordFinder(record: string): HTMLElement {
  const input =
      h('input', {'aria-label': translate('open_by_id'), placeholder: translate('open_by_id'), required: true});
  const submit = (event: Event) => {
    event.preventDefault();
    navigate(`/record/${record}/${encodeURIComponent(input.value.trim())}`);
  };
  return h('form', {class: 'row', submit}, input, h('button', {type: 'submit'}, translate('open_record')));
}

class ListCard {
  private readonly body = h('div', {class: 'records', tabindex: -1});
  private readonly query: UrlQuery;

  constructor(private readonly context: Context, private readonly list: List, party: string|undefined) {
    this.query = {...list.query, ...list.partyColumn && party ? {[list.partyColumn]: party} : {}};
  }

  async render(): Promise<HTMLElement> {
    await this.showPage(0);
    const {name, record, events = []} = this.list;
    const element = card(translate(`list_${name}`), this.body, eventButtons(this.context, events));
    element.id = name;
    if (record) element.dataset['record'] = record;
    return element;
  }

  private async fetch(offset: number): Promise<Pick<Table<Row<AnyTable>>, 'rows'|'more'>> {
    const {list, context} = this;
    if (!list.arrange) return context.ledger.table(list.table, {...this.query, limit: rowsPerPage, offset});
    return {
      rows: list.arrange(await context.ledger.query(list.table, this.query as UrlQuery & BoundedQuery), context),
      more: false
    };
  }

  private async showPage(offset: number): Promise<void> {
    try {
      replace(this.body, this.content(await this.fetch(offset), offset));
    } catch (error) {
      replace(
          this.body,
          isForbidden(error) ? emptyState(deniedText(this.context)) :
                               loadFailure(error, () => void this.showPage(offset)));
    }
  }

  private content({rows, more}: Pick<Table<Row<AnyTable>>, 'rows'|'more'>, offset: number): Child {
    if (rows.length === 0) return emptyState(translate(`list_${this.list.name}_empty`));
    const isUsed = ({cell}: Column<Row<AnyTable>>) => rows.some((row) => cell(row) !== null);
    const columns = this.list.columns.map((column) => column(this.context)).filter(isUsed);
    const {table, record, isDownloadable} = this.list;
    const turn = (text: TextKey, first: number) => {
      const click = () => void this.showPage(first).then(() => this.body.focus());
      return h('button', {type: 'button', click}, translate(text));
    };
    const footer =
        h('footer', {class: 'row noprint'}, offset > 0 ? turn('table_earlier', offset - rowsPerPage) : null,
          more ? turn('table_more', offset + rowsPerPage) : null,
          record && (more || offset > 0) ? recordFinder(record) : null,
          h('a', {href: tablePage(table, this.query), class: 'end'}, translate('all_columns')),
          isDownloadable ? csvButton(this.context.ledger, table, this.query) : null);
    return [dataTable(columns, rows), footer];
  }
}

/// Renders a card for each list. Lists with a `partyColumn` show only the records of `party`, if that is given.
export function listCards(context: Context, lists: List[], party?: string): Promise<HTMLElement[]> {
  return Promise.all(lists.map((list) => new ListCard(context, list, party).render()));
}

/// Returns the tab with this id, or else the first one. The default id comes from the URL, and throws
/// UnreadableAddress if no tab has it.
export function tabOf(all: ListTab[], id = choiceInAddress('list', all.map((tab) => tab.id))): ListTab {
  return all.find((tab) => tab.id === id) ?? all[0] as ListTab;
}

/// Renders the links to the tabs of the page at `path`. The links keep the `selection`.
export function tabBar(path: string, all: ListTab[], current: ListTab, selection: UrlQuery = {}): HTMLElement {
  const links = all.map(
      ({id, title}) =>
          ({address: withQuery(path, {list: id, ...selection}), text: translate(title), isCurrent: id === current.id}));
  return h('div', {class: 'page-tabs noprint'}, tabs(translate('page_sections'), links));
}
