// Follows the log without end. If a node goes away, hangs or stops being ready, continues at another one from the next
// leaf on. Thread-safe if the caller's functions are.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>

#include "cli/home/home.h"
#include "kimberlite/v1/service.pb.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Pause before all nodes are asked once more. A stream that stood for longer did not fail: its node is asked again
/// first.
inline constexpr std::chrono::seconds kFollowAgain{2};
/// A node that is cut off or hung sends nothing, like a node of an idle network. Its status is checked this often.
inline constexpr std::chrono::seconds kFollowCheckEvery{3};

struct Follower {
  /// Called once with each leaf, in the order of the log. Returns false to stop.
  std::function<bool(const v1::WatchResponse&)> each;
  /// Called when all nodes failed one after another. `why` is the last node's error, `next` the leaf at which it goes
  /// on.
  std::function<void(const Error& why, std::uint64_t next)> interrupted;
};

/// Follows the log from leaf `from` on; nullopt: from the next new one. Stays with a node until it fails, or until
/// it is not ready while another node is. Returns when `each` returns false. Errors: UNAVAILABLE or OVERLOADED only if
/// no node answers at the start; NOT_A_PARTICIPANT if each node says so; any other error of a node at once.
/// `timeout_ms` limits a node's status answers, not the wait for new leaves.
Result<void> follow_log(const ClientConfig& config, std::int64_t timeout_ms, std::optional<std::uint64_t> from,
                        const Follower& follower);

}  // namespace kimberlite::cli
