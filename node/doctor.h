// kimberlited doctor: checks what a node needs, whether the node runs or not. It changes no file.
#pragma once

#include <filesystem>

#include "node/runtime/daemon/configuration.h"

namespace kimberlite {

/// Prints one line for each check, made with the permissions of this process. `configuration` was read from `file`.
/// Returns true if nothing needs a fix.
bool run_doctor(const std::filesystem::path& file, const runtime::Configuration& configuration);

}  // namespace kimberlite
