// The error that a client gets instead of a rejection when the node is not ready. Such a node may have stale state, so
// its rejection could be wrong. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite {

/// Returns an UNAVAILABLE error. `why_not_ready` is the explanation from /readyz or the node's status.
inline Error stale_node_error(std::string_view why_not_ready) {
  return {Reason::UNAVAILABLE, "node",
          "this node may be behind the network, so it cannot validate the event: " + std::string(why_not_ready)};
}

}  // namespace kimberlite
