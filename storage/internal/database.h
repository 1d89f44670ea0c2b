// One RocksDB with its column families, opened with the settings that the store's promises rest on: a write-ahead log
// that tolerates a torn tail and nothing else, checksums everywhere, bounded memory, no write while idle. Private to
// storage/ and its tests. Thread-safe, as RocksDB is.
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
  kBodies,        ///< undecided bodies
  kCertificates,  ///< newest finalization and checkpoint
  kEvidence,      ///< evidence of equivocation
};
inline constexpr std::size_t kFamilies = 10;
inline constexpr std::array<std::string_view, kFamilies> kFamilyNames = {
    "default", "leaves", "tiles", "state", "map", "envelopes", "blocks", "bodies", "certificates", "evidence"};

inline constexpr std::size_t kBlockCacheBytes = 64ULL << 20;   ///< cached blocks, indices and filters of all families
inline constexpr std::size_t kWriteBufferBytes = 32ULL << 20;  ///< memtables of all families together
inline constexpr std::size_t kFamilyWriteBufferBytes = 16ULL << 20;  ///< memtable of one family
inline constexpr std::size_t kWalBytesMax = 128ULL << 20;            ///< replayed at worst when opening
inline constexpr int kOpenFilesMax = 512;
/// Room that the disk must have for a write: two memtables. RocksDB may abort without a word when it meets a full disk.
inline constexpr std::uint64_t kFreeBytesMin = 64ULL << 20;

/// STORE_CORRUPT or STORE_IO, from what RocksDB says. REQUIRES: not ok.
std::unexpected<Error> database_error(const rocksdb::Status& status, std::string_view what);

/// STORE_IO if the disk of `directory` has less room than kFreeBytesMin. An env that cannot tell has enough.
Result<void> check_room(const std::filesystem::path& directory, rocksdb::Env& env);

class Database {
 public:
  /// Cuts off what a power cut left at the ends of log and manifest (log_end.h). RocksDB reads neither before that.
  /// STORE_LOCKED, STORE_CORRUPT, STORE_IO.
  static Result<void> mend(const std::filesystem::path& directory, rocksdb::Env& env, LogWrites writes);

  /// What is in a folder before it is opened.
  struct Contents {
    bool exists{};                 ///< RocksDB's CURRENT file is there
    bool files_without_current{};  ///< tables or logs, but no CURRENT
    bool unknown_family{};
    bool family_missing{};
  };
  /// STORE_IO, STORE_CORRUPT.
  static Result<Contents> inspect(const std::filesystem::path& directory, rocksdb::Env& env);

  /// Opens with the families that exist; creates those that are missing if `create`.
  /// Errors: STORE_LOCKED, STORE_CORRUPT, STORE_IO.
  static Result<std::shared_ptr<Database>> open(const std::filesystem::path& directory, rocksdb::Env& env, bool create);
  /// Opens for reading, without a lock and without changing any file. Errors: STORE_CORRUPT, STORE_IO.
  static Result<std::shared_ptr<Database>> open_read_only(const std::filesystem::path& directory, rocksdb::Env& env);

  ~Database();
  Database(const Database&) = delete;
  Database& operator=(const Database&) = delete;

  [[nodiscard]] rocksdb::DB& rocks() const { return *rocks_; }
  /// REQUIRES: the family was opened.
  [[nodiscard]] rocksdb::ColumnFamilyHandle* family(Family family) const;
  [[nodiscard]] bool has(Family family) const { return families_[static_cast<std::size_t>(family)] != nullptr; }

  /// The value of a key; nullopt if there is none. STORE_CORRUPT, STORE_IO.
  [[nodiscard]] Result<std::optional<std::string>> get(const rocksdb::ReadOptions& options, Family family,
                                                       std::string_view key) const;
  /// Shows the items of a family in key order from `first_key` on, until `visit` returns false. Every list is read by
  /// this, since RocksDB's own iterators may end at a damaged table as if the family ended there. STORE_CORRUPT,
  /// STORE_IO.
  using Visit = std::function<bool(std::string_view key, std::string_view value)>;
  [[nodiscard]] Result<void> scan(const rocksdb::ReadOptions& options, Family family, std::string_view first_key,
                                  const Visit& visit) const;
  /// True if the family holds nothing.
  [[nodiscard]] Result<bool> is_empty(Family family) const;
  /// Removes all that a family holds. Not in one step with anything else. REQUIRES: nobody reads the family, and it is
  /// not kMeta. STORE_IO, STORE_CORRUPT.
  Result<void> clear(Family family);
  /// What the first read found that met a damaged table; empty: none did. Thread-safe.
  [[nodiscard]] std::string damage() const;
  /// Writes all that only the log holds into tables. STORE_IO, STORE_CORRUPT.
  [[nodiscard]] Result<void> write_tables() const;

 private:
  Database() = default;
  static Result<std::shared_ptr<Database>> open_with(const std::filesystem::path& directory,
                                                     const rocksdb::DBOptions& options, bool read_only);
  /// As database_error; damage is remembered.
  [[nodiscard]] std::unexpected<Error> read_error(const rocksdb::Status& status, Family family) const;
  /// Whether a table of the family has range deletions, or cannot tell.
  [[nodiscard]] bool may_hold_range_deletions(rocksdb::ColumnFamilyHandle* handle) const;

  std::unique_ptr<rocksdb::DB> rocks_;
  std::shared_ptr<rocksdb::Cache> cache_;
  std::array<rocksdb::ColumnFamilyHandle*, kFamilies> families_{};
  std::array<bool, kFamilies> range_deletions_{};  // may be there, written by an earlier build; none is written now
  std::vector<rocksdb::ColumnFamilyHandle*> unknown_;
  mutable std::mutex damage_mutex_;
  mutable std::string damage_;
};

/// Our view of RocksDB's bytes.
inline std::string_view view(const rocksdb::Slice& slice) {
  return {slice.data(), slice.size()};
}
inline rocksdb::Slice slice(std::string_view bytes) {
  return {bytes.data(), bytes.size()};
}

}  // namespace kimberlite::storage
