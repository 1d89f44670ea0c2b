// Reads from the nodes' tables what an event is prepared with: an exporter's typical weight and price, its recent
// entries and its stock. Not thread-safe.
#pragma once

#include <cstdint>

#include "cli/home/home.h"
#include "node/prepare/ledger_view.h"
#include "node/prepare/warnings/repeat_finder.h"

namespace kimberlite::cli {

/// Timeout of a query. It is short, because the results are only advisory.
inline constexpr std::int64_t kAdvisoryQueryTimeoutMs = 2'000;

/// Returns a lookup whose copies share their connections. It queries the default node, and the others if that one is
/// unavailable or stale, so a query must contain no price. A node that has just failed to respond is not queried.
/// An allocation cannot go on without the result, so it passes the user's timeout.
prepare::TableLookup make_table_lookup(const ClientConfig& config, std::int64_t timeout_ms = kAdvisoryQueryTimeoutMs);

/// Returns the searches for preparing events. `height` is that of the newest final block.
prepare::Lookups make_lookups(const ClientConfig& config, std::int64_t timeout_ms, std::uint64_t height);

}  // namespace kimberlite::cli
