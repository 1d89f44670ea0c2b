// The public check of a certificate number. It shows the verdict, and the values that a genuine printed certificate
// must have.
import {Ledger, Row} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {Assessment, hasStop} from '../concerns/concern';
import {concernList, uncheckedLine} from '../concerns/panel';
import {vouchingNotes} from '../records/vouching';
import {Child, h, link, replace} from '../ui/dom';
import {loadConcernTexts, TextKey, translate} from '../words/words';

import {loadCheck, recordButton, recordList} from './border_check';
import {checkQrCode, QrCheckResult} from './qr_check';
import {ScannedCode} from './qr_payload';
import {contactLine, showVerdict, verdictOf, worst} from './verdict';

/// The text to show for each result that the node returns when it compares a typed weight with the ledger.
const weights: Record<string, TextKey> = {
  valid: 'weight_same',
  corrected: 'weight_corrected',
};

/// Renders the form for the weight on the printed certificate. The node reveals only whether it matches the ledger.
function weightForm(compare: (carats: string) => Promise<void>): HTMLElement {
  const input = h('input', {id: 'weight', name: 'weight', inputmode: 'decimal', autocomplete: 'off', required: true});
  const problem = h('p', {class: 'error', role: 'alert'});
  const submit = (event: Event) => {
    event.preventDefault();
    replace(problem);
    void compare(input.value).catch((error: Error) => replace(problem, error.message));
  };
  return h('form', {class: 'check', submit}, h('label', {for: 'weight'
           }, translate('weight_label')), input, h('button', {type: 'submit'}, translate('weight_compare')), problem);
}

/// Renders advice for the holder of an import receipt, if the row of /v1/check is about a certificate that has or had
/// one. The verdict's instruction is meant only for border officers.
export function receiptHint({receipt = 'none', id}: Row): HTMLElement|null {
  if (receipt === 'none') return null;
  return h('p', {}, translate('receipt_holder'), ' ', h('a', {href: `/receipt/#${id}`}, translate('receipt_verify')));
}

/// Checks a certificate and shows the verdict in `place`. `scanned` is its QR code, unless the number was typed. The
/// code of a receipt from an earlier release is forwarded to the page for receipts.
export async function showChecked(
    ledger: Ledger, place: Element, number: string, scanned?: ScannedCode): Promise<void> {
  // The service worker shows the public page in place of the receipt's page while the browser is offline.
  if (location.pathname.startsWith('/receipt')) return location.reload();
  const [[row, found], known] = await Promise.all([loadCheck(ledger, {number}), localizedNames(ledger)]);
  if (!row['verdict']) throw new Error(translate('no_answer'));
  const code: QrCheckResult =
      scanned?.envelope ? await checkQrCode(ledger, scanned, row, known) : {asksWeight: true, below: []};
  if (code.receipt) return location.replace(`/receipt/#${number}.${scanned?.envelope}.${scanned?.seed}`);
  const rescan = code.isIncomplete ? h('p', {class: 'order'}, translate('code_unreadable')) : null;
  const draw = async(result: Row, assessment: Assessment, ...more: Child[]): Promise<void> => {
    const {concerns, unchecked, failed} = assessment;
    if (concerns.length + unchecked.length > 0) await loadConcernTexts();
    const ofNode = verdictOf(result, known);
    let verdict = ofNode;
    if (code.verdict) verdict = worst(await ledger.schema(), verdict, code.verdict);
    if ((code.isIncomplete || failed) && verdict.colour === 'green')
      verdict = {...verdict, colour: 'amber', title: translate('code_incomplete')};
    const compare = async(carats: string): Promise<void> => {
      const [again, now] = await loadCheck(ledger, {number, carats});
      await draw(again, now, h('p', {}, translate(weights[String(again['weight'])] ?? 'weight_altered')));
    };
    const id = result['id'];
    const history = id ? h('p', {}, h('a', {href: `/certificate/${id}`}, translate('history'))) : null;
    // A forged QR code replaces the node's instruction, and with it the office to call.
    const contacts = [verdict.name === ofNode.name ? contactLine(result, 'call') : null, contactLine(result, 'issuer')];
    const report = verdict.name === 'not_issued' ?
        h('p', {}, link(`/events/incident.report/${number}`, translate('check_report'))) :
        null;
    const list = concernList(concerns, known);
    // Goods that were imported as they should be have a red verdict too, because they must not travel again.
    const isSound = !hasStop(assessment) && (verdict.colour !== 'red' || verdict.name === 'used');
    replace(
        place, showVerdict(verdict, rescan, report, contacts, receiptHint(result), ...more),
        list && h('section', {class: 'card'}, h('h2', {class: 'sr'}, translate('concerns')), list),
        uncheckedLine(assessment), vouchingNotes(isSound, result['vouched_by'], result['receipt_vouched_by']),
        recordButton(ledger, result), id && code.asksWeight ? weightForm(compare) : null, code.below,
        recordList(result) ?? history);
  };
  await draw(row, found);
}
