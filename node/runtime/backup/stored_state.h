// Reads the ledger's state from the store of a running or stopped node. Reading a damaged state aborts the process, and
// a backup must go on in that very case, so a child process reads it. Not thread-safe.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "node/runtime/daemon/configuration.h"
#include "proto/genesis/genesis.h"
#include "storage/store.h"

namespace kimberlite::runtime::backup {

using StateQuery = std::function<std::string(const GenesisDocument&, const storage::Snapshot&)>;

/// Returns the result of `query`, an empty string if the node has no store yet, or nullopt if the store cannot be read.
/// REQUIRES: this process has only one thread, because it forks. Opening a store starts threads.
std::optional<std::string> query_stored_state(const Configuration& configuration, const StateQuery& query);

}  // namespace kimberlite::runtime::backup
