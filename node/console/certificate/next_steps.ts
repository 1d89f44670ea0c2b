// Says who must act next on a certificate. The node names the steps that are due, and the worst concern ranks them.
import {Ledger, Row} from '../api/ledger';
import {Concern} from '../concerns/concern';
import {Actions} from '../signing/actions';
import {Child, h, link} from '../ui/dom';
import {tag} from '../ui/status';
import {day, dutyInstruction, translate} from '../words/words';

import {Contents} from './contents';

/// `page` is set if the step is not taken on the certificate's page.
export type Step = Actions['next'][number]&{page?: string};

const releasingEvents = ['cert.coapprove', 'cert.ship', 'cert.arrive', 'receipt.confirm', 'receipt.supplement'];

/// The duty to enter the shipment of a forgotten export, which only a correction can do.
export const lateShipmentDuty = 'shipment to correct';

const detailsPage = (number: unknown) => `/correct?record=certificate/${number}&kind=details`;

/// Returns the stops and checks, worst first.
export function openConcerns({assessment}: Contents): Concern[] {
  return assessment.concerns.filter(({level}) => level !== 'note');
}

/// Returns the step that the worst concern asks for, if that is none of the certificate's usual steps.
function stepAgainst({certificate, actions: {corrections}}: Contents, {code, source}: Concern): Step[] {
  if (source) return [];
  const {number, exporter, importer} = certificate;
  if (code === 'origin_missing')
    return [
      {event: 'correct.certificate', participant: String(exporter), duty: 'to_correct', page: detailsPage(number)}
    ];
  if (code !== 'correction_pending') return [];
  return (corrections?.pending ?? []).flatMap(({id, missing}) => {
    const participant = missing.find(({party}) => party)?.party ?? String(importer);
    return [{event: 'correct.sign', participant, duty: 'correction_to_sign', page: `/correct?id=${id}`}];
  });
}

/// Returns the steps that are due, the most urgent first. A stop turns each step that moves the goods on into a hold.
export function dueSteps(contents: Contents): Step[] {
  const {certificate, incidentDuties} = contents;
  const next = contents.actions.next.map(
      (step): Step => step.duty === lateShipmentDuty ? {...step, page: detailsPage(certificate['number'])} : step);
  const [worst] = openConcerns(contents);
  const reports = incidentDuties.map(
      ({event, participant, duty_id: duty, page}) =>
          ({event: String(event), participant: String(participant), duty: String(duty), page: String(page)}));
  if (!worst) return next;
  // Moving the goods on would make the proposal lapse.
  if (worst.code === 'correction_pending' && !worst.source)
    return [...stepAgainst(contents, worst), ...next.filter(({event}) => !releasingEvents.includes(event)), ...reports];
  if (worst.level !== 'stop') return [...stepAgainst(contents, worst), ...next, ...reports];
  const stopped = (step: Step): Step =>
      releasingEvents.includes(step.event) ? {...step, event: 'receipt.hold', duty: 'stopped'} : step;
  // Goods on hold have already stopped, and wait for the office's decision.
  const usual = certificate['state'] === 'held' ? next : next.map(stopped);
  return worst.code === 'duplicate_reported' ? [...reports, ...usual] : [...usual, ...reports];
}

function deadline(duty: Row<'today'>|undefined): Child {
  if (!duty?.['due']) return null;
  const date = day(duty['due']);
  return [
    ' ',
    Number(duty['days_late']) > 0 ? tag('blocked', translate('next_overdue', {date})) :
                                    tag('waiting', translate('next_due', {date}))
  ];
}

const isOwnStep = ({key}: Ledger, {participant}: Step) => participant === key?.party && key.kind !== 'trader';

function stepLine(ledger: Ledger, {duties, participants}: Contents, step: Step): Child {
  const {participant, duty, event, page} = step;
  const isOwn = isOwnStep(ledger, step);
  const what = dutyInstruction(duty);
  const text = isOwn ? translate('next_own', {what}) :
                       translate('next_other', {who: participants.get(participant) ?? participant, what});
  return h(
      'p', {class: 'next'}, isOwn ? h('b', {}, text) : text,
      event === 'cert.close_incident' && page ? [' ', link(page, translate('incident_view'))] : null,
      isOwn ? deadline(duties.find((row) => row['event'] === event && row['due'])) : null);
}

/// Renders the footer of the progress card or of the problem box.
export function stepsFooter(ledger: Ledger, contents: Contents, buttons: Child): HTMLElement {
  const steps = dueSteps(contents).filter(({duty}) => duty);
  const ownFirst = [true, false].flatMap((isOwn) => steps.filter((step) => isOwnStep(ledger, step) === isOwn));
  const lines = ownFirst.map((step) => stepLine(ledger, contents, step));
  return h(
      'footer', {class: 'row'}, h('div', {class: 'grow'}, lines), h('div', {class: 'row end acts noprint'}, buttons));
}
