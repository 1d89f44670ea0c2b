// Tells the user, above the page, what became of signatures whose response did not arrive. Every page calls
// reportEarlierSignatures() before it offers a form, and every review does so before it signs.
import {withholdSavedInput} from '../account/input_storage';
import {correctionPage} from '../api/corrections';
import {Outcome} from '../api/envelopes';
import {Ledger} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {eventRefusalMessage} from '../forms/refusals';
import {expiryMsOf} from '../proof/envelope';
import {hundredths} from '../proof/wire';
import {writeOffsPage} from '../records/write_offs';
import {Child, h, link, replace} from '../ui/dom';
import {messageOf} from '../ui/fields';
import {navigationSignal, redirect, redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {actionLabel, carats, count, moment, TextKey, translate} from '../words/words';

import {ResendCheck, ResendWarning} from './resend_check';
import {Settlement, settleSignatures, settleWith} from './settlement';
import {Entry, firstEventOf, keptSignatures, Signature} from './signature_store';
import {resend} from './submission';

const sectionId = 'earlier-signatures';
const shownEntriesMax = 10;

export interface EarlierSignatures {
  hasNewRecord: boolean;  ///< true if one has just turned out to be on the ledger
  isUnanswered: boolean;  ///< true if the ledger may still accept one
  hasLeftPage: boolean;   ///< true if this page's own form was recorded, so that another page is being drawn
}

/// The outcomes to report. They are no longer stored, so they stay here until a page has shown them.
let decided: {publicKey: string|undefined, settlement: Settlement, isShown: boolean}[] = [];
/// Settlements run one after another, so that each outcome is reported once.
let queue: Promise<unknown> = Promise.resolve();

const currentPage = () => location.pathname + location.search;
const timeOf = (ms: number) => moment(new Date(ms).toISOString());
const isNewRecord = ({signature, outcomes}: Settlement) =>
    !signature.isFinal && !!outcomes?.some(({outcome}) => outcome === 'final');

/// Returns the page that shows the entry's certificate or write-off, if it has one.
function pageOfEntry({key}: Ledger, {action, subject}: Entry): string|undefined {
  if (action === 'stock.write_off') return writeOffsPage;
  if (!/^(cert|receipt)\./.test(action) || action === 'cert.close_incident' || !subject) return undefined;
  return `/${key?.kind === 'trader' ? 'my' : 'certificate'}/${subject}`;
}

/// Returns the weight and the destination that the entry states, so that the user can recognize the goods.
async function goodsOf(
    ledger: Ledger, {followUp}: Signature, entry: Entry, countries: Promise<Map<string, string>>): Promise<string> {
  const {carats: weight, importer} = firstEventOf(await ledger.schema(), entry);
  const country = (await countries).get(String(importer)) ?? String(importer);
  const company = followUp.certificate?.consignee.name ?? '';
  return [
    weight && carats(Number(hundredths(String(weight)))),
    importer && translate(company ? 'my_to_company' : 'queue_to', {company, country})
  ].filter(Boolean)
      .join(' · ');
}

function entryList(ledger: Ledger, signature: Signature, entries: [Entry, Outcome?][]): HTMLElement {
  const countries = localizedNames(ledger).catch(() => new Map<string, string>());
  const item = ([entry, outcome]: [Entry, Outcome?]) => {
    const page = outcome?.outcome === 'final' ? pageOfEntry(ledger, entry) : undefined;
    const subject = h('bdi', {}, page ? link(page, entry.subject) : entry.subject);
    const why = eventRefusalMessage(entry.action, outcome?.refusal);
    const goods = h('span');
    // If the node does not respond, the number still identifies the entry.
    void goodsOf(ledger, signature, entry, countries)
        .then((text) => text && replace(goods, ' · ', text), () => undefined);
    return h(
        'li', {}, actionLabel(entry.action), entry.subject ? [': ', subject] : null, goods,
        why ? h('p', {class: 'reason'}, why) : null);
  };
  const more = entries.length - shownEntriesMax;
  return h(
      'ul', {}, entries.slice(0, shownEntriesMax).map(item),
      more > 0 ? h('li', {}, translate('earlier_more', {count: count(more)})) : null);
}

const heading = (text: TextKey, {signedMs}: Signature) =>
    h('p', {}, h('b', {}, translate(text, {time: timeOf(signedMs)})));

function decidedBoxes(ledger: Ledger, {signature, outcomes = [], problem}: Settlement): Child {
  const having = (wanted: Outcome['outcome']) => signature.entries.flatMap(
      (entry, at): [Entry, Outcome][] => outcomes[at]?.outcome === wanted ? [[entry, outcomes[at] as Outcome]] : []);
  const [final, refused] = [having('final'), having('refused')];
  const {page} = signature;
  return [
    final.length === 0 ? null :
                         alertBox(
                             problem ? 'attention' : 'done', heading('earlier_recorded', signature),
                             entryList(ledger, signature, final), problem ? h('p', {class: 'reason'}, problem) : null),
    refused.length === 0 ?
        null :
        alertBox(
            'blocked', heading('earlier_refused', signature), entryList(ledger, signature, refused),
            page && page !== currentPage() ? h('p', {}, link(page, translate('earlier_open_form'))) : null)
  ];
}

function unansweredBox(ledger: Ledger, signature: Signature): HTMLElement {
  const problem = h('p', {class: 'reason', role: 'alert'});
  const advice = h('span', {}, translate('earlier_resend_text'));
  const check = new ResendCheck(ledger, signature);
  const click = async () => {
    const signal = navigationSignal();
    button.disabled = true;
    replace(problem);
    try {
      const settlement = await settleWith(ledger, signature, await resend(ledger, signature, check));
      // The page of a refused form is drawn again, so that it offers the form's input.
      const reopensForm = signature.page === currentPage() && !isNewRecord(settlement);
      await report(ledger, [settlement], () => !signal.aborted && !reopensForm);
      if (reopensForm) redraw();
    } catch (error) {
      if (error instanceof ResendWarning) {
        advice.remove();
        replace(problem, h('b', {}, error.message));
        replace(button, translate('earlier_resend_anyway'));
      } else {
        replace(problem, messageOf(error));
      }
      button.disabled = false;
    }
  };
  const button: HTMLButtonElement =
      h('button', {type: 'button', click: () => void click()}, translate('earlier_resend'));
  const expiryMs = Math.max(...signature.entries.map(({envelope}) => expiryMsOf(envelope)));
  return alertBox(
      'attention', heading('earlier_unknown', signature),
      entryList(ledger, signature, signature.entries.map((entry) => [entry])),
      h('p', {}, translate('earlier_wait', {time: timeOf(expiryMs)}), ' ', signature.isUnsendable ? null : advice),
      problem, signature.isUnsendable ? null : h('p', {}, button));
}

function draw(ledger: Ledger, unanswered: Settlement[]): void {
  const own = decided.filter(({publicKey}) => publicKey === ledger.key?.publicKey);
  document.getElementById(sectionId)?.remove();
  if (own.length + unanswered.length === 0) return;
  for (const one of own) one.isShown = true;
  document.querySelector('main')?.before(
      h('section', {id: sectionId, class: 'wrap noprint', 'aria-label': translate('earlier_title')},
        h('div', {class: 'stack', role: 'status'}, own.map(({settlement}) => decidedBoxes(ledger, settlement)),
          unanswered.map(({signature}) => unansweredBox(ledger, signature)))));
}

/// Replaces the form of a recorded signature with what it recorded, or else draws its page again.
function leaveForm(ledger: Ledger, {entries: [entry], followUp: {correction}}: Signature): void {
  const page = correction ? correctionPage(correction) : entry && pageOfEntry(ledger, entry);
  if (page)
    redirect(page);
  else
    redraw();
}

/// Settles all signatures, and reports them together with those that are `known` to be decided.
function report(ledger: Ledger, known: Settlement[], isWanted: () => boolean): Promise<EarlierSignatures> {
  const run = async () => {
    const ids = known.map(({signature}) => signature.id);
    const all = [...known, ...(await settleSignatures(ledger)).filter(({signature}) => !ids.includes(signature.id))];
    for (const settlement of all.filter(({outcomes}) => outcomes)) {
      decided = decided.filter((one) => one.settlement.signature.id !== settlement.signature.id);
      decided.push({publicKey: ledger.key?.publicKey, settlement, isShown: false});
    }
    const unanswered = all.filter(({outcomes}) => !outcomes);
    withholdSavedInput(unanswered.flatMap(({signature}) => signature.followUp.savedInput?.flat() ?? []));
    const ownForm = all.filter(isNewRecord).find(({signature}) => signature.page === currentPage());
    if (ownForm)
      leaveForm(ledger, ownForm.signature);
    else if (isWanted())
      draw(ledger, unanswered);
    return {hasNewRecord: all.some(isNewRecord), isUnanswered: unanswered.length > 0, hasLeftPage: !!ownForm};
  };
  const result = queue.then(run);
  queue = result.catch(() => undefined);
  return result;
}

/// Settles the signed-in key's earlier signatures, and reports them if the callback `isWanted` then returns true. If
/// the form at this address has been recorded, it leaves that form. A failed request only leaves a signature
/// unanswered.
export function reportEarlierSignatures(ledger: Ledger, isWanted: () => boolean): Promise<EarlierSignatures> {
  return report(ledger, [], isWanted);
}

/// Reports the signatures that a closed review has left without an outcome. They appear before the node is asked about
/// them, because it may not respond. Never throws.
export async function reportAfterReview(ledger: Ledger): Promise<void> {
  const signal = navigationSignal();
  const unanswered = (await keptSignatures(ledger)).filter(({isFinal}) => !isFinal);
  if (unanswered.length === 0 || signal.aborted) return;
  draw(ledger, unanswered.map((signature) => ({signature})));
  scrollTo(0, 0);
  await report(ledger, [], () => !signal.aborted);
}

/// Removes the report. Call it before a page is drawn.
export function clearEarlierSignatures(): void {
  decided = decided.filter(({isShown}) => !isShown);
  document.getElementById(sectionId)?.remove();
}
