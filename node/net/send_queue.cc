#include "node/net/send_queue.h"

#include <algorithm>
#include <utility>

#include "proto/base/assert.h"

namespace kimberlite::net {
namespace {

void append_header(std::string& out, std::size_t length, Segment kind) {
  const auto header = frame_header(length, kind);
  out.append(header.data(), header.size());
}

Segment piece_kind(Priority priority, bool is_last) {
  if (priority == Priority::kEnvelope) return is_last ? Segment::kLastEnvelopePiece : Segment::kEnvelopePiece;
  return is_last ? Segment::kLastCatchUpPiece : Segment::kCatchUpPiece;
}

}  // namespace

std::size_t SendQueue::bytes_max(Priority priority) {
  constexpr std::array<std::size_t, kPriorities> kBytesMax{kVoteQueueBytesMax, kProposalQueueBytesMax,
                                                           kEnvelopeQueueBytesMax, kCatchUpQueueBytesMax};
  return kBytesMax[index(priority)];
}

void SendQueue::reset(Protocol protocol) {
  protocol_ = protocol;
  for (Lane& lane : lanes_) {
    const std::uint64_t dropped = lane.dropped;
    lane = Lane();
    lane.dropped = dropped;
  }
  unfinished_.reset();
  window_ = BulkWindow();
  receipt_bytes_ = 0;
}

void SendQueue::push(Priority priority, std::shared_ptr<const std::string> payload) {
  KIMBERLITE_ASSERT(payload && !payload->empty(), "a queued message is not empty");
  Lane& lane = lanes_[index(priority)];
  // An oversized payload should be impossible. Drop it instead of asserting, in case a peer finds a way to cause one.
  if (payload->size() > kFrameBytesMax) {
    ++lane.dropped;
    return;
  }
  if (lane.contents.contains(*payload)) return;
  const std::size_t limit = bytes_max(priority);
  if (priority != Priority::kCatchUp) {
    while (lane.bytes + payload->size() > limit && !lane.frames.empty()) {
      lane.bytes -= lane.frames.front()->size();
      lane.contents.erase(*lane.frames.front());
      lane.frames.pop_front();
      ++lane.dropped;
    }
  }
  if (lane.bytes + payload->size() > limit) {
    ++lane.dropped;
    return;
  }
  lane.bytes += payload->size();
  if (payload->size() >= kMergedPayloadBytesMin) lane.contents.insert(*payload);
  lane.frames.push_back(std::move(payload));
}

std::size_t SendQueue::Lane::start() {
  if (!started) {
    started = std::move(frames.front());
    frames.pop_front();
    written = 0;
  }
  return started->size() - written;
}

void SendQueue::Lane::write(std::string& out, std::size_t count) {
  out.append(*started, written, count);
  written += count;
  bytes -= count;
  if (written < started->size()) return;
  contents.erase(*started);
  started.reset();
}

void SendQueue::append_receipt(std::string& out) {
  if (receipt_bytes_ < kReceiptBytesMin) return;
  const std::size_t confirmed = std::min(receipt_bytes_, kWindowBytesMax);
  append_header(out, confirmed, Segment::kReceipt);
  receipt_bytes_ -= confirmed;
}

bool SendQueue::append_piece(std::string& out, std::size_t bytes_max, TimeMs now) {
  const bool has_envelopes = bytes(Priority::kEnvelope) > 0;
  const bool is_catch_up = bytes(Priority::kCatchUp) > 0 && (!has_envelopes || last_piece_ == Priority::kEnvelope);
  const Priority priority = is_catch_up ? Priority::kCatchUp : Priority::kEnvelope;
  Lane& lane = lanes_[index(priority)];
  const std::size_t left = lane.start();
  const std::size_t free_bytes = window_.free_bytes(has_envelopes ? kWindowBytesMin : kCatchUpWindowBytesMin, now);
  // Wait for a receipt instead of spending a packet on a few bytes.
  if (free_bytes < std::min(left, kReceiptBytesMin)) return false;
  const std::size_t count = std::min({left, free_bytes, bytes_max});
  append_header(out, count, piece_kind(priority, count == left));
  lane.write(out, count);
  window_.sent(count, now);
  last_piece_ = priority;
  return true;
}

void SendQueue::fill(std::string& out, std::size_t out_bytes_max, TimeMs now) {
  while (out.size() < out_bytes_max) {
    const std::size_t space = out_bytes_max - out.size();
    if (unfinished_) {
      Lane& lane = lanes_[index(*unfinished_)];
      lane.write(out, std::min(space, lane.start()));
      if (!lane.started) unfinished_.reset();
      continue;
    }
    append_receipt(out);
    auto* const lane = std::ranges::find_if(lanes_, [](const Lane& candidate) { return candidate.bytes > 0; });
    if (lane == lanes_.end()) return;
    const auto priority = static_cast<Priority>(lane - lanes_.begin());
    if (protocol_ == Protocol::kPaced && priority >= Priority::kEnvelope) {
      if (!append_piece(out, space, now)) return;
    } else {
      append_header(out, lane->start(), Segment::kFrame);
      unfinished_ = priority;
    }
  }
}

Result<void> SendQueue::on_flow(const FlowReport& report, TimeMs now) {
  receipt_bytes_ += report.received;
  return window_.confirmed(report.confirmed, now);
}

}  // namespace kimberlite::net
