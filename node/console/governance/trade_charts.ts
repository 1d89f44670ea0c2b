// The ledger's trade for the selected participant and year: bar charts and a map, with links to the certificates.
import {isConfidential} from '../api/confidentiality';
import {Cell, ColumnName, Exact, groupBy, quartersOf, Query, Row, Selected, TableName, tablePage, withQuery} from '../api/ledger';
import {withPartialTotals} from '../api/unconnected';
import {Bar, bars, largestBars} from '../charts/chart';
import {Flow, flowMap, mapLines} from '../charts/map';
import {csvButton} from '../tables/table_view';
import {Child, h, link} from '../ui/dom';
import {card, emptyState} from '../ui/layout';
import {alertBox} from '../ui/status';
import {capitalized, count, moment, periodName, translate, translateName} from '../words/words';

import {labelOf} from './cells';
import {Context} from './context';
import {certificatesBehind, Direction} from './figure_records';
import {selectionName} from './selection';

/// Number of the map's largest routes that are also listed below it.
const routesListedMax = 8;

const caratsOf = (row: Row<'flows'>) => Number(row['centicarats']) / 100;
const sumOf = (rows: Row<'flows'>[]) => rows.reduce((sum, row) => sum + caratsOf(row), 0);

/// The charts of one selection.
export class TradeCharts {
  /// The participants of whose trade in the selected year the ledger has only a part.
  private partial: Cell[] = [];

  /// `span` is the period of each bar: "year" or "quarter".
  constructor(
      private readonly context: Context, private readonly selection: Selected,
      private readonly span: 'year'|'quarter') {}

  /// `width` is the available width in pixels.
  async render(width: number): Promise<Child> {
    const {participant} = this.selection;
    const whose = selectionName(this.context, this.selection);
    this.partial = await withPartialTotals(this.context.ledger, this.selection['year']);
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
  private tableFooter(conditions: Query<'flows'>): HTMLElement {
    return h(
        'footer', {class: 'row noprint'}, link(tablePage('flows', conditions), translate('figures_table')),
        h('span', {class: 'end'}, csvButton(this.context.ledger, 'flows', conditions)));
  }

  /// Renders the bar charts of exports or imports: by period, and by participant or trading partner.
  private async flowCard(flow: Direction): Promise<HTMLElement> {
    const {context: {ledger, nameOf}, selection, span} = this;
    const conditions = {...selection, flow};
    const party = selection['participant'] ? 'partner' : 'participant';
    const [times, parties] = await Promise.all([
      ledger.query('flows', {...conditions, sums: span, order: span}),
      ledger.query('flows', {...conditions, sums: party})
    ]);
    const partialMark = (code: Cell) => this.partial.includes(code) ? ` (${translate('name_partial')})` : '';
    const partyLink = (row: Row<'flows'>) => {
      const participant = String(row[party]);
      const address = withQuery('/figures', {...selection, participant});
      return [link(address, nameOf(participant)), party === 'participant' ? partialMark(participant) : ''];
    };
    const barOf = (row: Row<'flows'>, label: Child, column: ColumnName<'flows'>): Bar => ({
      label,
      value: caratsOf(row),
      records: certificatesBehind(flow, {...selection, [column]: String(row[column])})
    });
    // The ledger cannot tell a period without trade from one that it does not cover, so it shows no total of 0.
    if (times.length === 0)
      return card(translate(`figures_${flow}_unknown`), emptyState(translate('figures_no_trade')));
    const total = [
      translate(`figures_${flow}`, {carats: count(Math.round(sumOf(times)))}), partialMark(selection['participant'])
    ];
    const partner = translate(flow === 'export' ? 'paper_importer' : 'paper_exporter');
    return card(total, [
      bars(
          translateName(span), translate('carats'),
          times.map((row) => barOf(row, periodName(String(row[span])), span))),
      bars(
          party === 'partner' ? partner : labelOf(party), translate('carats'),
          largestBars(parties.map((row) => barOf(row, partyLink(row), party)))),
      this.tableFooter(conditions)
    ]);
  }

  private async mapCard(whose: string, width: number): Promise<Child> {
    const {context: {ledger, nameOf}, selection} = this;
    // With no participant selected, use only exports. Otherwise each route would appear as an export and as an import.
    const conditions: Query<'flows'> = selection['participant'] ? selection : {...selection, flow: 'export'};
    const {rows, more} = await ledger.table('flows', {
      ...conditions,
      sums: groupBy('flow', 'participant', 'partner'),
      order: '-centicarats',
      limit: mapLines(width)
    });
    const flows = rows.map((row): Flow => {
      const [participant, partner] = [String(row['participant']), String(row['partner'])];
      const [from, to] = row['flow'] === 'export' ? [participant, partner] : [partner, participant];
      return {from, to, carats: caratsOf(row)};
    });
    if (flows.length === 0) return null;
    const route = ({from, to, carats}: Flow, at: number): Bar => {
      const {flow, participant = '', partner = ''} = rows[at] ?? {};
      const records = certificatesBehind(flow as Direction, {...selection, participant, partner});
      return {label: translate('route', {exporter: nameOf(from), importer: nameOf(to)}), value: carats, records};
    };
    const part = more ? ` ${translate('figures_map_part', {count: rows.length})}` : '';
    return card(translate('figures_map'), [
      flowMap(`${translate('figures_map')}: ${whose}`, flows, nameOf, width),
      h('small', {class: 'pad'}, translate('figures_map_text'), part),
      bars(translate('figures_route'), translate('carats'), flows.slice(0, routesListedMax).map(route)),
      flows.length > routesListedMax ?
          h('small', {class: 'pad'}, translate('figures_routes_part', {count: routesListedMax})) :
          null,
      this.tableFooter(conditions)
    ]);
  }

  private otherTables(): HTMLElement {
    const {selection} = this;
    const {year, participant} = selection;
    const table = <T extends TableName, Q extends Query<T>>(name: T, query: Exact<T, Q>) =>
        link(tablePage<T, Q>(name, query), capitalized(translateName(name)));
    const links = [
      table('summary', selection), table('goods', selection),
      isConfidential(this.context.ledger) ?
          link(tablePage('totals', selection), translate('table_totals')) :
          table('dollars', {...participant ? {participant} : {}, ...quartersOf(year)}),
      link(withQuery('/indicators', selection), translate('odd_title'))
    ];
    const element = card(translate('figures_other_tables'), h('div', {class: 'pad row related'}, links));
    element.classList.add('noprint');
    return element;
  }
}
