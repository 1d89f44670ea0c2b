// Exhaustive crash testing of one block on four replicas. Each run crashes one node at a different point: between any
// two actions, before or after a sync, or before a message. The node then restarts, and all events must become final.
// Not thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace kimberlite::simulation {

struct CrashPointsResult {
  std::uint64_t places{};                ///< number of crash points tried
  std::optional<std::string> violation;  ///< the first violation, with its node and crash point
};

/// Tries every crash point of every node. The seed determines the timing, the leader and which unsynced writes survive.
CrashPointsResult crash_at_every_point(std::uint64_t seed);

}  // namespace kimberlite::simulation
