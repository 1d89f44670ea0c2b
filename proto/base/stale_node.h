// The error that replaces a rejection when the node that would reject is not ready. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite {

/// Returns UNAVAILABLE. `why_not_ready` is the reason that /readyz and the node's status give.
inline Error stale_node_error(std::string_view why_not_ready) {
  return {Reason::UNAVAILABLE, "node",
          "this node may be behind the network, so it cannot validate the event: " + std::string(why_not_ready)};
}

}  // namespace kimberlite
