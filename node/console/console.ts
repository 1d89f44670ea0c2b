// Entry point of the full web console: routes each URL to its page, and redraws live pages when the ledger changes. The
// public page has a smaller entry point, public.ts.
import {cleanUpSavedInput} from './account/input_storage';
import {openAccount} from './account/sign_in';
import {showActivity} from './activity/activity_page';
import {reportActivityTo} from './api/activity';
import {isUnavailable, Ledger, openLedger, Refusal} from './api/ledger';
import {followLog, longerPause, pause} from './api/log_stream';
import {knownGaps} from './api/office';
import {onFileDrop} from './documents/file_digest';
import {showEnrolment} from './enrolment/enrol';
import {showSignInForm} from './enrolment/sign_in_form';
import {showBlockPage} from './explorer/block_page';
import {showEnvelopePage} from './explorer/envelope_page';
import {showEpochPage} from './explorer/epoch_page';
import {showFlows} from './flows/flows_page';
import {showStones} from './flows/stones_page';
import {addFrame, beginPage} from './frame/header';
import {navigationOf, showPendingCount} from './frame/navigation';
import {checkParameterNames} from './frame/page_parameters';
import {searchBox} from './frame/search';
import {showFront} from './front/front_page';
import {showAnomaliesPage} from './governance/anomalies_page';
import {showContactDirectory} from './governance/contacts_page';
import {Context, contextOf} from './governance/context';
import {showStatistics} from './governance/figures_page';
import {showDecisions, showMeasureLists, showMembership, showReportLists} from './governance/list_pages';
import {showParty} from './governance/party_page';
import {showReviewsPage} from './governance/reviews_page';
import {showDocumentPage} from './library/document_page';
import {showApplication} from './pages/application';
import {showApply} from './pages/apply';
import {showAudit} from './pages/audit';
import {showCertificate} from './pages/certificate';
import {showCompany} from './pages/company';
import {showCorrect} from './pages/correct';
import {showCustody} from './pages/custody';
import {showEvents} from './pages/events';
import {showExplorer} from './pages/explorer';
import {showLayoutEditor} from './pages/form';
import {showImport} from './pages/import';
import {checkDroppedFile, showLibrary} from './pages/library';
import {showMore} from './pages/more';
import {showParcels} from './pages/my';
import {showNew} from './pages/new';
import {showPaper} from './pages/paper';
import {showPeople} from './pages/people';
import {showReceipt} from './pages/receipt';
import {showRecord} from './pages/record';
import {showSeveral} from './pages/several';
import {showSignIn} from './pages/signin';
import {showStock} from './pages/stock';
import {showTable} from './pages/table';
import {showToday} from './pages/today';
import {showTraders} from './pages/traders';
import {showVerify} from './pages/verify';
import {approvalCount} from './people/officer_approval';
import {showPrivacy} from './privacy/privacy_page';
import {showCertificateList} from './queue/certificate_list';
import {pendingCount} from './queue/work';
import {showGaps} from './records/gaps';
import {clearEarlierSignatures, reportEarlierSignatures} from './signing/earlier_signatures';
import {pollForTrader, traderTaskCount} from './trader/shipments';
import {addressProblem, refusedParameter, UnreadableAddress} from './ui/address';
import {append, h, replace} from './ui/dom';
import {clearIncomplete, onPageRetry, retryButton, updatePage} from './ui/failures';
import {useAllIcons} from './ui/icons';
import {followLinks, navigationSignal, redraw, startRouter} from './ui/router';
import {beginSteps, clearNotice, followHistory} from './ui/step';
import {loadRemedies, TextKey, translate, useEnglish} from './words/words';
import {english} from './words/words_en';

type Page = (ledger: Ledger, page: HTMLElement, subject: string) => Promise<void>;

/// Adapts a page that needs the parties' names, and shows the subject in the rest of its path.
function subjectPage(show: (context: Context, page: HTMLElement, subject: string) => Promise<void>): Page {
  return async (ledger, page, subject) => show(await contextOf(ledger), page, subject);
}

/// Like subjectPage(), for a page that ignores the rest of its path.
function listPage(show: (context: Context, page: HTMLElement) => Promise<void>): Page {
  return async (ledger, page) => show(await contextOf(ledger), page);
}

/// The pages, by the first segment of the URL path. A `live` page is redrawn when the ledger changes. A page without a
/// `title` uses the rest of its path, such as a certificate number, as its heading. `under` names the link in the
/// navigation that leads to the page. The node serves these paths, because embed.cmake reads each `NAME: {show:`.
const pages: Record<string, {show: Page, title?: TextKey, under?: string, live?: boolean, needsKey?: boolean}> = {
  '': {show: (ledger, page) => showFront(Promise.resolve(ledger), page)},
  today: {show: showToday, title: 'nav_queue', live: true, needsKey: true},
  new: {show: showNew, title: 'queue_new_certificate', under: 'certificates', needsKey: true},
  stock: {show: showStock, title: 'nav_stock', needsKey: true},
  apply: {show: showApply, title: 'apply_title', under: 'my', needsKey: true},
  application: {show: showApplication, needsKey: true},
  import: {show: showImport, title: 'register_title', under: 'today', needsKey: true},
  my: {show: showParcels, title: 'nav_my', live: true, needsKey: true},
  events: {show: showEvents, title: 'sign_in', needsKey: true},
  more: {show: listPage(showMore), title: 'nav_more'},
  scheme: {show: listPage(showDecisions), title: 'nav_scheme', live: true},
  reports: {show: listPage(showReportLists), title: 'nav_more'},
  measures: {show: listPage(showMeasureLists), title: 'nav_measures'},
  participants: {show: listPage(showMembership), title: 'nav_participants'},
  indicators: {show: listPage(showAnomaliesPage), title: 'nav_indicators'},
  figures: {show: listPage(showStatistics), title: 'nav_figures'},
  flows: {show: showFlows, title: 'flows_title'},
  stones: {show: showStones, title: 'stones_follow', under: 'flows'},
  reviews: {show: listPage(showReviewsPage), title: 'nav_reviews'},
  contacts: {show: listPage(showContactDirectory), title: 'nav_contacts'},
  library: {show: showLibrary, title: 'nav_library'},
  document: {show: subjectPage(showDocumentPage), title: 'kind_document', under: 'library'},
  explorer: {show: showExplorer, title: 'nav_explorer'},
  // The explorer's address in earlier releases.
  node: {show: showExplorer, title: 'nav_explorer', under: 'explorer'},
  block: {show: subjectPage(showBlockPage), under: 'explorer'},
  envelope: {show: subjectPage(showEnvelopePage), under: 'explorer'},
  epoch: {show: subjectPage(showEpochPage), under: 'explorer'},
  custody: {show: showCustody, under: 'certificates'},
  audit: {show: showAudit, title: 'nav_audit'},
  verify: {show: showVerify, under: 'audit'},
  certificate: {show: showCertificate, under: 'certificates', live: true},
  correct: {show: showCorrect, title: 'correct_title', under: 'certificates'},
  participant: {show: subjectPage(showParty), under: 'participants'},
  paper: {show: showPaper},
  receipt: {show: showReceipt, title: 'receipt_verify', under: ''},
  several: {show: showSeveral, needsKey: true},
  form: {show: showLayoutEditor, title: 'form_title', needsKey: true},
  signin: {show: showSignIn, title: 'sign_in'},
  enrol: {show: showEnrolment, title: 'enrol_title'},
  traders: {show: showTraders, title: 'nav_traders', needsKey: true},
  company: {show: showCompany, title: 'nav_company', needsKey: true},
  people: {show: showPeople, title: 'nav_people', needsKey: true},
  privacy: {show: showPrivacy, title: 'nav_privacy', needsKey: true},
  activity: {show: showActivity, title: 'nav_activity', needsKey: true},
  record: {show: showRecord},
  certificates: {show: showCertificateList, title: 'nav_certificates'},
  table: {show: showTable},
};

/// The pages that the user reaches through More, unless the navigation has them.
const indexedPages = [
  'scheme', 'reports', 'measures', 'participants', 'indicators', 'figures', 'flows', 'reviews', 'library', 'explorer'
];

/// The pages that rely on the office's records. Each loads the companies, which come with the gaps in those records.
const officePages = ['today', 'apply', 'application', 'my', 'traders', 'company'];

/// The first delay before a page is loaded again after the node did not respond. It grows until a page has loaded.
const firstRetryDelayMs = 5_000;
let retryDelayMs = firstRetryDelayMs;

/// The ledger of the page that is shown, with its signed-in key.
let shownLedger: Ledger|undefined;

/// True once the user has entered something that a redraw would discard. A step's input ends with the step, and a page
/// restores the input within `data-restored` by itself.
let hasInput = false;

function noteInput({target}: Event): void {
  hasInput ||= target instanceof Element && !!target.closest('main') && !target.closest('.step,[data-restored]');
}

/// Returns false, and does nothing, if the page has input.
function redrawWithoutLoss(): boolean {
  if (hasInput || document.querySelector('main .step')) return false;
  redraw();
  return true;
}

/// `isDamaged` is set if the path has an invalid percent escape.
function pageOf(path: string): {here: string, subject: string, isDamaged?: true} {
  if (path.startsWith('/%23')) return {here: '', subject: ''};
  const [here = '', ...rest] = path.split('/').slice(1);
  try {
    return {here, subject: decodeURIComponent(rest.join('/'))};
  } catch {
    return {here, subject: rest.join('/'), isDamaged: true};
  }
}

/// Never throws.
async function showDuties(ledger: Ledger, signal: AbortSignal): Promise<void> {
  if (!ledger.key) return;
  const countTasks = {trader: traderTaskCount, administrator: approvalCount}[ledger.key.kind] ?? pendingCount;
  const counted = await countTasks(ledger).catch(() => undefined);
  if (!signal.aborted) showPendingCount(counted);
}

/// Loads the page again once the node responds. Until then the error stays on the screen, and the node gets one small
/// request instead of all of the page's. `ledger` is undefined if not even the status could be loaded.
async function redrawAfterOutage(ledger: Ledger|undefined, signal: AbortSignal): Promise<void> {
  for (let isDown = true; isDown;) {
    await pause(retryDelayMs, signal);
    if (signal.aborted) return;
    retryDelayMs = longerPause(retryDelayMs);
    const probe = ledger ? ledger.table('participants', {limit: 1}) : openLedger();
    isDown = await probe.then(() => false, isUnavailable);
  }
  if (!signal.aborted) redraw();
}

async function start(): Promise<void> {
  const signal = navigationSignal();
  shownLedger = undefined;
  hasInput = false;
  beginSteps();
  clearIncomplete();
  clearEarlierSignatures();
  showGaps([]);
  onPageRetry(redrawWithoutLoss);
  const page = await beginPage('public', 'checks', 'concerns', 'evidence', 'console', 'schema');
  const {here, subject, isDamaged} = pageOf(location.pathname);
  const chosen = pages[here];
  const title = h('h1', {}, chosen?.title ? translate(chosen.title) : subject);
  try {
    const ledger = await openLedger();
    const account = await openAccount(ledger);
    if (!signal.aborted) {
      shownLedger = ledger;
      reportActivityTo(ledger);
    }
    const {key} = ledger;
    // if this fails, errors show only the node's own message, without advice on a fix
    if (key) void loadRemedies().catch(() => undefined);
    const search = key && !['trader', 'administrator'].includes(key.kind) ? searchBox(ledger) : null;
    const section = chosen?.under ?? here;
    addFrame(
        ledger, page,
        {navigation: navigationOf(key), here: section, isInIndex: indexedPages.includes(section), account, search});
    await cleanUpSavedInput(ledger.key).catch(() => undefined);
    // A form must not be offered again before it is known whether its signature was recorded.
    if (key && (await reportEarlierSignatures(ledger, () => !signal.aborted)).hasLeftPage) return;
    if (isDamaged) return replace(page, title, h('p', {class: 'error', role: 'alert'}, translate('address_damaged')));
    if (here) checkParameterNames(here);
    if (chosen?.needsKey && !key) return await showSignInForm(ledger, page, redraw);
    const draw = async () => {
      await chosen?.show(ledger, page, subject);
      if (officePages.includes(here) && !signal.aborted) showGaps(knownGaps(ledger));
      void showDuties(ledger, signal);
    };
    // Skip the redraw while a step, form or menu is open, so that the user's input is not lost.
    const isInUse = () => page.querySelector('.step,form:not([role=search]),.menu[open],.in-use') !== null;
    const again = async () => isInUse() ? undefined : updatePage(draw);
    // An update of a live page keeps its filters and ticked rows. If it fails, the notice stays.
    const retryLive = () => {
      if (isInUse()) return redrawWithoutLoss();
      void updatePage(draw).catch(() => undefined);
      return true;
    };
    const isTrader = key?.kind === 'trader';
    if (isTrader) void pollForTrader(ledger, signal, chosen?.live ? again : () => showDuties(ledger, signal));
    await draw();
    retryDelayMs = firstRetryDelayMs;
    if (chosen?.live && !signal.aborted) onPageRetry(retryLive);
    if (!chosen?.live || isTrader) return;
    // Anonymous users of a members-only network never expect to read the log, so they get no notice.
    const ended = (wasFollowing: boolean) => {
      if (wasFollowing)
        page.prepend(h('p', {class: 'warning', role: 'status'}, translate('news_ended')));
      else if (ledger.key?.kind === 'observer')
        append(page, h('p', {class: 'soft'}, translate('observer_no_log')));
    };
    await followLog(ledger, subject, signal, again, ended);
  } catch (error) {
    if (error instanceof UnreadableAddress) return replace(page, title, addressProblem(error));
    const why = error instanceof Error ? error.message : String(error);
    const refused = error instanceof Refusal && error.reason === 'BAD_REQUEST' && refusedParameter(error);
    // Only the raw tables use the node's own names for columns and values.
    if (refused) return replace(page, title, addressProblem(refused), here === 'table' ? h('p', {}, why) : null);
    const forbidden = error instanceof Refusal && error.reason === 'NOT_A_PARTICIPANT';
    const problem = forbidden ?
        h('p', {class: 'warning', role: 'alert'}, why) :
        [h('p', {class: 'error', role: 'alert'}, translate('failed', {why})), h('p', {}, retryButton(redraw))];
    if (page.querySelector('h1'))
      append(page, problem);
    else
      replace(page, title, problem);
    if (shownLedger && !signal.aborted) void showDuties(shownLedger, signal);
    if (isUnavailable(error)) await redrawAfterOutage(shownLedger, signal);
  }
}

/// Shows the error of a failed request that no form or page caught, for example a request started by a button that
/// opens a preview.
function showUnhandled(event: PromiseRejectionEvent): void {
  if (!(event.reason instanceof Refusal)) return;
  event.preventDefault();
  const problem = h('p', {id: 'request-failed', class: 'error', role: 'alert'}, event.reason.message);
  document.getElementById(problem.id)?.remove();
  (document.querySelector('main > .step:last-child') ?? document.querySelector('main'))?.prepend(problem);
  problem.scrollIntoView({block: 'nearest'});
}

addEventListener('unhandledrejection', showUnhandled);
for (const entering of ['input', 'drop']) addEventListener(entering, noteInput, true);
onFileDrop(
    window, (file) => shownLedger && void checkDroppedFile(shownLedger, file),
    () => shownLedger?.hasDocuments ?? false);
useAllIcons();
useEnglish(english);
addEventListener('popstate', clearNotice);
followLinks(({pathname}) => pageOf(pathname).here in pages, clearNotice);
startRouter(start, followHistory);
