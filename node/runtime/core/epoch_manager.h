// EpochManager moves the node from one epoch to the next (rule 21 of consensus/README.md), and handles peers that are
// in a different epoch. A peer that is behind gets the certificate that closed its epoch. A peer that is ahead is asked
// for the certificate that closed ours. Only the core thread may use this class.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "consensus/types.h"
#include "node/net/peer_network.h"
#include "node/runtime/blocks/execution.h"
#include "node/runtime/blocks/submissions.h"
#include "node/runtime/peers/checkpoints.h"
#include "node/runtime/peers/membership.h"
#include "node/runtime/peers/peer_connections.h"
#include "node/runtime/peers/peer_inbox.h"
#include "node/runtime/platform/metrics.h"
#include "node/runtime/platform/timer.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite::runtime {

/// Maximum number of frames buffered per peer for the next epoch. The oldest frame is dropped first.
inline constexpr std::size_t kNextEpochFramesMax = 8;
/// Minimum interval between replies to a peer that keeps sending messages for one epoch that is not the current one. It
/// also limits the replies to the requests of a peer that is not a validator.
inline constexpr std::int64_t kOtherEpochIntervalMs = 250;

class EpochManager {
 public:
  /// The manager's dependencies. Every referenced object must outlive the manager.
  struct Parts {
    const Execution& execution;
    Membership& membership;  ///< the current validators and peers; no other class modifies them
    PeerConnections& connections;
    Checkpoints& checkpoints;
    Metrics& metrics;
    boost::asio::io_context& context;
    std::int64_t delta_ms{};  ///< the consensus timeout unit
    /// Starts consensus in a new epoch. Called after `membership` has changed and before buffered frames are replayed.
    std::function<void()> start_consensus;
    /// Returns the newest view that consensus has finalized in the current epoch.
    std::function<View()> final_view;
    /// Passes a frame back to the inbox, to be verified against the current epoch's validators.
    std::function<void(std::size_t peer, std::shared_ptr<const net::Frame>)> replay_frame;
    std::function<void(std::size_t peer, const consensus::QuorumCertificate&)> send_certificate;
    /// Checks whether a peer's finalization from a past epoch proves a fork. Not called for the block that closed that
    /// epoch in the local log.
    std::function<void(std::size_t peer, const OtherEpochFrame&)> check_for_fork;
  };
  explicit EpochManager(Parts parts) : parts_(std::move(parts)), announce_timer_(parts_.context) {}

  /// Registers the initial peers with the network. REQUIRES: `connections` is open.
  void start() { register_peers(); }
  /// Cancels the pending announcement of a new epoch, if there is one.
  void stop() { announce_timer_.cancel(); }

  /// If the newest stored block closed the current epoch, enters the next epoch and returns true. Otherwise returns
  /// false, and only updates the peer list with the nodes that wait to become validators. Call it after every commit.
  bool advance();
  /// Accepts the newest validators in `epochs` as peers, if their epoch is later than the current one.
  void admit_later_validators(const EpochSets& epochs);

  /// Applies the settings `peers` and `peer_keys`. An open connection is kept, and the next one uses the new address.
  void configure_peers(std::map<std::string, std::string> addresses, std::map<std::string, PublicKey> keys);

  /// Handles a consensus message that the inbox did not verify because it belongs to another epoch. Messages of the
  /// next epoch are buffered until that epoch begins.
  void on_other_epoch_frame(std::size_t peer, OtherEpochFrame frame);
  /// Sends the peer the certificate that closed the previous epoch. Does nothing in the first epoch.
  void announce_epoch(std::size_t peer) const;
  /// Requests the newest finalization of the current epoch from every peer that is known to have reached that epoch.
  void request_finalizations() const;
  /// Rate-limits replies to one peer. Returns true if a reply about `epoch` may be sent now, and records that reply. A
  /// reply is allowed if kOtherEpochIntervalMs has passed since the previous one, or if it concerns a later epoch.
  bool acquire_reply_slot(std::size_t peer, Epoch epoch);

  /// Records that the peer has reached at least `epoch`.
  void record_peer_epoch(std::size_t peer, Epoch epoch);
  /// Returns the highest epoch seen in the peer's messages on the current connection, or 0 if there was none.
  [[nodiscard]] Epoch peer_epoch(std::size_t peer) const;
  /// Drops the peer's recorded epoch and buffered frames. Call it when the peer connects or disconnects.
  void reset_peer(std::size_t peer) { peers_[peer] = {}; }

 private:
  struct PeerEpochState {
    Epoch highest;        // the highest epoch seen in the peer's messages
    Epoch replied_epoch;  // the epoch of the last out-of-epoch message that got a reply
    SteadyTime replied_at;
    std::deque<std::shared_ptr<const net::Frame>> next_epoch_frames;
  };

  void register_peers();
  void note_departed_peers();
  void schedule_announcement();
  void buffer_for_next_epoch(std::size_t peer, std::shared_ptr<const net::Frame> frame);
  void replay_buffered_frames();
  void request_closing_certificate(std::size_t peer) const;
  void send_closing_certificate(std::size_t peer, Epoch epoch) const;
  [[nodiscard]] Epoch current_epoch() const { return parts_.membership.epoch(); }

  Parts parts_;
  std::map<std::size_t, PeerEpochState> peers_;
  Timer announce_timer_;
};

}  // namespace kimberlite::runtime
