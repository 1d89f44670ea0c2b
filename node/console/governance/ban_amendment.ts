// The form that amends one of the signer's import bans. It starts with the ban as the ledger has it.
import {prove} from '../api/proofs';
import {startEvent} from '../signing/event_workflow';
import {h, replace} from '../ui/dom';
import {loadFailure} from '../ui/failures';
import {emptyState, pageHead} from '../ui/layout';
import {actionLabel, day, translate} from '../words/words';

import {Context} from './context';

/// A participant has at most one ban for each code of two letters.
const bansMax = 26 * 26;
const event = 'ban.amend';

async function showForm({ledger, nameOf, done}: Context, place: HTMLElement, origin: string): Promise<void> {
  const {record} = await prove(ledger, `ban/${ledger.key?.party}-${origin}`);
  if (!record || record['to']) return replace(place, pageHead(actionLabel(event)), emptyState(translate('ban_none')));
  const info = translate('ban_amend_info', {origin: nameOf(origin), day: day(String(record['from']))});
  return startEvent(ledger, place, event, {values: record, hidden: ['origin'], required: ['instrument'], info}, done);
}

async function showChoice(context: Context, place: HTMLElement): Promise<void> {
  const bans = await context.ledger.query('bans', {importer: context.ledger.key?.party ?? '', limit: bansMax});
  const items = bans.filter(({to}) => !to).map(({origin}) => {
    const click = () => void amendBan(context, place, String(origin));
    return h('li', {}, h('button', {type: 'button', class: 'link', click}, context.nameOf(String(origin))));
  });
  const head = pageHead(actionLabel(event));
  const list = items.length > 0 ? h('ul', {class: 'list'}, items) : emptyState(translate('ban_none'));
  replace(place, h('div', {class: 'narrow stack'}, head, h('div', {class: 'card'}, list)));
  head.querySelector('h1')?.focus();
}

/// Shows the form in `place`. If `origin` is empty, the user first chooses among the bans in force.
export async function amendBan(context: Context, place: HTMLElement, origin: string): Promise<void> {
  try {
    await (origin ? showForm(context, place, origin) : showChoice(context, place));
  } catch (error) {
    replace(place, loadFailure(error, () => void amendBan(context, place, origin)));
  }
}
