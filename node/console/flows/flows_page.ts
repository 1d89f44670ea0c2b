// The flows by origin: totals, a chart and a table of the node's `origin_flows`.
import type {FlowSummary} from 'generated/api';

import {ColumnName, groupBy, Ledger, Row, Table, unlessRefused} from '../api/ledger';
import {namesByCode} from '../api/participant_names';
import {PagedQuery, pagedQuery, pagingFooter} from '../queue/paging';
import {certificateLink} from '../records/certificate_link';
import {addressWith, flowsPath, stonesLink} from '../records/flow_links';
import {isOriginGroup} from '../records/origins';
import {choiceInAddress} from '../ui/address';
import {Child, h, link, replace} from '../ui/dom';
import {showLoaded} from '../ui/failures';
import {card, pageHead, tabs} from '../ui/layout';
import {alertBox, tag} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {amount, carats, count, percent, translate} from '../words/words';

import {columnOf, conditionsOf, currentFilters, Dimension, dimensionLabels, dimensions, filterForm, valueName} from './flow_filters';
import {coverageNotice, emptyCard, methodCard, sheetButton, unverifiedNote, whyRefused} from './shared_parts';
import {groupedBy, largestFirst, sumOf, Weight, WeightBar, weightCell, weightChart, weightFigure} from './weights';

const pageRows = 25;
/// Origins can form any number of undivided groups. If there are more than this, they share one bar.
const groupBarsMax = 8;

const groupTag = () => h('div', {}, tag('waiting', translate('flows_undivided'), 'info'));

/// A node of release 0.5.0 sends no summary.
type FlowTable = Table<Row<'origin_flows'>>&{summary?: FlowSummary};

function unknownFigure(summary?: FlowSummary): Child {
  if (!summary?.all_centicarats) return null;
  const share = {percent: percent(summary.unknown_basis_points), weight: carats(summary.all_centicarats)};
  return weightFigure(
      'flows_unknown', {counted: summary.unknown_centicarats, possible: summary.possibly_unknown_centicarats},
      h('small', {}, translate('flows_unknown_share', share)));
}

function presentedTwiceNotice(summary?: FlowSummary): Child {
  if (!summary?.presented_twice_certificates) return null;
  const unnamed = summary.presented_twice_certificates - summary.presented_twice_ids.length;
  return alertBox(
      'attention', translate('flows_presented_twice', {weight: carats(summary.presented_twice_centicarats)}),
      h('p', {class: 'row'}, summary.presented_twice_ids.map((id) => certificateLink(id)),
        unnamed > 0 ? translate('chain_concern_more', {count: count(unnamed)}) : null));
}

/// The results for the URL at the time of construction.
class FlowResults {
  private readonly filters = currentFilters();
  private readonly paging: PagedQuery = pagedQuery(pageRows);
  private readonly names: Map<string, string>;
  /// What the chart divides by: the reader's choice, or else the first dimension without a filter.
  private readonly by: Dimension;

  constructor(private readonly ledger: Ledger, participants: Row<'participants'>[]) {
    this.names = namesByCode(participants);
    this.by = choiceInAddress('by', dimensions) ?? dimensions.find((name) => !this.filters[name]) ?? 'period';
  }

  /// Throws Refusal.
  async render(): Promise<Child> {
    const {ledger, filters, paging: {limit, offset}} = this;
    const conditions = conditionsOf(filters);
    const grouping =
        new Set<ColumnName<'origin_flows'>>([columnOf(this.by), ...filters.origin ? ['origin' as const] : []]);
    // The node calculates one query at a time, so parallel requests would gain nothing.
    const sums = await ledger.query('origin_flows', {...conditions, sums: groupBy(...grouping)});
    const coverage = await coverageNotice(ledger, filters.period.slice(0, 4) || undefined);
    const {rows, height, summary}: FlowTable =
        await ledger.table('origin_flows', {...conditions, order: '-centicarats', limit, offset});
    // Goods of unknown origin may hold the stones of an origin that no shipment declares.
    const hasUnknown = summary?.unknown_centicarats || summary?.possibly_unknown_centicarats;
    if (sums.length === 0)
      return [hasUnknown ? this.totals(sums, summary) : this.whyEmpty(), this.onwardLinks(), coverage];
    const table = card(
        translate('flows_table'),
        [dataTable(this.columns(), rows), pagingFooter(this.paging, rows.length, sumOf(sums, 'rows'))],
        sheetButton(ledger, 'origin_flows', conditions));
    table.id = 'flow-rows';
    // A reader who turns a page wants the next rows, and not the chart again.
    const chart = offset === 0 ? this.chart(sums) : null;
    return [
      this.totals(sums, summary), presentedTwiceNotice(summary), this.onwardLinks(), coverage, unverifiedNote(height),
      chart, table, methodCard('flows_note_counted')
    ];
  }

  private whyEmpty(): HTMLElement {
    if (!Object.values(this.filters).some(Boolean)) return emptyCard(translate('flows_none'));
    return emptyCard(translate('figures_no_trade'), link('/flows', translate('list_clear_filters')));
  }

  /// Adds up rows. With a filter by origin, the groups that only include that origin are kept apart.
  private weightsOf(rows: Row<'origin_flows'>[]): {shipped: Weight, confirmed: Partial<Weight>} {
    const isCounted = ({origin}: Row<'origin_flows'>) => !this.filters.origin || origin === this.filters.origin;
    const [counted, possible] = [rows.filter(isCounted), rows.filter((row) => !isCounted(row))];
    const parts = (column: ColumnName<'origin_flows'>) =>
        ({counted: sumOf(counted, column), possible: sumOf(possible, column)});
    return {
      shipped: {...parts('centicarats'), allocated: sumOf(counted, 'allocated_centicarats')},
      confirmed: parts('confirmed_centicarats')
    };
  }

  private totals(sums: Row<'origin_flows'>[], summary?: FlowSummary): HTMLElement {
    const {filters, names} = this;
    const described = (name: Dimension) => translate(
        'table_condition', {name: translate(dimensionLabels[name]), value: valueName(name, filters[name], names)});
    const title = dimensions.filter((name) => filters[name]).map(described).join(' · ');
    const {shipped, confirmed} = this.weightsOf(sums);
    const figures =
        h('dl', {id: 'flow-totals', class: 'stats'},
          weightFigure('flows_shipped', shipped, h('small', {}, translate('flows_each_border'))),
          weightFigure('flows_confirmed', confirmed), unknownFigure(summary));
    return card(title || translate('flows_all'), figures, title && link('/flows', translate('list_clear_filters')));
  }

  private onwardLinks(): Child {
    const {origin, exporter, importer} = this.filters;
    if (isOriginGroup(origin)) return null;
    const unknown = link(flowsPath({...this.filters, origin: 'unknown'}), translate('flows_view_unknown'));
    return h(
        'p', {class: 'row related noprint'}, origin ? stonesLink('origin', origin) : null,
        link(addressWith('/certificates', {mined_in: origin, exporter, importer}), translate('flows_certificates')),
        origin && origin !== 'unknown' ? unknown : null);
  }

  private bar(label: Child, rows: Row<'origin_flows'>[]): WeightBar {
    const {shipped, confirmed} = this.weightsOf(rows);
    return {label, weight: shipped, beside: weightCell(confirmed)};
  }

  /// Every country has its own bar, however small, because its label is the way to its flows.
  private bars(sums: Row<'origin_flows'>[]): WeightBar[] {
    const {by, filters, names} = this;
    const all = groupedBy(sums, columnOf(by)).sort(([one], [other]) => one.localeCompare(other));
    const single = all.filter(([value]) => !isOriginGroup(value)).map(([value, rows]) => {
      const label = link(flowsPath({...filters, [by]: value}), valueName(by, value, names));
      return this.bar(label, rows);
    });
    if (by === 'period') return single;
    const groups = all.filter(([value]) => isOriginGroup(value));
    const undivided = groups.length > groupBarsMax ?
        [this.bar(translate('flows_groups', {count: count(groups.length)}), groups.flatMap(([, rows]) => rows))] :
        groups.map(([value, rows]) => this.bar([valueName(by, value, names), groupTag()], rows));
    return [...single.sort(largestFirst), ...undivided.sort(largestFirst)];
  }

  private chart(sums: Row<'origin_flows'>[]): HTMLElement {
    const tab = (by: Dimension) =>
        ({address: flowsPath({...this.filters, by}), text: translate(`flows_by_${by}`), isCurrent: by === this.by});
    const headings =
        [translate(dimensionLabels[this.by]), translate('flows_shipped_ct'), translate('flows_confirmed_ct')];
    return h(
        'section', {id: 'flow-chart', class: 'card'}, h('h2', {class: 'sr'}, translate(`flows_by_${this.by}`)),
        tabs(translate('page_sections'), dimensions.map(tab)), weightChart(headings, this.bars(sums)));
  }

  private columns(): Column<Row<'origin_flows'>>[] {
    const named = (name: Dimension, mark?: (row: Row<'origin_flows'>) => Child): Column<Row<'origin_flows'>> => ({
      label: translate(dimensionLabels[name]),
      cell: (row) => [valueName(name, String(row[columnOf(name)]), this.names), mark?.(row)]
    });
    const shipped = (row: Row<'origin_flows'>) =>
        weightCell({counted: Number(row['centicarats']), allocated: Number(row['allocated_centicarats'])});
    return [
      named('origin', ({origin}) => isOriginGroup(String(origin)) ? groupTag() : null),
      named('exporter', ({coverage}) => coverage ? h('small', {}, translate('flows_partial')) : null),
      named('importer'),
      named('period'),
      {label: translate('flows_shipped_ct'), cell: shipped, isNumber: true},
      {label: translate('flows_confirmed_ct'), cell: (row) => amount(row['confirmed_centicarats']), isNumber: true},
    ];
  }
}

/// Shows the flows that the URL selects. Throws Refusal.
export async function showFlows(ledger: Ledger, page: HTMLElement): Promise<void> {
  const [participants, traded] = await Promise.all([
    ledger.query('participants'),
    unlessRefused(ledger.query('flows', {flow: 'export', sums: 'quarter', order: '-quarter'}), undefined)
  ]);
  const results = h('div', {class: 'stack'}, h('p', {class: 'soft'}, translate('loading')));
  const announcement = h('p', {class: 'sr', role: 'status'});
  // An arrow key changes a filter at each press. Only the last of the changes during a calculation starts another.
  let latest: Promise<Child> = Promise.resolve(null);
  const load = () => {
    const render = () => own === latest ? new FlowResults(ledger, participants).render() : null;
    const own: Promise<Child> = latest.then(render, render).catch((error) => whyRefused(ledger, error));
    latest = own;
    return own;
  };
  const draw = () => showLoaded(results, load);
  // The focus stays in the filter, so a screen reader would not notice the new result.
  const announce = () => replace(announcement, results.querySelector<HTMLElement>('.stats,.empty')?.innerText);
  const quarters = traded?.map(({quarter}) => String(quarter));
  replace(
      page, pageHead(translate('flows_title'), {lead: translate('flows_lead')}),
      quarters && filterForm(namesByCode(participants), quarters, () => void draw().then(announce)), results,
      announcement);
  await draw();
}
