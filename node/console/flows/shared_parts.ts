// What the pages /flows and /stones share: their notes on the method, their download, and their refusals.
import {fetchBytes, Ledger, Refusal, TableName, UrlQuery, withQuery} from '../api/ledger';
import {withPartialTotals} from '../api/unconnected';
import {downloadButton} from '../tables/table_view';
import {addressProblem, UnreadableAddress} from '../ui/address';
import {Child, h, link} from '../ui/dom';
import {card, emptyState} from '../ui/layout';
import {saveFile} from '../ui/save_file';
import {alertBox} from '../ui/status';
import {count, TextKey, translate} from '../words/words';

/// Renders the notice that some trade is missing in `year`, or in any year if that is undefined. Throws Refusal.
export async function coverageNotice(ledger: Ledger, year?: string): Promise<Child> {
  if ((await withPartialTotals(ledger, year)).length === 0) return null;
  return alertBox(
      'progress', translate('flows_unconnected'), ' ', link('/participants', translate('nav_participants')));
}

/// `height` is the block that the figures reflect.
export function unverifiedNote(height: number|undefined): HTMLElement {
  return h(
      'small', {}, translate('flows_note_unverified', {height: count(height)}), ' ',
      link('/audit', translate('front_audit')));
}

/// Renders the limits of the figures. `own` is the page's own note.
export function methodCard(own: TextKey): HTMLElement {
  const notes: TextKey[] =
      ['flows_note_calculated', own, 'flows_note_undivided', 'flows_note_allocated', 'flows_note_allocated_lots'];
  return card(
      translate('flows_notes'),
      h('ul', {id: 'method', class: 'list'}, notes.map((note) => h('li', {}, translate(note)))));
}

/// Renders a button that downloads all rows. The node writes the file, because it calculates these tables again for
/// each page of rows.
export function sheetButton(ledger: Ledger, table: TableName, query: UrlQuery): HTMLElement {
  const name = [table, ...Object.entries(query).flat()].join('-');
  const path = withQuery(`/v1/${table}`, {...query, format: 'sheet'});
  return downloadButton(async () => saveFile(`${name}.csv`, [await fetchBytes(ledger, path)], 'text/csv'));
}

export function emptyCard(text: string, next?: Child): HTMLElement {
  return h('div', {class: 'card'}, emptyState(text, next));
}

/// Explains why the node refused a query. Throws any other error again.
export function whyRefused({key}: Ledger, error: unknown): HTMLElement {
  if (error instanceof UnreadableAddress) return addressProblem(error);
  if (!(error instanceof Refusal) || error.isFailure) throw error;
  if (error.reason === 'NOT_A_PARTICIPANT') {
    const published = link('/figures?list=published', translate('front_published'));
    return emptyCard(
        translate('front_totals_restricted'), [key ? null : [link('/signin', translate('sign_in')), ' · '], published]);
  }
  if (error.reason === 'NOT_FOUND') {
    if (error.field !== 'licence' && error.field !== 'area') throw error;
    return emptyCard(translate('no_such_record'));
  }
  return emptyCard(
      translate('flows_bad_address'),
      [link('/flows', translate('list_clear_filters')), h('small', {}, h('bdi', {}, error.message))]);
}
