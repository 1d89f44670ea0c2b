// The page of one certificate: its progress, weights, details, origin and history, and the actions open to the user.
import {Side} from '../api/company_names';
import {isConfidential} from '../api/confidentiality';
import {Ledger, Refusal, Row} from '../api/ledger';
import {optional} from '../api/optional_data';
import {catchUp} from '../api/table_lag';
import {certificateActions} from '../certificate/actions';
import {Contents, loadContents} from '../certificate/contents';
import {detailsCard} from '../certificate/details';
import {remarksCard} from '../certificate/disagreements';
import {documentsCard} from '../certificate/documents';
import {historyCard} from '../certificate/history';
import {measurementsCard} from '../certificate/measurements';
import {openConcerns} from '../certificate/next_steps';
import {originalsCard} from '../certificate/originals_card';
import {originsCard} from '../certificate/origins';
import {problemBox} from '../certificate/problem_box';
import {progressCard} from '../certificate/progress';
import {idsOf} from '../checking/border_check';
import {showChecked} from '../checking/public_check';
import {showVerification} from '../checking/verification';
import {concernPanel} from '../concerns/panel';
import {notesSection} from '../forms/notes_section';
import {applicationCards} from '../issuing/application_cards';
import {stateTag} from '../records/certificate_link';
import {openCorrections} from '../records/correction_status';
import {loadCertificate, territoryName} from '../records/origins';
import {lotWriteOffsCard} from '../records/write_offs';
import {Child, h, replace} from '../ui/dom';
import {pageHead} from '../ui/layout';
import {redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {carats, translate} from '../words/words';

function heading(contents: Contents, verification: HTMLElement): Child {
  const {certificate, participants} = contents;
  const status = stateTag(certificate['state'], {hasProblem: openConcerns(contents).length > 0});
  const name = (side: Side) => territoryName(String(certificate[side]), participants);
  const lead = translate(
      'certificate_lead',
      {weight: carats(certificate['weight_centicarats']), exporter: name('exporter'), importer: name('importer')});
  return pageHead(String(certificate['number']), {lead, status, actions: verification});
}

/// Renders the problem box, or else the progress card and whatever kept the node from a full assessment.
function standing(ledger: Ledger, contents: Contents, buttons: Child, done: () => void): Child {
  const {assessment, participants, actions: {corrections}} = contents;
  return problemBox(ledger, contents, buttons, done) ?? [
    concernPanel({...assessment, concerns: []}, participants),
    openCorrections({pending: corrections?.pending ?? []}, contents), progressCard(ledger, contents, buttons)
  ];
}

function columns(ledger: Ledger, contents: Contents, further: Child, aside: Child, done: () => void): HTMLElement {
  return h(
      'div', {class: 'cols side'},
      h('div', {class: 'stack'}, measurementsCard(contents), remarksCard(ledger, contents, done), detailsCard(contents),
        further, originsCard(contents)),
      h('div', {class: 'stack'}, historyCard(contents), aside));
}

/// Opens the form that confirms receipt or holds the goods if the URL asks for it, as it does after a certificate has
/// been recorded. Goods on hold need a decision first.
function openNextStep(page: HTMLElement, certificate: Row<'certificates'>): void {
  const step = location.search.slice(1);
  if (step !== 'confirm' && step !== 'hold') return;
  window.history.replaceState(null, '', location.pathname);
  if (certificate['state'] === 'arrived') page.querySelector<HTMLElement>(`[data-event="receipt.${step}"]`)?.click();
}

const withoutZeros = (id: string) => id.replace(/-0+/, '-');

/// Shows the public check of a number that has no readable certificate of its own. If it is the printed number of
/// exactly one certificate, whatever its leading zeros, opens that certificate instead.
async function showPublicCheck(ledger: Ledger, page: HTMLElement, number: string): Promise<void> {
  const [checked = {}] = await ledger.query('check', {number});
  const [id, ...others] =
      idsOf(checked).filter((one) => `${withoutZeros(one)}-`.startsWith(`${withoutZeros(number)}-`));
  if (id && id !== number && others.length === 0) {
    window.history.replaceState(null, '', `/certificate/${id}${location.search}`);
    return redraw();
  }
  const place = h('div', {'aria-live': 'polite'});
  await showChecked(ledger, place, number);
  replace(page, pageHead(number), place);
}

/// Shows the page of a certificate. A user who may not read the certificate sees only whether it is genuine.
export async function showCertificate(ledger: Ledger, page: HTMLElement, number: string): Promise<void> {
  const draw = async(): Promise<void> => {
    const inUse = () => page.querySelector('.step,form,.menu[open],.in-use');
    const inUseBefore = inUse();
    const contents = await loadContents(ledger, number);
    const {stored, values} = contents;
    const hasProof = ledger.key?.kind !== 'observer' || isConfidential(ledger) || stored['value_cents'] !== undefined;
    const verification = h('div', {class: 'verification', 'aria-live': 'polite'});
    const done = () => void draw();
    const notes = notesSection(ledger, number);
    const [buttons, documents, writeOffs, applied, originals] = await Promise.all([
      certificateActions(ledger, contents, hasProof, [notes?.button], done), documentsCard(ledger, contents),
      stored['received'] || stored['last_correction'] ? optional(lotWriteOffsCard(ledger, number), null) : null,
      optional(applicationCards(ledger, contents.certificate, contents.tolerance), null),
      optional(originalsCard(ledger, stored), null)
    ]);
    // Keep the page as it is if the user opened a form while the data was loading.
    if (inUse() && inUse() !== inUseBefore) return;
    replace(
        page, heading(contents, verification), standing(ledger, contents, buttons, done), values.advice(ledger),
        hasProof ? null : alertBox('progress', translate('observer_no_proof')),
        columns(ledger, contents, [originals, applied, writeOffs], [documents, notes?.element], done));
    openNextStep(page, stored);
    const reload = async () => {
      const next = await loadCertificate(ledger, number);
      if (JSON.stringify(next) !== JSON.stringify(stored) && !inUse()) void draw();
      return next;
    };
    if (hasProof) void showVerification(ledger, verification, number, stored, reload);
  };
  const reasonOf = (error: unknown): string => {
    if (error instanceof Refusal && ['NOT_A_PARTICIPANT', 'NOT_FOUND'].includes(error.reason)) return error.reason;
    throw error;
  };
  // The node updates its query tables asynchronously, so they may lack a newly issued certificate. Retry once after
  // they have caught up.
  let reason = await draw().then(() => '', reasonOf);
  if (reason === 'NOT_FOUND') reason = await catchUp(ledger).then(draw).then(() => '', reasonOf);
  if (reason) await showPublicCheck(ledger, page, number);
}
