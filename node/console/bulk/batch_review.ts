// The review of a batch: the entries that are left out, the warnings, a table of all entries, and the signature.
import {isConfidential} from '../api/confidentiality';
import {concernsColumn} from '../concerns/chips';
import {concernTitle} from '../concerns/concern';
import {nameButton} from '../forms/name_form';
import {hasDetailedFindings} from '../forms/receipts';
import {isUnset} from '../proof/prices';
import {Fields, hundredths, Json} from '../proof/wire';
import {papersLink} from '../records/certificate_link';
import {measurementText} from '../records/comparison';
import {fieldLabel} from '../records/labels';
import {wholeWords} from '../records/whole_words';
import {uncorrectableNote} from '../signing/correction_review';
import {startEvent} from '../signing/event_workflow';
import {hasNewConcerns} from '../signing/reassessment';
import {OmittedRow, Review, Signing} from '../signing/review_step';
import {Child, h} from '../ui/dom';
import {card, facts} from '../ui/layout';
import {tag} from '../ui/status';
import {openStep} from '../ui/step';
import {Column, dataTable} from '../ui/table';
import {amount, count, day, language, TextKey, translate, translateCount} from '../words/words';

import {Checked, differenceOf, Remedy} from './batch_checks';
import {Batch, declaredColumn, identityColumn, numberOf, reportedColumn} from './batch_form';
import {signRows} from './register_signing';

/// The ways to leave the review.
export interface Exits {
  /// Returns to a certificate's input. Absent if the batch has no form.
  change?: (number: string) => void;
  /// Replaces the review with a new one, because a concern has arisen.
  checkAgain: () => Promise<void>;
  /// Called when these certificates have an event on the ledger. `isFinished` is false if other entries still wait for
  /// the user's signature.
  recorded: (numbers: string[], notice: Child, isFinished: boolean) => void;
}

const button = (text: Child, click: () => void, style?: string) =>
    h('button', {type: 'button', class: style, click}, text);

/// Returns the fields of the hold of an entry's goods. If a hold has no fields for figures, its reason carries them.
function holdValues(entry: Checked, hasFields: boolean): Fields {
  const {centicarats, parcels, sealsIntact, omission, assessment: {concerns: [worst]}} = entry;
  const stop = worst?.level === 'stop' ? `${concernTitle(worst)}.` : '';
  if (!hasFields) return {cause: `${stop} ${measurementText(entry)}`.trim()};
  return {
    cause: stop || (omission?.title ?? ''),
    ...centicarats === undefined ? {} : {measured_carats: (centicarats / 100).toFixed(2)},
    ...parcels === undefined ? {} : {counted_parcels: parcels},
    ...sealsIntact === undefined ? {} : {seal_condition: sealsIntact ? 'intact' : 'broken'}
  };
}

function omittedRow({ledger, kind}: Batch, entry: Checked, {cause: _, ...dates}: Fields, exits: Exits): OmittedRow[] {
  const {omission} = entry;
  if (!omission) return [];
  const number = numberOf(entry);
  const {change} = exits;
  const done = () => exits.recorded([number], translate('sent'), false);
  const start = (text: TextKey, event: string, values: Fields, label?: string) => {
    const presets = {values: {...values, number}, hidden: ['number', 'exporter'], draft: true, ...label ? {label} : {}};
    return button(translate(text), () => void startEvent(ledger, openStep(), event, presets, done));
  };
  const remedies: Record<Remedy, () => Child> = {
    shortfall: () => start('batch_shortfall', kind.event, {...entry.event, ...dates}, translate('batch_shortfall')),
    single: () => start('batch_single', kind.event, {...entry.event, ...dates}),
    hold: () => {
      if (entry.parcel['state'] === 'held' && !entry.canHoldAgain) return null;
      const text = entry.canHoldAgain ? 'do_state_measurement' : 'batch_hold';
      return start(text, 'receipt.hold', holdValues(entry, hasDetailedFindings(ledger)), translate(text));
    },
  };
  const {input} = omission;
  const actions = [
    change && input && button(translate(`batch_change_${input}`), () => change(number)),
    omission.remedies?.map((name) => remedies[name]())
  ];
  return [{title: omission.title, text: omission.text, actions}];
}

function resultTag({omission, warnings}: Checked): HTMLElement {
  if (omission) return tag('blocked', translate('batch_left_out'));
  return warnings.length > 0 ? tag('attention', translate('batch_check_first')) : tag('done', translate('batch_ready'));
}

const signedAmount = (centicarats: number) =>
    h('bdi', {dir: 'ltr'},
      `${
          centicarats < 0     ? '−' :
              centicarats > 0 ? '+' :
                                ''}${amount(Math.abs(centicarats))}`);

function sealsText({parcel, event, sealsIntact}: Checked): Child {
  const seals = wholeWords((event?.['seals'] as string[] | undefined)?.join('; ') ?? parcel['seals']);
  if (sealsIntact === undefined) return seals;
  return [translate(sealsIntact ? 'compare_intact' : 'compare_broken'), h('small', {}, seals)];
}

function weightColumns(sum: (value: (entry: Checked) => number) => number): Column<Checked>[] {
  const difference = (entry: Checked) => entry.centicarats === undefined ? null :
      entry.omission?.input === 'weight' ? h('b', {class: 'bad'}, signedAmount(differenceOf(entry))) :
                                           signedAmount(differenceOf(entry));
  return [
    reportedColumn(), {
      label: translate('batch_weighed'),
      isNumber: true,
      cell: ({centicarats}) => centicarats === undefined ? null : amount(centicarats),
      total: amount(sum(({centicarats = 0}) => centicarats))
    },
    {label: translate('batch_difference'), isNumber: true, cell: difference, total: signedAmount(sum(differenceOf))}, {
      label: translate('field_counted_parcels'),
      isNumber: true,
      cell: ({parcels, parcel}) => parcels === undefined ?
          h('span', {class: 'soft'}, translate('not_reported')) :
          translate('batch_parcels_counted', {counted: count(parcels), declared: count(parcel['parcels'])}),
      total: count(sum(({parcels = 0}) => parcels))
    }
  ];
}

/// Returns the column of the values that will be signed. A confidential value that the user cannot read has no total.
function valueColumn(
    {ledger}: Batch, ready: Checked[], sum: (value: (entry: Checked) => number) => number): Column<Checked> {
  const isUnknown = ({row}: Checked) => isConfidential(ledger) && isUnset(row?.event['usd']);
  const cents = ({row}: Checked) => Number(hundredths(String(row?.event['usd'])));
  const cell = (entry: Checked) =>
      entry.row && (isUnknown(entry) ? translate('confidential_short') : amount(cents(entry)));
  return {
    label: translate('list_value'),
    isNumber: true,
    cell,
    total: ready.some(isUnknown) ? null : amount(sum(cents))
  };
}

/// Names the exporter of an import, or offers to enter it while the paper is at hand.
function exporterLine(batch: Batch, {parcel}: Checked): Child {
  const {ledger, companies, kind} = batch;
  if (kind.side !== 'importer') return null;
  const line = h('small', {tabindex: -1});
  const show = (name: string) => line.replaceChildren(translate('party_exporter_is', {name}));
  const saved = (party: {name: string, address: string}) => {
    companies.setForeignParty(numberOf({parcel}), party);
    show(party.name);
    line.focus();
  };
  const known = companies.details(parcel, 'exporter')?.name;
  if (known)
    show(known);
  else
    line.append(nameButton(ledger, parcel, companies, 'exporter', saved) ?? '');
  return line;
}

function entryTable(batch: Batch, all: Checked[], ready: Checked[], {change}: Exits): HTMLElement {
  const sum = (value: (entry: Checked) => number) => ready.reduce((total, entry) => total + value(entry), 0);
  const changeButton = (entry: Checked) => button(
      [translate('batch_change'), h('span', {class: 'sr'}, ` ${numberOf(entry)}`)], () => change?.(numberOf(entry)),
      'link noprint');
  const result = (entry: Checked) => [resultTag(entry), change ? h('div', {}, changeButton(entry)) : null];
  const consignee = ({parcel}: Checked) =>
      h('bdi', {}, batch.companies.of(parcel, 'importer') || translate('correct_none'));
  const identity = identityColumn<Checked>(batch);
  const columns: Column<Checked>[] = [
    {...identity, cell: (entry) => [identity.cell(entry), exporterLine(batch, entry)], total: translate('batch_total')},
    ...batch.kind.noun === 'shipments' ? [{label: translate('field_importer_trader'), cell: consignee}] : [],
    {label: translate('list_seals'), cell: sealsText},
    {...declaredColumn(), total: amount(sum(({parcel}) => Number(parcel['weight_centicarats'])))},
    ...batch.kind.noun === 'receipts' ? [...weightColumns(sum), valueColumn(batch, ready, sum)] : [],
    concernsColumn(({assessment}) => assessment), {label: translate('batch_result'), cell: result}
  ];
  return dataTable(columns, all);
}

function signingOf({ledger, kind}: Batch, all: Checked[], ready: Checked[], exits: Exits): Signing {
  const rows = ready.flatMap(({row}) => row ?? []);
  const omitted = new Intl.ListFormat(language).format(all.filter(({omission}) => omission).map(numberOf));
  const send: Signing['send'] = async (progress) => {
    const reviewed = rows.filter(({signed}) => !signed).map((row) => ({...row, event: row.source.event}));
    if (await hasNewConcerns(ledger, reviewed, {isBatch: true})) return exits.checkAgain();
    await signRows(ledger, rows, progress);
    const numbers = ready.filter(({row}) => row?.onLedger).map(numberOf);
    if (numbers.length === 0) throw new Error(rows[0]?.fault);
    const papers = kind.noun === 'arrivals' ? null : papersLink(numbers, kind.noun === 'receipts');
    exits.recorded(
        numbers, [translateCount(`batch_signed_${kind.noun}`, numbers.length), ' ', papers],
        numbers.length === rows.length);
  };
  return {
    label: translateCount(`batch_sign_${kind.noun}`, ready.length),
    meaning: [
      translate(`batch_meaning_${kind.noun}`), uncorrectableNote(ledger, kind.event),
      omitted ? [h('br'), h('b', {}, translate('batch_not_included', {numbers: omitted}))] : null
    ],
    send,
    mayBeRecorded: () => rows.some(({signed, fault}) => signed && !fault),
  };
}

/// Renders the fields that go into every event, such as the date of a late entry.
function sharedFacts({kind}: Batch, shared: Fields): HTMLElement|null {
  const fact = ([name, value]: [string, Json]):
      [string, Child] => [fieldLabel(kind.event, name), name.endsWith('_date') ? day(String(value)) : String(value)];
  const all = Object.entries(shared).filter(([name]) => name !== 'cause').map(fact);
  return all.length > 0 ? facts(all) : null;
}

/// Returns the review of checked entries. `shared` has the fields that the user entered once for all of them.
export function batchReview(batch: Batch, all: Checked[], shared: Fields, exits: Exits): Review {
  const ready = all.filter(({omission}) => !omission);
  const omitted = all.flatMap((entry) => omittedRow(batch, entry, shared, exits));
  const warned = ready.filter(({warnings}) => warnings.length > 0);
  const reasoned = ready.filter(({row}) => row?.event['cause']).map(numberOf);
  const counts = {ready: count(ready.length), omitted: count(omitted.length)};
  return {
    title: translate(`batch_check_${batch.kind.noun}`),
    lead: omitted.length > 0 ? translate('batch_lead', counts) : undefined,
    omitted:
        {title: translateCount('batch_omitted', omitted.length), note: translate('batch_omitted_note'), rows: omitted},
    warningsTitle: translateCount('batch_warned', warned.length),
    warnings: warned.map(
        (entry) =>
            [h('b', {}, numberOf(entry)), ': ',
             entry.warnings.map((text, index) => [index > 0 ? [' ', h('br')] : null, text])]),
    notes: reasoned.length > 0 ?
        [translate('batch_reason_given', {numbers: reasoned.join(', '), reason: String(shared['cause'])})] :
        [],
    content: card(
        translateCount('batch_all', all.length), [entryTable(batch, all, ready, exits), sharedFacts(batch, shared)]),
    signing: ready.length > 0 ? signingOf(batch, all, ready, exits) : undefined,
  };
}
