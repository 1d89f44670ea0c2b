#include "node/runtime/daemon/table_writer.h"

#include <pthread.h>

#include <algorithm>
#include <chrono>
#include <numeric>
#include <optional>
#include <utility>

#include <absl/strings/str_join.h>

#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/proof.pb.h"
#include "node/ledger/genesis_state.h"
#include "node/runtime/platform/log.h"
#include "node/runtime/platform/thread_priority.h"
#include "proto/base/assert.h"
#include "proto/base/files.h"

namespace kimberlite::runtime {
namespace {

constexpr std::size_t kLeavesPerBatch = 4'096;
constexpr std::size_t kLeavesBytesMax = 1024UL * 1024;  // small, because parsed events take ten times as much memory
constexpr std::size_t kRecordsPerBatch = 4'096;
/// Number of changed keys read per batch. It is large because each batch rescans the changes of all missed blocks.
constexpr std::size_t kChangedKeysPerBatch = 65'536;
/// Delay before retrying a failed write, for example after the disk was full.
constexpr std::chrono::seconds kRetry{10};
/// A table rebuild commits its progress this often, which bounds the work that a restart loses.
constexpr std::chrono::seconds kFillCommitInterval{30};

std::size_t signed_bytes(const ExecutedBlock& block) {
  const auto add = [](std::size_t bytes, const EnvelopePtr& envelope) {
    return bytes + envelope->signed_bytes().size();
  };
  return std::accumulate(block.envelopes.begin(), block.envelopes.end(), std::size_t{}, add);
}

/// Reads the stored log block by block, starting at a given leaf.
class StoredBlocks {
 public:
  StoredBlocks(const storage::Snapshot& store, const Digest& chain_id, LogSize from)
      : store_(store), chain_id_(chain_id), next_(from.value) {}

  /// Returns the next batch of blocks, without their state changes. Returns an empty batch at the end of the log.
  Result<std::vector<tables::TableBlock>> next() {
    std::vector<tables::TableBlock> blocks;
    while (blocks.empty() && next_ < store_.tip().log_size.value) {
      TRY_ASSIGN(const auto leaves, store_.leaves(LogIndex{next_}, kLeavesPerBatch, kLeavesBytesMax));
      for (const std::string& leaf : leaves) take(leaf, blocks);
    }
    return blocks;
  }

 private:
  void take(const std::string& leaf, std::vector<tables::TableBlock>& blocks) {
    ++next_;
    const auto accepted = decode_accepted_leaf(leaf);
    KIMBERLITE_ASSERT(accepted, "a stored log entry can be decoded");
    if (!accepted->empty()) {
      auto envelope = open_envelope_unverified(*accepted, chain_id_);
      KIMBERLITE_ASSERT(envelope, "a stored envelope can be parsed");
      envelopes_.push_back(*std::move(envelope));
      return;
    }
    const auto header = decode_block_leaf(leaf);
    KIMBERLITE_ASSERT(header, "a stored block record can be decoded");
    blocks.push_back({header->height, header->time_ms, header->first_index, std::exchange(envelopes_, {}), {}});
  }

  const storage::Snapshot& store_;
  const Digest& chain_id_;
  std::uint64_t next_;
  std::vector<EnvelopePtr> envelopes_;
};

std::string join_table_names(const tables::LedgerTables::Names& names) {
  return names.empty() ? "all" : absl::StrJoin(names, " ");
}

bool is_missing_or_empty(const std::filesystem::path& file) {
  std::error_code none;
  return std::filesystem::file_size(file, none) == 0 || none;
}

Error stopping_error() {
  return {Reason::UNAVAILABLE, "tables", "the node is shutting down"};
}

}  // namespace

TableWriter::TableWriter(std::filesystem::path file, const GenesisDocument& genesis, Newest newest,
                         std::shared_ptr<const Keyring> keyring, std::function<Result<void>()> before_new_refusals)
    : file_(std::move(file)),
      genesis_(genesis),
      newest_(std::move(newest)),
      keyring_(std::move(keyring)),
      before_new_refusals_(std::move(before_new_refusals)),
      thread_([this] { run(); }) {}

TableWriter::~TableWriter() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  changed_.notify_one();
  thread_.join();
}

void TableWriter::add(const std::vector<ExecutedPtr>& blocks) {
  {
    const std::lock_guard lock(mutex_);
    for (const ExecutedPtr& block : blocks) {
      waiting_bytes_ += signed_bytes(*block);
      if (waiting_bytes_ > kTableBytesMax) {
        waiting_.clear();
        waiting_bytes_ = 0;
      }
      const BlockHeader& header = block->header;
      waiting_.push_back(
          {header.height, header.time_ms, header.first_index, block->envelopes, block->state->shared_changes()});
    }
  }
  changed_.notify_one();
}

void TableWriter::add(tables::RefusedEvent refused) {
  {
    const std::lock_guard lock(mutex_);
    if (refused_.size() < kRefusalsWaitingMax) refused_.push_back(std::move(refused));
  }
  changed_.notify_one();
}

bool TableWriter::may_be_corruption(const Error& why) const {
  return why.reason == Reason::STORE_CORRUPT || tables::is_inaccessible(file_) ||
         tables::is_inaccessible(refusals_file());
}

void TableWriter::report_read_error(const Error& why) {
  if (!may_be_corruption(why) && !is_missing_or_empty(file_)) return;
  {
    const std::lock_guard lock(mutex_);
    corruption_suspected_ = true;
  }
  changed_.notify_one();
}

// Checks the tables file and the refusals file, and deletes any that is damaged. Returns true if a file needs
// rebuilding. Both are checked because an SQLite error does not name its file, and the reported error may even come
// from the ledger's store.
bool TableWriter::remove_damaged() {
  corruption_suspected_ = false;
  bool removed = false;
  for (const std::filesystem::path& file : {file_, refusals_file()}) {
    if (!tables::is_damaged(file, [this] { return stopping_.load(); })) continue;
    if (file == file_) tables_.reset();
    tables::remove_database(file);
    if (!is_missing_or_empty(file)) continue;
    removed = true;
    const char* lost = file == file_ ? "nothing" : "the history of events that this node rejected";
    log_event(Level::kWarn, "tables_damaged", {{"file", file.string()}, {"lost", lost}});
  }
  if (tables_ && is_missing_or_empty(file_)) {
    tables_.reset();
    removed = true;
  }
  return removed;
}

Result<void> TableWriter::write_refusals() {
  std::vector<tables::RefusedEvent> refused;
  {
    const std::lock_guard lock(mutex_);
    refused = refused_;
  }
  if (refused.empty()) return {};
  if (is_missing_or_empty(refusals_file())) TRY(before_new_refusals_());
  TRY_ASSIGN(auto file, tables::Refusals::open(refusals_file()));
  TRY(file.add(refused));
  const std::lock_guard lock(mutex_);
  refused_.erase(refused_.begin(), refused_.begin() + static_cast<std::ptrdiff_t>(refused.size()));
  return {};
}

void TableWriter::run() {
  pthread_setname_np(pthread_self(), "kimberlite-tabl");
  lower_thread_priority(kLowestPriorityNice);
  std::vector<tables::TableBlock> blocks;
  for (;;) {
    const auto pause_ends = std::chrono::steady_clock::now() + kTableWriteInterval;
    Result<void> written = write(blocks);
    if (!written) tables_.reset();
    if (written) written = write_refusals();
    if (!written && may_be_corruption(written.error())) {
      tables::remove_database(filling_file());
      corruption_suspected_ = true;
    }
    if (corruption_suspected_ && remove_damaged()) continue;
    std::unique_lock lock(mutex_);
    if (stopping_) return;
    if (written) {
      changed_.wait(lock,
                    [this] { return stopping_ || corruption_suspected_ || !waiting_.empty() || !refused_.empty(); });
      changed_.wait_until(lock, pause_ends, [this] { return stopping_.load(); });
    } else {
      log_event(Level::kWarn, "tables_not_written", {{"file", file_.string()}, {"why", written.error().to_string()}});
      changed_.wait_for(lock, kRetry, [this] { return stopping_.load(); });
    }
    if (stopping_) return;
    blocks = std::exchange(waiting_, {});
    waiting_bytes_ = 0;
  }
}

Result<void> TableWriter::write(const std::vector<tables::TableBlock>& blocks) {
  std::vector<tables::TableBlock> next;
  for (const tables::TableBlock& block : blocks)
    if (tables_ && block.height.value == tables_->position().height.value + 1 + next.size()) next.push_back(block);
  const bool misses =
      !tables_ || (!blocks.empty() && blocks.back().height.value > tables_->position().height.value + next.size());
  if (misses) return catch_up();
  TRY(add_recoveries());
  TRY(tables_->add(next));
  height_ = tables_->position().height.value;
  return {};
}

// Brings the tables up to date from the store. It uses one transaction, so that readers never see a partial update.
Result<void> TableWriter::catch_up() {
  if (!tables_) TRY(open());
  const std::shared_ptr<const storage::Snapshot> store = newest_();
  const Height from = tables_->position().height;
  const bool missed = store->tip().height > from;
  if (missed || !tables_->outdated().empty()) {
    const auto blocks = blocks_of(*store, tables_->position().log_size, std::chrono::steady_clock::time_point::max());
    const bool has_change_list = store->changed_since(from, "", 0).has_value();
    using Records = tables::LedgerTables::Records;
    TRY(tables_->catch_up(blocks, has_change_list ? records_since(*store, from) : records_of(*store),
                          has_change_list ? Records::kChanged : Records::kAll, filling_file()));
  }
  tables::remove_database(filling_file());
  TRY(add_recoveries());
  height_ = tables_->position().height.value;
  return {};
}

Result<void> TableWriter::add_recoveries() {
  const std::shared_ptr<const storage::Snapshot> store = newest_();
  for (; const auto bytes = store->epoch_link(next_link_); ++next_link_.value) {
    v1::EpochLink link;
    KIMBERLITE_ASSERT(link.ParseFromString(*bytes), "a stored epoch link can be parsed");
    if (const auto recovery = recovery_of(link)) TRY(tables_->add_recovery(*recovery));
  }
  return {};
}

Result<void> TableWriter::open() {
  next_link_ = Epoch{1};
  TRY(make_folder(file_.parent_path()));
  std::error_code problem;
  std::filesystem::permissions(file_.parent_path(), std::filesystem::perms::owner_all, problem);
  if (problem) return fail(Reason::STORE_IO, file_.parent_path().string(), problem.message());
  auto found = tables::LedgerTables::open_and_migrate(file_, genesis_.chain_id, [this] { return stopping_.load(); });
  // Decrypting a value depends on the whole log before it, so tables with decrypted values are never refilled singly.
  if (found && keyring_ && !found->outdated().empty()) found = fail(Reason::NOT_FOUND, file_.string(), "outdated");
  if (found) {
    if (!found->outdated().empty()) TRY(fill(found->outdated(), found->position().height));
  } else {
    if (found.error().reason != Reason::NOT_FOUND) return std::unexpected(found.error());
    tables::remove_database(file_);
    TRY(fill({}, Height{}));
    using std::filesystem::perms;
    if (keyring_) std::filesystem::permissions(filling_file(), perms::owner_read | perms::owner_write, problem);
    if (problem) return fail(Reason::STORE_IO, file_.string(), problem.message());
    TRY(move_file(filling_file(), file_, IfExists::kReplace));
    found = tables::LedgerTables::open(file_, genesis_.chain_id);
    TRY(found);
  }
  tables_.emplace(*std::move(found));
  tables_->use_keyring(keyring_);
  // Readers may have reported the file as missing while it was rebuilt. That is not corruption.
  corruption_suspected_ = false;
  return {};
}

// Rebuilds the named tables (all, if `names` is empty) in the scratch database, which readers never open. Progress is
// committed in steps, so a restart resumes the rebuild.
Result<void> TableWriter::fill(const tables::LedgerTables::Names& names, Height at_least) {
  if (tables::is_inaccessible(filling_file())) tables::remove_database(filling_file());
  TRY_ASSIGN(auto filling, tables::LedgerTables::open(filling_file(), genesis_.chain_id, names));
  filling.use_keyring(keyring_);
  if (filling.position() == tables::Position{}) {
    const TimeMs begin{genesis_.genesis->genesis_time_ms()};
    TRY(filling.add_genesis(ledger::genesis_state(genesis_), begin));
  }
  std::shared_ptr<const storage::Snapshot> store = newest_();
  while (filling.have_events() && filling.position().height < store->tip().height) {
    const auto until = std::chrono::steady_clock::now() + kFillCommitInterval;
    TRY(filling.catch_up(
        blocks_of(*store, filling.position().log_size, until), [] { return StateChanges(); },
        tables::LedgerTables::Records::kChanged));
    const Height height = filling.position().height;
    log_event(Level::kInfo, "tables_filling",
              {{"tables", join_table_names(names)}, {"height", height.value}, {"of", store->tip().height.value}});
    if (height < store->tip().height) store = newest_();
  }
  // The store may have lost its newest blocks. Retry later, after it has fetched them from peers.
  if (store->tip().height < std::max(at_least, filling.position().height))
    return fail(Reason::UNAVAILABLE, "tables", "the query tables are ahead of the store (the node's database)",
                "They include blocks that are missing from this node's ledger. The node will update the tables after "
                "it has fetched the missing blocks.");
  // Without a block, the records are those of the genesis state.
  if (filling.have_records() && store->tip().height > Height{})
    TRY(filling.catch_up([] { return std::vector<tables::TableBlock>(); }, records_of(*store),
                         tables::LedgerTables::Records::kAll));
  return filling.finish_writing();
}

tables::LedgerTables::NextBlocks TableWriter::blocks_of(const storage::Snapshot& store, LogSize from,
                                                        std::chrono::steady_clock::time_point until) {
  return [this, until, blocks = StoredBlocks(store, genesis_.chain_id, from)]() mutable {
    if (stopping_) return Result<std::vector<tables::TableBlock>>(std::unexpected(stopping_error()));
    if (std::chrono::steady_clock::now() > until) return Result<std::vector<tables::TableBlock>>();
    return blocks.next();
  };
}

tables::LedgerTables::NextRecords TableWriter::records_of(const storage::Snapshot& store) {
  return [this, &store, after = std::string()]() mutable -> Result<StateChanges> {
    if (stopping_) return std::unexpected(stopping_error());
    StateChanges records;
    for (storage::StateItem& item : store.list("", after, kRecordsPerBatch)) {
      after = item.key;
      records.emplace(std::move(item.key), std::move(item.value));
    }
    return records;
  };
}

tables::LedgerTables::NextRecords TableWriter::records_since(const storage::Snapshot& store, Height from) {
  return [this, &store, from, keys = std::set<std::string>(), after = std::string()]() mutable -> Result<StateChanges> {
    if (stopping_) return std::unexpected(stopping_error());
    if (keys.empty()) keys = *store.changed_since(from, after, kChangedKeysPerBatch);
    StateChanges records;
    while (!keys.empty() && records.size() < kRecordsPerBatch) {
      after = std::move(keys.extract(keys.begin()).value());
      auto value = store.get(after);
      KIMBERLITE_ASSERT(value, "a changed key still has a value, because the state never deletes keys");
      records.emplace(after, *std::move(value));
    }
    return records;
  };
}

}  // namespace kimberlite::runtime
