// The public check of a certificate number. It shows the verdict, and the values that a genuine printed certificate
// must have.
import {Cell, Ledger, Query, Row} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {Assessment, unexaminedText} from '../concerns/concern';
import {concernList, uncheckedLine} from '../concerns/panel';
import {plainSigns} from '../formats/codes';
import {vouchingNotes} from '../records/vouching';
import {Child, h, link, replace} from '../ui/dom';
import {loadTexts, TextKey, translate} from '../words/words';

import {isPartialCheck, loadCheck, recordButton, recordList} from './border_check';
import {changeLists} from './changes';
import {checkQrCode, checkUnsignedCode, QrCheckResult} from './qr_check';
import {ScannedCode} from './qr_payload';
import {contactLine, showVerdict, Verdict, verdictOf, worst} from './verdict';

/// The text to show for each result that the node returns when it compares a typed weight with the ledger.
const weights: Record<string, TextKey> = {
  valid: 'weight_same',
  corrected: 'weight_corrected',
};

/// Likewise for the revision.
const copies: Record<string, TextKey> = {
  valid: 'copy_current',
  corrected: 'copy_earlier',
};

/// Renders the form for the weight on the printed certificate, of which the node reveals only whether it matches the
/// ledger. Unless `current` is 0, it also asks for the revision, which an amended certificate needs.
function copyForm(
    stated: Query<'check'>, current: number, compare: (typed: Query<'check'>) => Promise<void>): HTMLElement {
  const input = (id: string, value: Cell, required: boolean) =>
      h('input', {id, name: id, value, inputmode: 'decimal', autocomplete: 'off', required});
  const weight = input('weight', stated['carats'], current < 2);
  const revision = input('revision', stated['revision'], current > 1);
  const problem = h('p', {class: 'error', role: 'alert'});
  const submit = (event: Event) => {
    event.preventDefault();
    replace(problem);
    const typed =
        Object.entries({carats: weight.value, revision: plainSigns(revision.value)}).filter(([, text]) => text);
    void compare(Object.fromEntries(typed)).catch((error: Error) => replace(problem, error.message));
  };
  return h(
      'form', {class: 'check', submit},
      current > 0 ? [h('label', {'for': 'revision'}, translate('copy_label')), revision] : null,
      h('label', {'for': 'weight'}, translate('weight_label')), weight,
      h('button', {type: 'submit'}, translate('weight_compare')), problem);
}

/// Renders the results for the stated revision and weight in a row of /v1/check, which a worse verdict would hide.
function comparisons({revision = 0, copy, weight}: Row<'check'>): Child {
  const isNotable = Number(revision) > 1 || copy === 'altered';
  return [
    isNotable ? h('p', {}, translate(copies[String(copy)] ?? 'copy_latest', {revision})) : null,
    weight && weight !== 'cannot_tell' ? h('p', {}, translate(weights[weight] ?? 'weight_altered')) : null
  ];
}

/// Renders advice for the holder of an import receipt, if the row of /v1/check is about a certificate that has or had
/// one. The verdict's instruction is meant only for border officers.
function receiptHint({receipt = 'none', id}: Row<'check'>): HTMLElement|null {
  if (receipt === 'none') return null;
  return h('p', {}, translate('receipt_holder'), ' ', h('a', {href: `/receipt/#${id}`}, translate('receipt_verify')));
}

/// Renders the offices to ask about `verdict`. A sound certificate needs none, and its issuer cannot release goods that
/// are restricted.
function contacts(row: Row<'check'>, {name}: Verdict): Child {
  return [
    // A forged QR code replaces the node's instruction, and with it the office to call.
    name === (row['headline'] ?? row['verdict']) ? contactLine(row, 'call') : null,
    ['valid', 'genuine', 'restricted'].includes(name) ? null : contactLine(row, 'issuer')
  ];
}

/// Renders the concerns that `verdict` does not already state, and the facts that were left out. A partial check names
/// those only to an officer or observer.
async function findings(
    ledger: Ledger, assessment: Assessment, verdict: Verdict, known: Map<string, string>): Promise<Child> {
  const concerns = assessment.concerns.filter(({code}) => code !== 'restricted' || verdict.name !== code);
  const {unchecked, not_examined: unexamined = []} = assessment;
  const namesFacts = unchecked.length + unexamined.length > 0 &&
      (!isPartialCheck(assessment) || (ledger.key && ledger.key.kind !== 'trader'));
  // Without these texts, concerns appear in the node's English.
  if (concerns.length > 0 || namesFacts) await loadTexts('concerns', 'concerns');
  const list = concernList(concerns, known);
  return [
    list && h('section', {class: 'card'}, h('h2', {class: 'sr'}, translate('concerns')), list),
    namesFacts ? [uncheckedLine(assessment), h('small', {}, unexaminedText(unexamined))] : null
  ];
}

/// Checks a certificate and shows the verdict in `place`. `scanned` is its QR code, unless the number was typed. The
/// code of a receipt from an earlier release is forwarded to the page for receipts.
export async function showChecked(
    ledger: Ledger, place: Element, number: string, scanned?: ScannedCode): Promise<void> {
  // The service worker shows the public page in place of the receipt's page while the browser is offline.
  if (location.pathname.startsWith('/receipt')) return location.reload();
  const [first, known] = await Promise.all([loadCheck(ledger, {number}), localizedNames(ledger)]);
  const [row] = first;
  if (!row['verdict']) throw new Error(translate('no_answer'));
  let code: QrCheckResult = {asksWeight: true, below: []};
  if (scanned?.envelope) code = await checkQrCode(ledger, scanned, row, known, first[2].later);
  if (scanned?.revision) code = await checkUnsignedCode(ledger, row, known, first[2].later);
  if (code.receipt) return location.replace(`/receipt/#${number}.${scanned?.envelope}.${scanned?.seed}`);
  const rescan = code.isIncomplete ? h('p', {class: 'order'}, translate('code_unreadable')) : null;
  // The row has a revision only if the network's rules have them.
  const copy = row['revision'] ? scanned?.revision ? {revision: scanned.revision} : code.copy : undefined;
  const draw = async(stated?: Query<'check'>): Promise<void> => {
    const [result, assessment, changes] = stated ? await loadCheck(ledger, {number, ...stated}) : first;
    let verdict = verdictOf(result, known);
    if (code.verdict) verdict = worst(await ledger.schema(), verdict, code.verdict);
    const isSound = ['valid', 'genuine'].includes(verdict.name);
    const isPartial = isPartialCheck(assessment);
    const needsAdvice = isPartial && (ledger.key ? isSound : verdict.colour !== 'red');
    const advice = needsAdvice ? h('p', {}, translate(ledger.key ? 'scan_partial' : 'scan_sign_in')) : null;
    // The advice replaces the node's words. A local console may use a node of an earlier release, which sends green.
    if (isSound && isPartial)
      verdict = {...verdict, colour: 'grey', text: '', order: result['weight'] ? '' : translate('scan_compare_weight')};
    if (isSound && (code.isIncomplete || assessment.failed))
      verdict = {...verdict, colour: 'amber', title: translate('code_incomplete')};
    // The node's instruction for these verdicts names the seals, which no scan shows.
    if ((scanned?.envelope || scanned?.revision) && (isSound || verdict.name === 'duplicate_answered'))
      verdict = {...verdict, order: translate(code.below.length > 0 ? 'scan_compare' : 'scan_compare_weight')};
    const id = result['id'];
    // Signed values that are outdated or were never in effect are not what the paper must show.
    const signed = ['corrected', 'not_in_effect'].includes(String(result['copy'])) ? null : code.below;
    const compare = (typed: Query<'check'>) => draw({...typed, ...copy});
    const current = Number(result['revision'] ?? 0);
    const form = id && code.asksWeight ? copyForm(stated ?? {}, copy ? 0 : current, compare) : null;
    const isAmended = current > 1;
    const history =
        id && (ledger.key || !isPartial) ? h('p', {}, link(`/certificate/${id}`, translate('history'))) : null;
    const report = verdict.name === 'not_issued' ?
        h('p', {}, link(`/events/incident.report/${number}`, translate('check_report'))) :
        null;
    replace(
        place,
        showVerdict(
            verdict, comparisons(result), rescan, advice, report, contacts(result, verdict), receiptHint(result)),
        isAmended ? form : null, changeLists(changes, stated?.['revision'] ?? 1, known),
        await findings(ledger, assessment, verdict, known),
        vouchingNotes(result['vouched_by'], result['receipt_vouched_by']), recordButton(ledger, result),
        isAmended ? null : form, signed, recordList(result) ?? history);
  };
  await draw(copy);
}
