// The page for signing events that do not concern a certificate: motions, objections, statistics, reports and keys. The
// schema lists the events and who may sign them.
import {Ledger} from '../api/ledger';
import {startTradeReport} from '../confidential/trade_report';
import {isAccepted, isConfidential} from '../parts/confidentiality';
import {openDraft, propose, startEvent} from '../parts/event_workflow';
import {Presets} from '../parts/form';
import {readTextFile} from '../parts/text_file';
import {EventKind, Fields, Schema} from '../proof/wire';
import {h, replace} from '../ui/dom';
import {navigate} from '../ui/router';
import {actionLabel, TextKey, translate} from '../words/words';

/// The page's sections, each with the prefixes of its events' names. All other events go into a final section.
const groups: [TextKey, string[]][] = [
  ['group_report', ['stats', 'report', 'incident', 'conviction', 'notice']],
  ['group_decide', ['motion', 'meeting', 'measure', 'ban', 'recommendation', 'rule', 'rules', 'chair', 'group']],
  ['group_review', ['review', 'indication', 'plan']],
  ['group_mines', ['licence', 'production', 'purchase', 'controls', 'area', 'footprint', 'specimen']],
  ['group_scheme', ['participant', 'observer', 'roll', 'recognition', 'prefix', 'assistance']],
  ['group_keys', ['key', 'node']],
];

function grouped(kinds: EventKind[], line: (kind: EventKind) => HTMLElement): HTMLElement[] {
  const wanted = ({name}: EventKind) => groups.findIndex(([, names]) => names.includes(name.split('.')[0] ?? ''));
  return [...groups.keys(), -1].flatMap((at) => {
    const some = kinds.filter((kind) => wanted(kind) === at);
    if (some.length === 0) return [];
    return [h(
        'section', {}, h('h2', {}, translate(groups[at]?.[0] ?? 'group_other')),
        h('ul', {class: 'duties'}, some.map(line)))];
  });
}

function isOffered(kind: EventKind, ledger: Ledger, chair: boolean): boolean {
  // These events are started from a certificate's page, or from /new.
  if (kind.on?.startsWith('certificate/') || kind.name === 'cert.issue') return false;
  // The trade report includes its proofs.
  if (kind.name === 'stats.prove') return false;
  // A delegate signs the Chair's events only for the participant that is in the Chair.
  if (kind.signed_by === 'chair' && ledger.key?.kind === 'delegate' && !chair) return false;
  const later = (kind.later_signed_by ?? []).filter((one) => ledger.supports(one)).map(({signer}) => signer);
  return [kind.signed_by, ...kind.also_signed_by ?? [], ...later].some((signer) => isOf(signer, ledger.key, chair));
}

function isOf(signer: string, key: Ledger['key'], chair: boolean): boolean {
  switch (signer) {
    case 'own_key':
      return key?.kind === 'root' || key?.kind === 'observer';
    case 'delegate':
      return key?.kind === 'delegate';
    case 'chair':
      return key?.kind === 'root' && chair;
    case 'exporting_body':
      return key?.exporting === true;
    case 'importing_body':
      return key?.importing === true;
    case 'any_body':
      return key?.kind === 'body';
    default:
      return false;
  }
}

/// Returns the events that this key can propose in a motion. Returns none under rules versions whose motions cannot
/// carry an event.
function proposed(schema: Schema, ledger: Ledger): EventKind[] {
  const motion = schema.events.find(({name}) => name === 'motion.open');
  const holds =
      schema.messages[motion?.message ?? '']?.some((field) => field.form === 'event' && ledger.supports(field));
  const speaks = ledger.key?.kind === 'root' || ledger.key?.kind === 'delegate';
  return holds && speaks ? schema.events.filter((kind) => kind.decides && ledger.supports(kind)) : [];
}

/// Returns the initial state of an event's form. An office can register only the keys of traders, which have no roles.
function presetsOf({key}: Ledger, name: string, values: Fields): Presets {
  if (name !== 'key.register' || key?.kind !== 'body') return {values};
  return {values: {...values, kind: 'trader'}, hidden: ['kind', 'exporting', 'importing']};
}

/// Shows the command that registers a viewing key. The page cannot do that, because the node needs the secret key.
function showRotationHelp({key}: Ledger, place: HTMLElement, kind: EventKind): void {
  replace(
      place, h('h2', {}, actionLabel(kind.name, kind.help)), h('p', {}, translate('viewing_key_help')),
      h('p', {}, h('code', {dir: 'ltr'}, `kimberlite key rotate-viewing --as ${key?.party}`)));
  place.scrollIntoView({block: 'nearest'});
}

/// Shows the page. A `subject` such as "stats.trade/2007Q1" opens that event's form with its first field filled in.
export async function showEvents(ledger: Ledger, page: HTMLElement, subject: string): Promise<void> {
  const [schema, [office]] = await Promise.all([ledger.schema(), ledger.query('chair')]);
  const offered = schema.events.filter(
      (kind) => isAccepted(ledger, kind) && isOffered(kind, ledger, office?.['chair'] === ledger.key?.party));
  const place = h('div', {class: 'work', 'aria-live': 'polite'});
  const input = h('input', {
    type: 'file',
    id: 'draft',
    accept: '.json',
    change: () => {
      const file = input.files?.[0];
      const read = async () => JSON.parse(file ? await readTextFile(file) : '') as Fields;
      if (file)
        void read()
            .catch(() => ({}) as Fields)
            .then((draft) => openDraft(ledger, place, draft, signed))
            .catch((error: unknown) => replace(place, h('p', {class: 'error', role: 'alert'}, String(error))));
    },
  });
  const signed = () => replace(place, h('p', {class: 'verdict good'}, translate('sent')));
  const begin = async (kind: EventKind, values: Fields) => {
    const {name} = kind;
    if (name === 'cert.record') return navigate('/import');
    if (name === 'key.viewing') return showRotationHelp(ledger, place, kind);
    if (name === 'stats.trade' && isConfidential(ledger)) return startTradeReport(ledger, place, kind, values, signed);
    return startEvent(ledger, place, name, presetsOf(ledger, name, values), signed);
  };
  const line = (kind: EventKind, click = () => void begin(kind, {})) => {
    const button = h('button', {type: 'button', click}, actionLabel(kind.name, kind.help));
    return h('li', {}, button, h('small', {}, ` ${kind.name}`));
  };
  const draft = h('p', {}, input, h('label', {'for': 'draft', class: 'btn'}, translate('draft_open')));
  const text = h('p', {}, translate(offered.length === 0 ? 'events_none' : 'events_text'));
  const proposals = proposed(schema, ledger);
  const toAll = proposals.length === 0 ?
      null :
      h('section', {}, h('h2', {}, translate('group_propose')),
        h('ul', {class: 'duties'},
          proposals.map((kind) => line(kind, () => void propose(ledger, place, kind.name, signed)))));
  replace(
      page, h('h1', {}, translate('nav_events')), text, draft, place,
      h('div', {class: 'columns'}, grouped(offered, (kind) => line(kind)), toAll));

  const [name = '', about = ''] = subject.split('/');
  const requested = offered.find((kind) => kind.name === name);
  const field = requested && schema.messages[requested.message]?.[0]?.json;
  if (requested && field) await begin(requested, {[field]: about});
}
