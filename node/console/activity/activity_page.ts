// The page on which administrators search and download the activity log. Each search has its own address.
import {activityKinds, searchActivity} from '../api/activity';
import {Ledger, Refusal} from '../api/ledger';
import {downloadButton, saveCsv} from '../tables/table_view';
import {refusedParameter, refuseOtherParameters} from '../ui/address';
import {Child, h, link, replace} from '../ui/dom';
import {field} from '../ui/fields';
import {emptyState, pageHead} from '../ui/layout';
import {navigate} from '../ui/router';
import {count, translate} from '../words/words';

import {activityRows, activityTable} from './entries';

type Filter = Record<string, string>;

const pageEntries = 50;
const downloadEntriesMax = 200_000;

function addressOf(filter: Filter): string {
  return `/activity?${new URLSearchParams(filter)}`;
}

function filterForm(filter: Filter): HTMLElement {
  const input = (type: string, name: string) => h('input', {type, name, value: filter[name]});
  const kinds = activityKinds.map(
      (kind) => h('option', {value: kind, selected: kind === filter['kind']}, translate(`activity_kind_${kind}`)));
  const [from, to] = [input('date', 'from'), input('date', 'to')];
  const change = () => to.min = from.value;
  const submit = (event: Event) => {
    event.preventDefault();
    const entered = [...new FormData(form)].map(([name, value]) => [name, String(value).trim()]);
    navigate(addressOf(Object.fromEntries(entered.filter(([, value]) => value)) as Filter));
  };
  const form: HTMLFormElement =
      h('form', {class: 'pad certificate-filters activity noprint', submit, change},
        field(translate('activity_search'), input('search', 'text')),
        field(
            translate('activity_kind'),
            h('select', {name: 'kind'}, h('option', {value: ''}, translate('library_all')), kinds)),
        field(translate('activity_from'), from), field(translate('activity_to'), to),
        h('button', {type: 'submit', class: 'primary'}, translate('find')));
  return form;
}

async function download(ledger: Ledger, filter: Filter): Promise<void> {
  const entries = await searchActivity(ledger, filter, downloadEntriesMax + 1);
  if (entries.length > downloadEntriesMax)
    throw new Error(translate('activity_too_many', {count: count(downloadEntriesMax)}));
  await saveCsv('activity.csv', activityRows(entries));
}

async function results(ledger: Ledger, filter: Filter, olderThan?: string): Promise<Child> {
  const found = await searchActivity(
      ledger, olderThan === undefined ? filter : {...filter, older_than: olderThan}, pageEntries + 1);
  if (found.length === 0)
    return emptyState(translate('activity_none'), link('/activity', translate('activity_view_all')));
  const older = addressOf({...filter, older_than: String(found[pageEntries - 1]?.id)});
  const links = [
    olderThan ? link(addressOf(filter), translate('activity_newest')) : null,
    found.length > pageEntries ? link(older, translate('activity_older')) : null
  ];
  return [
    activityTable(found.slice(0, pageEntries)), links.some(Boolean) ? h('p', {class: 'pad row noprint'}, links) : null
  ];
}

export async function showActivity(ledger: Ledger, page: HTMLElement): Promise<void> {
  const title = translate('nav_activity');
  if (!['administrator', 'root'].includes(ledger.key?.kind ?? ''))
    return replace(page, pageHead(title), h('p', {class: 'warning'}, translate('activity_forbidden')));
  refuseOtherParameters(['text', 'kind', 'from', 'to', 'older_than']);
  const {older_than: olderThan, ...filter} = Object.fromEntries(new URLSearchParams(location.search));
  const found = await results(ledger, filter, olderThan).catch((error: unknown) => {
    throw error instanceof Refusal && refusedParameter(error) || error;
  });
  replace(
      page,
      pageHead(title, {lead: translate('activity_lead'), actions: downloadButton(() => download(ledger, filter))}),
      h('section', {class: 'card'}, filterForm(filter), found));
}
