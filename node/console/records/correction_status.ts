// Shows where a correction stands, on its own page and on that of its record.
import {Correction, correctionPage, Corrections, MissingSignature} from '../api/corrections';
import {Child, h, link} from '../ui/dom';
import {card} from '../ui/layout';
import {alertBox, tag, Tone} from '../ui/status';
import {capitalized, day, historyLabel, language, moment, translate} from '../words/words';

import {changeLines, Names, stepName} from './correction_changes';

const tones: Record<Correction['state'], Tone> = {
  pending: 'attention',
  applied: 'done',
  withdrawn: 'waiting',
  refused: 'blocked',
  lapsed: 'waiting'
};

export const correctionTag = (state: Correction['state']) => tag(tones[state], translate(`correct_is_${state}`));
export const partyName = ({participants}: Names, code = '') => participants.get(code) ?? code;

/// Names the participant that signed, and its office if there is one.
export function signerText(names: Names, party?: string, holder?: string): string {
  return [partyName(names, party), holder !== party && holder && names.companies.ofTrader(holder)].filter(Boolean).join(
      ' · ');
}

/// Returns the heading of an applied correction in a history.
export function appliedLabel({action, step}: Correction): string {
  return action === 'correct.undo' && step ? translate('correct_step_undone', {step: stepName(step)}) :
                                             capitalized(historyLabel(action));
}

/// Returns one text for each signature that is needed.
export function missingTexts(missing: MissingSignature[], names: Names): string[] {
  const signer = ({role, party}: MissingSignature) =>
      party ? translate(`correct_role_${role}`, {who: partyName(names, party)}) : translate('correct_role_motion');
  const anyOf = new Intl.ListFormat(language, {type: 'disjunction'});
  return [...new Set(missing.map(({role}) => role))].map(
      (role) => anyOf.format(missing.filter((one) => one.role === role).map(signer)));
}

/// Renders the signatures that a pending correction needs, and its deadline.
export function missingSignatures({missing, until}: Correction, names: Names): Child {
  return [
    h('p', {}, translate('correct_needs')),
    h('ul', {class: 'bullets'}, missingTexts(missing, names).map((text) => h('li', {}, text))),
    h('p', {}, translate('correct_lapses', {day: day(until)}))
  ];
}

/// Says why a correction is not in effect, followed by `more`. Returns null for an applied one.
export function correctionAlert(correction: Correction, names: Names, more?: Child): Child {
  const {state, rejected_by: rejecter, rejection} = correction;
  if (state === 'applied') return null;
  const ending = h('p', {}, translate('correct_no_effect'));
  const reason = rejection ? h('p', {}, partyName(names, rejecter), ': ', h('q', {dir: 'auto'}, rejection)) : null;
  const box = alertBox(
      tones[state], h('h2', {}, translate(`correct_alert_${state}`)),
      state === 'pending' ? missingSignatures(correction, names) : [reason, ending], more);
  box.classList.add('correction');
  return box;
}

function proposal({id, changes, step}: Correction, names: Names): Child {
  return [
    h('h3', {}, link(correctionPage(id), translate('correct_proposal'))),
    step ? h('p', {}, translate('correct_undo_step', {step: stepName(step)})) : changeLines(changes, names)
  ];
}

/// Renders what a pending correction would change, and the signatures that it needs.
export function proposalDetails(correction: Correction, names: Names): HTMLElement {
  return h('div', {class: 'correction'}, proposal(correction, names), missingSignatures(correction, names));
}

/// Returns a record's latest proposal if that was refused or has lapsed.
export function failedProposal(corrections: Partial<Corrections>|undefined): Correction[] {
  const {unapplied} = corrections ?? {};
  return unapplied && unapplied.state !== 'withdrawn' ? [unapplied] : [];
}

/// Renders a record's pending corrections, and its failedProposal().
export function openCorrections(corrections: Partial<Corrections>|undefined, names: Names): Child {
  const button = ({id, can_sign: canSign}: Correction) =>
      h('a', {href: correctionPage(id), class: 'btn noprint'}, translate(canSign ? 'correct_review' : 'correct_view'));
  return [...corrections?.pending ?? [], ...failedProposal(corrections)].map(
      (one) => correctionAlert(one, names, [proposal(one, names), button(one)]));
}

/// Renders what an applied correction changed.
export function appliedChanges({step, action, changes}: Correction, names: Names): Child {
  return action === 'cert.record' || (step && action !== 'correct.certificate') ? null : changeLines(changes, names);
}

/// Like appliedChanges(), with a link to the correction's page.
export function appliedDetails(correction: Correction, names: Names): Child {
  const page = link(correctionPage(correction.id), translate('correct_view'));
  return [appliedChanges(correction, names), h('p', {class: 'noprint'}, page)];
}

/// Says so if the node has left out the oldest corrections.
export function olderCorrections(corrections: Corrections|undefined): Child {
  return corrections?.more ? h('footer', {class: 'soft'}, translate('correct_older')) : null;
}

/// Lists the applied corrections on a page that has no history.
export function appliedCard(corrections: Corrections|undefined, names: Names): Child {
  if (!corrections?.applied.length) return null;
  const entry = (one: Correction) => h(
      'li', {}, h('b', {}, appliedLabel(one)), h('p', {}, h('q', {dir: 'auto'}, one.cause)), appliedDetails(one, names),
      h('small', {}, signerText(names, one.participant, one.signatures[0]?.holder)), h('small', {}, moment(one.ended)));
  return card(
      translate('list_corrections'),
      [h('ol', {class: 'pad log'}, corrections.applied.map(entry)), olderCorrections(corrections)]);
}
