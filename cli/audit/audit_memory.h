// Compares a log with all that `audit --keep` has seen. The resume file is only a cache, so the hashes are in a folder
// beside it, which outlives a damaged or replaced file. Not thread-safe.
#pragma once

#include <filesystem>

#include "cli/witness/signed_log.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// Compares `presented` with the resume file's checkpoint and with the folder "`resume_file`.seen", and remembers it
/// there. Errors:
/// - BAD_REQUEST: the file exists, but is not a resume file.
/// - UNAVAILABLE: the file is for a longer log, whose hashes the folder lacks. Release 0.4.0 did not keep them.
/// - STORE_CORRUPT: the folder is damaged.
/// - Those of LogMemory::observe, such as LOG_INCONSISTENT for a fork.
Result<void> compare_with_earlier_audits(const std::filesystem::path& resume_file, const GenesisDocument& genesis,
                                         const SignedLog& presented);

}  // namespace kimberlite::cli
