// The content of the review before a correction is proposed or countersigned.
import {Since} from 'generated/rules';

import {Side} from '../api/company_names';
import {Change, Correction} from '../api/corrections';
import {Ledger} from '../api/ledger';
import {Fields} from '../proof/wire';
import {changesCard, loadNames} from '../records/correction_changes';
import {missingSignatures, partyName} from '../records/correction_status';
import {loadWriteOff, writeOffCard} from '../records/write_offs';
import {Child, h} from '../ui/dom';
import {card, facts, padded} from '../ui/layout';
import {alertBox} from '../ui/status';
import {optionalText, translate} from '../words/words';

import {audienceCard} from './correction_audience';

/// The events of earlier rules versions that propose a correction since version 5. A draft may still have one.
const aliases = ['cert.correct', 'cert.amend_record', 'cert.void_record', 'receipt.withdraw'];

/// Returns true if the event may propose or countersign a correction, which the node describes only after a dry run.
export function mayCorrect({action, correction_cause: cause}: Fields): boolean {
  return /^correct\.(?!reject)/.test(String(action)) || aliases.includes(String(action)) || Boolean(cause);
}

/// Says what cannot be corrected after a routine event, if the network's rules have no corrections.
export function uncorrectableNote(ledger: Ledger, event: string): Child {
  const text = ledger.supports({since: Since.corrections}) ? undefined :
                                                             optionalText(`uncorrectable_${event.replace('.', '_')}`);
  return text && [' ', text];
}

/// Renders the destination and the traders that a shipment makes final, if the network's rules have no corrections.
/// Throws Refusal.
export async function finalPartiesCard(ledger: Ledger, event: Fields): Promise<Child> {
  if (event['action'] !== 'cert.ship' || ledger.supports({since: Since.corrections})) return null;
  const number = String(event['number']);
  const [[certificate], names] = await Promise.all([ledger.query('certificates', {number}), loadNames(ledger, number)]);
  if (!certificate) return null;
  const trader = (side: Side): [string, Child] =>
      [translate(`field_${side}_trader`),
       h('bdi', {}, names.companies.of(certificate, side) || translate('correct_none'))];
  const destination = partyName(names, String(certificate['importer']));
  return card(
      translate('correct_this_certificate'),
      facts([[translate('field_importer'), destination], trader('exporter'), trader('importer')]));
}

function consequences(correction: Correction): Child {
  const {revision_before: before = 1, revision_after: after = 1} = correction;
  const notice = (title: string, text: string) => alertBox('progress', h('h2', {}, title), h('p', {}, text));
  return [
    correction.outdates_print ?
        notice(translate('correct_print_title'), translate('correct_print_text', {before, after})) :
        null,
    correction.outdates_receipt ? notice(translate('correct_receipt_title'), translate('correct_receipt_text')) : null
  ];
}

/// Renders the correction as it will be after the signature. `editButton` renders the button that leads back to a field
/// of the form. Throws Refusal.
export async function correctionCards(
    ledger: Ledger, correction: Correction, editButton?: (field: Pick<Change, 'field'>) => Child): Promise<Child> {
  const [names, writeOff] = await Promise.all([loadNames(ledger), loadWriteOff(ledger, correction.record)]);
  const reason = padded(
      h('p', {class: 'remark'}, h('q', {dir: 'auto'}, correction.cause)),
      correction.signatures.length > 1 ? null : h('p', {class: 'soft'}, translate('hint_correct_cause')));
  return [
    correction.state === 'pending' ?
        alertBox('progress', h('h2', {}, translate('correct_will_wait')), missingSignatures(correction, names)) :
        null,
    consequences(correction), changesCard(correction, names, editButton),
    h('div', {class: 'cols'}, card(translate('field_cause'), reason, editButton?.({field: 'cause'})),
      writeOff && writeOffCard(writeOff, names), await audienceCard(ledger, correction, names, translate('told_title')))
  ];
}
