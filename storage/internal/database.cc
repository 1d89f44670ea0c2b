#include "storage/internal/database.h"

#include <rocksdb/cache.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/options.h>
#include <rocksdb/table.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "proto/base/assert.h"
#include "storage/internal/page_merge.h"

namespace kimberlite::storage {
namespace {

constexpr int kBloomBitsPerKey = 10;
constexpr std::size_t kTableBlockBytes = 8 * 1024;
constexpr std::size_t kPageMergesMax = 16;  // merge operands that a read may have to apply to one page
constexpr std::size_t kInfoLogBytesMax = 1024 * 1024;
constexpr std::size_t kInfoLogsMax = 4;

rocksdb::DBOptions database_options(rocksdb::Env& env, bool create) {
  rocksdb::DBOptions options;
  options.env = &env;
  options.create_if_missing = create;
  options.paranoid_checks = true;
  options.wal_recovery_mode = rocksdb::WALRecoveryMode::kTolerateCorruptedTailRecords;
  options.track_and_verify_wals_in_manifest = true;
  options.atomic_flush = true;
  options.db_write_buffer_size = kWriteBufferBytes;
  options.max_total_wal_size = kWalBytesMax;
  options.max_open_files = kOpenFilesMax;
  options.max_background_jobs = 2;
  options.info_log_level = rocksdb::InfoLogLevel::WARN_LEVEL;
  options.max_log_file_size = kInfoLogBytesMax;
  options.keep_log_file_num = kInfoLogsMax;
  // Disable periodic statistics, so that an idle node writes nothing between heartbeat blocks.
  options.stats_dump_period_sec = 0;
  options.stats_persist_period_sec = 0;
  return options;
}

// Options depend on the family: only text is worth compressing (hashes are not), and only families with random reads
// need Bloom filters.
rocksdb::ColumnFamilyOptions family_options(Family family, const std::shared_ptr<rocksdb::Cache>& cache) {
  rocksdb::BlockBasedTableOptions table;
  table.block_cache = cache;
  table.block_size = kTableBlockBytes;
  table.cache_index_and_filter_blocks = true;
  table.pin_l0_filter_and_index_blocks_in_cache = true;
  // Use partitioned filters, which require the two-level index. A single filter for a table of a million keys is larger
  // than a cache shard, so it would never be cached and every lookup would read and checksum it again.
  table.index_type = rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
  table.partition_filters = true;
  table.checksum = rocksdb::ChecksumType::kXXH3;
  table.format_version = 5;
  const bool read_in_order = family == Family::kLeaves || family == Family::kTiles;
  if (!read_in_order) table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(kBloomBitsPerKey));

  rocksdb::ColumnFamilyOptions options;
  options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  options.write_buffer_size = kFamilyWriteBufferBytes;
  options.level_compaction_dynamic_level_bytes = true;
  if (!read_in_order) {
    options.memtable_whole_key_filtering = true;
    options.memtable_prefix_bloom_size_ratio = 0.02;  // fraction of the memtable size; about ten bits per key
  }
  const bool text = family == Family::kLeaves || family == Family::kState || family == Family::kBodies;
  options.compression = text ? rocksdb::kLZ4Compression : rocksdb::kNoCompression;
  if (family == Family::kMap) {
    options.merge_operator = std::make_shared<PageMerge>();
    options.max_successive_merges = kPageMergesMax;
  }
  options.ttl = 0;
  options.periodic_compaction_seconds = 0;
  return options;
}

std::optional<Family> family_named(std::string_view name) {
  const auto found = std::ranges::find(kFamilyNames, name);
  if (found == kFamilyNames.end()) return std::nullopt;
  return static_cast<Family>(found - kFamilyNames.begin());
}

bool is_lock_failure(const rocksdb::Status& status) {
  const std::string text = status.ToString();
  return status.IsIOError() &&
         (text.find("While lock file") != std::string::npos || text.find("lock hold by") != std::string::npos);
}

// Converts a failure to open or lock the database, reporting a held lock as STORE_LOCKED.
std::unexpected<Error> opening_error(const rocksdb::Status& status, const std::filesystem::path& directory) {
  if (!is_lock_failure(status)) return database_error(status, directory.string());
  return fail(Reason::STORE_LOCKED, directory.string(), "the data folder is in use: " + status.ToString());
}

}  // namespace

std::unexpected<Error> database_error(const rocksdb::Status& status, std::string_view what) {
  const bool corrupt = status.IsCorruption() || status.IsInvalidArgument() || status.IsNotFound();
  return fail(corrupt ? Reason::STORE_CORRUPT : Reason::STORE_IO, std::string(what), status.ToString());
}

// Takes RocksDB's own lock, because a process that has the database open may be writing the last record.
Result<void> Database::truncate_torn_tails(const std::filesystem::path& directory, rocksdb::Env& env,
                                           LogWrites writes) {
  rocksdb::FileLock* lock = nullptr;
  const rocksdb::Status locked = env.LockFile((directory / "LOCK").string(), &lock);
  if (!locked.ok()) return opening_error(locked, directory);
  Result<void> truncated = cut_torn_ends(directory, env, writes);
  const rocksdb::Status unlocked = env.UnlockFile(lock);
  if (truncated && !unlocked.ok()) return opening_error(unlocked, directory);
  return truncated;
}

Result<Database::Contents> Database::inspect(const std::filesystem::path& directory, rocksdb::Env& env) {
  Contents contents;
  std::vector<std::string> files;
  const rocksdb::Status listed = env.GetChildren(directory.string(), &files);
  if (listed.IsNotFound()) return contents;
  if (!listed.ok()) return database_error(listed, directory.string());
  for (const std::string& file : files) {
    if (file == "CURRENT") contents.exists = true;
    if (file.ends_with(".sst") || file.ends_with(".log")) contents.files_without_current = true;
  }
  if (!contents.exists) return contents;
  contents.files_without_current = false;

  std::vector<std::string> names;
  rocksdb::DBOptions options;
  options.env = &env;
  const rocksdb::Status families = rocksdb::DB::ListColumnFamilies(options, directory.string(), &names);
  if (!families.ok()) return database_error(families, directory.string());
  contents.unknown_family = std::ranges::any_of(names, [](const std::string& name) { return !family_named(name); });
  contents.family_missing =
      !std::ranges::all_of(kFamilyNames, [&](std::string_view name) { return std::ranges::contains(names, name); });
  return contents;
}

Result<void> check_free_space(const std::filesystem::path& directory, rocksdb::Env& env) {
  std::uint64_t free_bytes = 0;
  if (!env.GetFreeSpace(directory.string(), &free_bytes).ok() || free_bytes >= kFreeBytesMin) return {};
  return fail(Reason::STORE_IO, directory.string(),
              "the disk has only " + std::to_string(free_bytes >> 20) + " MiB free, but " +
                  std::to_string(kFreeBytesMin >> 20) + " MiB are needed",
              "Free some disk space.");
}

Result<std::shared_ptr<Database>> Database::open(const std::filesystem::path& directory, rocksdb::Env& env,
                                                 bool create) {
  return open_with(directory, database_options(env, create), Access::kWrite);
}

Result<std::shared_ptr<Database>> Database::open_read_only(const std::filesystem::path& directory, rocksdb::Env& env) {
  rocksdb::DBOptions options = database_options(env, false);
  options.wal_recovery_mode = rocksdb::WALRecoveryMode::kPointInTimeRecovery;  // the log may still end in a torn record
  return open_with(directory, options, Access::kRead);
}

Result<std::shared_ptr<Database>> Database::open_secondary(const std::filesystem::path& directory, rocksdb::Env& env) {
  // Without a logger of its own, a secondary instance writes a log file.
  struct NoLog final : rocksdb::Logger {
    using rocksdb::Logger::Logv;
    void Logv(const char* /*format*/, va_list /*arguments*/) override {}
  };
  rocksdb::DBOptions options = database_options(env, false);
  options.wal_recovery_mode = rocksdb::WALRecoveryMode::kPointInTimeRecovery;
  options.info_log = std::make_shared<NoLog>();
  options.max_open_files = -1;  // A table that is open stays readable after the writer's compaction has deleted it.
  return open_with(directory, options, Access::kSecondary);
}

Result<std::shared_ptr<Database>> Database::open_with(const std::filesystem::path& directory,
                                                      const rocksdb::DBOptions& options, Access access) {
  const bool create = options.create_if_missing;
  std::vector<std::string> names;
  const rocksdb::Status listed = rocksdb::DB::ListColumnFamilies(options, directory.string(), &names);
  if (!listed.ok() && !create) return database_error(listed, directory.string());
  if (names.empty()) names.push_back(rocksdb::kDefaultColumnFamilyName);
  const std::shared_ptr<rocksdb::Cache> cache = rocksdb::NewLRUCache(kBlockCacheBytes);
  std::vector<rocksdb::ColumnFamilyDescriptor> descriptors;
  descriptors.reserve(names.size());
  for (const std::string& name : names)
    descriptors.emplace_back(name, family_options(family_named(name).value_or(Family::kMeta), cache));
  rocksdb::DB* rocks = nullptr;
  std::vector<rocksdb::ColumnFamilyHandle*> handles;
  const std::string path = directory.string();
  const rocksdb::Status opened =
      access == Access::kWrite  ? rocksdb::DB::Open(options, path, descriptors, &handles, &rocks)
      : access == Access::kRead ? rocksdb::DB::OpenForReadOnly(options, path, descriptors, &handles, &rocks)
                                : rocksdb::DB::OpenAsSecondary(options, path, path, descriptors, &handles, &rocks);
  if (!opened.ok()) return opening_error(opened, directory);

  std::shared_ptr<Database> database(new Database());
  database->rocks_.reset(rocks);
  database->is_secondary_ = access == Access::kSecondary;
  database->cache_ = cache;
  for (rocksdb::ColumnFamilyHandle* handle : handles) database->adopt(handle);
  if (create) TRY(database->create_missing_families());
  return database;
}

void Database::adopt(rocksdb::ColumnFamilyHandle* handle) {
  const auto named = family_named(handle->GetName());
  if (!named) return unknown_.push_back(handle);
  families_[static_cast<std::size_t>(*named)] = handle;
  range_deletions_[static_cast<std::size_t>(*named)] = may_hold_range_deletions(handle);
}

// RocksDB's option create_missing_column_families would write and verify the file of all options again for each family,
// which takes most of the time of creating a store.
Result<void> Database::create_missing_families() {
  std::vector<rocksdb::ColumnFamilyDescriptor> missing;
  for (std::size_t index = 0; index < kFamilies; ++index)
    if (families_[index] == nullptr)
      missing.emplace_back(std::string(kFamilyNames[index]), family_options(static_cast<Family>(index), cache_));
  std::vector<rocksdb::ColumnFamilyHandle*> handles;
  const rocksdb::Status status = rocks_->CreateColumnFamilies(missing, &handles);
  for (rocksdb::ColumnFamilyHandle* handle : handles) adopt(handle);
  if (!status.ok()) return database_error(status, rocks_->GetName());
  return {};
}

Database::~Database() {
  for (rocksdb::ColumnFamilyHandle* handle : families_)
    if (handle != nullptr) static_cast<void>(rocks_->DestroyColumnFamilyHandle(handle));
  for (rocksdb::ColumnFamilyHandle* handle : unknown_) static_cast<void>(rocks_->DestroyColumnFamilyHandle(handle));
  static_cast<void>(rocks_->Close());
}

rocksdb::ColumnFamilyHandle* Database::family(Family family) const {
  rocksdb::ColumnFamilyHandle* handle = families_[static_cast<std::size_t>(family)];
  KIMBERLITE_ASSERT(handle != nullptr, "the column family was opened");
  return handle;
}

std::unexpected<Error> Database::read_error(const rocksdb::Status& status, Family family) const {
  auto error = database_error(status, kFamilyNames[static_cast<std::size_t>(family)]);
  const std::lock_guard lock(damage_mutex_);
  if (damage_.empty() && error.error().reason == Reason::STORE_CORRUPT) damage_ = error.error().message.text();
  return error;
}

std::string Database::damage() const {
  const std::lock_guard lock(damage_mutex_);
  return damage_;
}

Result<std::optional<std::string>> Database::get(const rocksdb::ReadOptions& options, Family family_of_key,
                                                 std::string_view key) const {
  std::string value;
  const rocksdb::Status status = rocks_->Get(options, family(family_of_key), slice(key), &value);
  if (status.IsNotFound()) return std::optional<std::string>();
  if (!status.ok()) return read_error(status, family_of_key);
  return std::optional<std::string>(std::move(value));
}

// Checking the tables is enough: opening flushes the write-ahead log, so the memtables hold no range deletions.
bool Database::may_hold_range_deletions(rocksdb::ColumnFamilyHandle* handle) const {
  rocksdb::TablePropertiesCollection tables;
  if (!rocks_->GetPropertiesOfAllTables(handle, &tables).ok()) return true;
  return std::ranges::any_of(tables, [](const auto& table) { return table.second->num_range_deletions > 0; });
}

Result<void> Database::scan(const rocksdb::ReadOptions& options, Family family_of_keys, std::string_view first_key,
                            const Visit& visit) const {
  // In RocksDB before 8.7, an iterator that honours range deletions treats a damaged block as the end of its table and
  // still reports OK. So ignore range deletions here, and if the family may have any, confirm each key with a point
  // lookup.
  rocksdb::ReadOptions reporting = options;
  reporting.ignore_range_deletions = true;
  const bool look_up = range_deletions_[static_cast<std::size_t>(family_of_keys)];
  const std::unique_ptr<rocksdb::Iterator> items(rocks_->NewIterator(reporting, family(family_of_keys)));
  for (items->Seek(slice(first_key)); items->Valid(); items->Next()) {
    if (look_up) {
      TRY_ASSIGN(const std::optional<std::string> value, get(options, family_of_keys, view(items->key())));
      if (!value) continue;
    }
    if (!visit(view(items->key()), view(items->value()))) return {};
  }
  if (!items->status().ok()) return read_error(items->status(), family_of_keys);
  return {};
}

Result<bool> Database::is_empty(Family family_of_keys) const {
  bool empty = true;
  TRY(scan({}, family_of_keys, {}, [&empty](std::string_view, std::string_view) { return empty = false; }));
  return empty;
}

Result<void> Database::flush_memtables() const {
  std::vector<rocksdb::ColumnFamilyHandle*> all(families_.begin(), families_.end());
  const rocksdb::Status status = rocks_->Flush({}, all);
  if (!status.ok()) return database_error(status, "tables");
  return {};
}

Result<void> Database::clear(Family family_to_clear) {
  KIMBERLITE_ASSERT(family_to_clear != Family::kMeta, "RocksDB's default column family is never cleared");
  const std::string name(kFamilyNames[static_cast<std::size_t>(family_to_clear)]);
  rocksdb::ColumnFamilyHandle*& handle = families_[static_cast<std::size_t>(family_to_clear)];
  rocksdb::Status status = rocks_->DropColumnFamily(family(family_to_clear));
  if (!status.ok()) return database_error(status, name);
  static_cast<void>(rocks_->DestroyColumnFamilyHandle(std::exchange(handle, nullptr)));
  status = rocks_->CreateColumnFamily(family_options(family_to_clear, cache_), name, &handle);
  if (!status.ok()) return database_error(status, name);
  range_deletions_[static_cast<std::size_t>(family_to_clear)] = false;
  return {};
}

}  // namespace kimberlite::storage
