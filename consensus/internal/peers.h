// What a replica tracks about each other validator: its progress, its recent activity, its leader penalty, and which
// certificates to send it. Uses one fixed-size record per validator, regardless of what the validator sends. Not
// thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "consensus/types.h"

namespace kimberlite::consensus {

/// Maximum leader penalty. With a penalty of d, a replica waits for the leader's proposal only in one of every 2^d
/// turns, so at worst in one of 1,024.
inline constexpr std::uint8_t kLeaderPenaltyMax = 10;

/// The state that this replica tracks for one validator.
struct Peer {
  View reached_view;         ///< highest view that the peer is known to have entered
  View final_view;           ///< highest final view that the peer reported
  View last_vote_view;       ///< highest view in which a vote by the peer was seen
  View missed_turn;          ///< a lost view that the peer led without voting, and that has not caused a back-off
  std::uint8_t penalty{};    ///< failed turns as leader, minus successful ones (rule 22)
  bool disconnected{};       ///< there is no connection to the peer
  bool needs_pull{};         ///< the peer reported a view above ours since our last request to it
  bool stuck{};              ///< the peer voted in an ended view, too late for the vote to be merely delayed
  bool owed_finalization{};  ///< the peer voted without knowing our newest finalization
  bool unresponsive{};       ///< the peer has sent nothing since we last forwarded a certificate to it
};

class PeerTracker {
 public:
  explicit PeerTracker(std::size_t validators) : peers_(validators) {}

  [[nodiscard]] Peer& operator[](ValidatorIndex validator) { return peers_[validator]; }
  [[nodiscard]] const Peer& operator[](ValidatorIndex validator) const { return peers_[validator]; }
  [[nodiscard]] ValidatorIndex size() const { return static_cast<ValidatorIndex>(peers_.size()); }

  /// Records that a vote by `validator` was seen in `view`, directly or inside a certificate.
  void record_vote(ValidatorIndex validator, View view);
  /// Treats all validators as having voted in `view`, so that silence is measured from that view on.
  void mark_all_active(View view);
  /// Returns whether `validator` has not voted in or after view `since`, while at least `quorum_size` validators have.
  [[nodiscard]] bool silent_while_quorum_active(ValidatorIndex validator, View since, std::size_t quorum_size) const;
  /// Raises the leader's penalty. Call when its view was nullified although there was work and its turn was not
  /// skipped.
  void record_lost_turn(ValidatorIndex validator);
  /// Lowers the penalty of a leader whose turn ended in a certified block.
  void record_used_turn(ValidatorIndex validator);
  /// Returns whether to skip the validator's turn as leader because of its penalty. With penalty d, the replica waits
  /// for a proposal only if the turn number `turn` is a multiple of 2^d. Returns false while more than `faulty_max`
  /// validators have a penalty, because the cause is then the network or this replica.
  [[nodiscard]] bool penalty_skips_turn(ValidatorIndex validator, std::uint64_t turn, std::size_t faulty_max) const;
  /// Returns whether the connection to `validator` is down. Returns false while more than `faulty_max` validators are
  /// disconnected, because the fault then lies with the network or with this replica.
  [[nodiscard]] bool is_disconnected(ValidatorIndex validator, std::size_t faulty_max) const;
  /// Returns the number of validators known to be in a view above `view`.
  [[nodiscard]] std::size_t count_ahead_of(View view) const;

 private:
  std::vector<Peer> peers_;
};

}  // namespace kimberlite::consensus
