// Waits for the node's tables, which it updates shortly after the ledger.
import {Ledger} from './ledger';

const triesMax = 50;
const pauseMs = 100;

/// Waits until the tables include the log entry at `logIndex`. Gives up silently after about five seconds.
async function waitForTables(ledger: Ledger, logIndex: number): Promise<void> {
  for (let tries = 1; tries < triesMax; ++tries) {
    if (Number((await ledger.query('tables'))[0]?.['log_size']) > logIndex) return;
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
}

/// Waits until the tables include everything that is on the ledger now. Throws Refusal.
export async function catchUp(ledger: Ledger): Promise<void> {
  await ledger.refresh();
  await waitForTables(ledger, ledger.status.log_size - 1);
}

/// Like waitForTables(), but ignores failed requests. Otherwise an event that is already final could look as if it had
/// failed.
export async function waitForTablesIfReachable(ledger: Ledger, logIndex: number): Promise<void> {
  await waitForTables(ledger, logIndex).catch(() => undefined);
}
