// The ledger explorer: its overview, the lists /explorer/blocks, /explorer/events and /explorer/epochs, the search, and
// the events of one subject.
import {Ledger} from '../api/ledger';
import {showBlockList, showEpochList, showEventList} from '../explorer/list_pages';
import {showOverview} from '../explorer/overview';
import {showSearch} from '../explorer/search_page';
import {showSubject} from '../explorer/subject_page';
import {SubjectKind, subjectLabels} from '../frame/search';
import {contextOf} from '../governance/context';
import {networkCards} from '../governance/network_page';
import {h, replace} from '../ui/dom';

const sections =
    new Map([['blocks', showBlockList], ['events', showEventList], ['epochs', showEpochList], ['search', showSearch]]);

export async function showExplorer(ledger: Ledger, page: HTMLElement, section: string): Promise<void> {
  const context = await contextOf(ledger);
  const showSection = sections.get(section);
  if (showSection) return showSection(context, page);
  if (Object.keys(subjectLabels).includes(section)) return showSubject(context, page, section as SubjectKind);
  const lists = h('div', {class: 'stack'});
  showOverview(context, page, lists);
  replace(lists, await networkCards(context));
}
