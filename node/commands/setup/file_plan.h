// Plans all of a node's files: folders, permissions, the genesis document, keys and the configuration. Not thread-safe.
#pragma once

#include "node/commands/setup/plan.h"
#include "proto/base/error.h"

namespace kimberlite::setup {

/// Changes nothing. With `awaits_restore`, the request's backup stands in for the files that the machine lacks. Fails,
/// naming the file and the fix, if a file is missing or unusable, or is of another participant or network.
Result<Plan> plan_files(const Request& request, bool awaits_restore);

/// Returns the plan that restores the request's backup, after which plan_files() finds the rest. Its steps refer to
/// `request`. Changes nothing. Fails like check_restore(). REQUIRES: the request has a backup.
Result<Plan> plan_restoration(const Request& request);

}  // namespace kimberlite::setup
