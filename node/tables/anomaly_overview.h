// The list of anomalies that people read first: `anomalies?overview=1`. Thread-safe: pure functions.
#pragma once

#include <string>

#include "node/tables/query.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

/// Returns true for the condition that asks for the overview. It filters no rows.
bool selects_overview(const Query& query, const Condition& condition);

/// Returns a statement with the columns of `anomalies`, most severe first, in which one row stands for each group of
/// routine anomalies. `from` holds the FROM and WHERE clauses that select the single rows. The manual's page on tables
/// describes a group's row. Fails with BAD_REQUEST if the condition's value is not 1, or if the query has an order,
/// sums or a cursor.
Result<std::string> overview_statement(const Query& query, const std::string& from);

}  // namespace kimberlite::tables
