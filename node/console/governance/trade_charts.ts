// The page Statistics: bar charts and a map for the selected participant and year, with links to the underlying tables.
import {Query, Row, tablePage} from '../api/ledger';
import {bars, Figure} from '../charts/chart';
import {Flow, flowMap, mapLines} from '../charts/map';
import {isConfidential} from '../parts/confidentiality';
import {hasPartialTotals} from '../parts/connection';
import {csvButton} from '../parts/table_view';
import {Child, h, link, replace} from '../ui/dom';
import {card, emptyState, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {capitalized, carats, count, moment, periodName, translate, translateName} from '../words/words';

import {labelOf, ListColumn, partyColumn, textColumn} from './cells';
import {Context, isForbidden} from './context';
import {List, listCards, relatedPages} from './lists';
import {currentSelection, selectionForm, tradeYears, withSelection} from './selection';

/// Number of participants that get their own bar in a chart. All participants with less trade share one bar.
const partiesMax = 12;
/// Number of the map's largest routes that are also listed below it.
const routesListedMax = 8;

const caratsOf = (row: Row) => Number(row['centicarats']) / 100;
const sumOf = (rows: Row[]) => rows.reduce((sum, row) => sum + caratsOf(row), 0);

function largest(rows: Row[], name: (row: Row) => Child): Figure[] {
  const others = rows.slice(partiesMax);
  const shown = rows.slice(0, partiesMax).map((row): Figure => [name(row), caratsOf(row)]);
  return others.length > 0 ? [...shown, [translate('figures_others', {count: others.length}), sumOf(others)]] : shown;
}

/// The charts of one selection.
class TradeCharts {
  /// The participants of whose trade in the selected year the ledger has only a part.
  private readonly partial: Row[string][];

  /// `span` is the period of each bar: "year" or "quarter".
  constructor(private readonly context: Context, private readonly selection: Query, private readonly span: string) {
    this.partial = context.participants.filter((row) => hasPartialTotals(row, selection['year'])).map(({code}) => code);
  }

  /// `width` is the available width in pixels.
  async render(width: number): Promise<Child> {
    const {participant, year} = this.selection;
    const whose = [
      participant ? this.context.nameOf(String(participant)) : translate('all_participants'),
      year ?? translate('all_years')
    ].join(' · ');
    const [exported, imported, map] =
        await Promise.all([this.flowCard('export'), this.flowCard('import'), this.mapCard(whose, width)]);
    const isPartial = participant ? this.partial.includes(participant) : this.partial.length > 0;
    return [
      h('p', {class: 'soft'}, `${whose} · ${moment(this.context.ledger.status.ledger_time)}`),
      isPartial ? alertBox('progress', translate('partial_totals')) : null,
      h('div', {class: 'cols'}, exported, imported), map, this.otherTables()
    ];
  }

  /// Renders a link to a chart's underlying table, and a button that downloads it.
  private tableFooter(conditions: Query): HTMLElement {
    return h(
        'footer', {class: 'row noprint'}, link(tablePage('flows', conditions), translate('figures_table')),
        h('span', {class: 'end'}, csvButton(this.context.ledger, 'flows', conditions)));
  }

  /// Renders the bar charts of exports or imports: by period, and by participant or trading partner.
  private async flowCard(flow: 'export'|'import'): Promise<HTMLElement> {
    const {context: {ledger, nameOf}, selection, span} = this;
    const conditions = {...selection, flow};
    const party = selection['participant'] ? 'partner' : 'participant';
    const [times, parties] = await Promise.all([
      ledger.query('flows', {...conditions, sums: span, order: span}),
      ledger.query('flows', {...conditions, sums: party, order: '-centicarats'})
    ]);
    const partialMark = (code: Row[string]) => this.partial.includes(code) ? ` (${translate('name_partial')})` : '';
    const partyLink = (row: Row) => {
      const participant = String(row[party]);
      const address = withSelection('/figures', {...selection, participant});
      return [link(address, nameOf(participant)), party === 'participant' ? partialMark(participant) : ''];
    };
    const mark = partialMark(selection['participant']);
    const total = [translate(`figures_${flow}`, {carats: count(Math.round(sumOf(times)))}), mark];
    if (times.length === 0)
      return card(mark ? translate(`figures_${flow}_unknown`) : total, emptyState(translate('figures_no_trade')));
    const partner = translate(flow === 'export' ? 'paper_importer' : 'paper_exporter');
    return card(total, [
      bars(
          translateName(span), translate('carats'), times.map((row) => [periodName(String(row[span])), caratsOf(row)])),
      bars(party === 'partner' ? partner : labelOf(party), translate('carats'), largest(parties, partyLink)),
      this.tableFooter(conditions)
    ]);
  }

  private async mapCard(whose: string, width: number): Promise<Child> {
    const {context: {ledger, nameOf}, selection} = this;
    // With no participant selected, use only exports. Otherwise each route would appear as an export and as an import.
    const conditions: Query = selection['participant'] ? selection : {...selection, flow: 'export'};
    const {rows, more} = await ledger.table(
        'flows', {...conditions, sums: 'flow,participant,partner', order: '-centicarats', limit: mapLines(width)});
    const flows = rows.map((row): Flow => {
      const [participant, partner] = [String(row['participant']), String(row['partner'])];
      const [from, to] = row['flow'] === 'export' ? [participant, partner] : [partner, participant];
      return {from, to, carats: caratsOf(row)};
    });
    if (flows.length === 0) return null;
    const route = ({from, to, carats: weight}: Flow):
        Figure => [translate('route', {exporter: nameOf(from), importer: nameOf(to)}), weight];
    const part = more ? ` ${translate('figures_map_part', {count: rows.length})}` : '';
    return card(translate('figures_map'), [
      flowMap(`${translate('figures_map')}: ${whose}`, flows, nameOf, width),
      h('small', {class: 'pad'}, translate('figures_map_text'), part),
      bars(translate('figures_route'), translate('carats'), flows.slice(0, routesListedMax).map(route)),
      this.tableFooter(conditions)
    ]);
  }

  private otherTables(): HTMLElement {
    const {selection} = this;
    const {year, participant} = selection;
    const quarters: Query = year ? {'quarter.from': `${year}Q1`, 'quarter.to': `${year}Q4`} : {};
    const table = (name: string, query: Query) => link(tablePage(name, query), capitalized(translateName(name)));
    const links = [
      table('summary', selection), table('goods', selection),
      isConfidential(this.context.ledger) ? link(tablePage('totals', selection), translate('table_totals')) :
                                            table('dollars', {...participant ? {participant} : {}, ...quarters}),
      link(withSelection('/indicators', selection), translate('odd_title'))
    ];
    const element = card(translate('figures_other_tables'), h('div', {class: 'pad row related'}, links));
    element.classList.add('noprint');
    return element;
  }
}

function publishedWeight(name: string, label: string): ListColumn {
  const cell = (row: Row) => row[name] === undefined ? translate('not_reported') : carats(row[name]);
  return () => ({label: labelOf(label), isNumber: true, cell});
}

/// What everyone may read on a network whose trade is for members only.
const publishedStatistics: List = {
  name: 'published',
  table: 'published',
  query: {order: '-year'},
  columns: [
    partyColumn('participant'), textColumn('year'), publishedWeight('mined_centicarats', 'produced_carats'),
    publishedWeight('exported_centicarats', 'exported_carats'),
    publishedWeight('imported_centicarats', 'imported_carats')
  ]
};

async function showPublished(context: Context, page: HTMLElement, whyNoCharts: string): Promise<void> {
  replace(
      page, pageHead(translate('nav_figures'), {lead: translate('figures_published_lead')}),
      await listCards(context, [publishedStatistics]), card(translate('figures_map'), emptyState(whyNoCharts)));
}

export async function showTradeCharts(context: Context, page: HTMLElement): Promise<void> {
  let years: string[];
  try {
    years = await tradeYears(context);
  } catch (error) {
    if (!isForbidden(error)) throw error;
    return showPublished(context, page, error.message);
  }
  const place = h('div', {class: 'stack'}, h('p', {class: 'soft'}, translate('loading')));
  const draw = async () => {
    const address = location.search;
    const selection = currentSelection();
    const span = selection['year'] || years.length < 2 ? 'quarter' : 'year';
    const content = await new TradeCharts(context, selection, span).render(place.clientWidth);
    if (location.search === address) replace(place, content);  // otherwise the selection changed during the requests
  };
  replace(
      page, pageHead(translate('nav_figures'), {lead: translate('figures_text')}), relatedPages(context, 'figures'),
      selectionForm(context, years, draw), place);
  await draw();
}
