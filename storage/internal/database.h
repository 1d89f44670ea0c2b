// A RocksDB instance and its column families, configured for the store's guarantees: a write-ahead log that tolerates
// only a torn tail, checksums everywhere, bounded memory, and no writes while idle. Private to storage/ and its tests.
// Thread-safe, like RocksDB.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/env.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "storage/internal/log_end.h"

namespace kimberlite::storage {

/// Kinds of data, one column family each. Names and formats: storage/FORMAT.md.
enum class Family : std::size_t {
  kMeta,          ///< format, chain id, tip; RocksDB's "default"
  kLeaves,        ///< log index -> leaf
  kTiles,         ///< level and index -> hash, at every eighth level of the tree
  kState,         ///< readable key -> value
  kMap,           ///< page id -> page of the sparse Merkle map
  kEnvelopes,     ///< envelope id -> height and log index
  kBlocks,        ///< height -> log index of the record; block digest -> height
  kBodies,        ///< bodies of undecided blocks
  kCertificates,  ///< newest finalization and checkpoint
  kEvidence,      ///< evidence of equivocation
};
inline constexpr std::size_t kFamilies = 10;
inline constexpr std::array<std::string_view, kFamilies> kFamilyNames = {
    "default", "leaves", "tiles", "state", "map", "envelopes", "blocks", "bodies", "certificates", "evidence"};

inline constexpr std::size_t kBlockCacheBytes = 64ULL << 20;         ///< block cache, shared by all families
inline constexpr std::size_t kWriteBufferBytes = 32ULL << 20;        ///< total size of all memtables
inline constexpr std::size_t kFamilyWriteBufferBytes = 16ULL << 20;  ///< memtable of one family
inline constexpr std::size_t kWalBytesMax = 128ULL << 20;            ///< limit on the write-ahead log replayed at open
inline constexpr int kOpenFilesMax = 512;
/// Free disk space that must remain for a write to be attempted, because RocksDB may abort without an error message on
/// a full disk. It is twice the total size of all memtables.
inline constexpr std::uint64_t kFreeBytesMin = 64ULL << 20;

/// Converts a RocksDB status to STORE_CORRUPT or STORE_IO. REQUIRES: !status.ok().
std::unexpected<Error> database_error(const rocksdb::Status& status, std::string_view what);

/// Fails with STORE_IO if the disk of `directory` has less than kFreeBytesMin free. Succeeds if `env` cannot report
/// free space.
Result<void> check_free_space(const std::filesystem::path& directory, rocksdb::Env& env);

class Database {
 public:
  /// Truncates records torn by a power cut at the end of the write-ahead log and the manifest (log_end.h). Call before
  /// RocksDB reads either file. Errors: STORE_LOCKED, STORE_CORRUPT, STORE_IO.
  static Result<void> truncate_torn_tails(const std::filesystem::path& directory, rocksdb::Env& env, LogWrites writes);

  /// The result of inspect(): what a directory contains before it is opened.
  struct Contents {
    bool exists{};                 ///< RocksDB's CURRENT file exists
    bool files_without_current{};  ///< there are table or log files, but no CURRENT file
    bool unknown_family{};
    bool family_missing{};
  };
  /// Examines a directory without opening the database. Errors: STORE_IO, STORE_CORRUPT.
  static Result<Contents> inspect(const std::filesystem::path& directory, rocksdb::Env& env);

  /// Opens the database with its existing column families. If the flag `create` is set, also creates the missing ones.
  /// Errors: STORE_LOCKED, STORE_CORRUPT, STORE_IO.
  static Result<std::shared_ptr<Database>> open(const std::filesystem::path& directory, rocksdb::Env& env, bool create);
  /// Opens for reading, without a lock and without changing any file. Errors: STORE_CORRUPT, STORE_IO.
  static Result<std::shared_ptr<Database>> open_read_only(const std::filesystem::path& directory, rocksdb::Env& env);
  /// Like open_read_only(), but another process may be writing. The contents do not change after the call.
  static Result<std::shared_ptr<Database>> open_secondary(const std::filesystem::path& directory, rocksdb::Env& env);

  ~Database();
  Database(const Database&) = delete;
  Database& operator=(const Database&) = delete;

  [[nodiscard]] rocksdb::DB& rocks() const { return *rocks_; }
  /// Returns the RocksDB handle of a column family. REQUIRES: has(family).
  [[nodiscard]] rocksdb::ColumnFamilyHandle* family(Family family) const;
  [[nodiscard]] bool has(Family family) const { return families_[static_cast<std::size_t>(family)] != nullptr; }

  /// Returns the value of a key, or nullopt if it is absent. Errors: STORE_CORRUPT, STORE_IO.
  [[nodiscard]] Result<std::optional<std::string>> get(const rocksdb::ReadOptions& options, Family family,
                                                       std::string_view key) const;
  /// scan() passes a column family's items to the callback `visit` in key order, starting at `first_key`, until the
  /// callback returns false. Use it for all iteration, because a plain RocksDB iterator may stop at a damaged table
  /// without reporting an error. Errors: STORE_CORRUPT, STORE_IO.
  using Visit = std::function<bool(std::string_view key, std::string_view value)>;
  [[nodiscard]] Result<void> scan(const rocksdb::ReadOptions& options, Family family, std::string_view first_key,
                                  const Visit& visit) const;
  [[nodiscard]] Result<bool> is_empty(Family family) const;
  /// Removes all of a family's items. Not atomic with other writes. REQUIRES: the family has no readers and is not
  /// kMeta.
  /// Errors: STORE_IO, STORE_CORRUPT.
  Result<void> clear(Family family);
  /// Returns the message of the first corruption error that a read hit, or an empty string. Thread-safe.
  [[nodiscard]] std::string damage() const;
  /// Flushes all memtables, so that no data exists only in the write-ahead log. Errors: STORE_IO, STORE_CORRUPT.
  [[nodiscard]] Result<void> flush_memtables() const;
  [[nodiscard]] bool is_secondary() const { return is_secondary_; }

 private:
  enum class Access { kWrite, kRead, kSecondary };
  Database() = default;
  static Result<std::shared_ptr<Database>> open_with(const std::filesystem::path& directory,
                                                     const rocksdb::DBOptions& options, Access access);
  /// Takes ownership of the handle of an open column family.
  void adopt(rocksdb::ColumnFamilyHandle* handle);
  Result<void> create_missing_families();
  /// Like database_error(), but also records corruption for damage().
  [[nodiscard]] std::unexpected<Error> read_error(const rocksdb::Status& status, Family family) const;
  /// Returns true if a table of the family has range deletions, or if the table properties cannot be read.
  [[nodiscard]] bool may_hold_range_deletions(rocksdb::ColumnFamilyHandle* handle) const;

  std::unique_ptr<rocksdb::DB> rocks_;
  bool is_secondary_{};
  std::shared_ptr<rocksdb::Cache> cache_;
  std::array<rocksdb::ColumnFamilyHandle*, kFamilies> families_{};
  // Per family, whether it may contain range deletions. Only stores from older releases have them.
  std::array<bool, kFamilies> range_deletions_{};
  std::vector<rocksdb::ColumnFamilyHandle*> unknown_;
  mutable std::mutex damage_mutex_;
  mutable std::string damage_;
};

/// Conversions between rocksdb::Slice and std::string_view.
inline std::string_view view(const rocksdb::Slice& slice) {
  return {slice.data(), slice.size()};
}
inline rocksdb::Slice slice(std::string_view bytes) {
  return {bytes.data(), bytes.size()};
}

}  // namespace kimberlite::storage
