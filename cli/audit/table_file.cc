#include "cli/audit/table_file.h"

#include <string>
#include <system_error>
#include <utility>

#include "kimberlite/v1/genesis.pb.h"
#include "node/ledger/genesis_state.h"

namespace kimberlite::cli {

Result<std::unique_ptr<TableFile>> TableFile::make(const std::filesystem::path& file, const GenesisDocument& genesis) {
  std::error_code status;
  if (std::filesystem::exists(file, status))
    return fail(Reason::BAD_REQUEST, file.string(), "this file exists, and is not overwritten; name another one");
  TRY_ASSIGN(auto tables, tables::LedgerTables::make_at_once(file, genesis.chain_id));
  const TimeMs begin{genesis.genesis->genesis_time_ms()};
  TRY(tables.add_genesis(ledger::genesis_state(genesis), begin));
  return std::unique_ptr<TableFile>(new TableFile(file, std::move(tables)));
}

TableFile::TableFile(std::filesystem::path file, tables::LedgerTables tables)
    : file_(std::move(file)), tables_(std::move(tables)), thread_([this] { write(); }) {}

TableFile::~TableFile() {
  enter(Phase::kGivenUp);
}

void TableFile::write() {
  Result<void> written =
      tables_.catch_up([this] { return next(blocks_, Phase::kBlocks); },
                       [this] { return next(records_, Phase::kRecords); }, tables::LedgerTables::Records::kAll);
  if (written)
    for (const Recovery& recovery : recoveries_)
      if (written) written = tables_.add_recovery(recovery);
  if (written) written = tables_.close();
  const std::lock_guard lock(mutex_);
  written_ = std::move(written);
  ended_ = true;
  changed_.notify_all();
}

template <typename Waiting>
Result<Waiting> TableFile::next(Waiting& waiting, Phase phase) {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [&] { return !waiting.empty() || phase_ != phase; });
  if (phase_ == Phase::kGivenUp) return fail(Reason::LOG_INCONSISTENT, file_.string(), "the log does not hold");
  bytes_ = 0;
  changed_.notify_all();
  return std::exchange(waiting, {});
}

void TableFile::put(std::size_t bytes, const std::function<void()>& add) {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [this] { return bytes_ < kUnwrittenBytesMax || ended_; });
  if (ended_) return;
  add();
  bytes_ += bytes;
  changed_.notify_all();
}

void TableFile::take_block(tables::TableBlock block) {
  std::size_t bytes = 0;
  for (const EnvelopePtr& envelope : block.envelopes) bytes += envelope->signed_bytes().size();
  put(bytes, [&] { blocks_.push_back(std::move(block)); });
}

void TableFile::take_recoveries(std::vector<Recovery> recoveries) {
  const std::lock_guard lock(mutex_);
  recoveries_ = std::move(recoveries);
}

void TableFile::take_state(const DiskMap& state) {
  enter(Phase::kRecords);
  state.each_in_order([this](std::string_view key, std::string_view value) {
    put(key.size() + value.size(), [&] { records_.emplace(key, value); });
  });
  enter(Phase::kWhole);
}

void TableFile::enter(Phase phase) {
  const std::lock_guard lock(mutex_);
  phase_ = phase;
  changed_.notify_all();
}

Result<void> TableFile::finish() {
  const bool whole = phase_ == Phase::kWhole;
  if (!whole) enter(Phase::kGivenUp);
  thread_.join();
  if (whole && written_) return {};
  std::error_code ignored;
  std::filesystem::remove(file_, ignored);
  return whole ? written_ : Result<void>();
}

}  // namespace kimberlite::cli
