// Fetches and renders the actions that the signed-in key may take on a record now (/v1/actions).
import {choicePage, Correction, Corrections} from '../api/corrections';
import {isDrastic} from '../api/irreversible';
import {Ledger} from '../api/ledger';
import {Presets} from '../forms/event_form';
import {Fields} from '../proof/wire';
import {Child, h} from '../ui/dom';
import {icon} from '../ui/icons';
import {menu} from '../ui/layout';
import {openStep} from '../ui/step';
import {actionLabel, translate} from '../words/words';

import {carryOut, startEvent} from './event_workflow';

/// An event that the key may sign. The node sets the fields below, and a page may add options for the form.
export interface Action extends Partial<Pick<Presets, 'hidden'|'required'|'label'|'notice'|'info'>> {
  event: string;
  values: Fields;    ///< the form's initial values
  decided: boolean;  ///< true if an adopted motion authorises this exact event, so the user must sign it unchanged
}

export interface Actions {
  next: {event: string, participant: string, duty: string}[];
  actions: Action[];
  corrections?: Corrections;  ///< set for a record that the network's rules can correct
  correction?: Correction;    ///< set if the record is a correction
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

/// Renders the link "Correct a mistake", or null if the signed-in key has no say in the record.
export function correctionLink(record: string, {corrections}: Actions): Child {
  if (!corrections || corrections.offers.length + corrections.blocked.length === 0) return null;
  return h('a', {href: choicePage(record), class: 'btn'}, translate('correct_title'));
}

/// Further links and buttons for a record's menu, and replacements for its generated forms.
export interface ActionOptions {
  others?: Child[];
  beside?: Child;                      ///< a button to show between the next step and the menu
  addresses?: Record<string, string>;  ///< by event, the page that has a hand-designed form for it
}

/// Renders the record's next step as the primary button, and all other actions in a menu. Each opens its form as a
/// step. Calls `done` once an event is on the ledger.
export async function actionButtons(
    ledger: Ledger, {next, actions}: Actions, done: () => void,
    {others = [], beside, addresses = {}}: ActionOptions = {}): Promise<Child> {
  const events = actions.length === 0 ? [] : (await ledger.schema()).events;
  // A seizure can be lifted, but the menu must not show it among routine steps.
  const isDestructive = (event: string) =>
      event === 'cert.seize' || events.some((kind) => kind.name === event && isDrastic(kind));
  const control = (action: Action, style?: string): HTMLElement => {
    const {event, values, decided} = action;
    const kind = events.find(({name}) => name === event);
    const label = [isDestructive(event) ? icon('stop') : null, action.label ?? actionLabel(event)];
    const address = addresses[event];
    if (address) return h('a', {href: address, class: style, 'data-event': event}, label);
    const click = () => void (
        decided ? carryOut(ledger, openStep(), event, values, done) :
                  startEvent(ledger, openStep(), event, presets(kind?.on ?? '', action), done));
    return h('button', {type: 'button', class: style, 'data-event': event, click}, label);
  };
  const isNext = ({event, decided}: Action) =>
      decided || (!isDestructive(event) && next.some((step) => step.event === event));
  const [primary, ...alsoNext] = actions.filter(isNext);
  const rest = actions.filter((action) => !isNext(action));
  const inMenu = (destructive: boolean) =>
      rest.filter(({event}) => isDestructive(event) === destructive).map((action) => control(action));
  return [
    primary ? control(primary, 'btn primary') : null, alsoNext.map((action) => control(action, 'btn')), beside,
    menu(
        translate(primary ? 'more_actions' : 'actions'), [...inMenu(false), ...others],
        {heading: translate('destructive_actions'), items: inMenu(true)})
  ];
}
