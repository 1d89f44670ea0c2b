// The access policy of the tables: which readers may see which rows and columns of each table and view. A table or
// column that has no declaration is visible to no client of a node. The declarations are in policy_records.cc,
// policy_events.cc and policy_views.cc. Thread-safe.
#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "node/access/reader.h"

namespace kimberlite::tables {

/// The rows of a table or view that one kind of reader sees.
struct RowRule {
  enum class Kind {
    kDenied,      ///< Queries are rejected. Views that read a denied table find it empty.
    kNoRows,      ///< Queries are allowed, and return no rows.
    kUnfiltered,  ///< All rows. For a view, they are computed from the unfiltered tables.
    /// The rows that satisfy the condition in `sql`. For a view, they are computed from the unfiltered tables.
    kWhere,
    kDerived,     ///< Only for views: the view is computed from the rows and columns that the reader sees.
    kSubstitute,  ///< The rows of the view named in `sql`, which has the same columns.
  };
  Kind kind = Kind::kDenied;
  std::string_view sql = {};
};

/// The row rules of a table, one for each access scope. A rule that is omitted denies access, except that an
/// administrator then reads what an anonymous client does.
struct Audience {
  /// Which readers can see that the table exists. For other readers it is absent from the list of tables, and a query
  /// for it fails as it does for a misspelled name.
  enum class Listed { kForEveryone, kForMembers, kNever };

  /// Returns the rule that applies to readers with `scope`.
  [[nodiscard]] const RowRule& rule_for(access::AccessScope scope) const;

  RowRule anonymous = {};
  RowRule administrator = anonymous;
  RowRule applicant = {};
  RowRule trader = {};
  RowRule observer = {};
  RowRule member = {};
  Listed listed = Listed::kForEveryone;
};

/// The access declaration of one table or view. Column names are separated by spaces.
struct TablePolicy {
  std::string_view name;
  const Audience& audience;
  std::string_view columns = {};         ///< Columns that every reader of the table sees.
  std::string_view dollar_columns = {};  ///< Columns that are NULL for observers, and visible to the other readers.
};

/// The declarations for the tables of state records, for the tables of events, and for everything else.
std::span<const TablePolicy> record_table_policies();
std::span<const TablePolicy> event_table_policies();
std::span<const TablePolicy> view_policies();

/// Returns the declaration of a table or view, or null if it has none.
const TablePolicy* find_table_policy(std::string_view table);

/// Returns true if the declaration of `table` lists `column` among its dollar columns.
bool is_dollar_column(std::string_view table, std::string_view column);

/// How a column appears in a query result.
enum class ColumnAccess {
  kAbsent,  ///< The column is omitted, and a query cannot name it.
  kMasked,  ///< The column is present, and all its values are NULL.
  kVisible,
};

/// Determines which tables and columns exist for one reader. row_filter.h restricts the rows.
class Visibility {
 public:
  /// For a client of a node, which sees only declared tables and columns.
  explicit Visibility(access::AccessScope scope) : scope_(scope) {}
  /// Returns the visibility for a program that can open the database file itself, and so has access to all data. Only
  /// the internal tables are hidden. Undeclared tables, such as those of another release, are visible.
  static Visibility of_file_owner() { return {}; }

  [[nodiscard]] bool has_table(std::string_view table) const;
  [[nodiscard]] ColumnAccess column_access(std::string_view table, std::string_view column) const;

 private:
  Visibility() = default;

  std::optional<access::AccessScope> scope_;  ///< The reader's access scope, or nullopt for of_file_owner().
};

}  // namespace kimberlite::tables
