// Stores disaster recovery conflicts as files in `recovery-conflicts/` in the data folder. They are kept outside the
// store, because the operator of a halted node may replace the store, and the evidence must survive that. Thread-safe.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "node/runtime/core/recovery_conflicts.h"
#include "proto/base/error.h"

namespace kimberlite::runtime {

/// Returns the stored conflicts in the order of their file names. A file is named after the digest of its content; one
/// that does not match is skipped and logged.
std::vector<StoredConflict> read_conflicts(const std::filesystem::path& data_dir);

/// Writes and syncs a serialised v1::RecoveryConflict. Fails with STORE_IO.
Result<void> store_conflict(const std::filesystem::path& data_dir, const std::string& conflict);

/// Marks all stored conflicts that involve one disaster recovery as dismissed, so that they no longer halt the node.
/// `fingerprint` is the digest of the recovery's block, in hex. Fails with NOT_FOUND if no stored conflict has that
/// fingerprint, or with STORE_IO.
Result<void> dismiss_conflict(const std::filesystem::path& data_dir, std::string_view fingerprint);

}  // namespace kimberlite::runtime
