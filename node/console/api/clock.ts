// Tracks the node's time. Office computers often have wrong clocks, and access tokens must be valid by the node's
// clock.
import {language} from '../words/words';

/// Maximum correction that a node's time can apply to the local clock.
const offsetMsMax = 86_400_000;
/// Smaller clock differences are not reported to the user.
const reportedOffsetMsMin = 2 * 60_000;

let offsetMs = 0;

/// Updates the clock offset from a timestamp that the node has just sent.
export function syncClock(time: string): void {
  offsetMs = Date.parse(time) - Date.now();
}

/// Returns the corrected current time, in milliseconds since 1970.
export function nowMs(): number {
  return Date.now() + Math.max(-offsetMsMax, Math.min(offsetMs, offsetMsMax));
}

/// Returns the difference between the local clock and the node's, such as "20 min", or an empty string if it is small.
export function clockOffsetText(): string {
  const minutes = Math.round(Math.abs(offsetMs) / 60_000);
  if (minutes * 60_000 < reportedOffsetMsMin) return '';
  const [value, unit] = minutes < 120 ? [minutes, 'minute'] :
      minutes < 48 * 60               ? [minutes / 60, 'hour'] :
                                        [minutes / 60 / 24, 'day'];
  return new Intl.NumberFormat(language, {style: 'unit', unit, maximumFractionDigits: 0}).format(value);
}
