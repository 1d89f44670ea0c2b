// The card with a certificate's parties, goods, value and dates, for comparison with the printed certificate.
import {Side} from '../api/company_names';
import {Cell, Ledger, Row} from '../api/ledger';
import {hasStop} from '../concerns/concern';
import {nameButton} from '../forms/name_form';
import {isOutOfUse} from '../records/applications';
import {remainingOf} from '../records/facts';
import {originsIn, originsText, territoryName} from '../records/origins';
import {vouchingNotes} from '../records/vouching';
import {Child, h} from '../ui/dom';
import {icon} from '../ui/icons';
import {card, facts} from '../ui/layout';
import {capitalized, carats, day, dollars, translate, translateName} from '../words/words';

import {Contents} from './contents';

function party(ledger: Ledger, {certificate, companies, participants}: Contents, side: Side): Child {
  const [country, trader] = [territoryName(String(certificate[side]), participants), certificate[`${side}_trader`]];
  const company = companies.details(certificate, side);
  const button = nameButton(ledger, certificate, companies, side);
  const edit = button && h('small', {}, button);
  if (!company) return [country, trader ? h('small', {}, trader) : null, edit];
  return [
    h('bdi', {}, company.name), company.address ? h('small', {class: 'remark'}, h('bdi', {}, company.address)) : null,
    h('small', {}, [country, trader].filter(Boolean).join(' · ')), edit
  ];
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

function goodsLine(row: Row<'certificates_hs'>): HTMLElement {
  return h('li', {}, translateName(String(row['hs'])), h('small', {}, carats(row['weight_centicarats'])));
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

export function detailsCard(ledger: Ledger, contents: Contents): HTMLElement {
  const {certificate, goods, participants, assessment} = contents;
  const isSound = !hasStop(assessment) && !isOutOfUse(String(certificate['state']));
  const {received, vouched_by: voucher = 'exporter', receipt_vouched_by: receiptVoucher = 'importer'} = certificate;
  const related = (number: Cell) => number ? h('a', {href: `/certificate/${number}`}, number) : null;
  return card(translate('details_title'), [
    facts([
      [translate('details_exporter'), party(ledger, contents, 'exporter')],
      [translate('details_importer'), party(ledger, contents, 'importer')],
      [translate('details_type'), certificate['basis'] && capitalized(translateName(String(certificate['basis'])))],
      [translate('details_origin'), originsText(originsIn(certificate), (code) => territoryName(code, participants))],
      [translate('field_zone'), certificate['zone']],
      [translate('field_sources'), certificate['allocated'] ? translate('allocated_mark') : null],
      [translate('details_goods'), goods.length > 0 ? h('ul', {}, goods.map(goodsLine)) : null],
      [
        translate('details_value'),
        value(contents, 'declared', certificate['value_cents'], certificate['weight_centicarats'])
      ],
      [
        translate('details_value_received'),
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
    h('footer', {}, vouchingNotes(isSound, voucher, received && receiptVoucher))
  ]);
}
