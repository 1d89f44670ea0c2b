// The SQLite file with an office's private records: companies, invitations, applications and remarks. They are not on
// the ledger and no other node has them, so only a backup can restore them. Not thread-safe: each thread opens its own
// Store, and SQLite's locks keep their transactions apart.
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

namespace kimberlite::office {

/// The file's name in the node's data folder.
inline constexpr std::string_view kStoreFileName = "office.sqlite";
/// The format that this release writes, which is stored as SQLite's `user_version`.
inline constexpr std::int64_t kStoreFormat = 1;

/// The values of a statement's parameters, in order.
using Parameters = std::initializer_list<std::variant<std::int64_t, std::string_view>>;

/// Every function fails with STORE_CORRUPT or STORE_IO if the file is damaged or cannot be accessed.
class Store {
 public:
  /// Opens the file, and creates it with mode 0600 if it is missing or empty. Fails with STORE_NEWER_FORMAT if a later
  /// release wrote it.
  static Result<Store> open(const std::filesystem::path& file);

  /// Runs `work` with the write lock. Its changes are on disk if this call succeeds, and are undone otherwise.
  /// Transactions cannot be nested.
  Result<void> transact(const std::function<Result<void>()>& work);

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
  explicit Store(tables::Database database) : database_(std::move(database)) {}
  Result<void> create_tables();

  tables::Database database_;
};

/// Opens the store, which creates its file if necessary, and checks all of its pages. Returns a warning for the
/// operator if that fails, and an empty string otherwise. Thread-safe.
std::string store_file_warning(const std::filesystem::path& file);

/// Replaces an error of the store with one that refers the user to the node's operator, and names no file. Returns
/// other errors unchanged. Thread-safe.
Error error_for_user(const Error& error);

}  // namespace kimberlite::office
