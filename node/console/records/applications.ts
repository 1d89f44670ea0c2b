// How an application for a certificate appears in a list.
import {Application, ApplicationState} from '../api/office';
import {hundredths} from '../proof/wire';
import {h} from '../ui/dom';
import {tag, Tone} from '../ui/status';
import {translate} from '../words/words';

const tones: Record<ApplicationState, Tone> = {
  submitted: 'waiting',
  changes_needed: 'attention',
  approved: 'done',
  rejected: 'blocked',
  withdrawn: 'waiting',
};

export function applicationTag(state: ApplicationState): HTMLElement {
  return tag(tones[state], translate(`application_is_${state}`));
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
