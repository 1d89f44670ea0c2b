// Tests the pacing of bulk data, with two send queues on a modelled link whose router queues without limit.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "node/net/frame.h"
#include "node/net/send_queue.h"
#include "tests/world/must.h"

namespace kimberlite::net {
namespace {

constexpr std::size_t kBulkFrameBytes = 100'000;

class ModelledPath {
 public:
  ModelledPath(Protocol protocol, std::int64_t bytes_per_ms, std::int64_t distance_ms)
      : bytes_per_ms_(bytes_per_ms), distance_ms_(distance_ms), ends_{End(protocol), End(protocol)} {}

  void set_rate(std::int64_t bytes_per_ms) { bytes_per_ms_ = bytes_per_ms; }

  struct Figures {
    std::int64_t vote_ms_max{};
    std::size_t bulk_bytes{};
  };
  /// Keeps the bulk queue filled, and sends a vote every 100 ms.
  Figures run(Priority bulk, std::int64_t duration_ms) {
    Figures figures;
    const std::int64_t start_ms = now_ms_;
    for (; now_ms_ < start_ms + duration_ms; ++now_ms_) {
      SendQueue& queue = ends_[0].queue;
      if (queue.bytes(bulk) < kBulkFrameBytes) {
        auto frame = std::to_string(now_ms_) + std::string(kBulkFrameBytes, '.');
        queue.push(bulk, std::make_shared<const std::string>(std::move(frame)));
      }
      if (now_ms_ % 100 == 0) {
        queue.push(Priority::kVote, std::make_shared<const std::string>("vote"));
        votes_.push_back(now_ms_);
      }
      step(ends_[0], ends_[1], figures);
      step(ends_[1], ends_[0], figures);
      if (!votes_.empty() && votes_.front() >= start_ms)
        figures.vote_ms_max = std::max(figures.vote_ms_max, now_ms_ - votes_.front());
    }
    return figures;
  }

 private:
  struct End {
    explicit End(Protocol protocol) : decoder(kFrameBytesMax, protocol) { queue.reset(protocol); }
    SendQueue queue;
    FrameDecoder decoder;
    std::deque<std::pair<std::int64_t, std::string>> in_transit;  // with the time of arrival
    std::int64_t free_at_us{};
  };

  void step(End& from, End& to, Figures& figures) {
    // Like TCP, keep about a mebibyte in transit at most.
    while (from.in_transit.size() < 256) {
      std::string packet;
      from.queue.fill(packet, 4096, TimeMs{now_ms_});
      if (packet.empty()) break;
      from.free_at_us = std::max(from.free_at_us, now_ms_ * 1000) + std::ssize(packet) * 1000 / bytes_per_ms_;
      from.in_transit.emplace_back(from.free_at_us / 1000 + distance_ms_, std::move(packet));
    }
    for (; !from.in_transit.empty() && from.in_transit.front().first <= now_ms_; from.in_transit.pop_front()) {
      std::string_view input = from.in_transit.front().second;
      figures.bulk_bytes += &from == &ends_[0] ? input.size() : 0;
      while (const auto payload = to.decoder.next(input).value())
        if (*payload == "vote") votes_.pop_front();
    }
    ASSERT_TRUE(to.queue.on_flow(to.decoder.take_flow(), TimeMs{now_ms_}));
  }

  std::int64_t bytes_per_ms_;
  std::int64_t distance_ms_;
  std::array<End, 2> ends_;
  std::deque<std::int64_t> votes_;  // the sending times of those that have not arrived
  std::int64_t now_ms_{};
};

TEST(Pacing, BulkDataFillsALinkWithoutDelayingVotes) {
  constexpr std::int64_t kWindowGrowthMs = 5'000;
  constexpr std::int64_t kDurationMs = 20'000;
  for (const Priority bulk : {Priority::kEnvelope, Priority::kCatchUp}) {
    for (const auto& [bytes_per_ms, distance_ms] : {std::pair(25, 0), {25, 100}, {125, 300}, {1'000, 100}}) {
      SCOPED_TRACE(std::to_string(bytes_per_ms) + " kB/s, " + std::to_string(distance_ms) + " ms");
      ModelledPath path(Protocol::kPaced, bytes_per_ms, distance_ms);
      EXPECT_LT(path.run(bulk, kWindowGrowthMs).vote_ms_max - distance_ms, 900);
      const auto figures = path.run(bulk, kDurationMs);
      EXPECT_LT(figures.vote_ms_max - distance_ms, 900);
      EXPECT_GT(figures.bulk_bytes, static_cast<std::size_t>(bytes_per_ms * kDurationMs * 90 / 100));
    }
  }
}

TEST(Pacing, WholeFramesDelayVotes) {
  EXPECT_GT(ModelledPath(Protocol::kWholeFrames, 25, 100).run(Priority::kCatchUp, 30'000).vote_ms_max, 10'000);
}

TEST(Pacing, TheWindowFollowsALinkThatBecomesThin) {
  ModelledPath path(Protocol::kPaced, 250, 50);
  path.run(Priority::kEnvelope, 5'000);
  path.set_rate(25);
  path.run(Priority::kEnvelope, 10'000);
  const auto figures = path.run(Priority::kEnvelope, 5'000);
  EXPECT_GT(figures.vote_ms_max, 0);
  EXPECT_LT(figures.vote_ms_max, 900);
}

TEST(Pacing, EnvelopesDoNotStarveCatchUpData) {
  SendQueue queue;
  queue.reset(Protocol::kPaced);
  for (const Priority bulk : {Priority::kEnvelope, Priority::kCatchUp})
    queue.push(bulk, std::make_shared<const std::string>(kBulkFrameBytes, '.'));
  std::string out;
  queue.fill(out, kReceiptBytesMin, TimeMs{});
  queue.fill(out, 2 * kReceiptBytesMin, TimeMs{});
  EXPECT_LT(queue.bytes(Priority::kEnvelope), kBulkFrameBytes);
  EXPECT_LT(queue.bytes(Priority::kCatchUp), kBulkFrameBytes);
}

TEST(Pacing, AReceiptForMoreThanWasSentIsRefused) {
  SendQueue queue;
  queue.reset(Protocol::kPaced);
  queue.push(Priority::kEnvelope, std::make_shared<const std::string>(100, 'e'));
  std::string out;
  queue.fill(out, 1000, TimeMs{});
  EXPECT_TRUE(queue.on_flow({.confirmed = 60}, TimeMs{}));
  EXPECT_EQ(test::error_of(queue.on_flow({.confirmed = 41}, TimeMs{})).field, "frame.receipt");
}

}  // namespace
}  // namespace kimberlite::net
