// Requests the check of a certificate, and renders the parts that concern numbers which are not simply on the ledger.
import {Ledger, Query, Row, Table} from '../api/ledger';
import {Assessment, assessmentIn} from '../concerns/concern';
import {printedNumberOf} from '../formats/codes';
import {h, link} from '../ui/dom';
import {translate} from '../words/words';

import {Change, Changes} from './changes';

/// Returns the row of /v1/check, which is empty if the node sent none, the concerns and the changes. Throws Refusal.
export async function loadCheck(ledger: Ledger, query: Query<'check'>): Promise<[Row<'check'>, Assessment, Changes]> {
  const response: Table<Row<'check'>>&Partial<Assessment>&{changes?: Change[], later_changes?: Change[]} =
      await ledger.table('check', query);
  return [
    response.rows[0] ?? {} as Row<'check'>, assessmentIn(response),
    {amended: response.changes ?? [], later: response.later_changes ?? []}
  ];
}

/// Returns true if a node's check left out facts that an officer's full check has. Its result must not be green.
export function isPartialCheck({unchecked, not_examined: unexamined = []}: Assessment): boolean {
  return unchecked.length > 0 || unexamined.includes('notes');
}

/// Returns the ids of all certificates that have the number of a /v1/check row.
export function idsOf(checked: Partial<Row<'check'>>): string[] {
  return String(checked['ids'] ?? '').split(', ').filter(Boolean);
}

/// Renders links to all certificates that share the checked number, or returns null unless there are several.
export function recordList(checked: Partial<Row<'check'>>): HTMLElement|null {
  const ids = idsOf(checked);
  if (ids.length < 2) return null;
  return h(
      'div', {id: 'records'}, h('p', {}, translate('records_several')),
      h('ul', {}, ids.map((id) => h('li', {}, link(`/certificate/${id}`, id)))));
}

/// For an importing office, renders the link to the form that records the checked certificate. Returns null if the
/// exporter issued it on the ledger.
export function recordButton({key}: Ledger, checked: Row<'check'>): HTMLElement|null {
  const number = printedNumberOf(String(checked['id'] ?? checked['number']));
  const records = idsOf(checked).filter((id) => id !== number);
  if (!key?.importing || (checked['verdict'] !== 'not_connected' && records.length === 0)) return null;
  const isOwn = records.some((id) => id.startsWith(`${number}-${key.party}`));
  return h(
      'p', {},
      h('a', {href: `/import/${number}`, class: isOwn ? 'button quiet' : 'button'}, translate('do_cert_record')));
}
