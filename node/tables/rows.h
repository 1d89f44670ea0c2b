// Runs a query on the tables and streams its rows. Names from the query are checked against the schema and values are
// bound as parameters, so client input cannot inject SQL. Not thread-safe.
#pragma once

#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include "node/tables/origins/flow_summary.h"
#include "node/tables/query.h"
#include "node/tables/query_result.h"
#include "node/tables/search.h"
#include "node/tables/sqlite.h"
#include "node/tables/table_policy.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

/// A cursor over the rows of one query. All rows come from one snapshot of the tables, however long reading takes.
class Rows {
 public:
  /// Starts a query. A query without a table lists all tables and views with their columns. `database` must outlive the
  /// cursor. The query can use only the tables and columns in `visibility`. The default checks no access, so a node
  /// must serve its clients through open_rows_as(). Only a search uses `names`. Fails with:
  /// - NOT_FOUND if the table does not exist.
  /// - BAD_REQUEST if a column does not exist or cannot hold a condition's value.
  /// - OVERLOADED if the query takes too long.
  static Result<Rows> open(Database& database, Query query, const Visibility& visibility = Visibility::of_file_owner(),
                           const NameMatches& names = {});
  /// Returns up to `count` further rows. Fails with OVERLOADED, STORE_IO or STORE_CORRUPT.
  Result<QueryResult> next(std::size_t count);
  /// Returns the page that the query requests, with the query for the next page. REQUIRES: the query has a limit.
  Result<QueryResult> page();

 private:
  Rows(Database& database, Query query, Statement as_of, Statement statement, std::vector<std::size_t> cursor_columns)
      : database_(&database),
        query_(std::move(query)),
        as_of_(std::move(as_of)),
        statement_(std::move(statement)),
        cursor_columns_(std::move(cursor_columns)) {}
  [[nodiscard]] Query next_page_query(const QueryResult& result) const;

  Database* database_;
  Query query_;
  /// A statement that is deliberately left unfinished. It keeps the read transaction open, which preserves the
  /// snapshot.
  Statement as_of_;
  Statement statement_;
  std::vector<std::size_t> cursor_columns_;  ///< The columns that identify a row's position for paging. May be empty.
  bool has_pending_row_{};                   ///< True if `statement_` is on a row that has not been returned yet.
  std::vector<ColumnAccess> access_;         ///< One entry for each column of `statement_`.
  std::optional<FlowSummary> summary_;
};

/// Runs a query without access checks, and returns one page of rows. Fails like Rows::open().
Result<QueryResult> run_query(Database& database, const Query& query);

}  // namespace kimberlite::tables
