// The search field and the filters of the certificate list. Every change leads to a URL that can be bookmarked.
import {Query} from '../api/ledger';
import {certificatesPage} from '../frame/search';
import {originChoices} from '../records/origins';
import {h, link} from '../ui/dom';
import {field} from '../ui/fields';
import {monthField} from '../ui/month_field';
import {navigate} from '../ui/router';
import {language, TextKey, translate} from '../words/words';

import {conditionText, PagedQuery} from './paging';

const orders: [string, TextKey][] = [
  ['', 'list_sort_newest'], ['issued', 'list_sort_oldest'], ['-weight_centicarats', 'queue_sort_weight'],
  ['number', 'queue_sort_number']
];
/// The conditions that have a control. The others come from links, and can only be removed.
const controlled = ['text', 'mined_in', 'exporter', 'importer', 'state', 'month'];

/// The name of the control that caused the last navigation. It gets the focus again on the new page.
let lastUsed = '';

function select(name: string, choices: [string, string][], value = ''): HTMLSelectElement {
  // A link may have a value that is not among the choices.
  const all = choices.some(([one]) => one === value) ? choices : [...choices, [value, value]];
  return h('select', {name}, all.map(([one, text]) => h('option', {value: one, selected: one === value}, text)));
}

/// Returns pairs of a code and a name, in the alphabetical order of the user's language.
export function sortedByName(names: Map<string, string>): [string, string][] {
  return [...names].sort(([, one], [, other]) => one.localeCompare(other, language));
}

/// Renders a list of choices that begins with "All".
export function choiceFilter(label: TextKey, name: string, choices: [string, string][], value?: string): HTMLElement {
  return field(translate(label), select(name, [['', translate('library_all')], ...choices], value));
}

/// Renders the filters. `countries` and `states` map codes to localised names. `dates` limit the months.
export function certificateFilters(
    {conditions, order}: PagedQuery, countries: Map<string, string>, states: Map<string, string>,
    dates: [first: string, last: string]): HTMLElement {
  const others = Object.entries(conditions).filter(([name]) => !controlled.includes(name));
  const apply = (control: string) => {
    const chosen = [...new FormData(form)].filter(([, value]) => String(value).trim() !== '');
    lastUsed = control;
    navigate(certificatesPage(Object.fromEntries([...chosen, ...others]) as Query<'parcels'>));
  };
  const choice = (label: TextKey, name: string, choices: Map<string, string>) =>
      choiceFilter(label, name, sortedByName(choices), conditions[name]);
  const removal = ([name, value]: [string, string]) => {
    const {[name]: _, ...rest} = conditions;
    const text = conditionText(name, value, countries);
    const remove = link(certificatesPage({...rest, ...order}), translate('list_remove_filter'));
    return h('li', {class: 'tag'}, text, remove);
  };
  const submit = (event: Event) => {
    event.preventDefault();
    apply('text');
  };
  const change = ({target}: Event) => {
    const {name} = target as HTMLInputElement;
    if (name !== 'text') apply(name);
  };
  const text =
      h('input', {type: 'search', name: 'text', value: conditions['text'], placeholder: translate('list_search_hint')});
  const search = h('button', {type: 'submit', class: 'primary'}, translate('find'));
  const sorting = select('order', orders.map(([one, label]) => [one, translate(label)]), String(order['order'] ?? ''));
  const form: HTMLFormElement = h(
      'form', {class: 'pad certificate-filters noprint', submit, change},
      field(translate('list_search'), text, {unit: search}),
      choice('shares_origin', 'mined_in', originChoices(countries)), choice('field_exporter', 'exporter', countries),
      choice('list_importing_country', 'importer', countries), choice('record_state', 'state', states),
      monthField(translate('list_month'), 'month', ...dates, conditions['month']),
      field(translate('list_sort'), sorting), others.length > 0 ? h('ul', {class: 'row'}, others.map(removal)) : null);
  return form;
}

/// Returns the focus to the filter that the user has just changed.
export function focusLastFilter(page: HTMLElement): void {
  page.querySelector<HTMLElement>(`.certificate-filters [name="${lastUsed}"]`)?.focus({preventScroll: true});
  lastUsed = '';
}
