// Who may enter a write-off, and how one appears on a page. The rows are those of the table `written_off`.
import {Ledger, Row} from '../api/ledger';
import {isCertificateId} from '../formats/codes';
import {hundredths} from '../proof/wire';
import {Child, h} from '../ui/dom';
import {card, facts} from '../ui/layout';
import {capitalized, carats, day, translate, translateCount} from '../words/words';

import {certificateLink} from './certificate_link';
import {Names} from './correction_changes';
import {choiceLabel} from './labels';
import {originsIn, originsText, territoryName} from './origins';

export const writeOffsPage = '/stock?list=write-offs';
export const writeOffFormPage = '/stock/write-off';
/// A longer list of sources is folded.
const shownSourcesMax = 2;

export const hasWriteOffs = (ledger: Ledger) => ledger.supports({since: 5});
export const mayWriteOff = (ledger: Ledger) => hasWriteOffs(ledger) && ledger.key?.kind === 'body';

export function originsOfRow(row: Row, {participants}: Names): string {
  return capitalized(originsText(originsIn(row), (code) => territoryName(code, participants)));
}

export function writeOffSources({sources, allocated}: Row): Child {
  const items = String(sources ?? '').split('; ').filter(Boolean).map((entry) => {
    const [source = '', weight = '0'] = entry.split(':');
    const name = isCertificateId(source) ? certificateLink(source) : h('bdi', {}, source);
    return h('li', {}, name, ' · ', h('bdi', {class: 'whole'}, carats(Number(hundredths(weight)))));
  });
  const list = h('ul', {}, items);
  const summary = h('summary', {}, translateCount('stock_view_lots', items.length));
  return [
    allocated ? h('small', {}, translate('allocated_mark')) : null,
    items.length > shownSourcesMax ? h('details', {}, summary, list) : list
  ];
}

/// Returns undefined unless `record` is the state key of a write-off. Throws Refusal.
export async function loadWriteOff(ledger: Ledger, record: string): Promise<Row|undefined> {
  const [kind, id = ''] = record.split('/');
  return kind === 'write-off' ? (await ledger.query('written_off', {id}))[0] : undefined;
}

export function writeOffCard(row: Row, names: Names): HTMLElement {
  const {kind, weight_centicarats: weight, trader, write_off_date: date, cause} = row;
  const pairs: [string, Child][] = [
    [choiceLabel(String(kind)), carats(weight)],
    [translate('list_date'), day(date)],
    [translate('field_stock_trader'), trader && h('bdi', {}, names.companies.ofTrader(trader))],
    [translate('stock_origin'), originsOfRow(row, names)],
    [translate('field_sources'), writeOffSources(row)],
    [translate('field_stock_write_off_cause'), cause && h('bdi', {}, cause)],
  ];
  return card(translate('kind_write_off'), facts(pairs));
}
