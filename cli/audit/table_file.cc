#include "cli/audit/table_file.h"

#include <string>
#include <system_error>
#include <utility>

#include "kimberlite/v1/genesis.pb.h"
#include "node/ledger/genesis_state.h"
#include "proto/base/files.h"

namespace kimberlite::cli {

Result<std::unique_ptr<TableFile>> TableFile::make(const std::filesystem::path& file, const GenesisDocument& genesis,
                                                   std::shared_ptr<const Keyring> keyring) {
  std::error_code status;
  if (std::filesystem::exists(file, status))
    return fail(Reason::BAD_REQUEST, file.string(), "the file already exists and will not be overwritten",
                "Choose another file name.");
  if (keyring) TRY(write_new_file(file, "", kSecretMode));  // SQLite would create the file with a public mode.
  TRY_ASSIGN(auto tables, tables::LedgerTables::create_for_bulk_load(file, genesis.chain_id));
  tables.use_keyring(std::move(keyring));
  const TimeMs begin{genesis.genesis->genesis_time_ms()};
  TRY(tables.add_genesis(ledger::genesis_state(genesis), begin));
  return std::unique_ptr<TableFile>(new TableFile(file, std::move(tables)));
}

TableFile::TableFile(std::filesystem::path file, tables::LedgerTables tables)
    : file_(std::move(file)), tables_(std::move(tables)), thread_([this] { write(); }) {}

TableFile::~TableFile() {
  enter_phase(Phase::kAborted);
}

void TableFile::write() {
  tables::LedgerTables tables = std::move(tables_);  // closed when this thread ends, so that finish() can sync the file
  Result<void> written =
      tables.catch_up([this] { return dequeue(blocks_, Phase::kBlocks); },
                      [this] { return dequeue(records_, Phase::kRecords); }, tables::LedgerTables::Records::kAll);
  if (written)
    for (const Recovery& recovery : recoveries_)
      if (written) written = tables.add_recovery(recovery);
  if (written) written = tables.close();
  const std::lock_guard lock(mutex_);
  written_ = std::move(written);
  ended_ = true;
  changed_.notify_all();
}

template <typename Queue>
Result<Queue> TableFile::dequeue(Queue& queue, Phase phase) {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [&] { return !queue.empty() || phase_ != phase; });
  if (phase_ == Phase::kAborted)
    return fail(Reason::LOG_INCONSISTENT, file_.string(),
                "the log failed the audit, so the tables were not written to this file",
                "See the audit's findings for the cause.");
  bytes_ = 0;
  changed_.notify_all();
  return std::exchange(queue, {});
}

void TableFile::enqueue(std::size_t bytes, const std::function<void()>& add) {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [this] { return bytes_ < kUnwrittenBytesMax || ended_; });
  if (ended_) return;
  add();
  bytes_ += bytes;
  changed_.notify_all();
}

void TableFile::add_block(tables::TableBlock block) {
  std::size_t bytes = 0;
  for (const EnvelopePtr& envelope : block.envelopes) bytes += envelope->signed_bytes().size();
  enqueue(bytes, [&] { blocks_.push_back(std::move(block)); });
}

void TableFile::set_recoveries(std::vector<Recovery> recoveries) {
  const std::lock_guard lock(mutex_);
  recoveries_ = std::move(recoveries);
}

void TableFile::set_final_state(const DiskMap& state) {
  enter_phase(Phase::kRecords);
  state.for_each_by_key([this](std::string_view key, std::string_view value) {
    enqueue(key.size() + value.size(), [&] { records_.emplace(key, value); });
  });
  enter_phase(Phase::kComplete);
}

void TableFile::enter_phase(Phase phase) {
  const std::lock_guard lock(mutex_);
  phase_ = phase;
  changed_.notify_all();
}

Result<void> TableFile::finish() {
  const bool complete = phase_ == Phase::kComplete;
  if (!complete) enter_phase(Phase::kAborted);
  thread_.join();
  if (complete && written_) {
    TRY(sync_to_disk(file_));
    return sync_parent_folder(file_);
  }
  std::error_code ignored;
  std::filesystem::remove(file_, ignored);
  return complete ? written_ : Result<void>();
}

}  // namespace kimberlite::cli
