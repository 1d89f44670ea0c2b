// Finds the concerns that measures, import bans and closed areas cause, in the proven records of a file. Every function
// may throw `unavailable`. It reads the same records in the same order as node/facts/concerns/, because a file has
// no others.
import {Basis, MeasureKind} from 'generated/enums';
import {Since} from 'generated/rules';

import {AssessedRecords, concern, isChecked, isConfirmed, isUnshipped, originNames, Origins, originsOf, ProvenConcern, unavailable, usedCenticarats} from './assessed_records';
import {isSameArea, MinedGoods} from './mines';
import {Message} from './reader';
import {dayMs} from './wire';

const embargoKinds = [MeasureKind.embargoOrigin];
const tradeBarKinds = [...embargoKinds, MeasureKind.suspension, MeasureKind.removal, MeasureKind.selfSuspension];
const partialExportKinds = [MeasureKind.partialExport];
/// The most records that the search for unlisted origins reads for one certificate.
const mixedSourcesMax = 512;

const knownSinceMs = (ban: Message) => Math.max(ban['fromMs'], ban['enteredMs']);

export class Restrictions {
  private readonly version: number;

  /// The methods append their concerns to `found`.
  constructor(
      private readonly records: AssessedRecords, private readonly nowMs: number,
      private readonly found: ProvenConcern[]) {
    this.version = records.rulesVersion();
  }

  ofCertificate(certificate: Message): void {
    const ban = this.strictestBan(certificate);
    if (ban) {
      const {importer, origin, instrument} = ban;
      const exceptions = this.canExcept(certificate, ban) ? {exceptions: 'allowed'} : {};
      this.found.push(
          concern('banned', 'stop', importer, knownSinceMs(ban), {importer, origin, instrument, ...exceptions}));
    }
    for (const one of this.found)
      if (one.code === 'origin_removed' && this.onUnlistedOrigin(certificate, String(one.values['origin'])))
        one.level = 'check';
    if (isUnshipped(certificate)) {
      const reason = this.whyBarred(certificate);
      if (reason) this.found.push(concern('trade_barred', 'stop', '', 0, {reason}));
      return;
    }
    const {exporter, receivedCenticarats, measures, zone} = certificate;
    if (!isConfirmed(certificate)) this.addMeasure(this.measureOn(exporter, tradeBarKinds), false);
    this.ofOrigins(certificate, isConfirmed(certificate) ? receivedCenticarats : 0);
    for (const measure of measures as string[])
      if (!this.lists(measure)) this.found.push(concern('arrived_under_measure', 'note', '', 0, {measure}));
    this.ofAreas(exporter, [zone]);
    if (certificate['lastCorrection'] || certificate['replacesCorrected']) this.ofBarredDay(certificate);
  }

  /// `centicarats` is the weight that entered the holder's stock.
  ofOrigins(goods: Message, centicarats: number): void {
    const isStock = centicarats > usedCenticarats(goods);
    for (const origin of originsOf(goods).known) this.addMeasure(this.measureOn(origin, embargoKinds), isStock);
  }

  /// Compares a certificate with the mines behind its export note. Call it after ofCertificate().
  /// Current closures count only if `isRestricted`.
  ofMines(certificate: Message, mines: MinedGoods[], isRestricted: boolean): void {
    if (mines.length === 0) return this.ofClosedDays(certificate, []);
    const {exporter, zone, shipDay, shippedMs} = certificate;
    const outside = zone ? this.mineOutsideZone(certificate, mines) : undefined;
    if (outside)
      this.found.push(concern('zone_differs', 'check', '', 0, {zone, record: outside.note, area: outside.area}));
    const shipped = shipDay || Math.floor(shippedMs / dayMs);
    const later = mines.find(({minedDay}) => shipped !== 0 && minedDay > shipped);
    if (later) this.found.push(concern('mined_after_export', 'check', '', 0, {record: later.note}));
    this.ofClosedDays(certificate, mines);
    if (!isRestricted || this.found.some(({code, source}) => code === 'trade_barred' && !source)) return;
    const areas = [...new Set(mines.map(({area}) => area))];
    if (!isUnshipped(certificate) || this.version < Since.closuresFollowNotes)
      this.ofAreas(exporter, areas.filter((area) => isUnshipped(certificate) || !isSameArea(exporter, area, zone)));
    else if (this.closuresOf(this.actingFor(exporter), areas).length > 0)
      this.found.push(concern('trade_barred', 'stop', '', 0, {reason: 'ZONE_NOT_ALLOWED'}));
  }

  ofAreas(participant: string, areas: string[]): void {
    if (!areas.some(Boolean)) return;
    for (const {zone, cause, fromMs} of this.closuresOf(participant, areas))
      this.found.push(concern('area_closed', 'check', participant, fromMs, {participant, zone, cause}));
  }

  /// Follows the sources of unknown origin, or all, and tests the origins that the certificate does not list.
  ofUnlistedOrigins(certificate: Message, followsAll: boolean): void {
    const sourcesOf = ({sources = []}: Message) => (sources as Message[]).map(({number}) => number as string);
    const names = new Set(sourcesOf(certificate));
    const tested = new Set(originNames(originsOf(certificate)));
    let visited = 0;
    // A Set's iterator also visits the entries that are added during the loop.
    for (const name of names) {
      if (visited++ === mixedSourcesMax) throw unavailable;
      const source = this.records.source(name);
      if (!source) continue;
      const origins = originsOf(source);
      if (followsAll || origins.hasUnknown) sourcesOf(source).forEach((next) => names.add(next));
      for (const origin of originNames(origins).filter((one) => !tested.has(one))) {
        tested.add(origin);
        const restriction = this.onUnlistedOrigin(certificate, origin);
        if (restriction) this.found.push(restriction);
      }
    }
  }

  /// Returns a concern if an embargo or a ban would cover the certificate, had it listed `origin`. Appends nothing.
  onUnlistedOrigin(certificate: Message, origin: string): ProvenConcern|undefined {
    const hidden = (party: string, atMs: number, restriction: string) =>
        concern('hidden_origin', 'check', party, atMs, {origin, restriction});
    const hasUnknown = origin === 'unknown';
    const embargo = !hasUnknown && this.measureOn(origin, embargoKinds);
    if (embargo) return hidden(embargo['imposedBy'], embargo['fromMs'], embargo['id']);
    const ban = this.ban(certificate, {known: hasUnknown ? [] : [origin], hasUnknown});
    const applies = ban && (hasUnknown ? ban['coversUnknown'] : ban['origin'] === origin);
    return applies ? hidden(ban['importer'], knownSinceMs(ban), ban['instrument']) : undefined;
  }

  private lists(measure: string): boolean {
    return this.found.some(({values}) => values['measure'] === measure);
  }

  private addMeasure(measure: Message|undefined, isStock: boolean): void {
    if (!measure || this.lists(measure['id'])) return;
    const {id, target, imposedBy, fromMs, resolution} = measure;
    const values = {measure: id, target, ...resolution ? {resolution} : {}};
    this.found.push(
        concern(isStock ? 'stock_embargoed' : 'measure', isStock ? 'stop' : 'check', imposedBy, fromMs, values));
  }

  /// Returns the oldest measure of one of these kinds that is in force.
  private measureOn(target: string, kinds: number[], atMs = this.nowMs): Message|undefined {
    for (const id of this.records.find('measures-on', target)?.['measures'] ?? []) {
      const measure = this.records.require('measure', id);
      const {kind, fromMs, toMs} = measure;
      if (fromMs <= atMs && (toMs === 0 || atMs < toMs) && kinds.includes(kind)) return measure;
    }
    return undefined;
  }

  /// Finds goods that were shipped on a day at both ends of which a measure barred their trade.
  ofBarredDay(certificate: Message): void {
    const {exporter, importer, shipDay, shippedMs, printedNumber} = certificate;
    if (shippedMs === 0 || printedNumber) return;
    const barAt = (atMs: number) => {
      let bar = this.measureOn(exporter, tradeBarKinds, atMs) ?? this.measureOn(importer, tradeBarKinds, atMs);
      for (const origin of originsOf(certificate).known) bar ??= this.measureOn(origin, embargoKinds, atMs);
      return bar;
    };
    const startMs = (shipDay || Math.floor(shippedMs / dayMs)) * dayMs;
    const measure = barAt(startMs);
    if (measure && measure['fromMs'] < shippedMs && barAt(startMs + dayMs - 1))
      this.found.push(concern('shipped_under_measure', 'check', '', 0, {measure: measure['id']}));
  }

  /// Finds goods that were mined or shipped on a day throughout which their area was closed.
  private ofClosedDays({basis, exporter, zone, shipDay, shippedMs}: Message, mines: MinedGoods[]): void {
    const areas: string[] = [shippedMs === 0 ? '' : zone, ...mines.map(({area}) => area)];
    if (basis !== Basis.production || !areas.some(Boolean)) return;
    const closures: Message[] = this.records.find('closed-areas', exporter)?.['closures'] ?? [];
    const covers = ({fromMs, toMs}: Message, day: number) =>
        fromMs <= day * dayMs && (toMs === 0 || toMs >= (day + 1) * dayMs);
    // A closure that began after an entry does not concern it, even if it covers the entry's local date.
    const wasClosed = (area: string, day: number, enteredMs: number) => area !== '' &&
        closures.some(
            (one) => covers(one, day) && one['fromMs'] < enteredMs && isSameArea(exporter, one['zone'], area));
    const mine = mines.find(({area, minedDay, notedMs}) => wasClosed(area, minedDay, notedMs));
    if (mine) this.found.push(concern('mined_in_closure', 'check', '', 0, {record: mine.note, area: mine.area}));
    const area = areas.find((name) => wasClosed(name, shipDay || Math.floor(shippedMs / dayMs), shippedMs));
    if (area) this.found.push(concern('shipped_in_closure', 'check', '', 0, {area}));
  }

  private closures(participant: string): Message[] {
    const closures: Message[] = this.records.find('closed-areas', participant)?.['closures'] ?? [];
    return closures.filter(({toMs}) => toMs === 0);
  }

  private closuresOf(participant: string, areas: string[]): Message[] {
    return this.closures(participant)
        .filter(({zone}) => areas.some((area) => area && isSameArea(participant, zone, area)));
  }

  /// One mine in the certificate's zone suffices, unless a measure excludes another mine's area.
  private mineOutsideZone({exporter, zone}: Message, mines: MinedGoods[]): MinedGoods|undefined {
    const mayBeIn = ({area}: MinedGoods, name: string) => !area || isSameArea(exporter, area, name);
    if (!mines.some((mine) => mayBeIn(mine, zone))) return mines[0];
    const limit = this.measureOn(exporter, partialExportKinds);
    return limit && mines.find((mine) => ![zone, ...limit['zones']].some((name) => mayBeIn(mine, name)));
  }

  /// Returns the participant into which `code` has merged, or else `code`. The limit on reading ends a forged cycle.
  private actingFor(code: string): string {
    let current = code;
    while (this.version >= Since.mergers) {
      const successor = this.records.find('participant', current)?.['successor'];
      if (!successor) break;
      current = successor;
    }
    return current;
  }

  private isMember(code: string): boolean {
    const participant = this.records.find('participant', code);
    if (!participant) return false;
    const {admittedMs, withdrawnMs, past} = participant;
    if (admittedMs <= this.nowMs) return withdrawnMs === 0 || this.nowMs < withdrawnMs;
    return (past as Message[]).some(({fromMs, toMs}) => fromMs <= this.nowMs && this.nowMs < toMs);
  }

  /// Returns true if the ban allows exceptions, or if a shipment that was entered late may predate it.
  private canExcept({shipDay, shippedMs}: Message, ban: Message): boolean {
    const dayStartMs = shipDay * dayMs;
    const mayPredate = shipDay !== 0 && dayStartMs + dayMs <= shippedMs && dayStartMs < ban['fromMs'];
    return !!ban['allowsExceptions'] || (mayPredate && this.version >= Since.bansStateTheirStart);
  }

  /// Returns a ban that allows the goods no exception, or else the first ban on them.
  private strictestBan(certificate: Message): Message|undefined {
    const exceptedBans: string[] = [...certificate['exceptedBans']];
    const next = () => this.ban({...certificate, exceptedBans}, originsOf(certificate));
    const first = next();
    let ban = first;
    // Each round excepts another territory. Only a forged file can name one twice.
    for (; ban && this.canExcept(certificate, ban) && !exceptedBans.includes(ban['origin']); ban = next())
      exceptedBans.push(ban['origin']);
    return ban ?? first;
  }

  /// Returns the importer's ban that keeps an office from confirming goods of these origins.
  private ban(certificate: Message, {known, hasUnknown}: Origins): Message|undefined {
    if (isChecked(certificate) || this.version < Since.importBans) return undefined;
    if (this.version >= Since.bansStateTheirStart && usedCenticarats(certificate) > 0) return undefined;
    const {shippedMs, hsLines, exporter, exceptedBans} = certificate;
    const importer = this.actingFor(certificate['importer']);
    const firstBanOn = (territories: string[]) => {
      for (const territory of territories) {
        const ban = this.records.find('ban', `${importer}-${territory}`);
        if (!ban || ban['toMs'] !== 0 || (shippedMs !== 0 && ban['fromMs'] > shippedMs)) continue;
        if (this.canExcept(certificate, ban) && exceptedBans.includes(territory)) continue;
        const {hsCodes} = ban;
        if (hsCodes.length === 0 || (hsLines as Message[]).some(({code}) => hsCodes.includes(code))) return ban;
      }
      return undefined;
    };
    const onOrigin = firstBanOn(known);
    if (onOrigin || this.version < Since.originSets) return onOrigin;
    const onExporter = firstBanOn([exporter]);
    if (onExporter?.['coversExports']) return onExporter;
    return hasUnknown ? firstBanOn(this.records.find('unknown-origin-bans', importer)?.['origins'] ?? []) : undefined;
  }

  /// Returns the reason code with which the rules would refuse to ship the goods, or '' if they may leave.
  private whyBarred(certificate: Message): string {
    const [exporter, importer] = [this.actingFor(certificate['exporter']), this.actingFor(certificate['importer'])];
    if (!this.isMember(exporter)) return 'NOT_A_PARTICIPANT';
    if (this.measureOn(exporter, tradeBarKinds)) return 'EXPORTER_EMBARGOED';
    if (!this.isMember(importer)) return 'IMPORTER_NOT_PARTICIPANT';
    if (this.measureOn(importer, tradeBarKinds)) return 'IMPORTER_EMBARGOED';
    if (originsOf(certificate).known.some((origin) => this.measureOn(origin, embargoKinds))) return 'ORIGIN_EMBARGOED';
    const {basis, zone} = certificate;
    if (basis !== Basis.production || this.version < Since.closedAreas) return '';
    const isNamed = (name: string) =>
        this.version < Since.closuresFollowNotes ? name === zone : isSameArea(exporter, name, zone);
    if (this.closures(exporter).some((closure) => !zone || isNamed(closure['zone']))) return 'ZONE_NOT_ALLOWED';
    const limit = this.measureOn(exporter, partialExportKinds);
    return limit && !limit['zones'].includes(zone) ? 'ZONE_NOT_ALLOWED' : '';
  }
}
