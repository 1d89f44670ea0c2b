// Finds out whether the node that is backed up has been replaced, so that its records may be out of date.
#pragma once

#include "node/runtime/backup/node_files.h"
#include "node/runtime/daemon/configuration.h"

namespace kimberlite::runtime::backup {

/// Returns true if the node's own log shows that its key was the participant's validator, and that another key has
/// taken its place. Returns false for a new key that is not in use yet, and if the store cannot be read. The node may
/// be running. REQUIRES: this process has only one thread, because it forks.
bool is_replaced_node(const Configuration& configuration, const NodeFiles& files);

}  // namespace kimberlite::runtime::backup
