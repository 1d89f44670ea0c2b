// SnapshotSync creates the store of a new node. It downloads the newest certified state snapshot in chunks from several
// peers. Then it downloads the log up to that snapshot, verifying hashes instead of executing blocks.
//
// No peer is trusted. The epoch links lead from the genesis document to the validators that finalized the snapshot's
// block. That block's record contains the log root and the state root, against which every range and chunk is verified.
//
// The log comes last because every node can serve it, even after the snapshot is no longer offered. This also avoids
// downloading a log for a snapshot whose chunks never arrive. After a crash, the import resumes. Only the event loop's
// thread may use this class.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "consensus/types.h"
#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/platform/timer.h"
#include "node/runtime/sync/fetch_pacer.h"
#include "node/runtime/sync/range_fetch.h"
#include "proto/genesis/genesis.h"
#include "proto/validators/epoch_chain.h"
#include "storage/store_import.h"

namespace kimberlite::runtime {

/// How long to wait for more snapshot offers after the first one arrives.
inline constexpr std::int64_t kOfferWaitMs = 1'000;
/// Intervals for requesting a snapshot offer again. The first applies to a peer that made no offer, and the second to a
/// peer that offered a snapshot other than the chosen one. The second is longer because an offer can be as large as a
/// chunk.
inline constexpr std::int64_t kOfferIntervalMs = 2'000;
inline constexpr std::int64_t kOtherOfferIntervalMs = 30'000;
/// An incomplete snapshot is abandoned if no connected peer has offered it for this long.
inline constexpr std::int64_t kSnapshotLostMs = 10'000;
/// An incomplete snapshot is abandoned if its download has made no progress for this long. Other peers' offers are then
/// preferred.
inline constexpr std::int64_t kSnapshotStuckMs = 60'000;
/// The download of a snapshot that only one peer offers is abandoned after this long, if other snapshots are on offer.
/// This keeps a Byzantine peer from stalling the sync forever. The limit doubles with each retry of the same peer, so
/// that a slow but honest peer eventually succeeds.
inline constexpr std::int64_t kSoleOfferTimeoutMs = 600'000;
/// After this many abandoned downloads, a peer's offer no longer keeps the node from executing the log instead.
inline constexpr int kOfferFailuresMax = 3;
/// How long a peer gets no chunk requests after one has timed out.
inline constexpr std::int64_t kChunkBackoffMs = 10'000;
/// Maximum number of outstanding chunk requests, per peer and in total.
inline constexpr std::size_t kChunksPerPeerMax = 2;
inline constexpr std::size_t kChunksInFlightMax = 16;

class SnapshotSync {
 public:
  struct Parts {
    std::function<void(std::size_t peer, const v1::PeerMessage& message)> send;
    /// Called when a peer sends malformed data or data that fails verification.
    std::function<void(std::size_t peer, const Error& why)> punish;
    std::function<std::vector<std::size_t>()> connected_peers;
    /// Called with the current validator set, once the epoch links have been verified.
    std::function<void(const ValidatorSet& validators)> validators;
    /// Called once, when the store is complete or the disk has failed.
    std::function<void(Result<void>)> done;
  };
  /// `genesis` and `import` must outlive this object.
  SnapshotSync(const GenesisDocument& genesis, storage::StoreImport& import, boost::asio::io_context& core,
               Parts parts);

  void start();
  void peer_connected(std::size_t peer);
  void receive(std::size_t peer, const v1::PeerMessage& message);
  /// Returns true if the state is complete, or if a peer with fewer than kOfferFailuresMax failures offers a snapshot.
  [[nodiscard]] bool can_expect_snapshot() const;

 private:
  using Time = NodeClock::time_point;
  struct Offer {
    storage::SnapshotManifest manifest;
    BlockHeader header;
    Digest block;
    consensus::QuorumCertificate finalization;
    Time came_at;
  };
  struct PendingRequest {
    std::size_t peer{};
    Time at;
  };
  void arm_timer();
  void on_timer();
  void on_offer(std::size_t peer, const v1::SnapshotOffer& message);
  void on_links(std::size_t peer, const v1::EpochLinks& message);
  void on_chunk(std::size_t peer, const v1::StateChunk& message);
  void request_offers();
  void choose_target();
  void restart_link_download();
  void request_links();
  void finish_link_download();
  [[nodiscard]] Result<void> verify_target() const;
  [[nodiscard]] bool is_target(const Offer& offer) const;
  [[nodiscard]] bool should_abandon_target() const;
  [[nodiscard]] bool sole_offer_timed_out() const;
  void begin_import();
  void drop_target(const std::optional<Error>& fault);
  void request_chunks();
  [[nodiscard]] std::optional<std::size_t> choose_peer() const;
  [[nodiscard]] std::vector<std::size_t> offering_peers() const;
  [[nodiscard]] bool is_connected(std::size_t peer) const;
  void expire_link_request();
  void expire_chunk_requests();
  /// Returns when the chunk was first requested from this peer, or nullopt if no response is expected from it.
  [[nodiscard]] std::optional<Time> first_request_time(std::uint32_t chunk, std::size_t peer) const;
  void fetch_log();
  void take_leaves();
  void finish(Result<void> result);
  void log_waiting();
  void log_progress();

  const GenesisDocument& genesis_;
  storage::StoreImport& import_;
  Parts parts_;
  RangeFetch fetch_;
  Timer timer_;

  std::map<std::size_t, Offer> offers_;
  Time first_offer_at_;
  Time offers_requested_at_;
  std::optional<Offer> target_;
  Time target_offered_at_;               // the last time that a connected peer offered the target
  Time progress_at_;                     // the last time that the target's download made progress
  std::map<std::size_t, int> failures_;  // per peer, how many downloads of its offers were not completed
  Time chosen_at_;
  std::vector<std::string> links_;  // the verified epoch links, serialised
  EpochSets sets_;                  // the validator sets that `links_` proves
  std::optional<PendingRequest> link_request_;
  std::size_t link_attempts_{};
  std::size_t longest_walk_{};  // the most epoch links verified in one attempt for this target
  bool fetching_{};             // true once the target is verified and the import has begun
  std::set<std::uint32_t> missing_chunks_;
  std::map<std::uint32_t, PendingRequest> chunk_requests_;
  std::map<std::uint32_t, std::map<std::size_t, Time>>
      // For each missing chunk, when it was first requested from each peer. Includes requests that timed out.
      first_requested_at_;
  std::pair<Digest, unsigned> requested_snapshot_;  // the block and chunk depth that `first_requested_at_` refers to
  std::map<std::size_t, Time> last_requested_at_;   // the time of each peer's last chunk request
  FetchPacer pacer_{kChunksInFlightMax};
  FetchPacer links_pacer_{1};
  std::map<std::size_t, Time> backoff_until_;
  std::set<std::size_t> byzantine_peers_;
  Time logged_at_;
  bool finished_{};
};

}  // namespace kimberlite::runtime
