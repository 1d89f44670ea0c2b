// Shows how a register compares with the ledger: its counts, the possible edits and the changed rows. The node decides
// the class of each row.
import type {RegisterEntry} from 'generated/api';
import {EventSince} from 'generated/rules';

import {choicePage, correctionPage, recordPage} from '../api/corrections';
import {Ledger, responseRowsMax, unlessRefused} from '../api/ledger';
import {hundredths} from '../proof/wire';
import {warningFrom} from '../signing/completion';
import {Child, h, link, withWholeIds} from '../ui/dom';
import {card, figure, padded} from '../ui/layout';
import {alertBox} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {amount, count, day, translate, translateCount, translateMessage} from '../words/words';

import {differencesOf, faultLines} from './register_differences';
import {namedLines, shortened} from './register_lists';
import {isStatistics, Reading} from './register_reading';
import {isChanged, isCorrectable, isPossibleEdit, isUnsigned, openRows, Row} from './register_rows';
import {isWriteOff} from './register_stock';
import {byLine, CheckedRegister, printLink} from './register_summary';
import {Vocabulary} from './register_values';

/// More possible edits than this share one box, which can answer them all.
const separateQuestionsMax = 3;

/// Names a certificate or a write-off on the ledger.
type Subject = Pick<RegisterEntry, 'id'|'action'>;
/// Gets the user's answer about possible edits. False withdraws the answer that they are different entries.
type AnswerEdits = (rows: Row[], isDifferent: boolean) => void;

const recordOf = (event: Subject) => `${isWriteOff({event}) ? 'write-off' : 'certificate'}/${event.id}`;
const subjectLink = (subject: Subject) =>
    link(recordPage(recordOf(subject)), h('bdi', {class: 'identifier'}, subject.id));
const subjectLabel = (event: Subject) => translate(isWriteOff({event}) ? 'kind_write_off' : 'list_certificate');

/// Returns the address of an entry's corrections, or of the entry itself if the network's rules have none.
const remedyPage = (ledger: Ledger, subject: Subject) =>
    (ledger.supports({since: EventSince.correctCancel}) ? choicePage : recordPage)(recordOf(subject));

/// Returns the cancelled or blank rows whose entries the ledger still counts.
const withdrawnRows = ({table}: Reading) =>
    table?.left_out.flatMap(({line, why, still_counts: warning}) => warning ? [{line, why, warning}] : []) ?? [];

/// Returns the columns that describe an entry. It omits those that are empty in all of `entries`.
function entryColumns(entries: RegisterEntry[], {countries, companyOf}: Vocabulary): Column<RegisterEntry>[] {
  const weight = ({carats}: RegisterEntry) => Number(carats) > 0 ? amount(Number(hundredths(carats))) : '';
  const columns: Column<RegisterEntry>[] = [
    {label: translate('list_country'), cell: ({partner}) => countries.get(partner) ?? partner},
    {label: translate('list_company'), cell: ({trader}) => trader && h('bdi', {}, companyOf(trader) || trader)},
    {label: translate('list_date'), cell: ({date}) => date && h('span', {class: 'whole'}, day(date))},
    {label: translate('list_weight'), cell: weight, isNumber: true}
  ];
  return columns.filter(({cell}) => entries.some(cell));
}

/// Lists the entries that the file lacks, on request.
function missingList(missing: RegisterEntry[], vocabulary: Vocabulary): Child {
  if (!missing[0]) return null;
  const subject = {label: subjectLabel(missing[0]), cell: subjectLink, isUnlabelled: true};
  return h(
      'details', {class: 'missing-entries'},
      h('summary', {class: 'pad'}, translateCount('register_missing_list', missing.length)),
      padded(h('p', {}, translate('register_missing_text'))),
      shortened(missing, (some) => dataTable([subject, ...entryColumns(some, vocabulary)], some)));
}

/// Renders how many rows are new, unchanged and changed, and how many entries the file lacks.
export function countsCard({rows, reading, vocabulary}: CheckedRegister): HTMLElement {
  const withdrawn = new Set(withdrawnRows(reading).map(({line}) => line));
  const stated = rows.filter(({line}) => !withdrawn.has(line));
  const unchanged = stated.filter(({onLedger}) => onLedger);
  const changed = stated.filter(isChanged).length + withdrawn.size;
  const added = stated.filter((row) => row.plan && !row.onLedger && !isChanged(row)).length;
  const ready = openRows(rows).length;
  const missing = reading.missing_entries;
  const split = translate('register_new_note', {ready: count(ready), omitted: count(added - ready)});
  const known = [translate('register_unchanged_note'), h('div', {}, printLink(unchanged))];
  const lacked = missing ? count(missing.length) : translate('register_missing_unchecked');
  const figures = [
    figure('register_new', count(added), added > ready ? split : null),
    figure('register_unchanged', count(unchanged.length), unchanged.length > 0 ? known : null),
    figure('register_changed_rows', count(changed), changed > 0 ? translate('register_changed_note') : null)
  ];
  if (!isStatistics(reading.table?.event))
    figures.push(figure('register_missing', lacked, missing?.length ? translate('register_missing_note') : null));
  const list = missingList(missing ?? [], vocabulary);
  return h('section', {class: 'card comparison'}, h('dl', {class: 'stats'}, figures), list);
}

/// Returns what tells a write-off's row from the entry that it resembles, apart from the columns of entryColumns().
function furtherDetails(row: Row, isInFile: boolean, {reading, vocabulary}: CheckedRegister): Child {
  if (!isWriteOff(row) || !row.plan?.class) return null;
  const differences = differencesOf(row, reading, vocabulary.countries);
  if (differences.length === 0) return isInFile ? translate('register_other_reference') : null;
  const details = differences.filter(({field}) => !['trader', 'write_off_date', 'carats'].includes(field));
  return details.length === 0 ?
      null :
      details.map(
          ({column, row: stated, recorded}) =>
              h('div', {}, h('bdi', {}, column), ': ', h('bdi', {}, isInFile ? stated : recorded)));
}

/// Renders one box that asks about `rows`, with each row above the entry that it resembles.
function editsBox(ledger: Ledger, rows: Row[], register: CheckedRegister, answer: AnswerEdits): HTMLElement {
  const sides = rows.flatMap((row) => {
    const {row: stated, resembles} = row.source.match as Record<'row'|'resembles', RegisterEntry>;
    return [{...stated, row, isInFile: true}, {...resembles, row, isInFile: false}];
  });
  type Side = typeof sides[number];
  const [stated, entry] = sides as [Side, Side];
  const kind = isWriteOff(stated.row) ? 'write_off' : 'shipment';
  const same = (side: Side) =>
      h('a', {href: remedyPage(ledger, side), class: 'btn'}, translate(`register_same_${kind}`));
  const different = (some: Row[], text = translate(`register_different_${kind}`)) =>
      h('button', {type: 'button', click: () => answer(some, true)}, text);
  const place = ({isInFile, row: {line}}: Side) =>
      h('b', {}, isInFile ? translate('register_in_file_line', {line}) : translate('register_on_ledger'));
  const subject = (side: Side) => side.isInFile ? String(side.row.event['number'] ?? '') : subjectLink(side);
  const ownAnswer = (side: Side) => side.isInFile ? different([side.row]) : same(side);
  const details = ({row, isInFile}: Side) => furtherDetails(row, isInFile, register);
  const isSingle = rows.length === 1;
  const columns: Column<Side>[] = [
    {label: translate('register_source'), cell: place, isUnlabelled: true},
    {label: subjectLabel(entry), cell: subject},
    ...entryColumns(sides, register.vocabulary),
    ...sides.some(details) ? [{label: translate('register_differs'), cell: details}] : [],
    ...isSingle ? [] : [{label: translate('register_your_answer'), cell: ownAnswer, isUnlabelled: true}],
  ];
  const forAll = isSingle ? undefined : translate('register_different_all', {count: count(rows.length)});
  const choice = (control: Child, effect: string) => h('div', {}, control, h('small', {}, effect));
  const title = isSingle ? translate(`register_edit_${kind}`, {line: stated.row.line, id: entry.id}) :
                           translate('register_edits', {count: count(rows.length)});
  return h(
      'section', {class: 'card possible-edit'},
      alertBox('attention', h('h2', {}, withWholeIds(title)), h('p', {}, translate('register_edit_text'))),
      dataTable(columns, sides),
      h('footer', {class: 'row noprint'}, isSingle ? choice(same(entry), translate('register_same_text')) : null,
        choice(different(rows, forAll), translate('register_different_text'))));
}

/// Asks about each possible edit, and lists the answered ones that are not signed yet.
export function editQuestions(ledger: Ledger, register: CheckedRegister, answer: AnswerEdits): Child {
  const {rows} = register;
  const asked = byLine(rows.filter(isPossibleEdit));
  const answered = rows.filter((row) => row.source.isDifferent && isUnsigned(row) && !row.onLedger);
  const box = (some: Row[]) => editsBox(ledger, some, register, answer);
  const forget =
      h('button', {type: 'button', class: 'link', click: () => answer(answered, false)}, translate('register_forget'));
  return [
    asked.length > separateQuestionsMax ? shortened(asked, box) : asked.map((row) => box([row])),
    answered.length > 0 ?
        alertBox(
            'progress', translate('register_answered', {lines: namedLines(answered.map(({line}) => line))}), ' ',
            forget) :
        null
  ];
}

/// One line of the table of changed rows.
interface Change extends Subject {
  line: number;
  column: string;
  row: Child;
  recorded: string;
  advice?: string|undefined;
}

function changesOf(row: Row, {reading, vocabulary}: CheckedRegister): Change[] {
  const {line, plan, event} = row;
  const subject = {
    line,
    id: String(plan?.values?.['id'] ?? event['number'] ?? event['id']),
    action: String(event['action'])
  };
  const undone = {
    column: translate('changed_state'),
    row: translate('register_listed'),
    recorded: translate('register_undone')
  };
  const [first = undone, ...others] = differencesOf(row, reading, vocabulary.countries);
  // The card's own text has the usual advice.
  const advice = isCorrectable(plan) ? undefined : faultLines(row, reading)[0];
  return [{...subject, ...first, advice}, ...others.map((one) => ({...subject, ...one}))];
}

/// Returns the id of each correction that waits for signatures, by the id of its entry. Throws if the request fails.
export async function pendingCorrections(ledger: Ledger, reading: Reading, rows: Row[]): Promise<Map<string, string>> {
  if (!rows.some(isChanged) && withdrawnRows(reading).length === 0) return new Map();
  const query = {state: 'pending', order: '-until', limit: responseRowsMax} as const;
  const pending = await unlessRefused(ledger.query('corrections', query), []);
  return new Map(
      pending.filter(({until}) => !ledger.hasPassed(until)).map(({about, id}) => [String(about), String(id)]));
}

/// Lists the rows that the ledger has otherwise, and those that no longer state an entry which it counts.
export function changedCard(ledger: Ledger, register: CheckedRegister): Child {
  const {rows, reading, pending} = register;
  const withdrawn = withdrawnRows(reading).map(({line, why, warning}): Change => {
    const {number: id = '', text: advice} = warningFrom(warning);
    const row = [translate('register_skipped'), h('small', {}, translateMessage('left', why, why))];
    return {
      line,
      id,
      action: reading.table?.event ?? '',
      column: translate('changed_state'),
      row,
      recorded: translate('register_still_counts'),
      advice
    };
  });
  const changes = byLine([...rows.filter(isChanged).flatMap((row) => changesOf(row, register)), ...withdrawn]);
  if (changes.length === 0) return null;
  // A new correction would replace the pending one, and discard its signatures.
  const remedy = (one: Change) => {
    const correction = pending.get(one.id);
    const text = translate(correction ? 'correct_alert_pending' : 'correct_title');
    const href = correction ? correctionPage(correction) : remedyPage(ledger, one);
    return h('a', {href, class: 'noprint', 'aria-label': `${text}, ${one.id}`}, text);
  };
  const adviceOn = ({id, advice}: Change) => pending.has(id) ? translate('register_changed_pending') : advice;
  const columns: Column<Change>[] = [
    {label: translate('register_line_heading'), cell: ({line}) => line},
    {label: subjectLabel(changes[0] as Change), cell: subjectLink}, {
      label: translate('register_differs'),
      cell: (one) => [h('bdi', {}, one.column), adviceOn(one) ? h('small', {}, adviceOn(one)) : null]
    },
    {label: translate('register_in_file'), cell: ({row}) => h('bdi', {}, row)},
    {label: translate('register_on_ledger'), cell: ({recorded}) => h('bdi', {}, recorded)},
    {label: translate('list_action'), cell: remedy, isUnlabelled: true}
  ];
  const title = [
    translateCount('register_changed_title', new Set(changes.map(({line}) => line)).size),
    changes.every(({id}) => pending.has(id)) ? null : h('small', {}, translate('register_changed_text'))
  ];
  return card(
      title, shortened(changes, (some) => dataTable(columns, some)),
      rows.some(isChanged) ? register.saveFaults() : null, 'changed-rows');
}
