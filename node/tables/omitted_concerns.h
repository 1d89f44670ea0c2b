// The tables hold no concerns. Clients add them on screen, so an export must say that it lacks them. Thread-safe: pure.
#pragma once

#include <algorithm>
#include <array>
#include <string_view>

#include "node/tables/query.h"

namespace kimberlite::tables {

/// The warning of a CSV file, a workbook or a printable page.
inline constexpr std::string_view kConcernsOmitted =
    "Concerns were not checked, because this format omits them. Check each certificate before you release its goods.";

/// Returns true if the command line or the web console shows concerns beside the goods that this table lists.
inline bool omits_concerns(std::string_view table) {
  constexpr auto kTables = std::to_array<std::string_view>({"certificates", "exports", "holdings", "imports", "lots",
                                                            "parcels", "stock", "stock_balances", "today", "work_queue",
                                                            kCustodyLinks, kMiningTrace, kSearch, kShares, kTrace});
  return std::ranges::contains(kTables, table);
}

}  // namespace kimberlite::tables
