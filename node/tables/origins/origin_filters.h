// The conditions that select goods by their declared origins, and the goods that each of them omits. Thread-safe: pure
// functions.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "node/tables/columns.h"
#include "node/tables/query.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

/// The condition that selects the goods that declare an origin, alone or among others.
inline constexpr std::string_view kMinedIn = "mined_in";

/// Returns true if the table has the condition `mined_in`.
bool has_mined_in(std::string_view table);
/// Returns true for `mined_in=CODE` in a query of such a table.
bool selects_mined_in(const Query& query, const Condition& condition);
/// Translates that condition into SQL with the parameter number `parameter`. Fails with BAD_REQUEST if its value is
/// neither a two-letter code nor "unknown", in any letter case. REQUIRES: selects_mined_in().
Result<Comparison> compare_mined_in(const Query& query, const Condition& condition, std::size_t parameter);

/// Returns the SQL condition that the expression `code` is in the expression `origins`, a text such as "AO; BW".
std::string lists_origin(const std::string& origins, const std::string& code);

/// The goods that a filter omits, although they may hold stones of its origin.
struct OmittedGoods {
  std::string code;  ///< "mixed" for an exact comparison, or "undeclared" if only the declarations are incomplete.
  std::string text;  ///< English sentences that also name the query that finds those goods.
};
/// Returns nullopt unless the query filters goods by declared origins. The result does not depend on the ledger, so it
/// discloses nothing, and also holds for an older file.
std::optional<OmittedGoods> omitted_goods(const Query& query);

}  // namespace kimberlite::tables
