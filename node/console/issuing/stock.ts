// The stock that is available for re-export: what is left of each confirmed import and each lot of opening stock.
import {CompanyNames} from '../api/company_names';
import {Ledger, Row} from '../api/ledger';
import {hasStop} from '../concerns/concern';
import {Assessments} from '../concerns/load';
import {certificateLink} from '../records/certificate_link';
import {originNames, Origins, originsIn, territoryName} from '../records/origins';
import {isOneSided} from '../records/vouching';
import {Child, h} from '../ui/dom';
import {tag} from '../ui/status';
import {amount, translate} from '../words/words';

export interface Lot {
  source: string;  ///< the import's certificate, or the name of a lot of opening stock
  owner: string;   ///< the importing trader's pseudonym; empty if there is none
  ownerName: string;
  partnerName: string;  ///< the exporting participant; empty for opening stock
  origins: Origins;
  originNames: string[];
  since: string;
  leftCenticarats: number;
  vouchedBy: string;
  isFrozen: boolean;  ///< true while the exporter contests the certificate, so that nothing can be drawn
}

function lotOf(row: Row, countries: Map<string, string>, companies: CompanyNames): Lot {
  const origins = originsIn(row);
  return {
    source: String(row['source']),
    owner: String(row['owner'] ?? ''),
    ownerName: companies.ofTrader(row['owner']),
    partnerName: row['partner'] ? territoryName(String(row['partner']), countries) : '',
    origins,
    originNames: originNames(origins, (code) => territoryName(code, countries)),
    since: String(row['since'] ?? ''),
    leftCenticarats: Number(row['left_centicarats']),
    vouchedBy: String(row['vouched_by'] ?? ''),
    isFrozen: Boolean(row['frozen']),
  };
}

/// Returns the participant's stock, oldest first. A trader gets only its own lots. Throws Refusal.
export async function loadStock(
    ledger: Ledger, countries: Map<string, string>, companies: CompanyNames): Promise<Lot[]> {
  const {key} = ledger;
  const rows = await ledger.query('stock', {participant: key?.party ?? '', order: 'since'});
  return rows.map((row) => lotOf(row, countries, companies))
      .filter(({owner}) => key?.kind !== 'trader' || owner === key.holder);
}

const searchable = (text: string) => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

/// Returns the lots in which every word of `text` occurs, in any letter case and with or without accents.
export function lotsMatching(lots: Lot[], text: string): Lot[] {
  const words = searchable(text).split(/\s+/).filter(Boolean);
  return words.length === 0 ? lots : lots.filter(({source, owner, ownerName, partnerName, originNames: origins}) => {
    const all = searchable([source, owner, ownerName, partnerName, ...origins].join(' '));
    return words.every((word) => all.includes(word));
  });
}

/// Returns the origin that all of these sources share. Returns undefined if the goods are mixed, or if a source is not
/// in `stock`. The node derives origins too, but not under older rules versions.
export function sharedOrigin(stock: Lot[], sources: string[]): string|undefined {
  const origins = sources.map((source) => stock.find((lot) => lot.source === source)?.origins);
  const first = origins[0]?.codes[0];
  const isShared = origins.every((one) => one && !one.hasUnknown && one.codes.length === 1 && one.codes[0] === first);
  return isShared ? first : undefined;
}

/// Renders a lot's name and where it came from.
export function lotName({source, partnerName, vouchedBy}: Lot, isLink: boolean): Child {
  return [
    partnerName && isLink ? certificateLink(source) : h('b', {class: 'whole'}, source),
    h('small', {}, partnerName ? translate('stock_imported_from', {who: partnerName}) : translate('stock_opening')),
    isOneSided(vouchedBy) ? h('small', {class: 'warn'}, translate('stock_recorded_by_importer')) : null
  ];
}

/// Returns true if no list may offer the lot for a re-export. Unless it is frozen, the user can still enter its number.
export const isStopped = (lot: Lot, assessments: Assessments) => lot.isFrozen || hasStop(assessments(lot.source));

export function frozenTag(): HTMLElement {
  return tag('blocked', translate('stock_frozen'), 'lock');
}

export const caratsLeft = (lot: Lot) => amount(lot.leftCenticarats);
