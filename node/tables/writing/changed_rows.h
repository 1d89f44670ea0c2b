// Writes only the columns of a record that have changed. SQLite rewrites the index entries of every column that a
// statement sets, and most events change few columns. Not thread-safe.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "node/tables/sqlite.h"
#include "node/tables/writing/row_batch.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

class ChangedRows {
 public:
  /// REQUIRES: the table's first column is its primary key, and is called `key`.
  explicit ChangedRows(std::string table) : table_(std::move(table)) {}

  /// Compares the last of `rows`, which has all columns, with the table, and collects the difference. Returns true if
  /// the table has that key. Fails like Statement::step(). REQUIRES: the key has not been added since the last flush.
  Result<bool> add(Database& database, const RowBatch& rows);
  /// Writes the collected differences. Fails like Statement::step().
  Result<void> flush(Database& database);
  void discard() { batches_.clear(); }

 private:
  /// Whether a row exists, and the positions of its key and its changed columns.
  using Change = std::pair<bool, std::vector<int>>;
  [[nodiscard]] std::string statement_for(const Change& change, const std::string& select) const;

  std::string table_;
  std::optional<Statement> find_;
  std::map<Change, RowBatch> batches_;
};

}  // namespace kimberlite::tables
