// How an application for a certificate appears in a list.
import {Application, ApplicationState} from '../api/office';
import {hundredths} from '../proof/wire';
import {h} from '../ui/dom';
import {alertBox, tag, Tone} from '../ui/status';
import {translate} from '../words/words';

import {stateTag} from './certificate_link';
import {isInPhase} from './facts';

const tones: Record<ApplicationState, Tone> = {
  submitted: 'waiting',
  changes_needed: 'attention',
  approved: 'done',
  rejected: 'blocked',
  withdrawn: 'waiting',
};

/// Returns true if a certificate in this state was withdrawn from use before its goods were delivered under it.
export const isOutOfUse = (state: string|undefined) => isInPhase(state, 'unused', 'replaced');

/// Renders an application's state. An approval no longer helps once the certificate is out of use, so the tag then
/// shows the certificate's state.
export function applicationTag(state: ApplicationState, certificateState: string|undefined): HTMLElement {
  return isOutOfUse(certificateState) ? stateTag(certificateState) :
                                        tag(tones[state], translate(`application_is_${state}`));
}

/// Warns that a restore lost the revision which the office approved. Only then does an approved application have a
/// reason, which is in English.
export function lostRevisionNote({state, reason}: Application): HTMLElement|null {
  return state === 'approved' && reason ? alertBox('attention', translate('application_revision_lost')) : null;
}

export function applicationLink({id}: Application): HTMLElement {
  return h('a', {href: `/application/${id}`, class: 'whole'}, translate('application_title', {id}));
}

/// Returns the total weight in hundredths of a carat, or undefined if the trader sent no valid weight.
export function applicationWeight({event}: Application): number|undefined {
  try {
    return Number(hundredths(String(event['carats'])));
  } catch {
    return undefined;
  }
}
