// The result of comparing a file with a node's log. The names are those of "kimberlite verify --tiles".
import {Assessment, Concern} from '../concerns/concern';
import {ProvenConcern} from '../proof/assessed_records';
import {VerifiedEvidence} from '../proof/evidence';
import {VerifiedProof} from '../proof/single_proof';

export type Verified = VerifiedEvidence|VerifiedProof;

export interface Change {
  key: string;
  change: 'changed'|'added'|'removed';
  isRelated: boolean;  ///< true if the record matters only through the concerns
}

/// The node's check of the file's certificate. It needs no key, and knows facts that no file can show. It carries no
/// proof, so it can only make the result worse.
export interface NodeCheck extends Assessment {
  /// The title and the instruction are in English, and `office` is the instruction's {who}. Missing if the check
  /// failed.
  verdict?: {headline: string, title: string, order: string, office: string};
  hasOtherState?: boolean;  ///< true if the certificate's state differs from that in the file
}

/// Returns true if the node could not check everything, or may not tell this reader everything.
export function isPartial({verdict, unchecked}: NodeCheck): boolean {
  return !verdict || unchecked.length > 0 || ['genuine', 'cannot_tell'].includes(verdict.headline);
}

/// Returns those of the node's concerns that `shown` has for none of its records.
export function furtherConcerns(check: NodeCheck, shown: Verified|undefined): Concern[] {
  // Only the node has the rules' message, which is the cause of "trade_barred".
  const identity = ({code, party, at, values}: ProvenConcern) =>
      JSON.stringify([code, party, at, Object.entries({...values, cause: ''}).sort()]);
  const known = new Set([...shown?.concerns.values() ?? []].flatMap(({concerns}) => concerns.map(identity)));
  return check.concerns.filter((concern) => !known.has(identity(concern)));
}

export interface Comparison {
  /// The last three mean that the file is part of the log, and describe its records.
  outcome: 'not_compared'|'failed'|'log_behind'|'fork'|'retired_keys'|'outdated'|'unknown'|'current';
  cause?: string;  ///< why the log or some records could not be compared
  changes?: Change[];
  now?: Verified;     ///< the node's current proof of the file's subject
  check?: NodeCheck;  ///< set if the file is part of the log, and is about a certificate
}
