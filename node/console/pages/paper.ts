// Printable certificates and receipts, with a QR code that verifies them. An invalid certificate is watermarked.
import {forEachConcurrently} from '../api/batches';
import {CompanyNames, loadCompanyNames} from '../api/company_names';
import {isConfidential} from '../api/confidentiality';
import {Ledger, Row} from '../api/ledger';
import {NameChange} from '../api/office';
import {namesByCode} from '../api/participant_names';
import {loadCheck} from '../checking/border_check';
import {concernPanel} from '../concerns/panel';
import {certificateSheet} from '../printing/certificate_sheet';
import {loadContents} from '../printing/contents';
import {fitForm} from '../printing/fitting';
import {foreignPartyControl} from '../printing/foreign_party';
import {loadLayout} from '../printing/form_layout';
import {letterheadButton} from '../printing/letterhead_form';
import {officerField, officerName, signsFor} from '../printing/officer';
import {originalNotice, originalsForm, OriginalStatus, originalStatus} from '../printing/originals';
import {paginate} from '../printing/pagination';
import {drawForm} from '../printing/preprinted_sheet';
import {receiptSheet} from '../printing/receipt_sheet';
import {bilingualMark, fitsQrCode, namesOnPaper, revisionOnPaper, Sheet} from '../printing/sheet';
import {loadCertificate} from '../records/origins';
import {receiptFragment, receiptToken, registeredImporter} from '../trader/receipt_code';
import {refuseOtherParameters} from '../ui/address';
import {Child, h, link, replace} from '../ui/dom';
import {backLink, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {TextKey, translate, translateSchemaText} from '../words/words';

const wantsReceipt = () => new URLSearchParams(location.search).has('receipt');

/// Returns true if the user's key is an exporting key of the participant that issued the certificate.
function isIssuer({key}: Ledger, {exporter}: Row<'certificates'>): boolean {
  return key?.exporting === true && key.party === exporter;
}

/// Returns why the certificate or its receipt cannot be printed, or undefined if it can. A document that another
/// authority issued on paper must never be printed, because the print would look like a second original.
function whyUnprintable(certificate: Row<'certificates'>, receipt: boolean): TextKey|undefined {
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
  const notice = certificate['importer_trader'] ? 'paper_name_uninvited' : 'paper_name_unverifiable';
  return {content, notices: importer ? [] : [notice]};
}

/// Renders the certificate, or only its fields if the URL asks for the exporter's preprinted form.
function drawCertificate(sheet: Sheet): Drawn {
  const {ledger, certificate, companies} = sheet;
  const onForm = new URLSearchParams(location.search).has('form');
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
  status?: OriginalStatus|undefined;
  signs: boolean;  ///< true if the user's own office signs this document
}

/// Returns how the names were changed, oldest first. A replacement inherits the names of the lost certificate.
async function renamings(
    ledger: Ledger, certificate: Row<'certificates'>, companies: CompanyNames): Promise<NameChange[]> {
  const own = companies.changes(certificate).filter(({kind}) => kind === 'changed');
  const number = String(certificate['replaces'] ?? '');
  const [lost] = number && companies.areFixed ? await ledger.query('certificates', {number}) : [];
  return lost ? [...await renamings(ledger, lost, await companies.on(ledger, [number])), ...own] : own;
}

/// Loads what a certificate shows, and its receipt does not.
async function certificateParts(
    ledger: Ledger, certificate: Row<'certificates'>, companies: CompanyNames): Promise<Partial<Sheet>> {
  const [key, envelope] = [String(certificate['number']), certificate['revision_envelope_id']];
  const [seals, history] = await Promise.all(
      [ledger.query('certificates_seals', {key}), envelope ? ledger.query('certificates_history', {key}) : []]);
  return {
    seals: seals.map(({value}) => String(value)),
    amendment: history.find((line) => line['envelope_id'] === envelope && line['cause']),
    renamed: await renamings(ledger, certificate, companies)
  };
}

/// Returns the published contact in a row of /v1/check, and what the issuing office's own node adds to it.
function authorityOf(checked: Row<'check'>, status: OriginalStatus|undefined): Sheet['authority'] {
  const contact =
      [checked['issuer_phone'], checked['issuer_email'], checked['issuer_website']].filter(Boolean).join(' · ');
  return {name: String(checked['issuer_name'] ?? ''), address: '', ...status?.authority, contact};
}

/// Renders the document that the URL selects: the certificate, the receipt, or the fields for a preprinted form.
async function paperOf(ledger: Ledger, number: string, companies: CompanyNames, officer: string): Promise<Paper> {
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
  const status = receipt ? undefined : await originalStatus(ledger, certificate, checked['verdict']);
  const sheet: Sheet = {
    ...receipt ? {lastDelivery: checked['supplement_date']} : await certificateParts(ledger, certificate, companies),
    authority: receipt ? {name: '', address: '', ...companies.ofOffice(certificate['receiving_body']), contact: ''} :
                         authorityOf(checked, status),
    ledger,
    ...contents,
    assessment,
    revision,
    changes,
    companies:
        {exporter: companies.details(certificate, 'exporter'), importer: companies.details(certificate, 'importer')},
    mark: verdict?.crosses && !receipt ? bilingualMark(() => translateSchemaText(verdict.title)) : '',
    officer: signs ? officer : '',
    names,
    who
  };
  if (status && !status.obstacle && certificate['state'] === 'issued') notices.push('paper_before_seals');
  const drawn = receipt ? await drawReceipt(sheet) : drawCertificate(sheet);
  const hasCode = receipt || (status && !status.obstacle);
  const relevant = notices.filter((text) => hasCode || text === 'paper_value_missing');
  const ownsLetterhead = receipt ?
      companies.areFixed && ledger.key?.kind === 'body' && ledger.key.holder === certificate['receiving_body'] :
      status?.authority && status.obstacle !== 'office';
  const above =
      h('div', {class: 'stack noprint'}, concernPanel(assessment, namesByCode(participants)),
        receipt ? null : originalNotice(sheet, status), foreignPartyControl(ledger, certificate, companies),
        ownsLetterhead ? h('p', {}, letterheadButton(sheet)) : null,
        [...relevant, ...drawn.notices].map((text) => alertBox('progress', translate(text))));
  return {sheet, status, element: h('div', {class: 'paper stack'}, above, drawn.content), signs};
}

/// Divides a certificate into pages, or fits it into a preprinted form. Returns an error message if it cannot fit.
function layOut(place: HTMLElement): string|undefined {
  place.querySelectorAll<HTMLElement>('.standard').forEach(paginate);
  const form = place.querySelector<HTMLElement>('.own-form');
  return form ? fitForm(form) : undefined;
}

function drawOriginal(sheet: Sheet, place: HTMLElement): void {
  place.append(drawCertificate(sheet).content);
  const problem = layOut(place);
  if (problem) throw new Error(problem);
}

/// Returns true if the document can be printed. Otherwise it says why, and keeps the form from being printed.
function prepareToPrint({sheet, element}: Paper): boolean {
  const problem = layOut(element);
  if (!problem) return sheet !== undefined;
  element.querySelector('.own-form')?.classList.add('noprint');
  element.prepend(
      h('div', {role: 'alert'}, alertBox('blocked', h('b', {}, sheet?.certificate['number']), h('p', {}, problem))));
  return false;
}

/// Shows the documents of `list`, a comma-separated list of certificates. Each is printed on its own page.
export async function showPaper(ledger: Ledger, page: HTMLElement, list: string): Promise<void> {
  refuseOtherParameters(wantsReceipt() ? ['receipt'] : ['receipt', 'form']);
  const numbers = [...new Set(list.split(','))];
  const companies = await loadCompanyNames(ledger, numbers.map((number) => ({number})));
  const officer = await officerName(ledger);
  const papers: Paper[] = [];
  await forEachConcurrently([...numbers.entries()], async ([at, number]) => {
    papers[at] = await paperOf(ledger, number, companies, officer);
  });
  const only = papers.length === 1 ? papers[0]?.sheet : undefined;
  const signed = papers.filter(({signs}) => signs).map(({element}) => element);
  const originals = papers.flatMap(({sheet, status}) => sheet && status && !status.obstacle ? [{sheet, status}] : []);
  const asksName = (wantsReceipt() ? signed : originals).length > 0;
  const nameField = asksName ? await officerField(ledger, ...signed) : null;
  const button =
      h('button', {type: 'button', class: originals.length === 0 && 'primary', click: () => print()},
        translate(wantsReceipt() ? 'paper_print' : 'paper_print_copy'));
  const title = translate(wantsReceipt() ? 'paper_receipt_page' : 'paper_certificate_page');
  const back = ledger.key?.kind === 'trader' ? backLink('/my', translate('nav_my')) :
                                               only && backLink(`/certificate/${list}`, list);
  page.classList.add('paper-page');
  const head = h('div', {class: 'stack noprint'}, back, pageHead(title, {actions: button}), nameField);
  replace(page, head, papers.map(({element}) => element), only && otherPapers(only));
  const printable = papers.map(prepareToPrint);
  const isRefused = papers.some(({sheet}, at) => sheet && !printable[at]);
  button.disabled = isRefused || !printable.includes(true);
  if (!isRefused && originals.length > 0) head.append(originalsForm(ledger, page, originals, drawOriginal));
}
