// Decides whether two signed logs contradict each other. Thread-safe if their sources are.
#pragma once

#include <optional>
#include <vector>

#include "cli/witness/signed_log.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite::cli {

/// Two signed logs of one network that cannot both be true. Neither has `tiles`.
struct Fork {
  SignedLog shorter = {};
  SignedLog longer = {};                 ///< at least as long as `shorter`
  Digest prefix_root = {};               ///< the root that the longer log had at the size of the shorter one
  std::vector<Digest> consistency = {};  ///< proves `prefix_root` (RFC 6962 section 2.1.2)
};

/// Returns a fork, or nullopt if one log is a prefix of the other and their epoch links agree. Errors, none of which
/// accuses a signer:
/// - PROOF_INVALID: the longer log's tiles do not match its own checkpoint.
/// - The errors of the longer log's source.
///
/// REQUIRES: if the sizes differ, the longer log has `tiles`.
Result<std::optional<Fork>> find_fork(const SignedLog& one, const SignedLog& other);

/// Returns the first epoch that the two logs' links end with different blocks, if there is one.
std::optional<Epoch> disputed_epoch(const SignedLog& one, const SignedLog& other);

/// Checks, without any tiles, that the logs contradict each other. Fails with PROOF_INVALID.
Result<void> check_fork(const Fork& fork);

}  // namespace kimberlite::cli
