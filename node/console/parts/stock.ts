// Lists an office's stock that is available for re-export, oldest first, so that the user can pick sources.
import {Ledger, Row, tablePage} from '../api/ledger';
import {h, replace} from '../ui/dom';
import {amount, count, day, translate, translateName} from '../words/words';

import {originsCell} from './table_view';

const shownMax = 300;

async function stockOf(ledger: Ledger): Promise<Row[]> {
  return ledger.query('stock', {participant: ledger.key?.party ?? '', order: 'since', limit: shownMax});
}

/// Returns the stock that can be drawn, which excludes the balances that an exporter's contest has frozen.
export async function drawableStock(ledger: Ledger): Promise<Row[]> {
  return (await stockOf(ledger)).filter(({frozen}) => !frozen);
}

/// Renders the stock table. When the user picks a row, calls the callback `take` with that certificate or lot and its
/// remaining carats.
export function stockTable(ledger: Ledger, take: (source: string, carats: string) => void): HTMLElement {
  const rows = h('tbody');
  const line = (row: Row) => {
    const [source, left] = [String(row['source']), Number(row['left_centicarats'])];
    const button: HTMLButtonElement =
        h('button', {
          type: 'button',
          click: () => {
            take(source, (left / 100).toFixed(2));
            button.disabled = true;
          }
        },
          translate('stock_take'));
    return h(
        'tr', {}, h('td', {class: 'whole'}, source), h('td', {}, String(row['partner'] ?? '')), originsCell(row),
        h('td', {}, translateName(String(row['vouched_by'] ?? ''))), h('td', {class: 'whole'}, day(row['since'])),
        h('td', {class: 'n'}, amount(left)),
        h('td', {}, row['frozen'] ? h('span', {class: 'badge urgent'}, translateName('frozen')) : button));
  };
  const names = ['source', 'partner', 'origin', 'vouched_by', 'since', 'left_centicarats'];
  const summary = h('summary', {}, translate('stock_title'));
  void stockOf(ledger)
      .then((stock) => {
        replace(summary, translate('stock_title'), ' ', h('span', {class: 'count'}, count(stock.length)));
        replace(rows, stock.map(line));
      })
      .catch(() => undefined);  // without the table, the user can still type the numbers of source certificates
  return h(
      'details', {open: true}, summary,
      h('div', {class: 'rows', tabindex: 0, role: 'region', 'aria-label': translate('stock_title')},
        h('table', {},
          h('thead', {},
            h('tr', {},
              names.map(
                  (name) =>
                      h('th', {scope: 'col', class: name.startsWith('left') ? 'number' : ''},
                        name.startsWith('left') ? translate('carats') : translateName(name))),
              h('td'))),
          rows)),
      h('p', {},
        h('a', {href: tablePage('stock', {participant: ledger.key?.party ?? '', order: 'since'})},
          translate('table_all'))));
}
