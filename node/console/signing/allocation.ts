// Shows the lots that /v1/complete chose for an event that names no sources. The console never chooses lots itself.
import type * as api from 'generated/api';

import {Refusal, refusalFrom, RefusalJson} from '../api/ledger';
import {concernChips} from '../concerns/chips';
import {Concern} from '../concerns/concern';
import {hundredths} from '../proof/wire';
import {Names} from '../records/correction_changes';
import {originsText, territoryName} from '../records/origins';
import {Child, h} from '../ui/dom';
import {explanationOf} from '../ui/explanation';
import {card} from '../ui/layout';
import {Column, dataTable} from '../ui/table';
import {amount, carats, day, translate, translateCount} from '../words/words';

type AllocatedLot = api.AllocatedLot&{stop?: Concern};

export type Allocation = Omit<api.Allocation, 'lots'>&{lots: AllocatedLot[]};

const centicarats = (text: string) => Number(hundredths(text));
const weightOf = (text: string) => carats(centicarats(text));

/// Returns a text that is equal for two allocations if they take the same carats from the same lots.
export function drawsOf(allocation: Allocation|undefined): string {
  return JSON.stringify(allocation?.lots.filter((lot) => !lot.left_out).map((lot) => [lot.source, lot.taken_carats]));
}

/// Like refusalFrom(), but states the weights in the user's language if the allocation has failed.
export function refusalWith(refusal: RefusalJson, allocation: Allocation|undefined): Refusal {
  if (!allocation) return refusalFrom(refusal);
  const {reason, field} = refusal;
  const weights = {missing: weightOf(allocation.shortfall_carats), weight: weightOf(allocation.taken_carats)};
  if (reason === 'TOO_COSTLY') return new Refusal(reason, field, translate('allocation_too_many', weights));
  const isShort = reason === 'SOURCE_OVERDRAWN' && centicarats(allocation.shortfall_carats) > 0;
  // Only the node's message names the write-offs that stand in the way.
  const detail = explanationOf(refusal).corrections?.length ? `\n${refusal.message}` : '';
  return isShort ? new Refusal(reason, field, translate('allocation_short', weights) + detail) : refusalFrom(refusal);
}

function lotCell(lot: AllocatedLot, {participants, companies}: Names): Child {
  const {source, date, owner, origins: codes, unknown_origin: hasUnknown, frozen_carats: frozen, stop} = lot;
  const origins = originsText({codes, hasUnknown}, (code) => territoryName(code, participants));
  return [
    h('b', {class: 'whole'}, source),
    h('small', {}, date ? translate('allocation_received', {day: day(date)}) : translate('stock_declared')),
    h('small', {}, owner ? [h('bdi', {}, companies.ofTrader(owner)), ' · '] : null, origins),
    stop ? concernChips({concerns: [stop], unchecked: []}) : null,
    centicarats(frozen) > 0 ? h('small', {class: 'warn'}, translate('stock_part_frozen', {weight: weightOf(frozen)})) :
                              null
  ];
}

function matchingText(allocation: Allocation): string {
  const {matching_carats: matching, matching_lots: lots, excluded_carats: excluded, more} = allocation;
  const stock = translateCount('stock_in_lots', lots, {weight: weightOf(matching)});
  return [
    translate(more ? 'allocation_matching_least' : 'allocation_matching', {stock}),
    centicarats(excluded) > 0 ? translate('allocation_excluded', {weight: weightOf(excluded)}) : '',
    translate('allocation_scope')
  ].join(' ');
}

/// Returns null if no lot matched.
export function allocationCard(allocation: Allocation, names: Names): HTMLElement|null {
  if (allocation.lots.length === 0) return null;
  const before = (lot: AllocatedLot) => centicarats(lot.remaining_carats);
  const taken = (lot: AllocatedLot) => centicarats(lot.taken_carats);
  const columns: Column<AllocatedLot>[] = [
    {
      label: translate('stock_lot'),
      cell: (lot) => lotCell(lot, names),
      total: translate('paper_total'),
      isUnlabelled: true
    },
    {label: translate('stock_left'), cell: (lot) => amount(before(lot)), isNumber: true},
    {
      label: translate('allocation_taken'),
      cell: (lot) => lot.left_out ? translate('allocation_left_out') : h('b', {}, amount(taken(lot))),
      total: amount(centicarats(allocation.taken_carats)),
      isNumber: true
    },
    {label: translate('allocation_after'), cell: (lot) => amount(before(lot) - taken(lot)), isNumber: true},
  ];
  const footer = h('footer', {}, h('p', {}, translate('allocated_text')), h('small', {}, matchingText(allocation)));
  const element = card(translate('allocated_mark'), [dataTable(columns, allocation.lots), footer]);
  element.classList.add('allocation');
  return element;
}
