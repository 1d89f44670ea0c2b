// Generates the SQL that maintains the running totals, such as `sums`. Thread-safe: a pure function.
//
// A total is a table, whose key comes first, and a view of what each record adds to it. The triggers are that view's
// own SELECT statements, with OLD or NEW in place of the record, so they read no row again and cannot miss a column.
// Such a view therefore keeps to a simple form:
// - Each branch of its UNION ALL names all its columns.
// - It lists the record's table with a comma, and uses the alias that running_totals.cc gives it for every column.
// - A test of the state stands in parentheses. The branch then runs only if the result of the test changes.
#pragma once

#include <string>

#include "node/tables/schema_objects.h"

namespace kimberlite::tables {

/// Returns the triggers, and for each total X the view `X_counted`, which computes it from scratch. REQUIRES: `schema`
/// has the totals' tables and views.
std::string running_totals_sql(const SchemaObjects& schema);

}  // namespace kimberlite::tables
