// The filters of the flows by origin, which the page keeps in its URL.
import {Query, Refusal} from '../api/ledger';
import {choiceFilter, sortedByName} from '../queue/certificate_filters';
import {flowsPath} from '../records/flow_links';
import {originChoices, originName, typedOrigin} from '../records/origins';
import {h} from '../ui/dom';
import {periodName, TextKey} from '../words/words';

/// In the order in which a reader narrows a question: whose stones, where to, through whom, and when.
export const dimensions = ['origin', 'importer', 'exporter', 'period'] as const;
export type Dimension = typeof dimensions[number];
/// An empty value selects everything. A period is a year, or a quarter such as "2007Q1".
export type Filters = Record<Dimension, string>;

export const dimensionLabels: Record<Dimension, TextKey> = {
  origin: 'shares_origin',
  importer: 'list_importing_country',
  exporter: 'field_exporter',
  period: 'flows_period',
};

/// Returns the column of `origin_flows` that divides the flows by a dimension.
export const columnOf = (dimension: Dimension) => dimension === 'period' ? 'quarter' : dimension;

export function currentFilters(): Filters {
  const given = (name: Dimension) => new URLSearchParams(location.search).get(name)?.trim().toUpperCase() ?? '';
  const origin = typedOrigin(given('origin'));
  return {origin, importer: given('importer'), exporter: given('exporter'), period: given('period')};
}

/// Throws Refusal for a period such as a month, which would otherwise look like one without trade.
export function conditionsOf({period, ...others}: Filters): Query<'origin_flows'> {
  if (!/^(\d{4}(Q[1-4])?)?$/.test(period)) throw new Refusal('BAD_REQUEST', 'period', `period=${period}`);
  const all = {...others, [period.includes('Q') ? 'quarter' : 'year']: period};
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value));
}

/// Returns a dimension's value in words. `names` maps participant codes to names.
export function valueName(dimension: Dimension, value: string, names: Map<string, string>): string {
  if (dimension === 'origin') return originName(value, names);
  if (dimension === 'period') return /^\d{4}Q[1-4]$/.test(value) ? periodName(value) : value;
  return names.get(value) ?? value;
}

/// Renders the filters. `quarters` are those with trade, newest first. A change calls only `draw`, so that the keyboard
/// focus is kept.
export function filterForm(names: Map<string, string>, quarters: string[], draw: () => void): HTMLElement {
  const filters = currentFilters();
  const periods = new Set(quarters.flatMap((quarter) => [quarter.slice(0, 4), quarter]));
  const choices: Record<Dimension, [string, string][]> = {
    origin: sortedByName(originChoices(names)),
    importer: sortedByName(names),
    exporter: sortedByName(names),
    period: [...periods].map((period) => [period, periodName(period)]),
  };
  const change = () => {
    history.pushState(null, '', flowsPath(Object.fromEntries(new FormData(form)) as Filters));
    draw();
  };
  const form: HTMLFormElement =
      h('form', {class: 'flow-filters noprint', 'data-restored': true, change},
        dimensions.map((name) => choiceFilter(dimensionLabels[name], name, choices[name], filters[name])));
  return form;
}
