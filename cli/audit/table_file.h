// Writes what an audit has verified as a file of tables (node/tables/), which any SQLite tool opens. It does so on a
// thread of its own: events as they come, and at the end each record once. One thread calls it.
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
#include "proto/genesis.h"
#include "proto/state_reader.h"

namespace kimberlite::cli {

/// Most bytes of envelopes or records that wait to be written, up to a block more.
inline constexpr std::size_t kUnwrittenBytesMax = 2UL * 1024 * 1024;

class TableFile : public LogTaker {
 public:
  /// Makes the file. BAD_REQUEST if it exists: it may be somebody's. STORE_IO.
  static Result<std::unique_ptr<TableFile>> make(const std::filesystem::path& file, const GenesisDocument& genesis);
  ~TableFile() override;

  void take_block(tables::TableBlock block) override;
  void take_recoveries(std::vector<Recovery> recoveries) override;
  void take_state(const DiskMap& state) override;
  /// Writes the rest. A log that did not hold to its end leaves no file. The first error of all.
  Result<void> finish();

 private:
  enum class Phase { kBlocks, kRecords, kWhole, kGivenUp };

  TableFile(std::filesystem::path file, tables::LedgerTables tables);
  void write();
  /// Waits until there is room, does this, and says so.
  void put(std::size_t bytes, const std::function<void()>& add);
  void enter(Phase phase);
  /// Waits for something in `waiting`, or the end of this phase: then what is returned is empty.
  template <typename Waiting>
  Result<Waiting> next(Waiting& waiting, Phase phase);

  std::filesystem::path file_;
  tables::LedgerTables tables_;  ///< the thread's until it has ended

  std::mutex mutex_;  // guards what follows
  std::condition_variable changed_;
  Phase phase_{Phase::kBlocks};
  std::vector<tables::TableBlock> blocks_;
  std::vector<Recovery> recoveries_;  ///< not changed after the phase of blocks
  StateChanges records_;
  std::size_t bytes_{};  ///< of both
  bool ended_{};         ///< nothing more is written
  Result<void> written_;

  std::jthread thread_;
};

}  // namespace kimberlite::cli
