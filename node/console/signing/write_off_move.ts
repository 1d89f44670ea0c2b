// If allocated write-offs took the carats that an event needs, the node offers to move them to other lots. The move's
// events then precede the user's event in its envelope.
import {Ledger} from '../api/ledger';
import {Fields} from '../proof/wire';

import {complete, Completed, CompletionOptions} from './completion';

/// Returns how many of the first events are a move, in which each undoing is followed by its new entry.
export function moveLength(events: Fields[]): number {
  let at = 0;
  while (events[at]?.['action'] === 'correct.write_off' && events[at + 1]?.['action'] === 'stock.write_off') at += 2;
  return at;
}

/// Like complete(). If a single event needs a move, returns it as it will be afterwards, with `move` set.
export async function completeWithMove(
    ledger: Ledger, typed: Fields[], options: CompletionOptions = {}): Promise<Completed[]> {
  const all = await complete(ledger, typed, options);
  const [first] = all;
  if (!first || all.length > 1 || ledger.key?.kind !== 'body') return all;
  // Only a dry run checks named sources, and plans a move.
  const dryRun = {...options, isDryRun: true};
  const needsDryRun = !options.isDryRun && (first.refusal?.reason === 'SOURCE_OVERDRAWN' || 'sources' in first.typed);
  const [tried = first] = needsDryRun ? await complete(ledger, typed, dryRun) : all;
  const {move} = tried;
  if (!move || moveLength(move.events) !== move.events.length)
    return tried.refusal?.reason.startsWith('SOURCE_') ? [tried] : all;
  const after = (await complete(ledger, [...move.events, ...typed], dryRun)).slice(-1);
  return after.map((one) => ({...one, move, warnings: [...move.warnings, ...one.warnings]}));
}
