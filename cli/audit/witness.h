// Checks that two signed checkpoints belong to the same log. If they do not, the signers have presented different logs
// to different clients (a split view), and both checkpoints are saved as proof. Not thread-safe.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "cli/nodes/tile_source.h"
#include "proto/base/error.h"
#include "proto/log/checkpoint.h"

namespace kimberlite::cli {

/// Name of the subfolder for conflicting checkpoints. Each file in it is named "<size>-<first digits of the root>".
inline constexpr std::string_view kSplitViewFolder = "split-view";

/// A verified checkpoint and the source of its log.
struct ObservedCheckpoint {
  std::string note;       ///< the exact bytes of the signed note
  Checkpoint checkpoint;  ///< the parsed content of `note`
  TileSource* log{};      ///< source of the log's tiles; not owned
};

/// Uses the longer log's tiles to check that the shorter log is a prefix of it. Errors:
/// - LOG_INCONSISTENT: it is not a prefix. Both notes are saved in `folder`/kSplitViewFolder, and the message names the
///   files.
/// - PROOF_INVALID: the longer log's tiles do not match its own checkpoint, so they prove nothing about the shorter
///   log.
/// - STORE_IO, and the errors of the longer log's source.
Result<void> check_same_log(const ObservedCheckpoint& stored, const ObservedCheckpoint& presented,
                            const std::filesystem::path& folder);

}  // namespace kimberlite::cli
