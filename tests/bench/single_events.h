// Fills a ledger as the real trade does, with one block for each event. Not thread-safe.
#pragma once

#include <cstddef>
#include <string>

#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::bench {

/// Submits at least `events` events to the node `code`, one after the other. Each certificate is issued, shipped,
/// reported as arrived, acknowledged by the importer and confirmed, and 30% are re-exports. All events have today's
/// date, so each office has as many receipts in one month as the largest importers do. Throws std::runtime_error if an
/// event does not become final. REQUIRES: the network has confidential values, a wall clock and no certificates.
void trade_in_single_events(cluster::DaemonNetwork& network, const std::string& code, std::size_t events);

}  // namespace kimberlite::bench
