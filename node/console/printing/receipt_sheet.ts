// The import receipt on plain paper, in the user's language and in English.
import {Side} from '../api/company_names';
import {Cell, Row} from '../api/ledger';
import {importDate} from '../records/facts';
import {Child, h} from '../ui/dom';
import {TextKey} from '../words/words';

import {bilingual, companyOnPaper, concernsOnPaper, dayOnly, dollars, figure, qrCodeImage, Sheet, translateBilingual, unbroken, wholeNumber} from './sheet';

function field(name: TextKey, ...value: Child[]): HTMLElement {
  return h('div', {}, h('dt', {}, translateBilingual(name)), h('dd', {}, ...value));
}

const printedNumber = ({certificate}: Sheet) => String(certificate['printed_number'] ?? certificate['number']);

function headOf(sheet: Sheet, ...below: Child[]): HTMLElement {
  return h(
      'header', {},
      h('div', {}, h('h2', {}, translateBilingual('receipt_title')),
        h('p', {class: 'number-large'}, unbroken(printedNumber(sheet))), h('dl', {}, below)),
      qrCodeImage(sheet) ?? h('p', {class: 'code'}, translateBilingual('paper_no_address')));
}

/// Renders the company on one side, its participant and its pseudonym.
function party(sheet: Sheet, side: Side): HTMLElement {
  const trader = sheet.certificate[`${side}_trader`];
  return field(
      `paper_${side}`, companyOnPaper(sheet, side), sheet.who(sheet.certificate[side]),
      trader ? h('span', {class: 'pseudonym'}, ' · ', unbroken(String(trader))) : null);
}

/// Renders the signature line, the space for a stamp, and the address at which to verify the receipt.
function footOf({ledger, officer}: Sheet): Child {
  const {public_address: site, ledger_time: now} = ledger.status;
  const plainTime = `${dayOnly(now)} ${now.slice(11, 16)} UTC`;
  // Without these isolates, Arabic text would reverse the parts of the date.
  const time = document.dir === 'rtl' ? `\u2066${plainTime}\u2069` : plainTime;
  return [
    h('div', {class: 'signing'},
      h('p', {class: 'signature'}, '______________________________', h('span', {class: 'officer'}, officer)),
      h('p', {class: 'stamp'}, translateBilingual('paper_stamp'))),
    h('footer', {},
      site ? translateBilingual('receipt_check', {address: `${site}/receipt`, time}) :
             translateBilingual('paper_printed', {time}))
  ];
}

interface GoodsLine {
  label: Child;
  centicarats: Cell;
  cents: Cell;
  isMain?: boolean;
}

function goodsTable({confidential}: Sheet, lines: GoodsLine[]): Child {
  const heading = (text: TextKey) => h('th', {scope: 'col', class: 'amount'}, translateBilingual(text));
  const line = ({label, centicarats, cents, isMain}: GoodsLine) =>
      h('tr', {class: isMain && 'sum'}, h('th', {scope: 'row'}, label), h('td', {class: 'amount'}, figure(centicarats)),
        h('td', {class: 'amount'}, dollars(cents, 'US$ ')));
  return [
    h('table', {}, h('thead', {}, h('tr', {}, h('td'), heading('paper_weight'), heading('paper_value'))),
      h('tbody', {}, lines.map(line))),
    confidential ? h('p', {}, bilingual(confidential)) : null
  ];
}

const declared = (label: Child, row: Row<'certificates'|'certificates_hs'>): GoodsLine =>
    ({label, centicarats: row['weight_centicarats'], cents: row['value_cents']});

/// Renders the import confirmation, which the importing authority returns and which banks accept as a receipt. It lists
/// the received goods above the declared goods.
export function receiptSheet(sheet: Sheet): HTMLElement {
  const {certificate, who, authority} = sheet;
  const {unchecked, receiving_body: office} = certificate;
  const received = {
    label: translateBilingual('paper_received'),
    centicarats: certificate['received_centicarats'],
    cents: certificate['received_value_cents'],
    isMain: true
  };
  const sentence = (text: TextKey) =>
      h('p', {}, translateBilingual(text, {number: printedNumber(sheet), id: String(certificate['number'])}));
  return h(
      'article', {class: 'sheet receipt-sheet'},
      headOf(
          sheet, field('field_receipt_date', unbroken(importDate(certificate) ?? '')),
          sheet.lastDelivery ? field('receipt_last_delivery', unbroken(dayOnly(sheet.lastDelivery))) : null,
          field(
              'list_parcels', wholeNumber(certificate['received_parcels']), ' / ', wholeNumber(certificate['parcels'])),
          unchecked ? null :
                      field(
                          'paper_confirmed_by',
                          authority.name ? h('span', {class: 'company'}, h('bdi', {}, authority.name)) : null,
                          who(certificate['importer']), ' · ', unbroken(String(office ?? '')))),
      concernsOnPaper(sheet, bilingual), h('dl', {}, party(sheet, 'importer'), party(sheet, 'exporter')),
      goodsTable(sheet, [received, declared(translateBilingual('receipt_declared'), certificate)]),
      sentence(unchecked ? 'receipt_is_unchecked' : 'receipt_text'),
      certificate['printed_number'] ? sentence('receipt_recorded') : null, footOf(sheet));
}
