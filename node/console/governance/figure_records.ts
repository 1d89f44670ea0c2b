// The addresses of the records behind a statistical figure.
import {periodsIn, quartersOf, Query, tablePage} from '../api/ledger';

export type Direction = 'export'|'import';

/// Returns the address of the certificates that a figure of trade counts. `figure` may have the conditions
/// `participant`, `partner`, `year` and `quarter` of the table `flows`.
export function certificatesBehind(
    direction: Direction, {participant, partner, year, quarter}: Query<'flows'>): string {
  const [exporter, importer] = direction === 'export' ? [participant, partner] : [partner, participant];
  const period = quarter ? {quarter} : quartersOf(year);
  return tablePage(`${direction}s`, {...exporter ? {exporter} : {}, ...importer ? {importer} : {}, ...period});
}

/// Returns the address of every version of a participant's statistical reports for one year.
export function reportsBehind(participant: string, year: string): string {
  return tablePage('vintages', {participant, ...periodsIn(year)});
}
