// The search field and the download button of "My shipments", and the search results at /my?text=TEXT.
import {loadCompanyNames} from '../api/company_names';
import {Ledger} from '../api/ledger';
import {isOwnTrader, remarks} from '../api/office';
import {optional} from '../api/optional_data';
import {localizedNames} from '../api/participant_names';
import {downloadNote} from '../concerns/download_note';
import {loadConcerns} from '../concerns/load';
import {downloadButton} from '../tables/table_view';
import {append, Child, h, link, replace} from '../ui/dom';
import {field} from '../ui/fields';
import {card, emptyState, pageHead} from '../ui/layout';
import {navigate} from '../ui/router';
import {alertBox} from '../ui/status';
import {count, translate} from '../words/words';

import {matchesTable} from './lists';
import {saveShipments} from './shipment_file';
import {loadReferences, newestMatches, referenceTexts} from './shipment_search';

const searchLettersMax = 200;

export const searchedText = () => new URLSearchParams(location.search).get('text')?.trim() ?? '';

function searchBar(ledger: Ledger, text: string): HTMLElement {
  const input = h('input', {type: 'search', name: 'text', value: text, maxlength: searchLettersMax});
  const submit = (event: Event) => {
    event.preventDefault();
    const typed = input.value.trim();
    navigate(typed ? `/my?${new URLSearchParams({text: typed})}` : '/my');
  };
  const label = translate(isOwnTrader(ledger) ? 'my_search' : 'my_search_without_names');
  return h(
      'form', {id: 'shipment-search', class: 'noprint', role: 'search', 'data-restored': true, submit},
      field(label, input, {unit: h('button', {type: 'submit'}, translate('find'))}),
      h('div', {class: 'row'}, downloadNote(),
        downloadButton(() => saveShipments(ledger, text), translate(text ? 'my_download_found' : 'my_download_all'))));
}

/// Draws the page around its search field. An update leaves that field in place, so that it does not interrupt typing
/// or a download.
export function drawWithSearch(ledger: Ledger, page: HTMLElement, head: HTMLElement, ...lists: Child[]): void {
  const bar = page.querySelector(':scope > #shipment-search');
  if (!bar) return replace(page, head, searchBar(ledger, searchedText()), lists);
  for (const other of [...page.childNodes])
    if (other !== bar) other.remove();
  bar.before(head);
  append(page, lists);
}

/// Throws Refusal.
export async function showMatches(ledger: Ledger, page: HTMLElement, text: string): Promise<void> {
  const [countries, references, discrepancies] = await Promise.all(
      [localizedNames(ledger), loadReferences(ledger), isOwnTrader(ledger) ? optional(remarks(ledger), []) : []]);
  const {rows, more} = await newestMatches({ledger, text, countries, references});
  const [companies, assessments] =
      await Promise.all([loadCompanyNames(ledger, rows), loadConcerns(ledger, rows.map(({number}) => String(number)))]);
  const context = {ledger, companies, countries, discrepancies, assessments};
  const results = card(
      translate('search_title'),
      rows.length > 0 ? matchesTable(context, rows, (row) => referenceTexts(references, row)) :
                        emptyState(translate('my_no_match', {text})),
      link('/my', translate('my_clear_search')));
  results.id = 'matches';
  results.classList.add('trader-list');
  drawWithSearch(
      ledger, page, pageHead(translate('nav_my')),
      more ? alertBox('progress', translate('my_more_matches', {count: count(rows.length)})) : null, results);
}
