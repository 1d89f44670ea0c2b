// The rows of a register that will be signed: their totals, the legend of the marks, and a search above their table.
// The totals and the legend cover all rows, so that an unexpected origin or default shows without paging.
import {isConfidential} from '../api/confidentiality';
import {Ledger} from '../api/ledger';
import {searchKey} from '../formats/codes';
import {isUnset, valueField} from '../proof/prices';
import {hundredths} from '../proof/wire';
import {fieldLabel} from '../records/labels';
import {originNames, originsOf} from '../records/origins';
import {Child, h, replace} from '../ui/dom';
import {card, facts} from '../ui/layout';
import {afterTyping} from '../ui/typing';
import {carats, count, day, dollars, translate, translateCount} from '../words/words';

import {eventNames, paged} from './register_lists';
import {isStatistics, Mark, markNames} from './register_reading';
import {Row} from './register_rows';
import {isWriteOff} from './register_stock';
import {hasPassed, markTag, ReviewedRow, rowTable} from './register_table';
import {eventsOf, Vocabulary} from './register_values';

/// A search is offered for at least this many rows.
const searchedRowsMin = 6;

/// Returns a field of the row's last event that has it, so a received figure counts instead of the declared one.
const textIn = ({events}: ReviewedRow, field: string) =>
    events.reduce((text, {event}) => String(event[field] ?? text), '');

function originsIn({events}: ReviewedRow, {countries}: Vocabulary): string[] {
  return events.flatMap(({event}) => originNames(originsOf(event), (code) => countries.get(code) ?? code));
}

function totalsOf(ledger: Ledger, all: ReviewedRow[], vocabulary: Vocabulary): HTMLElement {
  // A row that only ships an earlier certificate has no figures, so it does not count beside new certificates.
  const weighed = all.filter((row) => textIn(row, 'carats'));
  const rows = weighed.length > 0 ? weighed : all;
  const sum = (field: string) => Number(rows.reduce((total, row) => total + hundredths(textIn(row, field) || '0'), 0n));
  const areWriteOffs = rows.every(({row}) => isWriteOff(row));
  const lacksPrices = !areWriteOffs && isConfidential(ledger) && rows.some((row) => isUnset(textIn(row, 'usd')));
  const given = (field: string, shown: string) => rows.some((row) => textIn(row, field)) ? shown : '';
  const days = rows.map((row) => textIn(row, 'issue_date')).filter(Boolean).sort();
  const parcels = rows.reduce((total, row) => total + Number(textIn(row, 'parcels')), 0);
  return facts([
    [translate(areWriteOffs ? 'register_write_offs' : 'nav_certificates'), count(rows.length)],
    [translate('register_total_weight'), given('carats', carats(sum('carats')))],
    [
      translate('register_total_value'),
      lacksPrices ? translate('confidential_short') : given('usd', dollars(sum('usd')))
    ],
    [translate('list_parcels'), given('parcels', count(parcels))],
    [translate('list_issued'), [...new Set([days[0], days[days.length - 1]])].map((one) => day(one)).join(' – ')],
    [translate('field_origins'), [...new Set(rows.flatMap((row) => originsIn(row, vocabulary)))].join(' · ')],
  ]);
}

/// Returns the rows that have this mark, by the label of the marked field.
function rowsMarked(rows: ReviewedRow[], wanted: Mark): Map<string, Set<ReviewedRow>> {
  const byLabel = new Map<string, Set<ReviewedRow>>();
  for (const row of rows)
    for (const {event, marks} of row.events)
      for (const [key] of marks.filter(([, mark]) => mark === wanted)) {
        const label = fieldLabel(String(event['action']), key);
        byLabel.set(label, (byLabel.get(label) ?? new Set<ReviewedRow>()).add(row));
      }
  return byLabel;
}

/// Explains the marks that occur. Each marked field is a toggle, which passes its rows, or all rows, to `select`.
function legendOf(rows: ReviewedRow[], select: (some: ReviewedRow[]) => void): Child {
  const toggles: HTMLElement[] = [];
  const toggle = ([label, some]: [string, Set<ReviewedRow>]) => {
    const click = () => {
      const isOn = button.getAttribute('aria-pressed') !== 'true';
      for (const one of toggles) one.setAttribute('aria-pressed', String(isOn && one === button));
      select(isOn ? [...some] : rows);
    };
    const button: HTMLElement =
        h('button', {type: 'button', class: 'link', 'aria-pressed': 'false', click}, `${label} (${count(some.size)})`);
    toggles.push(button);
    return button;
  };
  const entries = markNames.flatMap((mark) => {
    const fields = [...rowsMarked(rows, mark)].map(toggle);
    return fields.length === 0 ?
        [] :
        [h('dt', {}, markTag(mark)), h('dd', {class: 'row'}, translate(`mark_${mark}_text`), fields)];
  });
  if (entries.length === 0) return null;
  return h(
      'div', {class: 'pad mark-legend'}, h('h3', {}, translate('register_marks')),
      h('p', {class: 'soft noprint'}, translate('register_marks_text')), h('dl', {}, entries));
}

function textsIn(value: unknown): string[] {
  return typeof value === 'object' ? Object.values(value ?? {}).flatMap(textsIn) : [String(value ?? '')];
}

/// Returns a function that selects the rows in which each word of a text occurs, as a value or as the name for one.
function searcher(vocabulary: Vocabulary): (rows: ReviewedRow[], text: string) => ReviewedRow[] {
  const known = new WeakMap<ReviewedRow, string>();
  const keysOf = (one: ReviewedRow) => {
    const texts =
        textsIn([one.events.map(({event}) => event), one.row.source.foreign_party, originsIn(one, vocabulary)]);
    const names = texts.map((text) => vocabulary.countries.get(text) ?? vocabulary.companyOf(text)).filter(Boolean);
    const keys = [...texts, ...names].map(searchKey).join(' ');
    known.set(one, keys);
    return keys;
  };
  return (rows, text) => {
    const words = text.split(/\s+/).map(searchKey).filter(Boolean);
    return rows.filter((row) => words.every((word) => (known.get(row) ?? keysOf(row)).includes(word)));
  };
}

/// Renders valid rows, those that have not passed first.
export function rowsOverview(ledger: Ledger, open: Row[], vocabulary: Vocabulary): HTMLElement {
  const rows = [...open.filter((row) => !hasPassed(row)), ...open.filter(hasPassed)].map(
      (row) => ({row, events: eventsOf(vocabulary.schema, row)}));
  const actions = [...new Set(rows.flatMap(({events}) => events).map(({event}) => String(event['action'])))];
  const matching = searcher(vocabulary);
  const [status, table] = [h('p', {role: 'status'}), h('div')];
  let selected = rows;
  const draw = () => {
    const found = matching(selected, search.value);
    const counts = {shown: count(found.length), count: count(rows.length)};
    replace(status, found.length < rows.length ? translate('register_filtered', counts) : null);
    replace(table, found.length > 0 ? paged(found, (some) => rowTable(some, vocabulary, actions.length > 1)) : null);
  };
  const search = h('input', {type: 'search', autocomplete: 'off', input: afterTyping(draw)});
  const legend = legendOf(rows, (some) => {
    selected = some;
    draw();
  });
  draw();
  const isEncrypted = open.some((row) => valueField in ((row.record ?? row).toSign ?? {}));
  const hasRemarks = open.some((row) => isWriteOff(row) && row.event['cause']);
  const content =
      h('div', {class: 'rows-overview'}, isStatistics(actions[0]) ? null : totalsOf(ledger, rows, vocabulary),
        isEncrypted ? h('p', {class: 'pad'}, translate('register_encrypted')) : null,
        hasRemarks ? h('p', {class: 'pad'}, translate('register_public_remarks')) : null, legend,
        rows.length >= searchedRowsMin ? h('label', {class: 'pad row noprint'}, translate('register_search'), search) :
                                         null,
        status, table);
  return card([translateCount('register_rows', rows.length), eventNames(actions)], content);
}
