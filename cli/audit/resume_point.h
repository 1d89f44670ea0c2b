// Saves and loads the point at which an audit ended, so that the next audit reads only the new leaves. Loading checks
// that the last saved block is in the log being audited, and that the saved state matches its state
// root. An attacker who edits the file can therefore only make the audit skip old leaves. Not thread-safe.
#pragma once

#include <filesystem>
#include <memory>
#include <string>

#include "cli/audit/log_hashes.h"
#include "cli/audit/replay.h"
#include "cli/witness/signed_log.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/genesis/genesis.h"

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

/// Returns the note and the checkpoint that `file` was saved for, without epochs. Fails like load_resume_point.
Result<SignedLog> audited_log(const std::filesystem::path& file, const GenesisDocument& genesis);

/// Loads the resume point from `file`. The caller has compared the logs (audit_memory.h). Errors:
/// - NOT_FOUND: the file does not exist.
/// - BAD_REQUEST: the file was not written by `audit --keep`.
/// - PROOF_TRUNCATED: the presented log is shorter than the saved one.
/// - UNAVAILABLE, STORE_IO: the log or the disk cannot be read.
/// - Any other reason: the file is damaged or does not apply to this log.
Result<ResumePoint> load_resume_point(const std::filesystem::path& file, const GenesisDocument& genesis,
                                      const SignedLog& presented);

}  // namespace kimberlite::cli
