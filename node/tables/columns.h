// The columns of a table: what they hold, and how what somebody typed is compared with it. A value that no row can have
// is an error, and no empty answer. Thread-safe but for the database.
#pragma once

#include <google/protobuf/descriptor.h>

#include <string>
#include <vector>

#include "node/tables/question.h"
#include "node/tables/sqlite.h"
#include "node/tables/table_policy.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

struct TableColumn {
  std::string name;
  enum class Holds { kTexts, kNumbers, kTimes, kParties } holds{};
  bool typed{};     ///< SQLite converts a value to what the column holds
  int key_place{};  ///< from 1 on among the columns that tell rows apart; 0: none of them
  const google::protobuf::EnumDescriptor* words{};  ///< the only texts that it holds; null: any
};

/// NOT_FOUND if there is no such table, with those there are.
Result<std::vector<TableColumn>> columns_of(Database& database, const std::string& table, const Visibility& visibility);

/// BAD_REQUEST if the table has no column of that name, with its columns.
Result<const TableColumn*> column_named(const std::vector<TableColumn>& columns, const std::string& table,
                                        const std::string& name);

/// A condition as SQL, and the value that is bound to its parameter.
struct Comparison {
  std::string sql;
  std::string value;
};
/// Takes a state in letters of any size, and a day for all of it. BAD_REQUEST for what the column cannot hold, with
/// what it can.
Result<Comparison> compare(const TableColumn& column, const Condition& condition, std::size_t parameter);

/// Why there is no row: BAD_REQUEST for a participant that is not on the roll, or a text where numbers are.
Result<void> explain_nothing(Database& database, const std::string& table, const TableColumn& column,
                             const Condition& condition);

/// Whether a column has codes of participants, observers and offices.
bool has_parties(std::string_view column);

}  // namespace kimberlite::tables
