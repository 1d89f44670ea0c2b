// The ledger state during a replay. Records are stored on disk (disk_map.h), with a cache of recently read records. A
// background thread writes and hashes each block's changes while the caller executes the next block. All methods must
// be called from one thread.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <thread>

#include "cli/audit/disk_map.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/state/state_reader.h"

namespace kimberlite::cli {

/// Size limit of the record cache. The cache is cleared when it exceeds this limit.
inline constexpr std::size_t kStateCacheBytesMax = 32UL * 1024 * 1024;

class DiskState : public StateReader {
 public:
  DiskState();
  ~DiskState() override;
  DiskState(const DiskState&) = delete;
  DiskState& operator=(const DiskState&) = delete;

  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override;
  /// Applies the changes in memory. They reach the disk with the next commit.
  void apply(const StateChanges& changes);

  /// Starts writing and hashing the uncommitted changes in the background. If the write fails or the new state root
  /// differs from `expected`, all later commits are skipped. The stored state then stays as this commit left it.
  void begin_commit(const std::optional<Digest>& expected);
  /// Waits for the oldest pending commit and returns its root. Fails with STORE_IO. REQUIRES: a commit is pending.
  Result<Digest> end_commit();
  /// Commits the remaining changes and waits for all pending commits. Returns the first error.
  Result<void> commit();

  /// Returns the records as of the last commit. REQUIRES: no commit is pending.
  [[nodiscard]] const DiskMap& committed() const { return map_; }
  [[nodiscard]] const Digest& root() const { return map_.root(); }

 private:
  struct Commit {
    StringMap<std::string> changes;
    std::optional<Digest> expected;
    Result<Digest> root;
    bool done{};
  };

  void work();
  void add_to_cache(std::string_view key, std::optional<std::string> value) const;

  /// The committed records. The background thread writes them, and the calling thread reads only keys that no pending
  /// commit changes.
  DiskMap map_;
  StringMap<std::string> changed_;
  mutable StringMap<std::optional<std::string>> cache_;
  mutable std::size_t cache_bytes_{};

  std::mutex mutex_;  // guards the members below, and `root` and `done` of each commit
  std::condition_variable commits_changed_;
  std::deque<std::unique_ptr<Commit>> commits_;  ///< only the calling thread adds and removes commits
  std::size_t started_{};                        ///< how many of commits_ the background thread has started
  bool stopping_{};

  std::jthread thread_;
};

}  // namespace kimberlite::cli
