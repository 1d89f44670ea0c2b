// Tests of fetching a log range from honest, slow, partial and Byzantine peers. catch_up_test.cc covers executing the
// leaves, and node_test.cc covers whole nodes.
#include "node/runtime/sync/range_fetch.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <map>

#include "proto/log/merkle_log.h"
#include "tests/unit/runtime/fast_forward_time.h"

namespace kimberlite::runtime {
namespace {

/// An in-memory log that builds the range responses of an honest node.
class Log {
 public:
  explicit Log(std::uint64_t size) {
    for (std::uint64_t i = 0; i < size; ++i) append("leaf " + std::to_string(i));
  }

  [[nodiscard]] LogSize size() const { return range_.size(); }
  [[nodiscard]] Digest root() const { return range_.root(); }
  [[nodiscard]] const std::vector<std::string>& leaves() const { return leaves_; }
  [[nodiscard]] LogRangeFrame response(LogIndex first, std::uint64_t count) const {
    const NodeReader read = [this](unsigned level, std::uint64_t index) -> Result<Digest> {
      return nodes_.at({level, index});
    };
    LogRangeFrame out{first, size(), *log_peaks(LogSize{first.value}, read), {}, {}};
    const auto from = leaves_.begin() + static_cast<std::ptrdiff_t>(first.value);
    out.leaves.assign(from, from + static_cast<std::ptrdiff_t>(count));
    out.consistency = *consistency_proof(LogSize{first.value + count}, size(), read);
    return out;
  }

 private:
  void append(std::string leaf) {
    range_.append(leaf_hash(leaf),
                  [this](unsigned level, std::uint64_t index, const Digest& hash) { nodes_[{level, index}] = hash; });
    leaves_.push_back(std::move(leaf));
  }

  CompactRange range_;
  std::vector<std::string> leaves_;
  std::map<std::pair<unsigned, std::uint64_t>, Digest> nodes_;
};

struct Request {
  std::size_t peer;
  LogIndex first;
  std::uint64_t count;
};

/// A RangeFetch whose requests the test responds to.
class RangeFetchTest : public ::testing::Test {
 protected:
  RangeFetchTest() : fetch(core_, parts()) {}

  void start(std::vector<std::size_t> connected, LogIndex first = {}) {
    peers = std::move(connected);
    fetch.start(first, log.size(), log.root());
  }
  /// Responds to requests, oldest first, until none remain. If `make` returns nullopt, that request gets no response.
  void respond_to_all(const std::function<std::optional<LogRangeFrame>(const Request&)>& make) {
    while (!requests.empty()) {
      const Request request = requests.front();
      requests.erase(requests.begin());
      if (auto answer = make(request)) fetch.on_range(request.peer, *std::move(answer));
      drain();
    }
  }
  void respond_honestly() {
    respond_to_all([this](const Request& request) { return log.response(request.first, request.count); });
  }
  void drain() {
    while (auto leaves = fetch.pop_segment()) std::ranges::move(*leaves, std::back_inserter(taken));
  }
  /// Runs timer ticks until a request is sent, or until a tick limit is reached.
  void run_until_requested() {
    constexpr int kTicksMax = 480;
    for (int tick = 0; tick < kTicksMax && requests.empty(); ++tick) {
      core_.restart();
      core_.run_one();
    }
  }
  /// Responds correctly to each request after `delay`, until the fetch finishes. Returns false if it never finishes.
  bool respond_after_delay(
      const std::function<NodeClock::duration()>& delay,
      const std::function<bool(const Request&)>& answers = [](const Request&) { return true; }) {
    constexpr int kStepsMax = 100'000;
    for (int step = 0; step < kStepsMax && !fetch.finished(); ++step) {
      for (const Request& request : std::exchange(requests, {})) {
        ++request_count;
        if (!answers(request)) continue;
        const auto timer = std::make_shared<Timer>(core_, NodeClock::now() + delay());
        timer->async_wait([this, request, timer](const auto&) {
          fetch.on_range(request.peer, log.response(request.first, request.count));
        });
      }
      core_.restart();
      core_.run_one();
      drain();
    }
    return fetch.finished();
  }
  void expect_all() const {
    EXPECT_TRUE(fetch.finished());
    EXPECT_EQ(taken, log.leaves());
  }

 private:
  RangeFetch::Parts parts() {
    return {.request = [this](std::size_t peer, LogIndex first, std::uint64_t count,
                              LogSize) { requests.push_back({peer, first, count}); },
            .punish = [this](std::size_t peer, const Error& why) { punished[peer] = why.reason; },
            .connected_peers = [this] { return peers; },
            .ready = [this] { ++ready_calls; }};
  }
  boost::asio::io_context core_;

 protected:
  Log log{kSegmentLeaves * 40 + 77};
  std::vector<std::size_t> peers;
  std::vector<Request> requests;
  std::map<std::size_t, Reason> punished;
  std::vector<std::string> taken;
  int ready_calls = 0;
  int request_count = 0;
  RangeFetch fetch;
};

TEST_F(RangeFetchTest, FetchesInParallelAndReturnsLeavesInOrder) {
  start({0, 1, 2});
  ASSERT_EQ(requests.size(), kInitialWindow);
  std::ranges::reverse(requests);
  std::size_t most = 0;
  respond_to_all([&](const Request& request) {
    most = std::max(most, requests.size() + 1);
    return log.response(request.first, request.count);
  });
  expect_all();
  EXPECT_EQ(most, 3 * kSegmentsPerPeerMax);
  EXPECT_GT(ready_calls, 0);
  EXPECT_TRUE(punished.empty());
}

TEST_F(RangeFetchTest, BeginsInTheMiddle) {
  constexpr std::uint64_t kFirst = 1'234;
  start({0}, LogIndex{kFirst});
  respond_honestly();
  EXPECT_TRUE(fetch.finished());
  EXPECT_EQ(taken, std::vector(log.leaves().begin() + kFirst, log.leaves().end()));
}

TEST_F(RangeFetchTest, NothingToFetchIsFinished) {
  start({0}, LogIndex{log.size().value});
  EXPECT_TRUE(fetch.finished());
  EXPECT_TRUE(requests.empty());
}

TEST_F(RangeFetchTest, ReassemblesPartialResponses) {
  start({0, 1});
  respond_to_all([this](const Request& request) {
    return log.response(request.first, std::min<std::uint64_t>(request.count, 500));
  });
  expect_all();
}

TEST_F(RangeFetchTest, BoundsTheSegmentsBufferedBehindAMissingOne) {
  start({0, 1, 2, 3, 4, 5, 6, 7, 8, 9});
  std::optional<Request> first;
  respond_to_all([&](const Request& request) -> std::optional<LogRangeFrame> {
    EXPECT_LT(request.first.value, kSegmentsMax * kSegmentLeaves);
    if (request.first.value > 0) return log.response(request.first, request.count);
    first = request;
    return std::nullopt;
  });
  EXPECT_TRUE(taken.empty());
  fetch.on_range(first->peer, log.response(first->first, first->count));
  drain();
  EXPECT_EQ(taken.size(), kSegmentsMax * kSegmentLeaves);
  respond_honestly();
  expect_all();
}

using Tamper = std::function<void(LogRangeFrame&)>;
struct RangeCorruption {
  const char* name;
  Tamper tamper;
};

TEST_F(RangeFetchTest, DetectsEachCorruptResponseAndKeepsValidSegments) {
  const std::vector<RangeCorruption> corruptions = {
      {"a leaf altered", [](LogRangeFrame& frame) { frame.leaves[3] += "!"; }},
      {"a leaf left out", [](LogRangeFrame& frame) { frame.leaves.erase(frame.leaves.begin()); }},
      {"two leaves in another order", [](LogRangeFrame& frame) { std::swap(frame.leaves[0], frame.leaves[1]); }},
      {"no leaves", [](LogRangeFrame& frame) { frame.leaves.clear(); }},
      {"more leaves than asked for",
       [this](LogRangeFrame& frame) { frame = log.response(frame.first, frame.leaves.size() + 1); }},
      {"another peak", [](LogRangeFrame& frame) { frame.before.front() = leaf_hash("other"); }},
      {"a peak too few", [](LogRangeFrame& frame) { frame.before.pop_back(); }},
      {"a proof cut short", [](LogRangeFrame& frame) { frame.consistency.pop_back(); }},
      {"another proof", [](LogRangeFrame& frame) { frame.consistency.back() = leaf_hash("other"); }},
  };
  constexpr std::size_t kByzantinePeer = 1;
  for (const RangeCorruption& corruption : corruptions) {
    SCOPED_TRACE(corruption.name);
    taken.clear();
    punished.clear();
    requests.clear();
    start({0, kByzantinePeer, 2});
    std::map<std::uint64_t, int> asked;
    respond_to_all([&](const Request& request) {
      ++asked[request.first.value];
      auto answer = log.response(request.first, request.count);
      if (request.peer == kByzantinePeer && request.first.value > 0) corruption.tamper(answer);
      return answer;
    });
    expect_all();
    ASSERT_TRUE(punished.contains(kByzantinePeer));
    EXPECT_EQ(punished.size(), 1U);
    // Only the Byzantine peer's segments, at most two, are requested twice.
    EXPECT_LE(std::ranges::count_if(asked, [](const auto& one) { return one.second > 1; }), 2);
  }
}

TEST_F(RangeFetchTest, BacksOffFromAnUnresponsivePeer) {
  constexpr std::size_t kSilent = 0;
  start({kSilent, 1});
  const auto answer = [this](const Request& request) -> std::optional<LogRangeFrame> {
    if (request.peer == kSilent) return std::nullopt;
    return log.response(request.first, request.count);
  };
  respond_to_all(answer);
  EXPECT_FALSE(fetch.finished());
  run_until_requested();
  EXPECT_FALSE(requests.empty());
  EXPECT_TRUE(std::ranges::none_of(requests, [](const Request& request) { return request.peer == kSilent; }));
  respond_to_all(answer);
  expect_all();
  EXPECT_TRUE(punished.empty()) << "a timeout is not evidence of misbehaviour";
}

// Every response takes longer than the initial timeout, and must be accepted anyway.
TEST_F(RangeFetchTest, AcceptsLateResponses) {
  const FastForwardTime time;
  start({0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11});
  ASSERT_TRUE(respond_after_delay([] { return std::chrono::milliseconds(3'000); }));
  expect_all();
  EXPECT_TRUE(punished.empty());
  EXPECT_LT(request_count, 2 * 41) << "few of the 41 segments are requested twice";
}

TEST_F(RangeFetchTest, AcceptsALateResponseAfterRetryingWithAnotherPeer) {
  const FastForwardTime time;
  start({0, 1, 2, 3, 4, 5, 6, 7});
  const auto first = std::exchange(requests, {});
  run_until_requested();
  ASSERT_FALSE(requests.empty());
  ASSERT_EQ(requests.front().first, LogIndex{});
  EXPECT_NE(requests.front().peer, first.front().peer);
  fetch.on_range(first.front().peer, log.response(first.front().first, first.front().count));
  drain();
  EXPECT_EQ(taken.size(), kSegmentLeaves);
  const Request second = requests.front();
  fetch.on_range(second.peer, log.response(second.first, second.count));
  drain();
  EXPECT_EQ(taken.size(), kSegmentLeaves) << "leaves that were already received are ignored";
  respond_honestly();
  expect_all();
  EXPECT_TRUE(punished.empty());
}

// The first third of the peers never respond. They may be Byzantine, or just behind.
TEST_F(RangeFetchTest, UnresponsivePeersDoNotStallTheDownload) {
  for (const std::size_t silent : {1U, 7U, 28U}) {
    SCOPED_TRACE(silent);
    const FastForwardTime time;
    peers.clear();
    taken.clear();
    for (std::size_t peer = 0; peer < 3 * silent; ++peer) peers.push_back(peer);
    start(peers);
    const auto begun = NodeClock::now();
    ASSERT_TRUE(respond_after_delay([] { return std::chrono::milliseconds(200); },
                                    [silent](const Request& request) { return request.peer >= silent; }));
    expect_all();
    EXPECT_LT(NodeClock::now() - begun, std::chrono::seconds(20));
  }
}

TEST_F(RangeFetchTest, LatePartialResponseDoesNotInvalidateAFullOne) {
  const FastForwardTime time;
  start({0, 1, 2, 3, 4, 5, 6, 7});
  const Request late = requests.front();
  requests.clear();
  run_until_requested();
  const Request asked = requests.front();
  ASSERT_EQ(asked.first, late.first);
  ASSERT_NE(asked.peer, late.peer);
  fetch.on_range(late.peer, log.response(late.first, 1));
  fetch.on_range(asked.peer, log.response(asked.first, asked.count));
  drain();
  EXPECT_EQ(taken.size(), kSegmentLeaves);
}

// A timely response with a single leaf must not invalidate another peer's late but complete response.
TEST_F(RangeFetchTest, TimelyPartialResponseDoesNotInvalidateALateFullOne) {
  const FastForwardTime time;
  start({0, 1, 2, 3, 4, 5, 6, 7});
  const Request late = requests.front();
  requests.clear();
  run_until_requested();
  const Request partial_responder = requests.front();
  ASSERT_EQ(partial_responder.first, late.first);
  ASSERT_NE(partial_responder.peer, late.peer);
  fetch.on_range(partial_responder.peer, log.response(partial_responder.first, 1));
  fetch.on_range(late.peer, log.response(late.first, late.count));
  drain();
  EXPECT_EQ(taken.size(), kSegmentLeaves);
  respond_honestly();
  expect_all();
}

// All responses share one slow link, so they arrive one after another.
TEST_F(RangeFetchTest, AvoidsDuplicateRequestsOnASlowLink) {
  const FastForwardTime time;
  constexpr std::chrono::milliseconds kOneAnswer{5'000};
  start({0, 1, 2});
  NodeClock::time_point link_free_at = NodeClock::now();
  ASSERT_TRUE(respond_after_delay([&] {
    link_free_at = std::max(link_free_at, NodeClock::now()) + kOneAnswer;
    return link_free_at - NodeClock::now();
  }));
  expect_all();
  EXPECT_LT(request_count, 2 * 41);
}

// A peer that sends one valid leaf per timely response would stall the whole download on its segment.
TEST_F(RangeFetchTest, BacksOffFromAPeerThatTricklesLeaves) {
  constexpr std::size_t kPartialResponder = 0;
  start({kPartialResponder, 1});
  int asked = 0;
  respond_to_all([&](const Request& request) {
    asked += request.peer == kPartialResponder ? 1 : 0;
    return log.response(request.first, request.peer == kPartialResponder ? 1 : request.count);
  });
  expect_all();
  EXPECT_LE(asked, static_cast<int>(kSegmentsPerPeerMax));
  EXPECT_TRUE(punished.empty()) << "the peer sent only valid data";
}

TEST_F(RangeFetchTest, IgnoresUnsolicitedResponses) {
  start({0, 1});
  const Request request = requests.front();
  fetch.on_range(7, log.response(request.first, request.count));
  fetch.on_range(request.peer, log.response(LogIndex{request.first.value + 5}, 10));
  const Log other(5'000);
  fetch.on_range(request.peer, other.response(LogIndex{}, 10));
  drain();
  EXPECT_TRUE(taken.empty());
  EXPECT_TRUE(punished.empty());
  respond_honestly();
  expect_all();
}

}  // namespace
}  // namespace kimberlite::runtime
