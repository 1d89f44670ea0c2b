// Bootstraps a new node's store from its peers' state snapshot, before the node starts.
#pragma once

#include <string>

#include "node/runtime/daemon/configuration.h"
#include "proto/base/error.h"

namespace kimberlite::runtime {

/// If the node has no store, creates one from the peers' snapshot and log (snapshot_sync.h). Blocks until the store is
/// complete, without a timeout. The node does not vote meanwhile. If the process is killed, the next call resumes the
/// import. Succeeds without a store if peers are connected, but none supplies a snapshot. Fails with the errors of
/// Node::start.
Result<void> make_store_from_snapshot(const Configuration& configuration, const std::string& software);

/// Returns true if another process is in make_store_from_snapshot() for this configuration. REQUIRES: this one is not.
bool is_downloading_snapshot(const Configuration& configuration);

}  // namespace kimberlite::runtime
