// The conditions of the table `stock` that name none of its columns. Thread-safe: pure functions.
#pragma once

#include <cstddef>

#include "node/tables/columns.h"
#include "node/tables/query.h"

namespace kimberlite::tables {

/// Returns true for these conditions of a query of `stock`:
/// - `sources=A,B` selects these lots.
/// - `origins_within=CODE,...` selects the lots that have no other origins than these, which may include "unknown".
///   It also applies to `stock_balances`.
/// - `not_from=CODE,...` selects the lots that have none of these origins.
/// - `text=PART,CODE,...` selects the lots whose source or owner contains PART in any letter case, and those whose
///   owner, partner or origin is one of the codes. Codes are optional, and an empty PART selects nothing.
bool is_stock_condition(const Query& query, const Condition& condition);

/// Translates such a condition into SQL with the parameter number `parameter`. REQUIRES: is_stock_condition().
Comparison compare_stock(const Condition& condition, std::size_t parameter);

}  // namespace kimberlite::tables
