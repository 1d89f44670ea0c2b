// Shows the declared figures of a shipment beside those of the importer and of the importing office.
import {Cell, Cells, Row} from '../api/ledger';
import {Child, h} from '../ui/dom';
import {icon} from '../ui/icons';
import {amount, carats, count, TextKey, translate} from '../words/words';

import {Tolerance} from './facts';
import {Certificate} from './origins';

/// What one party found. Missing figures read "Not reported".
export interface Measured {
  centicarats?: number|undefined;
  parcels?: number|undefined;
  sealsIntact?: boolean|undefined;
  at?: Cell;
  held?: Measured|undefined;  ///< what the office found at an earlier hold
}

type ReportColumn = 'at'|'weight_centicarats'|'parcels'|'seals_unreported'|'seals_intact';

/// Reads an acknowledgement from the columns of `row` whose names start with `prefix`.
export function acknowledgementIn<Prefix extends string>(
    row: Cells<`${Prefix}${ReportColumn}`>, prefix: Prefix): Measured|undefined {
  if (!row[`${prefix}at`]) return undefined;
  return {
    at: row[`${prefix}at`],
    centicarats: Number(row[`${prefix}weight_centicarats`] ?? 0),
    parcels: Number(row[`${prefix}parcels`]) || undefined,
    sealsIntact: row[`${prefix}seals_unreported`] ? undefined : Boolean(row[`${prefix}seals_intact`])
  };
}

/// Returns what an office found when it held the goods, or undefined if this row of `history` states nothing.
export function measurementIn(step: Partial<Row<'history'>>): Measured|undefined {
  const centicarats = Number(step['measured_centicarats']) || undefined;
  const parcels = Number(step['counted_parcels']) || undefined;
  const sealsIntact = areSealsIntact(step['seal_condition']);
  return (centicarats ?? parcels ?? sealsIntact) === undefined ? undefined : {centicarats, parcels, sealsIntact};
}

/// Reads the `seal_condition` of a hold.
export function areSealsIntact(condition: unknown): boolean|undefined {
  return condition === 'intact' || condition === 'broken' ? condition === 'intact' : undefined;
}

/// Returns one sentence for each finding of an office.
export function measurementText({centicarats, parcels, sealsIntact}: Measured): string {
  const sentences = [
    centicarats !== undefined && translate('hold_weight', {weight: carats(centicarats)}),
    parcels !== undefined && translate('hold_parcels', {count: count(parcels)}),
    sealsIntact !== undefined && translate(sealsIntact ? 'hold_seals_intact' : 'hold_seals_broken')
  ];
  return sentences.filter(Boolean).join(' ');
}

/// Returns the figures that an office has confirmed. A receipt that only the trader confirmed has none.
function confirmedIn(certificate: Certificate): Measured|undefined {
  if (!certificate['received'] || certificate['unchecked']) return undefined;
  return {
    centicarats: Number(certificate['received_centicarats'] ?? 0),
    parcels: Number(certificate['received_parcels']) || undefined
  };
}

/// Returns the step that put the goods on hold, if they still are. `steps` has the history, oldest first.
function holdingStep(certificate: Certificate, steps: Row<'history'>[]): Row<'history'>|undefined {
  if (certificate['state'] !== 'held') return undefined;
  return steps.filter(({event}) => ['receipt.confirm', 'receipt.withdraw', 'receipt.hold'].includes(String(event)))
      .pop();
}

/// Returns what the office stated last. Only a hold states the condition of the seals.
export function statedByOffice(certificate: Certificate, steps: Row<'history'>[]): Measured|undefined {
  const hold = holdingStep(certificate, steps);
  const measured = steps.flatMap((step) => measurementIn(step) ?? []).pop();
  const later = hold?.['centicarats'] ? {centicarats: Number(hold['centicarats'])} : confirmedIn(certificate);
  return later ? {...later, sealsIntact: measured?.sealsIntact, held: measured} :
                 measured && {...measured, held: measured};
}

const notReported = () => h('span', {class: 'soft'}, translate('not_reported'));
const flagged = (text: string) => h('b', {class: 'warn'}, icon('warn'), ' ', text);

/// How the figures of one row are shown and compared.
interface Measure {
  name: 'centicarats'|'parcels';
  declared: number;
  format: (value: number) => string;
  differs: (found: number, reference: number) => boolean;
}

/// Renders a figure, and its difference from the declared one if there is any.
function figure(found: Measured, {name, declared, format, differs}: Measure): Child {
  const value = found[name];
  if (value === undefined) return null;
  if (value === declared) return format(value);
  const difference =
      translate(value < declared ? 'compare_less' : 'compare_more', {amount: format(Math.abs(value - declared))});
  return [differs(value, declared) ? flagged(format(value)) : format(value), h('small', {}, difference)];
}

/// Renders the figure of a hold that a later figure contradicts.
function atHold(found: Measured, {name, format, differs}: Measure): Child {
  const [held, latest] = [found.held?.[name], found[name]];
  if (held === undefined || (latest !== undefined && !differs(latest, held))) return null;
  return h('small', {}, flagged(translate('compare_at_hold', {amount: format(held)})));
}

/// Before rules version 5, a trader who left the question unanswered signed the same as one who found a broken seal.
function sealsCell(isIntact: boolean|undefined, isOffice: boolean): Child {
  if (isIntact === undefined) return null;
  return isIntact ? translate('compare_intact') :
                    flagged(translate(isOffice ? 'compare_broken' : 'compare_unconfirmed'));
}

/// Renders the comparison for a row of the table `certificates`. The row may list its `seals` as text. `importer`
/// replaces the figures on the ledger, for example with those that the user is about to sign.
export function comparison(
    certificate: Certificate, tolerance: Tolerance, office: Measured|undefined,
    importer = acknowledgementIn(certificate, 'acknowledgement_')): HTMLElement {
  const headings = (['compare_declared', 'compare_importer', 'compare_office'] as const)
                       .map((text) => h('th', {scope: 'col', class: 'n'}, translate(text)));
  const row = (label: TextKey, declared: Child, cell: (found: Measured) => Child) =>
      h('tr', {}, h('th', {scope: 'row'}, translate(label)), [
        declared, ...[importer ?? {}, office ?? {}].map((found) => cell(found) ?? notReported())
      ].map((content) => h('td', {class: 'n'}, content)));
  const figures = (label: TextKey, measure: Measure) => row(label, measure.format(measure.declared), (found) => {
    const [latest, earlier] = [figure(found, measure), atHold(found, measure)];
    return earlier ? [latest, earlier] : latest;
  });
  const {seals, weight_centicarats: weight, parcels} = certificate;
  const differs = (found: number, reference: number) => tolerance.differs(found, reference);
  return h(
      'table', {class: 'compare'}, h('thead', {}, h('tr', {}, h('td'), headings)),
      h('tbody', {}, figures('list_weight', {name: 'centicarats', declared: Number(weight), format: amount, differs}),
        row('list_seals', seals ? h('span', {class: 'seals'}, seals) : notReported(),
            (found) => sealsCell(found.sealsIntact, found === office)),
        figures(
            'compare_parcels',
            {name: 'parcels', declared: Number(parcels), format: count, differs: (one, other) => one !== other})));
}
