// Leads forward from an origin, a mining zone or a licence to every record in the node's `holdings`.
import {Cell, groupBy, Ledger, Query, responseRowsMax, Row, Sum} from '../api/ledger';
import {namesByCode} from '../api/participant_names';
import {chipsIfAny} from '../concerns/chips';
import {Concern} from '../concerns/concern';
import {downloadNote} from '../concerns/download_note';
import {Assessments, loadConcerns} from '../concerns/load';
import {concernPanel} from '../concerns/panel';
import {isSameArea} from '../proof/mines';
import {conditionText, pagedQuery, pagingFooter} from '../queue/paging';
import {certificateLink, stateTag} from '../records/certificate_link';
import {addressWith, flowsPath, StoneSource, stoneSources} from '../records/flow_links';
import {originName, typedOrigin} from '../records/origins';
import {refuseOtherParameters} from '../ui/address';
import {Child, h, link, replace} from '../ui/dom';
import {showLoaded} from '../ui/failures';
import {backLink, card, emptyState, pageHead, tabs} from '../ui/layout';
import {redirect} from '../ui/router';
import {Column, dataTable} from '../ui/table';
import {amount, capitalized, count, periodName, TextKey, translate, translateName} from '../words/words';

import {coverageNotice, emptyCard, methodCard, sheetButton, unverifiedNote, whyRefused} from './shared_parts';
import {figure, groupedBy, largestFirst, sumOf, Weight, WeightBar, weightCell, weightChart, weightFigure} from './weights';

const pageRows = 25;
/// The columns by which the URL can narrow the list. The totals are grouped by them, and so give each list's length.
const listColumns = ['kind', 'in_stock', 'participant', 'state'] as const;
type ListFilter = Partial<Record<typeof listColumns[number], string>>;

const lists: [TextKey, ListFilter][] =
    [['library_all', {}], ['nav_certificates', {kind: 'certificate'}], ['stones_remaining', {in_stock: '1'}]];

const matching = (rows: Sum<'holdings'>[], filter: ListFilter) => rows.filter(
    (row) => Object.entries(filter).every(([column, value]) => String(row[column as keyof ListFilter]) === value));
const isNote = ({kind}: Row<'holdings'>) => kind === 'production' || kind === 'purchase';

function shareOf(rows: Row<'holdings'>[]): Weight {
  return {
    counted: sumOf(rows, 'centicarats'),
    allocated: sumOf(rows, 'allocated_centicarats'),
    possible: sumOf(rows, 'possible_centicarats')
  };
}

/// The node does not say how much of such a part is allocated, so allocationMark() must accompany it.
function partOf(rows: Row<'holdings'>[], part: 'left'|'written_off'): Weight {
  const column = `${part}_centicarats` as const;
  return {counted: sumOf(rows, column), allocated: 0, possible: sumOf(rows, `possible_${column}`)};
}

function allocationMark(rows: Row<'holdings'>[]): Child {
  return rows.some(({allocated}) => allocated) ? h('small', {class: 'figure-note'}, translate('stones_allocated')) :
                                                 null;
}

function totals(sums: Sum<'holdings'>[]): HTMLElement {
  const part = (label: TextKey, rows: Row<'holdings'>[], name: 'left'|'written_off') => {
    const contributing = rows.filter((row) => Object.values(partOf([row], name)).some(Boolean));
    return weightFigure(label, partOf(rows, name), allocationMark(contributing));
  };
  // A note's carats may have left without an export note, so they do not count as stock.
  return h(
      'dl', {id: 'stone-totals', class: 'stats card'},
      figure('nav_certificates', count(sumOf(matching(sums, {kind: 'certificate'}), 'rows'))),
      part('stones_in_stock', sums.filter((row) => !isNote(row)), 'left'),
      part('stones_written_off', sums, 'written_off'),
      sums.some(isNote) ? part('stones_on_notes', sums.filter(isNote), 'left') : null);
}

function recordCell({kind, record}: Row<'holdings'>): Child {
  if (kind === 'certificate')
    return [certificateLink(record), h('small', {}, link(`/custody/${record}`, translate('custody')))];
  const name = kind === 'lot' ? 'chain_added_lot' : kind === 'purchase' ? 'mining_purchase' : 'mining_production';
  return [
    link(`/record/${kind === 'lot' ? 'lot' : 'trade-note'}/${record}`, h('bdi', {}, record)),
    h('small', {}, translate(name))
  ];
}

class StonesPage {
  private readonly paging = pagedQuery(pageRows);
  private readonly filter: ListFilter = Object.fromEntries(
      Object.entries(this.paging.conditions).filter(([name]) => listColumns.some((one) => one === name)));
  private readonly names: Map<string, string>;
  private readonly id: string;
  private readonly minedIn: string|undefined;

  constructor(
      private readonly ledger: Ledger, participants: Row<'participants'>[], private readonly source: StoneSource) {
    const {[source]: id = '', mined_in: minedIn} = this.paging.conditions;
    this.names = namesByCode(participants);
    this.id = source === 'origin' ? typedOrigin(id) : id;
    this.minedIn = source === 'zone' ? minedIn : undefined;
  }

  async show(page: HTMLElement): Promise<void> {
    const {source, id, minedIn} = this;
    const name = source === 'origin' ? originName(id, this.names) : minedIn ? `${id} (${this.nameOf(minedIn)})` : id;
    const back = source === 'licence' ?
        backLink(`/record/licence/${encodeURIComponent(id)}`, translate('chain_licence', {licence: id})) :
        backLink(flowsPath({origin: source === 'origin' ? id : minedIn}), translate('flows_title'));
    const results = h('div', {class: 'stack'}, h('p', {class: 'soft'}, translate('loading')));
    replace(page, back, pageHead(translate(`stones_of_${source}`, {name}), {lead: translate('stones_lead')}), results);
    await showLoaded(results, () => this.results().catch((error) => whyRefused(this.ledger, error)));
  }

  private nameOf(code: Cell): string {
    return this.names.get(String(code)) ?? String(code ?? '');
  }

  private address(filter: ListFilter): string {
    return addressWith('/stones', {[this.source]: this.id, mined_in: this.minedIn, ...filter});
  }

  /// Only the first export of the stones has this concern itself, so the page states it for all records.
  private async closures(): Promise<Child> {
    const {ledger, source, id, minedIn} = this;
    if (source === 'origin') return null;
    const [licence] = source === 'licence' ? await ledger.query('licences', {key: id}) : [];
    const [zone, owner] = source === 'licence' ? [licence?.['area'], licence?.['participant']] : [id, minedIn];
    if (!zone) return null;
    const rows = await ledger.query(
        'closed_areas_closures', {...owner ? {key: String(owner)} : {}, order: '-from', limit: responseRowsMax});
    const concern = ({key, cause, from}: Row<'closed_areas_closures'>): Concern => {
      const values = {participant: String(key), zone: String(zone), cause: String(cause ?? '')};
      return {code: 'area_closed', level: 'check', title: '', text: '', values, party: String(key), at: String(from)};
    };
    const concerns =
        rows.filter((row) => !row['to'] && isSameArea(String(row['key']), String(row['zone']), String(zone)))
            .map(concern);
    return concernPanel({concerns, unchecked: []}, this.names, {heading: translate('concerns')});
  }

  private async results(): Promise<Child> {
    const {ledger, source, minedIn, filter, paging: {limit, offset}} = this;
    const sought:
        Query<'holdings'> = {[source === 'zone' ? 'area' : source]: this.id, ...minedIn ? {mined_in: minedIn} : {}};
    const sums = await ledger.query('holdings', {...sought, sums: groupBy(...listColumns, 'allocated')});
    const coverage = await coverageNotice(ledger);
    const closures = await this.closures();
    if (sums.length === 0) return [closures, emptyCard(translate('stones_none')), coverage];
    const order = filter['in_stock'] ? '-left_centicarats' : '-centicarats';
    const {rows, height} = await ledger.table('holdings', {...sought, ...filter, order, limit, offset});
    const assessments =
        await loadConcerns(ledger, rows.filter((row) => !isNote(row)).map(({record}) => String(record)));
    const list = rows.length === 0 ? emptyState(translate('table_no_match')) : [
      dataTable(this.columns(assessments), rows),
      pagingFooter(this.paging, rows.length, sumOf(matching(sums, filter), 'rows'))
    ];
    const records = card(
        translate('stones_records'), [this.tabs(sums), list],
        [downloadNote(), sheetButton(ledger, 'holdings', {...sought, ...filter})]);
    records.id = 'stone-rows';
    // A reader who narrows the list or turns a page wants its rows, and not the charts again.
    const charts = offset === 0 && Object.keys(filter).length === 0 ? this.charts(sums) : null;
    return [
      closures, totals(sums), coverage, unverifiedNote(height), charts, records, methodCard('stones_note_counted')
    ];
  }

  /// A list that a chart has led to gets a tab of its own.
  private tabs(sums: Sum<'holdings'>[]): HTMLElement {
    const tab = (text: string, filter: ListFilter) => {
      const address = this.address(filter);
      return {
        address,
        text,
        isCurrent: address === this.address(this.filter),
        count: sumOf(matching(sums, filter), 'rows')
      };
    };
    const narrowed = Object.entries(this.filter)
                         .filter(([name]) => name === 'participant' || name === 'state')
                         .map(([name, value]) => conditionText(name, value, this.names));
    const all = lists.map(([text, filter]) => tab(translate(text), filter));
    if (narrowed.length > 0) all.push(tab(narrowed.join(' · '), this.filter));
    return tabs(translate('page_sections'), all);
  }

  private charts(sums: Sum<'holdings'>[]): HTMLElement {
    const stockBar = ([participant, rows]: [string, Row<'holdings'>[]]) => ({
      label: [link(this.address({in_stock: '1', participant}), this.nameOf(participant)), allocationMark(rows)],
      weight: partOf(rows, 'left')
    });
    const stateBar = ([state, rows]: [string, Row<'holdings'>[]]) =>
        ({label: link(this.address({state}), capitalized(translateName(state))), weight: shareOf(rows)});
    const stocks = groupedBy(sums.filter((row) => row['in_stock'] && !isNote(row)), 'participant').map(stockBar);
    const states = groupedBy(matching(sums, {kind: 'certificate'}), 'state').map(stateBar);
    const chart = (title: TextKey, heading: string, bars: WeightBar[]) => bars.length === 0 ?
        null :
        card(translate(title), weightChart([heading, translate('shares_carats')], bars.sort(largestFirst)));
    return h(
        'div', {id: 'stone-charts', class: 'cols'},
        chart('stones_in_stock', capitalized(translateName('participant')), stocks),
        chart('stones_by_state', translate('record_state'), states));
  }

  private columns(assessments: Assessments): Column<Row<'holdings'>>[] {
    // Only a chain of custody assesses licences, so "Concerns: None" would mislead beside the stones of a closed area.
    const status = (row: Row<'holdings'>) => isNote(row) ?
        null :
        [row['state'] ? stateTag(row['state']) : null, chipsIfAny(assessments(String(row['record'])))];
    const place = ({exporter, importer, participant, quarter}: Row<'holdings'>) =>
        [exporter ? translate('route', {exporter: this.nameOf(exporter), importer: this.nameOf(importer)}) :
                    this.nameOf(participant),
         quarter ? h('small', {}, periodName(String(quarter))) : null];
    const share =
        (row: Row<
            'holdings'>) => [weightCell(shareOf([row])), row['allocated_centicarats'] ? null : allocationMark([row])];
    return [
      {label: translate('chain_record'), cell: recordCell, isUnlabelled: true},
      {label: translate('stones_place'), cell: place},
      {label: translate('record_state'), cell: status},
      {label: translate('stones_whole_ct'), cell: (row) => amount(row['weight_centicarats']), isNumber: true},
      {label: translate('stones_share_ct'), cell: share, isNumber: true},
      {label: translate('stones_left_ct'), cell: (row) => weightCell(partOf([row], 'left')), isNumber: true},
    ];
  }
}

/// Shows the records with the stones that the URL names, or the flows if it names none. Throws Refusal.
export async function showStones(ledger: Ledger, page: HTMLElement): Promise<void> {
  // The table `holdings` calls a zone `area`.
  const {area, ...parameters} = Object.fromEntries(new URLSearchParams(location.search));
  if (area && !parameters['zone']) return redirect(addressWith('/stones', {...parameters, zone: area}));
  const source = stoneSources.find((name) => parameters[name]);
  refuseOtherParameters(
      source ? [source, ...source === 'zone' ? ['mined_in'] : [], ...listColumns, 'limit', 'offset'] : stoneSources);
  if (!source) return redirect('/flows');
  await new StonesPage(ledger, await ledger.query('participants'), source).show(page);
}
