// Requests for data that a page can do without.
import {showIncomplete} from '../ui/failures';
import {navigationSignal} from '../ui/router';

import {unlessRefused} from './ledger';

/// Returns `fallback` if the node refuses the request, or if the request fails. After a failure, the page says that it
/// is incomplete. The caller must not present the fallback as a result, such as "There are no applications".
export function optional<T, Fallback>(request: Promise<T>, fallback: Fallback): Promise<T|Fallback> {
  const signal = navigationSignal();
  return unlessRefused(request, fallback).catch((error: unknown) => {
    if (!signal.aborted) showIncomplete(error);
    return fallback;
  });
}
