// Reads a node's log through its public API, in the form that the checker uses. Thread-safe.
#pragma once

#include <string>

#include "cli/nodes/client.h"
#include "proto/base/error.h"
#include "tests/cluster/chaos/checker.h"

namespace kimberlite::chaos {

/// Appends the node's final leaves that `log` does not have yet. Fails with UNAVAILABLE, or with MALFORMED if a leaf
/// cannot be decoded.
Result<void> read_new_leaves(cli::NodeClient& client, NodeLog& log);

}  // namespace kimberlite::chaos
