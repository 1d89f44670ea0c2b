// Sums up how a register compares with what partners recorded before the user's government connected.
import {Ledger, Refusal, tablePage} from '../api/ledger';
import {printedNumberOf} from '../formats/codes';
import {hundredths} from '../proof/wire';
import {certificateLink} from '../records/certificate_link';
import {Child, h, link} from '../ui/dom';
import {card, facts, padded} from '../ui/layout';
import {dataTable} from '../ui/table';
import {amount, count, day, translate} from '../words/words';

import {namedLines, shortened} from './register_lists';
import {openRows, Row} from './register_rows';

/// The row that issues a certificate already counts for its shipment.
const comparedRows = (rows: Row[]) =>
    rows.filter(({plan, source}) => plan?.before_connecting && source.event['action'] !== 'cert.ship');

/// Returns the ids of the unsettled entries that no row stands for, or undefined if the node cannot list them.
export async function findOnlyOnLedger(ledger: Ledger, rows: Row[]): Promise<string[]|undefined> {
  const flows = new Set<unknown>(
      comparedRows(rows).map(({source}) => source.event['action'] === 'cert.issue' ? 'export' : 'import'));
  if (flows.size === 0) return [];
  const inFile = new Set(rows.map(({plan, source}) => plan ? plan.values?.['id'] : source.event['number']));
  try {
    const {rows: entries} =
        await ledger.firstRows('before_connecting', {participant: ledger.key?.party ?? '', order: 'number'}, Infinity);
    return entries.filter(({flow, next}) => next && flows.has(flow))
        .map(({number}) => String(number))
        .filter((id) => !inFile.has(id) && !inFile.has(printedNumberOf(id)));
  } catch (error) {
    if (error instanceof Refusal) return undefined;
    throw error;
  }
}

/// Lists the exports whose goods may still count as opening stock, newest first. Renders nothing if there are none.
export function undrawnCard(rows: Row[]): Child {
  const marked = rows.map(({plan}) => plan?.values ?? {}).filter((values) => 'opening_lots' in values);
  if (marked.length === 0) return null;
  marked.sort((a, b) => String(b['issue_date']).localeCompare(String(a['issue_date'])));
  const remedy = marked[0]?.['write_off_date'] ?
      translate('register_undrawn_write_off', {kind: translate('name_never_there')}) :
      translate('register_undrawn_wait');
  const numberCell = (one: Record<string, string>) => [one['number'], h('p', {dir: 'auto'}, one['unclear_write_offs'])];
  const table = (some: Record<string, string>[]) => dataTable(
      [
        {label: translate('field_number'), cell: numberCell},
        {label: translate('field_issue_date'), cell: (one) => day(one['issue_date'])}, {
          label: translate('shares_carats'),
          isNumber: true,
          cell: (one) => amount(Number(hundredths(String(one['carats']))))
        },
        {label: translate('stock_lots'), cell: (one) => one['opening_lots'] || translate('not_reported')}
      ],
      some);
  return card(
      translate('chain_lot'),
      [padded(h('p', {}, h('b', {}, translate('register_undrawn'))), h('p', {}, remedy)), shortened(marked, table)]);
}

/// Renders nothing unless a row dates from before the connection.
export function historyCard(ledger: Ledger, rows: Row[], onlyOnLedger: string[]|undefined): Child {
  const compared = comparedRows(rows);
  if (compared.length === 0) return null;
  const linesThatAre = (result: string) => {
    const lines = compared.filter(({plan}) => plan?.before_connecting === result).map(({line}) => line);
    return count(lines.length) + (lines.length > 0 ? ` (${namedLines(lines)})` : '');
  };
  const attests = openRows(compared).some(({plan}) => plan?.step === 'attest');
  const hasReceipts = compared.some(({plan}) => plan?.why === 'receipt_recorded');
  const issues =
      compared.some(({plan, event}) => plan?.before_connecting === 'only_in_file' && event['action'] === 'cert.issue');
  const missing = onlyOnLedger?.length ?
      [
        h('p', {}, translate('register_history_missing')),
        shortened(onlyOnLedger, (some) => h('p', {class: 'row'}, some.map(certificateLink)))
      ] :
      null;
  const content = [
    facts([
      [translate('register_history_matching'), linesThatAre('matching')],
      [translate('register_history_differing'), linesThatAre('differing')],
      [translate('register_history_in_file'), linesThatAre('only_in_file')],
      [translate('register_history_on_ledger'), onlyOnLedger ? count(onlyOnLedger.length) : translate('not_reported')]
    ]),
    padded(
        attests ? h('p', {}, h('b', {}, translate('register_history_attests'))) : null,
        hasReceipts ? h('p', {}, translate('register_history_receipts')) : null,
        issues ? h('p', {}, translate('register_history_ship')) : null, missing,
        h('p', {class: 'noprint'},
          link(
              tablePage('before_connecting', {participant: ledger.key?.party ?? ''}),
              translate('register_history_all'))))
  ];
  return card(translate('table_of_before_connecting'), content, null, 'paper-history');
}
