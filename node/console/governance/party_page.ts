// The page of a participant or an observer: its membership, measures and yearly figures, and its keys and settings.
import {Row, tablePage} from '../api/ledger';
import {isConfidential} from '../parts/confidentiality';
import {hasPartialTotals, isUnconnected} from '../parts/connection';
import {Child, h, link, replace} from '../ui/dom';
import {backLink, card, emptyState, facts, pageHead} from '../ui/layout';
import {alertBox, tag} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {capitalized, carats, count, day, translate, translateCount, translateName} from '../words/words';

import {labelOf, partyLink} from './cells';
import {Context, isForbidden} from './context';
import {liftedMeasures, measuresInForce} from './decision_lists';
import {eventButtons} from './event_forms';
import {List, listCards, ListTab, tabBar, tabOf} from './lists';
import {leavingEvents, membershipTag, partyTabs, roleName} from './participant_lists';

type Statistic = 'production'|'trade';

/// Renders a year's weight from the column `weight`, and the number of certificates from the column `certificates`.
/// The figure is marked if the year's statistics of this `kind` are incomplete, or if the ledger has only a part of the
/// participant's trade. A zero with such a mark is not a result, and reads "Not reported".
function figure(year: Row, kind: Statistic, weight: string, certificates = ''): Child {
  const isPartial = kind === 'trade' && year['coverage'] === 'partial';
  const isIncomplete = String(year['incomplete'] ?? '').includes(kind);
  const mark = isPartial ? translate('name_partial') : isIncomplete ? translate('name_incomplete') : '';
  if (year[weight] === undefined || (mark && year[weight] === 0))
    return h('span', {class: 'soft'}, translate('not_reported'));
  const counted =
      year[certificates] === undefined ? '' : translateCount('year_certificates', Number(year[certificates]));
  return [carats(year[weight]), h('small', {}, [counted, mark].filter(Boolean).join(' · '))];
}

function yearColumns({code = '', role}: Row, hasYearbook: boolean): Column<Row>[] {
  const yearCell = ({year = ''}: Row) =>
      hasYearbook ? link(tablePage('yearbook', {participant: code, year, limit: 1000}), year) : year;
  const amounts = (label: string, kind: Statistic, weight: string, certificates?: string): Column<Row> =>
      ({label: labelOf(label), isNumber: true, cell: (year) => figure(year, kind, weight, certificates)});
  const mined = amounts('produced_carats', 'production', 'mined_centicarats');
  const production = (year: Row) =>
      role === 'trader' && !year['mined_centicarats'] ? translate('no_mines') : mined.cell(year);
  return [
    {label: labelOf('year'), cell: yearCell}, {...mined, cell: production},
    amounts('exported_carats', 'trade', 'exported_centicarats', 'exports'),
    amounts('imported_carats', 'trade', 'imported_centicarats', 'imports')
  ];
}

/// Renders the yearly figures. A reader who may not see the ledger's totals gets the published statistics.
async function yearsCard({ledger}: Context, participant: Row): Promise<HTMLElement> {
  const code = String(participant['code']);
  const query = {participant: code, order: '-year'};
  const summary = await ledger.query('summary', query).catch((error: unknown) => {
    if (!isForbidden(error)) throw error;
  });
  const years = summary ?? await ledger.query('published', query);
  const links = [
    summary ? link(`/figures?participant=${code}`, translate('view_charts')) : null,
    isConfidential(ledger) ? link(tablePage('totals', {participant: code}), translate('table_totals')) : null
  ];
  const content = [
    hasPartialTotals(participant) ? alertBox('progress', translate('partial_totals')) : null,
    years.length === 0 ? emptyState(translate('no_yearly_figures')) :
                         dataTable(yearColumns(participant, summary !== undefined), years),
    summary?.length ? h('footer', {}, h('small', {}, translate('participant_book'))) : null
  ];
  return card(translate('yearly_figures'), content, links);
}

function membershipFacts(context: Context, party: Row): HTMLElement {
  const {code, role, kind, admitted, connected, withdrawn, left, successor, member_states: states} = party;
  return card(labelOf('membership'), facts([
                [labelOf('code'), code],
                [labelOf('role'), roleName(role)],
                [labelOf('kind'), kind && capitalized(translateName(String(kind)))],
                [labelOf('member_states'), Number(states) > 1 ? count(states) : null],
                [labelOf('admitted'), day(admitted)],
                [labelOf('connected'), day(connected)],
                [labelOf('left'), context.ledger.hasPassed(withdrawn ?? left) ? day(withdrawn ?? left) : null],
                [labelOf('successor'), successor && partyLink(context, String(successor))],
              ]));
}

const withoutEvents = (list: List): List => ({...list, events: []});

async function participantOverview(context: Context, participant: Row): Promise<Child> {
  const {ledger} = context;
  const {code = '', withdrawn} = participant;
  const [measures, years] =
      await Promise.all([ledger.query('measures', {target: code}), yearsCard(context, participant)]);
  const lists = [measuresInForce, liftedMeasures].filter(({arrange}) => arrange?.(measures, context).length);
  const isLeaving = withdrawn && !ledger.hasPassed(withdrawn);
  return [
    isLeaving ? alertBox('attention', translate('participant_leaving', {day: day(withdrawn)})) : null,
    isUnconnected(participant) ? alertBox('progress', translate('participant_unconnected')) : null,
    membershipFacts(context, participant), await listCards(context, lists.map(withoutEvents), String(code)), years
  ];
}

function tabsOf(participant: Row|undefined): ListTab[] {
  if (!participant) return partyTabs.slice(0, 2);
  return isUnconnected(participant) ? partyTabs.slice(0, 1) : partyTabs;
}

/// Shows the page of the participant or observer `code`. `tabId` overrides the tab in the URL.
export async function showParty(context: Context, page: HTMLElement, code: string, tabId?: string): Promise<void> {
  const participant = context.participants.find((row) => row['code'] === code);
  const party = participant ?? context.observers.find((row) => row['code'] === code);
  const back = backLink('/participants', translate('all_participants'));
  if (!party)
    return replace(
        page, back, pageHead(context.nameOf(code)), h('div', {class: 'card'}, emptyState(translate('not_a_party'))));
  const isOwn = context.ledger.key?.party === code;
  const all = tabsOf(participant);
  const tab = tabOf(all, tabId);
  const overview = () => participant ? participantOverview(context, participant) : membershipFacts(context, party);
  const content = tab.id === 'overview' ?
      await overview() :
      await listCards(context, isOwn ? tab.lists : tab.lists.map(withoutEvents), code);
  const status =
      participant ? membershipTag(participant, context) : tag('progress', translate('kind_observer'), 'info');
  replace(
      page, back,
      pageHead(context.nameOf(code), {status, actions: isOwn ? eventButtons(context, leavingEvents) : null}),
      all.length > 1 ? tabBar(`/participant/${code}`, all, tab) : null, content);
}
