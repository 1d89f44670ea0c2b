// Words the tables of stock and write-offs for people. JSON and CSV keep the stored values. Thread-safe: pure.
#pragma once

#include <string_view>

#include "node/tables/query_result.h"

namespace kimberlite::tables {

inline constexpr std::string_view kStockUpperBoundNote =
    "The remaining carats are an upper bound. Before rules version 5, goods that were polished or lost stay in stock.";

/// Returns true if the table states remaining carats, so that it needs kStockUpperBoundNote on older rules versions.
bool shows_remaining_stock(std::string_view table);

/// Replaces the flags and codes of those tables, of `written_off` and of `draws` with words. Other results are
/// returned unchanged.
QueryResult with_readable_stock(std::string_view table, QueryResult result);

}  // namespace kimberlite::tables
