// PeerInfo holds the core's per-peer state.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "node/net/peer_network.h"
#include "node/runtime/core/peer_liveness.h"
#include "node/runtime/platform/timer.h"
#include "proto/base/types.h"

namespace kimberlite::runtime {

struct PeerInfo {
  std::uint32_t rules{};                   ///< the newest rules version that the peer supports; 0 if unknown
  std::string software;                    ///< the software version from its Hello message
  Height reported_height;                  ///< its final height when it connected
  LogSize signed_size{};                   ///< the largest checkpoint that it has sent since it last connected
  std::optional<std::int64_t> clock_ms{};  ///< its wall clock minus the local steady clock
  SteadyTime connected_at;
  PeerLiveness liveness{};
  bool votes{true};                    ///< the voting status that it last reported
  bool punished{};                     ///< true once it has been penalized on this connection
  std::optional<std::string> refusal;  ///< set if either side rejected the other's key
  std::optional<std::string> too_old;  ///< the refusal of its release, until it connects again
  std::string disconnect_reason;       ///< empty if it is connected or no attempt has failed
  std::size_t fork_certificates{};     ///< certificates that may prove a fork, verified or sent on this connection

  /// Returns a copy with only the fields that outlast a connection.
  [[nodiscard]] PeerInfo without_connection() const {
    return {.rules = rules,
            .software = software,
            .reported_height = reported_height,
            .signed_size = signed_size,
            .punished = punished,
            .too_old = too_old};
  }
};

}  // namespace kimberlite::runtime
