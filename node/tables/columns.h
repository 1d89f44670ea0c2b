// Describes the columns of a table, and translates query conditions on them into SQL. A value that the column cannot
// hold is reported as an error rather than as an empty result. Thread-safe, except for the database argument.
#pragma once

#include <google/protobuf/descriptor.h>

#include <string>
#include <vector>

#include "node/tables/query.h"
#include "node/tables/sqlite.h"
#include "node/tables/table_policy.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

struct TableColumn {
  std::string name;
  enum class ValueKind { kTexts, kNumbers, kTimes, kParties } value_kind{};
  bool typed{};        ///< True if the column has a declared type, to which SQLite converts compared values.
  int key_position{};  ///< The position in the primary key, starting at 1, or 0 if the column is not in the key.
  const google::protobuf::EnumDescriptor* enum_type{};  ///< The enum whose value names the column holds, or null.
  bool is_stored{};  ///< True if the values come unchanged from a table, and are not computed by a view.
};

/// Describes a column that has no declared type, as far as its name shows the kind of its values.
TableColumn computed_column(const std::string& name);

/// Returns the columns of `table` that `visibility` includes. Fails with NOT_FOUND if the table does not exist or is
/// not visible. The error suggests other tables.
Result<std::vector<TableColumn>> columns_of(Database& database, const std::string& table, const Visibility& visibility);

/// Returns the column called `name`. Fails with BAD_REQUEST, listing the table's columns, if there is none.
Result<const TableColumn*> column_named(const std::vector<TableColumn>& columns, const std::string& table,
                                        const std::string& name);

/// An SQL condition, and the value to bind to its parameter.
struct Comparison {
  std::string sql;
  std::string value;
};
/// Translates `condition` into SQL that uses the parameter number `parameter`. Enum names match in any letter case, and
/// a date matches the whole day. Fails with BAD_REQUEST, naming the allowed values, if the column cannot hold the
/// value.
Result<Comparison> compare(const TableColumn& column, const Condition& condition, std::size_t parameter);

/// Checks whether a mistake in `condition` explains an empty result. Fails with BAD_REQUEST if the condition names an
/// unknown participant, or compares a numeric column with text.
Result<void> explain_empty_result(Database& database, const std::string& table, const TableColumn& column,
                                  const Condition& condition);

/// Returns true if the column holds the codes of participants, observers or offices.
bool has_parties(std::string_view column);

}  // namespace kimberlite::tables
