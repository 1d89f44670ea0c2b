// Asks the node who acts as Chair.
import {Ledger} from './ledger';

/// Returns the code of the participant that acts as Chair, or undefined if none does. Throws if the node cannot be
/// reached.
export async function actingChair(ledger: Ledger): Promise<string|undefined> {
  const [row] = await ledger.query('presidency');
  return row?.['presides']?.toString();
}
