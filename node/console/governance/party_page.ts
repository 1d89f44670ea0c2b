// The page of a participant or an observer: its membership, measures and yearly figures, and its keys and settings.
import {isConfidential} from '../api/confidentiality';
import {Cell, Row, tablePage, unlessForbidden, withQuery} from '../api/ledger';
import {isUnconnected, wasConnected, wasUnconnected} from '../api/unconnected';
import {notReported} from '../charts/chart';
import {subjectPage} from '../frame/search';
import {csvButton} from '../tables/table_view';
import {Child, h, link, replace} from '../ui/dom';
import {backLink, card, emptyState, facts, padded, pageHead} from '../ui/layout';
import {alertBox, tag} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {capitalized, carats, count, day, translate, translateCount, translateName} from '../words/words';

import {labelOf, partyLink} from './cells';
import {Context, seesOnlyOwnTrade} from './context';
import {liftedMeasures, measuresInForce} from './decision_lists';
import {eventButtons, paperReturnButton} from './event_forms';
import {certificatesBehind, Direction, reportsBehind} from './figure_records';
import {List, listCards, ListTab, tabBar, tabOf} from './lists';
import {currentTerritories, representedCountries} from './membership_overview';
import {leavingEvents, membershipTag, partyTabs, roleName} from './participant_lists';
import {PublishedCharts} from './published_charts';
import {visitDate, visitTag} from './review_lists';

type Statistic = 'production'|'trade';

/// Renders a year's weight from the column `weight`, and the number of certificates from the column `certificates`.
/// The figure is marked if the year's statistics of this `kind` are incomplete, or if the ledger has only a part of the
/// participant's trade. A zero with such a mark is not a result, and reads "Not reported".
function figure(
    year: Row<'summary'>, kind: Statistic, records: string, weight: keyof typeof year,
    certificates?: typeof weight): Child {
  const isPartial = kind === 'trade' && year['coverage'] === 'partial';
  const isIncomplete = String(year['incomplete'] ?? '').includes(kind);
  const mark = isPartial ? translate('name_partial') : isIncomplete ? translate('name_incomplete') : '';
  if (year[weight] === undefined || (mark && year[weight] === 0)) return notReported();
  const counted = !certificates || year[certificates] === undefined ?
      '' :
      translateCount('year_certificates', Number(year[certificates]));
  return [link(records, carats(year[weight])), h('small', {}, [counted, mark].filter(Boolean).join(' · '))];
}

/// Returns the columns for rows of the table `summary`. `tradeYears` are the years in which the participant has
/// certificates on the ledger. The trade of other years comes from its reports.
function yearColumns({code = '', role}: Row<'participants'>, tradeYears: Cell[]): Column<Row<'summary'>>[] {
  const yearCell = ({year = ''}: Row<'summary'>) =>
      link(tablePage('yearbook', {participant: code, year, limit: 1000}), year);
  const reports = ({year}: Row<'summary'>) => reportsBehind(String(code), String(year));
  const production = (row: Row<'summary'>) => role === 'trader' && !row['mined_centicarats'] ?
      translate('no_mines') :
      figure(row, 'production', reports(row), 'mined_centicarats');
  const trade = (direction: Direction) => (row: Row<'summary'>) => {
    const {year = ''} = row;
    const records = tradeYears.includes(year) ? certificatesBehind(direction, {participant: code, year}) : reports(row);
    return figure(row, 'trade', records, `${direction}ed_centicarats`, `${direction}s`);
  };
  return [
    {label: labelOf('year'), cell: yearCell}, {label: labelOf('produced_carats'), isNumber: true, cell: production},
    {label: labelOf('exported_carats'), isNumber: true, cell: trade('export')},
    {label: labelOf('imported_carats'), isNumber: true, cell: trade('import')}
  ];
}

/// Renders the yearly figures. A reader who may not see the ledger's totals gets the published statistics.
async function yearsCard(context: Context, participant: Row<'participants'>): Promise<HTMLElement> {
  const {ledger} = context;
  const selection = {participant: String(participant['code'])};
  const totals = await seesOnlyOwnTrade(context) ? undefined : await unlessForbidden(Promise.all([
    ledger.query('summary', {...selection, order: '-year'}), ledger.query('flows', {...selection, sums: 'year'})
  ]));
  const links = [
    link(withQuery('/figures', totals ? selection : {list: 'published', ...selection}), translate('view_charts')),
    totals && isConfidential(ledger) ? link(tablePage('totals', selection), translate('table_totals')) : null
  ];
  if (!totals) {
    const published = new PublishedCharts(context, await ledger.query('published', selection), selection, false);
    return card(translate('yearly_figures'), published.table(), links);
  }
  const [years, flows] = totals;
  const content = [
    wasUnconnected(participant) ? alertBox('progress', translate('partial_totals')) : null,
    years.length === 0 ? emptyState(translate('no_yearly_figures')) :
                         [
                           dataTable(yearColumns(participant, flows.map(({year}) => year)), years),
                           h('footer', {class: 'row'}, h('small', {}, translate('participant_book')),
                             h('span', {class: 'end'}, csvButton(ledger, 'summary', selection)))
                         ]
  ];
  return card(translate('yearly_figures'), content, links);
}

/// Renders the state of the participant's review visit, or null if the table `visits` has no row for it.
function visitCard(visit: Row<'visits'>|undefined): HTMLElement|null {
  if (!visit) return null;
  const content = facts([
    [labelOf('state'), visitTag(visit)],
    [translate('visit_last'), visitDate(visit, 'visited')],
    [translate('visit_next'), visitDate(visit, 'planned')],
  ]);
  return card(
      translate('nav_reviews'), content,
      link(`/reviews?participant=${visit['participant']}`, translate('reviews_view')));
}

/// `more` holds further pairs of a label and a value.
function membershipFacts(
    context: Context, party: Partial<Row<'participants'>&Row<'observers'>>, more: [string, Child][] = []): HTMLElement {
  const {code, role, kind, admitted, connected, disconnected, withdrawn, left, successor} = party;
  const content = facts([
    [labelOf('code'), code], [labelOf('role'), roleName(role)],
    [labelOf('kind'), kind && capitalized(translateName(String(kind)))], [labelOf('admitted'), day(admitted)],
    [labelOf('connected'), day(connected)], [labelOf('disconnected'), day(disconnected)],
    [labelOf('left'), context.ledger.hasPassed(withdrawn ?? left) ? day(withdrawn ?? left) : null],
    [labelOf('successor'), successor && partyLink(context, String(successor))], ...more
  ]);
  const events = link(subjectPage('participant', '', String(code)), translate('events_view'));
  return card(labelOf('membership'), content, wasConnected(party) ? events : null);
}

const withoutEvents = (list: List): List => ({...list, events: []});

async function participantOverview(context: Context, participant: Row<'participants'>): Promise<Child> {
  const {ledger} = context;
  const {code = '', withdrawn} = participant;
  const [measures, years, territories, [chair], visits] = await Promise.all([
    ledger.query('measures', {target: code}), yearsCard(context, participant), currentTerritories(context),
    ledger.query('chair'), unlessForbidden(ledger.query('visits', {participant: code}))
  ]);
  const office = (['chair', 'vice_chair', 'next_vice_chair'] as const).find((one) => chair?.[one] === code);
  const countries = representedCountries(participant, territories);
  const lists = [measuresInForce, liftedMeasures].filter(({arrange}) => arrange?.(measures, context).length);
  const isLeaving = withdrawn && !ledger.hasPassed(withdrawn);
  return [
    isLeaving ? alertBox('attention', translate('participant_leaving', {day: day(withdrawn)})) : null,
    isUnconnected(participant) ? alertBox('progress', translate('participant_unconnected')) : null,
    membershipFacts(context, participant, [[translate('participant_office'), office && labelOf(office)]]),
    countries ? card(translate('countries_represented'), padded(h('p', {}, countries))) : null,
    await listCards(context, lists.map(withoutEvents), String(code)), years, visitCard(visits?.[0])
  ];
}

/// Links to recent signatures by the root key, which should normally stay locked away.
async function rootKeyUses({ledger}: Context, participant: string): Promise<Child> {
  const {rows} = await unlessForbidden(ledger.sums('root_key_uses', {participant})) ?? {};
  const text = translate('root_key_uses', {count: count(rows)});
  return rows ? h('p', {}, link(tablePage('root_key_uses', {participant}), text)) : null;
}

function tabsOf(participant: Row<'participants'>|undefined): ListTab[] {
  if (!participant) return partyTabs.slice(0, 2);
  return wasConnected(participant) ? partyTabs : partyTabs.slice(0, 1);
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
  const actions =
      [participant && paperReturnButton(context, participant), isOwn ? eventButtons(context, leavingEvents) : null];
  replace(
      page, back, pageHead(context.nameOf(code), {status, actions}),
      all.length > 1 ? tabBar(`/participant/${code}`, all, tab) : null,
      tab.id === 'keys' && isOwn ? await rootKeyUses(context, code) : null, content);
}
