// VotingEligibility decides whether this node's key may vote, because a node that lost its vote journal could
// equivocate.
//
// Startup refuses a key whose data folder is gone (daemon/key_ties.h). These checks are for an old copy of that folder,
// and for a key that was copied without its tie. An empty journal can then mean a new key or a lost disk, so the node
// first hears from a quorum, and catches up as a follower. With any journal, the key is retired permanently if a peer
// returns a vote of any epoch that the journal lacks, or if the key proposed a block that the journal does not cover. A
// vote that only unreachable or faulty peers know goes unnoticed, and the node then counts among the f faulty
// validators. Only the core thread may use this class.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "consensus/actions.h"
#include "node/runtime/blocks/execution.h"
#include "node/runtime/core/client_intake.h"
#include "node/runtime/core/first_vote.h"
#include "node/runtime/peers/membership.h"
#include "node/runtime/platform/disk_writer.h"
#include "node/runtime/platform/timer.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::runtime {

/// Minimum interval between the `node.ready` events with which a registered node requests to become a validator.
inline constexpr std::int64_t kSlotRequestIntervalMs = 5'000;

/// Returns the error for a key that may never vote again, because some of its votes are missing from its journal.
Error key_retired_error();

class VotingEligibility {
 public:
  /// Dependencies. Every referenced object must outlive this one.
  struct Parts {
    const GenesisDocument& genesis;
    const SecretKey& key;
    const Execution& execution;
    const Membership& membership;
    ClientIntake& intake;
    StoreWriter& writer;
    boost::asio::io_context& context;
    std::string ineligible_reason;      ///< why the key may never vote; empty if it may
    std::function<bool()> catching_up;  ///< returns true while a catch-up is running
    std::function<bool()> storing;      ///< returns true while finalized blocks are not durable yet
    std::function<void()> granted;      ///< called when the key becomes eligible to vote
    std::function<void()> revoked;
  };
  explicit VotingEligibility(Parts parts) : parts_(std::move(parts)), slot_request_timer_(parts_.context) {}

  /// Loads the key's journal records at startup. If this is never called, the key never votes.
  void recover(const std::vector<consensus::JournalRecord>& journal);
  /// Records a vote that is about to be journalled and sent.
  void record_vote(const consensus::JournalRecord& record) { voted_.add(record); }
  /// Returns this node's index in the validator set, or nullopt if it may not vote.
  [[nodiscard]] std::optional<consensus::ValidatorIndex> voting_index() const;
  /// Returns why this node does not vote, or an empty string if it does.
  [[nodiscard]] std::string not_voting_reason() const;
  /// Returns true if the journal has a record of a later epoch. The key casts no votes until that epoch begins.
  [[nodiscard]] bool is_fenced() const { return voted_.newest().first > parts_.membership.epoch(); }
  /// Returns true while the journal is empty and the node has not yet established that the key is new.
  [[nodiscard]] bool awaits_first_vote() const { return awaiting_first_vote_; }
  /// Counts a peer towards the quorum for the first vote. Call it after the votes that the peer echoes on connecting.
  /// `height` is the final height in its Hello. A Hello alone must not count, because it may come from the peer's
  /// validator discovery, which states height 0 and echoes nothing.
  void on_initial_state(std::size_t peer, Height height);
  /// Returns true if the key is not retired yet, and its journal ends before this view. A vote that the key cast there
  /// has then been lost.
  [[nodiscard]] bool is_unjournaled_vote(Epoch epoch, View view) const {
    return (may_vote_ || awaiting_first_vote_) && std::pair(epoch, view) > voted_.newest();
  }
  /// Decides the next step for a node that has not voted yet and has caught up:
  /// - a node that is not a validator yet requests a validator slot;
  /// - a validator retires its key if the log shows that the key proposed a block before;
  /// - any other validator starts voting.
  ///
  /// Call it whenever the log or the peers change.
  void reevaluate();
  /// Retires the key permanently. The decision is stored and survives restarts.
  void revoke();
  /// Returns true if this node's key proposed the block in a view that the journal does not cover. The journal is then
  /// an old copy or was recreated, or another process uses the same key.
  [[nodiscard]] bool is_unjournaled_proposal(const BlockHeader& header) const;
  void stop();

 private:
  [[nodiscard]] bool has_caught_up_with_peers() const;
  [[nodiscard]] bool log_has_unjournaled_proposal() const;
  void request_validator_slot(const std::string& participant);

  Parts parts_;
  bool may_vote_{};                                 // true if the journal is known to hold all of the key's votes
  bool awaiting_first_vote_{};                      // true while the journal is empty and the node has not caught up
  std::map<std::size_t, Height> reported_heights_;  // final heights by peer, collected until the first vote
  JournaledViews voted_;
  Timer slot_request_timer_;
  bool slot_requested_{};  // true until `slot_request_timer_` fires
  bool stopped_{};
};

}  // namespace kimberlite::runtime
