// What all explorer pages share: the names of the parties, and the rendering of links, times and digests.
import {Ledger, Row} from '../api/ledger';
import {Child, h, link} from '../ui/dom';
import {emptyState} from '../ui/layout';
import {count, day, TextKey, translate} from '../words/words';

import {Absence} from './data';

export interface Context {
  ledger: Ledger;
  participants: Row<'participants'>[];
  observers: Row<'observers'>[];
  /// Returns the name of a participant, an observer or an organ. Returns any other code unchanged.
  nameOf: (code: string) => string;
  /// Returns true if the code belongs to a participant or an observer, which has a page.
  isParty: (code: string) => boolean;
}

export function partyLink({nameOf, isParty}: Context, code: string): Child {
  return isParty(code) ? link(`/participant/${code}`, nameOf(code)) : nameOf(code);
}

export function partyLinks(context: Context, codes: string[]): Child {
  return codes.map((code, at) => [at > 0 ? ' · ' : null, partyLink(context, code)]);
}

export function blockLink(height: number): HTMLElement {
  return link(`/block/${height}`, count(height));
}

export function epochLink(epoch: number): HTMLElement {
  return link(`/epoch/${epoch}`, count(epoch));
}

export function digest(hex: string): HTMLElement {
  return h('code', {dir: 'ltr'}, hex);
}

export function shortDigest(hex: string): HTMLElement {
  return digest(`${hex.slice(0, 6)}…${hex.slice(-4)}`);
}

/// Renders a time to the second, above its date.
export function timeOf(time: string): HTMLElement {
  return h(
      'time', {datetime: time}, h('bdi', {class: 'whole'}, `${time.slice(11, 19)} UTC`), ' ',
      h('small', {class: 'whole'}, day(time)));
}

/// Returns the label of a time. On a network with a simulated date, events have that date but blocks have the real one.
export function timeLabel({ledger}: Context, of: 'block'|'event'): string {
  if (ledger.status.clock !== 'replay') return translate('explorer_time');
  return translate(of === 'block' ? 'explorer_time_real' : 'explorer_time_simulated');
}

/// Renders a sentence at the top of a card that explains a term.
export function explanation(text: TextKey): HTMLElement {
  return h('p', {class: 'explanation'}, translate(text));
}

/// Renders the sentence that replaces what the reader may not see.
export function forbiddenNote({ledger}: Context): HTMLElement {
  return emptyState(translate('explorer_members_only'), ledger.key ? null : link('/signin', translate('sign_in')));
}

/// Renders the sentence that replaces what the node did not return. `missing` is the text for a thing that the ledger
/// does not have.
export function absenceNote(context: Context, absence: Absence, missing: string): HTMLElement {
  return absence === 'forbidden' ? forbiddenNote(context) : emptyState(missing);
}

/// Returns the whole number in `text`, or undefined if the text is anything else.
export function wholeNumber(text: string|null): number|undefined {
  return text !== null && /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}
