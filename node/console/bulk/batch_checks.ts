// Sorts the entries of a batch into those that are signed and those that are left out. The node judges the
// certificates. This module adds only the checks of what the officer typed.

import {actionsOn} from '../api/actions';
import {Refusal} from '../api/ledger';
import {Assessment, concernText, concernTitle, Names, withCompanies} from '../concerns/concern';
import {loadConcerns} from '../concerns/load';
import {Fields} from '../proof/wire';
import {Tolerance} from '../records/facts';
import {carats, count, percent, translate} from '../words/words';

import {Batch, Entry, numberOf} from './batch_form';
import {dryRunRows, Row, stopsOf} from './register_rows';

/// A weight that is this much below the declared one is more likely a typing error than a loss, so it is never signed
/// in a batch.
const shortfallBasisPointsMax = 1_000;

/// A way to deal with an entry that is left out. "hold" opens the form for a hold, and the others open the form for
/// this one event.
export type Remedy = 'shortfall'|'single'|'hold';

/// Why an entry is left out.
export interface Omission {
  title: string;
  text?: string;
  remedies?: Remedy[];
  input?: 'weight'|'seals'|'parcels';  ///< what the officer may have mistyped
}

export interface Checked extends Entry {
  canHoldAgain?: boolean;  ///< true if the goods are on hold, and the office can still state what it found
  row?: Row;               ///< the dry run of an entry that will be signed
  omission?: Omission;
  assessment: Assessment;
  warnings: string[];  ///< includes the texts of the stops and checks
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
    return {
      title: translate('omitted_seals', {number}),
      text: translate('omitted_seals_text'),
      remedies: ['hold'],
      input: 'seals'
    };
  if (!entry.event) {
    const input = kind.noun === 'receipts' ? 'weight' : 'seals';
    return {title: translate(`omitted_no_${input}`, {number}), input};
  }
  const declaredParcels = Number(entry.parcel['parcels']);
  if (entry.parcels !== undefined && entry.parcels !== declaredParcels) {
    return {
      title: translate('omitted_parcels', {number}),
      text: translate('omitted_parcels_text', {counted: count(entry.parcels), declared: count(declaredParcels)}),
      remedies: ['hold', entry.parcels < declaredParcels ? 'shortfall' : 'single'],
      input: 'parcels'
    };
  }
  if (differenceOf(entry) >= 0 || differenceBasisPoints(entry) <= shortfallBasisPointsMax) return undefined;
  return {
    title: translate('omitted_short', {number, share: percent(differenceBasisPoints(entry))}),
    text: translate('omitted_short_text', {entered: carats(entry.centicarats), declared: carats(declaredOf(entry))}),
    remedies: ['shortfall'],
    input: 'weight'
  };
}

/// A reason can also end a stop, but one that was typed for the whole batch is no decision about these goods.
const takesSharedReason = ({reason, stops}: Row) => reason === 'ACKNOWLEDGEMENT_MISSING' && stops.length === 0;

/// Returns the omission of a row that the node keeps out of batches.
function stopOf(number: string, row: Row, names: Names): Omission {
  const stops = stopsOf(row, names);
  const concerns = stops.flatMap(({title}) => title ?? []).join('; ');
  return {
    title: concerns ? `${number}: ${concerns}` : number,
    text: stops.map(({text}) => text).join('\n'),
    remedies: concerns && row.event['action'] === 'receipt.confirm' ? ['hold', 'single'] : ['single']
  };
}

/// Returns the reason to leave an entry out after its dry run, if there is one. `tolerance` is in basis points.
function refusalOf(entry: Entry, row: Row, tolerance: number, names: Names): Omission|undefined {
  const number = numberOf(entry);
  const title = translate('omitted_refused', {number});
  if (row.onLedger) return {title: translate('omitted_recorded', {number})};
  if (row.stops.length > 0) return stopOf(number, row, names);
  if (!row.fault) return undefined;
  if (row.reason === 'EXCESS_OVER_TOLERANCE') {
    return {
      title: translate('omitted_over', {number, weight: carats(differenceOf(entry))}),
      text: translate('omitted_over_text', {share: percent(differenceBasisPoints(entry)), limit: percent(tolerance)}),
      remedies: ['hold'],
      input: 'weight'
    };
  }
  return {title, text: row.fault, remedies: row.field === 'cause' || takesSharedReason(row) ? ['single'] : []};
}

/// Returns what the officer must read before signing a row.
function warningsOf({warnings, assessment}: Row, names: Names): string[] {
  const isPartlyChecked = assessment.failed || assessment.unchecked.length > 0;
  return [
    ...assessment.concerns.filter(({level}) => level !== 'note')
        .map((one) => `${concernTitle(one)}. ${concernText(one, names)}`),
    ...isPartlyChecked ? [translate('batch_partly_checked')] : [], ...warnings.map(({text}) => text)
  ];
}

/// Dry-runs the entries with the `shared` fields. A shared `cause` is added only to the events that need one. Returns
/// the omitted entries first, and then those with warnings. Throws Refusal if the shared reason for late entry is
/// missing or is not accepted.
export async function checkEntries(batch: Batch, entries: Entry[], {cause, ...shared}: Fields): Promise<Checked[]> {
  const {ledger} = batch;
  const dryRun = async (some: Entry[], fields: Fields) => {
    const lines = some.map(({event}, line) => ({line, event: {...event, ...fields}}));
    return (await dryRunRows(ledger, 'batch', lines)).map((row, at): [Entry, Row] => [some[at] as Entry, row]);
  };
  const names = withCompanies(batch.countries, batch.companies);
  const [first, tolerance, assessments] = await Promise.all([
    dryRun(entries.filter((entry) => !omissionOf(entry, batch)), shared), Tolerance.load(ledger),
    loadConcerns(ledger, entries.filter((entry) => omissionOf(entry, batch)).map(numberOf))
  ]);
  const refused = first.filter(([, row]) => takesSharedReason(row)).map(([entry]) => entry);
  const rows = new Map([...first, ...cause ? await dryRun(refused, {...shared, cause}) : []]);
  const late = [...rows.values()].find(({field}) => field === 'late_cause');
  if (late) throw new Refusal(late.reason, late.field, late.fault);
  const checked = entries.map((entry): Checked => {
    const row = rows.get(entry);
    const omission =
        row ? refusalOf(entry, row, tolerance.shareOf(declaredOf(entry)), names) : omissionOf(entry, batch);
    const assessment = row?.assessment ?? assessments(numberOf(entry));
    if (omission) return {...entry, omission, assessment, warnings: []};
    return {...entry, row: row as Row, assessment, warnings: warningsOf(row as Row, names)};
  });
  const held =
      checked.filter(({parcel, omission}) => parcel['state'] === 'held' && omission?.remedies?.includes('hold'));
  await Promise.all(held.map(async (entry) => {
    const {actions} = await actionsOn(ledger, `certificate/${numberOf(entry)}`);
    entry.canHoldAgain = actions.some(({event}) => event === 'receipt.hold');
  }));
  const rank = ({omission, warnings}: Checked) => omission ? 0 : warnings.length > 0 ? 1 : 2;
  return checked.sort((one, other) => rank(one) - rank(other));
}
