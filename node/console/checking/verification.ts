// Verifies in the browser that the data on a page matches a state proof signed by the validators.
import {Ledger, Refusal} from '../api/ledger';
import {genesisOf, prove} from '../api/proofs';
import {Proven} from '../proof/proof';
import {Fields, Json, toHex} from '../proof/wire';
import {Certificate} from '../records/origins';
import {Child, h, replace} from '../ui/dom';
import {retryButton} from '../ui/failures';
import {messageOf} from '../ui/fields';
import {icon} from '../ui/icons';
import {alertBox} from '../ui/status';
import {count, moment, TextKey, translate, translateName} from '../words/words';

import {fetchSeeds, revealRecord} from './openings';

/// A table column, the field of the proven record that it must equal, and its label.
type ShownField = [keyof Certificate, string, TextKey];
/// The certificate fields that are verified against the proof.
const shownFields: ShownField[] = [
  ['number', 'number', 'name_number'],
  ['exporter', 'exporter', 'paper_exporter'],
  ['importer', 'importer', 'paper_importer'],
  ['weight_centicarats', 'carats', 'carats'],
  ['received_centicarats', 'received_carats', 'received'],
  ['written_off_centicarats', 'written_off_carats', 'carats'],
  ['mined_centicarats', 'mined_carats', 'name_mined_carats'],
  ['mined_origin', 'mined_origin', 'name_mined_origin'],
  ['allocated', 'allocated', 'name_sources'],
  ['state', 'state', 'state'],
  ['printed_number', 'printed_number', 'name_printed_number'],
  ['origin', 'origin', 'name_origin'],
  ['origins', 'origins', 'name_origins'],
  ['unknown_origin', 'unknown_origin', 'name_unknown_origin'],
  ['vouched_by', 'vouched_by', 'name_vouched_by'],
  ['receipt_vouched_by', 'receipt_vouched_by', 'name_receipt_vouched_by'],
  ['presented_twice', 'presented_twice', 'name_presented_twice'],
  ['contest_cause', 'contest', 'name_contested'],
];
/// Likewise for the dollars. The value received is verified only if it is confidential.
const declaredDollars: ShownField = ['value_cents', 'usd', 'usd'];
const confidentialDollars: ShownField[] = [declaredDollars, ['received_value_cents', 'received_usd', 'usd']];
const networkStorageKey = 'kimberlite-network';

/// Returns the labels of the fields in which the displayed row differs from the proven record. A row need not show a
/// confidential value. If it does, the node must supply a seed that opens the proven commitment to that amount.
async function differences(
    ledger: Ledger, chainId: string, shown: Certificate|undefined, record: Fields|undefined): Promise<string[]> {
  if (!shown || !record) return shown || record ? [translate('state')] : [];
  const isConfidential = record['declared_value'] !== undefined;
  const dollars = isConfidential ? confidentialDollars.filter(([column]) => shown[column]) : [declaredDollars];
  const needsSeeds = isConfidential && dollars.length > 0;
  // The row lists origins only if there is no single one.
  const proven: Fields = {
    ...needsSeeds ? revealRecord(record, chainId, await fetchSeeds(ledger, String(record['number']))) : record,
    origins: record['origin'] ? '' : ((record['origins'] ?? []) as string[]).join(' '),
    contest: (record['contest'] as Fields | undefined)?.['cause'] ?? ''
  };
  // The row has flags as numbers and amounts in hundredths. The record has amounts with a decimal point.
  const plain = (value: Json|undefined) =>
      String(value === true ? 1 : value || 0).replace(/^(\d+)\.(\d\d)$/, '$1$2').replace(/^0+(?=.)/, '');
  const wrong = [...shownFields, ...dollars].filter(([column, field]) => plain(shown[column]) !== plain(proven[field]));
  return [...new Set(wrong.map(([, , name]) => translate(name)))];
}

/// Renders one paragraph for each disaster recovery on which the proof depends.
export function recoveryNotes({recoveries}: Pick<Proven, 'recoveries'>): HTMLElement[] {
  return recoveries.map(
      ({time, signers}) =>
          h('p', {class: 'soft'},
            translate('trust_recovery', {who: signers.join(', '), time: moment(new Date(time).toISOString())})));
}

/// Returns true if the network's chain id differs from the one that this browser stored on its first visit to this
/// address.
function isAnotherNetwork(chainId: string): boolean {
  const before = localStorage.getItem(networkStorageKey);
  if (before === null) localStorage.setItem(networkStorageKey, chainId);
  return before !== null && before !== chainId;
}

/// Renders the statement that this browser has checked the validators' signatures on `proven`.
export function verifiedMark(
    proven: Pick<Proven, 'signers'|'needed'|'height'|'time'|'recoveries'>, chainId: string,
    headline: TextKey = 'verified'): Child {
  const {signers, needed, height, time} = proven;
  const details =
      translate('verified_details', {who: signers.join(', '), needed, time: moment(new Date(time).toISOString())});
  return [
    isAnotherNetwork(chainId) ? alertBox('attention', translate('trust_network')) : null,
    h('details', {},
      h('summary', {class: 'verified'}, icon('shield'), ' ', translate(headline), ' ',
        h('u', {}, translate('record_details'))),
      h('small', {}, translate('verified_block', {count: count(signers.length), block: count(String(height))})),
      h('small', {}, details),
      h('small', {title: chainId}, translate('trust_fingerprint', {digits: chainId.slice(0, 16)}))),
    recoveryNotes(proven)
  ];
}

const triesMax = 6;
const pauseMs = 400;

/// Verifies a certificate's row against a proof, and shows the result in `place`. The tables can briefly lag behind the
/// ledger, so after a mismatch it reloads the row with `reload` and retries.
export async function showVerification(
    ledger: Ledger, place: HTMLElement, number: string, row: Certificate|undefined,
    reload: () => Promise<Certificate|undefined>): Promise<void> {
  replace(place, h('p', {class: 'soft'}, translate('trust_checking')));
  try {
    const chainId = toHex((await genesisOf(ledger)).chainId);
    let shown = row;
    for (let tries = 1;; ++tries) {
      const proven = await prove(ledger, `certificate/${number}`);
      const wrong = await differences(ledger, chainId, shown, proven.record);
      if (wrong.length === 0) return replace(place, verifiedMark(proven, chainId));
      if (tries === triesMax) {
        const state =
            proven.record ? translateName(String(proven.record['state'])) : translate('certificate_not_found');
        const text = translate('trust_bad_text', {fields: wrong.join(', '), state});
        return replace(
            place,
            h('div', {role: 'alert'}, alertBox('blocked', h('b', {}, translate('trust_bad')), h('p', {}, text))));
      }
      await new Promise((resolve) => setTimeout(resolve, pauseMs));
      shown = await reload();
    }
  } catch (error) {
    const text = h('p', {class: 'grow'}, translate('trust_none', {why: messageOf(error)}));
    const retry = retryButton(() => void showVerification(ledger, place, number, row, reload));
    const hasFailed = error instanceof Refusal && error.isFailure;
    replace(place, alertBox('attention', h('div', {class: 'row'}, text, hasFailed ? retry : null)));
  }
}
