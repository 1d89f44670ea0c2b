// RangeFetch downloads a range of the log from several peers in parallel. The range is split into segments, which are
// returned in log order. Each response carries the Merkle peaks before its leaves and a consistency proof to the
// certified root (RFC 6962), so it is verified on its own. A Byzantine peer is therefore identified immediately, and
// other peers' responses stay usable, even late ones. Only the core thread may use this class.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/runtime/peers/peer_inbox.h"
#include "node/runtime/platform/timer.h"
#include "node/runtime/sync/fetch_pacer.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"

namespace kimberlite::runtime {

/// Number of leaves per segment. A segment is parsed as a whole, and a leaf of up to 60 kB takes ten times as much
/// memory when parsed.
inline constexpr std::uint64_t kSegmentLeaves = 256;
/// Maximum number of segments that are in flight or buffered. FetchPacer decides how many are requested at once.
inline constexpr std::size_t kSegmentsMax = 16;
/// Maximum number of outstanding segment requests per peer.
inline constexpr std::size_t kSegmentsPerPeerMax = 2;
/// Maximum bytes of buffered leaves. Above it, no new segments are started.
inline constexpr std::size_t kSegmentBytesMax = 64 * 1024 * 1024;
/// Initial and maximum backoff: the time for which a peer that timed out gets no requests. The backoff doubles each
/// time the peer times out while others respond. It ends early if the peer responds in time, or if no other peer is
/// available.
inline constexpr std::int64_t kRangeBackoffMs = 10'000;
inline constexpr std::int64_t kRangeBackoffMaxMs = 320'000;

/// Verifies that the leaves in `range` belong to a Merkle log whose size is `range.target` and whose root is `root`.
/// Thread-safe. Fails with:
/// - MALFORMED if the number of peaks is wrong;
/// - PROOF_TRUNCATED if there are no leaves;
/// - FIELD_OUT_OF_RANGE if the leaves go beyond the end of that log;
/// - an error of verify_consistency.
Result<void> verify_range(const LogRangeFrame& range, const Digest& root);

class RangeFetch {
 public:
  struct Parts {
    std::function<void(std::size_t peer, LogIndex first, std::uint64_t count, LogSize target)> request;
    /// Called when a peer's response fails verification.
    std::function<void(std::size_t peer, const Error& why)> punish;
    std::function<std::vector<std::size_t>()> connected_peers;
    /// Called when pop_segment() has a segment to return.
    std::function<void()> ready;
  };
  RangeFetch(boost::asio::io_context& core, Parts parts);

  /// Starts fetching the leaves from index `first` to the end of a log. `target` is the size of that log, and `root` is
  /// its Merkle root. Cancels any earlier fetch.
  void start(LogIndex first, LogSize target, const Digest& root);
  void stop();
  /// Handles a peer's response. Ignores responses that were not requested.
  void on_range(std::size_t peer, LogRangeFrame range);
  /// Removes and returns the leaves of the next segment, in log order. Returns nullopt if that segment is incomplete or
  /// the fetch is finished.
  std::optional<std::vector<std::string>> pop_segment();
  /// Returns true once pop_segment() has returned every leaf up to the target.
  [[nodiscard]] bool finished() const { return next_taken_ == target_.value; }

 private:
  using Time = NodeClock::time_point;
  struct Segment {
    LogIndex first;
    std::uint64_t count{};
    std::vector<std::string> leaves;            // the verified leaves received so far
    std::optional<std::size_t> requested_from;  // the peer with the outstanding request, if any
    Time requested_at;
    // Maps each peer that was asked for the missing leaves to the time of the first request to that peer. Only these
    // peers' responses are accepted, even after a timeout. Cleared when leaves arrive.
    std::map<std::size_t, Time> first_requested_at;

    [[nodiscard]] bool complete() const { return leaves.size() == count; }
    [[nodiscard]] LogIndex first_missing() const { return LogIndex{first.value + leaves.size()}; }
  };
  struct PeerState {
    std::size_t in_flight{};  // the number of outstanding segment requests
    Time last_requested_at;
    Time backoff_until;
    std::int64_t backoff_ms{};  // the length of the last backoff; reset by a full response
  };
  /// Starts a backoff, during which the peer is avoided. If the flag `longer` is true, the backoff lasts twice as long
  /// as the previous one.
  static void back_off(PeerState& peer, bool longer);
  void send_requests();
  void add_segments();
  void request_segment(Segment& segment, std::size_t peer);
  /// Stops waiting for the segment's outstanding request. A late response is still accepted.
  void release_request(Segment& segment);
  static bool is_full_response(const Segment& segment, const LogRangeFrame& range);
  void accept_response(Segment& segment, std::size_t peer, LogRangeFrame range);
  [[nodiscard]] std::optional<std::size_t> choose_peer() const;
  void arm_timer();
  void on_timer();

  Timer timer_;
  Parts parts_;
  LogSize target_;
  Digest root_;
  std::uint64_t next_segment_start_{};  // the first leaf not yet assigned to a segment
  std::uint64_t next_taken_{};          // the first leaf that pop_segment() has not returned
  std::deque<Segment> segments_;
  std::size_t bytes_{};  // the total size of the buffered leaves
  std::map<std::size_t, PeerState> peers_;
  FetchPacer pacer_{kSegmentsMax};
  std::set<std::size_t> byzantine_peers_;
};

}  // namespace kimberlite::runtime
