// TableWriter keeps the SQLite query tables (node/tables/) up to date with the log, on its own low-priority thread.
// It never blocks the core thread. If it falls behind, it drops its queue and reads the missed blocks from the store.
// A failure never stops the node: the writer reports it in its state, and retries.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "node/runtime/blocks/execution.h"
#include "node/runtime/daemon/tables_state.h"
#include "node/runtime/platform/clock.h"
#include "node/tables/ledger_tables.h"
#include "node/tables/refusals.h"
#include "proto/genesis/genesis.h"
#include "storage/store.h"

namespace kimberlite::runtime {

/// Maximum total size of the signed envelopes in queued blocks, in bytes. Beyond it, the queue is dropped and the
/// blocks are read from the store.
inline constexpr std::size_t kTableBytesMax = 4UL * 1024 * 1024;
/// Minimum interval between writes. The first block after an idle period is written immediately. Under load, blocks
/// share one transaction, because each would rewrite the same database pages.
inline constexpr std::chrono::milliseconds kTableWriteInterval{200};
/// Maximum number of rejections queued for writing.
inline constexpr std::size_t kRefusalsWaitingMax = 1'000;
/// The tables are behind if they lack a final block of this age.
inline constexpr std::int64_t kTablesLateMs = 5'000;
/// The operator gets a warning once the tables have not been current for this long.
inline constexpr std::int64_t kTablesWarningMs = 60'000;

class TableWriter {
 public:
  using Newest = std::function<std::shared_ptr<const storage::Snapshot>()>;
  /// Starts the thread. `file` must be in a folder of its own, which is made private to this account. The callback
  /// `newest` returns the current final state. `genesis` must outlive this object. With a keyring, the tables have the
  /// confidential values that it opens. The writer calls `before_new_refusals` before it creates the file of refusals,
  /// and tries again later if that fails. REQUIRES: no other keyring has written to the folder.
  TableWriter(
      std::filesystem::path file, const GenesisDocument& genesis, Newest newest,
      std::shared_ptr<const Keyring> keyring = {},
      std::function<Result<void>()> before_new_refusals = [] { return Result<void>(); });
  /// Interrupts any running statement, and waits for the thread.
  ~TableWriter();
  TableWriter(const TableWriter&) = delete;
  TableWriter& operator=(const TableWriter&) = delete;

  /// Queues newly final blocks, in height order. Never blocks.
  void add(const std::vector<ExecutedPtr>& blocks);
  /// Queues a submission that this node rejected, or drops it if the queue is full. Never blocks.
  void add(tables::RefusedEvent refused);
  /// Reports an error from reading the tables or refusals file. If it may indicate corruption, the writer checks both
  /// files and rebuilds a damaged one. Thread-safe, and does not wait for the check.
  void report_read_error(const Error& why);
  /// Returns the state at the given times of the two clocks. Call it regularly: it has a deleted file rebuilt, and
  /// kTablesWarningMs counts from the first call that finds the tables not current. Thread-safe, and does not wait for
  /// the writer, which may be stuck.
  [[nodiscard]] TablesState state(TimeMs wall_now = wall_now_ms(), TimeMs steady_now = steady_now_ms());
  [[nodiscard]] const std::filesystem::path& file() const { return file_; }
  /// Returns the path of the database of rejected submissions, which is in the same folder as the tables.
  [[nodiscard]] std::filesystem::path refusals_file() const { return file_.parent_path() / "refusals.sqlite"; }

 private:
  /// Returns the path of the scratch database in which tables are rebuilt before they replace the live ones.
  [[nodiscard]] std::filesystem::path filling_file() const { return file_.parent_path() / "filling.sqlite"; }
  void run();
  void set_height(std::optional<Height> height);
  [[nodiscard]] bool may_be_corruption(const Error& why) const;
  bool remove_damaged();
  Result<void> write(const std::vector<tables::TableBlock>& blocks);
  Result<void> catch_up();
  Result<void> add_recoveries();
  Result<void> open();
  Result<void> fill(const tables::LedgerTables::Names& names, Height at_least);
  Result<void> check_room_for_rebuild(std::uint64_t further_copies);
  tables::LedgerTables::NextBlocks blocks_of(const storage::Snapshot& store, LogSize from,
                                             std::chrono::steady_clock::time_point until);
  tables::LedgerTables::NextRecords records_of(const storage::Snapshot& store);
  tables::LedgerTables::NextRecords records_since(const storage::Snapshot& store, Height from);
  Result<void> write_refusals();

  const std::filesystem::path file_;
  const GenesisDocument& genesis_;
  const Newest newest_;
  const std::shared_ptr<const Keyring> keyring_;
  const std::function<Result<void>()> before_new_refusals_;
  std::optional<tables::LedgerTables> tables_;  // writer thread only
  Epoch next_link_{1};             // the first epoch that add_recoveries() has not read; writer thread only
  std::uint64_t lacking_bytes_{};  // the space that a failed rebuild needs for its retry; writer thread only
  const std::function<bool()> is_stopping_ = [this] { return stopping_.load(); };
  std::mutex mutex_;
  std::condition_variable changed_;
  std::optional<Height> height_;      // as in TablesState
  std::optional<Error> failure_;      // the error of the last write, if it failed
  std::optional<TimeMs> late_since_;  // the steady time since which the tables have not been current
  std::vector<tables::TableBlock> waiting_;
  std::size_t waiting_bytes_{};
  std::vector<tables::RefusedEvent> refused_;
  std::atomic<bool> corruption_suspected_{};  // set to true under the mutex
  std::atomic<bool> stopping_{};              // set under the mutex; polled during long catch-ups
  std::thread thread_;
};

}  // namespace kimberlite::runtime
