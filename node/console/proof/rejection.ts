// The reasons for rejecting an evidence file or a proof.

/// - "not_evidence": the file is of another kind.
/// - "fork_file": the file is the evidence of a fork, which only the command line verifies.
/// - "needs_genesis", "not_genesis": a proof needs the genesis document, and the user chose none, or another file.
/// - "other_network": a proof belongs to another genesis document.
/// - "newer_format": the file names a format version that this release does not know.
/// - "damaged": the file is cut off, or is not the canonical encoding.
/// - "signatures": the validators' signatures do not lead from the genesis document to the state root.
/// - "altered": the record `key` differs from the signed state.
/// - "source_omitted": the file lacks the record `key`.
/// - "reexport_omitted": the file lacks a re-export of the record `key`.
/// - "surplus": the record `key` is not part of the chain.
export type RejectionKind = 'not_evidence'|'fork_file'|'needs_genesis'|'not_genesis'|'other_network'|'newer_format'|
    'damaged'|'signatures'|'altered'|'source_omitted'|'reexport_omitted'|'surplus';

/// Thrown for a file that does not verify. The message is a technical detail in English, and `key` is a state key.
export class Rejection extends Error {
  constructor(readonly kind: RejectionKind, detail: string, readonly key = '') {
    super(detail);
  }
}

/// Runs the callback `step`, and converts any error other than a Rejection to a Rejection of this kind.
export function rejectingAs<T>(kind: RejectionKind, step: () => T, key = ''): T {
  try {
    return step();
  } catch (error) {
    throw error instanceof Rejection ? error : new Rejection(kind, (error as Error).message, key);
  }
}
