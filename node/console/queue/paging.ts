// What the certificate list and the pages of other tables share: their paging, and the description of their conditions.
import {Ledger, UrlQuery} from '../api/ledger';
import {nameOf} from '../tables/table_view';
import {countInAddress, numberInAddress} from '../ui/address';
import {Child, h} from '../ui/dom';
import {capitalized, count, day, moment, translate, translateName} from '../words/words';

const defaultPageRows = 100;

/// The query in the page's URL.
export interface PagedQuery {
  conditions: Record<string, string>;
  order: UrlQuery;  ///< empty for the table's own order
  limit: number;
  offset: number;
}

/// Reads the page's URL. Throws UnreadableAddress for an invalid limit or offset. The node checks the rest.
export function pagedQuery(pageRows = defaultPageRows): PagedQuery {
  const {order, limit, offset, ...conditions} = Object.fromEntries(new URLSearchParams(location.search));
  return {
    conditions,
    order: order ? {order} : {},
    limit: countInAddress('limit') ?? pageRows,
    offset: numberInAddress('offset') ?? 0
  };
}

/// Renders the footer of a list that shows `shown` of `total` rows, with links to the neighbouring pages.
export function pagingFooter({limit, offset}: PagedQuery, shown: number, total: number): HTMLElement {
  const pageLink = (first: number, text: string) => {
    const address = new URL(location.href);
    address.searchParams.set('offset', String(Math.max(first, 0)));
    return h('a', {href: address.pathname + address.search, class: 'btn'}, text);
  };
  const range = {first: count(offset + 1), last: count(offset + shown), all: count(total)};
  return h(
      'footer', {class: 'row'}, shown > 0 ? h('small', {}, translate('table_part', range)) : null,
      h('div', {class: 'row end noprint'}, offset > 0 ? pageLink(offset - limit, translate('table_earlier')) : null,
        offset + shown < total ? pageLink(offset + shown, translate('table_more')) : null));
}

/// Describes a condition such as "issued.from". `countries` maps participant codes to names.
export function conditionText(name: string, value: string, countries: Map<string, string>): string {
  const [column = '', end] = name.split('.');
  const shown = /^\d{4}-\d\d-\d\d/.test(value) ? day(value) : countries.get(value) ?? translateName(value);
  const text = !end ? 'table_condition' : end === 'from' ? 'table_from' : 'table_to';
  return capitalized(translate(text, {name: nameOf(column), value: shown}));
}

/// Names the network, the time and the conditions of a list, so that its printout can be understood on its own.
export function describeQuery(
    {status}: Ledger, conditions: Record<string, string>, countries: Map<string, string>): Child {
  const described = Object.entries(conditions).map(([name, value]) => conditionText(name, value, countries));
  return [status.network_name, moment(status.ledger_time), ...described].map(
      (part, at) => [at > 0 ? ' · ' : '', h('bdi', {}, part)]);
}
