// Finds the concerns that corrections cause, in the proven records of a file. Every method may throw `unavailable`,
// after it has appended what the assessed record itself shows.
import {stepKindNames} from 'generated/enums';
import {Since} from 'generated/rules';

import {AssessedRecords, concern, concernOfEvent, isCertificateId, isConfirmed, isUnderWay, originNames, originsOf, ProvenConcern, unavailable, usedCenticarats} from './assessed_records';
import {amountOf} from './decode';
import {Message} from './reader';
import {toHex} from './wire';

/// The most applied corrections that are read for one certificate.
const appliedMax = 50;
/// The steps that can warn against the goods.
const warningSteps = ['acknowledgement', 'hold', 'refusal', 'seizure', 'loss'];

const checkUntilConfirmed = (certificate: Message) =>
    isUnderWay(certificate) || certificate['unchecked'] ? 'check' : 'note';

function frozenCenticarats(certificate: Message): number {
  const {unattestedCenticarats: unattested, weightCenticarats, receivedCenticarats} = certificate;
  if (unattested === 0 || isUnderWay(certificate)) return unattested;
  return receivedCenticarats - Math.max(weightCenticarats - unattested, usedCenticarats(certificate));
}

export class Corrections {
  /// The methods append their concerns to `found`.
  constructor(
      private readonly records: AssessedRecords, private readonly nowMs: number,
      private readonly found: ProvenConcern[]) {}

  applied(certificate: Message): void {
    this.lastingEffects(certificate);
    const newestFirst: Message[] = [];
    let id = certificate['lastCorrection'];
    try {
      while (id && newestFirst.length < appliedMax) {
        const correction = this.records.require('correction', id);
        newestFirst.push(correction);
        id = correction['previous'];
      }
    } finally {
      this.amendments(certificate, newestFirst);
      this.undoneSteps(certificate, newestFirst);
    }
    if (id) throw unavailable;
  }

  pending({proposals}: Message): void {
    const entries = (proposals?.pending as Message[] ?? []).filter(({untilMs}) => this.nowMs < untilMs);
    const concernOf = ({id, participant}: Message, atMs = 0) =>
        concern('correction_pending', 'check', participant, atMs, {participant, correction: id});
    let next = this.found.length;
    for (const entry of entries) this.found.push(concernOf(entry));
    // The certificate does not show that a proposal has lapsed with its proposer's key.
    for (const entry of entries) {
      const {signatures: [proposer], proposedMs} = this.records.require('correction', entry['id']);
      if (this.records.rulesVersion() < Since.corrections || !proposer) throw unavailable;
      const {revokedMs, toMs} = this.records.require('key', toHex(proposer.publicKey));
      if (revokedMs !== 0 || (toMs !== 0 && toMs <= this.nowMs))
        this.found.splice(next, 1);
      else
        this.found[next++] = concernOf(entry, proposedMs);
    }
  }

  ofMineRecord({lastCorrection}: Message): void {
    if (!lastCorrection) return;
    const correction = this.records.require('correction', lastCorrection);
    this.add('mine_record_corrected', 'note', correction, {record: correction['about']});
  }

  /// Returns the origins that a re-export does not list, but that a correction may have added to its goods.
  possiblyAddedOrigins(certificate: Message): string[] {
    const {origins = [], unknownOrigin = 0} = this.records.find('added-origins') ?? {};
    const listed = originNames(originsOf(certificate));
    return originNames({known: origins, hasUnknown: unknownOrigin !== 0}).filter((origin) => !listed.includes(origin));
  }

  missingOrigins(certificate: Message): void {
    const {origin: single, origins, unknownOrigin, sources, exporter} = certificate;
    // Mixed goods from before rules version 4 never had a list.
    if (!single && origins.length === 0 && !unknownOrigin) return;
    const sought = new Set(this.possiblyAddedOrigins(certificate));
    for (const {number: name} of sources as Message[]) {
      const source = sought.size > 0 && isCertificateId(name) && this.records.source(name);
      for (const origin of source ? originNames(originsOf(source)) : [])
        if (sought.delete(origin))
          this.found.push(concern('origin_missing', 'check', '', 0, {origin, record: name, exporter}));
    }
  }

  private add(code: string, level: ProvenConcern['level'], correction: Message, values = {}): void {
    const {id, participant, endedMs, signatures, cause} = correction;
    const office = signatures[0]?.holder ?? participant;
    this.found.push(concern(code, level, participant, endedMs, {...values, office, correction: id, cause}));
  }

  private lastingEffects(certificate: Message): void {
    const {removedOrigins, formerImporters, exporter, importer} = certificate;
    for (const origin of removedOrigins) this.found.push(concern('origin_removed', 'note', '', 0, {origin}));
    for (const former of formerImporters)
      if (former !== importer)
        this.found.push(concern('redirected', checkUntilConfirmed(certificate), exporter, 0, {former, importer}));
    const frozen = frozenCenticarats(certificate);
    if (frozen > 0)
      this.found.push(concern('carats_frozen', 'check', importer, 0, {frozen: amountOf(BigInt(frozen)), exporter}));
  }

  private amendments(certificate: Message, newestFirst: Message[]): void {
    const addLatest = (code: string, counter: string) => {
      const countIn = (copy?: Message) => copy?.['certificate']?.[counter] ?? 0;
      const latest = newestFirst.find(({before, after}) => countIn(before) !== countIn(after));
      if (latest)
        this.add(code, 'note', latest);
      else
        this.found.push(concern(code, 'note'));
    };
    const {revisionEnvelopeId, receiptCorrections, history} = certificate;
    // Before there were records of corrections, an amendment left only a line in the history.
    const line =
        (history as Message[]).filter(({event}) => event === 'cert.correct' || event === 'cert.amend_record').pop();
    if (revisionEnvelopeId.length > 0)
      addLatest('corrected', 'revision');
    else if (line)
      this.found.push(concernOfEvent('corrected', 'note', line));
    if (receiptCorrections !== 0 && isConfirmed(certificate)) addLatest('receipt_corrected', 'receiptCorrections');
  }

  private undoneSteps(certificate: Message, newestFirst: Message[]): void {
    const listed = new Set<string>();
    for (const correction of newestFirst) {
      const {before, after} = correction;
      // Naming another trader also removes the report of the first one.
      const removesReport = before?.certificate?.acknowledgement && !after?.certificate?.acknowledgement;
      for (const step of [stepKindNames[correction['step']], removesReport ? 'acknowledgement' : '']) {
        if (!step || listed.has(step)) continue;
        listed.add(step);
        this.add(
            'step_undone', warningSteps.includes(step) ? checkUntilConfirmed(certificate) : 'note', correction, {step});
      }
    }
  }
}
