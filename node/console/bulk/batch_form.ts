// The form that collects one event for each of several certificates: the weights and parcels of arrivals, or the seals
// of shipments. bulk/batch_review.ts checks and signs its entries.
import {statesIn} from 'generated/phases';

import {SavedInput, Subject} from '../account/saved_input';
import {OpenState} from '../api/bounded_queries';
import {CompanyNames, Side} from '../api/company_names';
import {isConfidential} from '../api/confidentiality';
import {Cell, Ledger, Row} from '../api/ledger';
import {chipsIfAny} from '../concerns/chips';
import {Assessments} from '../concerns/load';
import {plainAmount, plainCount, typedList} from '../formats/values';
import {Input} from '../forms/input_types';
import {fieldErrorOf} from '../forms/refusals';
import {Fields, hundredths} from '../proof/wire';
import {acknowledgementIn} from '../records/comparison';
import {wholeWords} from '../records/whole_words';
import {controlValues} from '../ui/control_values';
import {Child, h} from '../ui/dom';
import {choiceField, field, FieldError, foldedFields, formCard, messageOf} from '../ui/fields';
import {icon} from '../ui/icons';
import {Column, dataTable} from '../ui/table';
import {amount, TextKey, translate, translateCount} from '../words/words';

type Parcel = Row<'parcels'>;

export interface BatchKind {
  event: string;
  noun: 'receipts'|'shipments'|'arrivals';  ///< selects the texts
  side: Side;
  states: OpenState[];  ///< the certificate states that the batch can include
  shared: string[];     ///< the optional fields that the user fills in once for all rows
}

/// The supported batches. The node fills in all other fields, as it does for a single event.
export const batchKinds: BatchKind[] = [
  {
    event: 'receipt.confirm',
    noun: 'receipts',
    side: 'importer',
    states: [...new Set(['arrived', ...statesIn.underWay] as const)],  // the goods that have arrived come first
    shared: ['receipt_date', 'late_cause']
  },
  {event: 'cert.ship', noun: 'shipments', side: 'exporter', states: ['issued'], shared: ['ship_date', 'late_cause']},
  {event: 'cert.arrive', noun: 'arrivals', side: 'importer', states: ['shipped'], shared: []},
];

export interface Batch {
  ledger: Ledger;
  kind: BatchKind;
  countries: Map<string, string>;  ///< participants' names by code
  companies: CompanyNames;
  assessments: Assessments;  ///< from the time when the form was opened
  isSelection: boolean;      ///< true if the user chose the rows, and therefore expects all of them to be signed
}

/// What the user entered for one certificate.
export interface Entry {
  parcel: Parcel;
  event?: Fields;        ///< absent if the row was left empty
  centicarats?: number;  ///< the measured weight
  parcels?: number;      ///< the counted parcels
  sealsIntact?: boolean;
}

export const numberOf = ({parcel}: {parcel: Parcel}) => String(parcel['number']);

/// Returns the column that identifies a certificate: its number, the other country, and the user's own trader.
export function identityColumn<R extends {parcel: Parcel}>({kind: {side}, countries, companies}: Batch): Column<R> {
  const cell = ({parcel}: R) =>
      [h('b', {class: 'whole'}, numberOf({parcel})),
       h('small', {}, countries.get(String(parcel[side === 'importer' ? 'exporter' : 'importer']))),
       h('small', {}, h('bdi', {}, companies.of(parcel, side)))];
  return {label: translate('list_certificate'), isUnlabelled: true, cell};
}

const parcelsLine = (parcels: Cell) => parcels ? h('small', {}, translateCount('my_parcels', Number(parcels))) : null;

export function declaredColumn<R extends {parcel: Parcel}>(): Column<R> {
  return {
    label: translate('list_declared'),
    isNumber: true,
    cell: ({parcel}) => [amount(parcel['weight_centicarats']), parcelsLine(parcel['parcels'])]
  };
}

/// Returns the column with the weight and the parcels that the importing trader reported.
export function reportedColumn<R extends {parcel: Parcel}>(): Column<R> {
  const cell = ({parcel}: R): Child => {
    const report = acknowledgementIn(parcel, 'acknowledgement_');
    if (!report) return h('span', {class: 'soft'}, translate('not_reported'));
    return [amount(report.centicarats), parcelsLine(report.parcels)];
  };
  return {label: translate('batch_reported'), isNumber: true, cell};
}

/// Returns the result of `parse`. If that throws, appends the error for the line's control to `errors`.
function parsed<T>(line: Line, control: HTMLInputElement, errors: FieldError[], parse: (text: string) => T): T|
    undefined {
  try {
    return control.value.trim() === '' ? undefined : parse(control.value);
  } catch (error) {
    errors.push({control, message: translate('error_in_field', {field: numberOf(line), problem: messageOf(error)})});
    return undefined;
  }
}

/// The controls of one row.
class Line {
  readonly input: HTMLInputElement;
  readonly parcels: HTMLInputElement;
  private readonly usd: HTMLInputElement;
  readonly inputField: HTMLElement;
  readonly parcelsField: HTMLElement;
  readonly usdField: HTMLElement;
  readonly seals: ReturnType<typeof choiceField>;

  constructor(private readonly batch: Batch, readonly parcel: Parcel) {
    const number = numberOf(this);
    const isReceipt = batch.kind.noun === 'receipts';
    const common = {autocomplete: 'off', size: isReceipt ? 10 : 24, inputmode: isReceipt && 'decimal'};
    const isValueUnknown = isConfidential(batch.ledger) && parcel['value_cents'] === undefined;
    this.input = h('input', {...common, name: number});
    this.parcels = h('input', {name: `parcels-${number}`, autocomplete: 'off', size: 3, inputmode: 'numeric'});
    this.usd =
        h('input', {...common, name: `usd-${number}`, placeholder: !isValueUnknown && translate('batch_as_declared')});
    this.inputField = field(translate(isReceipt ? 'batch_weight_of' : 'batch_seals_of', {number}), this.input);
    this.parcelsField = field(translate('batch_parcels_of', {number}), this.parcels);
    this.usdField = field(translate('batch_value_of', {number}), this.usd);
    const answers: [string, string][] = [['yes', translate('compare_intact')], ['no', translate('compare_broken')]];
    this.seals = choiceField(translate('batch_seals_of', {number}), `seals-${number}`, answers);
    // The column's heading is the visible label.
    for (const one of [this.inputField, this.parcelsField, this.usdField, this.seals.element])
      one.firstElementChild?.classList.add('sr');
  }

  /// Returns what was entered, and appends the row's errors to `errors`.
  read(errors: FieldError[]): Entry {
    const {parcel} = this;
    const event = {action: this.batch.kind.event, number: numberOf(this)};
    if (this.batch.kind.noun === 'shipments') {
      const seals = parsed(this, this.input, errors, typedList);
      return seals ? {parcel, event: {...event, seals}} : {parcel};
    }
    const carats = parsed(this, this.input, errors, (text) => plainAmount(text, 'weight_centicarats'));
    const usd = parsed(this, this.usd, errors, (text) => plainAmount(text, 'value_cents'));
    const parcels = Number(parsed(this, this.parcels, errors, plainCount) ?? 0);
    const answer = this.seals.value();
    const ask = (control: HTMLElement, text: TextKey) =>
        errors.push({control, message: translate(text, {number: numberOf(this)})});
    if (this.input.value.trim() !== '') {
      // The node would fill in the declared number, which the ledger then shows as the office's own count.
      if (/^0*$/.test(this.parcels.value.trim())) ask(this.parcels, 'batch_parcels_missing');
      if (!answer) ask(this.seals.element, 'batch_seals_missing');
    }
    const found = {parcel, ...answer ? {sealsIntact: answer === 'yes'} : {}, ...parcels ? {parcels} : {}};
    if (!carats) return found;
    return {...found, centicarats: Number(hundredths(carats)), event: {...event, carats, parcels, ...usd ? {usd} : {}}};
  }
}

export class BatchForm {
  readonly element: HTMLFormElement;
  private lines: Line[];
  private readonly saved: SavedInput;
  private readonly more: HTMLDetailsElement;

  /// `shared` has the inputs for the kind's shared fields. `review` gets the valid entries and the shared values.
  /// `cause` is the reason for the receipts that the importing trader has not confirmed, if the ledger needs one.
  constructor(
      private readonly batch: Batch, parcels: Parcel[], private readonly shared: Map<string, Input>,
      private readonly cause: Input|undefined,
      private readonly review: (entries: Entry[], shared: Fields) => Promise<void>) {
    this.lines = parcels.map((parcel) => new Line(batch, parcel));
    const allIntact =
        h('button', {type: 'button', id: 'all-seals', click: () => this.answerAllIntact()}, icon('check'),
          translate('batch_all_intact'));
    this.more = foldedFields('more_fields', [...shared.values()].map(({element}) => element));
    const content = [
      dataTable(this.columns(), this.lines), batch.kind.noun === 'receipts' ? h('div', {}, allIntact) : null,
      cause?.element, shared.size > 0 ? this.more : null
    ];
    this.saved = new SavedInput(batch.ledger, ...this.subjects());
    this.element = formCard(this.saved, content, translate('go_on'), () => this.submit(), translate('check_follows'));
    this.element.classList.add('several');
    this.element.addEventListener('keydown', (event) => this.moveOnEnter(event));
  }

  get size(): number {
    return this.lines.length;
  }

  /// Returns the ids of a certificate's saved input.
  savedInputOf(number: string): string[] {
    return this.saved.idsAbout(number);
  }

  /// Moves the focus to a certificate's input, or to the first one.
  focus(number?: string): void {
    const {input} = this.lines.find((line) => !number || numberOf(line) === number) ?? {};
    input?.focus();
    input?.select();
  }

  /// Removes the rows of certificates that need no further entry, with their saved input.
  remove(numbers: string[]): void {
    for (const line of this.lines)
      if (numbers.includes(numberOf(line))) line.input.closest('tr')?.remove();
    this.lines = this.lines.filter((line) => !numbers.includes(numberOf(line)));
    void this.saved.save();
  }

  /// Each row is saved by itself, so that any later batch with its certificate can resume it. The shared fields
  /// are saved with each row that has input, and with the first row.
  private subjects(): Subject[] {
    const shared = controlValues(this.more, ...this.cause ? [this.cause.element] : []);
    return this.lines.map((line, at) => {
      const own = controlValues(line.inputField, line.parcelsField, line.usdField, line.seals.element);
      const typed = () => {
        const values = own.typed();
        const isKept = (at === 0 || Object.keys(values).length > 0) && this.lines.includes(line);
        return isKept ? {...values, ...shared.typed()} : {};
      };
      const restore = (earlier: Fields) => [own, shared].forEach((controls) => controls.restore(earlier));
      return {form: `several.${this.batch.kind.event}`, about: numberOf(line), contents: {typed, restore}};
    });
  }

  private columns(): Column<Line>[] {
    const identity = identityColumn<Line>(this.batch);
    const withConcerns = (line: Line) => [identity.cell(line), chipsIfAny(this.batch.assessments(numberOf(line)))];
    const known = [{...identity, cell: withConcerns}, declaredColumn<Line>()];
    if (this.batch.kind.noun === 'shipments')
      return [...known, {label: translate('field_seals'), cell: ({inputField}) => inputField}];
    return [
      ...known, reportedColumn(), {label: translate('batch_weighed'), cell: ({inputField}) => inputField},
      {label: translate('field_counted_parcels'), cell: ({parcelsField}) => parcelsField}, {
        label: translate('list_seals'),
        cell: ({seals, parcel}) => [seals.element, h('small', {}, wholeWords(parcel['seals']))]
      },
      {label: translate('list_value'), cell: ({usdField}) => usdField}
    ];
  }

  /// Answers "intact" and the declared number of parcels wherever there is no answer yet, so that a finding is never
  /// overwritten. If anyone reported another number of parcels, or the office a broken seal, the officer must answer.
  private answerAllIntact(): void {
    for (const {seals, parcels, parcel} of this.lines) {
      const intact = seals.element.querySelector('input');
      const {concerns} = this.batch.assessments(numberOf({parcel}));
      const has = (wanted: string) => concerns.some(({code, source}) => code === wanted && !source);
      if (intact && !seals.value() && !has('office_seals')) intact.checked = true;
      const isDisputed = has('importer_parcels') || has('office_parcels');
      if (parcels.value.trim() === '' && !isDisputed) parcels.value = String(parcel['parcels']);
    }
    void this.saved.save();
  }

  /// Scales and barcode readers end their input with Enter, so Enter moves to the next row.
  private moveOnEnter(event: KeyboardEvent): void {
    const at = this.lines.findIndex(({input}) => input === event.target);
    const next = this.lines[at + 1]?.input ?? this.element.querySelector<HTMLElement>('#all-seals');
    if (event.key !== 'Enter' || at < 0 || !next) return;
    event.preventDefault();
    next.focus();
  }

  private async submit(): Promise<FieldError[]> {
    const errors: FieldError[] = [];
    const entries = this.lines.map((line) => line.read(errors));
    const shared = [...this.shared].map(([name, input]) => [name, input.read(errors)]).filter(([, value]) => value);
    const needsCause = entries.some(({event, parcel}) => event && !parcel['acknowledgement_at']);
    const cause = needsCause && this.cause?.read(errors);
    if (cause) shared.push(['cause', cause]);
    if (errors.length > 0) return errors;
    const given = entries.filter(({event, sealsIntact}) => event || sealsIntact === false);
    if (given.length === 0) return [{control: this.lines[0]?.input, message: translate('several_none')}];
    const controls = Object.fromEntries([...this.shared].flatMap(([name, input]) => input.controls(name)));
    return this.review(this.batch.isSelection ? entries : given, Object.fromEntries(shared) as Fields)
        .then(() => [], (error: unknown) => [fieldErrorOf(error, controls)]);
  }
}
