// Words the entries of the activity log, as a table and as the rows of a CSV file.
import {ActivityEntry, ActivityValues} from '../api/activity';
import {Child, h} from '../ui/dom';
import {dataTable} from '../ui/table';
import {moment, optionalText, TextKey, translate} from '../words/words';

const shownKeyDigits = 8;

function shortened(subject = ''): string {
  return /^[0-9a-f]{32,64}$/.test(subject) ? subject.slice(0, shownKeyDigits) : subject;
}

function roleOf({role, public_key: key}: ActivityEntry): string {
  return translate(role === 'node' && key ? 'activity_role_other' : `activity_role_${role}`);
}

/// An action of a newer release has no text, and appears as its code. `isolate` protects each inserted text.
function actionOf(entry: ActivityEntry, isolate = (text: string) => text): string {
  const subject = /^[\d-]{10}T/.test(entry.subject ?? '') ? moment(entry.subject) : shortened(entry.subject);
  const name = entry.subject_name ?? (entry.erased ? translate('activity_erased_name') : entry.trader ?? subject);
  const values = {name: isolate(name), subject: isolate(subject)};
  return optionalText(`activity_${entry.action.replace('.', '_')}`, values) ?? `${entry.action} ${subject}`;
}

/// Returns pairs of a label and a value. A value has a text only in a field whose values are codes.
function pairsOf(values: ActivityValues = {}): [string, string][] {
  const valueOf = (field: string, value: string|number|boolean) => typeof value === 'boolean' ?
      translate(value ? 'option_yes' : 'option_no') :
      optionalText(`activity_value_${field}_${value}`) ?? String(value);
  const labelOf = (field: string) => optionalText(`activity_field_${field}`) ?? optionalText(`field_${field}`) ?? field;
  return Object.entries(values).filter(([, value]) => value !== '').map(([
                                                                          field, value
                                                                        ]) => [labelOf(field), valueOf(field, value)]);
}

function valuesCell(values?: ActivityValues): Child {
  return pairsOf(values).map(
      ([label, value]) => h('div', {}, h('small', {}, label), ' ', h('bdi', {}, shortened(value))));
}

/// Keeps codes such as BW-0000001 from breaking at their hyphens.
function withWholeCodes(text: string): Child {
  return text.split(/([A-Z]{2}-[A-Z\d-]{1,20})/).map((part, at) => at % 2 ? h('span', {class: 'whole'}, part) : part);
}

function personCell(entry: ActivityEntry): Child {
  const details = [entry.name && roleOf(entry), entry.holder, !entry.name && shortened(entry.public_key)];
  return [
    h('bdi', {}, entry.name ?? roleOf(entry)), h('small', {}, withWholeCodes(details.filter(Boolean).join(' · ')))
  ];
}

function actionCell(entry: ActivityEntry): Child {
  const isolate = document.dir === 'rtl' ? (text: string) => `\u2068${text}\u2069` : undefined;
  return [
    withWholeCodes(actionOf(entry, isolate)),
    entry.reason ? h('small', {}, translate('field_cause'), ': ', h('bdi', {}, entry.reason)) : null,
    entry.erased ? h('small', {}, translate('activity_erased')) : null
  ];
}

export function activityTable(entries: ActivityEntry[]): HTMLElement {
  return h(
      'div', {class: 'activity'},
      dataTable<ActivityEntry>(
          [
            {label: translate('activity_time'), cell: ({at}) => moment(at), isUnlabelled: true},
            {label: translate('activity_who'), cell: personCell},
            {label: translate('list_action'), cell: actionCell},
            {label: translate('activity_before'), cell: ({before}) => valuesCell(before)},
            {label: translate('activity_after'), cell: ({after}) => valuesCell(after)},
          ],
          entries));
}

/// Returns the headings and the rows.
export function activityRows(entries: ActivityEntry[]): string[][] {
  const text = (values?: ActivityValues) => pairsOf(values).map((pair) => pair.join(': ')).join('; ');
  const columns: [TextKey, (entry: ActivityEntry) => string | undefined][] = [
    ['activity_entry', ({id}) => String(id)],
    ['activity_time', ({at}) => at],
    ['activity_who', ({name}) => name],
    ['person_role', roleOf],
    ['activity_field_holder', ({holder}) => holder],
    ['field_public_key', ({public_key: key}) => key],
    ['list_action', (entry) => actionOf(entry)],
    ['activity_code', ({action}) => action],
    ['activity_subject', ({subject}) => subject],
    ['activity_before', ({before}) => text(before)],
    ['activity_after', ({after}) => text(after)],
    ['field_cause', ({reason}) => reason],
    ['activity_erased', ({erased}) => erased ? translate('option_yes') : undefined],
  ];
  return [
    columns.map(([label]) => translate(label)), ...entries.map((entry) => columns.map(([, cell]) => cell(entry) ?? ''))
  ];
}
