// Prepares a result from a network with confidential values for display, so that no reader takes an empty cell of
// dollars for zero. Thread-safe: pure functions.
#pragma once

#include <string_view>
#include <vector>

#include "node/tables/query_result.h"

namespace kimberlite::tables {

/// Replaces each NULL amount of dollars that belongs to some goods with its cause, such as "confidential" or "held
/// back", or with the adjusted total. Returns one footnote for each cause that occurs, and one if proven goods were
/// restated. REQUIRES: `result` is from `table`, on a network with confidential values.
std::vector<std::string_view> name_unknown_dollars(std::string_view table, QueryResult& result);

}  // namespace kimberlite::tables
