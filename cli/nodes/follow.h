// Streams the log indefinitely. If a node goes offline, hangs or stops being ready, continues from the next leaf at
// another node. Thread-safe if the callbacks are.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>

#include "cli/home/home.h"
#include "kimberlite/v1/service.pb.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Pause before retrying after all nodes have failed. A stream that lasted at least this long is not counted as a
/// failure, and is reopened at once.
inline constexpr std::chrono::seconds kFollowRetryDelay{2};
/// Interval between status checks of the streaming node. Without them, a disconnected or hung node would look like an
/// idle network.
inline constexpr std::chrono::seconds kFollowCheckInterval{3};

struct Follower {
  /// Called once with each leaf, in the order of the log. Returns false to stop.
  std::function<bool(const v1::WatchResponse&)> on_leaf;
  /// Called each time all nodes have failed in a row. `why` is the first node's error, and `next` is the index at which
  /// streaming will resume.
  std::function<void(const Error& why, std::uint64_t next)> on_interrupted;
};

/// Streams the log until `on_leaf` returns false. Starts at index `from`, or at the next new leaf if `from` is nullopt.
/// Switches to another node when the current one fails, or when it is not ready and another node is. `timeout_ms`
/// applies to status requests, not to the wait for new leaves. Errors:
/// - UNAVAILABLE or OVERLOADED: no node responds at the start. Later outages are retried.
/// - NOT_A_PARTICIPANT: every node denies access.
/// - Any other error from a node is returned immediately.
Result<void> follow_log(const ClientConfig& config, std::int64_t timeout_ms, std::optional<std::uint64_t> from,
                        const Follower& follower);

}  // namespace kimberlite::cli
