#include "storage/store_import.h"

#include <rocksdb/env.h>
#include <rocksdb/options.h>

#include <set>
#include <system_error>
#include <utility>

#include "kimberlite/v1/envelope.pb.h"
#include "proto/base/assert.h"
#include "proto/messages/envelope.h"
#include "storage/internal/database.h"
#include "storage/internal/database_import.h"
#include "storage/internal/log_batch.h"
#include "storage/internal/private_folder.h"
#include "storage/internal/records.h"
#include "storage/read_only_store.h"

namespace kimberlite::storage {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kManifestKey = "import-manifest";
constexpr std::string_view kLogKey = "import-log";
constexpr std::string_view kChunkPrefix = "import-chunk-";

fs::path import_directory(const fs::path& store) {
  return store.string() + ".import";
}

std::string chunk_key(std::uint32_t chunk) {
  return std::string(kChunkPrefix) + encode_number(chunk);
}

class DatabaseImport final : public StoreImport {
 public:
  DatabaseImport(StoreOptions options, std::shared_ptr<Database> database, rocksdb::Env& env)
      : options_(std::move(options)), database_(std::move(database)), env_(env) {}

  // Loads the progress that an earlier run saved. Deletes log or state data that has no progress record, which a crash
  // in begin() can leave behind.
  Result<void> resume() {
    TRY_ASSIGN(const auto log, database_->get({}, Family::kMeta, kLogKey));
    if (log) {
      auto record = decode_tip(*log);
      if (!record)
        return fail(Reason::STORE_CORRUPT, "import", "the saved progress of the log download cannot be read");
      record_ = *std::move(record);
    }
    TRY_ASSIGN(const auto stored, database_->get({}, Family::kMeta, kManifestKey));
    TRY(clear_unwanted(!log, !stored));
    if (!stored) return {};
    auto manifest = decode_manifest(*stored);
    if (!manifest) return fail(Reason::STORE_CORRUPT, "import", "the saved snapshot manifest cannot be read");
    TRY(select_snapshot(*std::move(manifest)));
    if (log_size() > header_->log_size())
      return fail(Reason::STORE_CORRUPT, "import",
                  "the node's unfinished download is inconsistent: the downloaded log is longer than the log at the "
                  "time that the state snapshot was taken");
    for (std::uint32_t chunk = 0; chunk < chunk_count(top_->depth()); ++chunk) {
      TRY_ASSIGN(const auto done, database_->get({}, Family::kMeta, chunk_key(chunk)));
      if (done) missing_.erase(chunk);
    }
    return {};
  }

  [[nodiscard]] const std::optional<SnapshotManifest>& manifest() const override { return manifest_; }
  [[nodiscard]] const BlockHeader& header() const override { return *header_; }

  Result<void> begin(const SnapshotManifest& manifest) override {
    if (manifest_ == manifest) return {};
    const auto before = manifest_ ? chunk_count(manifest_->depth) : 0;
    TRY(select_snapshot(manifest));
    const bool beyond = log_size() > header_->log_size();
    if (beyond) record_ = {};
    // Delete the progress records before the data. After a crash in between, resume() clears the remaining data.
    LogBatch forget(*database_, record_);
    if (beyond) forget.remove(Family::kMeta, kLogKey);
    forget.remove(Family::kMeta, kManifestKey);
    for (std::uint32_t chunk = 0; chunk < before; ++chunk) forget.remove(Family::kMeta, chunk_key(chunk));
    TRY(write(forget, true));
    TRY(clear_unwanted(beyond, true));
    LogBatch batch(*database_, record_);
    for (const auto& [id, page] : top_->pages()) batch.put(Family::kMap, id.key(), page.encode());
    batch.put(Family::kMeta, kManifestKey, encode_manifest(manifest));
    return write(batch, true);
  }

  [[nodiscard]] LogSize log_size() const override { return record_.range.size(); }

  Result<void> append(std::span<const std::string> leaves) override {
    LogBatch batch(*database_, record_);
    for (const auto& leaf : leaves) TRY(add_leaf(batch, leaf));
    Tip reached = batch.record().tip;
    reached.log_size = batch.record().range.size();  // the tip's own size lags in the middle of a block
    batch.put(Family::kMeta, kLogKey, encode_tip(reached, batch.record().range));
    TRY(write(batch, false));
    record_ = batch.record();
    return {};
  }

  [[nodiscard]] std::vector<std::uint32_t> missing() const override { return {missing_.begin(), missing_.end()}; }

  Result<void> put_chunk(std::uint32_t chunk, std::span<const StateItem> items) override {
    TRY_ASSIGN(const auto pages, top_->check(chunk, items));
    LogBatch batch(*database_, record_);
    for (const StateItem& item : items) batch.put(Family::kState, item.key, item.value);
    for (const auto& [id, changed] : pages) batch.put(Family::kMap, id.key(), changed.page->encode());
    batch.put(Family::kMeta, chunk_key(chunk), "1");
    TRY(write(batch, false));
    missing_.erase(chunk);
    return {};
  }

  Result<void> finish(std::span<const std::string> epoch_links) override {
    KIMBERLITE_ASSERT(missing_.empty() && record_.range.size() == header_->log_size(),
                      "an import has all chunks and log entries before it finishes");
    LogBatch batch(*database_, record_);
    for (std::uint32_t chunk = 0; chunk < chunk_count(top_->depth()); ++chunk)
      batch.remove(Family::kMeta, chunk_key(chunk));
    batch.remove(Family::kMeta, kManifestKey);
    batch.remove(Family::kMeta, kLogKey);
    for (std::size_t i = 0; i < epoch_links.size(); ++i)
      batch.put(Family::kCertificates, epoch_key(Epoch{i + 1}), epoch_links[i]);
    batch.put(Family::kCertificates, kFinalizationKey, manifest_->finalization);
    batch.put(Family::kMeta, kFormatKey, encode_format(kStoreFormat));
    batch.put(Family::kMeta, kChainIdKey, options_.chain_id.view());
    batch.put(Family::kMeta, kTipKey, encode_tip(record_.tip, record_.range));
    TRY(write(batch, true));
    return rename_to_store();
  }

  /// Returns whether finish() has written its batch, so that only the rename is left.
  Result<bool> is_complete() const {
    TRY_ASSIGN(const auto format, database_->get({}, Family::kMeta, kFormatKey));
    return format.has_value();
  }

  /// Renames the import directory to the store directory, and syncs the parent so that the rename survives a power cut.
  Result<void> rename_to_store() {
    database_.reset();
    auto done = env_.RenameFile(import_directory(options_.directory).string(), options_.directory.string());
    std::unique_ptr<rocksdb::Directory> parent;
    if (done.ok()) done = env_.NewDirectory(options_.directory.parent_path().string(), &parent);
    if (done.ok()) done = parent->Fsync();
    if (!done.ok()) return database_error(done, "import");
    return {};
  }

 private:
  Result<void> select_snapshot(SnapshotManifest manifest) {
    TRY_ASSIGN(auto header, decode_block_leaf(manifest.record_leaf));
    TRY_ASSIGN(auto top, ChunkTop::decode(manifest.depth, header.state_root, manifest.top));
    manifest_ = std::move(manifest);
    header_ = std::move(header);
    top_ = std::move(top);
    missing_.clear();
    for (std::uint32_t chunk = 0; chunk < chunk_count(top_->depth()); ++chunk) missing_.insert(chunk);
    return {};
  }

  Result<void> clear_unwanted(bool log, bool state) {
    std::vector<Family> families;
    if (log) families = {Family::kLeaves, Family::kTiles, Family::kEnvelopes, Family::kBlocks};
    if (state) families.insert(families.end(), {Family::kState, Family::kMap});
    for (const Family family : families) {
      TRY_ASSIGN(const auto empty, database_->is_empty(family));
      if (empty) continue;
      TRY(database_->clear(family));
    }
    return {};
  }

  Result<void> add_leaf(LogBatch& batch, const std::string& leaf) const {
    const auto signed_bytes = decode_accepted_leaf(leaf);
    if (!signed_bytes) return fail(Reason::LEAF_ALTERED, "leaves", signed_bytes.error().message);
    if (!signed_bytes->empty()) {
      v1::SignedEnvelope envelope;
      if (!envelope.ParseFromString(*signed_bytes))
        return fail(Reason::LEAF_ALTERED, "leaves", "a log entry cannot be parsed as an envelope");
      batch.append_envelope(leaf, envelope_id(*signed_bytes));
      return {};
    }
    const TipRecord& before = batch.record();
    const auto header = decode_block_leaf(leaf);
    if (!header || header->chain_id != options_.chain_id || header->height.value != before.tip.height.value + 1)
      return fail(Reason::LEAF_ALTERED, "leaves",
                  "the block record at log index " + std::to_string(before.range.size().value) +
                      " does not follow the previous block");
    batch.append_record(leaf, *header);
    return {};
  }

  Result<void> write(LogBatch& batch, bool sync) {
    TRY(check_free_space(import_directory(options_.directory), env_));
    rocksdb::WriteOptions options;
    options.sync = sync;
    const auto status = database_->rocks().Write(options, &batch.batch());
    if (!status.ok()) return database_error(status, "import");
    return {};
  }

  StoreOptions options_;
  std::shared_ptr<Database> database_;
  rocksdb::Env& env_;
  TipRecord record_;  // the end of the log imported so far
  std::optional<SnapshotManifest> manifest_;
  std::optional<BlockHeader> header_;
  std::optional<ChunkTop> top_;
  std::set<std::uint32_t> missing_;
};

}  // namespace

Result<std::unique_ptr<StoreImport>> open_import(const StoreOptions& options, rocksdb::Env& env) {
  const fs::path directory = import_directory(options.directory);
  TRY(check_free_space(directory, env));
  // Each write also records the import's progress, so truncating RocksDB's write-ahead log leaves a consistent earlier
  // state.
  TRY(Database::truncate_torn_tails(directory, env, LogWrites::kUnsynced));
  TRY_ASSIGN(auto database, Database::open(directory, env, true));
  auto import = std::make_unique<DatabaseImport>(options, std::move(database), env);
  TRY_ASSIGN(const auto whole, import->is_complete());
  if (whole) {
    TRY(import->rename_to_store());
    return nullptr;
  }
  TRY(import->resume());
  return import;
}

Result<std::unique_ptr<StoreImport>> StoreImport::open(const StoreOptions& options) {
  const fs::path directory = import_directory(options.directory);
  TRY(make_private_folder(directory));
  return open_import(options, *rocksdb::Env::Default());
}

bool store_exists(const fs::path& directory) {
  std::error_code error;
  return fs::exists(directory, error) && !fs::is_empty(directory, error);
}

bool is_importing(const fs::path& directory) {
  return is_in_use(import_directory(directory));
}

bool drop_import(const fs::path& directory) {
  std::error_code error;
  const std::uintmax_t removed = fs::remove_all(import_directory(directory), error);
  return !error && removed > 0;
}

}  // namespace kimberlite::storage
