// Splits bulk work into batches that fit a node's request limits, and runs them with limited concurrency.

const concurrencyMax = 4;

export const jsonBytesOf = (value: object) => new TextEncoder().encode(JSON.stringify(value)).length;

/// Splits `items`, in order, into batches of at most `countMax` items and `bytesMax` bytes. An oversized item gets its
/// own batch.
export function batches<T>(items: T[], bytesOf: (item: T) => number, bytesMax: number, countMax: number): T[][] {
  const all: T[][] = [];
  let bytes = Infinity;
  for (const item of items) {
    const own = bytesOf(item);
    const last = all[all.length - 1];
    if (last && last.length < countMax && bytes + own <= bytesMax) {
      last.push(item);
      bytes += own;
    } else {
      all.push([item]);
      bytes = own;
    }
  }
  return all;
}

/// Runs `work` on each item, a few at a time. After an error it starts no more items, waits for the running ones, and
/// rethrows the error.
export async function forEachConcurrently<T>(items: T[], work: (item: T) => Promise<void>): Promise<void> {
  const rest = [...items];
  const workOn = async () => {
    for (let item = rest.shift(); item !== undefined; item = rest.shift()) {
      try {
        await work(item);
      } catch (error) {
        rest.length = 0;
        throw error;
      }
    }
  };
  const ended = await Promise.allSettled(Array.from({length: concurrencyMax}, workOn));
  for (const one of ended)
    if (one.status === 'rejected') throw one.reason;
}
