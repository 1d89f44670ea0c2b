// Explains why a user who did not sign out is no longer signed in.
import {idleMinutesMax} from '../keys/key_session';
import {translate} from '../words/words';

/// In sessionStorage, the time at which this tab last left a page that showed a signed-in key.
const storageKey = 'kimberlite-left-signed-in';
/// Allows for the difference between Date.now() and the page's own clock.
const clockToleranceMs = 1_000;

let hasShownKey = false;
let showsKey = false;

/// Records whether the page shows a signed-in key.
export function noteSignedIn(isSignedIn: boolean): void {
  showsKey = isSignedIn;
  hasShownKey ||= isSignedIn;
}

addEventListener('pagehide', () => showsKey && sessionStorage.setItem(storageKey, String(Date.now())));

export function signOutCause(): string {
  // A browser leaves a page only after the next one has begun to load.
  const followsSignedInPage = Number(sessionStorage.getItem(storageKey)) > performance.timeOrigin - clockToleranceMs;
  const isLostByLoad = !hasShownKey && (followsSignedInPage || !('SharedWorker' in window));
  return isLostByLoad ? translate('session_lost') : translate('session_ended', {minutes: idleMinutesMax});
}
