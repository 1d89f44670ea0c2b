// Renders where a certificate's goods came from and went to: the chain of custody, the shares of each origin, and the
// production notes back to the mining licence.
import {Ledger, Refusal, Row} from '../api/ledger';
import {certificateLink} from '../parts/certificate_link';
import {originNames, originsIn, territoryName} from '../parts/origins';
import {isOneSided} from '../parts/vouching';
import {Child, h, link, svg} from '../ui/dom';
import {card} from '../ui/layout';
import {tag} from '../ui/status';
import {amount, carats, day, percent, TextKey, translate, translateName} from '../words/words';

/// The rows of the tables `trace`, `shares` and `mining_trace` for one certificate.
export interface Custody {
  steps: Row[];
  shares: Row[];
  mining: Row[];
}

/// Loads a certificate's custody. Throws Refusal.
export async function loadCustody(ledger: Ledger, number: string): Promise<Custody> {
  const steps = await ledger.query('trace', {number});
  // The local console may relay to a node of an older release, which has only the table `trace`.
  const optional = (table: string) => ledger.query(table, {number}).catch((error: unknown) => {
    if (error instanceof Refusal && ['NOT_FOUND', 'BAD_REQUEST'].includes(error.reason)) return [];
    throw error;
  });
  const [shares, mining] = await Promise.all([optional('shares'), optional('mining_trace')]);
  return {steps, shares, mining};
}

const labelled = (name: string, value: string) => `${translateName(name)}: ${value}`;

function stepBox(step: Row, known: Map<string, string>): HTMLElement {
  const name = (code: Row[string]) => territoryName(String(code), known);
  const origins = originNames(originsIn(step), name).join(', ');
  const {vouched_by: voucher, receipt_vouched_by: receiptVoucher} = step;
  const lines = [
    step['exporter'] && translate('route', {exporter: name(step['exporter']), importer: name(step['importer'])}),
    step['drawn_centicarats'] && carats(step['drawn_centicarats']),
    origins && labelled('origin', origins),
    voucher && labelled('vouched_by', translateName(String(voucher))),
    isOneSided(receiptVoucher) && labelled('receipt_vouched_by', translateName(String(receiptVoucher))),
    step['continues'] && translate('custody_continues'),
  ];
  return h(
      'li', {class: step['depth'] === 0 ? 'this' : ''},
      step['state'] ? certificateLink(step['number']) : `${step['number']} (${translate('lot')})`,
      lines.map((line) => line ? h('small', {}, ` ${line}`) : null),
      ['contested', 'presented_twice'].map((flag) => step[flag] ? [' ', tag('blocked', translateName(flag))] : null));
}

/// Renders the chain of custody in columns: the sources, this certificate, and then its re-exports.
function chain(steps: Row[], known: Map<string, string>): HTMLElement|null {
  if (steps.every((step) => step['depth'] === 0)) return null;
  const depths = [...new Set(steps.map((step) => Number(step['depth'])))].sort((one, other) => one - other);
  const column = (depth: number) =>
      h('div', {}, depth === 0 ? null : h('h3', {}, translate(depth < 0 ? 'came_from' : 'went_to')),
        h('ul', {}, steps.filter((step) => Number(step['depth']) === depth).map((step) => stepBox(step, known))));
  return card(
      translate('custody'),
      h('div', {class: 'pad custody', tabindex: 0, role: 'region', 'aria-label': translate('custody')},
        depths.map(column)));
}

function shareBar(basisPoints: Row[string]): SVGElement {
  const bar = (width: string, style: string) => svg('rect', {width, height: 8, rx: 2, class: style});
  return svg(
      'svg', {class: 'share-bar', 'aria-hidden': 'true'}, bar('100%', 'track'),
      bar(`${Number(basisPoints ?? 0) / 100}%`, 'part'));
}

function shareTable(title: TextKey, rows: Row[], nameOf: (row: Row) => string): HTMLElement|null {
  if (rows.length === 0) return null;
  const line = (row: Row) =>
      h('tr', {}, h('td', {}, nameOf(row)), h('td', {class: 'desktop'}, shareBar(row['basis_points'])),
        h('td', {class: 'n'}, amount(row['centicarats'])),
        h('td', {class: 'n'}, h('b', {}, percent(row['basis_points']))));
  const headings =
      [translate('compare_weight'), translate('shares_share')].map((name) => h('th', {scope: 'col', class: 'n'}, name));
  return h(
      'table', {class: 'shares'},
      h('thead', {}, h('tr', {}, h('th', {scope: 'col'}, translate(title)), h('td', {class: 'desktop'}), headings)),
      h('tbody', {}, rows.map(line)));
}

/// Renders the shares by origin, by voucher and by mining zone. Goods that were never mixed have no shares to show.
function shareTables({steps, shares}: Custody, known: Map<string, string>): HTMLElement|null {
  const ofKind = (kind: string) => shares.filter((row) => row['kind'] === kind);
  const hasZones = ofKind('zone').some(({name}) => name !== 'unknown');
  if (shares.length === 0 || !(hasZones || steps.some(({depth}) => Number(depth) < 0))) return null;
  const origin = (row: Row) => {
    const names = originNames(originsIn(row), (code) => territoryName(code, known));
    return names.length > 1 ? translate('shares_either', {list: names.join(', ')}) : names.join();
  };
  const zone = ({name}: Row) => name === 'unknown' ? translate('name_not_known') : String(name);
  return h('div', {id: 'shares'}, card(translate('shares_title'), [
             shareTable('details_origin', ofKind('origin'), origin),
             shareTable('name_vouched_by', ofKind('voucher'), ({name}) => translateName(String(name))),
             shareTable('mining_zone', hasZones ? ofKind('zone') : [], zone),
             h('footer', {}, h('small', {}, translate('shares_method')))
           ]));
}

const noteKinds: Partial<Record<string, TextKey>> = {
  certificate: 'mining_certificate',
  purchase: 'mining_purchase',
  production: 'mining_production',
};

function miningLine(row: Row): HTMLElement {
  const {kind, record, licence} = row;
  const details: Child[] = [
    carats(row['share_centicarats']),
    row['drawn_by'] ? `${translate('went_to')} ${row['drawn_by']}` : null,
    licence ? [`${translateName('licence')} `, link(`/record/licence/${licence}`, licence)] : null,
    row['holder'],
    row['zone'] ? `${translate('mining_zone')} ${row['zone']}` : null,
    row['mined'] ? `${translate('mined')} ${day(row['mined'])}` : null,
  ];
  return h(
      'li', {}, h('strong', {}, translate(noteKinds[String(kind)] ?? 'name_record')), ' ',
      kind === 'certificate' ? certificateLink(record) : h('bdi', {}, record),
      h('small', {}, details.filter(Boolean).map((detail, at) => [at > 0 ? ' · ' : '', detail])),
      row['licence_revoked'] ? tag('blocked', translate('mining_revoked')) : null);
}

function miningList(rows: Row[]): HTMLElement|null {
  if (rows.length === 0) return null;
  return h('div', {id: 'mining'}, card(translate('mining_title'), [
             h('ul', {class: 'list'}, rows.map(miningLine)), h('footer', {}, h('small', {}, translate('mining_text')))
           ]));
}

/// Renders the sections that have any content. `known` maps participant codes to names.
export function custodySections(custody: Custody, known: Map<string, string>): Child {
  return [shareTables(custody, known), chain(custody.steps, known), miningList(custody.mining)];
}
