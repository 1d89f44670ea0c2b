#include "node/runtime/core/epoch_manager.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <utility>

#include "kimberlite/v1/consensus.pb.h"
#include "kimberlite/v1/peer.pb.h"
#include "node/ledger/voting_set.h"
#include "node/runtime/peers/codec.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/log.h"

namespace kimberlite::runtime {

bool EpochManager::advance() {
  Membership& membership = parts_.membership;
  const storage::Snapshot& state = parts_.execution.final_state();
  if (parts_.execution.final_voters().epoch == current_epoch()) {
    if (membership.set_candidates(ledger::candidates(state))) register_peers();
    note_departed_peers();
    return false;
  }
  membership.begin_epoch(ledger::voting_set(state));
  register_peers();
  parts_.checkpoints.begin_epoch({membership.previous_validators(), state.tip().log_size, membership.validators()});
  parts_.start_consensus();
  schedule_announcement();
  replay_buffered_frames();
  // Peers that entered this epoch earlier may have finalized blocks in it. An idle network would never resend those.
  request_finalizations();
  return true;
}

void EpochManager::replay_buffered_frames() {
  for (auto& [peer, known] : peers_)
    for (auto& frame : std::exchange(known.next_epoch_frames, {})) parts_.replay_frame(peer, std::move(frame));
}

void EpochManager::request_finalizations() const {
  for (const std::size_t peer : parts_.connections.peers())
    if (peer_epoch(peer) >= current_epoch()) request_closing_certificate(peer);
}

void EpochManager::admit_later_validators(const EpochSets& epochs) {
  if (epochs.sets.size() <= current_epoch().value || !parts_.membership.update_known_keys(epochs.sets.back())) return;
  log_event(Level::kInfo, "keys_found", {{"epoch", static_cast<std::uint64_t>(epochs.sets.size())}});
  register_peers();
}

void EpochManager::configure_peers(std::map<std::string, std::string> addresses,
                                   std::map<std::string, PublicKey> keys) {
  parts_.membership.configure(std::move(addresses), std::move(keys));
  register_peers();
}

void EpochManager::register_peers() {
  const auto indices = parts_.connections.network().set_peers(parts_.membership.peers());
  parts_.membership.set_indices(indices);
  note_departed_peers();
  const auto lost = std::ranges::count_if(indices, [](const auto& index) { return !index; });
  if (lost == 0) return;
  log_event(
      Level::kError, "peers_out_of_reach",
      {{"peers", static_cast<std::uint64_t>(lost)},
       {"why",
        "the node has reached its limit of distinct peer keys, and cannot connect to new peers. Restart the node."}});
}

// An epoch can last for years, and a government that has left must not receive its blocks meanwhile.
void EpochManager::note_departed_peers() {
  const storage::Snapshot& state = parts_.execution.final_state();
  std::set<std::size_t> departed;
  for (const std::size_t peer : parts_.membership.unseated_peers())
    if (ledger::has_left_ledger(state, parts_.membership.name_of(peer), state.tip().block_time_ms))
      departed.insert(peer);
  parts_.connections.set_departed(std::move(departed), current_epoch());
}

// Announces the new epoch after a short delay, and only to peers that have sent no message in it by then. Most peers
// enter the epoch without help.
void EpochManager::schedule_announcement() {
  announce_timer_.expires_after(std::chrono::milliseconds(std::max<std::int64_t>(parts_.delta_ms / 4, 1)));
  announce_timer_.async_wait([this](const boost::system::error_code& error) {
    if (error) return;
    for (const std::size_t peer : parts_.connections.peers())
      if (peer_epoch(peer) < current_epoch()) announce_epoch(peer);
  });
}

void EpochManager::announce_epoch(std::size_t peer) const {
  if (current_epoch().value > 1) send_closing_certificate(peer, Epoch{current_epoch().value - 1});
}

void EpochManager::on_other_epoch_frame(std::size_t peer, OtherEpochFrame frame) {
  // The node entered the frame's epoch while the frame was queued for the core thread, so the inbox can verify it now.
  if (frame.epoch == current_epoch()) return parts_.replay_frame(peer, std::move(frame.frame));
  const bool is_next = frame.epoch.value == current_epoch().value + 1;
  if (is_next) buffer_for_next_epoch(peer, std::move(frame.frame));
  if (frame.epoch < current_epoch() && frame.finalized) {
    // A peer that sends an epoch's closing certificate has left that epoch. Replying with the same certificate would
    // make the two nodes exchange it forever.
    const auto link = parts_.execution.final_state().epoch_link(frame.epoch);
    if (link && finalization_of_link(*link).block == frame.finalized)
      return record_peer_epoch(peer, Epoch{frame.epoch.value + 1});
    parts_.check_for_fork(peer, frame);
  }
  // Count the dropped message under the reason that consensus::verify_message would give. The peer is not penalized,
  // because either node may simply be behind.
  if (!is_next) parts_.metrics.peer_message_refused(reason_name(Reason::FIELD_OUT_OF_RANGE));
  record_peer_epoch(peer, frame.epoch);
  if (!acquire_reply_slot(peer, frame.epoch)) return;
  if (frame.epoch < current_epoch()) return send_closing_certificate(peer, frame.epoch);
  request_closing_certificate(peer);
}

void EpochManager::buffer_for_next_epoch(std::size_t peer, std::shared_ptr<const net::Frame> frame) {
  auto& frames = peers_[peer].next_epoch_frames;
  frames.push_back(std::move(frame));
  if (frames.size() <= kNextEpochFramesMax) return;
  frames.pop_front();
  parts_.metrics.peer_message_refused(reason_name(Reason::OVERLOADED));
}

bool EpochManager::acquire_reply_slot(std::size_t peer, Epoch epoch) {
  const auto now = NodeClock::now();
  PeerEpochState& known = peers_[peer];
  if (epoch <= known.replied_epoch && now - known.replied_at < std::chrono::milliseconds(kOtherEpochIntervalMs))
    return false;
  known.replied_epoch = epoch;
  known.replied_at = now;
  return true;
}

// Requests the peer's newest finalization in the current epoch. If the peer has left the epoch, that is the certificate
// that closed it.
void EpochManager::request_closing_certificate(std::size_t peer) const {
  v1::PeerMessage message;
  auto& request = *message.mutable_certificate_request();
  request.set_epoch(current_epoch().value);
  request.set_from_view(parts_.final_view().value);
  request.set_finalization_only(true);
  parts_.connections.send(peer, net::Priority::kVote, message);
}

void EpochManager::send_closing_certificate(std::size_t peer, Epoch epoch) const {
  const auto link = parts_.execution.final_state().epoch_link(epoch);
  if (link) parts_.send_certificate(peer, finalization_of_link(*link));
}

void EpochManager::record_peer_epoch(std::size_t peer, Epoch epoch) {
  Epoch& highest = peers_[peer].highest;
  highest = std::max(highest, epoch);
}

Epoch EpochManager::peer_epoch(std::size_t peer) const {
  const auto found = peers_.find(peer);
  return found == peers_.end() ? Epoch{} : found->second.highest;
}

}  // namespace kimberlite::runtime
