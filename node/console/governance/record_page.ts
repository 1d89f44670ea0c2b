// The page of any ledger record, such as a motion, measure, meeting or report. It shows the record from a verified
// proof, and offers the events that act on it.
import {actionsOn} from '../api/actions';
import {awaitedApproval, endedWithRootKey} from '../api/key_status';
import {Ledger, Row, tablePage, unlessForbidden, unlessRefused} from '../api/ledger';
import {optional} from '../api/optional_data';
import {localizedNames} from '../api/participant_names';
import {personName} from '../api/person_names';
import {genesisOf, prove} from '../api/proofs';
import {verifiedMark} from '../checking/verification';
import {documentRows, linkedDigest} from '../documents/records';
import {notesSection} from '../forms/notes_section';
import {subjectPage} from '../frame/search';
import {EventKind, Fields, Json, Schema, toHex} from '../proof/wire';
import {loadNames} from '../records/correction_changes';
import {appliedCard, openCorrections} from '../records/correction_status';
import {eventTable} from '../records/event_table';
import {stonesLink, stonesPath} from '../records/flow_links';
import {incidentDuties} from '../records/incidents';
import {withOriginNames} from '../records/origins';
import {lotWriteOffsCard} from '../records/write_offs';
import {actionButtons, Actions, correctionLink} from '../signing/actions';
import {propose} from '../signing/event_workflow';
import {unpublishedFindings} from '../signing/unpublished_texts';
import {standingIn, statusText} from '../tables/table_cells';
import {Child, h, link, replace} from '../ui/dom';
import {backLink, card, emptyState, facts, padded, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {openStep} from '../ui/step';
import {dataTable} from '../ui/table';
import {actionLabel, capitalized, day, dutyInstruction, moment, optionalText, TextKey, translate} from '../words/words';

import {labelOf, statusTag, subjectText} from './cells';
import {Context, isForbidden} from './context';
import {recordKindName} from './decision_lists';
import {eventButtons} from './event_forms';
import {keyKindName} from './participant_lists';
import {placeOfRecord} from './places';
import {RecordFields} from './record_fields';

/// The events that usually come next on a record, in order of preference. They get a button, and all others go into
/// the menu.
const likelyNextEvents = [
  'motion.close',       'motion.support',
  'motion.object',      'meeting.sign_in',
  'key.approve',        'review.answer',
  'review.confirm',     'review.publish',
  'review.sign',        'review.report',
  'review.team',        'plan.agree',
  'plan.progress',      'recommendation.progress',
  'indication.weigh',   'stats.answer',
  'report.comment',     'roll.assess',
  'assistance.accept',  'assistance.offer',
  'production.note',    'purchase.note',
  'purchase.sign',      'export.release',
  'footprint.approve',  'footprint.confirm',
  'cert.close_incident'
];

/// Renders the menu items that propose a change of this record in a motion, such as lifting a measure.
function proposals({ledger, signer, done}: Context, kind: string, id: string): Child[] {
  const item = ({name}: EventKind) => {
    const click = () => void propose(ledger, openStep(), name, done, {id});
    const label = optionalText(`propose_${name.replace('.', '_')}`) ?? actionLabel(name);
    return h('button', {type: 'button', 'data-proposal': name, click}, label);
  };
  return signer.proposable().filter(({on}) => on === `${kind}/{id}`).map(item);
}

async function actionsOf(context: Context, kind: string, id: string, possible: Actions): Promise<Child> {
  const {ledger, done} = context;
  if (!ledger.key) return null;
  const {next, actions} = possible;
  const rank = ({event, decided}: {event: string, decided: boolean}) => decided ? -1 : likelyNextEvents.indexOf(event);
  const likely = likelyNextEvents.map((event) => ({event, participant: '', duty: ''}));
  const sorted = [...actions].sort((one, other) => rank(one) - rank(other));
  return actionButtons(
      ledger, {next: [...next, ...likely], actions: sorted}, done,
      {beside: correctionLink(`${kind}/${id}`, possible), others: proposals(context, kind, id)});
}

/// The node lists no actions on a ban, because its events name only the origin.
function banActions(context: Context, {importer, origin, to}: Fields): Child {
  return importer === context.ledger.key?.party && !to ?
      eventButtons(context, ['ban.amend', 'ban.lift'], String(origin)) :
      null;
}

/// Renders an open motion's number of supporters, and the exact event that the motion authorises.
async function motionParts(ledger: Ledger, schema: Schema, motion: string): Promise<Child> {
  const [{record}, known, [supports]] = await Promise.all(
      [prove(ledger, `proposal/${motion}`), localizedNames(ledger), ledger.query('supports', {id: motion})]);
  const event = record?.['event'] as Fields | undefined;
  const kind = schema.events.find(({name}) => name === event?.['action']);
  const counted = supports && {given: Number(supports['given']), needed: Number(supports['needed'])};
  const digestCell = (name: string, digest: string) => linkedDigest(ledger, name, digest, {record: `motion/${motion}`});
  return [
    counted ? alertBox('progress', translate('scheme_supports', counted)) : null,
    event && kind ? card(
                        translate('motion_allows'),
                        [
                          padded(h('h3', {}, actionLabel(kind.name))),
                          eventTable(schema, kind, event, withOriginNames(known, event), undefined, digestCell)
                        ]) :
                    null
  ];
}

/// Renders the sections of an annual report with their documents. Only the report's event has them, and not its record.
async function sectionsCard(ledger: Ledger, key: string, report: Fields): Promise<Child> {
  const query = {field: 'sections', record: key, envelope_id: String(report['envelope_id']), limit: 1};
  const [cited] = await documentRows(ledger, 'citations', query);
  if (!cited) return null;
  const {log_index: index = 0, position = 0, party} = cited;
  const sections = await documentRows(ledger, 'event_report_annual_sections', {log_index: index, position});
  const documentCell = ({digest}: Row<'event_report_annual_sections'>) =>
      linkedDigest(ledger, 'digest', String(digest), {party: String(party)});
  const columns = [
    {
      label: translate('file_role_sections'),
      isUnlabelled: true,
      cell: ({title}: Row<'event_report_annual_sections'>) => h('bdi', {}, title)
    },
    {label: translate('kind_document'), cell: documentCell}
  ];
  return card(translate('field_sections'), dataTable(columns, sections));
}

/// Renders a notice if the record cannot be relied on as it stands, or only for a limited time.
function notice(ledger: Ledger, kind: string, record: Fields): HTMLElement|null {
  const warning = (text: TextKey, time?: Json) =>
      alertBox('attention', translate(text, {time: moment(time?.toString())}));
  const {state, valid_until: validUntil, withdrawn} = record;
  if (kind === 'review' && state === 'unconfirmed') return warning('review_unconfirmed');
  if (kind === 'key' && record['awaits_approval']) return warning(awaitedApproval(record));
  if (kind === 'participant' && withdrawn && !ledger.hasPassed(withdrawn))
    return alertBox('attention', translate('participant_leaving', {day: day(String(withdrawn))}));
  if (kind !== 'motion' || !validUntil || record['used_for']) return null;
  return warning(ledger.hasPassed(validUntil) ? 'motion_lapsed' : 'motion_lapses', validUntil);
}

/// Renders the count of a proven total's unchecked values, which its record lacks. A reader who may not read that count
/// is told where to find it.
async function uncheckedNotice(ledger: Ledger, {participant, flow, period}: Fields): Promise<Child> {
  const query = {participant: String(participant), flow: String(flow), quarter: String(period)};
  const [total] = await unlessForbidden(ledger.query('totals', {...query, limit: 1})) ?? [];
  if (total?.['unchecked_entries'] === undefined)
    return alertBox(
        'attention',
        [translate('total_record_note'), ' ', link(tablePage('published'), translate('table_of_published'))]);
  const standing = standingIn(total, '');
  if (standing.unchecked === 0) return null;
  return alertBox('attention', `${capitalized(statusText(standing))}. ${translate('total_unchecked_text')}`);
}

/// Renders a notice if the licence of a production or purchase note was cancelled or revoked.
async function licenceNotice(ledger: Ledger, note: Fields): Promise<Child> {
  const id = String(note['licence']);
  const [licence] = await unlessForbidden(ledger.query('licences', {key: id})) ?? [];
  const {cancelled, revoked} = licence ?? {};
  if (!cancelled && !revoked) return null;
  const text = cancelled ? translate('note_licence_cancelled') : translate('note_licence_revoked', {day: day(revoked)});
  return alertBox('attention', [text, ' ', link(`/record/licence/${id}`, h('bdi', {}, id))]);
}

/// Says whose root key must still sign the report of a false or duplicate certificate.
async function incidentNotice({ledger, nameOf}: Context, number: string): Promise<Child> {
  const line = ({participant, duty_id: duty}: Row<'today'>) =>
      h('p', {}, translate('next_other', {who: nameOf(String(participant)), what: dutyInstruction(String(duty))}));
  const duties = await incidentDuties(ledger, number);
  return duties.length > 0 ? alertBox('attention', duties.map(line)) : null;
}

/// Renders the links that lead forward from a licence and its area, or from each of a participant's closed areas.
function onwardLinks(kind: string, id: string, {participant, area, closures = []}: Fields): Child {
  if (kind !== 'licence' && kind !== 'closed-areas') return null;
  const zones = new Set([area, ...(closures as Fields[]).map(({zone}) => zone)].filter(Boolean).map(String));
  const zoneLink = (name: string) =>
      link(stonesPath('zone', name, String(participant)), translate('stones_of_zone', {name}));
  return h(
      'p', {class: 'row related noprint'},
      kind === 'licence' ? [stonesLink('licence', id), link(subjectPage('licence', '', id), translate('events_view'))] :
                           null,
      [...zones].map(zoneLink));
}

function stateOf(ledger: Ledger, kind: string, {state, to, revoked, cancelled}: Fields): string|undefined {
  if (cancelled) return 'cancelled';
  if (kind === 'measure' || kind === 'ban') return ledger.hasPassed(to) ? 'lifted' : 'in force';
  return revoked ? 'revoked' : state?.toString();
}

function titleOf({nameOf}: Context, kind: string, id: string, record: Fields|undefined): string {
  if (kind === 'key' && record)
    return `${keyKindName(String(record['kind']))}: ${record['holder'] ?? nameOf(String(record['party']))}`;
  return id ? `${recordKindName(kind)} ${id}` : recordKindName(kind);
}

function leadOf(context: Context, kind: string, record: Fields): Child {
  if (kind === 'measure') return optionalText(`effect_${record['kind']}`);
  return kind === 'motion' ? h('bdi', {}, subjectText(context, String(record['subject']))) : null;
}

function backTo({ledger, nameOf}: Context, kind: string, record: Fields|undefined): HTMLElement|null {
  const party = kind === 'key' && record ? String(record['party']) : undefined;
  if (party) return backLink(`/participant/${party}?list=keys`, nameOf(party));
  if (kind === 'write-off' && ledger.key) return backLink('/stock?list=write-offs', translate('nav_stock'));
  const place = placeOfRecord(kind);
  return place ? backLink(place.address, translate(place.title)) : null;
}

function showAbsence(context: Context, page: HTMLElement, kind: string, id: string, why: string, notes?: Child): void {
  replace(
      page, backTo(context, kind, undefined), pageHead(titleOf(context, kind, id, undefined)),
      h('div', {class: 'card'}, emptyState(why)), notes);
}

/// Shows a record from its row in a table, which has no prices and no proof. Observers of a network with plaintext
/// values may not read the proof of a record that can hold a price. Shows `denied` if the row is hidden too.
async function showUnverified(
    context: Context, page: HTMLElement, kind: string, id: string, denied: Error): Promise<void> {
  const list = placeOfRecord(kind)?.lists.find(({record}) => record === kind);
  const [row] = list ? await unlessRefused(context.ledger.query(list.table, {key: id}), []) : [];
  if (!list || !row) return showAbsence(context, page, kind, id, denied.message);
  const events = (await context.ledger.schema()).events.filter(({on}) => on?.startsWith(`${kind}/`));
  const actions = eventButtons(context, events.map(({name}) => name), id);
  const columns = list.columns.map((column) => column(context));
  replace(
      page, backTo(context, kind, undefined), pageHead(titleOf(context, kind, id, undefined), {actions}),
      card(labelOf('details'), facts(columns.map(({label, cell}) => [label, cell(row)]))),
      onwardLinks(kind, id, row as Fields), alertBox('progress', translate('unverified_record')));
}

/// Shows the record with the state key `key`, such as "motion/MO-1".
export async function showLedgerRecord(context: Context, page: HTMLElement, key: string): Promise<void> {
  const {ledger} = context;
  const [kind = '', ...rest] = key.split('/');
  const id = rest.join('/');
  const proven = await prove(ledger, key).catch((error: unknown) => {
    if (!isForbidden(error)) throw error;
    return showUnverified(context, page, kind, id, error);
  });
  if (!proven) return;
  const [schema, {chainId}] = await Promise.all([ledger.schema(), genesisOf(ledger)]);
  const {record} = proven;
  const notes = kind === 'key' ? notesSection(ledger, key, true)?.element : null;
  if (!record) return showAbsence(context, page, kind, id, translate('no_such_record'), notes);
  const message = schema.records.find(({prefix}) => prefix === key || prefix === `${kind}/`)?.message ?? '';
  const state = kind === 'key' && await endedWithRootKey(ledger, record) ? 'revoked' : stateOf(ledger, kind, record);
  const possible: Actions = ledger.key || record['proposals'] ? await actionsOn(ledger, key) : {next: [], actions: []};
  const {corrections} = possible;
  const [names, actions, ofNote, ofIncident, ofTotal, sections, writeOffs, ofMotion] = await Promise.all([
    corrections && loadNames(ledger),
    kind === 'ban' ? banActions(context, record) : actionsOf(context, kind, id, possible),
    kind === 'trade-note' ? licenceNotice(ledger, record) : null,
    kind === 'incident' ? incidentNotice(context, id) : null,
    kind === 'proven-total' ? uncheckedNotice(ledger, record) : null,
    kind === 'annual-report' ? sectionsCard(ledger, key, record) : null,
    kind === 'lot' ? lotWriteOffsCard(ledger, id) : null,
    kind === 'motion' ? motionParts(ledger, schema, id).catch((error: unknown) => {
      if (!isForbidden(error)) throw error;
      return null;
    }) :
                        null
  ]);
  const person = kind === 'key' && await optional(personName(ledger, id, record), '');
  const head = {lead: person || leadOf(context, kind, record), status: state && statusTag(state), actions};
  replace(
      page, backTo(context, kind, record), pageHead(titleOf(context, kind, id, record), head),
      onwardLinks(kind, id, record), state === 'revoked' ? null : notice(ledger, kind, record),
      names && openCorrections(corrections, names), ofNote, ofIncident, ofTotal, ofMotion,
      kind === 'review' ? unpublishedFindings(ledger, schema, record) : null,
      new RecordFields(context, schema, key).cards(message, record), sections, writeOffs,
      names && appliedCard(corrections, names), notes,
      h('div', {class: 'verification'}, verifiedMark(proven, toHex(chainId))));
}
