// The card with a certificate's events, corrections, undone steps and changes of names, newest first. Each entry has
// the notes that it raised.
import {Correction, correctionPage} from '../api/corrections';
import {Cells, Row} from '../api/ledger';
import {ForeignParty, NameChange} from '../api/office';
import {Concern, concernText, concernTitle, withCompanies} from '../concerns/concern';
import {certificateLink} from '../records/certificate_link';
import {measurementIn, measurementText} from '../records/comparison';
import {appliedChanges, appliedLabel, failedProposal, olderCorrections} from '../records/correction_status';
import {territoryName} from '../records/origins';
import {Child, h, link} from '../ui/dom';
import {card} from '../ui/layout';
import {tag} from '../ui/status';
import {capitalized, carats, historyLabel, moment, translate} from '../words/words';

import {Contents} from './contents';

function signer({participants, officers, companies, certificate}: Contents, step: Entry['step']): Child {
  const {by, holder, public_key: key} = step;
  const side = (['exporter', 'importer'] as const)
                   .find((one) => holder && by === certificate[one] && holder === certificate[`${one}_trader`]);
  // A later change of the name must not rewrite who took the step.
  const nameThen = companies.changes(certificate)
                       .find(
                           (one) => one.side === side && one.kind === 'changed' &&
                               Date.parse(one.at) > Date.parse(String(step['at'])))
                       ?.before?.name;
  const officer = step['officer'] || officers.get(String(key));
  return [
    territoryName(String(by), participants),
    holder && holder !== by ? [' · ', h('bdi', {}, side ? nameThen || companies.of(certificate, side) : holder)] : null,
    officer && !side ? [' · ', h('bdi', {}, link(`/record/key/${key}`, officer))] : null
  ];
}

interface Entry {
  step: Partial<Row<'history'>&Cells<'officer'>>;
  label: string;
  page?: string;  ///< the address to which the label links
  details?: Child;
  notes?: Concern[];
  isUndone?: boolean;
  isAutomatic?: boolean;
}

/// Returns the entries of a correction and of the steps that it undid.
function correctionEntries(contents: Contents, correction: Correction): Entry[] {
  const {participant: by, signatures: [proposer], cause, ended: at, undone} = correction;
  return [
    ...undone.filter((step) => !step.correction)
        .map((step) => ({step, label: historyLabel(step.event), isUndone: true})),
    {
      step: {...proposer, by, cause, at},
      label: appliedLabel(correction),
      page: correctionPage(correction.id),
      details: appliedChanges(correction, contents)
    }
  ];
}

function failedEntry(correction: Correction): Entry {
  const {id, state, participant, rejected_by: by = participant, rejection: cause, ended, until} = correction;
  const label = translate(state === 'refused' ? 'correct_alert_refused' : 'correct_alert_lapsed');
  return {step: {by, cause, at: ended ?? until}, label, page: correctionPage(id)};
}

/// Adds each note to the newest entry of the party and the time that raised it. A note without one gets its own entry.
function addNotes({assessment}: Contents, newestFirst: Entry[]): Entry[] {
  const own: Entry[] = [];
  for (const note of assessment.concerns.filter(({level}) => level === 'note')) {
    const {party, at, source, values} = note;
    const candidates = newestFirst.filter(
        ({step}) => !source && at && step['by'] === party && Date.parse(String(step['at'])) === Date.parse(at));
    const quoted = values['cause'] || values['message'];
    const entry = candidates.find(({step}) => quoted && step['cause'] === quoted) ?? candidates[0];
    if (entry)
      (entry.notes ??= []).push(note);
    else
      own.push({step: {by: party, at}, label: concernTitle(note), notes: [note]});
  }
  return [...own, ...newestFirst];
}

/// Leaves out what the entry already quotes.
function noteLine({participants, companies}: Contents, {cause}: Entry['step'], note: Concern): HTMLElement {
  const {cause: reason, ...others} = note.values;
  const shown = reason === cause ? {...note, values: others} : note;
  const isQuoted = cause && note.values['message'] === cause;
  return h(
      'p', {class: 'note', 'data-concern': note.code},
      isQuoted ? null : concernText(shown, withCompanies(participants, companies)));
}

function nameEntry({companies, officers}: Contents, change: NameChange): Entry {
  const {at, side, kind, office: holder, key, reason: cause, before, after} = change;
  const text = (party?: ForeignParty) => party ?
      h('bdi', {}, [party.name, ...party.address.split('\n')].filter(Boolean).join(', ')) :
      translate('correct_none');
  const line = (label: 'party_before'|'party_after', party?: ForeignParty) =>
      h('p', {}, h('span', {class: 'soft'}, translate(label)), ' ', text(party));
  const values = before ? [line('party_before', before), line('party_after', after)] : h('p', {}, text(after));
  const details = before || after ? values : h('p', {class: 'soft'}, translate('party_erased'));
  const label = translate(`party_${kind === 'entered' ? kind : 'changed'}_${side}`);
  const officer = change.by || officers.get(key) || key.slice(0, 8);
  if (kind !== 'corrected')
    return {step: {by: companies.participant, holder, public_key: key, officer, cause, at}, label, details};
  // The signer and the reason may be the other government's, and are in the correction's own entry.
  const automatic = {step: {at}, isAutomatic: true};
  if (!before || after) return {...automatic, label, details};
  return {
    ...automatic,
    label: translate(`party_removed_${side}`),
    details: [h('p', {}, translate('party_removed_why')), line('party_before', before)]
  };
}

/// A replacement and its lost certificate both have the step `cert.replace`. It is the replacement's first.
function stepEntry({certificate, steps}: Contents, step: Row<'history'>): Entry {
  const label = historyLabel(String(step['event']));
  if (step['event'] !== 'cert.replace') return {step, label};
  const other = step === steps[0] ? 'replaces' : 'replaced_by';
  return {
    step,
    label: other === 'replaces' ? translate('history_replacement') : label,
    details: h('p', {}, translate(`details_${other}`), ' ', certificateLink(certificate[other]))
  };
}

function entry(
    contents: Contents, {step, label, page, details, notes = [], isUndone, isAutomatic}: Entry): HTMLElement {
  const {centicarats, cause, holder = ''} = step;
  // A side that is not connected has no part in closing a certificate.
  const other = step['event'] === 'cert.close' ? undefined : step['on_behalf_of'];
  const measured = measurementIn(step);
  const who = isAutomatic ? translate('party_automatic') : step['by'] && signer(contents, step);
  return h(
      'li', {class: isUndone && 'undone'}, h('b', {}, page ? link(page, capitalized(label)) : capitalized(label)),
      isUndone ? [' ', tag('waiting', translate('correct_undone'), 'back')] : null,
      centicarats ? h('p', {}, carats(centicarats)) : null, cause ? h('p', {}, h('q', {dir: 'auto'}, cause)) : null,
      measured ? h('p', {}, measurementText(measured)) : null, details,
      notes.map((note) => noteLine(contents, step, note)),
      other ? h('small', {},
                translate(
                    'history_on_behalf', {who: territoryName(String(other), contents.participants), office: holder})) :
              null,
      h('small', {}, who, who && step['at'] ? ' · ' : '', h('time', {}, moment(step['at']))));
}

export function historyCard(contents: Contents): HTMLElement {
  const {steps, duplicateReports, duplicateAnswers, actions: {corrections}} = contents;
  const applied = [...corrections?.applied ?? []].reverse();
  const isListed = ({correction, event}: Row<'history'>) =>
      applied.some(({id, action}) => id === correction && action === event);
  // Entries can have the same time, so the steps that follow the latest correction must stay behind it.
  const afterLatest = steps.map(isListed).lastIndexOf(true) + 1;
  const entriesOf = (some: Row<'history'>[]) =>
      some.filter((step) => !isListed(step)).map((step) => stepEntry(contents, step));
  // The reports of a duplicate and their answers are in the number's incident record, and not in the certificate's.
  const all: Entry[] = [
    ...entriesOf(steps.slice(0, afterLatest)), ...applied.flatMap((one) => correctionEntries(contents, one)),
    ...entriesOf(steps.slice(afterLatest)),
    ...duplicateReports.map(
        ({reporter, goods, at}) => ({step: {by: reporter, cause: goods, at}, label: translate('history_duplicate')})),
    ...duplicateAnswers.map(
        ({by, text, at}) => ({step: {by, cause: text, at}, label: translate('history_duplicate_answer')})),
    ...contents.attachedNotes.map(
        ({by, text, at}) => ({step: {by, cause: text, at}, label: translate('concern_title_note_attached')})),
    ...failedProposal(corrections).map(failedEntry),
    ...contents.companies.changes(contents.certificate).map((change) => nameEntry(contents, change))
  ];
  const timeOf = ({step}: Entry) => Date.parse(String(step['at']));
  all.sort((one, other) => timeOf(one) - timeOf(other)).reverse();
  return card(translate('history'), [
    h('ol', {class: 'pad log'}, addNotes(contents, all).map((one) => entry(contents, one))),
    olderCorrections(corrections)
  ]);
}
