// The card that shows the declared weight, seals and parcels beside those that the importer and its office stated.
import {comparison, Measured, statedByOffice} from '../records/comparison';
import {h} from '../ui/dom';
import {card, padded} from '../ui/layout';
import {carats, count, moment, translate} from '../words/words';

import {Contents} from './contents';

function earlierReport({at, centicarats, parcels, sealsIntact}: Measured): HTMLElement {
  const values = {
    time: moment(at),
    weight: carats(centicarats),
    parcels: parcels ? count(parcels) : translate('not_reported')
  };
  if (sealsIntact === undefined) return h('li', {}, translate('earlier_report', values));
  return h('li', {}, translate(sealsIntact ? 'earlier_report_intact' : 'earlier_report_unconfirmed', values));
}

export function measurementsCard(contents: Contents): HTMLElement {
  const {certificate, steps, earlierReports, tolerance} = contents;
  return card(translate('measurements_title'), [
    comparison(certificate, tolerance, statedByOffice(certificate, steps)),
    earlierReports.length === 0 ? null :
                                  padded(
                                      h('div', {id: 'earlier-reports'}, h('h3', {}, translate('earlier_reports')),
                                        h('ul', {}, earlierReports.map(earlierReport))))
  ]);
}
