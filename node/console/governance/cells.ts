// Renders the values of governance records: parties by name, states as tags, and dates and amounts with their units.
import {Cells} from '../api/ledger';
import {Child, h, link} from '../ui/dom';
import {tag, Tone} from '../ui/status';
import {Column} from '../ui/table';
import {capitalized, carats, count, day, optionalText, periodName, translate, translateName} from '../words/words';

import {Context} from './context';

/// A list's column, which reads these columns of a table, and may need the names of the parties.
export type ListColumn<Name extends string> = (context: Context) => Column<Cells<Name>>;

/// Returns the label of a record's field, or of a list's column.
export function labelOf(field: string): string {
  return optionalText(`record_${field}`) ?? capitalized(translateName(field));
}

/// The tone of each state or kind. All others are "waiting".
const tones: [Tone, string[]][] = [
  [
    'done',
    [
      'adopted', 'published', 'verified', 'fulfilled', 'settled', 'closed', 'in force', 'admit', 'admitted',
      'consistent', 'compliant', 'answered'
    ]
  ],
  [
    'progress',
    ['open', 'agreed', 'accepted', 'in_progress', 'done', 'matched', 'invited', 'called', 'team_named', 'reported']
  ],
  [
    'attention',
    [
      'monitored_export', 'partial_export', 'raised', 'asked', 'unconfirmed', 'awaits approval', 'more_work', 'partly',
      'not_consistent', 'suspended'
    ]
  ],
  [
    'blocked',
    [
      'embargo_origin', 'suspension', 'self_suspension', 'removal', 'blocked', 'revoked', 'cancelled', 'credible',
      'declined', 'not'
    ]
  ],
];

export function statusTag(state: string): HTMLElement {
  return tag(tones.find(([, states]) => states.includes(state))?.[0] ?? 'waiting', translateName(state));
}

/// Renders a due date, as a warning if it has passed.
export function deadline(due: string, {ledger}: Context): Child {
  const isOverdue = due < ledger.status.ledger_time.slice(0, due.length);
  return isOverdue ? tag('blocked', translate('overdue', {day: day(due)})) : day(due);
}

/// Renders a row of headline figures. Pairs without a value are omitted.
export function headlineFigures(pairs: [string, Child][]): HTMLElement {
  const figure = ([label, value]: [string, Child]) => h('div', {}, h('dt', {}, label), h('dd', {}, value));
  return h('dl', {class: 'card stats'}, pairs.filter(([, value]) => value).map(figure));
}

/// Renders a party's name, as a link if it has a page.
export function partyLink({nameOf, isParty}: Context, code: string): Child {
  return isParty(code) ? link(`/participant/${code}`, nameOf(code)) : nameOf(code);
}

/// Formats a motion's subject. A motion that carries an event has a generated subject such as "monitored_export:AE".
export function subjectText({nameOf}: Context, subject: string): string {
  const [, kind = '', about] = /^([a-z_-]+)(?::(.*))?$/.exec(subject) ?? [];
  const label = optionalText(`subject_${kind.replace('-', '_')}`) ?? optionalText(`name_${kind}`);
  if (!label) return subject;
  return about ? `${capitalized(label)}: ${nameOf(about)}` : capitalized(label);
}

/// Returns a column that renders a value with `show`, and is empty if the row has no such value.
export function column<Name extends string, Other extends string = never>(
    name: Name, label: string,
    show: (value: string, context: Context, row: Cells<Name|Other>) => Child): ListColumn<Name|Other> {
  return (context) => ({
           label: labelOf(label),
           cell: (row) => row[name] === undefined ? null : show(String(row[name]), context, row)
         });
}

function numeric<Name extends string>(plain: ListColumn<Name>): ListColumn<Name> {
  return (context) => ({...plain(context), isNumber: true});
}

/// Returns the column that links to the row's record. The link's text is the column `name`, formatted with `show`.
export function recordColumn<Name extends string>(
    record: string, name: Name, label = 'id', show = (value: string, _: Context) => value): ListColumn<Name> {
  return column<Name>(
      name, label,
      (value, context, row: object&Partial<Cells<'key'|'id'|'cancelled'>>) =>
          [link(`/record/${record}/${row['key'] ?? row['id']}`, h('bdi', {}, show(value, context))),
           row['cancelled'] ? [' ', statusTag('cancelled')] : null]);
}

export const textColumn = <Name extends string>(name: Name, label: string = name) =>
    column(name, label, (value) => h('bdi', {}, value));
export const choiceColumn = <Name extends string>(name: Name, label: string = name) =>
    column(name, label, (value) => capitalized(translateName(value)));
export const partyColumn = <Name extends string>(name: Name, label: string = name) =>
    column(name, label, (code, context) => partyLink(context, code));
export const dayColumn = <Name extends string>(name: Name, label: string = name) =>
    column(name, label, (value) => h('span', {class: 'whole'}, day(value)));
export const periodColumn = <Name extends string>(name: Name) => column(name, 'period', periodName);
export const statusColumn = <Name extends string>(name: Name, label = 'state') => column(name, label, statusTag);
export const weightColumn = <Name extends string>(name: Name, label: string) => numeric(column(name, label, carats));
export const countColumn = <Name extends string>(name: Name, label: string = name) =>
    numeric(column(name, label, count));

/// Returns a status column for a record that ends at the time in the column `name`. It shows the state `after` once
/// that time has passed, and `before` until then.
export function endColumn<Name extends string>(name: Name, before: string, after: string): ListColumn<Name> {
  return ({ledger}) =>
             ({label: labelOf('state'), cell: (row) => statusTag(ledger.hasPassed(row[name]) ? after : before)});
}
