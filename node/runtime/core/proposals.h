// Proposals builds this node's block proposals from the pool, and verifies those of other leaders. To verify a
// proposal, it fetches any missing envelopes and executes the block. Only the core thread may use this class.
#pragma once

#include <boost/asio/io_context.hpp>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <unordered_set>
#include <vector>

#include "consensus/actions.h"
#include "node/runtime/blocks/block_limit.h"
#include "node/runtime/blocks/execution.h"
#include "node/runtime/blocks/pool.h"
#include "node/runtime/blocks/undecided_bodies.h"
#include "node/runtime/core/client_intake.h"
#include "node/runtime/core/voting_eligibility.h"
#include "node/runtime/peers/membership.h"
#include "node/runtime/peers/peer_connections.h"
#include "node/runtime/platform/metrics.h"
#include "node/runtime/platform/timer.h"

namespace kimberlite::v1 {
class Proposal;
}

namespace kimberlite::runtime {

/// Maximum number of proposals kept per leader; the oldest is dropped first. This leaves a margin, because a leader has
/// only five turns within the range of views that consensus accepts.
inline constexpr std::size_t kProposalsPerLeaderMax = 8;
/// If the parent block has at least two envelopes, which indicates load, a leader waits until this long after the
/// parent's timestamp to batch more envelopes. Even a small block costs each node votes and disk syncs.
inline constexpr std::int64_t kBatchingDelayMs = 20;
/// A validator votes for a block only if its timestamp is at most this far ahead of the local clock.
inline constexpr std::int64_t kBlockTimeAheadMaxMs = 2'000;
/// A validator votes for a new block only if its timestamp is at most this far behind the local clock. Otherwise a
/// leader could backdate a block to use expired delegations.
inline constexpr std::int64_t kBlockTimeBehindMaxMs = 60'000;

class Proposals {
 public:
  /// Dependencies. Every referenced object must outlive this one.
  struct Parts {
    const Membership& membership;
    const VotingEligibility& eligibility;
    const PeerConnections& connections;
    Execution& execution;
    UndecidedBodies& bodies;
    Pool& pool;
    ClientIntake& intake;
    Metrics& metrics;
    boost::asio::io_context& context;
    std::int64_t delta_ms{};
    std::int64_t gossip_wait_ms{};  ///< how long missing envelopes may take before they are requested from the leader
    /// with more bytes of non-final blocks on disk, a block may have only one envelope
    std::uint64_t undecided_bytes_max{};
    std::function<void(const ExecutedPtr& block)> executed;  ///< called when a block has been executed
    std::function<void(consensus::Input)> respond;           ///< delivers a build or verify result to consensus
    std::function<void(const consensus::BuildRequest& request)> build_now;  ///< called when the batching delay ends
    std::function<void()> retry_all;  ///< retries all waiting proposals and fetched blocks
  };
  explicit Proposals(Parts parts)
      : parts_(std::move(parts)),
        block_limit_(parts_.delta_ms),
        retry_timer_(parts_.context),
        build_timer_(parts_.context) {}

  /// Builds a block on the requested parent, if the pool has valid envelopes or `heartbeat` is set. Returns true if the
  /// result was delivered to consensus. Returns false if building is delayed to batch more envelopes; the callback
  /// Parts::build_now then runs when the delay ends.
  bool build(const consensus::BuildRequest& request, bool heartbeat);
  /// Stores the record and envelope ids that a leader sent for a block. A repeated proposal from that leader is
  /// ignored.
  void add(const Digest& block, consensus::ValidatorIndex leader, std::string record_leaf,
           std::vector<Digest> envelope_ids);
  /// Verifies a proposal, and delivers the result to consensus once the parent and all envelopes are available.
  void verify(const consensus::VerifyRequest& request);
  /// Retries every pending verification. Call it when a block or envelopes have arrived.
  void retry();
  /// Writes the record and envelope ids of a stored proposal to `out`. Returns false if the block is unknown.
  bool encode(const Digest& block, v1::Proposal& out) const;
  /// Returns the parent of a stored proposal whose envelopes are all in the pool, and otherwise nullopt.
  [[nodiscard]] std::optional<Digest> parent_if_complete(const Digest& block) const;

  /// The envelopes of a proposal.
  struct Envelopes {
    std::vector<Digest> ids;
    std::unordered_set<Digest, DigestHash> missing;  ///< the ids that the verification waits for
  };
  /// Returns the envelopes of the newest proposal whose verification is waiting for missing envelopes, or null if there
  /// is none.
  [[nodiscard]] Envelopes* newest_incomplete();

  /// Drops the proposals that are more than one block below the final height.
  void forget_decided();
  void clear() { proposals_.clear(); }
  void stop();

 private:
  // Proposals are keyed by leader as well as block, because a Byzantine leader can send wrong envelope ids for another
  // leader's block.
  struct Key {
    Digest block;
    consensus::ValidatorIndex leader{};
    friend auto operator<=>(const Key&, const Key&) = default;
  };
  struct Entry {
    std::string record_leaf;
    Envelopes envelopes;
    std::optional<consensus::VerifyRequest> verify;  // set while consensus waits for the result
    bool awaits_envelopes{};                         // true if the current verification found envelopes missing
    std::optional<Digest> missing_envelope;          // one envelope that was missing at the last full scan
    std::optional<TimeMs> gossip_due;                // set while the verification waits for gossip; steady time
    std::uint64_t order{};
  };
  bool delay_for_batching(const consensus::BuildRequest& request);
  void remember(const Key& key, Entry entry);
  [[nodiscard]] std::size_t envelopes_max() const;
  void try_verify(const Key& key);
  bool collect_envelopes(const Key& key, Entry& entry, std::vector<EnvelopePtr>& envelopes);
  void request_from_leader(const Key& key, const std::vector<Digest>& ids) const;
  void retry_after(std::int64_t wait_ms);
  void respond_to_verify(Entry& entry, bool valid);

  Parts parts_;
  std::map<Key, Entry> proposals_;
  std::uint64_t order_{};
  BlockLimit block_limit_;
  Timer retry_timer_;
  std::optional<SteadyTime> retry_at_;  // the expiry of `retry_timer_`, while it runs
  Timer build_timer_;
  View delayed_view_;  // the last view whose block was delayed for batching
};

}  // namespace kimberlite::runtime
