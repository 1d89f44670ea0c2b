// Disaster recoveries and evidence that a validator misbehaved. The explorer shows them as alerts if there are any, and
// otherwise states that there are none.
import {Child, h, link} from '../ui/dom';
import {facts} from '../ui/layout';
import {alertBox} from '../ui/status';
import {count, moment, translate, translateCount} from '../words/words';

import {Context, partyLink, partyLinks} from './context';
import {Contradiction, Epoch, Evidence} from './data';

export interface Incidents {
  epochs: Epoch[];  ///< the newest epochs
  evidence: Evidence;
  hidesReports: boolean;  ///< true if the reader may not see which evidence has been reported on the ledger
}

export function recoveryAlert(context: Context, {epoch, ended, signers = []}: Epoch): HTMLElement {
  const title = translate('recovery_title', {epoch: count(epoch), time: moment(ended)});
  return alertBox(
      'attention', h('strong', {}, link(`/epoch/${epoch}`, title)), h('p', {}, translate('recovery_explained')),
      context.ledger.status.clock === 'replay' ? h('p', {}, translate('recovery_time_real')) : null,
      h('p', {}, translate('recovery_signers'), ' ', partyLinks(context, signers)));
}

function contradiction(context: Context, one: Contradiction, hidesReports: boolean): HTMLElement {
  const what = one.kind === 'votes' ?
      translate('misbehaviour_votes', {epoch: count(one.epoch), view: count(one.view)}) :
      translate('misbehaviour_checkpoints', {size: count(one.log_size)});
  const report = one.envelope_id ?
      link(
          `/envelope/${one.envelope_id}`,
          translate('misbehaviour_reported', {time: moment(one.at), who: context.nameOf(one.reported_by ?? '')})) :
      hidesReports ? null :
                     translate('misbehaviour_unreported');
  return h('li', {}, partyLink(context, one.participant), ': ', what, ' ', report);
}

function evidenceAlerts(context: Context, {evidence, hidesReports}: Incidents): Child {
  const title = h('strong', {}, translate('misbehaviour_title'));
  const {evidence: all, recovery_conflicts: conflicts, more} = evidence;
  const list = h('ul', {}, all.map((one) => contradiction(context, one, hidesReports)));
  return [
    all.length > 0 ? alertBox('blocked', title, list, more ? h('p', {}, translate('misbehaviour_more')) : null) : null,
    conflicts > 0 ? alertBox(
                        'blocked', h('strong', {}, translate('recovery_conflict_title')),
                        h('p', {}, translateCount('recovery_conflicts', conflicts))) :
                    null
  ];
}

/// Renders an alert for each recovery and for the evidence.
export function incidentAlerts(context: Context, incidents: Incidents): Child {
  const recoveries = incidents.epochs.filter(({recovery}) => recovery);
  return [evidenceAlerts(context, incidents), recoveries.map((epoch) => recoveryAlert(context, epoch))];
}

function recoverySummary(epochs: Epoch[]): string {
  const recoveries = epochs.filter(({recovery}) => recovery).length;
  const oldest = epochs[epochs.length - 1]?.epoch ?? 1;
  if (oldest > 1) return translate('recovery_since', {count: count(recoveries), epoch: count(oldest)});
  return recoveries > 0 ? translateCount('recovery_count', recoveries) : translate('recovery_none');
}

function evidenceSummary({evidence, hidesReports}: Incidents): Child {
  const cases = evidence.evidence.length + evidence.recovery_conflicts;
  const none = hidesReports ? 'misbehaviour_none_here' : 'misbehaviour_none';
  return [
    cases > 0 ? translate('misbehaviour_found') : translate(none),
    hidesReports ? [' ', translate('misbehaviour_members_only')] : null
  ];
}

/// Renders whether there has been a recovery, and whether there is evidence.
export function incidentSummary(incidents: Incidents): HTMLElement {
  return facts([
    [translate('recoveries_name'), recoverySummary(incidents.epochs)],
    [translate('node_evidence'), evidenceSummary(incidents)],
  ]);
}
