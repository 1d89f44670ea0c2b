// Shows the declared figures of a shipment beside those of the importer and of the importing office.
import {Cell, Cells, Row} from '../api/ledger';
import {Child, h} from '../ui/dom';
import {icon} from '../ui/icons';
import {amount, carats, count, day, TextKey, translate} from '../words/words';

import {importDate} from './facts';
import {Certificate} from './origins';

/// What one party found. Missing figures read "Not reported".
export interface Measured {
  centicarats?: number|undefined;
  parcels?: number|undefined;
  sealsIntact?: boolean|undefined;
  at?: Cell;
  held?: Measured|undefined;  ///< what the office found at an earlier hold
  missing?: string;           ///< replaces "Not reported"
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
  return (centicarats ?? parcels ?? sealsIntact) === undefined ? undefined :
                                                                 {at: step['at'], centicarats, parcels, sealsIntact};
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
    at: importDate(certificate),
    centicarats: Number(certificate['received_centicarats'] ?? 0),
    parcels: Number(certificate['received_parcels']) || undefined
  };
}

/// Returns the step that put the goods on hold, if they still are. `steps` has the history, oldest first.
export function holdingStep(certificate: Certificate, steps: Row<'history'>[]): Row<'history'>|undefined {
  if (certificate['state'] !== 'held') return undefined;
  return steps.filter(({event}) => ['receipt.confirm', 'receipt.withdraw', 'receipt.hold'].includes(String(event)))
      .pop();
}

/// Returns what the office stated last. Only a hold states the condition of the seals.
export function statedByOffice(certificate: Certificate, steps: Row<'history'>[]): Measured|undefined {
  const hold = holdingStep(certificate, steps);
  const measured = steps.flatMap((step) => measurementIn(step) ?? []).pop();
  const later =
      hold?.['centicarats'] ? {centicarats: Number(hold['centicarats']), at: hold['at']} : confirmedIn(certificate);
  // The total of several deliveries was not measured on the day of the first.
  if (later && !hold && steps.some(({event}) => event === 'receipt.supplement')) later.at = undefined;
  return later ? {...later, sealsIntact: measured?.sealsIntact, held: measured} :
                 measured && {...measured, held: measured};
}

const notReported = (text = translate('not_reported')) => h('span', {class: 'soft'}, text);
const flagged = (text: string) => h('b', {class: 'warn'}, icon('warn'), ' ', text);

/// Renders a figure, and its difference from the declared one if there is any.
function figure(found: number|undefined, declared: number, format: (value: number) => string): Child {
  if (found === undefined) return null;
  if (found === declared) return format(found);
  const difference =
      translate(found < declared ? 'compare_less' : 'compare_more', {amount: format(Math.abs(found - declared))});
  return [flagged(format(found)), h('small', {}, difference)];
}

/// Renders the figure of a hold that a later figure contradicts.
function atHold(found: Measured, name: 'centicarats'|'parcels', format: (value: number) => string): Child {
  const held = found.held?.[name];
  if (held === undefined || held === found[name]) return null;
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
    certificate: Certificate, office: Measured|undefined,
    importer = acknowledgementIn(certificate, 'acknowledgement_')): HTMLElement {
  const heading = (text: TextKey, at: Cell) =>
      h('th', {scope: 'col', class: 'n'}, translate(text), h('small', {}, day(at)));
  const row = (label: Child, declared: Child, cell: (found: Measured) => Child) =>
      h('tr', {}, h('th', {scope: 'row'}, label), [
        declared, ...[importer ?? {}, office ?? {}].map((found) => cell(found) ?? notReported(found.missing))
      ].map((content) => h('td', {class: 'n'}, content)));
  const [weight, parcels] = [Number(certificate['weight_centicarats']), Number(certificate['parcels'])];
  const figures = (name: 'centicarats'|'parcels', declared: number, format: (value: number) => string) =>
      (found: Measured) => {
        const [latest, earlier] = [figure(found[name], declared, format), atHold(found, name, format)];
        return earlier ? [latest, earlier] : latest;
      };
  const {seals} = certificate;
  return h(
      'table', {class: 'compare'},
      h('thead', {},
        h('tr', {}, h('td'), heading('compare_declared', certificate['issue_date']),
          heading('compare_importer', importer?.at), heading('compare_office', office?.at))),
      h('tbody', {}, row(translate('compare_weight'), amount(weight), figures('centicarats', weight, amount)),
        row([translate('compare_seals'), seals ? h('small', {}, seals) : null],
            seals ? translate('compare_applied') : notReported(),
            (found) => sealsCell(found.sealsIntact, found === office)),
        row(translate('compare_parcels'), count(parcels), figures('parcels', parcels, count))));
}
