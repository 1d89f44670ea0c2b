// Follows a certificate's export note back to the mines, in the proven records of a file.
import {Basis} from 'generated/enums';

import {AssessedRecords, concern, ProvenConcern} from './assessed_records';
import type {Message} from './reader';

/// The most replaced certificates that are searched for an export note.
const replacementsMax = 100;

/// A production note, with the area of its licence or ''.
export interface MinedGoods {
  note: string;
  licence: string;
  minedDay: number;
  notedMs: number;
  area: string;
}

/// Returns true if two names denote the same area of a participant, as "Tuli" and "BW-TULI" do.
export function isSameArea(participant: string, one: string, other: string): boolean {
  return areaCode(participant, one) === areaCode(participant, other);
}

/// Returns the spelling that all names of one area share.
export function areaCode(participant: string, name: string): string {
  const code = name.replace(/[a-z]/g, (letter) => letter.toUpperCase()).trim().replace(/ /g, '-');
  return code.startsWith(`${participant}-`) ? code : `${participant}-${code}`;
}

export function findInLicence({id, participant, revokedMs, cause, cancelled}: Message, found: ProvenConcern[]): void {
  if (cancelled) found.push(concern('licence_cancelled', 'check', participant, 0, {participant, licence: id}));
  if (revokedMs !== 0)
    found.push(concern('licence_revoked', 'check', participant, revokedMs, {participant, licence: id, cause}));
}

/// Returns the production notes of a certificate's goods, breadth first. May throw `unavailable`.
export function minesBehind(records: AssessedRecords, {basis, number, replaces}: Message): MinedGoods[] {
  if (basis !== Basis.production) return [];
  let link = records.find('export-note', number);
  for (let lost = replaces, passed = 0; !link && lost && passed < replacementsMax; ++passed) {
    link = records.find('export-note', lost);
    if (!link) lost = records.find('certificate', lost)?.['replaces'];
  }
  if (!link || link['releasedMs'] !== 0) return [];
  const notes = new Set<string>((link['sources'] as Message[]).map(({note}) => note));
  const mines: MinedGoods[] = [];
  // A Set's iterator also visits the entries that are added during the loop.
  for (const note of notes) {
    const {kind, licence, minedDay, notedMs, sources} = records.require('trade-note', note);
    for (const source of sources) notes.add(source.note);
    if (kind !== 'purchase')
      mines.push({note, licence, minedDay, notedMs, area: records.require('licence', licence)['area']});
  }
  return mines;
}
