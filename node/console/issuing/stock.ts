// The stock that is available for re-export: what is left of each confirmed import and each lot of declared stock.
// It grows with history, so the node searches it and adds it up.
import {batches, forEachConcurrently} from '../api/batches';
import {CompanyNames} from '../api/company_names';
import {Cells, Ledger, Query, Row, tableToDownload} from '../api/ledger';
import {hasStop} from '../concerns/concern';
import {Assessments} from '../concerns/load';
import {capitals, isCertificateId} from '../formats/codes';
import {countryCodes} from '../formats/countries';
import {certificateLink} from '../records/certificate_link';
import {originNames, Origins, originsIn, territoryName} from '../records/origins';
import {isOneSided} from '../records/vouching';
import {Child, h} from '../ui/dom';
import {tag} from '../ui/status';
import {amount, carats, day, translate} from '../words/words';

/// What carats are taken for. A write-off may also take frozen carats, and lots that have a stop.
export type StockUse = 'reexport'|'write_off';

export interface Lot {
  source: string;  ///< the import's certificate, or the name of a lot of declared stock
  owner: string;   ///< the importing trader's pseudonym; empty if there is none
  ownerName: string;
  partnerName: string;  ///< the exporting participant; empty for declared stock
  origins: Origins;
  originNames: string[];
  since: string;
  leftCenticarats: number;
  frozenCenticarats: number;  ///< the part of what is left that cannot be drawn until the exporter attests it
  vouchedBy: string;
  motion: string;     ///< the motion that added this declared stock, if any
  isFrozen: boolean;  ///< true if nothing can be drawn
}

function lotOf(row: Partial<Row<'stock'>>, countries: Map<string, string>, companies: CompanyNames): Lot {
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
    frozenCenticarats: Number(row['frozen_centicarats'] ?? 0),
    vouchedBy: String(row['vouched_by'] ?? ''),
    motion: String(row['motion'] ?? ''),
    isFrozen: Boolean(row['frozen']),
  };
}

/// An empty or missing value selects all lots.
export interface StockFilter {
  text?: string;     ///< words, each of which must occur in a lot's number, owner, partner or origins
  owner?: string;    ///< a pseudonym
  origin?: string;   ///< a territory's code, or "unknown"
  origins?: string;  ///< all of a lot's origins, as the tables write them
  omitsFrozen?: boolean;
}

export interface StockTotals {
  lots: number;
  leftCenticarats: number;
  frozenCenticarats: number;
}

/// The totals of the whole stock, and the owners and origins that occur in it.
export interface StockSummary extends StockTotals {
  owners: string[];
  origins: string[];
}

function totalsOf(row: Partial<Row<'stock_totals'>> = {}): StockTotals {
  const [lots = 0, leftCenticarats = 0, frozenCenticarats = 0] =
      [row['lots'], row['left_centicarats'], row['frozen_centicarats']].map((cell) => Number(cell ?? 0));
  return {lots, leftCenticarats, frozenCenticarats};
}

/// The value of `origin` in the rows of `stock_totals` that cover all origins.
const allOrigins = 'all';
/// A word that occurs in more names than this does not narrow a search, because their codes must fit into a URL.
const codesPerWordMax = 100;
/// Limits for the sources in one URL.
const sourcesPerRequestMax = 100;
const sourceBytesPerRequestMax = 3_000;

const searchable = (text: string) => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
const wordsOf = (text: string) => searchable(text).split(/[\s,]+/).filter(Boolean);

function hasWords({source, owner, ownerName, partnerName, originNames: origins}: Lot, text: string): boolean {
  const all = searchable([source, owner, ownerName, partnerName, ...origins].join(' '));
  return wordsOf(text).every((word) => all.includes(word));
}

/// The stock of the signed-in key's participant, or a trader's own lots. Asynchronous methods throw Refusal.
export class Stock {
  /// The sources that were loaded. Those that are not in stock have no lot.
  private readonly known = new Map<string, Lot|undefined>();
  private readonly usedUp = new Map<string, Lot>();
  readonly own: {participant?: string, owner?: string};  ///< the conditions that select this stock in a table

  constructor(
      private readonly ledger: Ledger, readonly countries: Map<string, string>, readonly companies: CompanyNames) {
    const {party = '', kind, holder = ''} = ledger.key ?? {};
    this.own = {participant: party, ...kind === 'trader' ? {owner: holder} : {}};
  }

  /// Returns one page of the matching lots, oldest first. A certificate's whole number finds only that certificate.
  async page(filter: StockFilter, limit: number, offset = 0): Promise<{lots: Lot[], more: boolean}> {
    const source = capitals(filter.text?.trim() ?? '');
    const load = (conditions: Query<'stock'>) => this.ledger.table('stock', {...conditions, limit, offset});
    const exact =
        isCertificateId(source) ? await load({...this.conditionsOf({...filter, text: ''}), source}) : undefined;
    const {rows, more} = exact?.rows.length ? exact : await load({...this.conditionsOf(filter), order: 'since'});
    return {lots: this.remember(rows), more};
  }

  async lotsToDownload(filter: StockFilter): Promise<Lot[]> {
    return this.remember(
        (await tableToDownload(this.ledger, 'stock', {...this.conditionsOf(filter), order: 'since'})).rows);
  }

  async summary(): Promise<StockSummary> {
    const [byOrigin, byOwner] = await Promise.all([
      this.ledger.query('stock_totals', {...this.own, sums: 'origin'}),
      this.ledger.query('stock_totals', {...this.own, origin: allOrigins, sums: 'owner'})
    ]);
    return {
      ...totalsOf(byOrigin.find(({origin}) => origin === allOrigins)),
      owners: byOwner.map(({owner}) => String(owner ?? '')).filter(Boolean),
      origins: byOrigin.map(({origin}) => String(origin)).filter((origin) => origin !== allOrigins)
    };
  }

  /// Returns undefined for a filter with a text, because the node would have to search the whole stock.
  async totals({text, owner, origin, origins}: StockFilter): Promise<StockTotals|undefined> {
    if (text?.trim()) return undefined;
    const conditions = {...owner ? {owner} : {}, ...this.own};
    const sums = origins ? this.ledger.sums('stock_balances', {...conditions, origins}) :
                           this.ledger.sums('stock_totals', {...conditions, origin: origin || allOrigins});
    return totalsOf(await sums);
  }

  isLoaded(source: string): boolean {
    return this.known.has(source);
  }

  /// Loads those of `sources` that were not loaded before, for lot() and sharedOrigin().
  async load(sources: string[]): Promise<void> {
    const wanted = [...new Set(sources)].filter((source) => source && !this.isLoaded(source));
    const parts = batches(wanted, ({length}) => length, sourceBytesPerRequestMax, sourcesPerRequestMax);
    // With a condition on the owner, the node would read all of that trader's lots.
    const {owner, ...participant} = this.own;
    await forEachConcurrently(parts, async (part) => {
      const {rows} = await this.ledger.table('stock', {...participant, sources: part.join(',')});
      this.remember(rows.filter((row) => !owner || row['owner'] === owner));
    });
    for (const source of wanted) this.known.set(source, this.lot(source));
  }

  /// Returns undefined if the source is not in stock, or was not loaded.
  lot(source: string): Lot|undefined {
    return this.known.get(source);
  }

  /// Returns the lots of a certificate's `sources` that match `text`, including those of which nothing is left.
  async drawnLots(sources: string[], text: string): Promise<Lot[]> {
    await this.load(sources);
    const find = (source: string) => this.lot(source) ?? this.usedUp.get(source);
    await forEachConcurrently(sources.filter((source) => !find(source)), (source) => this.loadUsedUp(source));
    return sources.flatMap((source) => find(source) ?? []).filter((lot) => hasWords(lot, text));
  }

  /// Returns the origin that all of these sources share. Returns undefined if the goods are mixed, or if a source is
  /// not in stock. The node derives origins too, but not under older rules versions.
  async sharedOrigin(sources: string[]): Promise<string|undefined> {
    await this.load(sources);
    const origins = sources.map((source) => this.lot(source)?.origins);
    const first = origins[0]?.codes[0];
    const isShared = origins.every((one) => one && !one.hasUnknown && one.codes.length === 1 && one.codes[0] === first);
    return isShared ? first : undefined;
  }

  /// Returns the trader that owns all of these sources, or else an empty text.
  async sharedOwner(sources: string[]): Promise<string> {
    await this.load(sources);
    const [owner = '', ...others] = new Set(sources.map((source) => this.lot(source)?.owner));
    return others.length === 0 ? owner : '';
  }

  /// Returns the localised name of an origin in a filter or a summary.
  originName(origin: string): string {
    return origin === 'unknown' ? translate('origin_unknown') : territoryName(origin, this.countries);
  }

  /// Renders a note that names the words of `text` that a search ignores, or null if there are none.
  ignoredWordsNote(text = ''): Child {
    const words = wordsOf(text).filter((word) => this.searchFor(word).length === 0);
    const note = translate('stock_words_ignored', {words: words.join(' ')});
    return words.length > 0 ? h('p', {class: 'pad warn', role: 'status'}, note) : null;
  }

  /// The table `stock` omits a lot of which nothing is left, so this reads its record.
  private async loadUsedUp(source: string): Promise<void> {
    for (const table of isCertificateId(source) ? ['certificates', 'lots'] as const: ['lots'] as const) {
      const [[record], listed]: [Partial<Row<'certificates'>&Row<'lots'>>[], Cells<'value'>[]] = await Promise.all(
          [this.ledger.query(table, {key: source}), this.ledger.query(`${table}_origins`, {key: source})]);
      if (!record) continue;
      const codes = listed.map(({value}) => value);
      const origins = record['origin'] ??
          [...codes, ...record['unknown_origin'] || codes.length === 0 ? ['unknown'] : []].join('; ');
      const {importer_trader: owner, exporter: partner, received: since = record['added']} = record;
      const row = {...record, source, owner, partner, since, origins, left_centicarats: 0};
      this.usedUp.set(source, lotOf(row, this.countries, this.companies));
      return;
    }
  }

  private remember(rows: Row<'stock'>[]): Lot[] {
    const lots = rows.map((row) => lotOf(row, this.countries, this.companies));
    for (const lot of lots) this.known.set(lot.source, lot);
    return lots;
  }

  private conditionsOf({text = '', owner, origin, origins, omitsFrozen}: StockFilter): Query<'stock'> {
    return {
      ...owner ? {owner} : {},
      ...this.own,
      ...origin ? {mined_in: origin} : {},
      ...origins ? {origins} : {},
      ...omitsFrozen ? {frozen: 0} : {},
      text: wordsOf(text).flatMap((word) => this.searchFor(word))
    };
  }

  /// Returns the condition `text` for one word. The tables have neither the names of companies nor localised names, so
  /// it lists their codes. It omits a word that is only part of a company's name, which must stay out of URLs.
  private searchFor(word: string): string[] {
    const matches = (name: string) => searchable(name).includes(word);
    const traders = this.companies.tradersNamed(matches);
    const territories = [...new Set([...this.countries.keys(), ...countryCodes(), 'unknown'])];
    const codes = [...traders, ...territories.filter((code) => matches(this.originName(code)))];
    const isPrivate = traders.length > 0 && !/[\d-]/.test(word);
    return codes.length > codesPerWordMax ? [] : [[isPrivate ? '' : word, ...codes].join(',')];
  }
}

/// Says how a lot that was not imported entered the stock.
export function declarationOf({motion, since}: Lot): string {
  return motion ? translate('stock_added', {motion, day: day(since)}) : translate('stock_opening');
}

/// Renders a lot's name and where it came from.
export function lotName(lot: Lot, isLink: boolean): Child {
  const {source, partnerName, vouchedBy, frozenCenticarats: frozen} = lot;
  return [
    partnerName && isLink ? certificateLink(source) : h('b', {class: 'whole'}, source),
    h('small', {}, partnerName ? translate('stock_imported_from', {who: partnerName}) : declarationOf(lot)),
    isOneSided(vouchedBy) ? h('small', {}, translate('stock_recorded_by_importer')) : null,
    frozen > 0 ? h('small', {class: 'warn'}, translate('stock_part_frozen', {weight: carats(frozen)})) : null
  ];
}

/// Returns the centicarats that a re-export can draw from a lot that is not blocked.
export const drawableOf = (lot: Lot) => lot.leftCenticarats - lot.frozenCenticarats;

/// Returns true if no list may offer the lot for a re-export. Unless it is blocked, the user can still enter its
/// number.
export const isStopped = (lot: Lot, assessments: Assessments) => lot.isFrozen || hasStop(assessments(lot.source));

/// Returns true if the rules refuse a re-export of the lot.
export function isBlocked({isFrozen, source}: Lot, assessments: Assessments): boolean {
  return isFrozen || assessments(source).concerns.some(({code}) => code === 'stock_embargoed');
}

export function blockedTag(): HTMLElement {
  return tag('blocked', translate('stock_frozen'), 'lock');
}

export const caratsLeft = (lot: Lot) => amount(lot.leftCenticarats);
