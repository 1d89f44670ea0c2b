// The review of a register (spreadsheet) before signing, and its result afterwards.
import {Ledger} from '../api/ledger';
import {certificateLink, papersLink} from '../parts/certificate_link';
import {OmittedRow, Progress, showReview} from '../parts/review';
import {Child, h} from '../ui/dom';
import {card, padded} from '../ui/layout';
import {closeStep, openStep, showNotice} from '../ui/step';
import {amount, count, TextKey, translate, translateCount, translateMessage} from '../words/words';

import {isStatistics, Reading, TableReading} from './register_reading';
import {openRows, Row} from './register_rows';
import {signRows} from './register_signing';
import {rowName, rowTable, shortened, shownMax, totalsOf} from './register_table';

/// A register that has been parsed and dry-run.
export interface CheckedRegister {
  fileName: string;
  action: string;  ///< the label of its event; empty if each row names its own
  reading: Reading;
  rows: Row[];
  countries: Map<string, string>;  ///< the participants' names by code
  saveFaults: () => Child;         ///< renders the button that downloads the faulty rows
}

const areReports = (rows: Row[]) => isStatistics(rows[0]?.event['action']);
const faultyRows = (rows: Row[]) => rows.filter(({fault}) => fault);

/// Renders the file's totals, for comparison with the office's register.
function fileTotals({totals}: TableReading): HTMLElement {
  const amounts = ['carats', 'usd'].map((name) => [name, amount(Number(totals[name] ?? 0) * 100)]);
  const found = translate('register_found', {...Object.fromEntries(amounts), count: count(totals['certificates'])});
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
        Object.entries(reasons).map(([why, lines]) => `${lines.join(', ')} (${translateMessage('left', why, why)})`)),
    line('register_joined', joined.map(({line, further}) => [line, ...further].join('+'))),
    line('register_ignored_columns', columns.filter(({field}) => field === '').map(({name}) => name)),
    line('register_ignored_texts', texts.map(({text}) => text))
  ];
}

/// Renders what the file contains, and what of it will not be signed.
export function fileSummary({reading: {table, notices}, rows}: CheckedRegister): HTMLElement {
  const known = rows.filter(({onLedger}) => onLedger).length;
  return h(
      'div', {class: 'file-summary'}, table?.event && !isStatistics(table.event) ? fileTotals(table) : null,
      known > 0 ? h('p', {}, translate('register_known', {count: count(known)})) : null,
      notices.map((notice) => h('p', {}, notice)), table ? notImported(table) : null,
      openRows(rows).length === 0 ? h('p', {}, h('b', {}, translate('register_nothing_to_sign'))) : null);
}

/// Renders the advice for a faulty row, and below it the node's own words, if it has both.
function faultText({fault}: Row): Child {
  const [advice, ...details] = fault.split('\n');
  return [h('bdi', {}, advice), details.map((detail) => h('small', {}, h('bdi', {}, detail)))];
}

/// Lists the first faulty rows, and then offers all of them as a file.
function omittedRows({rows, saveFaults}: CheckedRegister): OmittedRow[] {
  const faulty = faultyRows(rows);
  if (faulty.length === 0) return [];
  const more = faulty.length - shownMax;
  return [
    ...faulty.slice(0, shownMax).map((row) => ({title: rowName(row), text: faultText(row)})), {
      title: more > 0 ? translate('register_more_faults', {count: count(more)}) : translate('register_correct_title'),
      text: translate('register_correct_text'),
      actions: saveFaults()
    }
  ];
}

/// Opens the review as a step. Calls `done` with the rows that were sent, once each is recorded or refused.
export function reviewRegister(ledger: Ledger, register: CheckedRegister, done: (sent: Row[]) => void): void {
  const {fileName, action, rows, countries} = register;
  const open = openRows(rows);
  const isReport = areReports(rows);
  const place = openStep();
  const send = async (progress: Progress) => {
    await signRows(ledger, open, (sent) => progress(sent, open.length));
    const recorded = open.filter(({onLedger}) => onLedger).length;
    if (!place.isConnected) return;
    closeStep(place);
    done(open);
    if (recorded > 0) showNotice(translateCount(isReport ? 'register_reports_done' : 'register_done', recorded));
  };
  const label = translateCount(isReport ? 'register_sign_reports' : 'register_sign', open.length);
  const mayBeRecorded = () => open.some(({signed, record}) => signed ?? record?.signed);
  const table = [isReport ? null : totalsOf(ledger, open), rowTable(open, countries)];
  showReview(ledger, place, {
    omitted: {title: translateCount('register_omitted', faultyRows(rows).length), rows: omittedRows(register)},
    warnings: open.flatMap((row) => row.warnings.map((warning) => [h('b', {}, rowName(row)), ': ', warning])),
    content: [
      card(h('bdi', {}, fileName), padded(fileSummary(register))),
      open.length > 0 ? card(action || translate('register_rows'), table) : null
    ],
    signing: open.length > 0 ? {label, send, mayBeRecorded} : undefined
  });
}

/// Renders the rows that are still not on the ledger, and links to the certificates of the rows in `sent` that are.
export function signingResult({rows, saveFaults}: CheckedRegister, sent: Row[]): Child {
  const faulty = faultyRows(rows);
  const fault = (row: Row) => h('li', {}, h('b', {}, rowName(row)), h('p', {}, faultText(row)));
  const faults = card(
      translateCount('register_refused', faulty.length),
      shortened(faulty, (some) => h('ul', {class: 'list'}, some.map(fault))), saveFaults());
  faults.classList.add('blocked', 'omitted');
  const numbers =
      areReports(rows) ? [] : sent.filter(({onLedger}) => onLedger).map(({event}) => String(event['number']));
  const action = sent[0]?.event['action'];
  const links = shortened(numbers, (some) => h('p', {class: 'pad row'}, some.map(certificateLink)));
  const papers = action === 'cert.record' ? null : papersLink(numbers, action === 'receipt.confirm');
  return [
    faulty.length > 0 ? faults : null, numbers.length > 0 ? card(translate('register_recorded'), links, papers) : null
  ];
}
