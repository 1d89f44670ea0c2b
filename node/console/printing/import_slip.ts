// The detachable import confirmation of an original, which an importing authority without the ledger returns by post.
import {Side} from '../api/company_names';
import {hsCode} from '../checking/printed_details';
import {h} from '../ui/dom';
import {capitalized, inEnglish, translate} from '../words/words';

import {box, boxes, editionText, phrase} from './boxes';
import {dollars, figure, oneLine, Sheet, specimenText, unbroken} from './sheet';

export function importSlip(sheet: Sheet): HTMLElement {
  const {certificate, kinds, companies, authority, names} = sheet;
  const party =
      (side:
           Side) => [h('p', {}, h('bdi', {}, companies[side]?.name)), h('p', {}, names.get(String(certificate[side])))];
  const declared = inEnglish(() => {
    const amounts = [figure(certificate['weight_centicarats']), ' ct, ', dollars(certificate['value_cents'], 'US$ ')];
    const codes = `HS ${kinds.map(({hs}) => hsCode(hs)).join(', ')}`;
    return [`${capitalized(translate('parcels'))}: ${certificate['parcels']}`, codes, amounts].map(
        (line) => h('p', {}, line));
  });
  const edition = inEnglish(() => [specimenText(sheet), editionText(sheet)].filter(Boolean).join(' · '));
  const ticks = (['yes', 'no'] as const).map((answer) => h('p', {class: 'tick-box'}, phrase(answer)));
  const returnTo = [authority.name, oneLine(authority.address) || authority.contact].filter(Boolean).join(', ');
  return h(
      'div', {class: 'slip'}, h('div', {class: 'cut'}, h('p', {}, phrase('slip_cut'))),
      h('header', {}, h('h2', {}, phrase('slip_title')),
        h('p', {}, edition, ' · ', h('b', {}, unbroken(String(certificate['number']))))),
      boxes(
          '', box(6, 'A', phrase('paper_exporter'), party('exporter')),
          box(6, 'B', phrase('paper_importer'), party('importer')),
          box('side', 'C', phrase('receipt_declared'), declared), box(3, 'D', phrase('field_receipt_date')),
          box(3, 'E', phrase('slip_parcels')), box(3, 'F', phrase('slip_carats')), box(3, 'G', phrase('paper_usd')),
          box('side', 'J', phrase('paper_official_stamp')), box(3, 'H', phrase('slip_seals'), ticks),
          box(9, 'I', phrase('slip_signature'))),
      h('small', {}, phrase('slip_return'), ' ', h('bdi', {}, returnTo)));
}
