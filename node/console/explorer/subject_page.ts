// The events of a participant, an office, a trader, a mining area or a licence:
// /explorer/KIND?participant=CODE&id=NAME.
import {searchPage, SubjectKind, subjectLabels, subjectPage} from '../frame/search';
import {stonesLink} from '../records/flow_links';
import {numberInAddress} from '../ui/address';
import {Child, link, replace} from '../ui/dom';
import {backLink, card, pageHead} from '../ui/layout';
import {redirect} from '../ui/router';
import {translate} from '../words/words';

import {Context, explanation, forbiddenNote, partyLink} from './context';
import {isAbsent, loadEventsOf} from './data';
import {eventList, eventPaging, rowsPerPage} from './tables';

/// Renders the links to the subject's own page and to its stones.
function onwardLinks(kind: SubjectKind, participant: string, id: string): Child {
  const details = (path: string) => link(`${path}/${encodeURIComponent(id)}`, translate('record_details'));
  const links = kind === 'participant' ? [details('/participant')] :
      kind === 'licence'               ? [details('/record/licence'), stonesLink('licence', id)] :
      kind === 'area'                  ? [stonesLink('zone', id, participant)] :
                                         [];
  for (const one of links) one.classList.add('btn');
  return links;
}

export async function showSubject(context: Context, page: HTMLElement, kind: SubjectKind): Promise<void> {
  const {ledger, nameOf, observers} = context;
  const address = new URLSearchParams(location.search);
  const id = address.get('id') ?? '';
  const hasUniqueId = kind === 'participant' || kind === 'licence';
  const participant = hasUniqueId ? '' : address.get('participant') ?? '';
  if (!id || (!hasUniqueId && !participant)) return page.isConnected ? redirect(searchPage(id)) : undefined;
  const to = numberInAddress('to');
  const cursor = {to: to ?? ledger.status.log_size, skip: numberInAddress('skip') ?? 0};
  const events = await loadEventsOf(ledger, [kind, participant, id].filter(Boolean).join('/'), rowsPerPage, cursor);
  const isObserver = kind === 'participant' && observers.some(({code}) => code === id);
  const lead = [
    translate(isObserver ? 'kind_observer' : subjectLabels[kind]),
    participant && [' · ', partyLink(context, participant)]
  ];
  const title = kind === 'participant' ? nameOf(id) : id;
  const show = (content: Child, actions?: Child, paging?: Child) => replace(
      page, backLink('/explorer', translate('nav_explorer')), pageHead(title, {lead, actions}),
      card(translate('events_title'), content), paging);
  if (isAbsent(events)) return show(forbiddenNote(context));
  const isSigner = kind === 'participant' || kind === 'office';
  show(
      [
        events.rows.length > 0 ? explanation(isSigner ? 'events_signed' : 'events_naming') : null,
        eventList(context, events.rows)
      ],
      onwardLinks(kind, participant, id),
      eventPaging(subjectPage(kind, participant, id), to === undefined, events.older));
}
