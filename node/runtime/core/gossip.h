// Gossip sends the envelopes of this node's clients to its peers, only as fast as the links drain. Envelopes wait in
// the pool, and leave in batches that take about as long as a view. A batch starts when a quorum has taken
// the last one, so all validators get an envelope at about the same time, and slow peers delay only themselves. Signers
// take turns in a batch, so an import does not delay other users. Only the core thread may use this class.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <unordered_set>
#include <utility>
#include <vector>

#include "node/runtime/blocks/pool.h"
#include "node/runtime/blocks/submissions.h"
#include "node/runtime/peers/membership.h"
#include "node/runtime/peers/peer_connections.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/timer.h"
#include "proto/messages/envelope.h"

namespace kimberlite::runtime {

/// Minimum interval between batches. After an idle period, the first envelope is sent immediately.
inline constexpr std::int64_t kGossipIntervalMs = 10;
/// Limits on the size at which a batch is complete. Each batch causes a block, whose votes cost about 600 bytes per
/// peer, so smaller batches would waste a thin link.
inline constexpr std::size_t kGossipBatchBytesMin = 2 * 1024;
inline constexpr std::size_t kGossipBatchBytesMax = 1024 * 1024;
/// The time that a batch should take, in percent of Δ, the bound on message delay. A leader that gets it last can then
/// still propose within its timeout of 2Δ.
inline constexpr std::int64_t kGossipBatchDeltaPercent = 150;
/// The next batch starts after this many Δ in any case, so that hung peers cannot stop the gossip to the others. After
/// such a pause, batches start small again.
inline constexpr std::int64_t kGossipPauseDeltasMax = 10;
/// While no quorum is connected, envelopes are released only until this many are pending. The node then reports that it
/// is stuck, but has no backlog that would take the place of other signers' envelopes when the connections return.
inline constexpr std::size_t kPendingWithoutQuorumMax = 32;
/// A signer gets no further envelope admitted while it has this many waiting, and the oldest has waited this long.
inline constexpr std::size_t kBacklogEnvelopesMax = 256;
inline constexpr std::int64_t kBacklogWaitMaxMs = 10'000;
/// An offer ends at this total size of its envelopes.
inline constexpr std::size_t kOfferBytesMax = 16 * 1024;

class Gossip {
 public:
  /// Dependencies. Every referenced object must outlive this one.
  struct Parts {
    const PeerConnections& connections;
    const Membership& membership;
    Pool& pool;
    boost::asio::io_context& context;
    std::int64_t delta_ms{};
    /// Returns whether this node votes, and so offers its pending envelopes to late leaders.
    std::function<bool()> votes;
    /// Called when a batch has been sent, and its envelopes have become work for consensus.
    std::function<void()> released;
  };
  explicit Gossip(Parts parts) : parts_(std::move(parts)), timer_(parts_.context) {}

  /// Holds a client's envelope until it is its turn. REQUIRES: the envelope is in the pool.
  void add(EnvelopePtr envelope);
  /// Like add(), for a client's envelope that was already pending. If it came from a peer, it is on its way to everyone
  /// or will be offered, so only a node that makes no offers gossips it.
  void add_known(EnvelopePtr envelope);
  /// Records that a peer has the envelope. If it is held, the same reasoning releases it without gossip.
  void seen_at_peer(const Digest& id);
  /// Returns true if the links are too slow to admit another envelope of this signer (see kBacklogEnvelopesMax).
  [[nodiscard]] bool is_backlogged(const PublicKey& signer) const;
  /// Sends the peer the gossip that it may have missed, because this node may hold the only copy of an envelope.
  void connected(std::size_t peer);
  void disconnected(std::size_t peer) { peers_.erase(peer); }
  /// Names the oldest pending envelopes to a peer.
  void offer(std::size_t peer);
  /// Sends the requested envelopes, up to the size of a block, except for those that are still in the send queue.
  void respond(std::size_t peer, const std::vector<Digest>& ids);
  void stop();

 private:
  struct Held {
    EnvelopePtr envelope;
    SteadyTime since;
    std::uint64_t arrival{};
  };
  using Ids = std::unordered_set<Digest, DigestHash>;  // never iterated
  struct Peer {
    bool is_slow{};                        // it had not taken the last batch when the next one started
    std::deque<EnvelopePtr> waiting = {};  // released, but not in the send queue yet
    Ids waiting_ids = {};                  // those of `waiting`, except for envelopes that a request has moved ahead
    Ids queued = {};                       // put into the send queue since it was last seen empty

    void add(EnvelopePtr envelope);
  };
  void schedule(SteadyTime at);
  void run();
  [[nodiscard]] bool has_backlog(std::size_t peer) const;
  [[nodiscard]] bool has_drained(std::size_t index, const Peer& peer) const;
  bool is_batch_due(SteadyTime now);
  void adapt_batch_size(SteadyTime now);
  [[nodiscard]] std::vector<EnvelopePtr> take_batch();
  void release_batch(SteadyTime now);
  void forget_sent(std::size_t index, Peer& peer) const;
  void feed(std::size_t index, Peer& peer) const;

  Parts parts_;
  std::map<PublicKey, std::deque<Held>> held_;  // by signer; no queue is empty
  PublicKey last_signer_;                       // the last one that had a turn
  std::uint64_t arrivals_{};
  std::map<std::size_t, Peer> peers_;
  std::size_t batch_bytes_{kGossipBatchBytesMin};
  bool last_batch_was_full_{};
  SteadyTime last_batch_at_{};
  std::optional<SteadyTime> quorum_drained_at_;  // for the last batch
  SteadyTime last_run_at_{};
  Timer timer_;
  std::optional<SteadyTime> due_at_;  // set while run() is scheduled
  bool stopped_{};
};

}  // namespace kimberlite::runtime
