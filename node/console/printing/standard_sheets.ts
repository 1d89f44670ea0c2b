// The certificate and the import receipt on plain paper. They show the fields that the scheme requires, in English and
// in the user's language.
import {Side} from '../api/company_names';
import {Row} from '../api/ledger';
import {concernTitle} from '../concerns/concern';
import {levelName} from '../concerns/panel';
import {originsIn} from '../records/origins';
import {Child, h} from '../ui/dom';
import {TextKey, translate, translateName} from '../words/words';

import {bilingual, companyOnPaper, dayOnly, dollars, figure, originsOnPaper, qrCodeImage, revisionOnPaper, Sheet, translateBilingual, unbroken, wholeNumber} from './sheet';

function field(name: TextKey, ...value: Child[]): HTMLElement {
  return h('div', {}, h('dt', {}, translateBilingual(name)), h('dd', {}, ...value));
}

const printedNumber = ({certificate}: Sheet) => String(certificate['printed_number'] ?? certificate['number']);

function headOf(sheet: Sheet, title: TextKey, ...below: Child[]): HTMLElement {
  return h(
      'header', {},
      h('div', {}, h('h2', {}, translateBilingual(title)),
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

/// Renders the signature line, and the footer with the address at which to verify the document. If `stamp` is given, it
/// labels a space for a stamp beside the signature.
function footOf({ledger, officer}: Sheet, howToVerify: TextKey, path: string, stamp?: Child): Child {
  const {public_address: site, ledger_time: now} = ledger.status;
  const plainTime = `${dayOnly(now)} ${now.slice(11, 16)} UTC`;
  // Without these isolates, Arabic text would reverse the parts of the date.
  const time = document.dir === 'rtl' ? `\u2066${plainTime}\u2069` : plainTime;
  return [
    h('div', {class: 'signing'},
      h('p', {class: 'signature'}, '______________________________', h('span', {class: 'officer'}, officer)),
      stamp ? h('p', {class: 'stamp'}, stamp) : null),
    h('footer', {},
      site ? translateBilingual(howToVerify, {address: site + path, time}) :
             translateBilingual('paper_printed', {time}))
  ];
}

/// Renders the titles of the stops and checks that are open now, or returns null if there are none. The document leaves
/// the office, so it omits the traders' messages, which are not on the ledger, and the numbers of the sources.
function openConcerns({assessment}: Sheet): HTMLElement|null {
  const line = (words: () => string) => h('p', {class: 'open-concerns'}, bilingual(words));
  if (assessment?.failed) return line(() => translate('paper_concerns_unchecked'));
  const open = assessment?.concerns.filter(({code, level}) => level !== 'note' && code !== 'trader_message') ?? [];
  const titles = () => open.map(({source, ...concern}) => {
    const title = concernTitle(concern);
    return translate(
        'concern_chip',
        {level: levelName(concern.level), title: source ? translate('paper_concern_of_source', {title}) : title});
  });
  return open.length > 0 ? line(() => translate('paper_concerns', {list: [...new Set(titles())].join('; ')})) : null;
}

interface GoodsLine {
  label: Child;
  centicarats: Row[string];
  cents: Row[string];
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
    confidential ? h('p', {}, confidential) : null
  ];
}

const declared = (label: Child, row: Row): GoodsLine =>
    ({label, centicarats: row['weight_centicarats'], cents: row['value_cents']});

export function certificateSheet(sheet: Sheet): HTMLElement {
  const {certificate, kinds} = sheet;
  const goods = (row: Row) => declared(bilingual(() => `HS ${translateName(String(row['hs']))}`), row);
  const origins = field('paper_origin', originsOnPaper(sheet));
  origins.classList.toggle('origins', originsIn(certificate).codes.length > 2);
  return h(
      'article', {class: 'sheet', 'data-mark': sheet.mark},
      headOf(
          sheet, 'paper_title', field('paper_issued', unbroken(dayOnly(certificate['issue_date']))),
          field('paper_expiry', unbroken(dayOnly(certificate['expiry_date']))),
          field('paper_authority', unbroken(String(certificate['issuing_body'])))),
      revisionOnPaper(sheet), openConcerns(sheet),
      h('dl', {}, party(sheet, 'exporter'), party(sheet, 'importer'), origins,
        field('parcels', wholeNumber(certificate['parcels']))),
      certificate['allocated'] ? h('p', {}, translateBilingual('paper_allocated')) : null,
      goodsTable(
          sheet, [...kinds.map(goods), {...declared(translateBilingual('paper_total'), certificate), isMain: true}]),
      h('p', {}, translateBilingual('paper_text')), footOf(sheet, 'paper_check', ''));
}

/// Renders the import confirmation, which the importing authority returns and which banks accept as a receipt. It lists
/// the received goods above the declared goods.
export function receiptSheet(sheet: Sheet): HTMLElement {
  const {certificate, who} = sheet;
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
      'article', {class: 'sheet', 'data-mark': sheet.mark},
      headOf(
          sheet, 'receipt_title',
          field('receipt_day', unbroken(dayOnly(certificate['receipt_date'] ?? certificate['received']))),
          field('parcels', wholeNumber(certificate['received_parcels']), ' / ', wholeNumber(certificate['parcels'])),
          unchecked ? null :
                      field('paper_confirmed_by', who(certificate['importer']), ' · ', unbroken(String(office ?? '')))),
      openConcerns(sheet), h('dl', {}, party(sheet, 'importer'), party(sheet, 'exporter')),
      goodsTable(sheet, [received, declared(translateBilingual('receipt_declared'), certificate)]),
      sentence(unchecked ? 'receipt_is_unchecked' : 'receipt_text'),
      certificate['printed_number'] ? sentence('receipt_recorded') : null,
      footOf(sheet, 'receipt_check', '/receipt', translateBilingual('paper_stamp')));
}
