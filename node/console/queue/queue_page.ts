// The work queue: its heading, the alert for new discrepancies, the tabs, and a summary of finished work.
import {loadCompanyNames} from '../api/company_names';
import {ColumnName, Ledger, Query, unlessForbidden} from '../api/ledger';
import {pause} from '../api/log_stream';
import {isOwnOfficer} from '../api/office';
import {namesByCode} from '../api/participant_names';
import {wasUnconnected} from '../api/unconnected';
import {loadConcerns} from '../concerns/load';
import {showPendingCount} from '../frame/navigation';
import {certificatesPage} from '../frame/search';
import {Key} from '../keys/keys';
import {dayMs} from '../proof/wire';
import {writeOffFormPage} from '../records/write_offs';
import {Draft, dropDraft} from '../signing/drafts';
import {openDraft} from '../signing/event_workflow';
import {choiceInAddress} from '../ui/address';
import {Child, h, link, replace} from '../ui/dom';
import {isIncomplete, retryButton, updatePage} from '../ui/failures';
import {icon} from '../ui/icons';
import {pageHead, Tab, tabs} from '../ui/layout';
import {navigate, navigationSignal, redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {openStep} from '../ui/step';
import {afterTyping} from '../ui/typing';
import {amount, count, day, TextKey, translate} from '../words/words';

import {Duties, dutiesToDownload, Duty, ListName, listNames, loadDuties} from './duties';
import {ListPager} from './list_pager';
import {layouts} from './lists';
import {replaceKeepingFocus, TaskList} from './task_list';
import {certificatesIn, discrepancyTask, Names, Task, tasksOf} from './tasks';
import {countOf, loadWork, pendingCount, withDuties, Work} from './work';

/// The private records are not in the ledger's log, so a visible page requests them at this interval.
const pollIntervalMs = 15_000;
/// An open discrepancy has an alert for this many days after it was reported.
const newDiscrepancyDays = 7;
/// More new discrepancies than this share one alert.
const alertsMax = 2;

/// Renders links to what the participant has issued and received since yesterday. An applicant for membership may read
/// neither.
async function recentWork(ledger: Ledger, {party, kind}: Key): Promise<Child> {
  if (kind === 'observer') return null;
  const yesterday = new Date(Date.parse(ledger.status.ledger_time) - dayMs).toISOString().slice(0, 10);
  const total =
      async (text: TextKey, query: Omit<Query<'certificates'>, 'order'|'sums'>, weight: ColumnName<'certificates'>) => {
    const sums = await ledger.sums('certificates', query);
    return link(certificatesPage(query), translate(text, {count: count(sums['rows']), carats: amount(sums[weight])}));
  };
  return Promise.all([
    total('yesterday_issued', {exporter: party, 'issued.from': yesterday}, 'weight_centicarats'),
    total('yesterday_received', {importer: party, 'received.from': yesterday}, 'received_centicarats')
  ].map(unlessForbidden));
}

function headActions({kind, exporting, importing}: Key, hasPaperPartners: boolean): Child {
  const button = (href: string, ...text: Child[]) => h('a', {href, class: 'btn'}, text);
  return [
    importing && hasPaperPartners ? button('/import?record', translate('queue_record_printed')) : null,
    kind === 'body' || kind === 'root' ? button('/import', translate('register_title')) : null,
    exporting ? button('/new', icon('plus'), translate('queue_new_certificate')) : null
  ];
}

/// Returns the lists in the order of their tabs. An office's usual lists have a tab even when they are empty. All other
/// keys start with the tasks that do not concern goods.
function listsOf(ledger: Ledger, key: Key, work: Work, current: ListName|undefined): ListName[] {
  const isOffice = key.kind === 'body';
  const isUsual: Partial<Record<ListName, boolean>> = {
    arrivals: key.importing,
    to_ship: key.exporting,
    applications: key.exporting && isOwnOfficer(ledger),
    discrepancies: isOffice,
    overdue: true,
    other: !isOffice
  };
  const names = new Set<ListName>(isOffice ? listNames : ['other', ...listNames]);
  return [...names].filter((name) => isUsual[name] || name === current || countOf(work, name) > 0);
}

function alertOf(title: string, details: string[], address: string, action: TextKey): HTMLElement {
  const text = h('p', {class: 'grow'}, h('b', {}, title), details.map((detail) => [' ', h('bdi', {}, detail)]));
  return alertBox('attention', h('div', {class: 'row'}, text, link(address, translate(action))));
}

function incompleteAlert(retry: () => void): HTMLElement {
  const text = h('p', {class: 'grow'}, translate('queue_incomplete'));
  return alertBox('attention', h('div', {class: 'row'}, text, retryButton(retry)));
}

export class QueuePage {
  private readonly isWholeParticipant = choiceInAddress('scope', ['all']) === 'all';
  private name = choiceInAddress('list', listNames);
  private readonly signal = navigationSignal();
  private list: TaskList|undefined;
  private pager: ListPager|undefined;
  private readonly pages = h('div', {class: 'pages'});
  private readonly alerts = h('div', {class: 'stack', 'aria-live': 'polite'});
  private readonly tabs = h('div');
  private readonly recent = h('p', {class: 'row recent'});
  /// The HTML that each of these places shows, so that a place is redrawn only when it changes.
  private readonly drawn = new Map<HTMLElement, string>();
  private duties: Duties = {rows: [], office: undefined};
  private countries = new Map<string, string>();
  private hasPaperPartners = false;
  /// The updates run one after another, so that an older result cannot replace a newer one.
  private updates = Promise.resolve();

  constructor(private readonly ledger: Ledger, private readonly key: Key, private readonly page: HTMLElement) {}

  /// Loads and shows everything. The first call also starts to poll the private records. Throws Refusal.
  async update(): Promise<void> {
    const isFirst = !this.list;
    await this.inTurn(async () => {
      const [duties, participants, recent] = await Promise.all([
        loadDuties(this.ledger, this.isWholeParticipant), this.ledger.query('participants'),
        recentWork(this.ledger, this.key)
      ]);
      this.duties = duties;
      this.countries = namesByCode(participants);
      this.hasPaperPartners = participants.some(wasUnconnected);
      this.draw(this.recent, recent);
      await this.showWork();
    });
    if (isFirst && isOwnOfficer(this.ledger)) void this.poll();
  }

  private inTurn(update: () => Promise<void>): Promise<void> {
    const done = this.updates.then(update);
    this.updates = done.catch(() => undefined);
    return done;
  }

  private async poll(): Promise<void> {
    const {signal} = this;
    const update = async () => {
      await this.showWork();
      await this.showCount();
    };
    // After a failure, the page keeps its rows until the next attempt.
    for (await pause(pollIntervalMs, signal); !signal.aborted; await pause(pollIntervalMs, signal))
      await (isIncomplete() ? this.retry() : this.inTurn(update).catch(() => undefined));
  }

  /// Loads everything again, and keeps the filter and the ticked rows. The notice above the page reports a failure.
  private retry(): Promise<void> {
    const update = async () => {
      await this.update();
      await this.showCount();
    };
    return updatePage(update).catch(() => undefined);
  }

  private async showCount(): Promise<void> {
    const pending = await pendingCount(this.ledger);
    if (!this.signal.aborted) showPendingCount(pending);
  }

  private async showWork(): Promise<void> {
    const {ledger, key} = this;
    const [work, companies] = await Promise.all([loadWork(ledger, this.duties), loadCompanyNames(ledger)]);
    const lists = listsOf(ledger, key, work, this.name);
    const name = this.name ??= lists.find((one) => countOf(work, one) > 0) ?? lists[0] ?? 'other';
    const pager = this.pager ??= new ListPager(ledger, name);
    const rows = await pager.rows(
        this.duties.long, {countries: this.countries, companies}, (id) => this.list?.isSelected(id) ?? false);
    const {tasks, names} = await this.describe(work, name, rows, companies);
    this.list ??= this.begin(name);
    this.list.show(tasks, countOf(work, name), work.incomplete.has(name), pager.search);
    this.draw(this.pages, pager.notice());
    this.draw(this.tabs, tabs(translate('queue_lists'), lists.map((one) => this.tabOf(one, work))));
    this.draw(this.alerts, [
      name === 'discrepancies' ? null : this.discrepancyAlerts(work, names),
      work.incomplete.size > 0 ? incompleteAlert(() => void this.retry()) : null
    ]);
  }

  /// Returns the tasks of a list, including `rows` of a long queue, and the names in them.
  private async describe(work: Work, name: ListName, rows: Duty[], current: Names['companies']):
      Promise<{tasks: Task[], names: Names}> {
    const shown = withDuties(work, name, rows);
    const numbers = certificatesIn(shown, name);
    const [assessments, companies] =
        await Promise.all([loadConcerns(this.ledger, numbers), current.on(this.ledger, numbers)]);
    const names = {countries: this.countries, companies, assessments};
    return {tasks: tasksOf(shown, name, this.key.party, names), names};
  }

  private async tasksToDownload(name: ListName): Promise<Task[]> {
    const {ledger, duties} = this;
    const [work, rows, companies] = await Promise.all([
      loadWork(ledger, duties), duties.long ? dutiesToDownload(ledger, duties.long, name) : [], loadCompanyNames(ledger)
    ]);
    return (await this.describe(work, name, rows, companies)).tasks;
  }

  private draw(place: HTMLElement, content: Child): void {
    const next = h('div', {}, content);
    if (this.drawn.get(place) === next.innerHTML) return;
    this.drawn.set(place, next.innerHTML);
    replaceKeepingFocus(place, [...next.childNodes]);
  }

  private addressOf(list: ListName, isWholeParticipant = this.isWholeParticipant): string {
    return `/today?list=${list}${isWholeParticipant ? '&scope=all' : ''}`;
  }

  private tabOf(name: ListName, work: Work): Tab {
    const {title, isUrgent = false} = layouts[name];
    const text = translate(name === 'other' && this.key.kind !== 'body' ? 'queue_tasks' : title);
    const counted = work.incomplete.has(name) ? null : countOf(work, name);
    return {address: this.addressOf(name), text, isCurrent: name === this.name, count: counted, isUrgent};
  }

  /// Draws the parts of the page that never change, and returns the empty list.
  private begin(name: ListName): TaskList {
    const {key, ledger} = this;
    const today = ledger.status.ledger_time.slice(0, 10);
    const maySign = name === 'arrivals' ? key.importing : key.exporting;
    const actions = maySign ? layouts[name].actions ?? [] : [];
    const search = afterTyping(() => {
      if (!this.signal.aborted)
        void this.inTurn(() => this.showWork()).catch((error: unknown) => this.list?.showSearchFailure(error));
    });
    const list = new TaskList(
        name, {today, draftButtons: (task) => this.draftButtons(task)}, actions, this.adviceIfEmpty(name),
        {search, allTasks: () => this.tasksToDownload(name)});
    const {office} = this.duties;
    const otherScope = link(
        this.addressOf(name, !this.isWholeParticipant), translate(office ? 'queue_all_offices' : 'queue_own_office'));
    const lead = [
      h('bdi', {}, office ?? this.countries.get(key.party) ?? key.party), ` · ${day(today)}`,
      office || (this.isWholeParticipant && key.kind === 'body') ? [' · ', otherScope] : null
    ];
    replace(
        this.page, pageHead(translate('nav_queue'), {lead, actions: headActions(key, this.hasPaperPartners)}),
        this.alerts, h('section', {class: 'card'}, this.tabs, this.pages, list.element), this.recent);
    return list;
  }

  private adviceIfEmpty(name: ListName): Child {
    const {party, exporting} = this.key;
    if (name === 'arrivals') return link(certificatesPage({importer: party}), translate('queue_view_imports'));
    if (name === 'to_ship' && exporting) return link('/new', translate('queue_issue_certificate'));
    return name === 'applications' && isOwnOfficer(this.ledger) ? link('/traders', translate('queue_invite_traders')) :
                                                                  null;
  }

  private discrepancyAlerts({discrepancies}: Work, names: Names): Child {
    const since = Date.parse(this.ledger.status.ledger_time) - newDiscrepancyDays * dayMs;
    const recent = discrepancies.map((one) => discrepancyTask(one, this.key.party, names))
                       .filter(({date = ''}) => Date.parse(date) >= since);
    if (recent.length > alertsMax) {
      const title = translate('queue_new_discrepancies', {count: count(recent.length)});
      return alertOf(title, [], this.addressOf('discrepancies'), 'queue_view_discrepancies');
    }
    return recent.map(
        ({subject, details = [], address = ''}) =>
            alertOf(translate('queue_new_discrepancy', {number: subject}), details, address, 'queue_view_certificate'));
  }

  private draftButtons({draft}: Task): Child {
    if (!draft) return null;
    const button = (text: TextKey, click: () => void) =>
        h('button', {type: 'button', id: `${text}-${draft.id}`, click}, translate(text));
    return [button('queue_review', () => this.review(draft)), button('queue_delete', () => this.drop(draft))];
  }

  private review(draft: Draft): void {
    if (draft.event['action'] === 'cert.issue') return navigate(`/new?draft=${draft.id}`);
    if (draft.event['action'] === 'stock.write_off') return navigate(`${writeOffFormPage}?draft=${draft.id}`);
    void openDraft(this.ledger, openStep(), draft.event, redraw, draft.id);
  }

  private drop({id}: Draft): void {
    void dropDraft(this.ledger, id).finally(redraw);
  }
}
