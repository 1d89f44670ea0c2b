// The card that compares weights and seals, with a warning for each contradiction.
import {Row} from '../api/ledger';
import {acknowledgementIn, comparison, confirmedIn, Measured} from '../parts/comparison';
import {h} from '../ui/dom';
import {card, padded} from '../ui/layout';
import {alertBox} from '../ui/status';
import {carats, count, moment, percent, translate} from '../words/words';

import {Contents} from './contents';

/// Returns what the office weighed. If that weight put the goods on hold, only the history has it.
function weighedByOffice({certificate, steps}: Contents): Measured|undefined {
  const last = steps.filter(({event}) => event === 'receipt.confirm' || event === 'receipt.withdraw').pop();
  const isHeldWeight = certificate['state'] === 'held' && last?.['centicarats'];
  return confirmedIn(certificate) ??
      (isHeldWeight ? {centicarats: Number(last['centicarats']), at: last['at']} : undefined);
}

function officeWarning(declared: number, weighed: number|undefined): string|false {
  if (weighed === undefined || weighed === declared) return false;
  const difference = Math.abs(weighed - declared);
  return translate(
      weighed < declared ? 'weighed_less' : 'weighed_more',
      {amount: carats(difference), share: percent(difference * 10_000 / declared)});
}

function importerWarnings(certificate: Row, earlier: Measured[], weighed: number|undefined): (string|false)[] {
  const report = acknowledgementIn(certificate);
  if (!report) return [];
  const {weight_centicarats: declared, parcels} = certificate;
  const reported = carats(report.centicarats);
  return [
    report.sealsIntact ? earlier.some(({sealsIntact}) => !sealsIntact) && translate('importer_seals_retracted') :
                         translate('importer_seals_broken'),
    report.centicarats !== declared && translate('importer_not_declared', {reported, declared: carats(declared)}),
    weighed !== undefined && report.centicarats !== weighed &&
        translate('importer_not_weighed', {reported, weighed: carats(weighed)}),
    report.parcels !== parcels &&
        translate('importer_parcels', {reported: count(report.parcels), declared: count(parcels)})
  ];
}

function earlierReport({at, centicarats, parcels, sealsIntact}: Measured): HTMLElement {
  const values = {time: moment(at), weight: carats(centicarats), parcels: count(parcels)};
  return h('li', {}, translate(sealsIntact ? 'earlier_report_intact' : 'earlier_report_broken', values));
}

export function measurementsCard(contents: Contents): HTMLElement {
  const {certificate, earlierReports} = contents;
  const office = weighedByOffice(contents);
  const warnings = [
    officeWarning(Number(certificate['weight_centicarats']), office?.centicarats),
    ...importerWarnings(certificate, earlierReports, office?.centicarats)
  ].filter((text): text is string => text !== false);
  return card(translate('measurements_title'), [
    warnings.length > 0 ? alertBox('attention', warnings.map((text) => h('p', {}, h('b', {}, text)))) : null,
    comparison(certificate, office),
    earlierReports.length === 0 ? null :
                                  padded(
                                      h('div', {id: 'earlier-reports'}, h('h3', {}, translate('earlier_reports')),
                                        h('ul', {}, earlierReports.map(earlierReport))))
  ]);
}
