// The page on which an officer issues a certificate. `?copy=NUMBER` copies a certificate, each `?source=ID` adds a
// source to a re-export, `?reexport=TRADER` starts one without sources, and `?draft=ID` opens a colleague's draft.
import {Ledger} from '../api/ledger';
import {copyLastCard} from '../issuing/copies';
import {FormContext, loadFormContext} from '../issuing/form_context';
import {showCertificateForm} from '../issuing/new_certificate';
import {h, link, replace} from '../ui/dom';
import {card, pageHead} from '../ui/layout';
import {redirect} from '../ui/router';
import {alertBox} from '../ui/status';
import {TextKey, translate} from '../words/words';

function otherWays({ledger, schema}: FormContext): HTMLElement {
  const item = (address: string, text: TextKey, hint: TextKey) =>
      h('li', {}, link(address, translate(text)), h('small', {}, translate(hint)));
  const canRecord =
      ledger.key?.importing && schema.events.some((kind) => kind.name === 'cert.record' && ledger.supports(kind));
  return card(
      translate('other_ways'),
      h('ul', {class: 'list'}, item('/import', 'other_way_spreadsheet', 'other_way_spreadsheet_hint'),
        item('/stock?list=lots', 'other_way_stock', 'other_way_stock_hint'),
        canRecord ? item('/import?record', 'do_cert_record', 'other_way_record_hint') : null));
}

export async function showNew(ledger: Ledger, page: HTMLElement): Promise<void> {
  if (ledger.key?.kind === 'trader') return redirect(`/apply${location.search}`);
  const head = pageHead(translate('queue_new_certificate'));
  if (!ledger.key?.exporting)
    return replace(page, head, alertBox('attention', translate('new_needs_exporting_office')));
  const context = await loadFormContext(ledger);
  const place = h('div', {class: 'stack'});
  replace(
      page, head,
      h('div', {class: 'cols side'}, place, h('div', {class: 'stack'}, copyLastCard(context), otherWays(context))));
  await showCertificateForm(context, place, new URLSearchParams(location.search));
}
