// What `audit --keep`, `mirror` and `monitor` remember of a log: a folder in the tlog-tiles layout with the longest
// log that they have seen. The checkpoint is written last, so the process may be killed at any moment. Not thread-safe.
#pragma once

#include <cstddef>
#include <filesystem>
#include <memory>
#include <optional>

#include "cli/nodes/tile_source.h"
#include "cli/witness/fork.h"
#include "cli/witness/signed_log.h"
#include "cli/witness/tile_copy.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// The most checkpoints that wait for a comparison, because their source did not supply the hashes.
inline constexpr std::size_t kUncomparedCheckpointsMax = 64;

class LogMemory {
 public:
  struct Options {
    std::filesystem::path folder = {};
    std::filesystem::path evidence_beside = {};  ///< the folder that gets kSplitViewFolder
    bool keeps_entries{};  ///< whether to keep the entry bundles too. The hashes alone are public on every network.
  };

  /// Opens or creates the folder, and waits until no other process has it open. Errors:
  /// - BAD_REQUEST: the folder has another genesis document.
  /// - Those of read_signed_log: the folder's checkpoint is damaged. It is never replaced.
  /// - STORE_IO.
  ///
  /// REQUIRES: `genesis` outlives the result.
  static Result<std::unique_ptr<LogMemory>> open(Options options, const GenesisDocument& genesis);
  LogMemory(const LogMemory&) = delete;
  LogMemory& operator=(const LogMemory&) = delete;
  ~LogMemory();

  /// Returns the longest log seen, whose `tiles` read the folder, or nullopt if none was seen.
  [[nodiscard]] const std::optional<SignedLog>& longest() const { return longest_; }

  /// Compares a log with everything seen before, and remembers it durably. A shorter log must be a prefix. The first
  /// log that is not shorter also repairs any damaged tile in the folder. Errors:
  /// - LOG_INCONSISTENT: a fork. The message names its evidence. A fork that merely grows gets no second file.
  /// - PROOF_INVALID: the source's tiles are wrong, or retired validators signed its checkpoint.
  /// - STORE_CORRUPT: the folder's tiles are damaged, and this log is too short to repair them.
  /// - STORE_IO, and the source's errors.
  ///
  /// REQUIRES: `presented` has tiles.
  Result<CopiedTiles> observe(const SignedLog& presented, const CopyProgress& progress = {});

 private:
  LogMemory(Options options, const GenesisDocument& genesis, int lock);
  Result<void> compare(const SignedLog& presented);
  Result<std::optional<Fork>> find_fork_within(const SignedLog& shorter);
  Result<void> adopt(SignedLog log);
  [[nodiscard]] std::filesystem::path deferred_file(const SignedLog& log) const;
  [[nodiscard]] Result<void> defer(const SignedLog& presented) const;
  Result<void> compare_deferred(const SignedLog& presented);
  [[nodiscard]] Result<std::filesystem::path> evidence_of(const Fork& fork, const SignedLog& presented) const;

  Options options_;
  const GenesisDocument& genesis_;
  int lock_;  ///< descriptor of the folder
  std::unique_ptr<TileSource> tiles_;
  std::optional<SignedLog> longest_;
  LogSize verified_;  ///< this process has verified the folder's tiles up to this size
};

/// Returns the LOG_INCONSISTENT error for a source whose log contradicts one seen before. `evidence` is the result of
/// save_fork(), so that a full disk cannot hide the fork.
Error fork_error(const TileSource& source, const Result<std::filesystem::path>& evidence);

}  // namespace kimberlite::cli
