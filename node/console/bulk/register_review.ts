// The review of a register (spreadsheet) before signing, and its result afterwards.
import {Ledger} from '../api/ledger';
import {concernPanel, levelTag, uncheckedLine} from '../concerns/panel';
import {certificateLink, papersLink} from '../records/certificate_link';
import {Warning} from '../signing/completion';
import {omittedItem, OmittedRow, showReview} from '../signing/review_step';
import {Child, h} from '../ui/dom';
import {card, padded} from '../ui/layout';
import {Progress} from '../ui/progress';
import {alertBox} from '../ui/status';
import {closeStep, openStep, showNotice} from '../ui/step';
import {amount, count, TextKey, translate, translateCount, translateMessage} from '../words/words';

import {rememberedAnswers} from './register_answers';
import {decisionButton} from './register_decision';
import {differenceTexts, faultLines, headingOf} from './register_differences';
import {historyCard, undrawnCard} from './register_history';
import {lineRanges, shortened, shownMax} from './register_lists';
import {namesCard, saveNames} from './register_names';
import {rowsOverview} from './register_overview';
import {isStatistics, Reading, TableReading} from './register_reading';
import {checkNextPart, isStopped, openRows, reassessRegister, Row, stopsOf} from './register_rows';
import {signRows} from './register_signing';
import {awaitsSources, isWriteOff} from './register_stock';
import {rowName} from './register_table';
import {Vocabulary} from './register_values';

/// A warning that more rows than this share is listed once, with their lines.
const repeatedWarningsMax = 3;
/// The warnings that explain a row's refusal.
const faultWarnings = ['lots_left_out', 'possible_name'];

/// A register that has been parsed and dry-run.
export interface CheckedRegister {
  fileName: string;
  reading: Reading;
  rows: Row[];
  vocabulary: Vocabulary;
  cancellations: Warning[];          ///< about certificates that only the file has cancelled
  onlyOnLedger: string[]|undefined;  ///< the result of findOnlyOnLedger()
  saveFaults: () => Child;           ///< renders the button that downloads the faulty rows
}

const areReports = (rows: Row[]) => isStatistics(rows[0]?.event['action']);
const areWriteOffs = (rows: Row[]) => rows.every(isWriteOff);
/// Rows are signed in the order of their dates, but the user looks them up by line.
const byLine = (rows: Row[]) => [...rows].sort((one, other) => one.line - other.line);
const faultyRows = (rows: Row[]) => byLine(rows.filter(({fault}) => fault));

/// Renders the file's totals, for comparison with the office's register.
function fileTotals({totals}: TableReading, rows: Row[]): HTMLElement {
  const amounts = (['carats', 'usd'] as const).map((name) => [name, amount(Number(totals[name] ?? 0) * 100)]);
  const unread = rows.length - Number(totals['certificates']);
  const found = [
    translate(
        areWriteOffs(rows) ? 'register_found_write_offs' : 'register_found',
        {...Object.fromEntries(amounts), count: count(rows.length)}),
    unread > 0 ? ` ${translate('register_found_unread', {count: count(unread)})}` : null
  ];
  return h('p', {}, found, ' ', totals['agrees'] ? h('span', {class: 'ok'}, translate('register_agrees')) : '');
}

/// Lists the skipped and joined rows, the ignored columns and the ignored texts. They are never folded away, because
/// each may change what the user is about to sign.
function notImported({joined, columns, texts, left_out: skipped}: TableReading): Child {
  const reasons: Record<string, number[]> = {};
  for (const {line, why} of skipped) (reasons[why] ??= []).push(line);
  const line = (key: TextKey, items: string[]) =>
      items.length > 0 ? h('p', {}, translate(key), ' ', h('bdi', {}, items.join(' · '))) : null;
  return [
    line(
        'register_left_out',
        Object.entries(reasons).map(([why, lines]) => `${lineRanges(lines)} (${translateMessage('left', why, why)})`)),
    line('register_joined', joined.map(({line, further}) => [line, ...further].join('+'))),
    line('register_ignored_columns', columns.filter(({field}) => field === '').map(({name}) => name)),
    line('register_ignored_texts', texts.map(({text}) => text))
  ];
}

/// Lists the columns that were neither signed nor compared with the ledger, each with its lines.
function uncomparedColumns(reading: Reading, rows: Row[]): Child {
  const lines: Record<string, number[]> = {};
  for (const {line, plan} of rows.filter(({fault}) => !fault))
    for (const key of plan?.uncompared ?? []) (lines[key] ??= []).push(line);
  return Object.entries(lines).map(
      ([key, all]) =>
          h('p', {}, translate('register_uncompared', {column: headingOf(reading, key), lines: lineRanges(all)})));
}

/// Returns a link that prints the certificates or receipts of rows that are on the ledger, if they have any.
function printLink(all: Row[]): Child {
  const rows = all.filter(({plan}) => plan?.step !== 'attest' && plan?.step !== 'skip');
  if (rows.length === 0) return null;
  const action = rows[0]?.event['action'];
  const numbers = new Set(rows.flatMap(({event: {number}}) => number ? [String(number)] : []));
  return action === 'cert.record' ? null : papersLink([...numbers], action === 'receipt.confirm');
}

function answersHint({table}: Reading): Child {
  const answers = table ? rememberedAnswers(table).length : 0;
  return answers > 0 ? h('p', {class: 'soft noprint'}, translate('register_answers_used', {count: count(answers)})) :
                       null;
}

/// Renders what the file contains, and what of it will not be signed.
export function fileSummary({reading, rows}: CheckedRegister): HTMLElement {
  const {table, notices} = reading;
  const recordsFirst = openRows(rows).some(({record, isOnlyRecorded}) => record && !isOnlyRecorded);
  const known = rows.filter(({onLedger}) => onLedger);
  const assumed = known.filter(({warnings}) => warnings.some(({code}) => code === 'write_off_assumed'));
  const allocated = openRows(rows).filter(({source, plan}) => awaitsSources(source) && plan?.step !== 'attest').length;
  const waiting = rows.filter(({waits}) => waits).length;
  const isAllSkipped = rows.length === 0 && Boolean(table?.left_out.length);
  return h(
      'div', {class: 'file-summary'}, isAllSkipped ? h('p', {}, h('b', {}, translate('register_all_skipped'))) : null,
      rows.length > 0 && table?.event && !isStatistics(table.event) ? fileTotals(table, rows) : null,
      known.length > 0 ? h('p', {}, translate('register_known', {count: count(known.length)}), ' ', printLink(known)) :
                         null,
      warningsOfRows(assumed).map((warning) => h('p', {}, warning)), notices.map((notice) => h('p', {}, notice)),
      table ? notImported(table) : null, uncomparedColumns(reading, rows),
      allocated > 0 ? h('p', {}, h('b', {}, translate('register_allocated', {count: count(allocated)}))) : null,
      waiting > 0 ? h('p', {}, h('b', {}, translate('register_waiting', {count: count(waiting)}))) : null,
      recordsFirst ? h('p', {}, translate('register_records')) : null,
      openRows(rows).length === 0 && !isAllSkipped ? h('p', {}, h('b', {}, translate('register_nothing_to_sign'))) :
                                                     null);
}

/// Renders the stops of a row. For another faulty row it renders the advice, and below it the node's own words.
function faultText(row: Row, {reading, vocabulary: {countries}}: CheckedRegister): Child {
  const stops =
      stopsOf(row, countries)
          .map(
              ({code, title, text}) =>
                  h('span', {class: 'row-stop', 'data-concern': code}, levelTag('stop', title), ' ', text, ' '));
  const [advice, ...details] = faultLines(row, reading);
  return [
    isStopped(row) ? stops : [h('bdi', {}, advice), details.map((detail) => h('small', {}, h('bdi', {}, detail)))],
    differenceTexts(row, reading, countries).map((text) => h('span', {class: 'difference'}, text)),
    row.warnings.filter(({code}) => faultWarnings.includes(code)).map(({text}) => h('small', {}, text)),
    row.wasRecorded ? h('small', {}, translate('register_recorded_only')) : null
  ];
}

/// Renders the stops and checks of the rows that will be signed, and the facts that were not checked.
function concernsOfRows(rows: Row[], countries: Map<string, string>): Child {
  const alerts = ({assessment}: Row) => assessment.concerns.filter(({level}) => level !== 'note');
  const panel = (row: Row) => concernPanel({concerns: alerts(row), unchecked: []}, countries, {heading: rowName(row)});
  const concerned = byLine(rows).filter((row) => alerts(row).length > 0);
  const failed = rows.find(({assessment}) => assessment.failed);
  return [
    failed ? concernPanel(failed.assessment, countries) : null,
    concerned.length > 0 ? shortened(concerned, (some) => h('div', {class: 'stack'}, some.map(panel))) : null,
    uncheckedLine({concerns: [], unchecked: [...new Set(rows.flatMap(({assessment}) => assessment.unchecked))]})
  ];
}

/// Calls `redraw` if the user signs the row by itself.
function omittedRow(ledger: Ledger, register: CheckedRegister, row: Row, redraw: () => void): OmittedRow {
  return {title: rowName(row), text: faultText(row, register), actions: decisionButton(ledger, row, redraw)};
}

/// Lists the first faulty rows, and then offers all of them as a file.
function omittedRows(ledger: Ledger, register: CheckedRegister, redraw: () => void): OmittedRow[] {
  const {rows, saveFaults} = register;
  const faulty = faultyRows(rows);
  if (faulty.length === 0) return [];
  const more = faulty.length - shownMax;
  return [
    ...faulty.slice(0, shownMax).map((row) => omittedRow(ledger, register, row, redraw)), {
      title: more > 0 ? translate('register_more_faults', {count: count(more)}) : translate('register_correct_title'),
      text: translate(faulty.some(isStopped) ? 'register_stopped_text' : 'register_correct_text'),
      actions: saveFaults()
    }
  ];
}

/// Lists the warnings by row. Repeated ones are listed once, so that they do not bury the others.
function warningsOfRows(rows: Row[]): Child[] {
  const all = byLine(rows).flatMap((row) => row.warnings.map((warning) => ({row, ...warning})));
  const unchecked = all.find(({code}) => code === 'repeat_unchecked');
  const others = all.filter(({code}) => code !== unchecked?.code);
  const lines: Record<string, number[]> = {};
  for (const {row, text} of others) (lines[text] ??= []).push(row.line);
  const repeated = new Map(Object.entries(lines).filter(([, some]) => some.length > repeatedWarningsMax));
  const item = (title: string, text: string) => [h('b', {}, title), ': ', text];
  return [
    ...unchecked ? [unchecked.text] : [],
    ...[...repeated].map(([text, some]) => item(translate('register_lines', {lines: lineRanges(some)}), text)),
    ...others.filter(({text}) => !repeated.has(text)).map(({row, text}) => item(rowName(row), text))
  ];
}

function signingTexts(rows: Row[]) {
  if (areReports(rows)) return ['register_sign_reports', 'register_reports_done'] as const;
  if (areWriteOffs(rows)) return ['register_sign_write_offs', 'register_write_offs_done'] as const;
  return ['register_sign', 'register_done'] as const;
}

/// Shows the review in `place`. `notice` says why it is shown again, and `earlier` has the rows of the signed parts.
function showRows(
    ledger: Ledger, place: HTMLElement, register: CheckedRegister, done: (result: Child) => void, notice?: Child,
    earlier: Row[] = []): void {
  const {fileName, rows, vocabulary} = register;
  const open = openRows(rows);
  const faulty = faultyRows(rows);
  const [signText, doneText] = signingTexts(rows);
  const cancellations = register.cancellations.map(({number, text}) => [certificateLink(number), ': ', text]);
  const send = async (progress: Progress) => {
    if (await reassessRegister(ledger, rows)) {
      const changed = h('div', {role: 'alert'}, alertBox('attention', translate('register_changed')));
      return place.isConnected ? showRows(ledger, place, register, done, changed, earlier) : undefined;
    }
    // Rows that are on the ledger already get no signature, whose follow-up would save their names after a reload.
    await saveNames(ledger, rows);
    await signRows(ledger, open, progress);
    await checkNextPart(ledger, rows);
    const sent = [...earlier, ...open.filter(({onLedger}) => onLedger)];
    // This repeats whatever has failed so far, and gives one outcome for the whole file.
    const names = await saveNames(ledger, rows);
    const recorded = sent.filter(({signed}) => signed).length;
    if (!place.isConnected) return;
    closeStep(place);
    if (openRows(rows).length > 0) return showRows(ledger, openStep(), register, done, null, sent);
    const warnings = cancellations.map((one) => alertBox('attention', one));
    const showResult = (): void => done([names, warnings, signingResult(ledger, register, sent, showResult)]);
    showResult();
    if (recorded > 0) showNotice(translateCount(doneText, recorded));
  };
  const label = translateCount(signText, open.length);
  const mayBeRecorded = () => open.some(({signed, record, wasRecorded}) => signed ?? record?.signed ?? wasRecorded);
  showReview(ledger, place, {
    lead: earlier.length > 0 ?
        h('b', {}, translateCount(doneText, earlier.length), ' ', translate('register_next_part')) :
        undefined,
    omitted: {
      title: translateCount(faulty.some(isStopped) ? 'register_stopped' : 'register_omitted', faulty.length),
      rows: omittedRows(ledger, register, () => showRows(ledger, place, register, done, null, earlier))
    },
    concerns: [notice, concernsOfRows(open, vocabulary.countries)],
    warnings: [...cancellations, ...warningsOfRows(open)],
    content: [
      card(h('bdi', {}, fileName), padded(fileSummary(register), answersHint(register.reading))),
      historyCard(ledger, rows, register.onlyOnLedger), undrawnCard(rows),
      open.length > 0 ? rowsOverview(ledger, open, vocabulary) : null, namesCard(ledger, rows, vocabulary.office)
    ],
    signing: open.length > 0 ? {label, send, mayBeRecorded} : undefined
  });
}

/// Opens the review as a step. Calls `done` with the result to show, once each row is recorded or refused.
export function reviewRegister(ledger: Ledger, register: CheckedRegister, done: (result: Child) => void): void {
  showRows(ledger, openStep(), register, done);
}

/// Renders the rows that are still not on the ledger, and links to the certificates of the rows in `sent`, which are.
function signingResult(ledger: Ledger, register: CheckedRegister, sent: Row[], redraw: () => void): Child {
  const {rows, saveFaults} = register;
  const faulty = faultyRows(rows);
  const fault = (row: Row) => omittedItem(omittedRow(ledger, register, row, redraw));
  const faults = card(
      translateCount(
          faulty.some(({wasRecorded}) => wasRecorded) ? 'register_unfinished' : 'register_refused', faulty.length),
      shortened(faulty, (some) => h('ul', {class: 'list'}, some.map(fault))), saveFaults());
  faults.classList.add('blocked', 'omitted');
  const numbers = sent.flatMap(({event: {number}}) => number ? [String(number)] : []);
  const links = shortened(numbers, (some) => h('p', {class: 'pad row'}, some.map(certificateLink)));
  const papers = printLink(sent);
  return [
    faulty.length > 0 ? faults : null, numbers.length > 0 ? card(translate('register_recorded'), links, papers) : null
  ];
}
