// The card of a certificate without a problem: how far the shipment has come, what happens next, and the actions.
import {Cell, Ledger} from '../api/ledger';
import {exportDate, importDate, isInPhase} from '../records/facts';
import {Child, h} from '../ui/dom';
import {icon} from '../ui/icons';
import {capitalized, day, translate, translateName} from '../words/words';

import {Contents} from './contents';
import {stepsFooter} from './next_steps';

interface Stage {
  label: string;
  date: Cell;
  status: 'done'|'stopped'|'ahead';
}

/// The unusual states from which the goods can still be imported.
const pausedStates = ['pending_coapproval', 'held', 'seized'];

function stagesOf({certificate, steps}: Contents): Stage[] {
  const state = String(certificate['state']);
  const received = certificate['received'];
  const isImported = isInPhase(state, 'received');
  // The ledger assumes the date of shipment of a recorded certificate, and an office need not record an arrival.
  const shipped = certificate['printed_number'] ? undefined : exportDate(certificate);
  const imported = isImported ? importDate(certificate) : undefined;
  // An arrival has only the time of its entry, which can be later than a stated date of receipt.
  const {arrived} = certificate;
  const arrival = imported && String(arrived).slice(0, 10) > imported ? undefined : arrived;
  const course: [string, Cell, unknown][] = [
    [translate('stage_issued'), certificate['issue_date'], true],
    [translate('stage_shipped'), shipped, certificate['shipped'] ?? certificate['printed_number']],
    [translate('stage_arrived'), arrival, arrived ?? (received || state === 'held')],
    [translate('stage_confirmed'), imported, isImported],
  ];
  const stages = course.map(([label, date, isDone]): Stage => ({label, date, status: isDone ? 'done' : 'ahead'}));
  if (isInPhase(state, 'unshipped', 'underWay', 'received') && !pausedStates.includes(state)) return stages;
  const last = steps.filter(({event}) => event === 'correct.cancel' || !String(event).startsWith('correct.')).pop();
  return [
    ...stages.filter(({status}) => status === 'done'),
    {label: capitalized(translateName(state)), date: last?.['at'], status: 'stopped'},
    ...stages.filter(({status}) => status === 'ahead' && pausedStates.includes(state))
  ];
}

function stageItem({label, date, status}: Stage): HTMLElement {
  const mark = status === 'ahead' ? null : icon(status === 'done' ? 'check' : 'attention');
  return h(
      'li', {class: status, 'aria-current': status === 'stopped' && 'step'}, h('span', {class: 'dot'}, mark),
      h('b', {}, label), h('small', {}, status === 'ahead' ? translate('stage_not_yet') : day(date)));
}

export function progressCard(ledger: Ledger, contents: Contents, buttons: Child): HTMLElement {
  return h(
      'section', {class: 'card'},
      h('ol', {class: 'stages', 'aria-label': translate('stages')}, stagesOf(contents).map(stageItem)),
      stepsFooter(ledger, contents, buttons));
}
