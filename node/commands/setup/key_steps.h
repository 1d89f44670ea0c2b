// Plans the installation of a node's keys. No step replaces a key. Each function fails, naming the file and the fix, if
// a file in the home folder is unusable. Not thread-safe.
#pragma once

#include "node/commands/setup/plan.h"
#include "proto/base/error.h"

namespace kimberlite::setup {

/// Moves or creates the node key, and chooses how a new node gets the ledger.
Result<void> plan_node_key(const Request& request, Plan& plan);
/// Copies the viewing keys and value exports that the node lacks.
Result<void> plan_viewing_keys(const Request& request, Plan& plan);
/// Installs the public keys to which the timers encrypt backups, and creates one if the operator has none.
Result<void> plan_backup_keys(const Request& request, Plan& plan);

}  // namespace kimberlite::setup
