// Waiting for a condition, with the one timeout of all browser tests.
import {setTimeout as pause} from 'node:timers/promises';

/// Only failing tests reach this timeout, so it is generous enough for a loaded machine. Lower it while you develop a
/// test.
const timeoutMs = Number(process.env.BROWSER_TIMEOUT_MS ?? 60_000);
/// The pause between two checks starts short and grows, so that a long wait leaves the CPU to the awaited work.
const [pauseMsMin, pauseMsMax, pauseGrowth] = [30, 250, 1.5];

/// Calls `condition` until it returns a true value, and returns that value. An exception counts as false. Throws after
/// `timeoutMs`, with `what` in the message.
export async function until(what, condition) {
  let last;
  for (let ms = pauseMsMin, end = Date.now() + timeoutMs; Date.now() < end;
       ms = Math.min(ms * pauseGrowth, pauseMsMax)) {
    try {
      const found = await condition();
      if (found) return found;
    } catch (error) {
      last = error;
    }
    await pause(ms);
  }
  throw new Error(`timed out waiting for: ${what}${last ? ` (${last.message})` : ''}`);
}

/// Returns the result of `promise`. Throws after `timeoutMs`, with `what` in the message.
export function inTime(what, promise) {
  let timer;
  const late = new Promise((resolve) => timer = setTimeout(resolve, timeoutMs)).then(() => {
    throw new Error(`timed out waiting for: ${what}`);
  });
  return Promise.race([promise, late]).finally(() => clearTimeout(timer));
}
