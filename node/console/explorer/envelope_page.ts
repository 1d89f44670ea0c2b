// The page of one envelope: /envelope/ID. It shows the outcome to everybody, and the events to those who may read them.
import {Cell, Ledger, RefusalJson, refusalMessage, Row} from '../api/ledger';
import {pause} from '../api/log_stream';
import {optional} from '../api/optional_data';
import {personName} from '../api/person_names';
import {linkedDigest} from '../documents/records';
import {isDigest, recordMatch, subjectPage} from '../frame/search';
import {Schema} from '../proof/wire';
import {eventTable} from '../records/event_table';
import {eventName} from '../records/labels';
import {withOriginNames} from '../records/origins';
import {numberInAddress} from '../ui/address';
import {Child, h, link, replace} from '../ui/dom';
import {backLink, card, emptyState, facts, pageHead} from '../ui/layout';
import {navigationSignal, redraw} from '../ui/router';
import {alertBox, tag, Tone} from '../ui/status';
import {count, optionalText, translate} from '../words/words';

import {blockLink, Context, digest, forbiddenNote, partyLink, timeLabel, timeOf} from './context';
import {isAbsent, orAbsence} from './data';
import {loadStoredEvents, StoredEvent} from './event_fields';
import {recordKeysOf} from './event_records';
import {neighbours, rowsPerPage} from './tables';

const pendingPollMs = 3_000;

/// The response of /v1/envelope/ID, which omits numbers that are 0.
interface Located {
  outcome: 'final'|'refused'|'pending'|'unknown';
  height?: number;
  log_index?: number;
  refusal?: RefusalJson;
}

const tones: Record<Located['outcome'], Tone> = {
  final: 'done',
  refused: 'blocked',
  pending: 'waiting',
  unknown: 'attention'
};

function locate(ledger: Ledger, id: string): Promise<Located> {
  return ledger.request(`/v1/envelope/${id}`) as Promise<unknown>as Promise<Located>;
}

/// Redraws the page once the envelope is no longer pending.
async function awaitOutcome(ledger: Ledger, id: string): Promise<void> {
  const signal = navigationSignal();
  for (let isPending = true; isPending && !signal.aborted;) {
    await pause(pendingPollMs, signal);
    isPending = await locate(ledger, id).then(({outcome}) => outcome === 'pending', () => true);
  }
  if (!signal.aborted) redraw();
}

/// Renders the party that signed, and the kind and holder of its key if the reader may see the key's record.
async function signer(context: Context, {party, public_key: publicKey}: Row<'events'>): Promise<Child> {
  const key = await orAbsence(context.ledger.record(`key/${publicKey}`));
  const who = partyLink(context, String(party));
  if (!key || isAbsent(key)) return who;
  const kind = optionalText(`key_kind_${key['kind']}`) ?? translate('kind_key');
  const holder = key['holder'] && key['holder'] !== party ? [': ', h('bdi', {}, String(key['holder']))] : null;
  const subject = key['kind'] === 'body' ? 'office' : key['kind'] === 'trader' ? 'trader' : undefined;
  const events = subject && link(subjectPage(subject, String(party), String(key['holder'])), translate('events_view'));
  const name = await optional(personName(context.ledger, String(publicKey), key), '');
  const person = name ? [' · ', h('bdi', {}, name)] : null;
  return [who, person, h('small', {}, link(`/record/key/${publicKey}`, kind, holder), events && [' · ', events])];
}

function eventCard(
    context: Context, schema: Schema, {action, party}: Row<'events'>, {kind, fields, hidesPrice}: StoredEvent): Child {
  const title = eventName(String(action));
  if (!kind || !fields) return card(title, emptyState(translate(kind ? 'event_hidden' : 'event_of_newer_release')));
  const codes = [...context.participants, ...context.observers].map(({code}) => String(code));
  const names = new Map(codes.map((code) => [code, context.nameOf(code)]));
  const links = recordKeysOf(schema, kind, fields)
                    .map(recordMatch)
                    .map((match) => h('li', {}, link(match.address, match.kind, ' ', h('bdi', {}, match.name))));
  const digestCell = (name: string, hex: string) => linkedDigest(context.ledger, name, hex, {party: String(party)});
  return card(title, [
    eventTable(schema, kind, fields, withOriginNames(names, fields), undefined, digestCell),
    hidesPrice ? h('footer', {class: 'soft'}, translate('event_price_hidden')) : null,
    links.length > 0 ? h('footer', {}, h('h3', {}, translate('event_records')), h('ul', {class: 'row'}, links)) : null
  ]);
}

/// Renders the links to the envelopes before and after the one at `index`, among those that the reader may see.
async function adjacent(ledger: Ledger, index: number): Promise<Child> {
  const [[previous], [next]] = await Promise.all([
    ledger.query('events', {'log_index.to': index - 1, order: '-log_index', limit: 1}),
    ledger.query('events', {'log_index.from': index + 1, order: 'log_index', limit: 1})
  ]);
  return neighbours(
      translate('events_title'), previous && [`/envelope/${previous['envelope_id']}`, translate('envelope_previous')],
      next && [`/envelope/${next['envelope_id']}`, translate('envelope_next')]);
}

/// Returns the contents of an envelope that is on the ledger, and the links to its neighbours.
async function finalParts(context: Context, id: string, {height = 0, log_index: index = 0}: Located):
    Promise<{content: Child, actions?: Child}> {
  const {ledger} = context;
  const details = (signedBy?: Child, at?: Cell) => card(translate('record_details'), facts([
                                                          [translate('envelope_signer'), signedBy],
                                                          [timeLabel(context, 'event'), at ? timeOf(String(at)) : null],
                                                          [translate('block_name'), blockLink(height)],
                                                          [translate('envelope_index'), count(index)],
                                                        ]));
  const skip = numberInAddress('skip') ?? 0;
  const query = {log_index: index, order: 'position', offset: skip, limit: rowsPerPage, wait_for: height} as const;
  const table = await orAbsence(ledger.table('events', query));
  const [first] = isAbsent(table) ? [] : table.rows;
  if (isAbsent(table) || !first) {
    const note = skip > 0 && !isAbsent(table) ? emptyState(translate('events_none')) : forbiddenNote(context);
    return {content: [details(), card(translate('events_title'), note)]};
  }
  const schema = await ledger.schema();
  const [signedBy, events, actions] = await Promise.all(
      [signer(context, first), loadStoredEvents(ledger, schema, table.rows), adjacent(ledger, index)]);
  const paging = neighbours(
      translate('explorer_paging'),
      skip > 0 && [`/envelope/${id}?skip=${Math.max(0, skip - rowsPerPage)}`, translate('table_earlier')],
      table.more && [`/envelope/${id}?skip=${skip + rowsPerPage}`, translate('table_more')]);
  const cards = table.rows.map((row, at) => eventCard(context, schema, row, events[at] as StoredEvent));
  return {content: [details(signedBy, first['at']), cards, paging], actions};
}

export async function showEnvelopePage(context: Context, page: HTMLElement, subject: string): Promise<void> {
  const id = subject.toLowerCase();
  const back = backLink('/explorer/events', translate('events_title'));
  const [title, explained] = [translate('envelope_name'), translate('envelope_explained')];
  if (!isDigest(id))
    return replace(page, back, pageHead(title, {lead: explained}), alertBox('attention', translate('envelope_bad_id')));
  const located = await locate(context.ledger, id);
  const {outcome, refusal} = located;
  const {content, actions} = outcome === 'final' ? await finalParts(context, id, located) : {
    content: alertBox(
        tones[outcome], h('p', {}, translate(`envelope_${outcome}_text`)),
        refusal ? h('p', {class: 'refusal'}, refusalMessage(refusal)) : null),
    actions: null
  };
  const status = tag(tones[outcome], translate(`envelope_${outcome}`));
  replace(page, back, pageHead(title, {lead: [digest(id), h('br'), explained], status, actions}), content);
  if (outcome === 'pending' && page.isConnected) void awaitOutcome(context.ledger, id);
}
