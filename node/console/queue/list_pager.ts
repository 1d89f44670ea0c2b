// The part of a long queue that the work queue shows: one page of one list, and what the filter finds on other pages.
import {Ledger} from '../api/ledger';
import {countInAddress} from '../ui/address';
import {Child, h} from '../ui/dom';
import {navigate} from '../ui/router';
import {alertBox} from '../ui/status';
import {count, TextKey, translate} from '../words/words';

import {Duty, ListName, loadPage, LongQueue, pageCount, searchDuties} from './duties';
import {FilterNames, textConditions} from './text_filter';

/// A finished search of a list's other pages.
export interface Search {
  text: string;
  isPartial: boolean;  ///< true if more rows may match than were loaded
}

/// Opens another page of the list, with the same filters.
function turnTo(list: ListName, page: number): void {
  const address = new URL(location.href);
  address.searchParams.set('list', list);
  address.searchParams.set('page', String(page + 1));
  navigate(address.href);
}

const idOf = ({duty_id: id, about}: Duty) => `${id} ${about}`;

/// The page and the filter are in the URL.
export class ListPager {
  /// The search whose rows the last call of rows() returned. Undefined if the list has only one page.
  search: Search|undefined;
  private long: LongQueue|undefined;
  private page = 0;
  private pageRows: Duty[] = [];
  private found: Duty[] = [];

  constructor(private readonly ledger: Ledger, private readonly list: ListName) {}

  /// Returns the duties to show. It requests them only if `long` or the filter has changed. A row from another page
  /// stays while it is selected. Calls must not overlap. Throws Refusal.
  async rows(long: LongQueue|undefined, names: FilterNames, isSelected: (about: string) => boolean): Promise<Duty[]> {
    const {ledger, list} = this;
    const chosen = new URLSearchParams(location.search);
    const wanted = countInAddress('page') ?? 1;
    const pages = long ? pageCount(long, list) : 0;
    if (long !== this.long) {
      // The list may have become shorter since the page was chosen.
      this.page = Math.max(0, Math.min(wanted, pages) - 1);
      this.pageRows = long ? await loadPage(ledger, long, list, this.page) : [];
      [this.long, this.search] = [long, undefined];
    }
    if (!long || pages < 2) return this.pageRows;
    const text = chosen.get('filter')?.trim() ?? '';
    if (text !== this.search?.text) {
      const {rows: found, isPartial} = text ?
          await searchDuties(ledger, long, list, this.page, textConditions(ledger, long, names, text)) :
          {rows: [], isPartial: false};
      const abouts = new Set([...this.pageRows, ...found].map(({about}) => about));
      this.found = [...this.found.filter(({about}) => isSelected(String(about)) && !abouts.has(about)), ...found];
      this.search = {text, isPartial};
    }
    const onPage = new Set(this.pageRows.map(idOf));
    return [...this.pageRows, ...this.found.filter((row) => !onPage.has(idOf(row)))];
  }

  /// Renders the notice that the list has other pages, or null if it has none.
  notice(): Child {
    const {long, list, page} = this;
    const pages = long ? pageCount(long, list) : 0;
    if (pages < 2) return null;
    const button = (text: TextKey, other: number) =>
        h('button', {type: 'button', id: text, click: () => turnTo(list, other)}, translate(text));
    const title = translate('queue_page', {page: count(page + 1), pages: count(pages)});
    return alertBox(
        'progress', h('p', {}, h('b', {}, title), ' ', translate('queue_page_help')),
        h('p', {class: 'row noprint'}, page > 0 ? button('table_earlier', page - 1) : null,
          page + 1 < pages ? button('table_more', page + 1) : null));
  }
}
