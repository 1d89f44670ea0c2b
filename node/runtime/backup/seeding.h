// Creates a node's store from a copy of the log, without any peer. Not thread-safe.
#pragma once

#include "node/runtime/backup/log_copy.h"
#include "node/runtime/backup/node_files.h"
#include "node/runtime/daemon/configuration.h"
#include "proto/base/error.h"
#include "storage/store.h"

namespace kimberlite::runtime::backup {

/// Executes every block of the copy. The store gets its final name only when it is complete, so an
/// interrupted call can be repeated. Returns the store's newest block.
///
/// The new store retires each key with which this participant has been a validator, unless the data folder has that
/// key's vote journal. Such a key may have voted elsewhere, so it can never vote or make a recovery statement here.
///
/// Fails with BAD_REQUEST if the node already has a store, and with JOURNAL_MISSING if the store would retire
/// `node_key`. Also fails like read_entries, and with RULES_TOO_NEW or STORE_IO.
Result<storage::Tip> seed_store(const Configuration& configuration, const GenesisDocument& genesis, const LogCopy& copy,
                                const PublicKey& node_key, const NodeFiles& files);

}  // namespace kimberlite::runtime::backup
