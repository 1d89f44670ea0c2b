// Decides which entries of a batch are signed, which are left out, and what the officer is warned about.
import {parameterDefaults} from '../parts/parameter_defaults';
import {Fields, hundredths} from '../proof/wire';
import {amount, carats, percent, translate} from '../words/words';

import {Batch, Entry, numberOf} from './batch_form';
import {dryRunRows, Row} from './register_rows';

/// A weight that is this much below the declared one is more likely a typing error than a loss, so it is never signed
/// in a batch.
const shortfallBasisPointsMax = 1_000;

/// Why an entry is left out.
export interface Omission {
  title: string;
  text?: string;
  /// The single form that deals with the problem, or "reason" for the batch's own field `cause`.
  remedy?: 'shortfall'|'hold'|'reason';
}

export interface Checked extends Entry {
  row?: Row;  ///< the dry run of an entry that will be signed
  omission?: Omission;
  warnings: string[];
}

const declaredOf = ({parcel}: Entry) => Number(parcel['weight_centicarats']);

/// Returns the measured weight minus the declared one, in hundredths of a carat. Returns 0 if nothing was weighed.
export function differenceOf(entry: Entry): number {
  return (entry.centicarats ?? declaredOf(entry)) - declaredOf(entry);
}

const differenceBasisPoints = (entry: Entry) => Math.abs(differenceOf(entry)) * 10_000 / declaredOf(entry);

/// Returns the reason to leave an entry out that needs no dry run, if there is one.
function omissionOf(entry: Entry, {kind}: Batch): Omission|undefined {
  const number = numberOf(entry);
  if (entry.sealsIntact === false)
    return {title: translate('omitted_seals', {number}), text: translate('omitted_seals_text'), remedy: 'hold'};
  if (!entry.event)
    return {title: translate(kind.noun === 'receipts' ? 'omitted_no_weight' : 'omitted_no_seals', {number})};
  if (differenceOf(entry) >= 0 || differenceBasisPoints(entry) <= shortfallBasisPointsMax) return undefined;
  return {
    title: translate('omitted_short', {number, share: percent(differenceBasisPoints(entry))}),
    text: translate('omitted_short_text', {entered: carats(entry.centicarats), declared: carats(declaredOf(entry))}),
    remedy: 'shortfall'
  };
}

const needsReason = ({reason, field}: Row) =>
    reason === 'ACKNOWLEDGEMENT_MISSING' || (reason !== '' && field === 'cause');

/// Returns the reason to leave an entry out after its dry run, if there is one. `tolerance` is in basis points.
function refusalOf(entry: Entry, row: Row, tolerance: number): Omission|undefined {
  const number = numberOf(entry);
  if (row.onLedger) return {title: translate('omitted_recorded', {number})};
  if (!row.fault) return undefined;
  if (row.reason === 'EXCESS_OVER_TOLERANCE') {
    return {
      title: translate('omitted_over', {number, weight: carats(differenceOf(entry))}),
      text: translate('omitted_over_text', {share: percent(differenceBasisPoints(entry)), limit: percent(tolerance)}),
      remedy: 'hold'
    };
  }
  const title = translate('omitted_refused', {number});
  return row.reason === 'ACKNOWLEDGEMENT_MISSING' ?
      {title, text: translate('omitted_unconfirmed_text'), remedy: 'reason'} :
      needsReason(row) ? {title, text: translate('twice_cause'), remedy: 'reason'} :
                         {title, text: row.fault};
}

/// Returns a row's warnings. The node also warns about the small differences between any two scales. Those would bury
/// the real warnings, and the table shows them anyway.
function warningsOf(entry: Entry, row: Row, tolerance: number): string[] {
  const {event} = row;
  const warnings = row.warnings.map(({text}) => text);
  const reason = event['cause'] ? [translate('batch_reason_given', {reason: String(event['cause'])})] : [];
  if (differenceOf(entry) === 0 || differenceBasisPoints(entry) > tolerance) return [...warnings, ...reason];
  const difference = amount(Math.abs(differenceOf(entry)));
  const routine = [
    translate('doubt_less', {less: difference}), translate('doubt_more', {more: difference}),
    translate('doubt_value', {usd: amount(Number(hundredths(String(event['usd'] ?? '0'))))})
  ];
  return [...warnings.filter((warning) => !routine.includes(warning)), ...reason];
}

/// Dry-runs the entries with the `shared` fields. A shared `cause` is added only to the events that need one. Returns
/// the omitted entries first, and then those with warnings.
export async function checkEntries(batch: Batch, entries: Entry[], {cause, ...shared}: Fields): Promise<Checked[]> {
  const {ledger} = batch;
  const dryRun = async (some: Entry[], fields: Fields) => {
    const lines = some.map(({event}, line) => ({line, event: {...event, ...fields}}));
    return (await dryRunRows(ledger, lines, () => undefined)).map((row, at): [Entry, Row] => [some[at] as Entry, row]);
  };
  const [first, [parameters]] = await Promise.all(
      [dryRun(entries.filter((entry) => !omissionOf(entry, batch)), shared), ledger.query('parameters_now')]);
  const refused = first.filter(([, row]) => needsReason(row)).map(([entry]) => entry);
  const rows = new Map([...first, ...cause ? await dryRun(refused, {...shared, cause}) : []]);
  const tolerance = Number(parameters?.['tolerance_basis_points'] ?? parameterDefaults.tolerance_basis_points);
  const checked = entries.map((entry): Checked => {
    const row = rows.get(entry);
    const omission = row ? refusalOf(entry, row, tolerance) : omissionOf(entry, batch);
    if (omission) return {...entry, omission, warnings: []};
    return {...entry, row: row as Row, warnings: warningsOf(entry, row as Row, tolerance)};
  });
  const rank = ({omission, warnings}: Checked) => omission ? 0 : warnings.length > 0 ? 1 : 2;
  return checked.sort((one, other) => rank(one) - rank(other));
}
