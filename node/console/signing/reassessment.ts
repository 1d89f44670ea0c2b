// Assesses events again at the moment of signing, because a review can stay open while a concern or a warning arises.
import {batches, jsonBytesOf} from '../api/batches';
import {Correction} from '../api/corrections';
import {Ledger} from '../api/ledger';
import {Assessment, Concern} from '../concerns/concern';
import {Fields} from '../proof/wire';

import {Allocation, drawsOf} from './allocation';
import {complete, CompletionOptions, hasNewWarning, requestBytesMax, requestEventsMax, Warning, warningId} from './completion';

/// An event as it was sent to the node for its review, with what that review showed.
export interface Reviewed {
  event: Fields;
  assessment: Assessment;
  warnings: Warning[];
  correction?: Correction|undefined;
  allocation?: Allocation|undefined;
}

/// Like warningId(), for a concern of the event's goods.
export function concernId({number}: Fields, {code, level, source, at}: Concern): string {
  return JSON.stringify([number, code, level, source, at]);
}

/// Returns the ids of the warnings and concerns that the review of an event has shown.
export function shownIds({event, warnings, assessment}: Reviewed): string[] {
  return [...warnings.map(warningId), ...assessment.concerns.map((concern) => concernId(event, concern))];
}

const effectOf = (one?: Correction) => JSON.stringify(one && [one.id, one.state, one.missing, one.changes]);

/// Returns true if the node now finds a stop, a check or a warning that the review did not show, or another effect of a
/// correction, or if it now allocates other lots. The caller must then show a new review, and sign nothing. Signed
/// events need a ResendCheck instead. `options` and `completeAll` must be those of the review. Throws Refusal.
export async function hasNewConcerns(
    ledger: Ledger, all: Reviewed[], options: CompletionOptions = {}, completeAll = complete): Promise<boolean> {
  for (const some of batches(all, ({event}) => jsonBytesOf(event), requestBytesMax, requestEventsMax)) {
    const completed = await completeAll(ledger, some.map(({event}) => event), options);
    const hasNew = ({event, assessment, warnings, correction, allocation}: Reviewed, at: number) => {
      if (allocation && drawsOf(allocation) !== drawsOf(completed[at]?.allocation)) return true;
      if (correction && effectOf(correction) !== effectOf(completed[at]?.correction)) return true;
      if (hasNewWarning(completed[at]?.warnings ?? [], warnings)) return true;
      const shown = assessment.concerns.map((one) => concernId(event, one));
      return completed[at]?.assessment.concerns.some(
          (one) => one.level !== 'note' && !shown.includes(concernId(event, one)));
    };
    if (some.some(hasNew)) return true;
  }
  return false;
}
