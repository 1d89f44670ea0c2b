// The page Indicators: the anomalies of the selected participant and year.
import {isConfidential} from '../api/confidentiality';
import {tablePage} from '../api/ledger';
import {showAnomalies} from '../charts/anomalies';
import {h, link, replace} from '../ui/dom';
import {loadFailure} from '../ui/failures';
import {card, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {capitalized, translate, translateName} from '../words/words';

import {Context} from './context';
import {relatedPages} from './lists';
import {currentSelection, selectionForm, tradeYears} from './selection';

export async function showAnomaliesPage(context: Context, page: HTMLElement): Promise<void> {
  const {ledger, nameOf} = context;
  const place = h('div');
  const draw = async () => {
    // Each selection gets its own element, so that the queries of an earlier one stop.
    const list = h('div');
    replace(place, list);
    await showAnomalies(ledger, list, currentSelection(), nameOf)
        .catch((error: unknown) => replace(list, loadFailure(error, () => void draw())));
  };
  const tables = [
    link(tablePage('anomalies', {limit: 1000}), translate('odd_all')),
    link(tablePage('indicators'), capitalized(translateName('indicators')))
  ];
  replace(
      page, pageHead(translate('nav_indicators'), {lead: translate('odd_text')}), relatedPages(context, 'indicators'),
      selectionForm(context, await tradeYears(context), draw),
      isConfidential(ledger) ? alertBox('progress', translate('odd_confidential')) : null,
      card(translate('odd_title'), place, tables));
  await draw();
}
