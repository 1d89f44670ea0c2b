#include "node/runtime/sync/range_fetch.h"

#include <algorithm>
#include <bit>
#include <chrono>
#include <tuple>
#include <utility>

#include "node/runtime/peers/range_answer.h"
#include "proto/merkle_log.h"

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
    return fail(Reason::MALFORMED, "log_range.before", "not one peak for each bit of first_index");
  if (range.leaves.empty())
    return fail(Reason::PROOF_TRUNCATED, "log_range.leaves", "no leaf at " + std::to_string(range.first.value));
  CompactRange extended(LogSize{range.first.value}, range.before);
  for (const auto& leaf : range.leaves) extended.append(leaf_hash(leaf));
  if (extended.size() > range.target) return fail(Reason::FIELD_OUT_OF_RANGE, "log_range.leaves", "beyond the target");
  return verify_consistency(extended.size(), extended.root(), range.target, root, range.consistency);
}

RangeFetch::RangeFetch(boost::asio::io_context& core, Parts parts) : timer_(core), parts_(std::move(parts)) {}

void RangeFetch::start(LogIndex first, LogSize target, const Digest& root) {
  target_ = target;
  root_ = root;
  next_cut_ = next_taken_ = first.value;
  segments_.clear();
  bytes_ = 0;
  for (auto& [peer, state] : peers_) state.asked = 0;
  liars_.clear();
  ask();
  arm_timer();
}

void RangeFetch::stop() {
  timer_.cancel();
  segments_.clear();
  target_ = LogSize{};
  next_cut_ = next_taken_ = 0;
}

void RangeFetch::add_segments() {
  while (segments_.size() < kSegmentsMax && bytes_ < kSegmentBytesMax && next_cut_ < target_.value) {
    const std::uint64_t count = std::min(kSegmentLeaves, target_.value - next_cut_);
    segments_.push_back({LogIndex{next_cut_}, count, {}, std::nullopt, {}, {}});
    next_cut_ += count;
  }
}

// Chooses the peer with the fewest outstanding requests, and among equals the least recently used, so that unresponsive
// peers do not always come first. A peer in backoff is chosen only if all peers are, starting with the backoff that
// ends first.
std::optional<std::size_t> RangeFetch::choose_peer() const {
  const Time now = NodeClock::now();
  std::optional<std::size_t> best;
  std::tuple<Time, std::size_t, Time> least;
  bool somebody_is_awake = false;
  for (const std::size_t peer : parts_.connected_peers()) {
    if (liars_.contains(peer)) continue;
    const auto known = peers_.find(peer);
    const PeerState state = known == peers_.end() ? PeerState{} : known->second;
    const bool awake = state.rests_until <= now;
    somebody_is_awake = somebody_is_awake || awake;
    if (state.asked >= kSegmentsPerPeerMax) continue;
    const std::tuple rank{awake ? Time{} : state.rests_until, state.asked, state.asked_last};
    if (best && rank >= least) continue;
    best = peer;
    least = rank;
  }
  if (best && somebody_is_awake && std::get<0>(least) != Time{}) return std::nullopt;
  return best;
}

void RangeFetch::ask() {
  add_segments();
  auto asked = static_cast<std::size_t>(
      std::ranges::count_if(segments_, [](const Segment& segment) { return segment.asked.has_value(); }));
  for (auto& segment : segments_) {
    if (asked >= pace_.asked_max()) return;
    if (segment.complete() || segment.asked) continue;
    ++asked;
    const auto peer = choose_peer();
    if (!peer) return;
    ask_for(segment, *peer);
  }
}

void RangeFetch::ask_for(Segment& segment, std::size_t peer) {
  segment.asked = peer;
  segment.asked_at = NodeClock::now();
  segment.first_asked.try_emplace(peer, segment.asked_at);
  ++peers_[peer].asked;
  peers_[peer].asked_last = segment.asked_at;
  parts_.request(peer, segment.wanted(), segment.count - segment.leaves.size(), target_);
}

void RangeFetch::rest(PeerState& peer, bool longer) {
  const Time now = NodeClock::now();
  if (peer.rests_until > now) return;  // already backing off for another segment
  peer.rest_ms = std::clamp(longer ? 2 * peer.rest_ms : peer.rest_ms, kRangeRestMs, kRangeRestMaxMs);
  peer.rests_until = now + std::chrono::milliseconds(peer.rest_ms);
}

void RangeFetch::pass_over(Segment& segment) {
  PeerState& peer = peers_[*segment.asked];
  --peer.asked;
  segment.asked.reset();
}

void RangeFetch::on_range(std::size_t peer, LogRangeFrame range) {
  if (range.target != target_) return;  // a late response to an earlier fetch
  const auto segment = std::ranges::find_if(segments_, [&](const Segment& one) {
    return one.first_asked.contains(peer) && one.wanted() == range.first && !one.complete();
  });
  if (segment == segments_.end()) return;
  Result<void> verified = verify_range(range, root_);
  if (verified && range.leaves.size() > segment->count - segment->leaves.size())
    verified = fail(Reason::FIELD_OUT_OF_RANGE, "log_range.leaves", "more than was asked for");
  if (!verified) {
    if (segment->asked == peer) pass_over(*segment);
    liars_.insert(peer);
    parts_.punish(peer, verified.error());
    return ask();
  }
  // Discard a partial response if another peer may still send the whole segment. Accepting it would invalidate that
  // peer's response.
  if (segment->first_asked.size() > 1 && !is_in_full(*segment, range)) {
    rest(peers_[peer], true);
    segment->first_asked.erase(peer);
    if (segment->asked == peer) pass_over(*segment);
    return ask();
  }
  take_answer(*segment, peer, std::move(range));
  const bool first_is_complete = segments_.front().complete();
  ask();
  if (first_is_complete) parts_.ready();
}

// Returns true if the response has all requested leaves, or fills at least half of the size limit. Honest peers always
// send that much; a peer that sends less would stall the download.
bool RangeFetch::is_in_full(const Segment& segment, const LogRangeFrame& range) {
  return range.leaves.size() == segment.count - segment.leaves.size() || bytes_of(range.leaves) >= kRangeBytesMax / 2;
}

// Appends the response's leaves to the segment. REQUIRES: the response has been verified.
void RangeFetch::take_answer(Segment& segment, std::size_t peer, LogRangeFrame range) {
  if (!is_in_full(segment, range)) {
    rest(peers_[peer], true);
  } else {
    peers_[peer].rest_ms = 0;
    if (pace_.answered(segment.first_asked.at(peer), NodeClock::now())) peers_[peer].rests_until = Time{};
  }
  if (segment.asked) pass_over(segment);  // The outstanding request may be another peer's, and is now redundant.
  segment.first_asked.clear();
  bytes_ += bytes_of(range.leaves);
  std::ranges::move(range.leaves, std::back_inserter(segment.leaves));
}

std::optional<std::vector<std::string>> RangeFetch::take() {
  if (segments_.empty() || !segments_.front().complete()) return std::nullopt;
  auto leaves = std::move(segments_.front().leaves);
  next_taken_ += segments_.front().count;
  segments_.pop_front();
  bytes_ -= bytes_of(leaves);
  if (finished()) timer_.cancel();
  ask();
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
    if (!segment.asked) continue;
    const bool gone = std::ranges::find(peers, *segment.asked) == peers.end();
    if (!gone && now - segment.asked_at < pace_.wait()) continue;
    if (gone)
      segment.first_asked.erase(*segment.asked);  // a disconnected peer will never respond
    else
      oldest = std::min(oldest.value_or(segment.asked_at), segment.asked_at);
    rest(peers_[*segment.asked], pace_.answered_since(segment.asked_at));
    pass_over(segment);
  }
  if (oldest) pace_.passed_over(*oldest);
  ask();
  arm_timer();
}

}  // namespace kimberlite::runtime
