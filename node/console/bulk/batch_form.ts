// The batch form that records one event for several certificates: the weights of arrivals, or the seals of shipments.
import {Ledger, Row as Parcel} from '../api/ledger';
import {plainAmount, typedList} from '../formats/values';
import {certificateLink, papersLink} from '../parts/certificate_link';
import {isConfidential} from '../parts/confidentiality';
import {fieldInput} from '../parts/form';
import {Field, Fields, hundredths, Json} from '../proof/wire';
import {append, Child, h, replace} from '../ui/dom';
import {actionLabel, amount, count, TextKey, translate, translateName} from '../words/words';

import {dryRunRows, openRows, Row} from './register_rows';
import {signRows} from './register_signing';

export interface BatchKind {
  text: TextKey;
  side: 'exporter'|'importer';
  states: string[];  ///< the certificate states that the form lists
  field: string;     ///< the field that the user fills in for each row
  read(typed: string): Json;
  shared: string[];  ///< the optional fields that the user fills in once for all rows
}

/// The supported batch forms, by event name. The node fills in all other fields, as it does for a single event.
export const batchKinds: Record<string, BatchKind> = {
  'receipt.confirm': {
    text: 'several_receive',
    side: 'importer',
    states: ['arrived', 'shipped'],
    field: 'carats',
    read: (typed) => plainAmount(typed, 'carats'),
    shared: ['receipt_date', 'late_cause'],
  },
  'cert.ship': {
    text: 'several_ship',
    side: 'exporter',
    states: ['issued'],
    field: 'seals',
    read: typedList,
    shared: ['ship_date', 'late_cause'],
  },
};

export interface Line {
  parcel: Parcel;
  input: HTMLInputElement;
  usd: HTMLInputElement;  ///< the value in dollars; shown if the weight differs or the declared value is unknown
  note: HTMLElement;
}

/// Renders the input for the value in dollars if `isWanted` is set or the input already has text. Otherwise returns
/// null.
function valueField(usd: HTMLInputElement, isWanted = false): HTMLElement|null {
  return isWanted || usd.value.trim() !== '' ? h('label', {}, translate('usd'), ' ', usd) : null;
}

/// Names the certificates that have warnings. The preview needs this, because their rows may be out of view.
function warnedRows(rows: Row[]): HTMLElement|null {
  const numbers = rows.filter(({warnings}) => warnings.length > 0).map(({event}) => event['number']);
  if (numbers.length === 0) return null;
  return h('p', {class: 'warning'}, translate('several_warned'), ' ', h('bdi', {}, numbers.join(', ')));
}

export class BatchForm {
  private readonly problem = h('p', {class: 'error', role: 'alert'});
  private readonly preview = h('section', {'aria-live': 'polite'});
  private readonly shared: [string, ReturnType<typeof fieldInput>][];

  /// `fields` are the event's fields that the network's rules version has.
  constructor(
      private readonly ledger: Ledger, private readonly name: string, private readonly kind: BatchKind,
      private readonly lines: Line[], fields: Field[]) {
    this.shared =
        fields.filter(({json}) => kind.shared.includes(json)).map((field) => [field.json, fieldInput(ledger, field)]);
  }

  form(who: (code: Parcel[string]) => string): HTMLElement {
    const {side, field} = this.kind;
    const other = side === 'importer' ? 'exporter' : 'importer';
    const isReceipt = side === 'importer';
    const head = (name: string, kind = '') => h('th', {scope: 'col', class: kind}, name);
    const row = ({parcel, input, note}: Line) =>
        h('tr', {},
          h('td', {}, certificateLink(parcel['number']),
            h('small', {}, [who(parcel[other]), parcel[`${side}_trader`]].filter(Boolean).join(' · '))),
          isReceipt ? h('td', {}, String(parcel['seals'] ?? '')) : null,
          h('td', {class: 'n'}, amount(parcel['weight_centicarats'])), h('td', {}, input, note));
    return h(
        'form', {
          novalidate: true,
          // The preview holds the values from before the change, so it must not be signed any more.
          input: () => replace(this.preview),
          submit: (event) => {
            event.preventDefault();
            void this.goOn().catch((error: unknown) => replace(this.problem, String(error)));
          }
        },
        h('table', {class: 'wide several'},
          h('thead', {},
            h('tr', {}, head(translateName('number')), isReceipt ? head(translateName('seals')) : null,
              head(translate('declared'), 'number'), head(translateName(field)))),
          h('tbody', {}, this.lines.map(row))),
        this.shared.map(([, {element}]) => element), this.problem, h('button', {type: 'submit'}, translate('go_on')),
        this.preview);
  }

  /// Returns the events of the rows that are filled in, and shows parse errors in their rows.
  private typed(): Fields[] {
    const events: Fields[] = [];
    const shared: Fields = {};
    for (const [name, input] of this.shared) {
      const value = input.read();
      if (value !== undefined) shared[name] = value;
    }
    for (const {parcel, input, usd, note} of this.lines) {
      replace(note, valueField(usd));
      if (input.value.trim() === '') continue;
      try {
        const found = usd.value.trim() !== '' ? {usd: plainAmount(usd.value, 'usd')} : {};
        events.push({
          action: this.name,
          number: String(parcel['number']),
          [this.kind.field]: this.kind.read(input.value),
          ...found,
          ...shared
        });
      } catch (error) {
        append(note, h('p', {class: 'error'}, error instanceof Error ? error.message : String(error)));
      }
    }
    return events;
  }

  private async goOn(): Promise<void> {
    replace(this.problem);
    replace(this.preview);
    const events = this.typed();
    const isFaulty = this.lines.some(({note}) => note.querySelector('.fault'));
    if (isFaulty || events.length === 0) return replace(this.problem, isFaulty ? '' : translate('several_none'));
    const rows = await dryRunRows(this.ledger, events.map((event, line) => ({line, event})), () => undefined);
    this.showNotes(rows);
    const open = openRows(rows);
    if (open.length === 0) return;
    const heading = h('h2', {tabindex: -1}, translate('preview'));
    const sign: HTMLButtonElement =
        h('button', {type: 'button', click: () => void this.sign(sign, open)},
          translate('several_sign', {count: count(open.length)}));
    replace(
        this.preview, heading, h('p', {class: 'lead'}, `${actionLabel(this.name, '')}: ${count(open.length)}`),
        this.sumOf(open), warnedRows(open), h('p', {class: 'soft'}, translate('preview_text')),
        h('p', {class: 'row'}, sign));
    heading.focus();
  }

  /// Shows each row's refusal or warnings beside its input.
  private showNotes(rows: Row[]): void {
    const found = new Map(rows.map((row) => [row.event['number'], row]));
    for (const {parcel, usd, note} of this.lines) {
      const row = found.get(String(parcel['number']));
      const notes: Child = row?.fault ? h('p', {class: 'error'}, row.fault) :
                                        row?.warnings.map((warning) => h('p', {class: 'warning'}, warning));
      const isAnother = this.kind.field === 'carats' && row !== undefined && !row.fault &&
          Number(hundredths(String(row.event['carats']))) !== parcel['weight_centicarats'];
      const isUnknown = this.kind.field === 'carats' && row !== undefined && isConfidential(this.ledger) &&
          parcel['value_cents'] === undefined;
      replace(note, notes, valueField(usd, isAnother || isUnknown));
    }
  }

  private sumOf(rows: Row[]): Child {
    if (this.kind.field !== 'carats') return null;
    const sum = (name: string) => rows.reduce((all, {event}) => all + Math.round(Number(event[name]) * 100), 0);
    return h('p', {}, translate('sum', {carats: amount(sum('carats')), usd: amount(sum('usd'))}));
  }

  private async sign(button: HTMLButtonElement, rows: Row[]): Promise<void> {
    button.disabled = true;
    try {
      await signRows(this.ledger, rows, () => undefined);
    } catch (error) {
      button.disabled = false;
      return replace(this.problem, translate('failed', {why: error instanceof Error ? error.message : String(error)}));
    }
    const done = rows.filter(({onLedger}) => onLedger);
    const refused = rows.filter(({fault}) => fault);
    replace(
        this.preview,
        done.length > 0 ? h('p', {class: 'verdict good'}, translate('sent'), ' ',
                            translate('register_signed', {count: count(done.length)})) :
                          null,
        h('p', {}, papersLink(done.map(({event}) => String(event['number'])), this.kind.side === 'importer')),
        h('p', {}, done.map(({event}) => [certificateLink(String(event['number'])), ' '])));
    this.showNotes(refused);
    const numbers = new Set(done.map(({event}) => event['number']));
    for (const {parcel, input} of this.lines)
      if (numbers.has(String(parcel['number']))) input.disabled = true;
  }
}
