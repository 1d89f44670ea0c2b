// Saves and loads the point at which an audit ended, so that the next audit reads only the new leaves. Loading checks
// that the log being audited extends the saved log, and that the saved state matches the state root in the last saved
// block. An attacker who edits the file can therefore only make the audit skip old leaves. Not thread-safe.
#pragma once

#include <filesystem>
#include <memory>
#include <string>

#include "cli/audit/log_hashes.h"
#include "cli/audit/replay.h"
#include "cli/audit/witness.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/genesis/genesis.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite::cli {

struct ResumePoint {
  LogSize size;          ///< number of leaves that the earlier audit verified
  LogHashes log_hashes;  ///< hashes up to the end of the last full entry bundle
  std::unique_ptr<Replay> replay;
};

/// Saves the resume point to `file`, replacing an earlier one. `note` is the signed checkpoint. Fails with STORE_IO.
/// REQUIRES: `log_hashes` and `replay` belong to that checkpoint's log, which is valid and not empty.
Result<void> save_resume_point(const std::filesystem::path& file, const std::string& note, const LogHashes& log_hashes,
                               const Replay& replay);

/// Loads the resume point from `file`, and checks that the `presented` log extends the saved one. Errors:
/// - NOT_FOUND: the file does not exist.
/// - BAD_REQUEST: the file was not written by `audit --keep`.
/// - LOG_INCONSISTENT: the presented log is a fork of the saved one. Both checkpoints are saved next to the file
///   (witness.h).
/// - UNAVAILABLE, STORE_IO: the log or the disk cannot be read.
/// - Any other reason: the file is damaged or does not apply to this log.
Result<ResumePoint> load_resume_point(const std::filesystem::path& file, const GenesisDocument& genesis,
                                      const EpochSets& epochs, const ObservedCheckpoint& presented);

}  // namespace kimberlite::cli
