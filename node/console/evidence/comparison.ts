// The result of comparing a file with a node's log. The names are those of "kimberlite verify --tiles".
import {VerifiedEvidence} from '../proof/evidence';
import {VerifiedProof} from '../proof/single_proof';

export type Verified = VerifiedEvidence|VerifiedProof;

export interface Change {
  key: string;
  change: 'changed'|'added'|'removed';
  isRelated: boolean;  ///< true if the record matters only through the concerns
}

export interface Comparison {
  /// The last three mean that the file is part of the log, and describe its records.
  outcome: 'not_compared'|'failed'|'log_behind'|'fork'|'retired_keys'|'outdated'|'unknown'|'current';
  cause?: string;  ///< why the log or some records could not be compared
  changes?: Change[];
  now?: Verified;  ///< the node's current proof of the file's subject
}
