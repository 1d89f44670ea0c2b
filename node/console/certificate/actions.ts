// The actions on a certificate's page: the events that the user may sign, and printing, copying and the proof.
import {reportDownload} from '../api/activity';
import {Ledger, Row} from '../api/ledger';
import {optional} from '../api/optional_data';
import {fetchProof} from '../api/proofs';
import {needsAttention} from '../concerns/concern';
import {nameButton, sides} from '../forms/name_form';
import {isInPhase, remainingOf} from '../records/facts';
import {nextNumber} from '../records/next_number';
import {mayWriteOff, writeOffFormPage} from '../records/write_offs';
import {actionButtons, Actions, correctionLink} from '../signing/actions';
import {Child, h, link} from '../ui/dom';
import {saveFile} from '../ui/save_file';
import {actionLabel, translate} from '../words/words';

import {Contents} from './contents';
import {mainAction} from './main_action';

/// Downloads the certificate's proof in the format that `kimberlite verify` reads, for example for a bank or a court.
/// The proof of imported goods has no related records, because they would give the suppliers and their prices to the
/// receiver. The same holds for a certificate with attached notes that only the authorities may read.
async function saveProof(ledger: Ledger, {certificate, assessment}: Contents): Promise<void> {
  const {number, basis, mined_centicarats: mined} = certificate;
  const hasPrivateNotes = ledger.status.log_readers !== 'public' &&
      (assessment.failed || assessment.concerns.some(({code}) => code === 'note_attached'));
  const proof = await fetchProof(ledger, `certificate/${number}`, basis !== 'reexport' && !mined && !hasPrivateNotes);
  const name = `${number}.kimberlite-proof`;
  await reportDownload(name);
  saveFile(name, [proof], 'application/octet-stream');
}

/// Of a recorded certificate, only the receipt can be printed.
function printLinks({number, printed_number: printed, received}: Row<'certificates'>, hasButton: boolean): Child[] {
  return [
    printed || hasButton ? null : link(`/paper/${number}`, translate('print_certificate')),
    received ? link(`/paper/${number}?receipt`, translate('print_receipt')) : null
  ];
}

/// Once the seals are entered, the original can show them. The issuing office's link is then not hidden in the menu.
function printButton({key}: Ledger, {certificate, assessment}: Contents, isPrimary: boolean): HTMLElement|null {
  const {number, state, issuing_body: office} = certificate;
  if (key?.kind !== 'body' || key.holder !== office || state !== 'shipped' || needsAttention(assessment)) return null;
  return h('a', {href: `/paper/${number}`, class: isPrimary ? 'btn primary' : 'btn'}, translate('print_certificate'));
}

function issuingLinks(ledger: Ledger, certificate: Row<'certificates'>): Child[] {
  const {party, exporting} = ledger.key ?? {};
  const {number, exporter, importer, state, printed_number: printed} = certificate;
  const isInStock = importer === party && isInPhase(state, 'received') && remainingOf(certificate) > 0 &&
      certificate['receipt_vouched_by'] !== 'exporter_only';
  return [
    exporting && exporter === party && !printed ? link(`/new?copy=${number}`, translate('copy_certificate')) : null,
    exporting && isInStock ? link(`/new?source=${number}`, translate('reexport_goods')) : null,
    isInStock && mayWriteOff(ledger) ? link(`${writeOffFormPage}?source=${number}`, actionLabel('stock.write_off')) :
                                       null
  ];
}

/// A second acknowledgement corrects the first.
function withCorrectionLabel({next, actions}: Actions, certificate: Row<'certificates'>): Actions {
  if (!certificate['acknowledgement_at']) return {next, actions};
  const label = translate('do_correct_acknowledgement');
  return {next, actions: actions.map((action) => action.event === 'receipt.acknowledge' ? {...action, label} : action)};
}

/// Makes the receipt's form ask for the reason, if the goods are banned and all those bans allow an exception.
function withBanException({next, actions}: Actions, {assessment}: Contents): Actions {
  const isPossible = assessment.concerns.some(({values, source}) => values['exceptions'] && !source);
  const asked = (required: string[] = []) =>
      ({required: [...required, 'ban_exception'], notice: translate('ban_exception_needed')});
  return {
    next,
    actions:
        actions.map((one) => isPossible && one.event === 'receipt.confirm' ? {...one, ...asked(one.required)} : one)
  };
}

/// Proposes the next free number in the form for a replacement.
async function withReplacementNumber(ledger: Ledger, {actions: all, certificate}: Contents): Promise<Actions> {
  const replacing = all.actions.find(({event}) => event === 'cert.replace');
  if (!replacing) return all;
  const number = await optional(nextNumber({ledger, party: String(certificate['exporter'])}), '');
  return {
    ...all,
    actions: all.actions.map((one) => one === replacing ? {...one, values: {...one.values, number}} : one)
  };
}

/// `others` are further items of the menu. Calls `done` once an event is on the ledger.
export async function certificateActions(
    ledger: Ledger, contents: Contents, hasProof: boolean, others: Child[], done: () => void): Promise<Child> {
  const {certificate} = contents;
  const {number} = certificate;
  const offered = await withReplacementNumber(ledger, contents);
  const {main, decision, ...actions} =
      mainAction(ledger, contents, withCorrectionLabel(withBanException(offered, contents), certificate), done);
  const download = () => void saveProof(ledger, contents);
  const canRecordAgain = actions.actions.some(({event}) => event === 'cert.void_record');
  const hasNextStep = actions.next.some(({event}) => actions.actions.some((action) => action.event === event));
  const printing = printButton(ledger, contents, !hasNextStep);
  const correcting = correctionLink(`certificate/${number}`, offered);
  return actionButtons(ledger, actions, done, {
    main: main ?? (hasNextStep ? null : printing),
    decision,
    addresses: {
      'receipt.acknowledge': `/my/${number}${certificate['acknowledgement_at'] ? '?form=correct' : ''}`,
      'receipt.dispute': `/my/${number}?form=dispute`
    },
    beside: [hasNextStep ? printing : null, correcting],
    others: [
      canRecordAgain ? link(`/import?record&replace=${number}`, translate('do_record_again')) : null,
      ...printLinks(certificate, printing !== null), ...issuingLinks(ledger, certificate),
      // The page "Correct a mistake" has these, but only networks with corrections have that page.
      ...correcting ? [] : sides.map((side) => nameButton(ledger, certificate, contents.companies, side)), ...others,
      hasProof ? h('button', {type: 'button', click: download}, translate('download_proof')) : null
    ]
  });
}
