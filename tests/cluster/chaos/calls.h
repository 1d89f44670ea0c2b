// Makes single calls to nodes and records each one, with its start and end time, for the checker. The load, the faults
// and the campaign all use these functions. Thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "cli/nodes/client.h"
#include "proto/crypto/digest.h"
#include "tests/cluster/chaos/history.h"
#include "tests/cluster/chaos/testbed.h"

namespace kimberlite::chaos {

/// Submits a signed envelope through `client` and waits up to `timeout_ms` for finality.
EnvelopeCall submit(Testbed& testbed, std::size_t node, cli::NodeClient& client, const std::string& envelope,
                    std::int64_t timeout_ms);
/// Queries the outcome of an envelope.
void find(Testbed& testbed, std::size_t node, cli::NodeClient& client, const Digest& id);
/// Queries whether the state contains certificate `number`, which envelope `id` issued.
void find_state(Testbed& testbed, std::size_t node, cli::NodeClient& client, const Digest& id,
                const std::string& number);
/// Queries the node's status and its evidence of equivocation. Returns whether the node responded.
bool record_status(Testbed& testbed, std::size_t node, cli::NodeClient& client);
/// Like record_status(), for a second process that runs with the node's key. Its responses must be correct, but need
/// not be consistent with the first process's progress.
bool record_twin_status(Testbed& testbed, std::size_t node, cli::NodeClient& client);

}  // namespace kimberlite::chaos
