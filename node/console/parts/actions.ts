// Fetches and renders the actions that the signed-in key may take on a record now (/v1/actions).
import {Ledger} from '../api/ledger';
import {Fields} from '../proof/wire';
import {Child, h} from '../ui/dom';
import {actionLabel, dutyInstruction, translate} from '../words/words';

import {carryOut, startEvent} from './event_workflow';
import {Presets} from './form';

/// An event that the key may sign. The node sets the fields below, and a page may add options for the form.
export interface Action extends Partial<Pick<Presets, 'hidden'|'required'|'label'|'notice'|'info'>> {
  event: string;
  values: Fields;    ///< the form's initial values
  decided: boolean;  ///< true if an adopted motion authorises this exact event, so the user must sign it unchanged
}

export interface Actions {
  next: {event: string, participant: string, duty: string}[];
  actions: Action[];
}

export async function actionsOn(ledger: Ledger, record: string): Promise<Actions> {
  const query = new URLSearchParams({record, key: ledger.key?.publicKey ?? ''});
  return await ledger.request(`/v1/actions?${query}`) as unknown as Actions;
}

/// Returns the initial values of an event's form, and hides the fields that identify the record. The key pattern `on`
/// names those fields in braces, as in "motion/{id}".
function presets(on: string, action: Action): Presets {
  const named = [...on.matchAll(/\{(\w+)\}/g)].map(([, name = '']) => name);
  return {...action, hidden: [...named, 'body', 'exporter', ...action.hidden ?? []]};
}

/// Renders a button per action, and highlights the next step. Forms open in the element `place`. Calls the callback
/// `done` once an event is on the ledger.
export async function actionButtons(
    ledger: Ledger, {next, actions}: Actions, place: HTMLElement, done: () => void): Promise<Child> {
  if (actions.length === 0) return null;
  const {events} = await ledger.schema();
  const button = (action: Action): Child => {
    const {event, values, decided, label} = action;
    const kind = events.find(({name}) => name === event);
    const click = () => void (
        decided ? carryOut(ledger, place, event, values, done) :
                  startEvent(ledger, place, event, presets(kind?.on ?? '', action), done));
    const isNext = decided || next.some((step) => step.event === event);
    return h(
        'button', {type: 'button', class: isNext ? '' : 'quiet', 'data-event': event, click},
        label ?? actionLabel(event, kind?.help ?? event));
  };
  return h('p', {class: 'row'}, actions.map(button));
}

/// Renders which participant acts next. `known` maps participant codes to names.
export function nextSteps({next}: Actions, known: Map<string, string>): Child {
  const line = ({participant, duty}: Actions['next'][number]) =>
      h('p', {class: 'next'},
        translate('waits_for', {who: known.get(participant) ?? participant, what: dutyInstruction(duty)}));
  return next.filter(({duty}) => duty).map(line);
}
