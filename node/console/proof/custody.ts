// Recomputes a certificate's chain of custody from proven state records, as node/custody/README.md specifies it. It
// shares no code with the node's implementation. A chain can be thousands of records deep, so nothing here recurses.
import {Chain, Correction, Link, Share, Step} from './chain';
import {Draw, Facts, Goods, Licence, readCertificate, readCorrection, readExportNote, readLastCorrection, readLicence, readLot, readTradeNote, TradeNote} from './custody_records';
import {fineWeight, FineWeight, fractionOf, nearestCenticarats, roundToTotal} from './fine_weight';
import {areaCode} from './mines';
import {Rejection} from './rejection';

/// The most replaced certificates that the search for an export note passes.
const replacementsMax = 100;
/// The most links between the records of a file.
const linksMax = 200_000;
const wholeBasisPoints = 10_000n;
/// A certificate in one of these states has given its carats back to its sources, or on to its replacement.
const undrawnStates = ['voided', 'expired', 'returned', 'replaced'];

/// The proven records of a file. It remembers which of them the algorithm has read.
class Records {
  readonly unread: Set<string>;
  readonly certificates = new Map<string, Goods>();
  /// The replaced certificates that the searches for export notes have passed.
  readonly replaced = new Set<string>();
  private readonly releasedNotes = new Set<string>();
  private readonly licences = new Map<string, Licence>();

  constructor(private readonly values: Map<string, Uint8Array>) {
    this.unread = new Set(values.keys());
    for (const [key, value] of values)
      if (key.startsWith('certificate/') && value.length > 0) this.certificates.set(key, readCertificate(value));
  }

  /// Returns a record, or undefined if the file proves its absence. Throws if the file has no proof for `key`.
  optional(key: string): Uint8Array|undefined {
    const value = this.values.get(key);
    if (!value) throw new Rejection('source_omitted', `the file has no proof for ${key}`, key);
    this.unread.delete(key);
    return value.length > 0 ? value : undefined;
  }

  required(key: string): Uint8Array {
    const value = this.optional(key);
    if (!value) throw new Rejection('source_omitted', `${key} is absent from the ledger`, key);
    return value;
  }

  certificate(name: string): Goods {
    this.required(`certificate/${name}`);
    return this.certificates.get(`certificate/${name}`) as Goods;
  }

  licence(id: string): Licence {
    if (!this.licences.has(id)) this.licences.set(id, readLicence(this.required(`licence/${id}`)));
    return this.licences.get(id) as Licence;
  }

  note(id: string): TradeNote {
    return readTradeNote(this.required(`trade-note/${id}`), (licence) => this.licence(licence));
  }

  /// Reads the notes behind a released export note. They are in the file, but not in the chain.
  readReleasedNotes(draws: Draw[]): void {
    const names = new Set(draws.map(({name}) => name));
    for (const name of names) {
      if (this.releasedNotes.has(name)) continue;
      this.releasedNotes.add(name);
      for (const source of this.note(name).sources) names.add(source.name);
    }
  }

  goods(name: string): Goods {
    return this.optional(`certificate/${name}`) ? this.certificate(name) : readLot(this.required(`lot/${name}`));
  }
}

/// A record while the shares are computed.
interface Vertex {
  facts: Facts;
  goods?: Goods;  ///< undefined for a note
  reachesMine?: boolean;
  /// The links that lead away from the subject. The link to a replacement has no `centicarats`.
  edges: {far: Vertex, centicarats?: bigint, share?: FineWeight, isAllocated?: boolean}[];
  share: FineWeight;
  isBeyondAllocation?: boolean;  ///< true if a path from the subject to this record has an allocation
  tracked?: FineWeight;          ///< the part of `share` whose path has none
}

const vertexOf = (goods: Goods): Vertex => ({facts: goods.facts, goods, edges: [], share: 0n});
const idOf = ({facts}: Vertex) => `${facts.kind}/${facts.name}`;
const isEntry = ({goods}: Vertex) =>
    goods !== undefined && goods.sources.length === 0 && !goods.replacedBy && !goods.minedPart;
const isMinedPart = ({facts}: Vertex) => facts.kind === 'mined_part';
const drawnAlong = ({edges}: Vertex) => edges.reduce((sum, {centicarats = 0n}) => sum + centicarats, 0n);
const largest = (...weights: bigint[]) => weights.reduce((most, weight) => weight > most ? weight : most);
const baseOf = ({centicarats, usedCenticarats}: Goods) => largest(centicarats, usedCenticarats);

/// Returns the notes that an entry's export note draws on. A replacement uses the note of a certificate that it
/// replaced.
function exportNoteDraws(records: Records, entry: Goods): Draw[] {
  let note = records.optional(`export-note/${entry.facts.name}`);
  for (let {replaces} = entry, passed = 0; !note && replaces && passed < replacementsMax; ++passed) {
    if (records.replaced.has(replaces)) throw new Rejection('damaged', `${replaces} is replaced twice`);
    records.replaced.add(replaces);
    note = records.optional(`export-note/${replaces}`);
    if (!note) replaces = records.certificate(replaces).replaces;
  }
  if (!note) return [];
  const {sources, isReleased} = readExportNote(note);
  if (isReleased) records.readReleasedNotes(sources);
  return isReleased ? [] : sources;
}

/// Returns the entry that stands for the mined part of a certificate.
function minedPartOf({facts, replaces}: Goods, {centicarats, origin}: NonNullable<Goods['minedPart']>): Goods {
  const {name, vouchedBy, exporter, zone} = facts;
  return {
    facts: {kind: 'mined_part', name, weightCenticarats: Number(centicarats), vouchedBy, exporter, zone},
    centicarats,
    drawnCenticarats: 0n,
    usedCenticarats: 0n,
    origins: [origin],
    sources: [],
    isProduction: true,
    replaces,
    replacesCorrected: false,
    replacedBy: '',
  };
}

/// Returns the subject and all its sources, with the subject first.
function findSources(records: Records, subject: Goods): Vertex[] {
  const found = new Map([[subject.facts.name, vertexOf(subject)]]);
  const notes = new Map<string, Vertex&{sources: Draw[]}>();
  const goodsNamed = (name: string) => {
    if (!found.has(name)) found.set(name, vertexOf(records.goods(name)));
    return found.get(name) as Vertex;
  };
  const noteNamed = (name: string) => {
    if (!notes.has(name)) notes.set(name, {...records.note(name), edges: [], share: 0n});
    return notes.get(name) as Vertex;
  };
  const edgesOf = (draws: Draw[], named: (name: string) => Vertex) =>
      draws.map(({name, centicarats}) => ({far: named(name), centicarats}));
  const minedParts: Vertex[] = [];
  // A Map's iterator also visits the entries that are added during the loop.
  for (const vertex of found.values()) {
    const goods = vertex.goods as Goods;
    vertex.edges = goods.replacedBy ? [{far: goodsNamed(goods.replacedBy)}] : edgesOf(goods.sources, goodsNamed);
    if (!goods.minedPart || goods.replacedBy) continue;
    const far = vertexOf(minedPartOf(goods, goods.minedPart));
    minedParts.push(far);
    vertex.edges.unshift({far, centicarats: goods.minedPart.centicarats});
    vertex.facts = {...goods.facts, zone: undefined};
  }
  const sources = [...found.values(), ...minedParts];
  for (const entry of sources.filter(isEntry))
    if (entry.goods?.isProduction) entry.edges = edgesOf(exportNoteDraws(records, entry.goods), noteNamed);
  for (const note of notes.values()) note.edges = edgesOf(note.sources, noteNamed);
  return [...sources, ...notes.values()];
}

/// Returns `start` and all its re-exports, with `start` first. Throws if the file omits one.
function findReexports(records: Records, start: Goods): Vertex[] {
  const drawers = new Map<string, {goods: Goods, centicarats: bigint}[]>();
  for (const goods of records.certificates.values()) {
    if (undrawnStates.includes(goods.facts.state ?? '')) continue;
    for (const {name, centicarats} of goods.sources) {
      if (!drawers.has(name)) drawers.set(name, []);
      drawers.get(name)?.push({goods, centicarats});
    }
  }
  const found = new Map([[start.facts.name, vertexOf(start)]]);
  for (const [name, vertex] of found) {
    for (const {goods: {facts}, centicarats} of drawers.get(name) ?? []) {
      if (!found.has(facts.name)) found.set(facts.name, vertexOf(records.certificate(facts.name)));
      vertex.edges.push({far: found.get(facts.name) as Vertex, centicarats});
    }
    const [listed, drawn] = [drawnAlong(vertex), vertex.goods?.drawnCenticarats];
    if (listed !== drawn)
      throw new Rejection(
          'reexport_omitted', `${drawn} centicarats were drawn from ${name}, but the file accounts for ${listed}`,
          idOf(vertex));
  }
  return [...found.values()];
}

/// Returns a function that gives the carats that a source is known to have held, which can exceed its own sources.
function heldCarats(sources: Vertex[]): (vertex: Vertex) => bigint {
  const held = new Map(sources.map((vertex) => [vertex, largest(drawnAlong(vertex), vertex.goods?.centicarats ?? 0n)]));
  for (const {far, centicarats} of sources.flatMap(({edges}) => edges))
    if (centicarats !== undefined)
      held.set(far, largest(held.get(far) ?? 0n, far.goods?.usedCenticarats ?? 0n, centicarats));
  return (vertex) => held.get(vertex) ?? 0n;
}

/// Passes `centicarats` from the first vertex along all edges. Each edge carries its own carats divided by the result
/// of the callback `wholeOf`. A vertex passes its share on only when the share is complete, because each division
/// rounds.
function spread(
    vertices: Vertex[], side: 'source'|'reexport', centicarats: bigint, wholeOf: (vertex: Vertex) => bigint): void {
  const waiting = new Map<Vertex, number>();
  for (const {far} of vertices.flatMap(({edges}) => edges)) waiting.set(far, (waiting.get(far) ?? 0) + 1);
  const first = vertices[0] as Vertex;
  first.share = first.tracked = fineWeight(centicarats);
  const complete = new Set([first]);
  for (const vertex of complete) {
    const whole = wholeOf(vertex);
    for (const edge of vertex.edges) {
      const carried = (share = 0n) =>
          edge.centicarats === undefined ? share : fractionOf(share, edge.centicarats, whole);
      const isAllocation = (side === 'source' ? vertex : edge.far).facts.hasAllocatedSources && !isMinedPart(edge.far);
      if (isAllocation || vertex.isBeyondAllocation) edge.isAllocated = edge.far.isBeyondAllocation = true;
      if (!isAllocation) edge.far.tracked = (edge.far.tracked ?? 0n) + carried(vertex.tracked);
      edge.share = carried(vertex.share);
      edge.far.share += edge.share;
      waiting.set(edge.far, (waiting.get(edge.far) ?? 0) - 1);
      if (waiting.get(edge.far) === 0) complete.add(edge.far);
    }
  }
  if (waiting.has(first) || complete.size < vertices.length)
    throw new Rejection('damaged', 'a record is its own source');
}

const utf8 = new TextEncoder();

/// Orders texts by their UTF-8 bytes, as the node does. JavaScript's own order differs for some scripts.
export function compareAsBytes(one: string, other: string): number {
  const [left, right] = [utf8.encode(one), utf8.encode(other)];
  const at = left.findIndex((byte, index) => byte !== right[index]);
  return at < 0 ? left.length - right.length : (left[at] ?? 0) - (right[at] ?? -1);
}

type SharePart = [name: string, share: FineWeight, isAllocated: boolean];

/// Adds up `parts` by name, and rounds the groups to the subject's weight and to basis points.
function groupShares(kind: Share['kind'], parts: SharePart[], weight: bigint): Share[] {
  const groups = new Map<string, FineWeight>();
  const allocated = new Map<string, FineWeight>();
  for (const [name, share, isAllocated] of parts)
    for (const sums of isAllocated ? [groups, allocated] : [groups]) sums.set(name, (sums.get(name) ?? 0n) + share);
  const names = [...groups.keys()].sort(compareAsBytes);
  const centicarats = roundToTotal(names.map((name) => groups.get(name) ?? 0n), weight);
  const basisPoints =
      roundToTotal(centicarats.map((part) => fractionOf(fineWeight(wholeBasisPoints), part, weight)), wholeBasisPoints);
  const shareOf = (name: string, at: number): Share => {
    const [rounded, part] = [Number(centicarats[at]), allocated.get(name) ?? 0n];
    const allocatedCenticarats = part === groups.get(name) ? rounded : Math.min(nearestCenticarats(part), rounded);
    return {kind, name, centicarats: rounded, basisPoints: Number(basisPoints[at]), allocatedCenticarats};
  };
  return names.map(shareOf).sort((one, other) => other.centicarats - one.centicarats);
}

function reachOf({reachesMine, goods, facts}: Vertex): string {
  if (reachesMine) return 'mine';
  if (goods?.origins.includes('unknown')) return 'unknown';
  return facts.hasAllocatedSources ? 'allocated' : 'country';
}

function voucherGroupOf({facts}: Vertex): string|undefined {
  if (facts.hasAllocatedSources) return 'allocated';
  return facts.addition ? 'added_stock' : facts.vouchedBy;
}

/// Returns a function that names a record's zone by the first of that area's spellings in `ends`.
function zoneNamer(ends: Vertex[]): (vertex: Vertex) => string | undefined {
  const codeOf = ({facts}: Vertex) => facts.zone && areaCode(facts.exporter || facts.participant || '', facts.zone);
  const lastFirst = [...ends].sort((one, other) => compareAsBytes(other.facts.zone ?? '', one.facts.zone ?? ''));
  const names = new Map(lastFirst.map((vertex) => [codeOf(vertex), vertex.facts.zone]));
  return (vertex) => names.get(codeOf(vertex));
}

function sharesOf(subject: Goods, sources: Vertex[], heldBy: (vertex: Vertex) => bigint): Share[] {
  // The sources of an allocation say nothing about the stones, so only tracked carats count.
  const reached = sources.filter(({isBeyondAllocation, tracked}) => !isBeyondAllocation || tracked);
  // Each of these has only the carats that cannot be followed to an earlier record.
  const ends = reached.flatMap((vertex) => {
    if (vertex.edges.length === 0) return [vertex];
    const held = heldBy(vertex);
    const {hasAllocatedSources} = vertex.facts;
    const uncovered = held - (hasAllocatedSources ? vertex.goods?.minedPart?.centicarats ?? 0n : drawnAlong(vertex));
    const tracked = vertex.goods?.replacedBy ? 0n : fractionOf(vertex.tracked ?? 0n, uncovered, held);
    return tracked === 0n ? [] : [{...vertex, tracked}];
  });
  const entries = [...reached.filter(isEntry), ...ends.filter((vertex) => vertex.goods && !isEntry(vertex))];
  const by = (vertices: Vertex[], groupOf: (vertex: Vertex) => string | undefined) => vertices.map(
      (vertex): SharePart => [groupOf(vertex) ?? 'unknown', vertex.tracked ?? 0n, !!vertex.facts.hasAllocatedSources]);
  const originsIn = (vertices: Vertex[]) => vertices.flatMap(({goods}) => goods?.origins ?? []);
  const counted = new Set(originsIn(entries));
  const named = [...subject.origins, ...originsIn(sources.filter(isEntry))];
  const unsourced = named.filter((origin) => !counted.has(origin)).map((origin): SharePart => [origin, 0n, false]);
  const weight = subject.centicarats;
  return [
    ...groupShares('origin', [...by(entries, ({goods}) => goods?.origins.join(' or ')), ...unsourced], weight),
    ...groupShares('voucher', by(entries, voucherGroupOf), weight),
    ...groupShares('zone', by(ends, zoneNamer(ends)), weight),
    ...groupShares('reach', by(ends, reachOf), weight),
  ];
}

function stepOf(vertex: Vertex, side: Step['side']): Step {
  const hasOrigins = side === 'subject' || (side === 'source' && isEntry(vertex)) || vertex.facts.hasAllocatedSources;
  const origins = hasOrigins ? vertex.goods?.origins : undefined;
  return {...vertex.facts, id: idOf(vertex), side, shareCenticarats: nearestCenticarats(vertex.share), origins};
}

function linksOf(vertices: Vertex[], side: 'source'|'reexport'): Link[] {
  return vertices.flatMap(
      (near) => near.edges.map(({far, centicarats, share = 0n, isAllocated = false}) => ({
                                 from: idOf(side === 'source' ? far : near),
                                 to: idOf(side === 'source' ? near : far),
                                 drawnCenticarats: centicarats === undefined ? undefined : Number(centicarats),
                                 shareCenticarats: nearestCenticarats(share),
                                 isAllocated,
                               })));
}

function checkLinkCount(vertices: Vertex[]): void {
  if (vertices.reduce((sum, {edges}) => sum + edges.length, 0) > linksMax)
    throw new Rejection('damaged', `the chain has more than ${linksMax} links`);
}

/// Returns the certificate at which the re-exports start: the subject, or its last replacement.
function lastReplacement([subject]: Vertex[]): Goods {
  const line = new Set([subject]);
  for (const vertex of line)
    if (vertex?.goods?.replacedBy) line.add(vertex.edges[0]?.far);
  return [...line].pop()?.goods as Goods;
}

/// Returns the applied corrections of the chain's certificates, licences and notes. Throws if the file omits one.
function findCorrections(records: Records, vertices: Vertex[]): Correction[] {
  const seen = new Set<string>();
  const ofRecord = (kind: Correction['kind'], record: string) => {
    const newestFirst = [];
    let id = readLastCorrection(kind, records.required(`${kind === 'note' ? 'trade-note' : kind}/${record}`));
    while (id) {
      if (seen.has(id)) throw new Rejection('damaged', `the correction ${id} is listed twice`);
      seen.add(id);
      const [correction, previous] = readCorrection(records.required(`correction/${id}`), {kind, record});
      newestFirst.push(correction);
      id = previous;
    }
    return newestFirst.reverse();
  };
  const ofAll =
      (kind: Correction['kind'],
       names: string[]) => [...new Set(names)]
                               .flatMap((name) => ofRecord(kind, name))
                               .sort((one, other) => compareAsBytes(one.record, other.record));
  const all = vertices.map(({facts}) => facts);
  const notes = all.filter(({licence}) => licence !== undefined);
  const certificates = new Set(all.filter(({kind}) => kind === 'certificate').map(({name}) => name));
  for (const name of certificates) {
    const {replaces, replacesCorrected} = records.certificate(name);
    if (replaces && replacesCorrected) certificates.add(replaces);
  }
  return [
    ...ofAll('certificate', [...certificates]),
    ...ofAll('licence', notes.map(({licence = ''}) => licence)),
    ...ofAll('note', notes.map(({name}) => name)),
  ];
}

/// Computes the chain of the certificate `number`. `values` has the proven records by key, with an empty value for a
/// proven absence. Throws Rejection unless these are exactly the records that the chain needs.
export function computeChain(number: string, values: Map<string, Uint8Array>, omitsReexports: boolean): Chain {
  const records = new Records(values);
  const subject = records.certificate(number);
  const sources = findSources(records, subject);
  checkLinkCount(sources);
  const heldBy = heldCarats(sources);
  spread(sources, 'source', subject.centicarats, heldBy);

  const start = lastReplacement(sources);
  if (omitsReexports && start.drawnCenticarats === 0n)
    throw new Rejection('damaged', 'the file claims to omit re-exports, but the certificate has none');
  const reexports = omitsReexports ? [vertexOf(start)] : findReexports(records, start);
  checkLinkCount([...sources, ...reexports]);
  spread(reexports, 'reexport', baseOf(start), ({goods}) => baseOf(goods as Goods));

  const corrections = findCorrections(records, [...sources, ...reexports]);
  const [surplus] = records.unread;
  if (surplus !== undefined) throw new Rejection('surplus', `${surplus} is not part of the chain`, surplus);

  const steps = [
    ...sources.map((vertex, at) => stepOf(vertex, at === 0 ? 'subject' : 'source')),
    ...reexports.slice(1).map((vertex) => stepOf(vertex, 'reexport')),
  ];
  if (omitsReexports) (steps[0] as Step).unlistedCenticarats = Number(start.drawnCenticarats);
  const links = [...linksOf(sources, 'source'), ...linksOf(reexports, 'reexport')];
  return {steps, links, shares: sharesOf(subject, sources, heldBy), corrections};
}
