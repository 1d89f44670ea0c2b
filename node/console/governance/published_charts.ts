// The published statistics of the selected participant and year, as charts and a table. Each figure links to a narrower
// selection, down to the reports of one participant for one year.
import {isConfidential} from '../api/confidentiality';
import {AnyTable, Row, Selected, tablePage, withQuery} from '../api/ledger';
import {Bar, bars, largestBars, notReported} from '../charts/chart';
import {Standing, statusLegend, statusText} from '../tables/table_cells';
import {csvButton} from '../tables/table_view';
import {Child, h, link} from '../ui/dom';
import {card, emptyState} from '../ui/layout';
import {Column, dataTable} from '../ui/table';
import {carats, dollars, language, periodName, translate, translateCount} from '../words/words';

import {labelOf} from './cells';
import {Context} from './context';
import {certificatesBehind, reportsBehind} from './figure_records';
import {Figure, figureOf, periodsOf, quantities, Quantity} from './published_figures';
import {selectionName} from './selection';

/// A year or a participant within the selection.
interface Line {
  label: string;
  selection: Selected;
  rows: Row<'published'>[];
}

const titleOf = (quantity: Quantity) => labelOf(`${quantity === 'mined' ? 'produced' : quantity}_carats`);
const addressOf = ({selection}: Line) => withQuery('/figures', {list: 'published', ...selection});

export class PublishedCharts {
  private readonly rows: Row<'published'>[];
  /// The participants of the selected year, or else the years.
  private readonly lines: Line[];

  /// `published` holds at least the selected rows of that table. `readsRecords` is true if the reader may see all
  /// reports and certificates.
  constructor(
      private readonly context: Context, published: Row<'published'>[], private readonly selection: Selected,
      private readonly readsRecords: boolean) {
    this.rows = published.filter(
        (row) => Object.entries(selection).every(([name, value]) => row[name as keyof Selected] === value));
    this.lines = selection['year'] ? this.participantLines() : this.yearLines();
  }

  /// Renders the charts, the table and their legend.
  render(): Child {
    const {participant, year} = this.selection;
    const table = card(selectionName(this.context, this.selection), this.table());
    if (this.rows.length === 0) return table;
    const figures = this.rows.flatMap((row) => quantities.map((quantity) => figureOf([row], quantity)));
    return [
      participant && year ? null :
                            h('div', {class: 'published-charts'}, quantities.map((quantity) => this.chart(quantity))),
      table, h('p', {class: 'soft'}, translate('published_legend')),
      statusLegend(figures.map((one) => this.shownStanding(one))),
      figures.some(({isAdjusted}) => isAdjusted) ? h('p', {class: 'soft'}, translate('total_adjusted_text')) : null
    ];
  }

  /// Renders the table and its download, as the content of a card.
  table(): Child {
    const {participant, year} = this.selection;
    if (this.rows.length === 0) return emptyState(translate('published_none'));
    if (participant && year) return [this.reportsTable(), this.footer()];
    const first: Column<Line> = {
      label: labelOf(year ? 'participant' : 'year'),
      isUnlabelled: true,
      cell: (line) => link(addressOf(line), line.label),
      ...year ? {total: translate('all_participants')} : {}
    };
    return [
      dataTable([first, ...quantities.map((quantity) => this.figureColumn(quantity))], this.lines), this.footer()
    ];
  }

  /// Returns the participants that were members during the selection's year.
  private participantsOf({year}: Selected): Row<'participants'>[] {
    return this.context.participants.filter(
        ({admitted = '', withdrawn = '9'}) =>
            String(admitted).slice(0, 4) <= String(year) && String(withdrawn) >= `${year}-01-02`);
  }

  /// Returns a line for each year with figures, newest first.
  private yearLines(): Line[] {
    const years = [...new Set(this.rows.map(({year}) => String(year)))].sort().reverse();
    return years.map((year) => ({
                       label: year,
                       selection: {...this.selection, year},
                       rows: this.rows.filter((row) => row['year'] === year)
                     }));
  }

  /// Returns a line for each participant of the selected year, so that those without a report are named too.
  private participantLines(): Line[] {
    const year = String(this.selection['year']);
    const {nameOf} = this.context;
    const members = this.participantsOf(this.selection).map(({code}) => String(code));
    const lineOf = (participant: string): Line => ({
      label: nameOf(participant),
      selection: {participant, year},
      rows: this.rows.filter((row) => row['participant'] === participant)
    });
    const codes = new Set([...members, ...this.rows.map(({participant}) => String(participant))]);
    return [...codes].map(lineOf).sort((one, other) => one.label.localeCompare(other.label, language));
  }

  /// Returns null if there is no bar to draw. The table then tells a reported zero from a missing figure.
  private chart(quantity: Quantity): HTMLElement|null {
    const barOf = (line: Line): Bar => {
      const {centicarats, isIncomplete, reporters} = figureOf(line.rows, quantity);
      // A year's total must not look like a fall in trade when fewer participants have reported.
      const lacksReports = !line.selection['participant'] && reporters > 0 &&
          this.participantsOf(line.selection)
              .some(
                  ({code, role}) => (quantity !== 'mined' || role !== 'trader') &&
                      !line.rows.some(
                          (row) => row['participant'] === code && row[`${quantity}_centicarats`] !== undefined));
      const label = [line.label, isIncomplete || lacksReports ? h('small', {}, translate('name_incomplete')) : null];
      return {label, value: centicarats === undefined ? undefined : centicarats / 100, records: addressOf(line)};
    };
    const all = this.lines.map(barOf);
    if (!all.some(({value}) => value)) return null;
    const [breakdown, shown] = this.selection['year'] ? ['participant', largestBars(all)] : ['year', all.reverse()];
    return card(titleOf(quantity), bars(labelOf(breakdown), translate('carats'), shown));
  }

  private figureColumn(quantity: Quantity): Column<Line> {
    const cell = (line: Line) => this.figureCell(line.rows, quantity, line.selection['participant'], addressOf(line));
    const total = this.selection['year'] ? {total: this.figureCell(this.rows, quantity)} : {};
    return {label: titleOf(quantity), isNumber: true, cell, ...total};
  }

  /// With plaintext values nothing is proven, so only a withheld value needs its status.
  private shownStanding({status, unchecked}: Figure): Standing {
    return {status: isConfidential(this.context.ledger) || status === 'held_back' ? status : undefined, unchecked};
  }

  /// Returns the lines about a figure's value. `row` is its only row, unless the figure adds up several.
  private valueLines(figure: Figure, quantity: Quantity, row: Row<AnyTable>|undefined): string[] {
    const standing = this.shownStanding(figure);
    if (figure.cents !== undefined) {
      const restated = row?.[`reported_${quantity.replace(/ed$/, '')}_centicarats`];
      const valued = row?.[`${quantity}_part_centicarats`];
      return [
        [dollars(figure.cents), figure.isAdjusted && translate('total_adjusted'), statusText(standing)]
            .filter(Boolean)
            .join(' · '),
        valued === undefined || valued === figure.centicarats ? '' :
                                                                translate('published_valued', {carats: carats(valued)}),
        restated === undefined ? '' : translate('published_restated', {carats: carats(restated)})
      ];
    }
    const why = standing.status === 'held_back' || standing.status === 'partial' ? `total_${standing.status}` as const:
        row ? 'total_not_reported' :
              'name_incomplete';
    return [translate('published_value', {status: translate(why)})];
  }

  /// Renders the weight, and below it the value and the figure's limits. Without `participant`, the figure is a total.
  private figureCell(rows: Row<'published'>[], quantity: Quantity, participant?: string|number, address?: string):
      Child {
    const figure = figureOf(rows, quantity);
    const {centicarats, reporters, isIncomplete} = figure;
    if (reporters === 0) {
      const role = this.context.participants.find(({code}) => code === participant)?.['role'];
      return quantity === 'mined' && role === 'trader' ? h('span', {class: 'soft'}, translate('no_mines')) :
                                                         notReported();
    }
    const value = this.valueLines(figure, quantity, participant ? rows[0] : undefined);
    const limits = [
      participant ? '' : translateCount('published_reporters', reporters),
      isIncomplete ? translate('published_part') : ''
    ];
    const weight = centicarats === undefined ? notReported() : carats(centicarats);
    return [
      address ? link(address, weight) : weight,
      [...value, ...limits].map((text) => text ? h('small', {class: 'figure-note'}, text) : null)
    ];
  }

  /// Renders the figures of one participant and year, each with the reports and certificates behind it.
  private reportsTable(): HTMLElement {
    const {rows: [row = {} as Row<'published'>], selection, readsRecords} = this;
    const participant = String(selection['participant']);
    const report = (period: string) =>
        h('li', {},
          readsRecords ? link(`/record/statistics/${participant}-${period}`, periodName(period)) : periodName(period));
    const certificates = (quantity: Quantity) => quantity === 'mined' ?
        null :
        link(
            certificatesBehind(quantity === 'exported' ? 'export' : 'import', selection),
            translate('published_certificates'));
    const columns: Column<Quantity>[] = [
      {label: labelOf('kind'), isUnlabelled: true, cell: (quantity) => h('b', {}, titleOf(quantity))}, {
        label: translate('published_figure'),
        isNumber: true,
        cell: (quantity) => this.figureCell([row], quantity, participant)
      },
      {
        label: translate('published_reports'),
        cell: (quantity) =>
            periodsOf(row, quantity).length > 0 ? h('ul', {}, periodsOf(row, quantity).map(report)) : null
      },
      ...readsRecords ? [{label: translate('nav_certificates'), cell: certificates}] : []
    ];
    return dataTable(columns, [...quantities]);
  }

  private footer(): HTMLElement {
    const {context: {ledger}, selection} = this;
    const {participant, year} = selection;
    const versions =
        this.readsRecords && participant && year ? reportsBehind(String(participant), String(year)) : undefined;
    return h(
        'footer', {class: 'row related noprint'}, link(tablePage('published', selection), translate('all_columns')),
        versions ? link(versions, translate('table_of_vintages')) : null,
        h('span', {class: 'end'}, csvButton(ledger, 'published', selection)));
  }
}
