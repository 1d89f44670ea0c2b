// The page Indicators: the anomalies of the selected participant and year.
import {Since} from 'generated/rules';

import {isConfidential} from '../api/confidentiality';
import {tablePage} from '../api/ledger';
import {hasOverview, showAnomalies} from '../charts/anomalies';
import {h, link, replace} from '../ui/dom';
import {loadFailure} from '../ui/failures';
import {card, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {capitalized, translate, translateName} from '../words/words';

import {Context} from './context';
import {currentSelection, selectionForm, tradeYears} from './selection';

export async function showAnomaliesPage(context: Context, page: HTMLElement): Promise<void> {
  const {ledger, nameOf} = context;
  const indicators = await ledger.query('indicators');
  const place = h('div');
  const tableLink = h('a', {}, translate('odd_all'));
  const draw = async () => {
    const {participant} = currentSelection();
    tableLink.href = tablePage('anomalies', {...participant ? {party: participant} : {}, limit: 1000});
    // Each selection gets its own element, so that the queries of an earlier one stop.
    const list = h('div');
    replace(place, list);
    await showAnomalies(ledger, list, indicators, currentSelection(), nameOf)
        .catch((error: unknown) => replace(list, loadFailure(error, () => void draw())));
  };
  const tables = [
    tableLink,
    link(
        tablePage('indicators', hasOverview(indicators) ? {applies: 1} : {}), capitalized(translateName('indicators'))),
    ledger.supports({since: Since.corrections}) ? link('/reports?list=corrections', translate('list_corrections')) :
                                                  null
  ];
  // An anomaly, such as a late correction, can arise before the year has any trade.
  const years = [ledger.status.ledger_time.slice(0, 4), ...await tradeYears(context)];
  replace(
      page, pageHead(translate('nav_indicators'), {lead: translate('odd_text')}), selectionForm(context, years, draw),
      isConfidential(ledger) ? alertBox('progress', translate('odd_confidential')) : null,
      card(translate('odd_title'), place, tables));
  await draw();
}
