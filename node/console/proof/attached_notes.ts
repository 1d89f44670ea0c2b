// Finds the notes that participants and observers have attached to a certificate, in the proven records of a file.
import {AssessedRecords, concern, isChecked, isConfirmed, isUnderWay, isUnshipped, lostCertificatesMax, ProvenConcern, unavailable} from './assessed_records';
import {Message} from './reader';

/// Returns the ids of an importer's earlier records of one printed certificate, such as AO-0000123-IN for
/// AO-0000123-IN2.
function earlierRecordIds(id: string): string[] {
  const [, first, last] = /^([A-Z]{2}-\d+-[A-Z]{2})([2-9])$/.exec(id) ?? [];
  return first ? ['', ...'2345678'].slice(0, Number(last) - 1).map((digit) => first + digit) : [];
}

/// Appends the notes of the certificate and its predecessors to `found`. May throw `unavailable`.
export function findAttachedNotes(records: AssessedRecords, certificate: Message, found: ProvenConcern[]): void {
  const {number, exporter, importer, replaces} = certificate;
  const isUndecided =
      isUnshipped(certificate) || isUnderWay(certificate) || (isConfirmed(certificate) && !isChecked(certificate));
  const addNotesOf = (record: string) => {
    for (const {by, atMs, text} of records.find('notes', record)?.['notes'] ?? []) {
      const level = isUndecided && [exporter, importer].includes(by) ? 'check' : 'note';
      found.push(concern('note_attached', level, by, atMs, {participant: by, record, message: text}));
    }
  };
  [number, ...earlierRecordIds(number)].forEach(addNotesOf);
  for (let record = replaces, passed = 0; record; ++passed) {
    const lost = records.require('certificate', record);
    if (passed === lostCertificatesMax) throw unavailable;
    addNotesOf(record);
    record = lost['replaces'];
  }
}
