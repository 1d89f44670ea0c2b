// The command `kimberlited doctor`, which checks a node's permissions, identity, store, viewing keys, clock, disk and
// readiness. It works on a running or a stopped node, and changes no file.
#pragma once

#include <filesystem>

#include "node/runtime/daemon/configuration.h"

namespace kimberlite {

/// Runs all checks with the permissions of this process and prints one line for each. `file` is the path from which
/// `configuration` was read. Returns true if no check found a problem.
bool run_doctor(const std::filesystem::path& file, const runtime::Configuration& configuration);

}  // namespace kimberlite
