// The trade statistics page: bar charts, a map and anomalies for the selected participant and year, with links to the
// underlying tables. The selection is kept in the URL.
import {Ledger, Query, Row, tablePage} from '../api/ledger';
import {showAnomalies} from '../charts/anomalies';
import {bars, Figure} from '../charts/chart';
import {Flow, flowMap, mapLines} from '../charts/map';
import {isConfidential} from '../parts/confidentiality';
import {hasPartialTotals} from '../parts/connection';
import {csvButton} from '../parts/table_view';
import {Child, h, link, replace} from '../ui/dom';
import {redraw} from '../ui/router';
import {count, language, moment, participantName, periodName, translate, translateName} from '../words/words';

type NameOf = (code: string) => string;
/// Returns true if the ledger has only a part of this participant's trade in the selected year.
type IsPartial = (code: Row[string]) => boolean;
type Options = [value: string, text: string][];

/// Number of participants that get their own bar in a chart. All participants with less trade share one bar.
const partiesMax = 12;

const caratsOf = (row: Row) => Number(row['centicarats']) / 100;
const sumOf = (rows: Row[]) => rows.reduce((sum, row) => sum + caratsOf(row), 0);

/// Returns the participant and year in a URL's query string, as table conditions.
function choiceOf(address: string): Query {
  const parameters = [...new URLSearchParams(address)];
  return Object.fromEntries(parameters.filter(([name, value]) => ['participant', 'year'].includes(name) && value));
}
function figuresPage(choice: Query): string {
  const conditions = new URLSearchParams(Object.entries(choice).map(([name, value]) => [name, String(value)]));
  return `/figures${conditions.toString() ? '?' : ''}${conditions}`;
}

function chooser(name: string, label: string, choice: Query, options: Options): HTMLElement {
  const chosen = String(choice[name] ?? '');
  return h(
      'div', {class: 'field'}, h('label', {'for': name}, label),
      h('select', {id: name, name},
        options.map(([value, text]) => h('option', {value, selected: value === chosen}, text))));
}

/// Renders a link to a chart's underlying table, and a button that downloads it.
function tableBelow(ledger: Ledger, conditions: Query): HTMLElement {
  return h(
      'p', {class: 'row noprint'}, link(tablePage('flows', conditions), translate('figures_table')),
      csvButton(ledger, 'flows', conditions));
}

function largest(rows: Row[], name: (row: Row) => Child): Figure[] {
  const others = rows.slice(partiesMax);
  const shown = rows.slice(0, partiesMax).map((row): Figure => [name(row), caratsOf(row)]);
  return others.length > 0 ? [...shown, [translate('figures_others', {count: others.length}), sumOf(others)]] : shown;
}

/// Renders the bar charts of exports or imports: by period, and by participant or trading partner.
async function flowPart(
    ledger: Ledger, choice: Query, flow: 'export'|'import', span: string, nameOf: NameOf,
    isPartial: IsPartial): Promise<Child> {
  const conditions = {...choice, flow};
  const party = choice['participant'] ? 'partner' : 'participant';
  const [times, parties] = await Promise.all([
    ledger.query('flows', {...conditions, sums: span, order: span}),
    ledger.query('flows', {...conditions, sums: party, order: '-centicarats'})
  ]);
  const other = flow === 'export' ? 'importer' : 'exporter';
  const partyLink = (row: Row) => {
    const participant = String(row[party]);
    const mark =
        party === 'participant' && isPartial(participant) ? h('small', {}, ` (${translate('name_partial')})`) : null;
    return [link(figuresPage({...choice, participant}), nameOf(participant)), mark];
  };
  const total = translate(`figures_${flow}`, {carats: count(Math.round(sumOf(times)))});
  const isPart = isPartial(choice['participant']);
  if (isPart && times.length === 0) return h('section', {}, h('h2', {}, translate(`figures_${flow}_unknown`)));
  return h(
      'section', {}, h('h2', {}, total, isPart ? ` (${translate('name_partial')})` : ''),
      times.length === 0 ? h('p', {}, translate('nothing')) : [
        bars(
            translateName(span), translate('carats'),
            times.map((row) => [periodName(String(row[span])), caratsOf(row)])),
        bars(translateName(party === 'partner' ? other : party), translate('carats'), largest(parties, partyLink)),
        tableBelow(ledger, conditions)
      ]);
}

async function mapPart(ledger: Ledger, choice: Query, whose: string, width: number, nameOf: NameOf): Promise<Child> {
  // With no participant selected, use only exports. Otherwise each route would appear as both an export and an import.
  const conditions: Query = choice['participant'] ? choice : {...choice, flow: 'export'};
  const {rows, more} = await ledger.table(
      'flows', {...conditions, sums: 'flow,participant,partner', order: '-centicarats', limit: mapLines(width)});
  const flows = rows.map((row): Flow => {
    const [participant, partner] = [String(row['participant']), String(row['partner'])];
    const [from, to] = row['flow'] === 'export' ? [participant, partner] : [partner, participant];
    return {from, to, carats: caratsOf(row)};
  });
  if (flows.length === 0) return null;
  return [
    h('h2', {}, translate('figures_map')),
    h('p', {class: 'soft'}, translate('figures_map_text'),
      more ? ` ${translate('figures_map_part', {count: rows.length})}` : ''),
    flowMap(`${translate('figures_map')}: ${whose}`, flows, nameOf, width), tableBelow(ledger, conditions)
  ];
}

function otherTables(ledger: Ledger, choice: Query): HTMLElement {
  const {year, participant} = choice;
  const quarters: Query = year ? {'quarter.from': `${year}Q1`, 'quarter.to': `${year}Q4`} : {};
  return h(
      'p', {class: 'row noprint'}, link(tablePage('summary', choice), translateName('summary')),
      link(tablePage('goods', choice), translateName('goods')),
      isConfidential(ledger) ?
          link(tablePage('totals', choice), translate('table_totals')) :
          link(tablePage('dollars', {...participant ? {participant} : {}, ...quarters}), translateName('dollars')));
}

/// Draws the charts for the participant and year in the URL. `span` is the period of each bar when no year is selected:
/// "year", or "quarter" if the ledger covers only one year.
async function drawChoice(
    ledger: Ledger, place: HTMLElement, span: string, nameOf: NameOf, participants: Row[]): Promise<void> {
  const address = location.search;
  const choice = choiceOf(address);
  const {participant, year} = choice;
  const whose = [
    participant ? nameOf(String(participant)) : translate('all_participants'), year ?? translate('all_years')
  ].join(' · ');
  const partial = participants.filter((row) => hasPartialTotals(row, year)).map(({code}) => code);
  const isPartial: IsPartial = (code) => partial.includes(code);
  const bySpan = year ? 'quarter' : span;
  const [exported, imported, map] = await Promise.all([
    flowPart(ledger, choice, 'export', bySpan, nameOf, isPartial),
    flowPart(ledger, choice, 'import', bySpan, nameOf, isPartial),
    mapPart(ledger, choice, whose, place.clientWidth, nameOf)
  ]);
  if (location.search !== address) return;  // the selection changed during the requests
  const anomalies = h('div');
  replace(
      place,
      h('p', {class: 'soft'}, `${whose} · ${moment(ledger.status.ledger_time)}`, h('br'), translate('figures_text')),
      (participant ? isPartial(participant) : partial.length > 0) ?
          h('p', {class: 'warning'}, translate('partial_totals')) :
          null,
      h('div', {class: 'columns'}, exported, imported), map, otherTables(ledger, choice),
      h('h2', {}, translate('odd_title')), h('p', {}, translate('odd_text')),
      isConfidential(ledger) ? h('p', {class: 'soft'}, translate('odd_confidential')) : null, anomalies,
      h('p', {}, link(tablePage('anomalies', {limit: 1000}), translate('odd_all')), ' · ',
        link(tablePage('indicators'), translateName('indicators'))));
  await showAnomalies(ledger, anomalies, choice, nameOf)
      .catch(
          (error: unknown) =>
              replace(anomalies, h('p', {class: 'warning'}, String(error instanceof Error ? error.message : error))));
}

/// Renders the participant and year selectors. A change redraws only the charts, so that the keyboard focus is kept.
function choiceForm(names: Map<string, string>, years: string[], draw: () => Promise<void>): HTMLElement {
  const choice = choiceOf(location.search);
  const participants = [...names].sort(([, one], [, other]) => one.localeCompare(other, language));
  const change = () => {
    const chosen = new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)]));
    history.pushState(null, '', figuresPage(choiceOf(chosen.toString())));
    draw().catch(redraw);
  };
  const form = h(
      'form', {class: 'line choice noprint', change},
      chooser(
          'participant', translateName('participant'), choice, [['', translate('all_participants')], ...participants]),
      chooser(
          'year', translate('year'), choice,
          [['', translate('all_years')], ...years.map((year): Options[0] => [year, year])]));
  return form;
}

export async function showFigures(ledger: Ledger, page: HTMLElement): Promise<void> {
  const [participants, rows] =
      await Promise.all([ledger.query('participants'), ledger.query('flows', {sums: 'year', order: '-year'})]);
  const years = rows.map((row) => String(row['year']));
  const names = new Map(participants.map((row) => {
    const code = String(row['code']);
    return [code, participantName(code, String(row['name']))];
  }));
  const place = h('div', {}, h('p', {class: 'soft'}, translate('loading')));
  const span = years.length > 1 ? 'year' : 'quarter';
  const draw = () => drawChoice(ledger, place, span, (code) => names.get(code) ?? code, participants);
  replace(page, h('h1', {}, translate('nav_figures')), choiceForm(names, years, draw), place);
  await draw();
}
