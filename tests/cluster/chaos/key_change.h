// Heals a node whose key must never vote again by registering a new key, as deploy/manual/operations/keys.md describes.
// Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>

#include "proto/base/error.h"
#include "tests/cluster/chaos/testbed.h"

namespace kimberlite::chaos {

/// A short timeout for calls to a node that may be down.
inline constexpr std::int64_t kQuickResponseMs = 1'000;

/// Kills the node if it is running, and ignores its exit status.
void stop(Testbed& testbed, std::size_t node);
/// Registers a new key for the node through the other nodes, restarts it with that key, and waits until it votes in the
/// new epoch. Fails if the registration is refused or a step times out.
Result<void> replace_key(Testbed& testbed, std::size_t node);

}  // namespace kimberlite::chaos
