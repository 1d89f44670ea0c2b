// The page Statistics. Anybody sees the published figures, and readers of certificates also see the ledger's trade.
import {Selected, unlessForbidden} from '../api/ledger';
import {Child, h, replace} from '../ui/dom';
import {card, emptyState, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

import {Context, deniedText, seesOnlyOwnTrade} from './context';
import {ListTab, tabBar, tabOf} from './lists';
import {PublishedCharts} from './published_charts';
import {currentSelection, selectionForm, tradeYears} from './selection';
import {TradeCharts} from './trade_charts';

const ledgerTab: ListTab = {
  id: 'ledger',
  title: 'tab_ledger_trade',
  lists: []
};
const publishedTab: ListTab = {
  id: 'published',
  title: 'list_published',
  lists: []
};

/// What one tab shows.
interface Source {
  lead: string;
  years: string[];  ///< newest first
  /// `width` is the available width in pixels.
  render: (selection: Selected, width: number) => Child | Promise<Child>;
}

function ledgerSource(context: Context, years: string[], isOwnTrade: boolean): Source {
  const render = async (selection: Selected, width: number) => {
    const span = selection['year'] || years.length < 2 ? 'quarter' : 'year';
    const notice = isOwnTrade ? alertBox('progress', translate('figures_own_trade')) : null;
    return [notice, await new TradeCharts(context, selection, span).render(width)];
  };
  return {lead: translate('figures_text'), years, render};
}

async function publishedSource(context: Context, readsRecords: boolean): Promise<Source> {
  const rows = await context.ledger.query('published');
  return {
    lead: translate('figures_published_lead'),
    years: [...new Set(rows.map(({year}) => String(year)))].sort().reverse(),
    render: (selection) => new PublishedCharts(context, rows, selection, readsRecords).render()
  };
}

export async function showStatistics(context: Context, page: HTMLElement): Promise<void> {
  const [ledgerYears, isOwnTrade] =
      await Promise.all([unlessForbidden(tradeYears(context)), seesOnlyOwnTrade(context)]);
  const tabs = [ledgerTab, publishedTab];
  const tab = tabOf(tabs);
  const source = ledgerYears && tab === ledgerTab ?
      ledgerSource(context, ledgerYears, isOwnTrade) :
      await publishedSource(context, ledgerYears !== undefined && !isOwnTrade);
  const tabPlace = h('div');
  const place = h('div', {class: 'stack'}, h('p', {class: 'soft'}, translate('loading')));
  const draw = async () => {
    const address = location.search;
    const selection = currentSelection();
    replace(tabPlace, tabBar('/figures', tabs, tab, selection));
    const content = await source.render(selection, place.clientWidth);
    if (location.search === address) replace(place, content);  // otherwise the selection changed during the requests
  };
  replace(
      page, pageHead(translate('nav_figures'), {lead: source.lead}), ledgerYears ? tabPlace : null,
      selectionForm(context, source.years, draw), place,
      ledgerYears ? null : card(translate('figures_records'), emptyState(deniedText(context))));
  await draw();
}
