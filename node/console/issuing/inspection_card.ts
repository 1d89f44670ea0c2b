// Compares what an inspection found with the figures of a certificate or an application.
import {Application, Inspection, RecordedInspection} from '../api/office';
import {Fields, Json} from '../proof/wire';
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
  format: (hundredths: number) => string;
}

function comparisons({carats, parcels, usd}: Inspection, figures: Fields): Comparison[] {
  const pair = (stated: Json|undefined, found: Json|undefined) => ({stated: amountIn(stated), found: amountIn(found)});
  return [
    {label: 'goods_weight', ...pair(figures['carats'], carats), format: amount},
    {label: 'goods_parcels', ...pair(figures['parcels'], parcels), format: (hundredths) => count(hundredths / 100)},
    {label: 'goods_value', ...pair(figures['usd'], usd), format: amount},
  ];
}

const differs = ({stated, found}: Comparison) => stated !== undefined && found !== undefined && stated !== found;

/// `figures` has `carats`, `parcels` and `usd`, as an event does.
export function inspectionDiffers(inspection: Inspection, figures: Fields): boolean {
  return comparisons(inspection, figures).some(differs);
}

/// `heading` says whose `figures` these are. `footer` follows the finding.
export function inspectionCard(
    inspection: Inspection, figures: Fields, heading: TextKey, footer?: Child,
    title: TextKey = 'inspection_title'): HTMLElement {
  const shown = (one: Comparison, side: 'stated'|'found') =>
      one[side] === undefined ? translate('not_reported') : one.format(Number(one[side]));
  const name = (one: Comparison) =>
      [h('b', {}, translate(one.label)),
       differs(one) ? [' ', tag('attention', translate('inspection_differs'))] : null];
  const table = dataTable<Comparison>(
      [
        {label: translate('application_answer'), cell: name, isUnlabelled: true},
        {label: translate(heading), cell: (one) => shown(one, 'stated'), isNumber: true},
        {label: translate('inspection_found'), cell: (one) => shown(one, 'found'), isNumber: true},
      ],
      comparisons(inspection, figures));
  const finding = inspection.finding ? h('p', {class: 'remark'}, h('bdi', {}, inspection.finding)) : null;
  return card(
      translate(title), h('div', {class: 'inspection'}, table, finding || footer ? padded(finding, footer) : null));
}

/// Renders the stored inspections of an application, with their officers and times.
export function recordedInspections(application: Application, figures: Fields, heading: TextKey): Child {
  const cardOf = (title: TextKey) => (one: RecordedInspection) => {
    const officer = h('bdi', {}, one.officer_name ?? one.officer_key.slice(0, keyDigits));
    return inspectionCard(one, figures, heading, h('small', {}, officer, ' · ', moment(one.at)), title);
  };
  return [
    application.earlier_inspections?.map(cardOf('inspection_earlier')),
    application.inspections?.map(cardOf('inspection_title'))
  ];
}

/// Warns if one of the `figures` differs from the latest stored inspection that states it.
export function inspectionWarnings(
    {earlier_inspections: earlier = [], inspections = []}: Application, figures: Fields): string[] {
  const latest = [...earlier, ...inspections].reduce<Inspection>((all, one) => ({...all, ...one}), {finding: ''});
  return inspectionDiffers(latest, figures) ? [translate('inspection_earlier_differs')] : [];
}
