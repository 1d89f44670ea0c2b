// Adapts the actions on a certificate's page to trade with a participant that does not use this ledger.
import {Row} from '../api/ledger';
import {Fields} from '../proof/wire';
import {Action, Actions} from '../signing/actions';
import {TextKey, translate} from '../words/words';

/// For each side of a shipment, the labels of its events when the other side signs them on its behalf.
const labelsOnBehalf: Record<'exporter'|'importer', Partial<Record<string, TextKey>>> = {
  exporter: {'tech.close': 'do_for_tech_close'},
  importer: {
    'cert.arrive': 'do_for_cert_arrive',
    'cert.seize': 'do_for_cert_seize',
    'receipt.hold': 'do_for_receipt_hold',
    'receipt.refuse': 'do_for_receipt_refuse',
    'receipt.supplement': 'do_for_receipt_supplement',
    'receipt.withdraw': 'do_for_receipt_withdraw',
    'seizure.forfeit': 'do_for_seizure_forfeit',
    'seizure.release': 'do_for_seizure_release',
    'tech.issue': 'do_for_tech_issue',
  },
};

/// Leaves only the code in a single HS line, so that the form copies the corrected totals into that line.
function withoutLineAmounts(values: Fields): Fields {
  const [line, ...others] = (values['hs'] ?? []) as Fields[];
  return line && others.length === 0 ? {...values, hs: [{hs: line['hs'] ?? ''}]} : values;
}

/// Adapts the actions on a certificate to recording. `unconnected` maps the code of each participant that is not
/// connected to its name.
export function withRecording(
    {actions, ...rest}: Actions, certificate: Row<'certificates'>, unconnected: Map<string, string>): Actions {
  const adapted = (action: Action): Action => {
    const {event, values} = action;
    for (const side of ['exporter', 'importer'] as const) {
      const [who, label] = [unconnected.get(String(certificate[side])), labelsOnBehalf[side][event]];
      if (who && label) return {...action, label: translate(label), notice: translate('on_behalf_notice', {who})};
    }
    if (event === 'receipt.hold' && certificate['state'] === 'held')
      return {...action, label: translate('do_state_measurement')};
    if (event === 'receipt.confirm' && certificate['receipt_vouched_by'] === 'exporter_only')
      return {...action, hidden: ['usd', 'receipt_date', 'late_cause']};
    if (event === 'cert.amend_record')
      return {...action, values: withoutLineAmounts(values), notice: translate('amend_notice')};
    // The exporter attests the revision that the page shows.
    if (event === 'cert.attest')
      return {...action, values: {...values, revision: certificate['revision'] ?? 0}, hidden: ['revision']};
    return action;
  };
  return {...rest, actions: actions.map(adapted)};
}
