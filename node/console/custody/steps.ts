// Looks up the steps and links of a chain of custody, and classifies them.
import {Chain, Link, Step} from '../proof/chain';

/// The parties that can vouch for a step, in the order of the legend.
export const vouchers = ['exporter', 'importer_only', 'opening_stock', 'not_traced'] as const;
export type Voucher = typeof vouchers[number];

/// Returns who vouches for a step. A value of a newer release counts as not traced, so that it never looks signed.
export function voucherOf({vouchedBy = 'exporter'}: Pick<Step, 'vouchedBy'>): Voucher {
  return vouchers.find((voucher) => voucher === vouchedBy) ?? 'not_traced';
}

/// Returns true if the step is contested, was presented twice, or has a revoked licence.
export function isFlagged(step: Step): boolean {
  return Boolean(step.isContested || step.isPresentedTwice || step.isLicenceRevoked);
}

/// A link with its two steps. `near` is the one that is nearer to the subject.
export interface Connection {
  link: Link;
  near: Step;
  far: Step;
}

/// A chain whose links are resolved.
export class IndexedChain {
  readonly subject: Step;
  /// In the order of the chain's links. A link that names an unknown step is omitted.
  readonly connections: Connection[];
  private readonly withSources: Set<string>;

  /// `hidesNotes` means that the chain may lack notes that exist. Throws if the chain has no steps.
  constructor(readonly chain: Chain, private readonly hidesNotes = false) {
    const [subject] = chain.steps;
    if (!subject) throw new Error('A chain of custody must start with its certificate.');
    this.subject = subject;
    const steps = new Map(chain.steps.map((step) => [step.id, step]));
    this.connections = chain.links.flatMap((link) => {
      const [from, to] = [steps.get(link.from), steps.get(link.to)];
      if (!from || !to) return [];
      return to.side === 'reexport' ? {link, near: from, far: to} : {link, near: to, far: from};
    });
    this.withSources = new Set(chain.links.map(({to}) => to));
  }

  /// Returns true for a certificate that is known to have neither sources nor an export note.
  lacksMineRecord(step: Step): boolean {
    return !this.hidesNotes && step.kind === 'certificate' && !this.withSources.has(step.id);
  }
}
