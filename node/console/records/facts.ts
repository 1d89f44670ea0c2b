// The facts about a certificate that pages derive from its row, because the table `certificates` serves no column for
// them. Each is derived only here, and tests/browser/facts.test.mjs compares it with the node's result.
import {statesIn} from 'generated/phases';
import {ParameterDefault, Since} from 'generated/rules';

import {Cell, Ledger, Row} from '../api/ledger';

export function isInPhase(state: unknown, ...phases: (keyof typeof statesIn)[]): boolean {
  return phases.some((phase) => statesIn[phase].some((one) => one === state));
}

const effectiveDate = (stated: Cell, entered: Cell) => (stated ?? entered)?.toString().slice(0, 10);
/// Returns the date on which the goods were shipped, or undefined if they were not.
export const exportDate = (row: Row<'certificates'>) => effectiveDate(row['ship_date'], row['shipped']);
/// Returns the date on which the goods were received, or undefined if they were not.
export const importDate = (row: Row<'certificates'|'parcels'>) => effectiveDate(row['receipt_date'], row['received']);

/// Returns what is left of a confirmed import, in hundredths of a carat.
export function remainingOf(row: Row<'certificates'>): number {
  const weight = (name: 'received'|'drawn'|'written_off') => Number(row[`${name}_centicarats`] ?? 0);
  return weight('received') - weight('drawn') - weight('written_off');
}

/// The ledger's tolerance for two weights of the same goods. All amounts are in hundredths.
export class Tolerance {
  constructor(private readonly basisPoints: number, private readonly hasMinimum: boolean) {}

  /// Throws Refusal.
  static async load(ledger: Ledger): Promise<Tolerance> {
    const [parameters] = await ledger.query('parameters_now');
    return new Tolerance(
        Number(parameters?.['tolerance_basis_points'] ?? ParameterDefault.toleranceBasisPoints),
        ledger.supports({since: Since.minimumTolerance}));
  }

  /// Returns by how many basis points an amount may differ from `reference`.
  shareOf(reference: number): number {
    return Math.max(this.basisPoints, this.hasMinimum ? 10_000 / reference : 0);
  }

  differs(found: number, reference: number): boolean {
    const difference = Math.abs(found - reference);
    return difference > (this.hasMinimum ? 1 : 0) && difference * 10_000 > reference * this.basisPoints;
  }
}
