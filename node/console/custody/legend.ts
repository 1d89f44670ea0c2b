// The patterns that show who vouches for a link of the flow diagram, and the legend that explains them.
import {h, svg} from '../ui/dom';
import {card} from '../ui/layout';
import {translate} from '../words/words';

import {Voucher, vouchers} from './steps';

const alwaysExplained: Voucher[] = ['exporter', 'importer_only', 'opening_stock'];

/// The strokes on each pattern's tile of 6 by 6 pixels.
const strokes: Record<Voucher, string> = {
  exporter: '',
  importer_only: 'M-1 1l2-2M0 6l6-6M5 7l2-2',
  opening_stock: 'M3 3h.01',
  added_stock: 'M3 3h.01',
  allocated: 'M3 0v6',
  not_traced: 'M0 3h6M3 0v6',
};

/// Returns the attributes of a shape that is filled with a voucher's pattern. The page must contain the legend.
export function patternOf(voucher: Voucher): Record<string, string> {
  return {class: `band ${voucher}`, fill: voucher === 'exporter' ? 'currentColor' : `url(#pattern-${voucher})`};
}

function swatch(voucher: Voucher): SVGElement {
  const tile =
      {id: `pattern-${voucher}`, class: `tile ${voucher}`, width: 6, height: 6, patternUnits: 'userSpaceOnUse'};
  const d = strokes[voucher];
  return svg(
      'svg', {class: 'swatch', width: 44, height: 20, 'aria-hidden': 'true'},
      d ? svg('pattern', tile, svg('rect', {width: 6, height: 6}), svg('path', {d})) : null,
      svg('rect', {x: 0.5, y: 0.5, width: 43, height: 19, ...patternOf(voucher)}));
}

/// Renders the legend, which also defines the patterns. It explains the rarer ones only if they are `used`.
export function legendCard(used: Set<Voucher>): HTMLElement {
  const entry = (voucher: Voucher) => h(
      'li', {}, swatch(voucher),
      h('div', {}, h('b', {}, translate(`voucher_${voucher}`)), h('small', {}, translate(`voucher_${voucher}_text`))));
  const explained = vouchers.filter((voucher) => used.has(voucher) || alwaysExplained.includes(voucher));
  return card(translate('voucher_title'), h('ul', {class: 'list flow-legend'}, explained.map(entry)));
}
