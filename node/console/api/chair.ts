// Asks the node who acts as Chair.
import {Ledger, Refusal} from './ledger';

/// Returns the code of the participant that acts as Chair, or undefined if none does. Throws if the node cannot be
/// reached.
export async function actingChair(ledger: Ledger): Promise<string|undefined> {
  const code = await ledger.query('presidency').then(([row]) => row?.['presides'], async (error: unknown) => {
    // The local console may relay to a node of release 0.4.0, which does not serve this view.
    if (!(error instanceof Refusal) || !['NOT_FOUND', 'NOT_A_PARTICIPANT'].includes(error.reason)) throw error;
    return (await ledger.query('chair'))[0]?.['chair'];
  });
  return code?.toString();
}
