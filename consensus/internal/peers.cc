#include "consensus/internal/peers.h"

#include <algorithm>

namespace kimberlite::consensus {

void PeerTracker::record_vote(ValidatorIndex validator, View view) {
  peers_[validator].last_vote_view = std::max(peers_[validator].last_vote_view, view);
}

void PeerTracker::mark_all_active(View view) {
  for (Peer& peer : peers_) peer.last_vote_view = std::max(peer.last_vote_view, view);
}

bool PeerTracker::silent_while_quorum_active(ValidatorIndex validator, View since, std::size_t quorum_size) const {
  if (peers_[validator].last_vote_view >= since) return false;
  const auto active =
      std::count_if(peers_.begin(), peers_.end(), [&](const Peer& peer) { return peer.last_vote_view >= since; });
  return static_cast<std::size_t>(active) >= quorum_size;
}

void PeerTracker::record_lost_turn(ValidatorIndex validator) {
  std::uint8_t& penalty = peers_[validator].penalty;
  if (penalty < kLeaderPenaltyMax) ++penalty;
}

void PeerTracker::record_used_turn(ValidatorIndex validator) {
  std::uint8_t& penalty = peers_[validator].penalty;
  if (penalty > 0) --penalty;
}

bool PeerTracker::penalty_skips_turn(ValidatorIndex validator, std::uint64_t turn, std::size_t faulty_max) const {
  const std::uint8_t penalty = peers_[validator].penalty;
  if (turn % (std::uint64_t{1} << penalty) == 0) return false;
  const auto penalized = std::count_if(peers_.begin(), peers_.end(), [](const Peer& peer) { return peer.penalty > 0; });
  return static_cast<std::size_t>(penalized) <= faulty_max;
}

bool PeerTracker::is_disconnected(ValidatorIndex validator, std::size_t faulty_max) const {
  if (!peers_[validator].disconnected) return false;
  return static_cast<std::size_t>(std::ranges::count_if(peers_, &Peer::disconnected)) <= faulty_max;
}

std::size_t PeerTracker::count_ahead_of(View view) const {
  return static_cast<std::size_t>(
      std::count_if(peers_.begin(), peers_.end(), [&](const Peer& peer) { return peer.reached_view > view; }));
}

}  // namespace kimberlite::consensus
