// Keeps the tables (node/tables/) beside the log, on a thread of its own that gives way to all others. It may lag
// behind, and never holds anything up: what it misses it reads again from the store.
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
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "node/runtime/blocks/execution.h"
#include "node/tables/ledger_tables.h"
#include "node/tables/refusals.h"
#include "proto/genesis.h"
#include "storage/store.h"

namespace kimberlite::runtime {

/// Signed bytes of the envelopes of blocks that wait to be written. With more they are forgotten, and read again from
/// the store.
inline constexpr std::size_t kTableBytesMax = 4UL * 1024 * 1024;
/// From one write to the next. What comes after a quiet while is written at once. Under load the blocks of a pause
/// share one transaction: each writes the same pages of the file again.
inline constexpr std::chrono::milliseconds kTablePause{200};
/// Refusals that wait to be written.
inline constexpr std::size_t kRefusalsWaitingMax = 1'000;

class TableWriter {
 public:
  using Newest = std::function<std::shared_ptr<const storage::Snapshot>()>;
  /// Keeps `file` in a folder of its own, which no other account may open. `newest`: the final state. REQUIRES:
  /// `genesis` outlives this object.
  TableWriter(std::filesystem::path file, const GenesisDocument& genesis, Newest newest);
  ~TableWriter();
  TableWriter(const TableWriter&) = delete;
  TableWriter& operator=(const TableWriter&) = delete;

  /// Blocks that became final, in order. Never waits.
  void add(const std::vector<ExecutedPtr>& blocks);
  /// What this node refused. Never waits; what comes too fast is forgotten.
  void add(tables::RefusedEvent refused);
  /// Says that a reader of the files had this error. If one of them is damaged, it is made anew. Thread-safe, never
  /// waits.
  void doubt(const Error& why);
  /// How far the tables are. Thread-safe.
  [[nodiscard]] Height height() const { return Height{height_.load()}; }
  [[nodiscard]] const std::filesystem::path& file() const { return file_; }
  /// The file of what this node refused, beside the other.
  [[nodiscard]] std::filesystem::path refusals_file() const { return file_.parent_path() / "refusals.sqlite"; }

 private:
  /// Where tables are filled before they come into the file.
  [[nodiscard]] std::filesystem::path filling_file() const { return file_.parent_path() / "filling.sqlite"; }
  void run();
  [[nodiscard]] bool may_be_damage(const Error& why) const;
  bool remove_damaged();
  Result<void> write(const std::vector<tables::TableBlock>& blocks);
  Result<void> catch_up();
  Result<void> add_recoveries();
  Result<void> open();
  Result<void> fill(const tables::LedgerTables::Names& names, Height at_least);
  tables::LedgerTables::NextBlocks blocks_of(const storage::Snapshot& store, LogSize from,
                                             std::chrono::steady_clock::time_point until);
  tables::LedgerTables::NextRecords records_of(const storage::Snapshot& store);
  tables::LedgerTables::NextRecords records_since(const storage::Snapshot& store, Height from);
  Result<void> write_refusals();

  const std::filesystem::path file_;
  const GenesisDocument& genesis_;
  const Newest newest_;
  std::optional<tables::LedgerTables> tables_;  // the thread's
  Epoch next_link_{1};  // the thread's: the first epoch whose link add_recoveries() has not read
  std::atomic<std::uint64_t> height_{0};
  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<tables::TableBlock> waiting_;
  std::size_t waiting_bytes_{};
  std::vector<tables::RefusedEvent> refused_;
  std::atomic<bool> doubted_{};   // changes to true under the mutex
  std::atomic<bool> stopping_{};  // changes under the mutex; a long catch-up looks at it
  std::thread thread_;
};

}  // namespace kimberlite::runtime
