// The officer's list of traders.
import {Ledger} from '../api/ledger';
import {Child, h, link, replace} from '../ui/dom';
import {icon} from '../ui/icons';
import {emptyState, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {count, translate} from '../words/words';

import {Directory, statusLabel, statusTag, Trader, traderName, traderPage, TraderStatus, traderStatus, traderStatuses} from './directory';
import {inviteNewTrader} from './invitations';

/// The list shows at most this many traders. The filter finds the others.
const rowsMax = 200;

type Listed = Trader&{status: TraderStatus};

/// Renders the explanation for a node that has no company records for the signed-in officer.
export function missingRecordsAlert({hasOfficeRecords}: Directory): Child {
  return hasOfficeRecords ? null : alertBox('progress', translate('no_office_records'));
}

/// Returns the text in lower case and without accents.
function folded(text: string): string {
  return text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
}

function matches({id, company}: Trader, filter: string): boolean {
  const text = folded([id, company?.name, company?.email, company?.phone].join(' '));
  return folded(filter).split(/\s+/).every((word) => text.includes(word));
}

function nameCell({id, company}: Trader): Child {
  if (company) return link(traderPage(id), h('bdi', {}, company.name));
  return [link(traderPage(id), id), h('small', {}, translate('company_name_unknown'))];
}

function contactCell({company}: Trader): Child {
  return [company?.email, company?.phone].map((text) => text ? h('div', {}, h('bdi', {dir: 'ltr'}, text)) : null);
}

function reviewLink({id, status}: Listed): Child {
  const needsReview = status === 'submitted' || status === 'needs_second_approval';
  return needsReview ? h('a', {href: traderPage(id), class: 'btn'}, translate('queue_review')) : null;
}

function table(rows: Listed[]): Child {
  const action = translate('actions');
  const columns: Column<Listed>[] = [
    {label: translate('list_company'), cell: nameCell, isUnlabelled: true},
    {label: translate('field_trader'), cell: ({id}) => h('span', {class: 'whole'}, id)},
    {label: translate('contact_column'), cell: contactCell, isUnlabelled: true},
    {label: translate('record_state'), cell: ({status}) => statusTag(status)},
    {label: action, header: h('span', {class: 'sr'}, action), cell: reviewLink, isUnlabelled: true, isNumber: true},
  ];
  return dataTable(columns, rows);
}

function listCard(all: Listed[]): HTMLElement {
  const results = h('div');
  const summary = h('small', {role: 'status'});
  const update = () => {
    const found = all.filter((one) => matches(one, text.value) && ['', one.status].includes(status.value));
    const shown = found.slice(0, rowsMax);
    replace(results, found.length > 0 ? table(shown) : emptyState(translate('no_traders_match')));
    replace(summary, translate('traders_shown', {shown: count(shown.length), total: count(all.length)}));
  };
  const label = translate('filter_traders');
  const text: HTMLInputElement = h(
      'input', {type: 'search', name: 'filter', class: 'grow', placeholder: label, 'aria-label': label, input: update});
  const present = traderStatuses.filter((one) => all.some((trader) => trader.status === one));
  const status: HTMLSelectElement =
      h('select', {name: 'status', 'aria-label': translate('record_state'), change: update},
        h('option', {value: ''}, translate('all_trader_statuses')),
        present.map((value) => h('option', {value}, statusLabel(value))));
  update();
  return h(
      'section', {class: 'card traders'}, h('header', {class: 'row noprint'}, text, status), results,
      h('footer', {}, summary));
}

export function showTraderList(ledger: Ledger, page: HTMLElement, directory: Directory): void {
  const rank = ({status}: Listed) => traderStatuses.indexOf(status);
  const all = directory.traders.map((trader) => ({...trader, status: traderStatus(ledger, trader)}))
                  .sort((one, other) => rank(one) - rank(other) || traderName(one).localeCompare(traderName(other)));
  const click = () => inviteNewTrader(ledger, directory);
  const invite = h('button', {type: 'button', class: 'primary', click}, icon('plus'), translate('invite_trader'));
  replace(
      page,
      pageHead(
          translate('nav_traders'),
          {lead: translate('traders_lead'), actions: directory.hasOfficeRecords ? invite : null}),
      missingRecordsAlert(directory),
      all.length > 0 ? listCard(all) : h('div', {class: 'card'}, emptyState(translate('no_traders'))));
}
