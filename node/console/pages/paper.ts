// Printable certificates and receipts. They show the fields that the scheme requires, in English and in the user's
// language, with a QR code that opens the public page. An invalid certificate is watermarked.
import {Ledger, Row} from '../api/ledger';
import {forEachConcurrently} from '../parts/batches';
import {isConfidential} from '../parts/confidentiality';
import {officerField, officerName, signsFor} from '../parts/officer';
import {loadCertificate, originsIn} from '../parts/origins';
import {loadContents} from '../printing/contents';
import {FormLayout, loadLayout} from '../printing/form_layout';
import {drawForm} from '../printing/preprinted_sheet';
import {bilingual, dayOnly, dollars, figure, namesOnPaper, originsOnPaper, qrCodeImage, Sheet, translateBilingual} from '../printing/sheet';
import {Child, h, link, replace} from '../ui/dom';
import {count, TextKey, translate, translateName, translateSchemaText} from '../words/words';

function field(name: TextKey, ...value: Child[]): HTMLElement {
  return h('div', {}, h('dt', {}, translateBilingual(name)), h('dd', {}, ...value));
}

const printedNumber = ({certificate}: Sheet) => String(certificate['printed_number'] ?? certificate['number']);

function headOf(sheet: Sheet, title: TextKey): HTMLElement {
  return h(
      'header', {},
      h('div', {}, h('h1', {}, translateBilingual(title)), h('p', {class: 'number-large'}, printedNumber(sheet))),
      qrCodeImage(sheet) ?? h('p', {class: 'code doubt'}, translateBilingual('paper_no_address')));
}

/// Renders the signature line and the footer. If `stamp` is given, it labels a space for a stamp beside the signature.
function footOf({ledger, officer}: Sheet, stamp?: Child): Child {
  const {public_address: address, ledger_time: time} = ledger.status;
  const printed = `${dayOnly(time)} ${time.slice(11, 16)} UTC`;
  return [
    h('div', {class: 'signing'},
      h('p', {class: 'signature'}, '______________________________', h('span', {class: 'officer'}, officer)),
      stamp ? h('p', {class: 'stamp'}, stamp) : null),
    h('footer', {},
      address ? translateBilingual('paper_check', {address, time: printed}) :
                translateBilingual('paper_printed', {time: printed}))
  ];
}

const weightAndValue = (weight: Row[string], value: Row[string]): Child[] =>
    [h('td', {class: 'n'}, figure(weight), ' ', translateBilingual('carats')),
     h('td', {class: 'n'}, dollars(value, 'US$ '))];

const confidentialNote = ({confidential}: Sheet) => confidential ? h('p', {}, confidential) : null;

function certificateSheet(sheet: Sheet): HTMLElement {
  const {certificate, kinds, who} = sheet;
  const goods = (row: Row) =>
      h('tr', {}, h('td', {}, bilingual(() => `HS ${translateName(String(row['hs']))}`)),
        weightAndValue(row['weight_centicarats'], row['value_cents']));
  const origins = field('paper_origin', originsOnPaper(sheet));
  origins.classList.toggle('origins', originsIn(certificate).codes.length > 2);
  return h(
      'article', {class: 'sheet', 'data-mark': sheet.mark}, headOf(sheet, 'paper_title'),
      h('dl', {}, field('paper_exporter', who(certificate['exporter']), ` · ${certificate['exporter_trader'] ?? ''}`),
        field('paper_importer', who(certificate['importer']), ` · ${certificate['importer_trader'] ?? ''}`), origins,
        field('paper_issued', dayOnly(certificate['issue_date'])),
        field('paper_expiry', dayOnly(certificate['expiry_date'])),
        field('paper_authority', String(certificate['issuing_body'])), field('parcels', count(certificate['parcels']))),
      h('table', {}, kinds.map(goods),
        h('tr', {class: 'sum'}, h('td', {}, translateBilingual('paper_total')),
          weightAndValue(certificate['weight_centicarats'], certificate['value_cents']))),
      confidentialNote(sheet), h('p', {}, translateBilingual('paper_text')), footOf(sheet));
}

/// Renders the import confirmation, which the importing authority returns and which banks accept as a receipt. It lists
/// the received goods above the declared goods.
function receiptSheet(sheet: Sheet): HTMLElement {
  const {certificate, who} = sheet;
  const id = String(certificate['number']);
  return h(
      'article', {class: 'sheet', 'data-mark': sheet.mark}, headOf(sheet, 'receipt_title'),
      h('table', {},
        h('tr', {class: 'sum'}, h('td', {}, translateBilingual('paper_received')),
          weightAndValue(certificate['received_centicarats'], certificate['received_value_cents'])),
        h('tr', {}, h('td', {}, translateBilingual('receipt_declared')),
          weightAndValue(certificate['weight_centicarats'], certificate['value_cents']))),
      confidentialNote(sheet),
      h('dl', {}, field('receipt_day', dayOnly(certificate['receipt_date'] ?? certificate['received'])),
        field('paper_confirmed_by', who(certificate['importer']), ` · ${certificate['receiving_body'] ?? ''}`),
        field('parcels', `${count(certificate['received_parcels'])} / ${count(certificate['parcels'])}`),
        field('paper_importer', String(certificate['importer_trader'] ?? '')),
        field(
            'paper_exporter', who(certificate['exporter']),
            certificate['exporter_trader'] ? ` · ${certificate['exporter_trader']}` : '')),
      h('p', {}, translateBilingual('receipt_text', {number: printedNumber(sheet)})),
      certificate['printed_number'] ? h('p', {}, translateBilingual('receipt_recorded', {id})) : null,
      footOf(sheet, translateBilingual('paper_stamp')));
}

/// Renders only the certificate's fields, for printing on the exporter's preprinted form.
function preprintedFormSheet(sheet: Sheet, form: FormLayout): HTMLElement {
  const {ledger, certificate} = sheet;
  return h(
      'div', {}, h('h1', {class: 'noprint'}, certificate['number']),
      h('p', {class: 'help noprint'}, translate('form_print_text')),
      ledger.status.public_address ? null : h('p', {class: 'warning noprint'}, translate('paper_no_address')),
      drawForm(form, sheet));
}

/// Returns true if the user's key is an exporting key of the participant that issued the certificate.
function isIssuer({key}: Ledger, {exporter}: Row): boolean {
  return key?.exporting === true && key.party === exporter;
}

/// Returns why the certificate or its receipt cannot be printed, or undefined if it can. A document that another
/// authority issued on paper must never be printed, because the print would look like a second original.
function whyUnprintable(certificate: Row, receipt: boolean): TextKey|undefined {
  if (receipt) return certificate['receipt_vouched_by'] === 'exporter_only' ? 'paper_recorded_receipt' : undefined;
  return certificate['printed_number'] ? 'paper_recorded' : undefined;
}

/// Renders links to the certificate's other printable documents.
function otherPapers({ledger, certificate}: Sheet): Child {
  const {number, exporter, received} = certificate;
  const isIssued = !whyUnprintable(certificate, false);
  const issuer = isIssued && isIssuer(ledger, certificate);
  const papers: [string, TextKey, boolean][] = [
    [`/paper/${number}`, 'paper', isIssued],
    [`/paper/${number}?receipt`, 'paper_part', received !== undefined && !whyUnprintable(certificate, true)],
    [`/paper/${number}?form`, 'form_paper', issuer && loadLayout(String(exporter)) !== undefined],
    ['/form', 'form_title', issuer]
  ];
  const here = location.pathname + location.search;
  const others = papers.filter(([address, , offered]) => offered && address !== here);
  return others.map(([address, text]) => link(address, translate(text)));
}

interface Paper {
  sheet?: Sheet;
  element: HTMLElement;
  signs: boolean;  ///< true if the user's own office signs this document
}

/// Renders the document that the URL selects: the certificate, the receipt, or the fields for a preprinted form.
async function paperOf(ledger: Ledger, number: string): Promise<Paper> {
  const [certificate, kinds, participants, [checked], schema] = await Promise.all([
    loadCertificate(ledger, number), ledger.query('certificates_hs', {key: number}), ledger.query('participants'),
    ledger.query('check', {number}), ledger.schema()
  ]);
  const none = (why: Child): Paper => ({element: h('div', {}, h('h1', {}, number), why), signs: false});
  if (!certificate) return none(h('p', {}, translate('nothing')));
  // A certificate cannot be printed without its plaintext value, which this user may not read.
  if (!isConfidential(ledger) && certificate['value_cents'] === undefined)
    return none(h('p', {class: 'warning'}, translate('members_other')));
  const receipt = location.search === '?receipt' && certificate['received'] !== undefined;
  const unprintable = whyUnprintable(certificate, receipt);
  if (unprintable) return none(h('p', {class: 'warning'}, translate(unprintable)));
  const verdict = schema.verdicts.find(({name}) => name === checked?.['verdict']);
  const signs = signsFor(ledger, certificate[receipt ? 'importer' : 'exporter']);
  const {names, who} = namesOnPaper(participants);
  const {notices, ...contents} =
      await loadContents({ledger, certificate, kinds, names}, receipt ? 'receipt.confirm' : 'cert.issue');
  const sheet: Sheet = {
    ledger,
    ...contents,
    mark: verdict?.crosses && !receipt ? translateSchemaText(verdict.title) : '',
    officer: signs ? officerName(ledger) : '',
    names,
    who
  };
  const onForm = location.search === '?form';
  const form = onForm && isIssuer(ledger, certificate) ? loadLayout(String(certificate['exporter'])) : undefined;
  const paper = receipt ? receiptSheet(sheet) : form ? preprintedFormSheet(sheet, form) : certificateSheet(sheet);
  if (onForm && !form) notices.push('form_unset');
  const above = notices.map((text) => h('p', {class: 'warning noprint', role: 'status'}, translate(text)));
  return {sheet, element: h('div', {}, above, paper), signs};
}

/// Shows the documents of `numbers`, a comma-separated list of certificates. Each is printed on its own page.
export async function showPaper(ledger: Ledger, page: HTMLElement, numbers: string): Promise<void> {
  const papers: Paper[] = [];
  await forEachConcurrently([...numbers.split(',').entries()], async ([at, number]) => {
    papers[at] = await paperOf(ledger, number);
  });
  const [first] = papers;
  const signed = papers.filter(({signs}) => signs).map(({element}) => element);
  replace(
      page, papers.map(({element}) => element), signed.length > 0 ? officerField(ledger, ...signed) : null,
      h('p', {class: 'row noprint'},
        papers.some(({sheet}) => sheet) ? h('button', {type: 'button', click: () => print()}, translate('print')) :
                                          null,
        papers.length === 1 && first?.sheet ? otherPapers(first.sheet) : null));
}
