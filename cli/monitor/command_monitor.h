// The command `monitor`, which follows the log on several nodes and mirrors. Not thread-safe.
#pragma once

#include "cli/terminal/context.h"

namespace kimberlite::cli {

/// Adds `monitor`. Its action ends the process on SIGINT and SIGTERM, and also instead of returning if a source has
/// yet to respond. REQUIRES: `app` and `context` outlive parsing and the action.
void add_monitor_command(CLI::App& app, Context& context);

}  // namespace kimberlite::cli
