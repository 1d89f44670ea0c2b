// Upload of an office's register (spreadsheet). The node or the local console parses it like `kimberlite import`, and
// the user resolves any ambiguities. Each row is dry-run and shown before anything is signed.
import {Ledger} from '../api/ledger';
import {afterPriceWarning} from '../parts/confidentiality';
import {saveFile} from '../parts/save_file';
import {EventKind} from '../proof/wire';
import {append, h, replace} from '../ui/dom';
import {actionLabel, amount, count, TextKey, translate, translateMessage} from '../words/words';

import {answered, storedLayouts, storeLayout} from './register_corrections';
import {columnMapping, FieldsByName, questionForm, refusedFields} from './register_questions';
import {Answer, emptyRegister, isStatistics, Layout, Reading, Register, Request, SavedFile, TableReading} from './register_reading';
import {dryRunRows, linksOf, openRows, Row, rowTable, sumOf} from './register_rows';
import {signRows} from './register_signing';

const accepted = '.csv,.tsv,.txt,.xlsx,.xlsm,.ods,text/csv';

function faultOf(error: unknown): HTMLElement {
  return h('p', {class: 'error', role: 'alert'}, error instanceof Error ? error.message : String(error));
}

/// Shows a progress bar, and returns a function that updates it. The parameter `of` is the total; if it is omitted, the
/// bar is indeterminate.
function showProgress(place: HTMLElement, text: string, of?: number): (done: number) => void {
  const bar = h('progress', {'aria-label': text, max: of});
  replace(place, h('p', {}, text), bar);
  return (done) => bar.value = done;
}

/// Renders a button that runs the callback `work`. The button is disabled meanwhile, and any error appears beside it.
function workButton(attributes: {class?: string}, text: string, work: () => Promise<void>): HTMLElement {
  const problem = h('span');
  const press = () => {
    button.disabled = true;
    replace(problem);
    void work().catch((error: unknown) => replace(problem, faultOf(error))).finally(() => button.disabled = false);
  };
  const button = h('button', {type: 'button', ...attributes, click: press}, text);
  return h('span', {}, button, ' ', problem);
}

function save({file, csv}: SavedFile): void {
  saveFile(file, [csv], 'text/csv');
}

/// The import of one register: parsing, corrections and signing.
class RegisterImport {
  private options: Omit<Request, 'layouts'> = {};
  private layout: Layout|undefined;
  private readonly rows = h('div');
  private begun = 0;

  /// `participants` lists the participants' names, for autocompletion.
  constructor(
      private readonly ledger: Ledger, private readonly place: HTMLElement, private readonly register: Register,
      private readonly participants: string[]) {
    replace(place, this.rows);
  }

  private get party(): string {
    return this.ledger.key?.party ?? '';
  }

  private get request(): Request {
    return {...this.options, layouts: storedLayouts(this.party)};
  }

  /// Parses the register and shows the result. If the calls overlap, only the latest one updates the page.
  async read(columnsShown = false): Promise<void> {
    const reader = ++this.begun;
    const isLast = () => reader === this.begun;
    try {
      showProgress(this.rows, translate('register_reading'));
      const reading = await this.register.read(this.request);
      const {events, messages} = await this.ledger.schema();
      if (!isLast()) return;
      const kind = events.find(({name}) => name === reading.table?.event);
      // A register of imports also has the columns of the printed certificates that it may have to record.
      const printed = kind?.name === 'receipt.confirm' ? events.find(({name}) => name === 'cert.record') : undefined;
      const fields: FieldsByName = new Map(
          [printed, kind].flatMap((one) => messages[one?.message ?? ''] ?? []).map((field) => [field.json, field]));
      this.showFile(reading, kind);
      if (reading.table && this.showColumns(reading.table, fields, columnsShown)) return replace(this.rows);
      const {lines} = reading;
      const onProgress =
          showProgress(this.rows, translate('register_judging', {count: count(lines.length)}), lines.length);
      const rows = await dryRunRows(this.ledger, lines, onProgress);
      if (!isLast()) return;
      this.showRows(reading, rows);
      const needed =
          reading.table?.event && !isStatistics(reading.table.event) ? refusedFields(reading.table, rows) : [];
      const questions = questionForm([], needed, fields, this.participants, (answers) => this.correct(answers));
      if (questions) this.rows.prepend(questions);
    } catch (error) {
      if (isLast()) replace(this.rows, faultOf(error));
    }
  }

  private correct(answers: Answer[], columnsShown = false): void {
    for (const answer of answers)
      if (answer.part === 'sheet' || answer.part === 'event')
        this.options = {...this.options, [answer.part]: answer.value};
      else if (this.layout)
        this.layout = answered(this.layout, answer);
    if (this.layout) storeLayout(this.party, this.layout);
    void this.read(columnsShown);
  }

  private showFile({sheet, sheets}: Reading, kind: EventKind|undefined): void {
    const choice: HTMLSelectElement =
        h('select', {
          'aria-label': translate('register_sheet'),
          change: () => this.correct([{part: 'sheet', name: '', value: choice.value}])
        },
          sheets.map((name) => h('option', {value: name, selected: name === sheet}, name)));
    replace(
        this.place,
        h('p', {class: 'lead'}, this.register.name, sheets.length > 1 ? [' · ', choice] : '',
          kind ? ` · ${actionLabel(kind.name, kind.help)}` : ''),
        this.rows);
  }

  /// Shows the column mapping and any questions. Returns true if the user must answer a question before signing.
  private showColumns(table: TableReading, fields: FieldsByName, shown: boolean): boolean {
    this.layout = {...table.map, layout: table.layout};
    storeLayout(this.party, this.layout);
    const questions = questionForm(table.questions, [], fields, this.participants, (answers) => this.correct(answers));
    if (questions) this.rows.before(questions);
    if (table.columns.length > 0)
      this.rows.before(
          columnMapping(table, fields, this.participants, shown, (answers) => this.correct(answers, true)));
    // Without a required field, every row would fail.
    return table.questions.some(({must, why}) => must || why === 'missing_field');
  }

  private showRows({table, notices}: Reading, rows: Row[]): void {
    const isReport = isStatistics(table?.event);
    const open = openRows(rows);
    const known = rows.filter(({onLedger}) => onLedger).length;
    const progress = h('div');
    const sign = async () => {
      replace(this.place, this.rows);  // removes the correction controls
      const onProgress = showProgress(progress, translate('register_signing'), open.length);
      await signRows(this.ledger, open, onProgress).finally(() => replace(progress));
      this.showSigned(rows, open);
    };
    replace(
        this.rows, table?.event && !isReport ? totalsOf(table) : null,
        notices.map((notice) => h('p', {class: 'soft'}, notice)), table ? [notImported(table), leftOut(table)] : null,
        known > 0 ? h('p', {}, translate('register_known', {count: count(known)})) : null, this.faults(rows),
        rowTable(rows));
    if (open.length === 0) return;
    append(this.rows, [
      h('h3', {}, translate('preview')), isReport ? null : sumOf(this.ledger, open),
      h('p', {class: 'soft'}, translate('preview_text')), progress,
      workButton({}, translate(isReport ? 'register_sign_reports' : 'register_sign', {count: open.length}), sign)
    ]);
  }

  private showSigned(rows: Row[], signed: Row[]): void {
    const taken = signed.filter(({onLedger}) => onLedger);
    const refused = signed.filter(({fault}) => fault);
    const isReport = isStatistics(rows[0]?.event['action']);
    const done =
        h('p', {class: 'verdict good'}, translate('sent'), ' ',
          translate(isReport ? 'register_signed_reports' : 'register_signed', {count: count(taken.length)}));
    replace(
        this.place, taken.length > 0 ? [done, isReport ? null : linksOf(taken)] : null, this.faults(rows),
        refused.length > 0 ? rowTable(refused) : null);
  }

  /// Renders the number of invalid rows, and a button that downloads them for correction.
  private faults(rows: Row[]): HTMLElement|null {
    const problems = rows.filter(({fault}) => fault).map(({line, fault}) => ({line, text: fault.replace('\n', ' ')}));
    if (problems.length === 0) return null;
    const saveProblems = async () => save(await this.register.problems(this.request, problems));
    return h(
        'p', {class: 'row'}, h('span', {class: 'error'}, translate('register_faults', {count: count(problems.length)})),
        workButton({class: 'quiet'}, translate('register_correct'), saveProblems));
  }
}

/// Renders the file's totals, for comparison with the office's register.
function totalsOf({totals}: TableReading): HTMLElement {
  const amounts = ['carats', 'usd'].map((name) => [name, amount(Number(totals[name] ?? 0) * 100)]);
  const found = translate('register_found', {...Object.fromEntries(amounts), count: count(totals['certificates'])});
  return h(
      'p', {class: 'lead'}, found, ' ',
      totals['agrees'] ? h('span', {class: 'checked'}, translate('register_agrees')) : '');
}

/// Lists the joined rows, the ignored columns and the ignored texts. They are never folded away, because each may
/// change what the user is about to sign.
function notImported({joined, columns, texts}: TableReading): HTMLElement[] {
  const groups = joined.map(({line, further}) => [line, ...further].join('+'));
  const ignored = columns.filter(({field}) => field === '').map(({name}) => name);
  const line = (key: TextKey, items: string[]) =>
      items.length > 0 ? [h('p', {class: 'soft'}, translate(key), ' ', h('bdi', {}, items.join(' · ')))] : [];
  return [
    ...line('register_joined', groups), ...line('register_ignored_columns', ignored),
    ...line('register_ignored_texts', texts.map(({text}) => text))
  ];
}

/// Lists the rows that the parser skipped, grouped by reason.
function leftOut({left_out: all}: TableReading): HTMLElement|null {
  const lines: Record<string, number[]> = {};
  for (const {line, why} of all) (lines[why] ??= []).push(line);
  if (all.length === 0) return null;
  return h(
      'details', {}, h('summary', {}, translate('register_left_out', {count: count(all.length)})),
      h('ul', {},
        Object.entries(lines).map(
            ([why, those]) => h('li', {}, `${translateMessage('left', why, why)}: ${those.join(', ')}`))));
}

/// Renders the area where the user selects or drops a register. The empty register that it offers is one of exports, so
/// a page about imports sets `offersTemplate` to false.
export function registerUpload(ledger: Ledger, offersTemplate = true): HTMLElement {
  const place = h('div', {class: 'work', 'aria-live': 'polite'});
  const notice = h('p', {class: 'warning', role: 'status', hidden: true});
  const open = async(files: FileList|null|undefined): Promise<void> => {
    const file = files?.[0];
    if (!file) return;
    notice.hidden = files.length < 2;
    replace(notice, translate('register_one', {name: file.name}));
    try {
      const participants = await ledger.query('participants');
      const roll = new Map(participants.map(({code, name}) => [String(code), String(name)]));
      const register = await Register.open(ledger, file, roll);
      const upload = () => new RegisterImport(ledger, place, register, [...roll.values()]).read();
      await afterPriceWarning(ledger, place, upload);
    } catch (error) {
      replace(place, faultOf(error));
    }
  };
  const input: HTMLInputElement = h('input', {
    type: 'file',
    id: 'register',
    accept: accepted,
    change: () => {
      void open(input.files);
      input.value = '';  // so that choosing the same file after a correction fires another change event
    }
  });
  const section = h('section', {
    class: 'drop',
    dragover: (event) => event.preventDefault(),
    drop: (event) => {
      event.preventDefault();
      void open((event as DragEvent).dataTransfer?.files);
    }
  });
  const isRoot = ledger.key?.kind === 'root';
  append(section, [
    h('h2', {}, translate('register_title')), h('p', {}, translate(isRoot ? 'register_text_statistics' : 'register_text')),
    h('p', {class: 'row'}, input, h('label', {for: 'register', class: 'btn'}, translate('register_open')),
      isRoot || !offersTemplate ? null : workButton({class: 'quiet'}, translate('register_empty'), async () => save(await emptyRegister(ledger)))),
    notice, place
  ]);
    return section;
}
