// Printable certificates and receipts, with a QR code that verifies them. An invalid certificate is watermarked.
import {forEachConcurrently} from '../api/batches';
import {CompanyNames, loadCompanyNames} from '../api/company_names';
import {isConfidential} from '../api/confidentiality';
import {Ledger, Row} from '../api/ledger';
import {namesByCode} from '../api/participant_names';
import {loadCheck} from '../checking/border_check';
import {concernPanel} from '../concerns/panel';
import {loadContents} from '../printing/contents';
import {fitForm} from '../printing/fitting';
import {foreignPartyControl} from '../printing/foreign_party';
import {loadLayout} from '../printing/form_layout';
import {officerField, officerName, signsFor} from '../printing/officer';
import {drawForm} from '../printing/preprinted_sheet';
import {bilingualMark, fitsQrCode, namesOnPaper, revisionOnPaper, Sheet} from '../printing/sheet';
import {certificateSheet, receiptSheet} from '../printing/standard_sheets';
import {loadCertificate} from '../records/origins';
import {receiptFragment, receiptToken, registeredImporter} from '../trader/receipt_code';
import {Child, h, link, replace} from '../ui/dom';
import {backLink, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {TextKey, translate, translateSchemaText} from '../words/words';

const wantsReceipt = () => location.search === '?receipt';

/// Returns true if the user's key is an exporting key of the participant that issued the certificate.
function isIssuer({key}: Ledger, {exporter}: Row): boolean {
  return key?.exporting === true && key.party === exporter;
}

/// Returns why the certificate or its receipt cannot be printed, or undefined if it can. A document that another
/// authority issued on paper must never be printed, because the print would look like a second original.
function whyUnprintable(certificate: Row, receipt: boolean): TextKey|undefined {
  if (!receipt) return certificate['printed_number'] ? 'paper_recorded' : undefined;
  if (!certificate['received']) return 'paper_no_receipt';
  return certificate['receipt_vouched_by'] === 'exporter_only' ? 'paper_recorded_receipt' : undefined;
}

/// Renders links to the certificate's other printable documents.
function otherPapers({ledger, certificate}: Sheet): Child {
  const {number, exporter} = certificate;
  const isIssued = !whyUnprintable(certificate, false);
  const issuer = isIssued && isIssuer(ledger, certificate);
  const papers: [string, TextKey, boolean][] = [
    [`/paper/${number}`, 'paper', isIssued],
    [`/paper/${number}?receipt`, 'print_receipt', !whyUnprintable(certificate, true)],
    [`/paper/${number}?form`, 'form_paper', issuer && loadLayout(String(exporter)) !== undefined],
    ['/form', 'form_title', issuer]
  ];
  const here = location.pathname + location.search;
  const others = papers.filter(([address, , offered]) => offered && address !== here);
  return h('p', {class: 'row other-papers noprint'}, others.map(([address, text]) => link(address, translate(text))));
}

/// A document, and the notices about it that appear only on the screen.
interface Drawn {
  content: HTMLElement;
  notices: TextKey[];
}

/// Renders the receipt with the importer's registered name, which its code then carries. If the code would be too long,
/// it omits the envelope.
async function drawReceipt(sheet: Sheet): Promise<Drawn> {
  const {ledger, certificate, companies} = sheet;
  const number = String(certificate['number']);
  const [importer, token = ''] =
      await Promise.all([registeredImporter(ledger, certificate), receiptToken(ledger, number)]);
  const whole = {...sheet, qrPath: '/receipt/', qrFragment: receiptFragment(sheet.qrFragment, importer, token)};
  const content = receiptSheet({
    ...whole,
    qrFragment: fitsQrCode(whole) ? whole.qrFragment : receiptFragment(number, importer, token),
    companies: importer ? {...companies, importer: {address: '', ...companies.importer, name: importer.name}} :
                          companies
  });
  return {content, notices: importer ? [] : ['paper_name_unverifiable']};
}

/// Renders the certificate, or only its fields if the URL asks for the exporter's preprinted form.
function drawCertificate(sheet: Sheet): Drawn {
  const {ledger, certificate, companies} = sheet;
  const onForm = location.search === '?form';
  const form = onForm && isIssuer(ledger, certificate) ? loadLayout(String(certificate['exporter'])) : undefined;
  if (!form) return {content: certificateSheet(sheet), notices: onForm ? ['form_unset'] : []};
  // A print without its revision counts as revision 1.
  if (revisionOnPaper(sheet) && !form.places['revision']?.printed)
    return {content: certificateSheet(sheet), notices: ['form_no_revision']};
  const notices: TextKey[] = ['form_print_text'];
  if (!ledger.status.public_address) notices.push('paper_no_address');
  const printsCompanies = form.places['exporter_company']?.printed || form.places['importer_company']?.printed;
  if (!printsCompanies && (companies.exporter || companies.importer)) notices.push('form_no_companies');
  return {content: h('div', {class: 'scroll', tabindex: 0}, drawForm(form, sheet)), notices};
}

interface Paper {
  sheet?: Sheet;
  element: HTMLElement;
  signs: boolean;  ///< true if the user's own office signs this document
}

/// Renders the document that the URL selects: the certificate, the receipt, or the fields for a preprinted form.
async function paperOf(ledger: Ledger, number: string, companies: CompanyNames): Promise<Paper> {
  const [checked, assessment, changes] = await loadCheck(ledger, {number});
  const revision = Number(checked['revision'] ?? 0);
  // The check reads the ledger's state, which is ahead of the tables just after a correction.
  if (revision > 1 || changes.later.length > 0 || checked['receipt_revised']) {
    await ledger.refresh();
    await ledger.query('certificates', {number, wait_for: ledger.status.final_height});
  }
  const [certificate, kinds, participants, schema] = await Promise.all([
    loadCertificate(ledger, number), ledger.query('certificates_hs', {key: number}), ledger.query('participants'),
    ledger.schema()
  ]);
  const none = (why: TextKey): Paper =>
      ({element: alertBox('attention', h('b', {}, number), h('p', {}, translate(why))), signs: false});
  if (!certificate) return none('paper_not_found');
  // A certificate cannot be printed without its plaintext value, which this user may not read.
  if (!isConfidential(ledger) && certificate['value_cents'] === undefined) return none('members_other');
  const receipt = wantsReceipt();
  const unprintable = whyUnprintable(certificate, receipt);
  if (unprintable) return none(unprintable);
  if (revision && revision !== Number(certificate['revision'] || 1)) return none('paper_just_amended');
  const verdict = schema.verdicts.find(({name}) => name === checked['verdict']);
  const signs = signsFor(ledger, certificate[receipt ? 'importer' : 'exporter']);
  const {names, who} = namesOnPaper(participants);
  const {notices, ...contents} =
      await loadContents({ledger, certificate, kinds, names, revision}, receipt ? 'receipt.confirm' : 'cert.issue');
  const sheet: Sheet = {
    ledger,
    ...contents,
    assessment,
    revision,
    changes,
    companies:
        {exporter: companies.details(certificate, 'exporter'), importer: companies.details(certificate, 'importer')},
    mark: verdict?.crosses && !receipt ? bilingualMark(() => translateSchemaText(verdict.title)) : '',
    officer: signs ? officerName(ledger) : '',
    names,
    who
  };
  const drawn = receipt ? await drawReceipt(sheet) : drawCertificate(sheet);
  const above =
      h('div', {class: 'stack noprint'}, concernPanel(assessment, namesByCode(participants)),
        foreignPartyControl(ledger, certificate, companies),
        [...notices, ...drawn.notices].map((text) => alertBox('progress', translate(text))));
  return {sheet, element: h('div', {class: 'paper stack'}, above, drawn.content), signs};
}

/// Fits the values into the boxes of a preprinted form. If they cannot fit, says so, and keeps the form from being
/// printed. Returns true if the document can be printed.
function prepareToPrint({sheet, element}: Paper): boolean {
  const form = element.querySelector<HTMLElement>('.own-form');
  const problem = form && fitForm(form);
  if (!problem) return sheet !== undefined;
  form.classList.add('noprint');
  element.prepend(
      h('div', {role: 'alert'}, alertBox('blocked', h('b', {}, sheet?.certificate['number']), h('p', {}, problem))));
  return false;
}

/// Shows the documents of `list`, a comma-separated list of certificates. Each is printed on its own page.
export async function showPaper(ledger: Ledger, page: HTMLElement, list: string): Promise<void> {
  const numbers = list.split(',');
  const companies = await loadCompanyNames(ledger, numbers.map((number) => ({number})));
  const papers: Paper[] = [];
  await forEachConcurrently([...numbers.entries()], async ([at, number]) => {
    papers[at] = await paperOf(ledger, number, companies);
  });
  const only = papers.length === 1 ? papers[0]?.sheet : undefined;
  const signed = papers.filter(({signs}) => signs).map(({element}) => element);
  const button = h('button', {type: 'button', class: 'primary', click: () => print()}, translate('paper_print'));
  const title = translate(wantsReceipt() ? 'paper_receipt_page' : 'paper_certificate_page');
  const back = ledger.key?.kind === 'trader' ? backLink('/my', translate('nav_my')) :
                                               only && backLink(`/certificate/${list}`, list);
  page.classList.add('paper-page');
  replace(
      page,
      h('div', {class: 'stack noprint'}, back, pageHead(title, {actions: button}),
        signed.length > 0 ? officerField(ledger, ...signed) : null),
      papers.map(({element}) => element), only && otherPapers(only));
  const printable = papers.map(prepareToPrint);
  const isRefused = papers.some(({sheet}, at) => sheet && !printable[at]);
  button.disabled = isRefused || !printable.includes(true);
}
