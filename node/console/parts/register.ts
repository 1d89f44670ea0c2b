// Upload of an office's register (spreadsheet). The node or the local console parses it like `kimberlite import`, and
// the user resolves any ambiguities. Each row is dry-run and shown before anything is signed.
import {EventKind} from '../proof/wire';
import {actionLabel, amount, count, translate, translateMessage} from '../words/words';

import {append, h, replace} from './dom';
import {Ledger} from './ledger';
import {answered, storeCorrections, storedMap} from './register_corrections';
import {columnMapping, FieldsByName, neededFields, questionForm, refusedFields} from './register_questions';
import {Answer, emptyRegister, Reading, Register, RegisterReading, Request, SavedFile} from './register_reading';
import {dryRunRows, linksOf, openRows, Row, rowTable, sumOf} from './register_rows';
import {signRows} from './register_signing';
import {saveFile} from './save_file';

const accepted = '.csv,.tsv,.txt,.xlsx,.xlsm,.ods,text/csv';

function faultOf(error: unknown): HTMLElement {
  return h('p', {class: 'fault', role: 'alert'}, error instanceof Error ? error.message : String(error));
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
  private request: Request = {map: storedMap()};
  private readonly rows = h('div');
  private begun = 0;

  /// `participants` lists the participants' names, for autocompletion.
  constructor(
      private readonly ledger: Ledger, private readonly place: HTMLElement, private readonly register: Register,
      private readonly participants: string[]) {
    replace(place, this.rows);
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
      const kind = events.find(({name}) => name === reading.register?.event);
      const fields: FieldsByName = new Map((messages[kind?.message ?? ''] ?? []).map((field) => [field.json, field]));
      this.showFile(reading, kind);
      if (reading.register && this.showColumns(reading.register, fields, columnsShown)) return replace(this.rows);
      const {lines} = reading;
      const onProgress =
          showProgress(this.rows, translate('register_judging', {count: count(lines.length)}), lines.length);
      const rows = await dryRunRows(this.ledger, lines, onProgress);
      if (!isLast()) return;
      this.showRows(reading, rows);
      const needed = reading.register ? refusedFields(reading.register, rows) : [];
      const questions = questionForm([], needed, fields, this.participants, (answers) => this.correct(answers));
      if (questions) this.rows.prepend(questions);
    } catch (error) {
      if (isLast()) replace(this.rows, faultOf(error));
    }
  }

  private correct(answers: Answer[], columnsShown = false): void {
    storeCorrections(answers);
    this.request = answers.reduce(answered, this.request);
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
  private showColumns(register: RegisterReading, fields: FieldsByName, shown: boolean): boolean {
    this.request = {...this.request, map: register.map};
    const needed = neededFields(register, fields);
    const questions =
        questionForm(register.questions, needed, fields, this.participants, (answers) => this.correct(answers));
    if (questions) this.rows.before(questions);
    this.rows.before(
        columnMapping(register, fields, this.participants, shown, (answers) => this.correct(answers, true)));
    return needed.length > 0 || register.questions.some(({must}) => must);
  }

  private showRows({register, notices}: Reading, rows: Row[]): void {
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
        this.rows, register ? totalsOf(register) : null, notices.map((notice) => h('p', {class: 'help'}, notice)),
        register ? leftOut(register) : null,
        known > 0 ? h('p', {}, translate('register_known', {count: count(known)})) : null, this.faults(rows),
        rowTable(rows));
    if (open.length === 0) return;
    append(this.rows, [
      h('h3', {}, translate('preview')), sumOf(open), h('p', {class: 'help'}, translate('preview_text')), progress,
      workButton({}, translate('register_sign', {count: open.length}), sign)
    ]);
  }

  private showSigned(rows: Row[], signed: Row[]): void {
    const taken = signed.filter(({onLedger}) => onLedger);
    const refused = signed.filter(({fault}) => fault);
    const done =
        h('p', {class: 'verdict good'}, translate('sent'), ' ',
          translate('register_signed', {count: count(taken.length)}));
    replace(
        this.place, taken.length > 0 ? [done, linksOf(taken)] : null, this.faults(rows),
        refused.length > 0 ? rowTable(refused) : null);
  }

  /// Renders the number of invalid rows, and a button that downloads them for correction.
  private faults(rows: Row[]): HTMLElement|null {
    const problems = rows.filter(({fault}) => fault).map(({line, fault}) => ({line, text: fault.replace('\n', ' ')}));
    if (problems.length === 0) return null;
    const saveProblems = async () => save(await this.register.problems(this.request, problems));
    return h(
        'p', {class: 'buttons'},
        h('span', {class: 'fault'}, translate('register_faults', {count: count(problems.length)})),
        workButton({class: 'quiet'}, translate('register_correct'), saveProblems));
  }
}

/// Renders the file's totals, for comparison with the office's register.
function totalsOf({totals}: RegisterReading): HTMLElement {
  const amounts = ['carats', 'usd'].map((name) => [name, amount(Number(totals[name] ?? 0) * 100)]);
  const found = translate('register_found', {...Object.fromEntries(amounts), count: count(totals['certificates'])});
  return h(
      'p', {class: 'lead'}, found, ' ',
      totals['agrees'] ? h('span', {class: 'checked'}, translate('register_agrees')) : '');
}

/// Lists the rows that the parser skipped, grouped by reason.
function leftOut({left_out: all}: RegisterReading): HTMLElement|null {
  const lines: Record<string, number[]> = {};
  for (const {line, why} of all) (lines[why] ??= []).push(line);
  if (all.length === 0) return null;
  return h(
      'details', {}, h('summary', {}, translate('register_left_out', {count: count(all.length)})),
      h('ul', {},
        Object.entries(lines).map(
            ([why, those]) => h('li', {}, `${translateMessage('left', why, why)}: ${those.join(', ')}`))));
}

/// Renders the area where the user selects or drops a register.
export function registerUpload(ledger: Ledger): HTMLElement {
  const place = h('div', {class: 'work', 'aria-live': 'polite'});
  const notice = h('p', {class: 'doubt', role: 'status', hidden: true});
  const open = async(files: FileList|null|undefined): Promise<void> => {
    const file = files?.[0];
    if (!file) return;
    notice.hidden = files.length < 2;
    replace(notice, translate('register_one', {name: file.name}));
    try {
      const participants = await ledger.query('participants');
      const roll = new Map(participants.map(({code, name}) => [String(code), String(name)]));
      await new RegisterImport(ledger, place, await Register.open(ledger, file, roll), [...roll.values()]).read();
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
  append(section, [
    h('h2', {}, translate('register_title')), h('p', {}, translate('register_text')),
    h('p', {class: 'buttons'}, input, h('label', {for: 'register', class: 'button quiet'}, translate('register_open')),
      workButton({class: 'quiet'}, translate('register_empty'), async () => save(await emptyRegister(ledger)))),
    notice, place
  ]);
    return section;
}
