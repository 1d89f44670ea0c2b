// Divides a file whose rows take their sources from the stock. A node allocates within one request, and cannot see the
// rows of another until they are signed. A long file is therefore reviewed and signed in parts.
import {batches} from '../api/batches';
import {Fields} from '../proof/wire';

export const isWriteOff = ({event}: {event: Fields}) => event['action'] === 'stock.write_off';

export function awaitsSources({event}: {event: Fields}): boolean {
  return event['allocated'] === true && !(event['sources'] as unknown[] | undefined)?.length;
}

/// Returns the parts in order. Each part that awaits sources fits one request, whose limits are as in batches().
export function allocationParts<Row extends {event: Fields}>(
    rows: Row[], bytesOf: (row: Row) => number, bytesMax: number, countMax: number): Row[][] {
  const parts: Row[][] = [];
  for (const batch of batches(rows, bytesOf, bytesMax, countMax)) {
    const last = parts[parts.length - 1];
    if (last && !last.slice(0, countMax).some(awaitsSources) && !batch.some(awaitsSources))
      last.push(...batch);
    else
      parts.push(batch);
  }
  return parts;
}
