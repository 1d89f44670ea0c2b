// BodyFetch downloads the bodies of certified blocks that this node lacks. It tries one peer at a time, starting with
// those that voted for the block, until it gets a valid body. The block is executed as soon as its parent is available.
// Only the core thread may use this class.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "consensus/actions.h"
#include "node/runtime/blocks/execution.h"
#include "node/runtime/blocks/pool.h"
#include "node/runtime/blocks/undecided_bodies.h"
#include "node/runtime/peers/membership.h"
#include "node/runtime/peers/peer_connections.h"
#include "node/runtime/peers/peer_inbox.h"
#include "node/runtime/platform/metrics.h"
#include "node/runtime/platform/timer.h"

namespace kimberlite::runtime {

/// Timeout after which a block is requested from the next peer. Each further peer gets twice as long to respond, up
/// to kFetchTimeoutsPerPeerMax, because the responses of all peers share a link that may be thin.
inline constexpr std::int64_t kFetchTimeoutMs = 500;
inline constexpr std::size_t kFetchTimeoutsPerPeerMax = 8;
/// A peer counts as busy for this long after it has sent many envelopes. Its responses would wait behind its gossip, so
/// it is asked last. While any peer is busy, the first timeout is already the longest: a second copy of the block would
/// delay the gossip, and the next block would be incomplete too.
inline constexpr std::int64_t kBusyPeerMs = 8'000;
/// If consensus does not request a block again, its fetch is abandoned after (kFetchRoundsMin + the number of connected
/// peers) timeouts.
inline constexpr std::size_t kFetchRoundsMin = 8;

class BodyFetch {
 public:
  /// Dependencies. Every referenced object must outlive this one.
  struct Parts {
    const PeerConnections& connections;
    const Membership& membership;
    Execution& execution;
    UndecidedBodies& bodies;
    Pool& pool;
    Metrics& metrics;
    /// Called when a requested block has been executed.
    std::function<void(const ExecutedPtr& block)> executed;
    std::function<void(std::size_t peer, const Error& why)> punish;
    /// Returns the block's parent if this node has the block's proposal and all its envelopes, and otherwise nullopt.
    std::function<std::optional<Digest>(const Digest& block)> parent_if_complete;
  };
  BodyFetch(Parts parts, boost::asio::io_context& context) : parts_(std::move(parts)), timer_(context) {}

  /// Starts or renews the fetch of a block. Returns true if a downloaded block was executed; the caller should then
  /// retry the blocks that wait for a parent.
  bool fetch(const consensus::FetchBlock& request);
  /// Handles a body from a peer, and ignores it if it was not requested. Returns true if a block was executed.
  bool on_body(std::size_t peer, BlockFrame body);
  /// Executes the downloaded blocks whose parents have become available. Returns true if any block was executed.
  bool execute_waiting();
  /// Sends one request for a finalized block, on behalf of catch-up. Each value of `attempt` selects a different peer.
  void request_finalized_block(const consensus::QuorumCertificate& finalization, std::size_t attempt);
  /// Records that the peer delivered a block, so that it is tried first for the next one.
  void prefer_peer(std::size_t peer) { last_peer_ = peer; }
  /// Records that the peer has sent a full batch of gossip, so that it is busy (kBusyPeerMs).
  void note_busy(std::size_t peer);
  /// Cancels the fetches of blocks that have become final.
  void forget_decided();
  void clear() { fetches_.clear(); }
  void stop() { timer_.cancel(); }

 private:
  struct Fetch {
    std::vector<consensus::ValidatorIndex> voters;
    std::size_t attempts{};
    std::size_t timeouts_granted{};   // to the last attempt
    std::size_t timeouts_left{};      // until the next attempt
    std::size_t rounds{};             // timeouts since consensus last requested the block
    std::set<std::size_t> requested;  // peers with an outstanding request; bodies from others are ignored
    std::set<std::size_t> refused;    // peers that sent an invalid body
    std::optional<BlockFrame> body;   // the downloaded body, while it waits for its parent
    std::size_t body_from{};          // the peer that sent `body`
  };
  bool fetch_parent(const BlockFrame& body, const std::vector<consensus::ValidatorIndex>& voters);
  [[nodiscard]] bool is_busy(std::size_t peer) const;
  [[nodiscard]] bool needs_download(const Digest& block) const;
  void request_body(const Digest& block);
  void send_request(std::size_t peer, const Digest& block) const;
  [[nodiscard]] std::optional<std::size_t> choose_peer(const std::vector<consensus::ValidatorIndex>& voters,
                                                       const std::set<std::size_t>& refused, std::size_t attempt) const;
  void arm_timer();
  bool try_execute(const Digest& digest);
  void refuse(const Digest& digest, std::size_t peer, const Error& why);

  Parts parts_;
  std::map<Digest, Fetch> fetches_;
  std::optional<std::size_t> last_peer_;                     // the last peer that delivered a block
  std::map<std::size_t, NodeClock::time_point> busy_until_;  // by peer
  Timer timer_;
  bool timer_armed_{};
};

}  // namespace kimberlite::runtime
