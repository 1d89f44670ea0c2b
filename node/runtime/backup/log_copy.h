// Verifies and reads a copy of the log. The layout is that of `kimberlite mirror` (C2SP tlog-tiles), so the log of a
// backup can be audited like a mirror, and a mirror can seed a node. Thread-safe.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/runtime/backup/age.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"
#include "proto/log/checkpoint.h"
#include "proto/recovery/newest_finalization.h"

namespace kimberlite::runtime::backup {

inline constexpr std::string_view kCheckpointFile = "checkpoint";

/// The files of a log, which are not verified yet.
struct LogFiles {
  std::filesystem::path folder;  ///< for errors
  /// Returns a file by its path in the log, such as "tile/entries/000". Fails with NOT_FOUND if there is none.
  std::function<Result<std::string>(std::string_view path)> read;
};

/// Returns the files in `folder`. If there is an identity, they are encrypted, and the result refers to the identity.
LogFiles log_files_in(const std::filesystem::path& folder, const std::optional<AgeIdentity>& identity);
/// Returns the files of the log in a node's store, up to the store's checkpoint, or nullopt if it has no checkpoint
/// yet. The node may be running, so the result can have a gap that a second call would not have. Fails with STORE_*.
Result<std::optional<LogFiles>> log_files_of_store(const std::filesystem::path& directory,
                                                   const GenesisDocument& genesis);

/// A copy of the log whose entries match a checkpoint with valid signatures.
struct LogCopy {
  LogFiles files;
  std::string note;  ///< the signed checkpoint
  Checkpoint checkpoint;
  std::vector<std::string> epoch_links;  ///< serialised v1::EpochLink messages, from epoch 1 on
  std::optional<NewestFinalization> newest = {};
};

/// Fails with NOT_FOUND if there is no checkpoint, or with the errors of verify_epoch_chain, verify_checkpoint,
/// verify_newest_finalization and read_entries.
Result<LogCopy> verify_log_copy(LogFiles files, const GenesisDocument& genesis);

/// Passes each entry to the callback `each`, in order, up to the newest finalized block, and stops at its first error.
/// Fails with NOT_FOUND or PROOF_INVALID if a file is missing or damaged. The entries are proven only once the call has
/// succeeded, because the comparison with the checkpoint comes last.
Result<void> read_entries(const LogCopy& copy, const std::function<Result<void>(std::string_view leaf)>& each);

}  // namespace kimberlite::runtime::backup
