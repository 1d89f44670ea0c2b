// Finds the node of the user's own government, which alone may receive prices and the names of companies. Thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "cli/local_console/node_selector.h"

namespace kimberlite::cli {

/// The timeout for a request that the local console makes by itself. It is short, because a browser waits while an
/// offline node is tried.
inline constexpr std::int64_t kOwnRequestTimeoutSeconds = 3;

/// Returns the index of the node that belongs to the only party in `parties`. Returns nullopt if there are several
/// parties, or if no such node is configured. It may request the default node's status, and block until the timeout.
std::optional<std::size_t> find_own_node(const ConsoleNodes& nodes, const std::set<std::string>& parties);

}  // namespace kimberlite::cli
