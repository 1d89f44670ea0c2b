// The network's health in plain words.
import {NetworkHealth} from '../api/network_health';
import {tag, Tone} from '../ui/status';
import {translate} from '../words/words';

const tones: Record<NetworkHealth['state'], Tone> = {
  healthy: 'done',
  degraded: 'attention',
  stopped: 'blocked'
};

export function healthTag({state}: NetworkHealth): HTMLElement {
  return tag(tones[state], translate(`health_${state}`));
}

/// Returns whether the ledger accepts new records, and whether it would with one more validator offline.
export function healthSentence({state, canLoseOne}: NetworkHealth): string {
  if (state === 'stopped') return translate('health_stopped_text');
  return translate(canLoseOne ? 'health_spare_text' : 'health_no_spare_text');
}
