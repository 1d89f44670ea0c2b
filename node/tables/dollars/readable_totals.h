// Prepares totals for people: no total with unchecked values reads as plainly proven, and no number of hundredths reads
// as a whole number. JSON and CSV output keep the stored values. Thread-safe: pure functions.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "node/tables/query_result.h"

namespace kimberlite::tables {

/// The suffix of the names of columns that count the unchecked values of a total.
inline constexpr std::string_view kUncheckedEntries = "unchecked_entries";
inline constexpr std::string_view kUncheckedFootnote =
    "unchecked: no second government could open these values. The sum is exact, but one wrong value can cancel any "
    "amount.";

/// Returns the status of a proven total, such as "proven" or "exact sum, 2 values unchecked".
std::string proven_status(std::size_t unchecked_entries);

/// Rewrites the statuses and the hundredths in a result from `table`, and empties each count of unchecked values that
/// is 0. Returns true if a total has unchecked values, so that the result needs kUncheckedFootnote.
bool make_totals_readable(std::string_view table, QueryResult& result);

}  // namespace kimberlite::tables
