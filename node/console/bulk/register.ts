// Upload of an office's register (spreadsheet). The node or the local console parses it like `kimberlite import`, and
// the user resolves any ambiguities. Each row is dry-run and shown before anything is signed.
import {Ledger, Row as TableRow} from '../api/ledger';
import {namesByCode} from '../api/participant_names';
import {afterPriceWarning} from '../forms/price_warning';
import {mayWriteOff} from '../records/write_offs';
import {downloadButton} from '../tables/table_view';
import {Child, h, replace} from '../ui/dom';
import {fileChooser, messageOf} from '../ui/fields';
import {card, padded} from '../ui/layout';
import {saveFile} from '../ui/save_file';
import {alertBox} from '../ui/status';
import {clearNotice} from '../ui/step';
import {count, translate} from '../words/words';

import {answersCard} from './register_answers';
import {pendingCorrections} from './register_comparison';
import {forgetAnswer, storeAnswer, storedLayouts, storeLayout} from './register_corrections';
import {differencesOf, faultLines} from './register_differences';
import {findOnlyOnLedger} from './register_history';
import {columnMapping, FieldsByName, questionForm, refusedFields} from './register_questions';
import {Answer, emptyRegister, isStatistics, Reading, Register, Request, SavedFile} from './register_reading';
import {reviewRegister} from './register_review';
import {dryRunRows, isChanged, isPossibleEdit, Row} from './register_rows';
import {CheckedRegister, fileSummary, fileTitle} from './register_summary';
import {loadVocabulary} from './register_values';

const accepted = '.csv,.tsv,.txt,.xlsx,.xlsm,.ods,text/csv';

function faultOf(error: unknown): HTMLElement {
  return h('div', {role: 'alert', class: 'file-error'}, alertBox('blocked', messageOf(error)));
}

/// Shows a progress bar, and returns a function that updates it. The parameter `of` is the total; if it is omitted, the
/// bar is indeterminate.
function showProgress(place: HTMLElement, text: string, of?: number): (done: number) => void {
  const bar = h('progress', {'aria-label': text, max: of});
  replace(place, h('div', {class: 'card pad', role: 'status'}, h('p', {}, text), bar));
  return (done) => bar.value = done;
}

/// Renders a button that downloads the file that `load` returns. Any error appears beside the button.
function fileButton(text: string, load: () => Promise<SavedFile>): HTMLElement {
  return downloadButton(() => load().then(({file, csv}) => saveFile(file, [csv], 'text/csv')), text);
}

/// The import of one register: parsing, corrections and signing.
class RegisterImport {
  readonly element = h('div', {class: 'stack'});
  private options: Omit<Request, 'layouts'> = {};
  private begun = 0;

  constructor(
      private readonly ledger: Ledger, private readonly register: Register,
      private readonly participants: TableRow<'participants'>[]) {}

  private get party(): string {
    return this.ledger.key?.party ?? '';
  }

  private get request(): Request {
    return {...this.options, layouts: storedLayouts(this.party)};
  }

  /// Parses the register and shows the result. Opens the review if there are no questions, unless the user
  /// `isAdjusting` the sheet or the columns. If calls overlap, only the latest one updates the page.
  async read(isAdjusting = false): Promise<void> {
    const reader = ++this.begun;
    const isCurrent = () => reader === this.begun && this.element.isConnected;
    const progress = h('div');
    try {
      // The earlier rows must not be reviewed any more, but the controls stay for a further correction.
      this.element.querySelector('.ready')?.remove();
      this.element.querySelector('.file-error')?.remove();
      this.element.prepend(progress);
      showProgress(progress, translate('file_reading'));
      const reading = await this.register.read(this.request);
      const fields = await this.fieldsOf(reading);
      if (!isCurrent()) return;
      const {table, lines} = reading;
      if (table) storeLayout(this.party, {...table.map, layout: table.layout});
      // Without a required field, every row would fail.
      if (table?.questions.some(({must, why}) => must || why === 'missing_field'))
        return this.show(reading, fields, undefined, isAdjusting);
      const onProgress =
          showProgress(progress, translate('register_judging', {count: count(lines.length)}), lines.length);
      const rows = await dryRunRows(this.ledger, 'register', lines, {onProgress});
      const checked = await this.checked(reading, rows);
      if (isCurrent()) this.show(reading, fields, checked, isAdjusting);
    } catch (error) {
      if (isCurrent()) this.element.prepend(faultOf(error));
    } finally {
      progress.remove();
    }
  }

  private async fieldsOf({table}: Reading): Promise<FieldsByName> {
    const {events, messages} = await this.ledger.schema();
    // A register of imports also has the columns of the printed certificates that it may have to record.
    const names = table?.event === 'receipt.confirm' ? ['cert.record', table.event] : [table?.event];
    const fields = names.flatMap((name) => messages[events.find((kind) => kind.name === name)?.message ?? ''] ?? []);
    return new Map(fields.map((field) => [field.json, field]));
  }

  /// `layout` is the one that the user's controls show, because another sheet may have been read since they were drawn.
  private correct(layout: string|undefined, answers: Answer[], isAdjusting: boolean): Promise<void> {
    for (const answer of answers)
      if (answer.part === 'sheet')
        this.options = {sheet: answer.value};  // without the event, which was an answer about another sheet
      else if (answer.part === 'event')
        this.options = {...this.options, event: answer.value};
      else if (layout)
        storeAnswer(this.party, layout, answer);
    return this.read(isAdjusting);
  }

  private async forget(layout: string, answer: Answer): Promise<void> {
    forgetAnswer(this.party, layout, answer);
    await this.read(true);
    this.element.querySelector<HTMLElement>('.questions :is(input,select), .ready .primary')?.focus();
  }

  private sheetChoice({sheet, sheets}: Reading): Child {
    const change = () => void this.correct(undefined, [{part: 'sheet', name: '', value: choice.value}], true);
    const choice: HTMLSelectElement =
        h('select', {change}, sheets.map((name) => h('option', {value: name, selected: name === sheet}, name)));
    return sheets.length > 1 ? h('label', {class: 'row'}, translate('register_sheet'), choice) : null;
  }

  /// Shows the file, its questions and its columns. `checked` is undefined if a question must be answered first.
  private show(reading: Reading, fields: FieldsByName, checked: CheckedRegister|undefined, isAdjusting: boolean): void {
    const {table} = reading;
    const names = this.participants.map(({name}) => String(name));
    // A default value is no remedy for a row that differs from the ledger.
    const refused = checked?.rows.filter((row) => !isChanged(row)) ?? [];
    const needed = table?.event && !isStatistics(table.event) ? refusedFields(table, refused) : [];
    const review = () => checked && reviewRegister(this.ledger, checked, (result) => replace(this.element, result));
    // Without an answer, the rows that a question concerns stay faulty, and the others can be signed.
    const answer = async (answers: Answer[]) =>
        answers.length > 0 ? this.correct(table?.layout, answers, false) : review();
    const source = {ledger: this.ledger, fileName: this.register.name};
    const questions = questionForm(source, table?.questions ?? [], needed, fields, names, answer);
    const button =
        h('button', {type: 'button', class: !questions && 'primary', click: review}, translate('register_review'));
    const ready = checked && h('div', {class: 'ready'}, padded(fileSummary(checked), h('p', {}, button)));
    const adjust = (answers: Answer[]) => void this.correct(table?.layout, answers, true);
    const remembered =
        table && answersCard(table, namesByCode(this.participants), (one) => void this.forget(table.layout, one));
    replace(
        this.element, card(fileTitle(this.register.name, reading), ready, this.sheetChoice(reading)), questions,
        remembered,
        table && table.columns.length > 0 ? columnMapping(table, fields, names, isAdjusting, adjust) : null);
    if (isAdjusting) return;
    if (questions)
      questions.querySelector<HTMLElement>('input,select')?.focus();
    else
      review();
  }

  private async checked(reading: Reading, rows: Row[]): Promise<CheckedRegister> {
    const vocabulary = await loadVocabulary(this.ledger, namesByCode(this.participants), rows, reading.companies);
    const differences = (row: Row) =>
        differencesOf(row, reading, vocabulary.countries).map((one) => translate('register_difference', one));
    const textOf = (row: Row) => [...faultLines(row, reading), ...differences(row)].join(' ');
    // In a file of its own, a possible edit would pass as new.
    const problems = () =>
        rows.filter((row) => row.fault && !isPossibleEdit(row)).map((row) => ({line: row.line, text: textOf(row)}));
    return {
      fileName: this.register.name,
      reading,
      rows,
      vocabulary,
      lateCause: '',
      onlyOnLedger: await findOnlyOnLedger(this.ledger, rows),
      pending: await pendingCorrections(this.ledger, reading, rows),
      saveFaults: () =>
          fileButton(translate('register_correct'), () => this.register.problems(this.request, problems()))
    };
  }
}

/// Reads the first of `files`, and shows its import in `place`.
async function openFile(ledger: Ledger, place: HTMLElement, files: File[]): Promise<void> {
  const [file, ...others] = files;
  if (!file) return;
  // Each file has its own element, so that a slow import of an earlier file cannot reach the page.
  const own = h('div');
  clearNotice();
  replace(place, others.length > 0 ? alertBox('attention', translate('register_one', {name: file.name})) : null, own);
  try {
    const participants = await ledger.query('participants');
    const register =
        await Register.open(ledger, file, new Map(participants.map(({code, name}) => [String(code), String(name)])));
    const upload = new RegisterImport(ledger, register, participants);
    await afterPriceWarning(ledger, own, () => {
      replace(own, upload.element);
      // The review would cover the notice about the other files.
      return upload.read(others.length > 0);
    });
  } catch (error) {
    replace(own, faultOf(error));
  }
}

/// Renders the area where the user selects or drops a register. Its template is a register of exports.
export function registerUpload(ledger: Ledger): HTMLElement {
  const place = h('div', {class: 'stack'});
  const open = (...files: File[]) => {
    if (files.length > 0) choose.classList.remove('primary');
    void openFile(ledger, place, files);
  };
  const [input, choose] =
      fileChooser({id: 'register', accept: accepted}, translate('file_choose'), open, 'btn primary');
  const drop = (event: Event) => {
    event.preventDefault();
    open(...(event as DragEvent).dataTransfer?.files ?? []);
  };
  const template = ledger.key?.exporting ? fileButton(translate('register_empty'), () => emptyRegister(ledger)) : null;
  const hint = mayWriteOff(ledger) ? h('p', {class: 'soft'}, translate('register_text_write_offs')) : null;
  const area =
      h('section', {class: 'card pad stack drop', dragover: (event) => event.preventDefault(), drop},
        h('p', {}, translate(ledger.key?.kind === 'root' ? 'register_text_statistics' : 'register_text')), hint,
        h('div', {class: 'row acts'}, input, choose, template));
  return h('div', {class: 'stack'}, area, place);
}
