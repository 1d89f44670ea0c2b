// The review of a register (spreadsheet) before signing, and its result afterwards.
import {Ledger} from '../api/ledger';
import {mergedAssessment} from '../concerns/concern';
import {concernLine, levelTag} from '../concerns/panel';
import {certificateLink} from '../records/certificate_link';
import {omittedCard, OmittedRow, showReview, SigningInput} from '../signing/review_step';
import {Child, h} from '../ui/dom';
import {field, messageOf} from '../ui/fields';
import {card, padded} from '../ui/layout';
import {Progress} from '../ui/progress';
import {alertBox} from '../ui/status';
import {closeStep, openStep, showNotice} from '../ui/step';
import {count, translate, translateCount} from '../words/words';

import {rememberedAnswers} from './register_answers';
import {changedCard, countsCard, editQuestions} from './register_comparison';
import {decisionButton} from './register_decision';
import {faultLines} from './register_differences';
import {historyCard, undrawnCard} from './register_history';
import {namedLines, shortened, shownMax} from './register_lists';
import {namesCard, saveNames} from './register_names';
import {rowsOverview} from './register_overview';
import {isStatistics, Reading} from './register_reading';
import {checkRemainingRows, isChanged, isLate, isPossibleEdit, isStopped, openRows, reassessRegister, Row, stopsOf, twoEventText} from './register_rows';
import {signRows} from './register_signing';
import {isWriteOff} from './register_stock';
import {byLine, CheckedRegister, fileSummary, fileTitle, printLink, warningsOfRows} from './register_summary';
import {rowName} from './register_table';

/// The warnings that explain a row's refusal, or that the form for that one row would not repeat.
const faultWarnings = ['lots_left_out', 'other_name', 'possible_name', 'row_voided'];

/// Changed rows and possible edits have their own cards.
const faultyRows = (rows: Row[]) => byLine(rows.filter((row) => row.fault && !isChanged(row) && !isPossibleEdit(row)));

function answersHint({table}: Reading): Child {
  const answers = table ? rememberedAnswers(table).length : 0;
  return answers > 0 ? h('p', {class: 'soft noprint'}, translate('register_answers_used', {count: count(answers)})) :
                       null;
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
    row.warnings.filter(({code}) => faultWarnings.includes(code)).map(({text}) => h('small', {}, text)),
    row.wasRecorded ? h('small', {}, twoEventText('register_recorded_only', row)) : null
  ];
}

/// Renders the checks of the rows that will be signed, as one item of the review's list.
function checksOfRows(rows: Row[], countries: Map<string, string>): Child[] {
  const checks = ({assessment}: Row) => assessment.concerns.filter(({level}) => level !== 'note');
  const item = (row: Row) =>
      h('div', {}, h('h3', {}, rowName(row)), checks(row).map((one) => concernLine(one, countries)));
  const concerned = byLine(rows).filter((row) => checks(row).length > 0);
  return concerned.length > 0 ? [shortened(concerned, (some) => h('div', {class: 'stack'}, some.map(item)))] : [];
}

/// Lists the first faulty rows, and then offers all of them as a file. Calls `redraw` if the user signs one by itself.
function omittedRows(ledger: Ledger, register: CheckedRegister, redraw: () => void): OmittedRow[] {
  const faulty = faultyRows(register.rows);
  if (faulty.length === 0) return [];
  const more = faulty.length - shownMax;
  const omittedRow = (row: Row) =>
      ({title: rowName(row), text: faultText(row, register), actions: decisionButton(ledger, row, redraw)});
  return [
    ...faulty.slice(0, shownMax).map(omittedRow), {
      title: more > 0 ? translate('register_more_faults', {count: count(more)}) : translate('register_correct_title'),
      text: translate(faulty.some(isStopped) ? 'register_stopped_text' : 'register_correct_text'),
      actions: register.saveFaults()
    }
  ];
}

/// Returns the texts of the Sign button and of the notice afterwards.
function signingTexts(rows: Row[]) {
  const areAll = (action: string) => rows.every((row) => row.event['action'] === action && !row.isOnlyRecorded);
  const issues = rows.some(({source, record, wasRecorded}) => source.shipment && (record ?? wasRecorded));
  if (isStatistics(rows[0]?.event['action'])) return ['register_sign_reports', 'register_reports_done'] as const;
  if (rows.every(isWriteOff)) return ['register_sign_write_offs', 'register_write_offs_done'] as const;
  if (areAll('receipt.confirm')) return ['batch_sign_receipts', 'batch_signed_receipts'] as const;
  if (areAll('cert.ship') && !issues) return ['batch_sign_shipments', 'batch_signed_shipments'] as const;
  return ['register_sign', 'register_done'] as const;
}

const signedText = (rows: Row[]) => translateCount(signingTexts(rows)[1], rows.length);

/// Returns the field for the reason that the late rows share, or undefined if no row needs it.
function lateCauseInput(register: CheckedRegister): SigningInput|undefined {
  const lines = openRows(register.rows).filter(isLate).map(({line}) => line);
  if (lines.length === 0) return undefined;
  const input = () => register.lateCause = control.value.trim();
  const control: HTMLInputElement =
      h('input', {name: 'late_cause', value: register.lateCause, required: true, dir: 'auto', input});
  const hint = translate('register_late_hint', {lines: namedLines(lines)});
  return {
    element: h('div', {class: 'stack late-cause'}, field(translate('field_late_cause'), control, {hint})),
    errors: () => register.lateCause ? [] : [{control, message: translate('application_reason_missing')}]
  };
}

/// The review of one register, which returns for each part of a long file, and whenever its rows have changed.
class RegisterReview {
  private readonly sent: Row[] = [];  ///< the rows that this review has put on the ledger

  constructor(
      private readonly ledger: Ledger, private readonly register: CheckedRegister,
      private readonly done: (result: Child) => void) {}

  /// `notice` says why the review is shown again.
  show(place: HTMLElement, notice?: Child): void {
    const {ledger, register, sent} = this;
    const {fileName, reading, rows, vocabulary} = register;
    const open = openRows(rows);
    const faulty = faultyRows(rows);
    const unanswered = rows.filter(isPossibleEdit).map(({line}) => line);
    const signing = {
      label: translateCount(signingTexts(open)[0], open.length),
      meaning: unanswered.length > 0 ? h('b', {}, translate('register_unanswered', {lines: namedLines(unanswered)})) :
                                       null,
      input: lateCauseInput(register),
      send: (progress: Progress) => this.send(place, open, progress),
      mayBeRecorded: () => open.some(({signed, record, wasRecorded}) => signed ?? record?.signed ?? wasRecorded)
    };
    showReview(ledger, place, {
      lead: sent.length > 0 ? h('b', {}, signedText(sent), ' ', translate('register_next_part')) :
                              translate('register_only_new'),
      comparison: [
        notice ? h('div', {role: 'alert'}, notice) : null, countsCard(register),
        editQuestions(ledger, register, (some, isDifferent) => void this.answer(place, some, isDifferent)),
        changedCard(ledger, register)
      ],
      omitted: {
        title: translateCount(faulty.some(isStopped) ? 'register_stopped' : 'register_omitted', faulty.length),
        rows: omittedRows(ledger, register, () => this.show(place))
      },
      concerns: {
        assessment: {...mergedAssessment(open.map(({assessment}) => assessment)), concerns: []},
        names: vocabulary.countries
      },
      warnings: [...checksOfRows(open, vocabulary.countries), ...warningsOfRows(open, 'warnings')],
      notes: warningsOfRows(open, 'notes'),
      content: [
        card(fileTitle(fileName, reading), padded(fileSummary(register), answersHint(reading))),
        historyCard(ledger, rows, register.onlyOnLedger), undrawnCard(rows),
        open.length > 0 ? rowsOverview(ledger, open, vocabulary) : null, namesCard(ledger, rows, vocabulary.office)
      ],
      signing: open.length > 0 ? signing : undefined
    });
  }

  /// Checks the rows again with the user's answer about possible edits, and shows the review in `place`.
  private async answer(place: HTMLElement, answered: Row[], isDifferent: boolean): Promise<void> {
    place.replaceChildren(h('p', {role: 'status'}, translate('loading')));
    const failure = await checkRemainingRows(this.ledger, this.register.rows, answered, isDifferent)
                        .catch((error: unknown) => alertBox('blocked', messageOf(error)));
    if (place.isConnected) this.show(place, failure ?? null);
  }

  private async send(place: HTMLElement, open: Row[], progress: Progress): Promise<void> {
    const {ledger, register: {rows, lateCause}, sent} = this;
    if (await reassessRegister(ledger, rows, lateCause))
      return place.isConnected ? this.show(place, alertBox('attention', translate('register_changed'))) : undefined;
    // Rows that are on the ledger already get no signature, whose follow-up would save their names after a reload.
    await saveNames(ledger, rows);
    await signRows(ledger, open, progress, lateCause);
    await checkRemainingRows(ledger, rows);
    sent.push(...open.filter(({onLedger}) => onLedger));
    // This repeats whatever has failed so far, and gives one outcome for the whole file.
    const names = await saveNames(ledger, rows);
    if (!place.isConnected) return;
    closeStep(place);
    if (openRows(rows).length > 0) return this.show(openStep());
    this.showResult(names);
    const signed = sent.filter((row) => row.signed);
    if (signed.length > 0) showNotice(signedText(signed));
  }

  /// Shows the rows that are still not on the ledger, and links to the certificates of those that were sent.
  private showResult(names: Child): void {
    const {ledger, register, sent} = this;
    const faulty = faultyRows(register.rows);
    const title = translateCount(
        faulty.some(({wasRecorded}) => wasRecorded) ? 'register_unfinished' : 'register_refused', faulty.length);
    const numbers = sent.flatMap(({event: {number}}) => number ? [String(number)] : []);
    const links = shortened(numbers, (some) => h('p', {class: 'pad row'}, some.map(certificateLink)));
    this.done([
      names, editQuestions(ledger, register, (some, isDifferent) => void this.answer(openStep(), some, isDifferent)),
      changedCard(ledger, register),
      omittedCard({title, rows: omittedRows(ledger, register, () => this.showResult(names))}),
      numbers.length > 0 ? card(fileTitle(translate('register_recorded'), register.reading), links, printLink(sent)) :
                           null
    ]);
  }
}

/// Opens the review as a step. Calls `done` with the result to show, once each row is recorded or refused.
export function reviewRegister(ledger: Ledger, register: CheckedRegister, done: (result: Child) => void): void {
  new RegisterReview(ledger, register, done).show(openStep());
}
