// What a question gets from the tables, row by row. Names are looked up, values are bound: nothing that somebody typed
// becomes part of a statement. Not thread-safe: one owner, as of the database.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include "node/tables/answer.h"
#include "node/tables/question.h"
#include "node/tables/sqlite.h"
#include "node/tables/table_policy.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

/// The rows of an answer. They are those of one state of the tables, however long somebody reads them.
class Rows {
 public:
  /// A question without a table asks for all tables and views, with their columns. The database must outlive the rows.
  /// NOT_FOUND if there is no such table, with those there are; BAD_REQUEST if it has no such column, or the column
  /// cannot have such a value, with what can be; OVERLOADED if the answer takes too long.
  static Result<Rows> open(Database& database, Question question,
                           const Visibility& visibility = Visibility::of_file_owner());
  /// The next rows, at most so many. OVERLOADED, STORE_*.
  Result<Answer> next(std::size_t count);
  /// As many as the question asks for, and the question for those behind them. REQUIRES: it has a limit.
  Result<Answer> page();

 private:
  Rows(Database& database, Question question, Statement as_of, Statement statement, std::vector<std::size_t> place)
      : database_(&database),
        question_(std::move(question)),
        as_of_(std::move(as_of)),
        statement_(std::move(statement)),
        place_(std::move(place)) {}
  [[nodiscard]] Question following(const Answer& answer) const;

  Database* database_;
  Question question_;
  Statement as_of_;  ///< is not read to its end: until then SQLite shows one state
  Statement statement_;
  std::vector<std::size_t> place_;    ///< columns that tell where a row stands among all; empty: none do
  bool waits_{};                      ///< a row was read that nobody was given yet
  std::vector<ColumnAccess> access_;  ///< One entry for each column of `statement_`.
};

/// A page of rows. Errors: those of Rows.
Result<Answer> ask(Database& database, const Question& question);

}  // namespace kimberlite::tables
