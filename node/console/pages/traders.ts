// /traders: the traders of the signed-in officer's participant. /traders/PSEUDONYM: one of them.
import {Ledger} from '../api/ledger';
import {loadDirectory} from '../enrolment/directory';
import {showTraderList} from '../enrolment/trader_list';
import {showTrader} from '../enrolment/trader_page';
import {Child, h, link, replace} from '../ui/dom';
import {emptyState, pageHead} from '../ui/layout';
import {TextKey, translate} from '../words/words';

export async function showTraders(ledger: Ledger, page: HTMLElement, id: string): Promise<void> {
  const explain = (text: TextKey, next?: Child) => replace(
      page, pageHead(translate('nav_traders')), h('div', {class: 'card'}, emptyState(translate(text, {id}), next)));
  if (!['body', 'root'].includes(ledger.key?.kind ?? '')) return explain('traders_for_officers');
  const directory = await loadDirectory(ledger, id.toUpperCase());
  if (!id) return showTraderList(ledger, page, directory);
  const trader = directory.traders.find((one) => one.id === id.toUpperCase());
  if (!trader) return explain('trader_not_found', link('/traders', translate('view_all_traders')));
  await showTrader(ledger, page, directory, trader);
}
