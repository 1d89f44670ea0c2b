// The parameters that each list accepts in its address, so that a mistyped name never yields the unfiltered list. The
// pages check the values.
import {refuseOtherParameters, refuseRepeatedParameters} from '../ui/address';

/// By the first segment of the path. A page whose parameters depend on its tab or subject checks their names itself,
/// and the node checks those of a table.
const listParameters: Record<string, string[]> = {
  block: ['to', 'skip'],
  contacts: [],
  envelope: ['skip'],
  figures: ['list', 'participant', 'year'],
  flows: ['origin', 'importer', 'exporter', 'period', 'by', 'limit', 'offset'],
  indicators: ['participant', 'year'],
  measures: [],
  participant: ['list'],
  participants: ['list'],
  people: ['list'],
  reports: ['list'],
  reviews: ['participant'],
  scheme: ['list'],
  several: ['numbers'],
  today: ['list', 'scope', 'filter', 'country', 'sort', 'page'],
  traders: [],
};

/// Throws UnreadableAddress if the page `here` would ignore a parameter.
export function checkParameterNames(here: string): void {
  refuseRepeatedParameters(['new', 'apply', 'stock'].includes(here) ? ['source'] : []);
  const known = listParameters[here];
  if (known) refuseOtherParameters(known);
}
