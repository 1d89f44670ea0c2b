#include "node/runtime/sync/range_fetch.h"

#include <algorithm>
#include <bit>
#include <chrono>
#include <tuple>
#include <utility>

#include "node/runtime/peers/range_response.h"
#include "proto/log/merkle_log.h"

namespace kimberlite::runtime {
namespace {

constexpr std::int64_t kTickMs = 250;

std::size_t bytes_of(const std::vector<std::string>& leaves) {
  std::size_t bytes = 0;
  for (const auto& leaf : leaves) bytes += leaf.size();
  return bytes;
}

}  // namespace

Result<void> verify_range(const LogRangeFrame& range, const Digest& root) {
  if (range.before.size() != static_cast<std::size_t>(std::popcount(range.first.value)))
    return fail(Reason::MALFORMED, "log_range.before",
                "a peer sent log entries with the wrong number of hashes for the earlier part of the log (one is "
                "required for each set bit of first_index)",
                "The peer is faulty or runs an incompatible release.");
  if (range.leaves.empty())
    return fail(Reason::PROOF_TRUNCATED, "log_range.leaves",
                "a peer's response lacks the log entry at index " + std::to_string(range.first.value),
                "If this repeats, notify the peer's operator.");
  CompactRange extended(LogSize{range.first.value}, range.before);
  for (const auto& leaf : range.leaves) extended.append(leaf_hash(leaf));
  if (extended.size() > range.target)
    return fail(Reason::FIELD_OUT_OF_RANGE, "log_range.leaves",
                "a peer sent log entries beyond the end of the log that this node is downloading",
                "The peer is faulty or runs an incompatible release.");
  return verify_consistency(extended.size(), extended.root(), range.target, root, range.consistency);
}

RangeFetch::RangeFetch(boost::asio::io_context& core, Parts parts) : timer_(core), parts_(std::move(parts)) {}

void RangeFetch::start(LogIndex first, LogSize target, const Digest& root) {
  target_ = target;
  root_ = root;
  next_segment_start_ = next_taken_ = first.value;
  segments_.clear();
  bytes_ = 0;
  for (auto& [peer, state] : peers_) state.in_flight = 0;
  byzantine_peers_.clear();
  send_requests();
  arm_timer();
}

void RangeFetch::stop() {
  timer_.cancel();
  segments_.clear();
  target_ = LogSize{};
  next_segment_start_ = next_taken_ = 0;
}

void RangeFetch::add_segments() {
  while (segments_.size() < kSegmentsMax && bytes_ < kSegmentBytesMax && next_segment_start_ < target_.value) {
    const std::uint64_t count = std::min(kSegmentLeaves, target_.value - next_segment_start_);
    segments_.push_back({LogIndex{next_segment_start_}, count, {}, std::nullopt, {}, {}});
    next_segment_start_ += count;
  }
}

// Chooses the peer with the fewest outstanding requests. Ties go to the least recently used peer, so that unresponsive
// peers do not always come first. If all peers are in backoff, chooses the one whose backoff ends first; otherwise
// peers in backoff are skipped.
std::optional<std::size_t> RangeFetch::choose_peer() const {
  const Time now = NodeClock::now();
  std::optional<std::size_t> best;
  std::tuple<Time, std::size_t, Time> least;
  bool any_available = false;
  for (const std::size_t peer : parts_.connected_peers()) {
    if (byzantine_peers_.contains(peer)) continue;
    const auto known = peers_.find(peer);
    const PeerState state = known == peers_.end() ? PeerState{} : known->second;
    const bool available = state.backoff_until <= now;
    any_available = any_available || available;
    if (state.in_flight >= kSegmentsPerPeerMax) continue;
    const std::tuple rank{available ? Time{} : state.backoff_until, state.in_flight, state.last_requested_at};
    if (best && rank >= least) continue;
    best = peer;
    least = rank;
  }
  if (best && any_available && std::get<0>(least) != Time{}) return std::nullopt;
  return best;
}

void RangeFetch::send_requests() {
  add_segments();
  auto in_flight = static_cast<std::size_t>(
      std::ranges::count_if(segments_, [](const Segment& segment) { return segment.requested_from.has_value(); }));
  for (auto& segment : segments_) {
    if (in_flight >= pacer_.window()) return;
    if (segment.complete() || segment.requested_from) continue;
    ++in_flight;
    const auto peer = choose_peer();
    if (!peer) return;
    request_segment(segment, *peer);
  }
}

void RangeFetch::request_segment(Segment& segment, std::size_t peer) {
  segment.requested_from = peer;
  segment.requested_at = NodeClock::now();
  segment.first_requested_at.try_emplace(peer, segment.requested_at);
  ++peers_[peer].in_flight;
  peers_[peer].last_requested_at = segment.requested_at;
  parts_.request(peer, segment.first_missing(), segment.count - segment.leaves.size(), target_);
}

void RangeFetch::back_off(PeerState& peer, bool longer) {
  const Time now = NodeClock::now();
  if (peer.backoff_until > now) return;  // already backing off for another segment
  peer.backoff_ms = std::clamp(longer ? 2 * peer.backoff_ms : peer.backoff_ms, kRangeBackoffMs, kRangeBackoffMaxMs);
  peer.backoff_until = now + std::chrono::milliseconds(peer.backoff_ms);
}

void RangeFetch::release_request(Segment& segment) {
  PeerState& peer = peers_[*segment.requested_from];
  --peer.in_flight;
  segment.requested_from.reset();
}

void RangeFetch::on_range(std::size_t peer, LogRangeFrame range) {
  if (range.target != target_) return;  // a late response to an earlier fetch
  const auto segment = std::ranges::find_if(segments_, [&](const Segment& one) {
    return one.first_requested_at.contains(peer) && one.first_missing() == range.first && !one.complete();
  });
  if (segment == segments_.end()) return;
  Result<void> verified = verify_range(range, root_);
  if (verified && range.leaves.size() > segment->count - segment->leaves.size())
    verified =
        fail(Reason::FIELD_OUT_OF_RANGE, "log_range.leaves", "a peer sent more log entries than this node requested",
             "The peer is faulty or runs an incompatible release.");
  if (!verified) {
    if (segment->requested_from == peer) release_request(*segment);
    byzantine_peers_.insert(peer);
    parts_.punish(peer, verified.error());
    return send_requests();
  }
  // Discard a partial response if another peer may still send the whole segment. Accepting it would move the first
  // missing index, and the other peer's response would then no longer match.
  if (segment->first_requested_at.size() > 1 && !is_full_response(*segment, range)) {
    back_off(peers_[peer], true);
    segment->first_requested_at.erase(peer);
    if (segment->requested_from == peer) release_request(*segment);
    return send_requests();
  }
  accept_response(*segment, peer, std::move(range));
  const bool first_is_complete = segments_.front().complete();
  send_requests();
  if (first_is_complete) parts_.ready();
}

// Returns true if the response has all requested leaves, or fills at least half of the size limit. Honest peers always
// send that much; a peer that sends less would stall the download.
bool RangeFetch::is_full_response(const Segment& segment, const LogRangeFrame& range) {
  return range.leaves.size() == segment.count - segment.leaves.size() || bytes_of(range.leaves) >= kRangeBytesMax / 2;
}

// Appends the response's leaves to the segment. REQUIRES: the response has been verified.
void RangeFetch::accept_response(Segment& segment, std::size_t peer, LogRangeFrame range) {
  if (!is_full_response(segment, range)) {
    back_off(peers_[peer], true);
  } else {
    peers_[peer].backoff_ms = 0;
    if (pacer_.on_response(segment.first_requested_at.at(peer), NodeClock::now())) peers_[peer].backoff_until = Time{};
  }
  if (segment.requested_from)
    release_request(segment);  // The outstanding request may be another peer's, and is now redundant.
  segment.first_requested_at.clear();
  bytes_ += bytes_of(range.leaves);
  std::ranges::move(range.leaves, std::back_inserter(segment.leaves));
}

std::optional<std::vector<std::string>> RangeFetch::pop_segment() {
  if (segments_.empty() || !segments_.front().complete()) return std::nullopt;
  auto leaves = std::move(segments_.front().leaves);
  next_taken_ += segments_.front().count;
  segments_.pop_front();
  bytes_ -= bytes_of(leaves);
  if (finished()) timer_.cancel();
  send_requests();
  return leaves;
}

void RangeFetch::arm_timer() {
  timer_.expires_after(std::chrono::milliseconds(kTickMs));
  timer_.async_wait([this](const boost::system::error_code& error) {
    if (!error && !finished()) on_timer();
  });
}

void RangeFetch::on_timer() {
  const Time now = NodeClock::now();
  const auto peers = parts_.connected_peers();
  std::optional<Time> oldest;  // the send time of the oldest request that timed out
  for (auto& segment : segments_) {
    if (!segment.requested_from) continue;
    const bool gone = !std::ranges::contains(peers, *segment.requested_from);
    if (!gone && now - segment.requested_at < pacer_.timeout()) continue;
    if (gone)
      segment.first_requested_at.erase(*segment.requested_from);  // a disconnected peer will never respond
    else
      oldest = std::min(oldest.value_or(segment.requested_at), segment.requested_at);
    back_off(peers_[*segment.requested_from], pacer_.got_response_since(segment.requested_at));
    release_request(segment);
  }
  if (oldest) pacer_.on_timeout(*oldest);
  send_requests();
  arm_timer();
}

}  // namespace kimberlite::runtime
