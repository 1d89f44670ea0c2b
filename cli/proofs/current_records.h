// Reads the values that a file's records have at the end of a log, and trusts no value that the log does not prove.
// Not thread-safe.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>

#include "cli/audit/audit.h"
#include "cli/nodes/tile_source.h"
#include "cli/proofs/verified_file.h"
#include "cli/witness/signed_log.h"
#include "proto/base/error.h"
#include "proto/state/state_proof.h"

namespace kimberlite::cli {

/// The most records that are requested one by one, because a node's new version of the file lacks them.
inline constexpr std::size_t kSingleProofsMax = 500;

struct CurrentRecords {
  /// Has the file's main record, and as many as possible of the others and of those that an assessment now reads.
  ProvenValues values = {};
  Height height = {};  ///< the block of the main record. No value is older than the log's checkpoint.
  TimeMs block_time = {};
  std::optional<Error> failure = {};  ///< why a record of the file is missing
};

/// Fails unless a node's newer checkpoint continues the compared log.
using CheckContinuation = std::function<Result<void>(const SignedLog& newer)>;

/// Requests proofs. Fails if the main record is not proven: with the errors of the node, of verify_proof_file() or of
/// `check`, or with PROOF_INVALID for a proof of another key, or of a block before the end of `log`.
Result<CurrentRecords> records_from_node(TileSource& node, const VerifiedFile& file, const SignedLog& log,
                                         const CheckContinuation& check);

/// Replays the whole of `log`. Fails like audit_log(), or with its first finding.
Result<CurrentRecords> records_from_mirror(TileSource& mirror, const VerifiedFile& file, const SignedLog& log,
                                           const AuditProgress& progress);

}  // namespace kimberlite::cli
