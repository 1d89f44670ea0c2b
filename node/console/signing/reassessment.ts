// Assesses events again at the moment of signing, because a review can stay open while a concern arises.
import {batches} from '../api/batches';
import {Ledger} from '../api/ledger';
import {Assessment, Concern} from '../concerns/concern';
import {Fields} from '../proof/wire';

import {complete} from './completion';

/// Limits for one request to /v1/complete, which accepts 128 KiB.
const requestBytesMax = 100 * 1024;
const requestEventsMax = 250;

/// A completed event, with the assessment that its review showed.
export interface Reviewed {
  event: Fields;
  assessment: Assessment;
}

const identity = ({code, level, source, at}: Concern) => JSON.stringify([code, level, source, at]);
const bytesOf = ({event}: Reviewed) => new TextEncoder().encode(JSON.stringify(event)).length;

/// Returns true if the node now finds a stop or a check that the review did not show. The caller must then show a new
/// review, and sign nothing. Do not call it before resending signed events, because they may have caused the concern
/// themselves. Throws Refusal.
export async function hasNewConcerns(ledger: Ledger, all: Reviewed[]): Promise<boolean> {
  for (const some of batches(all, bytesOf, requestBytesMax, requestEventsMax)) {
    const completed = await complete(ledger, some.map(({event}) => event));
    const hasNew = ({assessment}: Reviewed, at: number) => {
      const shown = assessment.concerns.map(identity);
      return completed[at]?.assessment.concerns.some((one) => one.level !== 'note' && !shown.includes(identity(one)));
    };
    if (some.some(hasNew)) return true;
  }
  return false;
}
