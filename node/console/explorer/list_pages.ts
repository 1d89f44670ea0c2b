// The paged lists of all blocks, events and epochs. A page's address names its first row, so that it shows the same
// rows after the ledger has grown.
import {numberInAddress} from '../ui/address';
import {Child, h, replace} from '../ui/dom';
import {backLink, pageHead} from '../ui/layout';
import {TextKey, translate} from '../words/words';

import {Context, forbiddenNote} from './context';
import {isAbsent, loadBlocks, loadEpochs, loadEvents} from './data';
import {blockTable, epochTable, eventList, eventPaging, neighbours, rowsPerPage} from './tables';

function showList(page: HTMLElement, title: TextKey, lead: TextKey, content: Child, paging?: Child): void {
  replace(
      page, backLink('/explorer', translate('nav_explorer')), pageHead(translate(title), {lead: translate(lead)}),
      h('div', {class: 'card'}, content), paging);
}

/// Renders the links of a page whose items are numbered from 1 to `newest`. `shown` has the page's numbers, in
/// descending order.
function numberedPaging(path: string, shown: number[], newest: number): Child {
  const [first = 0, last = 0] = [shown[0], shown[shown.length - 1]];
  const newer = first + rowsPerPage >= newest ? path : `${path}?before=${first + rowsPerPage + 1}`;
  return neighbours(
      translate('explorer_paging'), first < newest && [newer, translate('explorer_newer')],
      last > 1 && [`${path}?before=${last}`, translate('explorer_older')]);
}

export async function showBlockList(context: Context, page: HTMLElement): Promise<void> {
  const {ledger} = context;
  const blocks = await loadBlocks(ledger, rowsPerPage, numberInAddress('before'));
  if (isAbsent(blocks)) return showList(page, 'blocks_title', 'block_explained', forbiddenNote(context));
  const paging = numberedPaging('/explorer/blocks', blocks.map(({height}) => height), ledger.status.final_height);
  showList(page, 'blocks_title', 'block_explained', blockTable(context, blocks), paging);
}

export async function showEpochList(context: Context, page: HTMLElement): Promise<void> {
  const {ledger} = context;
  const epochs = await loadEpochs(ledger, rowsPerPage, numberInAddress('before'));
  const paging = numberedPaging('/explorer/epochs', epochs.map(({epoch}) => epoch), ledger.status.epoch);
  showList(page, 'epochs_title', 'epoch_explained', epochTable(context, epochs), paging);
}

export async function showEventList(context: Context, page: HTMLElement): Promise<void> {
  const {ledger} = context;
  const to = numberInAddress('to');
  const cursor = {to: to ?? ledger.status.log_size, skip: numberInAddress('skip') ?? 0};
  // A trader would get the events of its own certificates, which must not pass for the whole list.
  const isPartial = ledger.key?.kind === 'trader' && await loadBlocks(ledger, 1) === 'forbidden';
  const events = isPartial ? 'forbidden' : await loadEvents(ledger, rowsPerPage, cursor);
  if (isAbsent(events)) return showList(page, 'events_title', 'event_explained', forbiddenNote(context));
  const paging = eventPaging('/explorer/events', to === undefined, events.older);
  showList(page, 'events_title', 'event_explained', eventList(context, events.rows), paging);
}
