// The table of a register's rows. Each event has one line with the values that officers compare between rows, and
// below it all of its other values.
import {concernChips} from '../concerns/chips';
import {concernText, isClear} from '../concerns/concern';
import {isUnset} from '../proof/prices';
import {Fields} from '../proof/wire';
import {fieldLabel} from '../records/labels';
import {Child, h} from '../ui/dom';
import {tag} from '../ui/status';
import {actionLabel, amount, translate} from '../words/words';

import {Mark} from './register_reading';
import {isLate, Row, twoEventText} from './register_rows';
import {ReviewedEvent, Value, valuesOf, Vocabulary} from './register_values';

export interface ReviewedRow {
  row: Row;
  events: ReviewedEvent[];
}

/// One event of a row, with its rendered values.
interface EventLine extends ReviewedEvent {
  values: Value[];
}

/// The values that can name a row, and those that have a column if an event on the page has them.
const subjectKeys = ['number', 'period', 'write_off_date'];
const amountKeys = ['carats', 'usd'];
const columnKeys = ['exporter', 'importer', 'trader', 'kind', 'origins', ...amountKeys, 'exports', 'imports'];

/// Returns the certificate number or the period that a row is about, with its line in the file.
export function rowName(row: Row): string {
  const {number, period} = (row.record ?? row).event;
  const subject = String(number ?? period ?? '');
  return translate(subject ? 'register_line_subject' : 'register_line', {line: row.line, subject});
}

export const hasPassed = ({warnings, assessment}: Row) =>
    warnings.length === 0 && isClear(assessment) && assessment.unchecked.length === 0;

export const markTag = (mark: Mark) => h('mark', {'data-mark': mark}, translate(`mark_${mark}`));

function markedValue({marks}: EventLine, {key, content}: Value): HTMLElement {
  return h(
      'div', {'data-field': key},
      h('div', {class: 'value'}, typeof content === 'string' ? h('bdi', {}, content) : content),
      marks.filter(([marked]) => marked === key).map(([, mark]) => [' ', markTag(mark)]));
}

/// Renders the result of a row's checks, and its notes. The review shows its warnings and other concerns above the
/// table.
function checksOf(row: Row, countries: Map<string, string>): Child {
  const {warnings, assessment} = row;
  const {concerns, unchecked, failed} = assessment;
  const notes = concerns.filter(({level}) => level === 'note');
  return [
    hasPassed(row) ? tag('done', translate('register_passed')) : null,
    warnings.length > 0 ? tag('attention', translate('register_has_warning')) : null,
    failed || concerns.length + unchecked.length > 0 ? concernChips(assessment) : null,
    notes.map((note) => h('small', {}, concernText(note, countries))),
    row.isOnlyRecorded ? h('small', {}, twoEventText('register_records_only', row)) : null
  ];
}

function pricePerCarat({usd, carats}: Fields): Child {
  if (isUnset(usd) || isUnset(carats)) return null;
  return h('small', {}, `${translate('register_price')}: ${amount(Number(usd) / Number(carats) * 100)}`);
}

function valueCell(line: EventLine, column: string): HTMLElement {
  const value = line.values.find(({key}) => key === column);
  return h(
      'td', {class: amountKeys.includes(column) && 'n', 'data-label': value?.label},
      h('div', {}, value && markedValue(line, value), column === 'usd' ? pricePerCarat(line.event) : null));
}

function foreignParty({source: {foreign_party: party}}: Row): Child {
  return party &&
      h('div', {class: 'at-office'}, h('dt', {}, translate('register_foreign_party')),
        h('dd', {}, h('bdi', {}, party.name), h('small', {}, h('bdi', {}, party.address))));
}

/// Renders one page of rows. If `namesActions` is true, each event says what it does.
export function rowTable(rows: ReviewedRow[], vocabulary: Vocabulary, namesActions: boolean): HTMLElement {
  const all = rows.map(
      ({row, events}) => ({row, lines: events.map((one) => ({...one, values: valuesOf(vocabulary, one.event)}))}));
  const values = all.flatMap(({lines}) => lines).flatMap((line) => line.values);
  const labelsOf =
      (keys: string[]) => [...new Set(values.filter(({key}) => keys.includes(key)).map(({label}) => label))];
  const columns = columnKeys.filter((key) => labelsOf([key]).length > 0);
  const heading = (text: string, isNumber = false) => h('th', {scope: 'col', class: isNumber && 'n'}, text);
  const columnHeading = (key: string) => {
    const [label = '', other] = labelsOf([key]);
    return heading(other ? fieldLabel('', key) : label, amountKeys.includes(key));
  };
  const eventRows = (row: Row, line: EventLine, isFirst: boolean) => {
    const subject = line.values.find(({key}) => subjectKeys.includes(key));
    const others = line.values.filter((value) => value !== subject && !columns.includes(value.key));
    const details = [
      ...others.map((value) => h('div', {}, h('dt', {}, value.label), h('dd', {}, markedValue(line, value)))),
      isFirst ? foreignParty(row) : null
    ].filter(Boolean);
    const action = String(line.event['action']);
    return [
      h('tr', {'data-action': action},
        h('th', {scope: 'row', rowspan: details.length > 0 && 2}, subject && markedValue(line, subject),
          namesActions ? h('small', {class: 'action'}, actionLabel(action)) : null,
          isFirst ? h('small', {}, translate('register_line', {line: row.line})) : null,
          isFirst && isLate(row) ? tag('waiting', translate('register_late')) : null),
        columns.map((column) => valueCell(line, column)),
        h('td', {'data-label': translate('register_check')},
          h('div', {}, isFirst ? checksOf(row, vocabulary.countries) : null))),
      details.length > 0 ? h('tr', {class: 'other-values', 'data-action': action},
                             h('td', {colspan: columns.length + 1}, h('dl', {}, details))) :
                           null
    ];
  };
  const headings = [
    heading(labelsOf(subjectKeys).join(' / ') || translate('list_action')), columns.map(columnHeading),
    heading(translate('register_check'))
  ];
  return h(
      'div', {class: 'scroll', tabindex: 0},
      h('table', {class: 'fold signed-rows'}, h('thead', {}, h('tr', {}, headings)),
        all.map(({row, lines}) => h('tbody', {}, lines.map((line, at) => eventRows(row, line, at === 0))))));
}
