// Looks up the steps and links of a chain of custody, and classifies them.
import {Concern} from '../concerns/concern';
import {Chain, Link, Step} from '../proof/chain';

import {assessedId, ChainConcerns} from './chain_concerns';

/// The parties that can vouch for a step, in the order of the legend. "allocated" applies to links and shares.
export const vouchers =
    ['exporter', 'importer_only', 'opening_stock', 'added_stock', 'allocated', 'not_traced'] as const;
export type Voucher = typeof vouchers[number];

/// Returns who vouches for a step. A value of a newer release counts as not traced, so that it never looks signed.
export function voucherOf({vouchedBy = 'exporter', addition}: Pick<Step, 'vouchedBy'|'addition'>): Voucher {
  if (addition) return 'added_stock';
  return vouchers.find((voucher) => voucher === vouchedBy) ?? 'not_traced';
}

/// A link with its two steps. `near` is the one that is nearer to the subject.
export interface Connection {
  link: Link;
  near: Step;
  far: Step;
}

/// Returns who vouches for a link: the voucher of its farther step, unless the link rests on an allocation.
export function linkVoucherOf({link, far}: Connection): Voucher {
  return link.isAllocated ? 'allocated' : voucherOf(far);
}

/// A chain whose links are resolved.
export class IndexedChain {
  readonly subject: Step;
  /// In the order of the chain's links. A link that names an unknown step is omitted.
  readonly connections: Connection[];
  /// The carats that each step drew from its sources, by its id. It is Infinity for a replaced certificate.
  private readonly covered = new Map<string, number>();
  /// The kinds and names of the corrected records, such as "note/BW-P-1".
  private readonly corrected: Set<string>;
  private readonly beyondAllocation: Set<Step>;

  /// `hidesNotes` means that the chain may lack notes that exist. Throws if the chain has no steps.
  constructor(
      readonly chain: Chain, private readonly concerns: ChainConcerns = new Map(),
      private readonly hidesNotes = false) {
    const [subject] = chain.steps;
    if (!subject) throw new Error('A chain of custody must start with its certificate.');
    this.subject = subject;
    this.corrected = new Set(chain.corrections.map(({kind, record}) => `${kind}/${record}`));
    const steps = new Map(chain.steps.map((step) => [step.id, step]));
    this.connections = chain.links.flatMap((link) => {
      const [from, to] = [steps.get(link.from), steps.get(link.to)];
      if (!from || !to) return [];
      return to.side === 'reexport' ? {link, near: from, far: to} : {link, near: to, far: from};
    });
    for (const {to, drawnCenticarats = Infinity} of chain.links)
      this.covered.set(to, (this.covered.get(to) ?? 0) + drawnCenticarats);
    this.beyondAllocation = new Set(this.connections.filter(({link}) => link.isAllocated).map(({far}) => far));
  }

  /// Returns true if a path from the subject to this step has an allocation.
  isBeyondAllocation(step: Step): boolean {
    return this.beyondAllocation.has(step);
  }

  /// Returns true if a certificate, or a note or its licence, was corrected.
  isCorrected({id, name, licence}: Step): boolean {
    return (licence ? [`note/${name}`, `licence/${licence}`] : [id]).some((key) => this.corrected.has(key));
  }

  /// Returns a step's stops and checks, worst first.
  warningsOf(step: Step): Concern[] {
    const ids = [assessedId(step), ...step.licence ? [`trade-note/${step.name}`] : []];
    return ids.flatMap((id) => this.concerns.get(id)?.concerns ?? []).filter(({level}) => level !== 'note');
  }

  /// Returns the part of a certificate's weight that exceeds its sources or its export note, as after a correction.
  excessCenticarats({id, kind, side, weightCenticarats = 0}: Step): number {
    // The chain has only those sources of a later re-export that carry the subject's goods.
    if (kind !== 'certificate' || side === 'reexport') return 0;
    return Math.max(weightCenticarats - (this.covered.get(id) ?? Infinity), 0);
  }

  /// Returns true for a certificate that is known to have neither sources nor an export note.
  lacksMineRecord(step: Step): boolean {
    return !this.hidesNotes && ['certificate', 'mined_part'].includes(step.kind) && !this.covered.has(step.id);
  }
}
