// The reasons for rejecting an evidence file.

/// - "not_evidence": the file is of another kind.
/// - "single_proof": the file is a proof of one record, which "kimberlite prove" writes without --custody.
/// - "newer_format": the file names a format version that this release does not know.
/// - "damaged": the file is cut off, or is not the canonical encoding.
/// - "signatures": the validators' signatures do not lead from the genesis document to the state root.
/// - "altered": the record `key` differs from the signed state.
/// - "source_omitted": the file lacks the record `key`.
/// - "reexport_omitted": the file lacks a re-export of the record `key`.
/// - "surplus": the record `key` is not part of the chain.
export type RejectionKind = 'not_evidence'|'single_proof'|'newer_format'|'damaged'|'signatures'|'altered'|
    'source_omitted'|'reexport_omitted'|'surplus';

/// Thrown for a file that does not verify. The message is a technical detail in English, and `key` is a state key.
export class Rejection extends Error {
  constructor(readonly kind: RejectionKind, detail: string, readonly key = '') {
    super(detail);
  }
}
