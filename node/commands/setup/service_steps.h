// Starts the packaged service and its backup timers with `systemctl`. Not thread-safe.
#pragma once

#include <filesystem>

#include "node/commands/setup/plan.h"
#include "proto/base/error.h"

namespace kimberlite::setup {

/// Returns true if systemd is to run the node with this configuration. Fails with BAD_REQUEST if it is, but this
/// process is not root, or the service's account is missing.
Result<bool> uses_service(const std::filesystem::path& configuration_file);

/// Adds the steps for the units that are not enabled or not running. They fail with UNAVAILABLE.
void plan_service(Plan& plan);

/// Adds the first backup, unless the node has one or is still downloading the ledger.
void plan_first_backup(Plan& plan);

}  // namespace kimberlite::setup
