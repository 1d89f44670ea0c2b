// Writes the data that an audit has verified to an SQLite file (node/tables/). A background thread writes the events as
// they arrive, and the final state records at the end. All methods must be called from one thread.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

#include "cli/audit/replay.h"
#include "node/tables/ledger_tables.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"
#include "proto/state/state_reader.h"

namespace kimberlite::cli {

/// Limit on the bytes of envelopes or state records that are queued for writing. One block may exceed it.
inline constexpr std::size_t kUnwrittenBytesMax = 2UL * 1024 * 1024;

class TableFile : public AuditSink {
 public:
  /// Creates the file. With a keyring, the file gets the confidential values that it opens, and only this account may
  /// read it. Fails with BAD_REQUEST if the file already exists, or with STORE_IO.
  static Result<std::unique_ptr<TableFile>> make(const std::filesystem::path& file, const GenesisDocument& genesis,
                                                 std::shared_ptr<const Keyring> keyring);
  ~TableFile() override;

  void add_block(tables::TableBlock block) override;
  void set_recoveries(std::vector<Recovery> recoveries) override;
  void set_final_state(const DiskMap& state) override;
  /// Waits until everything is written, and returns the first write error. Deletes the file if writing failed or the
  /// log was not valid to its end.
  Result<void> finish();

 private:
  enum class Phase { kBlocks, kRecords, kComplete, kAborted };

  TableFile(std::filesystem::path file, tables::LedgerTables tables);
  void write();
  /// Waits until the queue has space, calls `add` under the lock, and wakes the writer thread.
  void enqueue(std::size_t bytes, const std::function<void()>& add);
  void enter_phase(Phase phase);
  /// Waits for entries in `queue`, then removes and returns all of them. An empty result means that `phase` has ended
  /// and no more entries will come.
  template <typename Queue>
  Result<Queue> dequeue(Queue& queue, Phase phase);

  std::filesystem::path file_;
  tables::LedgerTables tables_;  ///< until the writer thread takes it

  std::mutex mutex_;  // guards the members below
  std::condition_variable changed_;
  Phase phase_{Phase::kBlocks};
  std::vector<tables::TableBlock> blocks_;
  std::vector<Recovery> recoveries_;  ///< constant after Phase::kBlocks
  StateChanges records_;
  std::size_t bytes_{};  ///< queued bytes in blocks_ and records_
  bool ended_{};         ///< whether the writer thread has finished
  Result<void> written_;

  std::jthread thread_;
};

}  // namespace kimberlite::cli
