// The page of any ledger record, such as a motion, measure, meeting or report. It shows the record from a verified
// proof. Fields that refer to other records are links, and a motion also shows the event that it authorises.
import {Ledger} from '../api/ledger';
import {actionButtons, actionsOn} from '../parts/actions';
import {localizedNames} from '../parts/check';
import {eventTable} from '../parts/event_table';
import {notesSection} from '../parts/notes';
import {prove} from '../parts/proofs';
import {unpublishedFindings} from '../parts/review_texts';
import {recoveryNotes} from '../parts/verification';
import {Fields, Json, Schema} from '../proof/wire';
import {Child, h, link, replace} from '../ui/dom';
import {actionLabel, day, moment, TextKey, translate, translateName} from '../words/words';

/// Renders the value of the field named `kind`. If that name is also a record type, such as "motion", the value links
/// to that record.
function shown(schema: Schema, value: Json, kind: string): HTMLElement|string {
  if (Array.isArray(value)) return h('ul', {}, value.map((one) => h('li', {}, shown(schema, one, kind))));
  if (value !== null && typeof value === 'object') return fields(schema, value);
  const text = String(value);
  if (text && schema.records.some(({prefix}) => prefix === `${kind}/`)) return link(`/record/${kind}/${text}`, text);
  if (/^\d{4}-\d{2}-\d{2}T/.test(text)) return moment(text);
  if (/^[0-9a-f]{64}$/.test(text)) return h('code', {}, text);
  return /^[a-z]+(_[a-z]+)*$/.test(text) ? translateName(text) : text;
}

function fields(schema: Schema, record: Fields): HTMLElement {
  const row = ([name, value]: [string, Json]) =>
      h('tr', {}, h('th', {scope: 'row'}, translateName(name)), h('td', {}, shown(schema, value, name)));
  // Hide the salt. It is a random value whose only purpose is to keep the record's contents from being guessed.
  return h('table', {}, Object.entries(record).filter(([name]) => name !== 'salt').map(row));
}

/// Renders an open motion's number of supporters, and the exact event that the motion authorises.
async function motionParts(ledger: Ledger, motion: string): Promise<Child> {
  const [{record}, schema, known, [supports]] = await Promise.all([
    prove(ledger, `proposal/${motion}`), ledger.schema(), localizedNames(ledger), ledger.query('supports', {id: motion})
  ]);
  const event = record?.['event'] as Fields | undefined;
  const kind = schema.events.find(({name}) => name === event?.['action']);
  const counted = supports && {given: Number(supports['given']), needed: Number(supports['needed'])};
  return [
    counted ? h('p', {class: 'lead'}, translate('scheme_supports', counted)) : null,
    event && kind ? h('section', {}, h('h2', {}, translate('motion_allows')),
                      h('p', {}, actionLabel(kind.name, kind.help)), eventTable(schema, kind, event, known)) :
                    null
  ];
}

/// Renders a notice if the record cannot be relied on as it stands, or only for a limited time.
function notice(ledger: Ledger, kind: string, record: Fields): HTMLElement|null {
  const warning = (text: TextKey, time?: Json) =>
      h('p', {class: 'warning'}, translate(text, {time: moment(time?.toString())}));
  const {state, valid_until: validUntil, withdrawn} = record;
  if (kind === 'review' && state === 'unconfirmed') return warning('review_unconfirmed');
  if (kind === 'key' && record['awaits_approval'] && !record['revoked']) return warning('key_awaits_approval');
  if (kind === 'participant' && withdrawn && !ledger.hasPassed(withdrawn))
    return h('p', {class: 'warning'}, translate('participant_leaving', {day: day(String(withdrawn))}));
  if (kind !== 'motion' || !validUntil || record['used_for']) return null;
  return warning(ledger.hasPassed(validUntil) ? 'motion_lapsed' : 'motion_lapses', validUntil);
}

export async function showRecord(ledger: Ledger, page: HTMLElement, key: string): Promise<void> {
  const [kind = '', ...rest] = key.split('/');
  const proven = await prove(ledger, key);
  const {record, signers, needed, time} = proven;
  const place = h('div', {class: 'work'});
  const again = () => void showRecord(ledger, page, key);
  const buttons = record && ledger.key ? await actionButtons(ledger, await actionsOn(ledger, key), again) : null;
  const signed = {who: signers.join(', '), needed, time: moment(new Date(time).toISOString())};
  replace(
      page, h('h1', {}, rest.join('/') || translateName(kind)),
      record ?
          [
            h('p', {class: 'checked'}, translate('trust_record', signed)), recoveryNotes(proven),
            notice(ledger, kind, record), buttons, place,
            kind === 'review' ? unpublishedFindings(ledger, await ledger.schema(), record) : null,
            kind === 'motion' ? await motionParts(ledger, rest.join('/')) : null, fields(await ledger.schema(), record)
          ] :
          h('p', {}, translate('nothing')),
      kind === 'key' ? notesSection(ledger, key) : null);
}
