#include "node/runtime/core/stall_reason.h"

#include <cstddef>

#include "node/runtime/core/clock_skew.h"

namespace kimberlite::runtime {

std::string stall_reason(const NetworkView& reach, const ValidatorSet& validators,
                         const consensus::ReplicaStatus& replica) {
  if (skew_prevents_voting(reach.clock_ahead_ms))
    return "this node's clock is " + format_clock_skew(reach.clock_ahead_ms) + "; synchronize it with NTP";
  if (reach.catching_up) return "catching up with the other nodes";
  const std::size_t reached = validators.size() - reach.offline.size();
  if (reached < validators.quorum_size()) {
    std::string waited_for;
    for (const auto& [participant, why] : reach.offline)
      waited_for += (waited_for.empty() ? "" : ", ") + participant + (why.empty() ? "" : " (" + why + ")");
    // The validators refuse an unregistered key, so such a node cannot tell whether they have a quorum.
    if (reached == 0 && reach.is_key_unlisted)
      return "this node reaches no voting validator, and its log does not list its key. If the key is new, register it "
             "with `kimberlite node register`. The node is waiting for " +
             waited_for;
    return "no quorum: only " + std::to_string(reached) + " of " + std::to_string(validators.size()) +
           " validators can vote, but " + std::to_string(validators.quorum_size()) + " are required; waiting for " +
           waited_for;
  }
  if (!reach.stalled) return "";
  return replica.awaited_leader ? replica.wait_reason + " " + validators[*replica.awaited_leader].participant
                                : replica.wait_reason;
}

}  // namespace kimberlite::runtime
