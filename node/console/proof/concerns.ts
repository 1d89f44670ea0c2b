// Finds the concerns of a chain's certificates, lots and licences in the proven records of a file. It shares no code
// with node/facts/concerns/, and a test compares the results of both for every kind of concern.
import {SealCondition} from 'generated/enums';
import {Since} from 'generated/rules';

import {AssessedRecords, concern, concernOfEvent, isCertificateId, isChecked, isConfirmed, isInUse, isUnderWay, isUnshipped, lostCertificatesMax, originsOf, ProvenConcern, unavailable} from './assessed_records';
import {findAttachedNotes} from './attached_notes';
import {Corrections} from './corrections';
import {amountOf} from './decode';
import {findInLicence, minesBehind} from './mines';
import {Message} from './reader';
import {Restrictions} from './restrictions';
import {dayMs} from './wire';

/// The concerns of one record.
export interface ProvenAssessment {
  concerns: ProvenConcern[];  ///< worst first
  unchecked: string[];        ///< the groups of facts for which the file lacks records
  not_examined: string[];     ///< those of `unexaminedFacts` that the search left out
}

/// The groups of facts that can be beyond a file, in the order in which they are listed. They change no verdict.
export const unexaminedFacts =
    ['corrections', 'notes', 'comparisons', 'indirect_restrictions', 'mine_records', 'earlier_shipments'];

const levels = ['stop', 'check', 'note'];
const wholeBasisPoints = 10_000n;
/// An omitted date is taken from UTC, which can differ this much from a stated local date.
const timeZoneDays = 1;
/// A re-export does not inherit these concerns. It has those about its origins itself, and drew no frozen carats.
const concernsOfNewDraws = ['measure', 'stock_embargoed', 'carats_frozen'];

interface StateConcern {
  code: string;
  level: ProvenConcern['level'];
  entering: string[];  ///< the events that cause the concern
  within?: string[];   ///< the events that can also occur without changing the state
}
const stateConcerns: Partial<Record<string, StateConcern>> = {
  seized: {code: 'seized', level: 'stop', entering: ['cert.seize']},
  forfeited: {code: 'seized', level: 'stop', entering: ['cert.seize']},
  lost: {code: 'lost', level: 'stop', entering: ['cert.lost']},
  refused: {code: 'refused', level: 'stop', entering: ['receipt.refuse']},
  returning: {code: 'refused', level: 'stop', entering: ['receipt.refuse']},
  held: {
    code: 'held',
    level: 'check',
    entering: ['receipt.hold', 'cert.record'],
    within: ['cert.correct', 'cert.amend_record', 'receipt.acknowledge', 'receipt.confirm']
  },
};

const caratsText = (centicarats: number) => amountOf(BigInt(centicarats));
const dayOf = (timeMs: number) => Math.floor(timeMs / dayMs);
const doubtsSeals = ({sealsIntact, sealsUnreported}: Message) => !sealsIntact && !sealsUnreported;
const newestFirst = (lines: Message[]) => [...lines].reverse();
/// Returns the history without the line of a correction, unless that recorded the certificate.
const eventsIn = (history: Message[]) => history.filter(({correction}, at) => !correction || at === 0);

function findInState(certificate: Message, found: ProvenConcern[]): void {
  const {state, history, importer, receivedMs} = certificate;
  if (state === 'confirmed_short')
    found.push(concern('short_delivery', 'note', importer, receivedMs, {
      received: caratsText(certificate['receivedCenticarats']),
      declared: caratsText(certificate['weightCenticarats']),
      received_parcels: certificate['receivedParcels'],
      declared_parcels: certificate['parcels'],
    }));
  const kind = stateConcerns[state];
  if (!kind) return;
  const {code, level, entering, within = []} = kind;
  const lines = newestFirst(eventsIn(history)).filter(({event}) => entering.includes(event) || within.includes(event));
  const cause = lines.find(({event, atMs}) => entering.includes(event) || (receivedMs !== 0 && atMs === receivedMs));
  found.push(concernOfEvent(code, level, cause ?? lines[0]));
}

function findInMeasurement(certificate: Message, found: ProvenConcern[]): void {
  const {history, parcels, weightCenticarats: centicarats, receivedParcels, receivedCenticarats} = certificate;
  const hold = newestFirst(history).find(
      (line) => line['measuredCenticarats'] || line['countedParcels'] || line['sealCondition']);
  if (!hold) return;
  const {by, atMs, measuredCenticarats: measured, countedParcels: counted, sealCondition} = hold;
  const isOpen = isUnderWay(certificate);
  const add = (code: string, values = {}) => found.push(concern(code, isOpen ? 'check' : 'note', by, atMs, values));
  if (sealCondition === SealCondition.broken) add('office_seals');
  const isUnexplained = (figure: number, declared: number, received: number) =>
      figure !== 0 && figure !== declared && (isOpen || (isConfirmed(certificate) && figure !== received));
  if (isUnexplained(counted, parcels, receivedParcels)) add('office_parcels', {counted, declared: parcels});
  if (isUnexplained(measured, centicarats, receivedCenticarats))
    add('office_weight', {measured: caratsText(measured), declared: caratsText(centicarats)});
}

/// The days for which a trader's report proves an arrival that no office has recorded.
const uncheckedArrivalDays = 30;

function findInDates(certificate: Message, nowMs: number, found: ProvenConcern[]): void {
  const {expiryDay, history, printedNumber, lateCause, exporter, importer, issuedMs} = certificate;
  const date = new Date(expiryDay * dayMs).toJSON()?.slice(0, 10) ?? '';
  const add = (code: string, level: ProvenConcern['level']) =>
      found.push(concern(code, level, '', (expiryDay + 1) * dayMs, {expiry_date: date}));
  if (isUnshipped(certificate) && dayOf(nowMs) > expiryDay) add('expired', 'stop');
  const {receiptDay, shipDay} = certificate;
  if (isConfirmed(certificate) && receiptDay !== 0 && receiptDay + timeZoneDays < shipDay)
    found.push(concern('received_before_shipment', 'note'));
  const trustsReport = (atMs: number) => !certificate['receiptCorrections'] &&
      (certificate['state'] !== 'shipped' || nowMs <= atMs + uncheckedArrivalDays * dayMs);
  const showsArrival = ({event, atMs}: Message) => event === 'receipt.acknowledge' ?
      trustsReport(atMs) :
      event === 'cert.arrive' || (event.startsWith('receipt.') && !event.endsWith('dispute'));
  const arrival = eventsIn(history).find(showsArrival);
  if (isUnderWay(certificate) && !printedNumber && dayOf(arrival?.['atMs'] ?? nowMs) > expiryDay)
    add('expired_in_transit', 'check');
  const hadExpired = printedNumber && dayOf(issuedMs) > expiryDay;
  const values = {cause: lateCause, ...hadExpired ? {expired_date: date} : {}};
  if (lateCause || hadExpired)
    found.push(concern('entered_late', 'note', printedNumber ? importer : exporter, issuedMs, values));
}

function findInRecord(certificate: Message, nowMs: number, found: ProvenConcern[]): void {
  const {exporter, importer, contest, dispute, presentedTwice} = certificate;
  if (contest) found.push(concern('contested', 'stop', exporter, contest.atMs, {exporter, cause: contest.cause}));
  for (const origin of certificate['exceptedBans'] as string[])
    found.push(concern('ban_exception', 'note', importer, 0, {importer, origin, cause: certificate['banException']}));
  if (!isInUse(certificate)) return;
  if (presentedTwice) found.push(concern('presented_twice', 'stop'));
  findInState(certificate, found);
  findInMeasurement(certificate, found);
  findInDates(certificate, nowMs, found);
  if (dispute?.closedMs === 0) found.push(concern('disputed', 'check', importer, dispute.atMs, {cause: dispute.cause}));
}

/// An office's check moves the date of a trader's receipt, whose goods may have been re-exported in between.
function firstReceiptDay({receiptDay = 0, acknowledgement, receiptCorrections}: Message): number {
  return acknowledgement && !receiptCorrections ? Math.min(receiptDay, dayOf(acknowledgement.atMs)) : receiptDay;
}

type AssessedKind = 'certificate'|'lot'|'licence'|'trade-note';

/// The search for the concerns of one record.
class Search {
  private readonly found: ProvenConcern[] = [];
  private readonly unchecked = new Set<string>();
  private readonly unexamined = new Set<string>();

  /// `listedKeys` are the state keys of the records whose concerns a chain lists separately.
  constructor(
      private readonly records: AssessedRecords, private readonly nowMs: number,
      private readonly listedKeys = new Set<string>()) {}

  assess(kind: AssessedKind, id: string): ProvenAssessment {
    const isRead =
        this.attempt('sources', () => this[kind === 'trade-note' ? 'note' : kind](this.records.require(kind, id)));
    if (!isRead) ['incidents', 'restrictions', 'trader_reports'].forEach((facts) => this.unchecked.add(facts));
    return {
      concerns: this.found.sort((one, other) => levels.indexOf(one.level) - levels.indexOf(other.level)),
      unchecked: [...this.unchecked],
      not_examined: unexaminedFacts.filter((facts) => this.unexamined.has(facts)),
    };
  }

  /// Like assess(), with the concerns that the certificate inherits from its direct sources.
  assessWithSources(id: string): ProvenAssessment {
    this.attempt('sources', () => {
      const certificate = this.records.require('certificate', id);
      if (!isInUse(certificate) || certificate['state'] === 'replaced') return;
      for (const source of new Set((certificate['sources'] as Message[]).map(({number}) => number)))
        this.attempt('sources', () => this.inherit(source));
    });
    this.unexamined.add('mine_records');
    return this.assess('certificate', id);
  }

  /// A stop of the source becomes a check, so that one false report cannot halt every later shipment.
  private inherit(source: string): void {
    const search = new Search(this.records, this.nowMs);
    const imported = isCertificateId(source) && this.records.find('certificate', source);
    const lot = !imported && this.records.find('lot', source);
    if (imported) search.goods(imported, {followsSources: false});
    if (imported && imported['sources'].length > 0) this.unexamined.add('earlier_shipments');
    if (imported) search.attachedNotes(imported);
    if (lot) search.lot(lot);
    search.unexamined.forEach((facts) => this.unexamined.add(facts));
    if (search.unchecked.size > 0) this.unchecked.add('sources');
    // No office has decided on the goods since such a note was attached.
    const isLaterNote = ({code, at = ''}: ProvenConcern) =>
        imported && code === 'note_attached' && Date.parse(at) > imported['receivedMs'];
    for (const one of search.found)
      if ((one.level !== 'note' || isLaterNote(one)) && !concernsOfNewDraws.includes(one.code))
        this.found.push({...one, level: one.level === 'note' ? 'note' : 'check', source});
  }

  /// Runs `read`. Returns false, and adds `facts` to `omitted`, if a record that it needs is unavailable.
  private attempt(facts: string, read: () => void, omitted = this.unchecked): boolean {
    try {
      read();
      return true;
    } catch (error) {
      if (error !== unavailable) throw error;
      omitted.add(facts);
      return false;
    }
  }

  private restrictions(): Restrictions {
    return new Restrictions(this.records, this.nowMs, this.found);
  }

  private corrections(): Corrections {
    return new Corrections(this.records, this.nowMs, this.found);
  }

  private mineRecord(record: Message): void {
    this.attempt('corrections', () => this.corrections().ofMineRecord(record));
  }

  private note(note: Message): void {
    this.mineRecord(note);
    this.attempt('corrections', () => {
      const {licence} = note;
      const {participant, kind, untilDay, cancelled, lastCorrection} = this.records.require('licence', licence);
      // A cancelled licence has a concern of its own.
      if (!lastCorrection || cancelled || note['cancelled']) return;
      const isPurchase = note['kind'] === 'purchase';
      const day = isPurchase ? dayOf(note['notedMs']) : note['minedDay'];
      if (['mine', 'digger'].includes(kind) === isPurchase || day > untilDay)
        this.found.push(concern('note_not_covered', 'check', participant, 0, {licence}));
    });
  }

  private lot(lot: Message): void {
    this.attempt('restrictions', () => this.restrictions().ofOrigins(lot, lot['weightCenticarats']));
  }

  private licence(licence: Message): void {
    const {participant, area} = licence;
    this.mineRecord(licence);
    findInLicence(licence, this.found);
    this.attempt('restrictions', () => this.restrictions().ofAreas(participant, [area]));
  }

  private certificate(certificate: Message): void {
    this.goods(certificate);
    this.attachedNotes(certificate);
    // Only a node looks for the steps that were undone on a lost certificate.
    if (certificate['replacesCorrected']) this.unexamined.add('corrections');
    this.unexamined.add('comparisons').add('indirect_restrictions');
  }

  /// The files of earlier releases have no notes, and keep their verdicts.
  private attachedNotes(certificate: Message): void {
    this.attempt('notes', () => findAttachedNotes(this.records, certificate, this.found), this.unexamined);
  }

  /// Finds all concerns of a certificate except its notes.
  private goods(certificate: Message, {followsSources = true} = {}): void {
    findInRecord(certificate, this.nowMs, this.found);
    if (certificate['secondPapers'] > 0 && !this.attempt('incidents', () => this.duplicateReports(certificate)))
      this.found.push(concern('duplicate_unverified', 'check'));
    this.attempt('corrections', () => this.corrections().pending(certificate));
    if (!isInUse(certificate)) return;
    this.attempt('corrections', () => this.corrections().applied(certificate));
    this.attempt('incidents', () => this.numberReports(certificate['printedNumber'] || certificate['number']));
    const isRestricted = isUnshipped(certificate) || isUnderWay(certificate) || isConfirmed(certificate);
    // A later loss, refusal or seizure must not hide a barred shipment that a correction has admitted.
    const mayAdmit =
        certificate['state'] !== 'replaced' && (certificate['lastCorrection'] || certificate['replacesCorrected']);
    const findMeasures = () => this.restrictions()[isRestricted ? 'ofCertificate' : 'ofBarredDay'](certificate);
    if ((isRestricted || mayAdmit) && this.attempt('restrictions', findMeasures))
      this.attempt('sources', () => this.mines(certificate, isRestricted));
    if (certificate['acknowledgement'] && certificate['state'] !== 'replaced')
      this.attempt('trader_reports', () => this.acknowledgement(certificate));
    if (isRestricted && certificate['sources'].length > 0) this.unlistedOrigins(certificate, followsSources);
    if (isRestricted && followsSources) this.attempt('sources', () => this.laterSource(certificate));
  }

  private mines(certificate: Message, isRestricted: boolean): void {
    const mines = minesBehind(this.records, certificate);
    for (const id of new Set(mines.map(({licence}) => licence)))
      if (!this.listedKeys.has(`licence/${id}`)) findInLicence(this.records.require('licence', id), this.found);
    this.restrictions().ofMines(certificate, mines, isRestricted);
  }

  private laterSource({shipDay, sources}: Message): void {
    if (shipDay === 0) return;
    const isLater = (name: string) => firstReceiptDay(this.records.source(name) ?? {}) > shipDay + timeZoneDays;
    const record = (sources as Message[]).map(({number}) => number as string).filter(isCertificateId).find(isLater);
    if (record) this.found.push(concern('received_after_export', 'check', '', 0, {record}));
  }

  private unlistedOrigins(certificate: Message, followsOrigins: boolean): void {
    // If the version is unknown, the restrictions are already listed as not checked.
    const hasCorrections = ifAvailable(() => this.records.rulesVersion() >= Since.corrections);
    if (hasCorrections) this.attempt('sources', () => this.corrections().missingOrigins(certificate));
    if (!followsOrigins) return;
    this.attempt('sources', () => {
      const added = hasCorrections ? this.corrections().possiblyAddedOrigins(certificate) : [];
      const followsAll = added.some((origin) => this.restrictions().onUnlistedOrigin(certificate, origin));
      if (followsAll || originsOf(certificate).hasUnknown)
        this.restrictions().ofUnlistedOrigins(certificate, followsAll);
    });
  }

  private openIncident(number: string): Message|undefined {
    const incident = this.records.find('incident', number);
    return incident?.['closedMs'] === 0 ? incident : undefined;
  }

  private addReport(code: string, level: ProvenConcern['level'], {reporter, atMs, goods}: Message): void {
    this.found.push(concern(code, level, reporter, atMs, {reporter, found: goods}));
  }

  private duplicateReports(certificate: Message): void {
    this.ownDuplicate(certificate);
    for (let record = certificate['replaces'], passed = 0; record; ++passed) {
      const {secondPapers, replaces} = this.records.require('certificate', record);
      if (passed === lostCertificatesMax) throw unavailable;
      if (secondPapers === 0) return;
      if (this.openIncident(record)) this.found.push(concern('duplicate_before_loss', 'check', '', 0, {record}));
      record = replaces;
    }
  }

  private ownDuplicate({number, exporter}: Message): void {
    const {reports = [], answers, answeredReporters} = this.openIncident(number) ?? {};
    const all = newestFirst(reports);
    if (!all[0]) return;
    const open = all.filter(({closedMs}) => closedMs === 0);
    const unmarked = open.filter(({reporter}) => !answeredReporters.includes(reporter));
    // An answer under an older rules version did not mark the reporter.
    const hasOlderAnswer = (report: Message) => answeredReporters.length === 0 &&
        (answers as Message[]).some(({by, atMs}) => by === exporter && atMs >= report['atMs']);
    if (unmarked.every(hasOlderAnswer) && this.records.rulesVersion() >= Since.answeredDuplicateIsWarning)
      this.addReport('duplicate_answered', 'check', open[0] ?? all[0]);
    else
      this.addReport('duplicate_reported', 'stop', unmarked[0] ?? all[0]);
  }

  private numberReports(number: string): void {
    const reports = newestFirst(this.openIncident(number)?.['reports'] ?? []);
    const report = reports.find(({closedMs, kind}) => closedMs === 0 && kind !== 'SECOND_PAPER');
    if (report) this.addReport('number_reported', 'check', report);
  }

  private toleranceAt(timeMs: number): bigint {
    const {parameters, parameterChanges: changes} = this.records.require('network');
    const due = (changes as Message[]).filter(({parameter,
                                                fromMs}) => parameter === 'tolerance_basis_points' && fromMs <= timeMs);
    if (this.records.rulesVersion() >= Since.parameterChangesByDate)
      due.sort((one, other) => one['fromMs'] - other['fromMs']);
    return BigInt(due.pop()?.['value'] ?? parameters?.toleranceBasisPoints ?? 0);
  }

  private earlierAcknowledgements({acknowledgement: report, earlierAcknowledgements, importer}: Message): void {
    const earlier = earlierAcknowledgements as Message[];
    const other = earlier.find(
        (one) => one['weightCenticarats'] !== report.weightCenticarats || one['parcels'] !== report.parcels);
    if (other)
      this.found.push(concern(
          'report_corrected', 'note', importer, report.atMs,
          {importer: caratsText(other['weightCenticarats']), parcels: other['parcels']}));
    if (!doubtsSeals(report) && earlier.some(doubtsSeals))
      this.found.push(concern('seals_corrected', 'note', importer, report.atMs));
  }

  private acknowledgement(certificate: Message): void {
    const {acknowledgement: report, parcels, weightCenticarats: centicarats, receivedCenticarats} = certificate;
    const level = isChecked(certificate) ? 'note' : 'check';
    const add = (code: string, values = {}) =>
        this.found.push(concern(code, level, certificate['importer'], report.atMs, values));
    const differsFrom = (weight: number) => {
      const difference = BigInt(Math.abs(report.weightCenticarats - weight));
      if (difference === 1n && this.records.rulesVersion() >= Since.minimumTolerance) return false;
      return difference > 0n && difference * wholeBasisPoints > BigInt(weight) * this.toleranceAt(report.atMs);
    };
    this.earlierAcknowledgements(certificate);
    if (doubtsSeals(report)) add('seals');
    const since = (certificate['deliveries'] as Message[]).filter(({receiptDay}) => receiptDay >= dayOf(report.atMs));
    const later = (figure: string) => since.reduce((sum: number, delivery) => sum + delivery[figure], 0);
    const isPartial = since.length > 0 && (isChecked(certificate) || certificate['state'] === 'confirmed') &&
        !differsFrom(receivedCenticarats - later('weightCenticarats'));
    const explainsParcels =
        isPartial && report.parcels < parcels && report.parcels + later('parcels') === certificate['receivedParcels'];
    if (report.parcels !== 0 && report.parcels !== parcels && !explainsParcels)
      add('importer_parcels', {importer: report.parcels, declared: parcels});
    const importer = caratsText(report.weightCenticarats);
    if (isPartial) {
      const values = {importer, later: caratsText(later('weightCenticarats'))};
      this.found.push(concern('report_partial', 'note', certificate['importer'], report.atMs, values));
      return;
    }
    if (differsFrom(centicarats)) add('importer_declared', {importer, declared: caratsText(centicarats)});
    if (isChecked(certificate) && receivedCenticarats !== centicarats && differsFrom(receivedCenticarats))
      add('importer_confirmed', {importer, confirmed: caratsText(receivedCenticarats)});
  }
}

/// What a file proves about the ledger. The maps have records by key, with an empty value for a proven absence.
export interface ProvenLedger {
  chain: Map<string, Uint8Array>;
  related: Map<string, Uint8Array>;
  blockTimeMs: number;
  isReplay: boolean;
}

/// Returns what `read` returns, or undefined if a record that it needs is unavailable.
function ifAvailable<T>(read: () => T): T|undefined {
  try {
    return read();
  } catch (error) {
    if (error !== unavailable) throw error;
    return undefined;
  }
}

/// Returns the records to assess, and the ledger's time. Only a record has the simulated time of a replay network. A
/// file without it shows the time of the certificate's last event, and must not look fully checked.
function recordsAndTime(
    {chain, related, blockTimeMs, isReplay}: ProvenLedger, number: string): [AssessedRecords, number] {
  const all = new AssessedRecords(new Map([...chain, ...related]));
  const nowMs = isReplay ? ifAvailable(() => all.require('clock')['nowMs']) : blockTimeMs;
  if (nowMs !== undefined) return [all, nowMs];
  const own = new AssessedRecords(chain);
  return [
    own, ifAvailable(() => newestFirst(own.require('certificate', number)['history'])[0]?.['atMs']) ?? blockTimeMs
  ];
}

/// Assesses the certificate of a single proof.
export function assessCertificate(ledger: ProvenLedger, id: string): ProvenAssessment {
  return new Search(...recordsAndTime(ledger, id)).assessWithSources(id);
}

/// Assesses the records with these state keys, without inherited concerns. The first is the file's own certificate. The
/// result has them by the ids that /v1/concerns takes: a certificate's or lot's name, and any other record's key.
export function assessChain(ledger: ProvenLedger, keys: string[]): Map<string, ProvenAssessment> {
  const idOf = (key = '') => key.slice(key.indexOf('/') + 1);
  const [records, nowMs] = recordsAndTime(ledger, idOf(keys[0]));
  const listedKeys = new Set(keys);
  return new Map(keys.map((key) => {
    const kind = key.slice(0, key.indexOf('/')) as AssessedKind;
    const isGoods = kind === 'certificate' || kind === 'lot';
    return [isGoods ? idOf(key) : key, new Search(records, nowMs, listedKeys).assess(kind, idOf(key))];
  }));
}
