// The card that shows the declared weight, seals and parcels beside those that the importer and its office stated.
import {Row} from '../api/ledger';
import {comparison, confirmedIn, Measured, measurementIn} from '../records/comparison';
import {h} from '../ui/dom';
import {card, padded} from '../ui/layout';
import {carats, count, moment, translate} from '../words/words';

import {Contents} from './contents';

/// Returns the step that put the goods on hold, if they still are.
function holdingStep({certificate, steps}: Contents): Row|undefined {
  if (certificate['state'] !== 'held') return undefined;
  return steps.filter(({event}) => ['receipt.confirm', 'receipt.withdraw', 'receipt.hold'].includes(String(event)))
      .pop();
}

/// Returns what the office stated last. Only a hold states the condition of the seals, and some have only a reason.
function statedByOffice({certificate, steps}: Contents, hold: Row|undefined): Measured|undefined {
  const measured = steps.flatMap((step) => measurementIn(step) ?? []).pop();
  const later =
      hold?.['centicarats'] ? {centicarats: Number(hold['centicarats']), at: hold['at']} : confirmedIn(certificate);
  if (later) return {...later, sealsIntact: measured?.sealsIntact};
  return measured ?? (hold?.['cause'] ? {missing: translate('compare_see_hold'), at: hold['at']} : undefined);
}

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
  const {certificate, earlierReports} = contents;
  const hold = holdingStep(contents);
  const office = statedByOffice(contents, hold);
  return card(translate('measurements_title'), [
    comparison(certificate, office),
    office?.missing ? h('footer', {id: 'hold-reason'}, h('b', {}, translate('hold_reason')), ' ',
                        h('q', {dir: 'auto'}, hold?.['cause'])) :
                      null,
    earlierReports.length === 0 ? null :
                                  padded(
                                      h('div', {id: 'earlier-reports'}, h('h3', {}, translate('earlier_reports')),
                                        h('ul', {}, earlierReports.map(earlierReport))))
  ]);
}
