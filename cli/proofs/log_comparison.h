// Compares a proof or an evidence file with a log that the reader trusts. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "cli/proofs/node_check.h"
#include "cli/proofs/record_changes.h"
#include "cli/proofs/verified_file.h"
#include "cli/terminal/context.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::cli {

struct LogComparison {
  enum class Status : std::uint8_t {
    kNotCompared,
    kInLog,
    // These two show nothing about the file.
    kLogBehind,
    kFailed,
    // These reject the file.
    kOtherNetwork,
    kFork,
    kRetiredKeys,
  };

  Status status{};
  std::string source = {};
  std::optional<Error> error = {};       ///< set unless the status is kNotCompared or kInLog
  std::string fork_file = {};            ///< the saved evidence of kFork, or empty if none could be saved
  std::optional<LogSize> log_size = {};  ///< set if the source's checkpoint is valid
  Epoch log_epoch = {};
  std::optional<TimeMs> signed_at = {};  ///< the log's cosigned_time()
  RecordChanges changes = {};            ///< filled in only with kInLog
  std::optional<NodeCheck> check = {};   ///< set with kInLog, if a certificate was compared with a node

  [[nodiscard]] bool rejects_file() const { return status >= Status::kOtherNetwork; }
  [[nodiscard]] bool is_current() const { return changes.freshness == Freshness::kCurrent; }
  [[nodiscard]] bool is_outdated() const { return changes.freshness == Freshness::kOutdated; }
};

/// Checks, without any key, that the file's checkpoint is a prefix of the log at the node or mirror `tiles`. Then reads
/// the current records and a node's check, with the home folder's key if there is one. Saves the evidence of a fork
/// with save_fork().
LogComparison compare_file_with_log(const Context& context, const VerifiedFile& file, const std::string& tiles,
                                    const std::filesystem::path& evidence_beside);

/// Returns a warning if the log is too old to be current, or an empty explanation. Real time has no meaning on a
/// replay network.
Explanation describe_old_log(const GenesisDocument& genesis, TimeMs last_block_time);

}  // namespace kimberlite::cli
