// Renders the actions that the signed-in key may take on a record now.
import {OfferedEvent, RecordActions} from '../api/actions';
import {choicePage} from '../api/corrections';
import {isDrastic} from '../api/irreversible';
import {Ledger} from '../api/ledger';
import {Presets} from '../forms/event_form';
import {Child, h} from '../ui/dom';
import {icon} from '../ui/icons';
import {menu} from '../ui/layout';
import {openStep} from '../ui/step';
import {actionLabel, translate} from '../words/words';

import {carryOut, startEvent} from './event_workflow';

/// An event that the key may sign, with the options that a page has added for its form.
export type Action = OfferedEvent&Partial<Pick<Presets, 'hidden'|'required'|'label'|'notice'|'info'>>;
export type Actions = Omit<RecordActions, 'actions'>&{actions: Action[]};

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
  main?: Child;  ///< the primary button, if it is not one of the events
  decision?: {label: string, events: string[]}|
      undefined;  ///< events of which the primary button lets the user choose one
  others?: Child[];
  beside?: Child;                      ///< a button to show between the next step and the menu
  addresses?: Record<string, string>;  ///< by event, the page that has a hand-designed form for it
}

/// Renders the record's next step as the primary button, and all other actions in a menu. Each opens its form as a
/// step. Calls `done` once an event is on the ledger.
export async function actionButtons(
    ledger: Ledger, {next, actions}: Actions, done: () => void,
    {main, decision, others = [], beside, addresses = {}}: ActionOptions = {}): Promise<Child> {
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
  const choices = (decision?.events ?? []).flatMap((name) => actions.filter(({event}) => event === name));
  const first = primary ?
      control(primary, 'btn primary') :
      main ?? (decision && menu(decision.label, choices.map((action) => control(action)), undefined, 'btn primary'));
  const rest = actions.filter((action) => !isNext(action) && !choices.includes(action));
  const inMenu = (destructive: boolean) =>
      rest.filter(({event}) => isDestructive(event) === destructive).map((action) => control(action));
  return [
    first, alsoNext.map((action) => control(action, 'btn')), beside,
    menu(
        translate(first ? 'more_actions' : 'actions'), [...inMenu(false), ...others],
        {heading: translate('destructive_actions'), items: inMenu(true)})
  ];
}
