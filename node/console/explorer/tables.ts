// The tables of blocks, events and epochs, and the links between the pages of a list.
import {Row} from '../api/ledger';
import {SubjectKind, subjectLabels, subjectPage} from '../frame/search';
import {certificateLink} from '../records/certificate_link';
import {eventName} from '../records/labels';
import {Child, h, link} from '../ui/dom';
import {icon} from '../ui/icons';
import {emptyState} from '../ui/layout';
import {tag} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {count, translate} from '../words/words';

import {blockLink, Context, partyLink, shortDigest, timeLabel, timeOf} from './context';
import {Block, Epoch, EventCursor} from './data';

export const rowsPerPage = 25;

export function blockTable(context: Context, blocks: Block[]): HTMLElement {
  if (blocks.length === 0) return emptyState(translate('blocks_none'));
  const name = ({height, digest}: Block) => [blockLink(height), h('small', {class: 'whole'}, shortDigest(digest))];
  const proposer = (block: Block) =>
      block.recovery ? tag('attention', translate('recovery_name')) : partyLink(context, block.proposer ?? '');
  return dataTable(
      [
        {label: translate('block_name'), cell: name},
        {label: translate('block_proposer'), cell: proposer},
        {label: translate('block_envelopes'), cell: ({envelopes}) => count(envelopes), isNumber: true},
        {label: timeLabel(context, 'block'), cell: ({time}) => timeOf(time)},
      ],
      blocks);
}

/// Renders the certificate, the licence and the mining area that an event is about.
function eventSubjects({number, licence, area, mined_in: minedIn}: Row<'activity'>): Child {
  const line = (kind: SubjectKind, participant: string, id: string) =>
      h('div', {class: 'typed'},
        link(subjectPage(kind, participant, id), translate(subjectLabels[kind]), ' ', h('bdi', {}, id)));
  return [
    number ? certificateLink(number) : null, licence ? line('licence', '', String(licence)) : null,
    area ? line('area', String(minedIn), String(area)) : null
  ];
}

/// Renders rows of the view `activity`.
export function eventList(context: Context, rows: Row<'activity'>[]): HTMLElement {
  if (rows.length === 0) return emptyState(translate('events_none'));
  const name = ({envelope_id: id, action, party}: Row<'activity'>) =>
      [link(`/envelope/${id}`, eventName(String(action))),
       h('small', {}, translate('event_signer', {who: context.nameOf(String(party))}))];
  const columns: Column<Row<'activity'>>[] = [
    {label: translate('event_name'), cell: name, isUnlabelled: true},
    {label: translate('event_about'), cell: eventSubjects},
    {label: translate('block_name'), cell: ({height}) => blockLink(Number(height)), isNumber: true},
    {label: timeLabel(context, 'event'), cell: ({at}) => timeOf(String(at))},
  ];
  return dataTable(columns, rows);
}

export function epochState({ended, recovery}: Epoch): HTMLElement {
  if (recovery) return tag('attention', translate('epoch_ended_by_recovery'));
  return ended ? tag('done', translate('epoch_ended')) : tag('progress', translate('epoch_current'));
}

/// Renders the link to an epoch's first block. The current epoch may have no block yet.
export function firstBlockOf({ledger}: Context, {first_height: height}: Epoch): Child {
  return height <= ledger.status.final_height ? blockLink(height) : translate('explorer_none_yet');
}

export function epochTable(context: Context, epochs: Epoch[]): HTMLElement {
  const name = ({epoch}: Epoch) => link(`/epoch/${epoch}`, translate('epoch_title', {epoch: count(epoch)}));
  const last = ({last_height: height}: Epoch) => height ? blockLink(height) : null;
  return dataTable(
      [
        {label: translate('epoch_name'), cell: name, isUnlabelled: true},
        {label: translate('record_state'), cell: epochState},
        {label: translate('epoch_validators'), cell: ({validators}) => count(validators.length), isNumber: true},
        {label: translate('epoch_first_block'), cell: (epoch) => firstBlockOf(context, epoch), isNumber: true},
        {label: translate('epoch_last_block'), cell: last, isNumber: true},
        {label: endLabel(context), cell: ({ended}) => ended && timeOf(ended)},
      ],
      epochs);
}

/// Returns the label of the time at which an epoch ended, which is the time of its last block.
export function endLabel({ledger}: Context): string {
  return translate(ledger.status.clock === 'replay' ? 'epoch_end_real' : 'epoch_end');
}

/// A link's address and text, or false if there is nothing in that direction.
type Neighbour = [string, string]|false|undefined;

/// Renders the links to the previous and the next item or page, or null if there are none. `label` names the pair for
/// screen readers.
export function neighbours(label: string, previous: Neighbour, next: Neighbour): HTMLElement|null {
  if (!previous && !next) return null;
  return h(
      'nav', {class: 'row noprint', 'aria-label': label},
      previous ? h('a', {href: previous[0], class: 'btn', rel: 'prev'}, icon('back'), previous[1]) : null,
      next ? h('a', {href: next[0], class: 'btn end', rel: 'next'}, next[1], icon('forward')) : null);
}

/// Renders the links of a page of events at `path`.
export function eventPaging(path: string, isFirst: boolean, older: EventCursor|undefined): HTMLElement|null {
  return neighbours(translate('explorer_paging'), !isFirst && [path, translate('explorer_newest')], older && [
    `${path}${path.includes('?') ? '&' : '?'}to=${older.to}&skip=${older.skip}`, translate('explorer_older')
  ]);
}
