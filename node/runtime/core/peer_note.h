// What the core remembers of one peer. A plain value.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "node/net/peer_network.h"
#include "node/runtime/core/peer_liveness.h"
#include "node/runtime/machine/timer.h"
#include "proto/base/types.h"

namespace kimberlite::runtime {

struct PeerNote {
  std::uint32_t rules{};                   ///< newest number that it named; 0: none yet
  std::string software;                    ///< as it said when it connected
  Height told_height;                      ///< final there when it connected
  LogSize signed_size;                     ///< the longest log that it signed since this node started
  std::optional<std::int64_t> clock_ms{};  ///< its wall clock minus our steady one, which nobody sets
  SteadyTime connected_at;
  PeerLiveness liveness{};
  bool votes{true};                        ///< its key does, as far as it says
  bool at_fault{};                         ///< its connection is to be closed, and what still comes is no news
  std::optional<std::string> key_trouble;  ///< it is away because one side refuses the other's key: why
  std::string lost;                        ///< why there is no connection; empty: there is one, or nobody tried
  std::size_t fork_certificates{};         ///< examined or sent since it connected

  /// Of the peer itself, whatever its connection: what stays when that ends.
  [[nodiscard]] PeerNote without_connection() const {
    return {.rules = rules,
            .software = software,
            .told_height = told_height,
            .signed_size = signed_size,
            .at_fault = at_fault};
  }
};

}  // namespace kimberlite::runtime
