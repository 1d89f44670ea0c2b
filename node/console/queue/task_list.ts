// One list of the work queue, with its filters, its selection and its batch actions. The filters are kept in the URL.
// New rows can be shown at any time without disturbing the filters, the selection or the keyboard focus.
import {hasStop} from '../concerns/concern';
import {choiceInAddress} from '../ui/address';
import {Child, h, replace} from '../ui/dom';
import {loadFailure} from '../ui/failures';
import {icon} from '../ui/icons';
import {emptyState} from '../ui/layout';
import {alertBox} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {carats, count, language, TextKey, translate} from '../words/words';

import {ListName} from './duties';
import {Search} from './list_pager';
import {BatchAction, layouts, ListContext, ListLayout, saveTasks} from './lists';
import {Task} from './tasks';
import {tasksMatching} from './text_filter';

/// The number of rows that are shown at first, and added by each click on "Show more".
const pageRows = 100;
/// The maximum number of certificates in a link to /several.
const batchRowsMax = 100;

const never = '9';  // sorts after every date
const byText = (text: (task: Task) => string | undefined) => (one: Task, other: Task) =>
    (text(one) || never).localeCompare(text(other) || never, language);
const isStopped = ({assessment}: Task) => assessment !== undefined && hasStop(assessment);
const byDate = byText(({date}) => date);

const orders: Record<string, [TextKey, (one: Task, other: Task) => number]> = {
  due: ['queue_sort_due', (one, other) => byText(({due}) => due)(one, other) || byDate(one, other)],
  weight: ['queue_sort_weight', (one, other) => (other.centicarats ?? 0) - (one.centicarats ?? 0)],
  number: ['queue_sort_number', byText(({subject}) => subject)],
  company: ['queue_sort_company', byText(({company}) => company)],
};

/// Replaces the content of `place`. If the focus was inside, moves it to the same control or link in the new content.
export function replaceKeepingFocus(place: HTMLElement, ...content: Child[]): void {
  const identity = (element: Element) =>
      element.id || `${element.tagName} ${element.className} ${element.getAttribute('href')}`;
  const focused = place.contains(document.activeElement) && document.activeElement;
  replace(place, content);
  if (!focused) return;
  const controls = [...place.querySelectorAll<HTMLElement>('a,button,input,[tabindex]')];
  controls.find((control) => identity(control) === identity(focused))?.focus({preventScroll: true});
}

/// Provides the rows of a list that are not on its current page.
export interface OtherPages {
  search: () => void;               ///< adds those that the filter in the URL finds
  allTasks: () => Promise<Task[]>;  ///< returns the whole list, for a download
}

export class TaskList {
  readonly element: HTMLElement;
  private readonly layout: ListLayout;
  private tasks: Task[] = [];
  private total = 0;
  private isIncomplete = false;
  private search: Search|undefined;
  private searchFailure: HTMLElement|undefined;
  private readonly selected = new Set<string>();
  private shownMax = pageRows;
  private readonly text: HTMLInputElement;
  private readonly country: HTMLSelectElement;
  private readonly order: HTMLSelectElement;
  private readonly toolbar: HTMLElement;
  private readonly summary = h('p', {role: 'status'});
  private readonly buttons = h('div', {class: 'row grow'});
  private readonly bar = h('div', {class: 'pad row bulk tasks-bar noprint'}, this.summary, this.buttons);
  private readonly rows = h('div');

  /// `actions` are the batch actions that the user may sign. `next` is the advice below an empty list.
  constructor(
      private readonly name: ListName, private readonly context: ListContext, private readonly actions: BatchAction[],
      private readonly next: Child, private readonly otherPages: OtherPages) {
    this.layout = layouts[name];
    const chosen = new URLSearchParams(location.search);
    const sort = choiceInAddress('sort', Object.keys(orders));
    const filter = () => this.applyFilters();
    const label = translate('queue_filter');
    this.text = h('input', {
      type: 'search',
      name: 'filter',
      value: chosen.get('filter') ?? '',
      'aria-label': label,
      placeholder: label,
      input: filter
    });
    this.country = h('select', {name: 'country', 'aria-label': translate('list_country'), change: filter});
    this.listCountries(chosen.get('country') ?? '');
    this.order =
        h('select', {name: 'sort', 'aria-label': translate('list_sort'), change: filter},
          Object.entries(orders).map(
              ([value, [text]]) => h('option', {value, selected: value === sort}, translate(text))));
    const save = async () =>
        saveTasks(name, this.matching(this.total > this.tasks.length ? await otherPages.allTasks() : this.tasks));
    this.toolbar =
        h('div', {class: 'pad row filters noprint'}, this.text, this.layout.allCountries && this.country, this.order,
          h('button', {type: 'button', class: 'link end', click: save}, icon('download'), translate('csv')));
    this.element = h('div', {}, this.toolbar, this.bar, this.rows);
  }

  /// Replaces the rows. A row that has left the list also leaves the selection. `total` counts the rows of all pages.
  /// `isIncomplete` is true if some rows could not be loaded. `search` is undefined if the list has only one page.
  show(tasks: Task[], total: number, isIncomplete: boolean, search: Search|undefined): void {
    const isSame = JSON.stringify([tasks, total, isIncomplete, search]) ===
        JSON.stringify([this.tasks, this.total, this.isIncomplete, this.search]);
    if (isSame && this.rows.hasChildNodes()) return;
    this.tasks = tasks;
    this.total = total;
    this.isIncomplete = isIncomplete;
    this.search = search;
    const selectable = new Set(tasks.filter((task) => this.isSelectable(task)).map(({id}) => id));
    for (const id of this.selected)
      if (!selectable.has(id)) this.selected.delete(id);
    this.listCountries(this.country.value);
    this.drawRows();
  }

  /// Says that the other pages could not be searched, until the filter changes or show() gets its rows.
  showSearchFailure(error: unknown): void {
    this.searchFailure = loadFailure(error, () => this.applyFilters());
    this.drawRows();
  }

  /// Returns true while the rows lack what the text filter finds on other pages.
  private awaitsSearch(): boolean {
    return this.search !== undefined && !['', this.search.text].includes(this.text.value.trim());
  }

  isSelected(id: string): boolean {
    return this.selected.has(id);
  }

  private listCountries(chosen: string): void {
    const names = [...new Set([chosen, ...this.tasks.map(({country = ''}) => country)])].filter(Boolean);
    const values = ['', ...names.sort((one, other) => one.localeCompare(other, language))];
    // New options would close the list while the user is choosing.
    if (JSON.stringify(values) === JSON.stringify([...this.country.options].map(({value}) => value))) return;
    const all = translate(this.layout.allCountries ?? 'list_all_countries');
    replace(this.country, values.map((value) => h('option', {value, selected: value === chosen}, value || all)));
  }

  private applyFilters(): void {
    const address = new URL(location.href);
    address.searchParams.set('list', this.name);
    for (const {name, value} of [this.text, this.country, this.order])
      if (value && !(name === 'sort' && value === 'due'))
        address.searchParams.set(name, value);
      else
        address.searchParams.delete(name);
    history.replaceState(null, '', address);
    this.shownMax = pageRows;
    this.searchFailure = undefined;
    this.drawRows();
    if (this.search) this.otherPages.search();
  }

  private clearFilters(): void {
    this.text.value = this.country.value = '';
    this.applyFilters();
    this.text.focus();
  }

  /// Returns the rows with a stop first.
  private sorted(tasks = this.tasks): Task[] {
    const all = [...tasks].sort(orders[this.order.value]?.[1]);
    return [...all.filter(isStopped), ...all.filter((task) => !isStopped(task))];
  }

  private matching(tasks = this.tasks): Task[] {
    const inCountry = this.sorted(tasks).filter((task) => [task.country, ''].includes(this.country.value));
    return tasksMatching(inCountry, this.text.value);
  }

  private isSelectable(task: Task): boolean {
    return !isStopped(task) && this.actions.some(({duties}) => duties.includes(task.duty ?? ''));
  }

  /// Returns the rows on the screen that have a checkbox.
  private selectable(): Task[] {
    return this.matching().slice(0, this.shownMax).filter((task) => this.isSelectable(task));
  }

  private select(tasks: Task[], isSelected: boolean): void {
    for (const {id} of tasks)
      if (isSelected)
        this.selected.add(id);
      else
        this.selected.delete(id);
    this.drawSelection();
  }

  private checkbox(id: string, label: string, tasks: () => Task[]): HTMLElement {
    const box: HTMLInputElement =
        h('input', {type: 'checkbox', id, 'aria-label': label, change: () => this.select(tasks(), box.checked)});
    return box;
  }

  private selectionColumn(): Column<Task> {
    const cell = (task: Task) => this.isSelectable(task) ?
        this.checkbox(`select-${task.id}`, translate('queue_select', {subject: task.subject}), () => [task]) :
        null;
    const header = this.checkbox('select-all', translate('queue_select_all'), () => this.selectable());
    return {label: '', header, cell, isUnlabelled: true};
  }

  private drawRows(): void {
    const matching = this.matching();
    this.toolbar.hidden = this.tasks.length === 0;
    this.rows.className = this.actions.length > 0 ? 'tasks selectable' : 'tasks';
    const isLoading = this.awaitsSearch() && !this.searchFailure;
    // Above rows, the sign must not move them, because the user may be about to tick one.
    if (isLoading && matching.length > 0)
      this.rows.dataset['loading'] = translate('loading');
    else
      delete this.rows.dataset['loading'];
    const gap = isLoading ? null : this.searchGap();
    const empty = isLoading ? h('p', {class: 'pad', role: 'status'}, translate('loading')) :
        gap                 ? null :
                              this.whyEmpty();
    replaceKeepingFocus(
        this.rows, gap && h('div', {class: 'pad'}, gap), matching.length > 0 ? this.table(matching) : empty);
    this.drawSelection();
  }

  /// Renders why the text filter may miss rows of other pages, or null if it misses none.
  private searchGap(): Child {
    if (this.awaitsSearch()) return this.searchFailure;
    const isPartial = this.search?.isPartial && this.text.value.trim() !== '';
    return isPartial ? alertBox('attention', translate('queue_filter_partial')) : null;
  }

  private whyEmpty(): HTMLElement {
    if (this.tasks.length === 0 && this.isIncomplete) return h('p', {class: 'pad'}, translate('load_failed'));
    if (this.tasks.length === 0) return emptyState(translate(this.layout.empty), this.next);
    const clear =
        h('button', {type: 'button', class: 'link', click: () => this.clearFilters()}, translate('list_clear_filters'));
    return emptyState(translate('queue_no_match'), clear);
  }

  private table(matching: Task[]): Child {
    const shown = matching.slice(0, this.shownMax);
    const hasGoods = shown.some(({assessment}) => assessment);
    const columns = [
      ...this.actions.length > 0 ? [this.selectionColumn()] : [],
      ...this.layout.columns(this.context).filter(({label}) => hasGoods || label !== translate('concerns'))
    ];
    const showMore = () => {
      this.shownMax += pageRows;
      this.drawRows();
    };
    const more =
        h('button', {type: 'button', id: 'show-more', class: 'end', click: showMore}, translate('list_show_more'));
    return [
      dataTable(columns, shown),
      h('footer', {class: 'pad row'},
        h('small', {}, translate('queue_showing', {shown: count(shown.length), all: count(this.total)})),
        shown.length < matching.length ? more : null)
    ];
  }

  /// Updates the checkboxes and the bar. Without a selection, the batch actions apply to all rows on the screen.
  private drawSelection(): void {
    const selectable = this.selectable();
    const boxes = new Map([...this.rows.querySelectorAll('input')].map((box) => [box.id, box]));
    for (const [id, box] of boxes) box.checked = this.selected.has(id.replace('select-', ''));
    const all = boxes.get('select-all');
    const ticked = selectable.filter(({id}) => this.selected.has(id)).length;
    if (all)
      Object.assign(all, {
        checked: ticked > 0 && ticked === selectable.length,
        indeterminate: ticked > 0 && ticked < selectable.length
      });
    const hasSelection = this.selected.size > 0;
    const chosen = hasSelection ? this.sorted().filter(({id}) => this.selected.has(id)) : selectable;
    this.bar.hidden = chosen.length === 0;
    const weight = chosen.reduce((sum, {centicarats = NaN}) => sum + centicarats, 0);
    replace(
        this.summary,
        hasSelection ?
            [
              h('b', {}, translate('queue_selected', {count: count(chosen.length)})),
              Number.isNaN(weight) ? null : ` · ${carats(weight)}`
            ] :
            translate('queue_none_selected'));
    const clear = () => {
      this.select(chosen, false);
      all?.focus();
    };
    replaceKeepingFocus(
        this.buttons,
        hasSelection ? h('button', {type: 'button', class: 'link', click: clear}, translate('queue_clear_selection')) :
                       null,
        h('div', {class: 'row end acts'},
          this.actions.map((action, at) => batchLink(action, chosen, at === 0)).reverse()));
  }
}

function batchLink({event, duties, label}: BatchAction, tasks: Task[], isPrimary: boolean): Child {
  const numbers = tasks.filter(({duty = ''}) => duties.includes(duty)).slice(0, batchRowsMax).map(({id}) => id);
  if (numbers.length === 0) return null;
  const href = `/several/${event}?numbers=${numbers.join(',')}`;
  return h(
      'a', {id: `batch-${event.replace('.', '-')}`, href, class: isPrimary ? 'btn primary' : 'btn'},
      label(numbers.length));
}
