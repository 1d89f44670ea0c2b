// Verifies a printed import receipt for a reader such as a bank. No result tells the reader what to do with goods.
import {ColumnName, Ledger, Row} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {prove} from '../api/proofs';
import {isPartialCheck, loadCheck} from '../checking/border_check';
import {isReceipt, openSignedValue, signedValues, verifyPayload} from '../checking/qr_check';
import {QrPayload} from '../checking/qr_payload';
import {chipsIfAny} from '../concerns/chips';
import {Assessment, needsAttention} from '../concerns/concern';
import {Child, h} from '../ui/dom';
import {facts} from '../ui/layout';
import {carats, day, moment, TextKey, translate} from '../words/words';

import {isImportersName, ReceiptCode, receiptToken} from './receipt_code';

type Colour = 'green'|'amber'|'red'|'grey';

function verdictBox(colour: Colour, title: TextKey, sentences: TextKey[], ...more: Child[]): HTMLElement {
  return h(
      'div', {class: `verdict ${colour}`, role: colour === 'red' ? 'alert' : 'status'},
      h('strong', {}, translate(title)), sentences.map((text) => h('p', {}, translate(text))), more);
}

export const incompleteCode = () => verdictBox('grey', 'code_incomplete', ['code_unreadable']);

function rejection(title: TextKey, why: TextKey): HTMLElement {
  return verdictBox('red', title, [why], h('p', {class: 'order'}, translate('receipt_do_not_accept')));
}

/// Returns the code's signed confirmation if the ledger has accepted it, or else the verdict.
async function acceptedConfirmation(ledger: Ledger, code: ReceiptCode): Promise<QrPayload|HTMLElement> {
  const {network_name: network, chain_id: chainId} = ledger.status;
  const payload = verifyPayload(await ledger.schema(), code, {network, chainId});
  if (!payload) return incompleteCode();
  if (!('event' in payload)) return rejection('receipt_not_genuine', 'receipt_code_foreign');
  if (!isReceipt(payload)) return rejection('receipt_not_a_receipt', 'receipt_code_of_certificate');
  if ((await ledger.envelopeOutcome(payload.envelopeId)).outcome !== 'final')
    return rejection('receipt_not_genuine', 'receipt_code_foreign');
  const opened = payload.event['encrypted_value'] && openSignedValue(payload, code.seed);
  if (opened === 'code_unreadable') return incompleteCode();
  return opened === 'code_value_wrong' ? rejection('receipt_not_genuine', opened) : payload;
}

/// Returns the reasons why a confirmed import may not be what the reader expects. `checked` is a row of /v1/check.
function reservations(checked: Row<'check'>, assessment: Assessment): TextKey[] {
  const all: [unknown, TextKey][] = [
    [checked['receipt_outdated'], 'receipt_is_outdated'],
    [checked['receipt'] === 'short', 'receipt_is_short'],
    [checked['receipt_dispute'] === 'open', 'receipt_is_disputed'],
    [checked['receipt_unchecked'], 'receipt_is_unchecked'],
    [checked['receipt_vouched_by'] === 'exporter_only', 'vouch_exporter_only'],
    [needsAttention(assessment), assessment.failed ? 'concerns_failed_text' : 'receipt_has_concerns'],
  ];
  return all.filter(([applies]) => applies).map(([, text]) => text);
}

/// Returns facts that the reader should know, but that do not weaken the receipt.
function notes(checked: Row<'check'>): TextKey[] {
  const all: [unknown, TextKey][] = [
    [checked['vouched_by'] === 'importer_only', 'vouch_importer_only'],
    [checked['receipt_dispute'] === 'closed', 'receipt_dispute_closed'],
    [checked['receipt_revised'] && !checked['receipt_outdated'], 'receipt_is_revised'],
  ];
  return all.filter(([applies]) => applies).map(([, text]) => text);
}

/// Renders the verdict on a receipt that stands. The code's name, if it has one, must have been verified.
function confirmation(
    checked: Row<'check'>, assessment: Assessment, code: ReceiptCode, countries: Map<string, string>): HTMLElement {
  const doubts = reservations(checked, assessment);
  const name = code.importer?.name;
  const weight = (column: ColumnName<'check'>) => checked[column] === undefined ? '' : carats(checked[column]);
  const isAsDeclared = checked['weight_centicarats'] === checked['received_centicarats'];
  const details = facts([
    [translate('paper_importer'), name && h('bdi', {}, name)],
    [translate('receipt_weight'), weight('received_centicarats')],
    [translate('receipt_declared'), isAsDeclared ? '' : weight('weight_centicarats')],
    [translate('field_receipt_date'), day(checked['receipt_date'])],
    [translate('receipt_last_delivery'), day(checked['supplement_date'])],
    [translate('receipt_country'), countries.get(String(checked['importer']))],
    [translate('list_certificate'), checked['id']],
  ]);
  const unnamed: TextKey = code.token || code.envelope ? 'receipt_name_unregistered' : 'receipt_name_needs_code';
  const title = doubts.length > 0 ? 'receipt_with_reservations' : name ? 'receipt_confirmed' : 'receipt_unnamed';
  const best = isPartialCheck(assessment) ? 'grey' : 'green';
  return verdictBox(
      title === 'receipt_confirmed' ? best : 'amber', title,
      [...doubts, name ? 'receipt_name_verified' : unnamed, ...notes(checked)],
      // The concerns' full texts tell an officer what to do with the goods, so a bank sees only their titles.
      chipsIfAny(assessment), details, h('p', {class: 'order'}, translate('receipt_compare')),
      code.envelope ? null : h('p', {}, translate('receipt_value_unverified')),
      h('p', {}, translate('receipt_no_certificate')),
      h('p', {}, h('small', {}, translate('as_of', {time: moment(checked['as_of'])}))));
}

/// Verifies a scanned code or a typed number, and returns the result. Throws if the node does not respond, or if its
/// proof of the importer's key is invalid.
export async function verifyReceipt(ledger: Ledger, code: ReceiptCode): Promise<Child> {
  const token = code.token ?? await receiptToken(ledger, code.number);
  const [checked, assessment] = await loadCheck(ledger, {number: code.number, ...token ? {receipt_token: token} : {}});
  // A node that is behind may have missed a confirmation or its withdrawal.
  if (!ledger.status.progressing || !checked['receipt'])
    return verdictBox('grey', 'receipt_cannot_tell', ['receipt_try_later']);
  const payload = code.envelope ? await acceptedConfirmation(ledger, code) : undefined;
  if (payload instanceof HTMLElement) return payload;
  if (code.token && !checked['importer']) return rejection('receipt_not_genuine', 'receipt_code_foreign');
  if (checked['receipt_outdated'] === 'importer') return rejection('receipt_withdrawn', 'receipt_reassigned');
  if (checked['receipt'] === 'withdrawn') return rejection('receipt_withdrawn', 'receipt_withdrawn_text');
  if (checked['receipt'] === 'none') return rejection('receipt_none', 'receipt_none_text');
  const {importer} = code;
  if (importer && !isImportersName(importer, (await prove(ledger, `key/${importer.public_key}`)).record, checked))
    return rejection('receipt_name_wrong', 'receipt_name_wrong_text');
  const countries = await localizedNames(ledger);
  return [
    confirmation(checked, assessment, code, countries),
    payload && !checked['receipt_outdated'] ?
        h('div', {class: 'card pad'}, signedValues(payload, code.seed, countries),
          checked['supplement_date'] ? h('p', {}, translate('receipt_first_delivery')) : null) :
        null
  ];
}
