// The two SQLite files with an office's private data. One has its records: companies, invitations, applications and
// remarks. The other has its notes. They are not on the ledger and no other node has them, so only a backup can restore
// them. Both have a write-ahead log, so a reader never blocks a writer. Not thread-safe: each thread opens its own
// Store, and their writes take turns.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "node/tables/sqlite.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::office {

enum class StoreKind : std::uint8_t { kOffice, kNotes };

/// The files' names in the node's data folder.
inline constexpr std::string_view kStoreFileName = "office.sqlite";
inline constexpr std::string_view kNotesFileName = "notes.sqlite";
constexpr std::string_view file_name(StoreKind kind) {
  return kind == StoreKind::kOffice ? kStoreFileName : kNotesFileName;
}
/// Returns the newest format of the file, which is stored as SQLite's `user_version`. The notes get theirs only when
/// the node has attachments in files, so that other nodes can return to release 0.5.0.
constexpr std::int64_t newest_format(StoreKind kind) {
  return kind == StoreKind::kOffice ? 1 : 2;
}

/// The values of a statement's parameters, in order.
using Parameters = std::initializer_list<std::variant<std::int64_t, std::string_view>>;

/// Every function fails with STORE_CORRUPT or STORE_IO if the file is damaged or cannot be accessed.
class Store {
 public:
  using Work = std::function<Result<void>()>;

  /// Opens an existing file. A missing or empty one is an error, because its records may have been lost. Fails with
  /// STORE_NEWER_FORMAT if a later release wrote it.
  static Result<Store> open(const std::filesystem::path& file, StoreKind kind = StoreKind::kOffice,
                            tables::Database::Mode mode = tables::Database::Mode::kWrite);
  /// Like open(), but first creates a missing or empty file, with mode 0600.
  static Result<Store> create(const std::filesystem::path& file, StoreKind kind = StoreKind::kOffice);

  /// Adds the tables that a file of an earlier release lacks. It writes only if one is missing.
  Result<void> add_missing_tables();
  /// Gives the file its newest format, which earlier releases refuse. It writes only if the file has another.
  Result<void> raise_format();

  /// Runs `work` with the write lock. Its changes are on disk if this call succeeds, and are undone otherwise.
  /// Transactions cannot be nested.
  Result<void> transact(const Work& work);
  /// Like transact(), for work that seldom changes anything. It takes the write lock only if the work does, and may
  /// then run the work a second time.
  Result<void> read(const Work& work);

  [[nodiscard]] StoreKind kind() const { return kind_; }
  /// Returns the number of transactions that have changed the file. An older copy of the file has a lower number.
  Result<std::int64_t> write_count();
  /// Reads the whole file, and checks its pages and indexes.
  Result<void> check_integrity();
  /// Gives the file the kind of journal with which a node uses it. A backup's copy may have another.
  Result<void> set_journal_mode();
  /// Takes the write lock, and releases it. Fails with the system code EBUSY if another program keeps it.
  Result<void> check_write_lock();
  /// Rewrites the file, which is in `folder`, so that it has no trace of deleted rows and no free space. Call it
  /// outside a transaction. Fails like check_disk_reserve(), and with STORE_IO if another program is reading the file.
  Result<void> rewrite(const std::filesystem::path& folder);
  /// Makes all later ids higher than any that another copy of this file can have assigned before `now`.
  Result<void> skip_ids(TimeMs now);

  Result<void> execute(std::string_view sql, Parameters parameters = {});
  /// Returns the first column of the statement's last row, or 0 if it has no rows.
  Result<std::int64_t> number(std::string_view sql, Parameters parameters = {});
  Result<void> for_each_row(std::string_view sql, Parameters parameters,
                            const std::function<void(const tables::Statement&)>& visit);
  /// Returns the statement's rows, each converted by `read_row`.
  template <typename Row>
  Result<std::vector<Row>> rows(Row (*read_row)(const tables::Statement&), std::string_view sql,
                                Parameters parameters = {}) {
    std::vector<Row> found;
    TRY(for_each_row(sql, parameters, [&](const tables::Statement& row) { found.push_back(read_row(row)); }));
    return found;
  }
  /// Like rows(), for a statement that has at most one row.
  template <typename Row>
  Result<std::optional<Row>> first_row(Row (*read_row)(const tables::Statement&), std::string_view sql,
                                       Parameters parameters) {
    TRY_ASSIGN(auto found, rows(read_row, sql, parameters));
    return found.empty() ? std::optional<Row>() : std::optional<Row>(std::move(found.front()));
  }

 private:
  Store(tables::Database database, StoreKind kind) : database_(std::move(database)), kind_(kind) {}
  static Result<Store> connect(const std::filesystem::path& file, StoreKind kind, tables::Database::Mode mode);
  Result<bool> has_tables();
  Result<void> create_tables();
  Result<void> empty_write_ahead_log();
  Result<void> run_transaction(std::string_view begin, const Work& work);
  Result<void> run_and_count(const Work& work);

  tables::Database database_;
  StoreKind kind_;
};

/// Replaces an error of the store with one that refers the user to the node's operator, and names no file. Returns
/// other errors unchanged. Thread-safe.
Error error_for_user(const Error& error, StoreKind kind = StoreKind::kOffice);

}  // namespace kimberlite::office
