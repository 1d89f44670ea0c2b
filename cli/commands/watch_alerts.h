// Implements `watch --alerts`, which prints new anomalies and new uses of root keys.
#pragma once

#include <cstdint>

#include "cli/terminal/context.h"

namespace kimberlite::cli {

/// Polls a node's tables. Prints each new anomaly, and each new use of the root key of a participant with keys in the
/// home folder. Returns after `count` alerts, or never if `count` is 0.
CommandResult watch_alerts(const Context& context, std::uint64_t count);

}  // namespace kimberlite::cli
