// Writes and reads a copy of the log in a folder. The layout is that of `kimberlite mirror` (C2SP tlog-tiles), so the
// log of a backup can be audited like a mirror, and a mirror can seed a node. Thread-safe.
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/genesis/genesis.h"
#include "proto/log/checkpoint.h"

namespace kimberlite::runtime::backup {

/// A copy of the log whose checkpoint and epoch links have valid signatures. Its entries are not verified yet.
struct LogCopy {
  std::filesystem::path folder;
  std::string note;  ///< the signed checkpoint
  Checkpoint checkpoint;
  std::vector<std::string> epoch_links;  ///< serialised v1::EpochLink messages, from epoch 1 on
};

/// Copies the log of the store in `store_directory` into the new folder `folder`, up to the store's checkpoint, and
/// verifies the copy. The node may be running. Returns the number of entries. If the store has no checkpoint yet,
/// returns 0 and creates no folder. Fails with STORE_* or PROOF_INVALID, and then leaves no folder.
Result<LogSize> write_log_copy(const std::filesystem::path& store_directory, const GenesisDocument& genesis,
                               const std::filesystem::path& folder);

/// Fails with NOT_FOUND if the folder has no checkpoint, or with the errors of verify_epoch_chain and
/// verify_checkpoint.
Result<LogCopy> open_log_copy(const std::filesystem::path& folder, const GenesisDocument& genesis);

/// Passes each entry to the callback `each`, in order, and stops at its first error. Fails with NOT_FOUND or
/// PROOF_INVALID if a file is missing or damaged. The entries are proven only once the call has succeeded, because the
/// comparison with the checkpoint comes last.
Result<void> read_entries(const LogCopy& copy, const std::function<Result<void>(std::string_view leaf)>& each);
/// Checks that the entries are those of the checkpoint. Fails like read_entries.
Result<void> verify_entries(const LogCopy& copy);

}  // namespace kimberlite::runtime::backup
