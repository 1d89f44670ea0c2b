#include "node/runtime/daemon/table_writer.h"

#include <pthread.h>

#include <algorithm>
#include <chrono>
#include <exception>
#include <numeric>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/proof.pb.h"
#include "node/ledger/genesis_state.h"
#include "node/runtime/platform/log.h"
#include "node/runtime/platform/thread_priority.h"
#include "proto/base/civil_time.h"
#include "proto/base/disk_reserve.h"
#include "proto/base/files.h"
#include "proto/log/block.h"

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
/// A rebuild that lacked disk space begins again only when this much more is free than it had written.
constexpr std::uint64_t kRebuildRetryBytes = 16UL * 1024 * 1024;
/// Rebuilt tables are copied into the write-ahead log of the live file, and from there into that file.
constexpr std::uint64_t kMergeCopies = 2;
constexpr const char* kTablesRunbook = ". See manual/operations/recover.md.";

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
      for (const std::string& leaf : leaves) TRY(take(leaf, blocks));
    }
    return blocks;
  }

 private:
  Result<void> take(const std::string& leaf, std::vector<tables::TableBlock>& blocks) {
    ++next_;
    TRY_ASSIGN(const std::string accepted, decode_accepted_leaf(leaf));
    if (accepted.empty()) {
      TRY_ASSIGN(const auto header, decode_block_leaf(leaf));
      blocks.push_back({header.height, header.time_ms, header.first_index, std::exchange(envelopes_, {}), {}});
    } else {
      TRY_ASSIGN(envelopes_.emplace_back(), open_envelope_unverified(accepted, chain_id_));
    }
    return {};
  }

  const storage::Snapshot& store_;
  const Digest& chain_id_;
  std::uint64_t next_;
  std::vector<EnvelopePtr> envelopes_;
};

std::string join_table_names(const tables::LedgerTables::Names& names) {
  return names.empty() ? "all" : absl::StrJoin(names, " ");
}

/// Returns 0 for a missing file.
std::uint64_t bytes_of_file(const std::filesystem::path& file) {
  std::error_code none;
  const std::uint64_t bytes = std::filesystem::file_size(file, none);
  return none ? 0 : bytes;
}

bool is_missing_or_empty(const std::filesystem::path& file) {
  return bytes_of_file(file) == 0;
}

Error stopping_error() {
  return {Reason::UNAVAILABLE, "tables", "the node is shutting down"};
}

/// Turns an exception into an error. Every node writes the same blocks, so an uncaught one could stop the network.
Result<void> without_exceptions(const std::function<Result<void>()>& work) {
  try {
    return work();
  } catch (const std::exception& thrown) {
    return fail(Reason::MALFORMED, "exception", thrown.what());
  }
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

TablesState TableWriter::state(TimeMs wall_now, TimeMs steady_now) {
  using enum TablesState::Phase;
  const std::shared_ptr<const storage::Snapshot> store = newest_();
  const std::string name = keyring_ ? "the query tables with decrypted values" : "the query tables";
  const std::lock_guard lock(mutex_);
  // The writer would not notice that its open file has been deleted.
  if (height_ && is_missing_or_empty(file_)) {
    height_.reset();
    corruption_suspected_ = true;
    changed_.notify_one();
  }
  const Height next{height_.value_or(Height{}).value + 1};
  if (failure_) {
    const std::string what = height_ ? absl::StrCat(" failed at block ", next.value) : " could not be built";
    const std::string why = absl::StrCat(name, what, ", because ", public_cause(*failure_));
    return {file_, kFailed, height_, why, why + kTablesRunbook};
  }
  TablesState state{file_, kBuilding, height_, name + " are being built"};
  if (height_) {
    const auto missing = decode_block_leaf(next <= store->tip().height ? store->record_leaf(next).value_or("") : "");
    if (!missing || wall_now.value - missing->time_ms.value < kTablesLateMs) {
      late_since_.reset();
      return {file_, kCurrent, height_};
    }
    state.phase = kBehind;
    state.why = absl::StrCat(name, " are missing block ", next.value, ", and all blocks finalized since ",
                             format_time(missing->time_ms));
  }
  if (!late_since_) late_since_ = steady_now;
  // The warning names no block, because the node logs it again whenever its text changes.
  if (steady_now.value - late_since_->value >= kTablesWarningMs)
    state.warning = absl::StrCat(name, " are still ", height_ ? "behind the ledger" : "being built", kTablesRunbook);
  return state;
}

void TableWriter::set_height(std::optional<Height> height) {
  const std::lock_guard lock(mutex_);
  height_ = height;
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
    if (!tables::is_damaged(file, is_stopping_)) continue;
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
  lower_thread_priority();
  std::vector<tables::TableBlock> blocks;
  for (;;) {
    const auto pause_ends = std::chrono::steady_clock::now() + kTableWriteInterval;
    Result<void> written = without_exceptions([&] { return write(blocks); });
    // UNAVAILABLE means that a build waits for blocks from the peers.
    const bool has_failed = !written && written.error().reason != Reason::UNAVAILABLE;
    if (!written) tables_.reset();
    if (written) written = without_exceptions([this] { return write_refusals(); });
    if (!written && may_be_corruption(written.error())) {
      tables::remove_database(filling_file());
      corruption_suspected_ = true;
    }
    if (!written && is_out_of_space(written.error())) tables::remove_database(filling_file());
    if (corruption_suspected_ && remove_damaged()) continue;
    std::unique_lock lock(mutex_);
    if (stopping_) return;
    failure_ = has_failed ? std::optional(written.error()) : std::nullopt;
    if (written) {
      changed_.wait(lock,
                    [this] { return stopping_ || corruption_suspected_ || !waiting_.empty() || !refused_.empty(); });
      changed_.wait_until(lock, pause_ends, is_stopping_);
    } else {
      log_event(Level::kWarn, "tables_not_written",
                {{"file", file_.string()}, {"why", written.error().without_remedy()}});
      changed_.wait_for(lock, kRetry, is_stopping_);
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
  Result<void> added = tables_->add(next);
  // Unless the disk is at fault, add the blocks one by one, so that the tables stop at the block that fails.
  if (!added && added.error().system_code == 0 && !stopping_)
    for (const tables::TableBlock& block : next)
      if (added = tables_->add({block}); !added) break;
  set_height(tables_->position().height);
  return added;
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
  set_height(tables_->position().height);
  return {};
}

Result<void> TableWriter::add_recoveries() {
  const std::shared_ptr<const storage::Snapshot> store = newest_();
  for (; const auto bytes = store->epoch_link(next_link_); ++next_link_.value) {
    v1::EpochLink link;
    if (!link.ParseFromString(*bytes)) return fail(Reason::MALFORMED, "store", "an epoch link cannot be parsed");
    if (const auto recovery = recovery_of(link)) TRY(tables_->add_recovery(*recovery));
  }
  return {};
}

Result<void> TableWriter::open() {
  next_link_ = Epoch{1};
  TRY(make_folder(file_.parent_path()));
  std::error_code problem;
  std::filesystem::permissions(file_.parent_path(), std::filesystem::perms::owner_all, problem);
  if (problem) return io_failure(file_.parent_path(), "cannot make the folder private", problem.value());
  auto found = tables::LedgerTables::open_and_migrate(file_, genesis_.chain_id, is_stopping_);
  // Decrypting a value depends on the whole log before it, so tables with decrypted values are never refilled singly.
  if (found && keyring_ && !found->outdated().empty()) found = fail(Reason::NOT_FOUND, file_.string(), "outdated");
  if (!found && found.error().reason != Reason::NOT_FOUND) return std::unexpected(found.error());
  set_height(found && found->outdated().empty() ? std::optional(found->position().height) : std::nullopt);
  if (found) {
    if (!found->outdated().empty()) {
      TRY(fill(found->outdated(), found->position().height));
      TRY(check_room_for_rebuild(kMergeCopies));
    }
  } else {
    tables::remove_database(file_);
    TRY(fill({}, Height{}));
    using std::filesystem::perms;
    if (keyring_) std::filesystem::permissions(filling_file(), perms::owner_read | perms::owner_write, problem);
    if (problem) return io_failure(file_, "cannot make the file private", problem.value());
    TRY(move_file(filling_file(), file_, IfExists::kReplace));
    found = tables::LedgerTables::open(file_, genesis_.chain_id);
    TRY(found);
  }
  tables_.emplace(*std::move(found));
  tables_->use_keyring(keyring_);
  tables_->cancel_when(is_stopping_);
  // Readers may have reported the file as missing while it was rebuilt. That is not corruption.
  corruption_suspected_ = false;
  return {};
}

// Rebuilds the named tables (all, if `names` is empty) in the scratch database, which readers never open. Progress is
// committed in steps, so a restart resumes the rebuild.
Result<void> TableWriter::fill(const tables::LedgerTables::Names& names, Height at_least) {
  if (lacking_bytes_ > 0) TRY(check_disk_reserve(file_, lacking_bytes_));
  lacking_bytes_ = 0;
  const auto with_room = [this](auto next) {
    return [this, next]() mutable -> decltype(next()) {
      TRY(check_room_for_rebuild(0));
      return next();
    };
  };
  if (tables::is_inaccessible(filling_file())) tables::remove_database(filling_file());
  TRY_ASSIGN(auto filling, tables::LedgerTables::open(filling_file(), genesis_.chain_id, names));
  filling.use_keyring(keyring_);
  filling.cancel_when(is_stopping_);
  if (filling.position() == tables::Position{}) {
    const TimeMs begin{genesis_.genesis->genesis_time_ms()};
    TRY(filling.add_genesis(ledger::genesis_state(genesis_), begin));
  }
  std::shared_ptr<const storage::Snapshot> store = newest_();
  while (filling.have_events() && filling.position().height < store->tip().height) {
    const auto until = std::chrono::steady_clock::now() + kFillCommitInterval;
    TRY(filling.catch_up(
        with_room(blocks_of(*store, filling.position().log_size, until)), [] { return StateChanges(); },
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
    TRY(filling.catch_up([] { return std::vector<tables::TableBlock>(); }, with_room(records_of(*store)),
                         tables::LedgerTables::Records::kAll));
  return filling.finish_writing();
}

// The rows in the write-ahead log of the scratch database need their space a second time, in the database itself.
Result<void> TableWriter::check_room_for_rebuild(std::uint64_t further_copies) {
  const std::uint64_t logged_bytes = bytes_of_file(filling_file().concat("-wal"));
  const std::uint64_t written_bytes = bytes_of_file(filling_file()) + logged_bytes;
  const std::uint64_t needed_bytes = logged_bytes + written_bytes * further_copies;
  auto has_room = check_disk_reserve(file_, needed_bytes);
  if (!has_room) lacking_bytes_ = written_bytes + needed_bytes + kRebuildRetryBytes;
  return has_room;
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
      if (!value) return fail(Reason::MALFORMED, after, "a changed record is missing from the store");
      records.emplace(after, *std::move(value));
    }
    return records;
  };
}

}  // namespace kimberlite::runtime
