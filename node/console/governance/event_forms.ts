// Opens the forms of the events that create a record, the choice of a motion's subject, and a colleague's draft file.
import {Since} from 'generated/rules';

import {isConfidential} from '../api/confidentiality';
import {isDrastic} from '../api/irreversible';
import {Row} from '../api/ledger';
import {isUnconnected} from '../api/unconnected';
import {startTradeReport} from '../confidential/trade_report';
import {readTextFile} from '../formats/text_file';
import {Presets} from '../forms/event_form';
import {EventKind, Fields} from '../proof/wire';
import {openDraft, propose, startEvent} from '../signing/event_workflow';
import {Child, h, replace} from '../ui/dom';
import {fileChooser, messageOf} from '../ui/fields';
import {icon} from '../ui/icons';
import {card, menu, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {openStep} from '../ui/step';
import {actionLabel, TextKey, translate} from '../words/words';

import {amendBan} from './ban_amendment';
import {Context} from './context';

/// Returns the initial state of an event's form. An office can register only the keys of traders, which have no roles.
function presetsOf({ledger}: Context, name: string, values: Fields): Presets {
  const subject = {about: Object.values(values).join(' '), earlierAbout: ''};
  if (name !== 'key.register' || ledger.key?.kind !== 'body') return {values, ...subject};
  return {values: {...values, kind: 'trader'}, hidden: ['kind', 'exporting', 'importing'], ...subject};
}

/// Shows the command that registers a viewing key. The page cannot do that, because the node needs the secret key.
function showRotationHelp({ledger}: Context, place: HTMLElement): void {
  const command = h('code', {dir: 'ltr'}, `kimberlite key rotate-viewing --as ${ledger.key?.party}`);
  replace(
      place, pageHead(actionLabel('key.viewing')),
      h('div', {class: 'card pad stack'}, h('p', {}, translate('viewing_key_help')), h('p', {}, command)));
}

/// Opens an event's form as a step.
async function openForm(context: Context, kind: EventKind, values: Fields = {}): Promise<void> {
  const {ledger, done} = context;
  const place = openStep();
  if (kind.name === 'ban.amend') return amendBan(context, place, String(values['origin'] ?? ''));
  if (kind.name === 'key.viewing') return showRotationHelp(context, place);
  if (kind.name === 'stats.trade' && isConfidential(ledger)) return startTradeReport(ledger, place, kind, values, done);
  return startEvent(ledger, place, kind.name, presetsOf(context, kind.name, values), done);
}

/// Like openForm(), with `subject` as the value of the event's first field.
export async function openFormAbout(context: Context, kind: EventKind, subject: string): Promise<void> {
  const first = (await context.ledger.schema()).messages[kind.message]?.[0]?.json;
  return openForm(context, kind, first && subject ? {[first]: subject} : {});
}

function eventButton(context: Context, kind: EventKind, subject: string): HTMLElement {
  const click = () => void openFormAbout(context, kind, subject);
  return h(
      'button', {type: 'button', 'data-event': kind.name, click}, isDrastic(kind) ? icon('stop') : null,
      actionLabel(kind.name));
}

/// Renders those of `events` that the key may sign: the first as a button, and the others in a menu. `subject` fills
/// the first field of each form.
export function eventButtons(context: Context, events: string[], subject = ''): Child {
  const offered = context.signer.offered(events);
  const buttons = (drastic: boolean) =>
      offered.filter((kind) => isDrastic(kind) === drastic).map((kind) => eventButton(context, kind, subject));
  const [first, ...others] = buttons(false);
  const apart = {heading: translate('destructive_actions'), items: buttons(true)};
  return [first, menu(translate(first ? 'more_actions' : 'actions'), others, apart)];
}

/// The groups of a motion's subjects, each with the prefixes of its events' names. Other events go into the last group.
const subjectGroups: [TextKey, string[]][] = [
  ['nav_measures', ['measure']],
  ['subjects_membership', ['participant', 'observer', 'review']],
  ['subjects_chair', ['chair']],
  ['subjects_other', []],
];

function groupOf({name}: EventKind): TextKey {
  return subjectGroups.find(([, prefixes]) => prefixes.includes(name.split('.')[0] ?? ''))?.[0] ?? 'subjects_other';
}

function chooseSubject(context: Context, motion: EventKind): void {
  const {ledger, signer, done} = context;
  const item = (event: string, label: string, open: () => Promise<void>) => h(
      'li', {}, h('button', {type: 'button', class: 'link', 'data-proposal': event, click: () => void open()}, label));
  const carried = ({name}: EventKind) => item(name, actionLabel(name), () => propose(ledger, openStep(), name, done));
  const inWords = item(motion.name, translate('subjects_in_words'), () => openForm(context, motion));
  const group = ([title]: [TextKey, string[]]) => {
    const items = signer.proposable().filter((kind) => groupOf(kind) === title).map(carried);
    return card(translate(title), h('ul', {class: 'list'}, items, title === 'subjects_other' ? inWords : null));
  };
  const head = pageHead(actionLabel(motion.name), {lead: translate('subjects_lead')});
  replace(openStep(), h('div', {class: 'narrow stack'}, head, subjectGroups.map(group)));
  head.querySelector('h1')?.focus();
}

/// Renders the button that starts a motion, or null if the key cannot open one.
export function proposeButton(context: Context): HTMLElement|null {
  const motion = context.signer.signable('motion.open');
  if (!motion) return null;
  const click = () =>
      context.signer.proposable().length > 0 ? chooseSubject(context, motion) : void openForm(context, motion);
  return h(
      'button', {type: 'button', class: 'primary', 'data-event': motion.name, click}, icon('plus'),
      actionLabel(motion.name));
}

/// Renders the button that proposes to return a connected participant to paper, or null if the key cannot propose that.
export function paperReturnButton({ledger, signer, done}: Context, participant: Row<'participants'>): HTMLElement|null {
  const event = 'participant.add_unconnected';
  const mayPropose =
      ledger.supports({since: Since.returnToPaper}) && signer.proposable().some(({name}) => name === event);
  if (!mayPropose || isUnconnected(participant) || participant['successor']) return null;
  const {code = '', name = '', role = '', member_states: states} = participant;
  const participants = [{code, name, role, member_states: Math.max(Number(states ?? 0), 1)}];
  const click = () => void propose(ledger, openStep(), event, done, {participants});
  return h('button', {type: 'button', 'data-proposal': event, click}, translate('propose_paper_return'));
}

async function openDraftFile({ledger, done}: Context, file: File): Promise<void> {
  const place = openStep();
  const draft = await readTextFile(file).then((text) => JSON.parse(text) as Fields | null).catch(() => null);
  await openDraft(ledger, place, draft ?? {}, done).catch((error: unknown) => {
    replace(place, pageHead(translate('draft_open')), h('div', {role: 'alert'}, alertBox('blocked', messageOf(error))));
  });
}

/// Renders the control that opens a draft which a colleague saved as a file.
export function draftChooser(context: Context): HTMLElement {
  const open = (file: File) => void openDraftFile(context, file);
  return h(
      'span', {class: 'draft-file'}, fileChooser({id: 'draft', accept: '.json'}, translate('draft_open'), open, ''));
}
