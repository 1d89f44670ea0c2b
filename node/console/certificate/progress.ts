// The card that shows how far a shipment has come, what happens next, and the user's actions.
import {Cell, Ledger, Row} from '../api/ledger';
import {hasStop} from '../concerns/concern';
import {exportDate, importDate, isInPhase} from '../records/facts';
import {Child, h} from '../ui/dom';
import {icon} from '../ui/icons';
import {tag} from '../ui/status';
import {capitalized, day, dutyInstruction, translate, translateName} from '../words/words';

import {holdOffer} from './concerns_card';
import {Contents} from './contents';

const releasingEvents = ['cert.coapprove', 'cert.ship', 'receipt.confirm', 'receipt.supplement'];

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
  const course: [string, Cell, unknown][] = [
    [translate('stage_issued'), certificate['issue_date'], true],
    [translate('stage_shipped'), shipped, certificate['shipped'] ?? certificate['printed_number']],
    [translate('stage_arrived'), certificate['arrived'], certificate['arrived'] ?? (received || state === 'held')],
    [translate('stage_confirmed'), isImported ? importDate(certificate) : undefined, isImported],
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

function deadline(duty: Row<'today'>|undefined): Child {
  if (!duty?.['due']) return null;
  const date = day(duty['due']);
  return [
    ' ',
    Number(duty['days_late']) > 0 ? tag('blocked', translate('next_overdue', {date})) :
                                    tag('waiting', translate('next_due', {date}))
  ];
}

function nextSteps({key}: Ledger, contents: Contents): Child {
  const {actions, duties, participants, certificate} = contents;
  const line = ({participant, duty, event}: Contents['actions']['next'][number]) => {
    const isOwn = participant === key?.party && key.kind !== 'trader';
    const isStopped = hasStop(contents.assessment) && releasingEvents.includes(event);
    const what = isStopped ? translate('concerns_stop_step') : dutyInstruction(duty);
    const text = isOwn ? translate('next_own', {what}) :
                         translate('next_other', {who: participants.get(participant) ?? participant, what});
    return h(
        'p', {class: 'next'}, h('b', {}, text),
        isOwn ? deadline(duties.find((row) => row['event'] === event && row['due'])) : null);
  };
  return [
    actions.next.filter(({duty}) => duty).map(line),
    certificate['state'] === 'held' ? h('small', {}, translate('held_goods_notice')) : null,
    holdOffer(contents) && actions.next.length > 0 ? h('small', {}, translate('concerns_stop_notice')) : null
  ];
}

export function progressCard(ledger: Ledger, contents: Contents, buttons: Child): HTMLElement {
  return h(
      'section', {class: 'card'},
      h('ol', {class: 'stages', 'aria-label': translate('stages')}, stagesOf(contents).map(stageItem)),
      h('footer', {class: 'row'}, h('div', {}, nextSteps(ledger, contents)),
        h('div', {class: 'row end acts noprint'}, buttons)));
}
