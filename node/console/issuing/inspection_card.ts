// Compares what an inspection found with the figures of a certificate or an application.
import {Application, Inspection, RecordedInspection} from '../api/office';
import {Fields, Json} from '../proof/wire';
import {Tolerance} from '../records/facts';
import {Child, h} from '../ui/dom';
import {card, padded} from '../ui/layout';
import {tag} from '../ui/status';
import {dataTable} from '../ui/table';
import {amount, count, moment, TextKey, translate} from '../words/words';

import {amountIn} from './controls';

/// A key without a name is shown by this many digits.
const keyDigits = 8;

/// Both figures are in hundredths.
interface Comparison {
  label: TextKey;
  stated: bigint|undefined;
  found: bigint|undefined;
  differs: boolean;
  format: (hundredths: number) => string;
}

/// The figures that an inspection is compared with. `figures` has `carats`, `parcels` and `usd`, as an event does.
export interface Reference {
  figures: Fields;
  tolerance: Tolerance;  ///< applies to the weight, and to the value, which follows it
}

function comparisons({carats, parcels, usd}: Inspection, {figures, tolerance}: Reference): Comparison[] {
  const pair = (name: string, result: Json|undefined) => {
    const [stated, found] = [amountIn(figures[name]), amountIn(result)];
    if (stated === undefined || found === undefined) return {stated, found, differs: false};
    return {
      stated,
      found,
      differs: name === 'parcels' ? found !== stated : tolerance.differs(Number(found), Number(stated))
    };
  };
  return [
    {label: 'list_weight', ...pair('carats', carats), format: amount},
    {label: 'field_parcels', ...pair('parcels', parcels), format: (hundredths) => count(hundredths / 100)},
    {label: 'list_value', ...pair('usd', usd), format: amount},
  ];
}

export function inspectionDiffers(inspection: Inspection, reference: Reference): boolean {
  return comparisons(inspection, reference).some(({differs}) => differs);
}

/// `heading` says whose figures the `reference` has. `footer` follows the finding.
export function inspectionCard(
    inspection: Inspection, reference: Reference, heading: TextKey, footer?: Child,
    title: TextKey = 'inspection_title'): HTMLElement {
  const shown = (one: Comparison, side: 'stated'|'found') =>
      one[side] === undefined ? translate('not_reported') : one.format(Number(one[side]));
  const name = (one: Comparison) =>
      [h('b', {}, translate(one.label)), one.differs ? [' ', tag('attention', translate('inspection_differs'))] : null];
  const table = dataTable<Comparison>(
      [
        {label: translate('application_answer'), cell: name, isUnlabelled: true},
        {label: translate(heading), cell: (one) => shown(one, 'stated'), isNumber: true},
        {label: translate('inspection_found'), cell: (one) => shown(one, 'found'), isNumber: true},
      ],
      comparisons(inspection, reference));
  const finding = inspection.finding ? h('p', {class: 'remark'}, h('bdi', {}, inspection.finding)) : null;
  return card(
      translate(title), h('div', {class: 'inspection'}, table, finding || footer ? padded(finding, footer) : null));
}

/// Renders the stored inspections of an application, with their officers and times.
export function recordedInspections(application: Application, reference: Reference, heading: TextKey): Child {
  const cardOf = (title: TextKey) => (one: RecordedInspection) => {
    const officer = h('bdi', {}, one.officer_name ?? one.officer_key.slice(0, keyDigits));
    return inspectionCard(one, reference, heading, h('small', {}, officer, ' · ', moment(one.at)), title);
  };
  return [
    application.earlier_inspections?.map(cardOf('inspection_earlier')),
    application.inspections?.map(cardOf('inspection_title'))
  ];
}

/// Warns if a figure differs from the latest stored inspection that states it.
export function inspectionWarnings(
    {earlier_inspections: earlier = [], inspections = []}: Application, reference: Reference): string[] {
  const latest = [...earlier, ...inspections].reduce<Inspection>((all, one) => ({...all, ...one}), {finding: ''});
  return inspectionDiffers(latest, reference) ? [translate('inspection_earlier_differs')] : [];
}
