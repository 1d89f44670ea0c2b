// Logs the steps that do not come as requests to the office's records: signatures on the ledger, sign-ins, downloads
// and notes. Not thread-safe, like the session. Every function can fail with the store's errors.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "node/office/activity/activity.h"

namespace kimberlite::office {

struct OutsideStep {
  std::string public_key;  ///< of the user, in hex; empty for a program on the node's machine
  TimeMs at;
  Activity activity;
  std::uint64_t leaf = 0;  ///< for a signature, its position in the ledger's log
};

/// Returns the holder of a key, who is anonymous unless the key is for a person. Does not check the key. Thread-safe.
User user_of_key(const v1::KeyRecord& key);

/// Logs a step, and finds the person and the company that its subject belongs to.
Result<void> log_outside_step(Session& session, OutsideStep step);

/// Returns the participant's events in a leaf that change its people's keys or may approve an application. The leaf
/// does not tell their time. Thread-safe.
std::vector<OutsideStep> signatures_in_leaf(std::string_view participant, std::uint64_t index, std::string_view leaf);
/// Returns the first leaf whose signatures may be missing from the activity log.
Result<std::uint64_t> first_unlogged_leaf(Store& store);
/// Logs those of the signatures that the log lacks. REQUIRES: they are all that it lacks before the leaf `end`, and
/// follow_ledger() has seen their effects.
Result<void> log_signatures(Session& session, std::span<const OutsideStep> signatures, std::uint64_t end);

/// The position in the ledger's log is stored after at most this many leaves, which a restart reads again.
inline constexpr std::uint64_t kUnmarkedLeavesMax = 100'000;

}  // namespace kimberlite::office
