// Probes silent validators, so that status can tell a hung validator from an idle one. Consensus does not use the
// result.
#include <limits>

#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/core/core.h"
#include "node/runtime/machine/log.h"

namespace kimberlite::runtime {
namespace {

// Returns the message that tests whether a peer is alive. Earlier releases close the connection on an unknown message,
// so the probe is an ordinary request that all releases support: one for the link of an epoch that does not exist.
// Serving it involves the peer's core thread and store, and the response is only a few bytes.
v1::PeerMessage liveness_probe() {
  v1::PeerMessage message;
  message.mutable_epoch_links_request()->set_first_epoch(std::numeric_limits<std::uint64_t>::max());
  return message;
}

}  // namespace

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
