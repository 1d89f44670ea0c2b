// Keeps the review of a register readable if it has thousands of rows.
import {Child, h, replace} from '../ui/dom';
import {actionLabel, count, TextKey, translate} from '../words/words';

/// A list shows this many items, and the others on request.
export const shownMax = 100;
/// A row has many values, so a page has fewer rows than a list has items.
const pageRowsMax = 25;

const showAllButton = (items: unknown[], click: () => void) =>
    h('button', {type: 'button', click}, translate('register_all', {count: count(items.length)}));

/// Renders `render(items)`. Beyond `shownMax` items, renders the first ones and a button that shows all.
export function shortened<Item>(items: Item[], render: (items: Item[]) => Child): HTMLElement {
  const button = showAllButton(items, () => place.replaceWith(h('div', {}, render(items))));
  const place: HTMLElement =
      h('div', {}, render(items.slice(0, shownMax)), items.length > shownMax ? h('p', {class: 'pad'}, button) : null);
  return place;
}

/// Renders `items` one page at a time. The user can also show all of them, in order to print them.
export function paged<Item>(items: Item[], render: (items: Item[]) => Child): HTMLElement {
  const place = h('div', {class: 'paged', tabindex: -1});
  const pages = Math.ceil(items.length / pageRowsMax);
  const turnTo = (content: Child) => {
    replace(place, content);
    place.focus({preventScroll: true});
    place.scrollIntoView();
  };
  const button = (text: TextKey, at: number) =>
      at >= 0 && at < pages ? h('button', {type: 'button', click: () => turnTo(page(at))}, translate(text)) : null;
  const page = (at: number): Child =>
      [render(items.slice(at * pageRowsMax, (at + 1) * pageRowsMax)),
       h('div', {class: 'pad row'}, translate('queue_page', {page: count(at + 1), pages: count(pages)}),
         h('span', {class: 'row end noprint'}, button('table_earlier', at - 1), button('table_more', at + 1),
           showAllButton(items, () => turnTo(render(items)))))];
  replace(place, pages > 1 ? page(0) : render(items));
  return place;
}

/// Renders the names of events, for the line below a card's title.
export const eventNames = (actions: unknown[]) =>
    h('small', {}, [...new Set(actions)].filter(Boolean).map((action) => actionLabel(String(action))).join(' · '));

/// Formats ascending line numbers, as in "2–5, 9".
export function lineRanges(lines: number[]): string {
  const ranges: [number, number][] = [];
  for (const line of [...lines].sort((one, other) => one - other)) {
    const last = ranges[ranges.length - 1];
    if (last && line === last[1] + 1)
      last[1] = line;
    else
      ranges.push([line, line]);
  }
  return ranges.map(([first, last]) => first === last ? first : `${first}–${last}`).join(', ');
}

/// Like lineRanges(), as in "Line 2" or "Lines 2–5, 9".
export const namedLines = (lines: number[]) => lines.length === 1 ?
    translate('register_line', {line: String(lines[0])}) :
    translate('register_lines', {lines: lineRanges(lines)});
