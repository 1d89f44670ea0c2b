// A trader's page: parcels that are in transit, received or sent, and purchases that await the trader's signature.
import {Ledger, Row} from '../api/ledger';
import {certificateLink, stateTag} from '../parts/certificate_link';
import {startEvent} from '../parts/event_workflow';
import {h, link, replace} from '../ui/dom';
import {amount, count, day, TextKey, translate} from '../words/words';

function list(title: TextKey, rows: Row[], paper: boolean): HTMLElement {
  return h(
      'section', {}, h('h2', {}, translate(title), ' ', h('span', {class: 'count'}, count(rows.length))),
      rows.length === 0 ?
          h('p', {}, translate('nothing')) :
          h('table', {},
            rows.map(
                (row) =>
                    h('tr', {}, h('td', {}, certificateLink(row['number'])), h('td', {}, stateTag(row['state'])),
                      h('td', {class: 'n'}, `${amount(row['weight_centicarats'])} ${translate('carats')}`),
                      h('td', {},
                        day(row['receipt_date'] ?? row['received'] ?? row['ship_date'] ?? row['shipped'] ??
                            row['issued'])),
                      paper ? h('td', {}, link(`/paper/${row['number']}?receipt`, translate('receipt'))) : null))));
}

/// Renders the purchase notes that the trader has yet to sign.
function purchases(ledger: Ledger, notes: Row[], place: HTMLElement, done: () => void): HTMLElement|null {
  if (notes.length === 0) return null;
  const sign = (id: string) => startEvent(ledger, place, 'purchase.sign', {values: {id}, hidden: ['id']}, done);
  return h(
      'section', {}, h('h2', {}, translate('my_bought'), ' ', h('span', {class: 'count'}, count(notes.length))),
      h('table', {},
        notes.map(
            (note) =>
                h('tr', {}, h('td', {}, String(note['id'])),
                  h('td', {class: 'n'}, `${amount(note['weight_centicarats'])} ${translate('carats')}`),
                  h('td', {}, day(note['noted'])),
                  h('td', {},
                    h('button', {type: 'button', click: () => void sign(String(note['id']))},
                      translate('do_purchase_sign')))))),
      place);
}

export async function showParcels(ledger: Ledger, page: HTMLElement): Promise<void> {
  const key = ledger.key;
  if (key?.kind !== 'trader')
    return replace(page, h('h1', {}, translate('nav_my')), h('p', {}, translate('key_wanted')));
  const again = () => void showParcels(ledger, page);
  const [to, from, bought] = await Promise.all([
    ledger.query('certificates', {importer: key.party, importer_trader: key.holder, order: '-issued'}),
    ledger.query('certificates', {exporter: key.party, exporter_trader: key.holder, order: '-issued'}),
    ledger.query('trade_notes', {participant: key.party, holder: key.holder, kind: 'purchase'})
  ]);
  replace(
      page, h('h1', {}, translate('my_title', {who: key.holder})),
      purchases(ledger, bought.filter((note) => !note['signed']), h('div', {class: 'work'}), again),
      list('my_coming', to.filter((row) => !row['received']), false),
      list('my_received', to.filter((row) => row['received']), true), list('my_sent', from, false));
}
