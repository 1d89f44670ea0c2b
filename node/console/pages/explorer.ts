// The ledger explorer: its overview, the lists /explorer/blocks, /explorer/events and /explorer/epochs, and the search.
import {Ledger} from '../api/ledger';
import {showBlockList, showEpochList, showEventList} from '../explorer/list_pages';
import {showOverview} from '../explorer/overview';
import {showSearch} from '../explorer/search_page';
import {contextOf} from '../governance/context';
import {networkCards} from '../governance/network_page';
import {h, replace} from '../ui/dom';

const sections =
    new Map([['blocks', showBlockList], ['events', showEventList], ['epochs', showEpochList], ['search', showSearch]]);

export async function showExplorer(ledger: Ledger, page: HTMLElement, section: string): Promise<void> {
  const context = await contextOf(ledger);
  const showSection = sections.get(section);
  if (showSection) return showSection(context, page);
  const lists = h('div', {class: 'stack'});
  showOverview(context, page, lists);
  replace(lists, await networkCards(context));
}
