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
import {refuseOtherParameters} from '../ui/address';
import {h, replace} from '../ui/dom';

const sections =
    new Map([['blocks', showBlockList], ['events', showEventList], ['epochs', showEpochList], ['search', showSearch]]);
const sectionParameters =
    new Map([['blocks', ['before']], ['events', ['to', 'skip']], ['epochs', ['before']], ['search', ['text']]]);

export async function showExplorer(ledger: Ledger, page: HTMLElement, section: string): Promise<void> {
  const isSubject = Object.keys(subjectLabels).includes(section);
  refuseOtherParameters(isSubject ? ['participant', 'id', 'to', 'skip'] : sectionParameters.get(section) ?? []);
  const context = await contextOf(ledger);
  const showSection = sections.get(section);
  if (showSection) return showSection(context, page);
  if (isSubject) return showSubject(context, page, section as SubjectKind);
  const lists = h('div', {class: 'stack'});
  showOverview(context, page, lists);
  replace(lists, await networkCards(context));
}
