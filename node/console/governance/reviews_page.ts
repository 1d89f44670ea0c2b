// The page Reviews: which participants have been visited, and how the recommendations are progressing.
import {Row, tablePage, unlessForbidden} from '../api/ledger';
import {bars} from '../charts/chart';
import {Child, h, replace} from '../ui/dom';
import {card, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {capitalized, count, translate, translateName} from '../words/words';

import {headlineFigures, labelOf} from './cells';
import {Context} from './context';
import {List, listCards} from './lists';
import {publicRecommendations, publicReviews, recommendations, recommendationStates, reviews, visits, visitState} from './review_lists';
import {currentSelection, selectionForm} from './selection';

/// Renders the headline figures. While no round of visits is open, no visit can be outstanding.
function visitTotals(rows: Row<'visits'>[], round: Row<'review_round'>|undefined): HTMLElement {
  const counted = (isCounted: (row: Row<'visits'>) => unknown) => count(rows.filter(isCounted).length);
  const isRoundOpen = round !== undefined || rows.some((row) => visitState(row) === 'outstanding');
  return headlineFigures([
    [
      translate('visits_made'),
      translate('visits_share', {count: counted(({visited}) => visited), all: count(rows.length)})
    ],
    [translate('visits_planned'), counted(({planned}) => planned)],
    [translate('visits_outstanding'), isRoundOpen ? counted((row) => visitState(row) === 'outstanding') : null],
    [translate('visits_round'), round && count(round['round'])],
  ]);
}

/// Renders the number of recommendations in each state, or null if there are none.
async function progressChart(
    {ledger}: Context, table: 'recommendations'|'public_recommendations',
    conditions: {owner?: string}): Promise<HTMLElement|null> {
  const counts = await unlessForbidden(ledger.query(table, {...conditions, sums: 'state'})) ?? [];
  if (counts.length === 0) return null;
  const barOf = (state: string) => ({
    label: capitalized(translateName(state)),
    value: Number(counts.find((row) => row['state'] === state)?.['rows'] ?? 0),
    records: tablePage(table, {...conditions, state})
  });
  return card(translate('recommendations_progress'), [
    bars(labelOf('state'), translate('list_recommendations'), recommendationStates.map(barOf)),
    h('footer', {}, h('small', {}, translate('recommendations_verified')))
  ]);
}

async function sections(context: Context, readsRecords: boolean, participant: string|undefined): Promise<Child> {
  const reviewList: List = {...readsRecords ? reviews : publicReviews, partyColumn: 'participant'};
  const recommendationList: List = {...readsRecords ? recommendations : publicRecommendations, partyColumn: 'owner'};
  const [[visitCard, reviewCard, recommendationCard], chart] = await Promise.all([
    listCards(context, [visits, reviewList, recommendationList], participant),
    progressChart(
        context, readsRecords ? 'recommendations' : 'public_recommendations', participant ? {owner: participant} : {})
  ]);
  const notice = readsRecords ? null : alertBox('progress', translate('reviews_restricted'));
  return [notice, visitCard, reviewCard, chart, recommendationCard];
}

export async function showReviewsPage(context: Context, page: HTMLElement): Promise<void> {
  const {ledger} = context;
  const [visited, [round], full] = await Promise.all([
    unlessForbidden(ledger.query('visits')), unlessForbidden(ledger.query('review_round')).then((rows) => rows ?? []),
    unlessForbidden(ledger.query('recommendations', {limit: 1}))
  ]);
  const place = h('div', {class: 'stack'}, h('p', {class: 'soft'}, translate('loading')));
  const draw = async () => {
    const address = location.search;
    const content = await sections(context, full !== undefined, currentSelection()['participant']?.toString());
    if (location.search === address) replace(place, content);  // otherwise the selection changed during the requests
  };
  replace(
      page, pageHead(translate('nav_reviews'), {lead: translate('reviews_lead')}),
      visited && visitTotals(visited, round), selectionForm(context, undefined, draw), place);
  await draw();
}
