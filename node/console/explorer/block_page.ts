// The page of one block: /block/HEIGHT or /block/DIGEST.
import {isDigest} from '../frame/search';
import {numberInAddress} from '../ui/address';
import {Child, h, link, replace} from '../ui/dom';
import {backLink, card, emptyState, facts, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {count, translate} from '../words/words';

import {absenceNote, Context, digest, epochLink, explanation, forbiddenNote, partyLink, timeLabel, timeOf, wholeNumber} from './context';
import {Block, isAbsent, loadBlock, loadEvents} from './data';
import {eventList, eventPaging, neighbours, rowsPerPage} from './tables';

function epochNotice({epoch, recovery, ends_epoch: endsEpoch}: Block): Child {
  const more = [' ', link(`/epoch/${epoch}`, translate('epoch_open', {epoch: count(epoch)}))];
  if (recovery) return alertBox('attention', translate('block_of_recovery'), more);
  return endsEpoch ? alertBox('progress', translate('block_ends_epoch'), more) : null;
}

function details(context: Context, block: Block): HTMLElement {
  return card(translate('record_details'), facts([
                [timeLabel(context, 'block'), timeOf(block.time)],
                [translate('block_proposer'), block.recovery ? null : partyLink(context, block.proposer ?? '')],
                [translate('block_envelopes'), count(block.envelopes)],
                [translate('epoch_name'), epochLink(block.epoch)],
                [translate('block_view'), count(block.view)],
              ]));
}

function digests(block: Block): HTMLElement {
  return card(translate('block_digests'), [
    explanation('block_digests_explained'), facts([
      [translate('block_digest'), digest(block.digest)],
      [translate('block_parent'), block.height > 1 ? digest(block.parent) : null],
      [translate('block_events_root'), digest(block.events_root)],
      [translate('block_state_root'), digest(block.state_root)],
    ])
  ]);
}

async function events(context: Context, {height, first_index: from, envelopes}: Block): Promise<Child> {
  const title = translate('block_events');
  if (envelopes === 0) return card(title, emptyState(translate('block_empty')));
  const [last, to] = [from + envelopes - 1, numberInAddress('to')];
  const cursor = {to: Math.min(to ?? last, last), skip: numberInAddress('skip') ?? 0};
  const found = await loadEvents(context.ledger, rowsPerPage, cursor, {from, height});
  if (isAbsent(found)) return card(title, forbiddenNote(context));
  return [
    card(title, [explanation('event_explained'), eventList(context, found.rows)]),
    eventPaging(`/block/${height}`, to === undefined, found.older)
  ];
}

export async function showBlockPage(context: Context, page: HTMLElement, subject: string): Promise<void> {
  const {ledger} = context;
  const wanted = wholeNumber(subject);
  const block = wanted || isDigest(subject) ? await loadBlock(ledger, subject.toLowerCase()) : 'missing';
  const back = backLink('/explorer/blocks', translate('blocks_title'));
  const lead = translate('block_explained');
  const titleOf = (height: number) => translate('block_title', {height: count(height)});
  if (isAbsent(block)) {
    const missing = translate('block_unknown', {height: count(ledger.status.final_height)});
    return replace(
        page, back, pageHead(wanted ? titleOf(wanted) : translate('block_name'), {lead}),
        h('div', {class: 'card'}, absenceNote(context, block, missing)));
  }
  const {height} = block;
  const actions = neighbours(
      translate('blocks_title'), height > 1 && [`/block/${height - 1}`, translate('block_parent')],
      height < ledger.status.final_height && [`/block/${height + 1}`, translate('block_next')]);
  replace(
      page, back, pageHead(titleOf(height), {lead, actions}), epochNotice(block), details(context, block),
      await events(context, block), digests(block));
}
