// Finds the validators that are offline. Consensus learns of those that have no connection, so that it skips their
// turns. Silent validators are probed only so that status can tell a hung validator from an idle one.
#include <algorithm>
#include <chrono>
#include <limits>

#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/core/core.h"
#include "node/runtime/platform/log.h"

namespace kimberlite::runtime {
namespace {

// Returns the message that tests whether a peer is alive. It is an ordinary request, for the link of an epoch that does
// not exist. Serving it involves the peer's core thread and store, and the response is only a few bytes.
v1::PeerMessage liveness_probe() {
  v1::PeerMessage message;
  message.mutable_epoch_links_request()->set_first_epoch(std::numeric_limits<std::uint64_t>::max());
  return message;
}

}  // namespace

// After a start, consensus waits the full timeout for every leader until a quorum has been connected for Δ. This
// protects a node whose vote journal was lost or rolled back: peers need that time to send the key's earlier votes,
// which a quick new vote could contradict.
void Core::schedule_offline_report() {
  const auto is_validator = [this](std::size_t peer) { return membership_.validator_of(peer).has_value(); };
  const auto connected = static_cast<std::size_t>(std::ranges::count_if(connections_.peers(), is_validator));
  if (stopping_ || offline_report_ != OfflineReport::kAwaitsQuorum ||
      connected + 1 < membership_.validators().quorum_size())
    return;
  offline_report_ = OfflineReport::kScheduled;
  offline_report_timer_.expires_after(std::chrono::milliseconds(parts_.delta_ms));
  offline_report_timer_.async_wait([this](const boost::system::error_code& error) {
    if (error) return;
    offline_report_ = OfflineReport::kDone;
    report_offline_validators();
  });
}

// Call this whenever the replica is replaced, because a new one assumes that all validators are connected.
void Core::report_offline_validators() {
  if (offline_report_ != OfflineReport::kDone) return;
  for (consensus::ValidatorIndex validator = 0; validator < membership_.validators().size(); ++validator) {
    const auto peer = membership_.peer_of(validator);
    if (validator != membership_.own_index() && !(peer && connections_.is_connected(*peer)))
      step(consensus::PeerDisconnected{validator});
  }
}

void Core::check_peer_liveness() {
  // A peer without any block does not reply to liveness probes. Until the first block, a silent peer is therefore
  // considered hung only while there is something to vote on.
  const bool must_respond = execution_.final_state().tip().height.value > 0 || work_signalled_;
  const auto states = connections_.network().states();
  for (const std::size_t peer : connections_.peers()) {
    if (!membership_.validator_of(peer)) continue;
    PeerLiveness& liveness = peer_info_.at(peer).liveness;
    const bool was_hung = liveness.is_hung();
    if (liveness.check(states.at(peer).frames_received, must_respond))
      connections_.send(peer, net::Priority::kVote, liveness_probe());
    if (liveness.is_hung() == was_hung) continue;
    log_event(was_hung ? Level::kInfo : Level::kWarn, was_hung ? "peer_responsive" : "peer_unresponsive",
              {{"participant", membership_.name_of(peer)}});
  }
}

}  // namespace kimberlite::runtime
