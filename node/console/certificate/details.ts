// The card with a certificate's parties, goods, value and dates, for comparison with the printed certificate.
import {Side} from '../api/company_names';
import {Cell, Row} from '../api/ledger';
import {remainingOf} from '../records/facts';
import {basisLabel, originsIn, originsText, territoryName} from '../records/origins';
import {vouchingNotes} from '../records/vouching';
import {Child, h, link} from '../ui/dom';
import {icon} from '../ui/icons';
import {card, facts} from '../ui/layout';
import {carats, day, dollars, translate, translateName} from '../words/words';

import {Contents} from './contents';
import {tracedShare} from './origins';

function party({certificate, companies, participants}: Contents, side: Side): Child {
  const trader = certificate[`${side}_trader`];
  const company = companies.details(certificate, side);
  if (!company) return trader ?? territoryName(String(certificate[side]), participants);
  const address = company.address ? h('bdi', {}, company.address) : null;
  return [h('bdi', {}, company.name), h('small', {class: 'remark'}, address, address && trader ? ' · ' : '', trader)];
}

/// Returns null if the user may not see this value. With plaintext values, that applies to observers.
function value({values}: Contents, role: 'declared'|'received', cents: Cell, centicarats: Cell): Child {
  const hidden = values.hiddenText(role);
  if (hidden) return [icon('lock'), ' ', hidden];
  if (!cents) return null;
  const price = centicarats ?
      h('small', {}, translate('per_carat', {amount: dollars(Number(cents) * 100 / Number(centicarats))})) :
      null;
  return [dollars(cents), price];
}

function goodsLine(row: Row<'certificates_hs'>, _: number, all: unknown[]): HTMLElement {
  return h(
      'li', {}, translateName(String(row['hs'])),
      all.length > 1 ? h('small', {}, carats(row['weight_centicarats'])) : null);
}

/// Divides the weight of production that is mixed with imported goods.
function partFacts({certificate, participants}: Contents): [string, Child][] {
  const {mined_centicarats: mined, mined_origin: origin, weight_centicarats: weight} = certificate;
  if (!mined) return [];
  return [
    [translate('chain_mined_part'), [carats(mined), h('small', {}, territoryName(String(origin), participants))]],
    [translate('field_imported_carats'), carats(Number(weight) - Number(mined))],
  ];
}

/// Accounts for the carats of an import if some were written off.
function writeOffFacts(certificate: Row<'certificates'>): [string, Child][] {
  const {drawn_centicarats: drawn = 0, written_off_centicarats: writtenOff} = certificate;
  if (!writtenOff) return [];
  return [
    [translate('stock_reexported'), carats(drawn)],
    [translate('stock_written_off'), carats(writtenOff)],
    [translate('stock_remaining'), carats(remainingOf(certificate))],
  ];
}

export function detailsCard(contents: Contents): HTMLElement {
  const {certificate, goods, participants} = contents;
  const {received, vouched_by: voucher, receipt_vouched_by: receiptVoucher} = certificate;
  const origins = originsText(originsIn(certificate), (code) => territoryName(code, participants));
  const related = (number: Cell) => number ? h('a', {href: `/certificate/${number}`}, number) : null;
  return card(
      translate('details_title'),
      [
        facts([
          [translate('paper_exporter'), party(contents, 'exporter')],
          [translate('paper_importer'), party(contents, 'importer')],
          [translate('details_type'), certificate['basis'] && basisLabel(certificate)],
          [translate('paper_origin'), origins && [origins, tracedShare(contents)]],
          ...partFacts(contents),
          [translate('field_zone'), certificate['zone']],
          [translate('field_sources'), certificate['allocated'] ? translate('allocated_mark') : null],
          [translate('goods'), goods.length > 0 ? h('ul', {}, goods.map(goodsLine)) : null],
          [
            translate('details_value'),
            value(contents, 'declared', certificate['value_cents'], certificate['weight_centicarats'])
          ],
          [
            translate('field_receipt_usd'),
            received ?
                value(contents, 'received', certificate['received_value_cents'], certificate['received_centicarats']) :
                null
          ],
          [translate('details_valid_until'), day(certificate['expiry_date'])],
          [translate('correct_revision_label'), Number(certificate['revision']) > 1 ? certificate['revision'] : null],
          [translate('details_issued_by'), certificate['issuing_body']],
          [translate('details_recorded_by'), certificate['recording_body']],
          [translate('details_printed_number'), certificate['printed_number']],
          [translate('details_replaces'), related(certificate['replaces'])],
          [translate('details_replaced_by'), related(certificate['replaced_by'])],
          [translate('kind_technical'), certificate['tech']],
          ...writeOffFacts(certificate),
        ]),
        h('footer', {}, vouchingNotes(voucher, received && receiptVoucher))
      ],
      link(`/custody/${certificate['number']}`, translate('origins_view_chain')));
}
