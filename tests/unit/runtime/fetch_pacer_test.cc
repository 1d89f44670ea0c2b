// Tests of how FetchPacer adapts the request window and the timeout.
#include "node/runtime/sync/fetch_pacer.h"

#include <gtest/gtest.h>

namespace kimberlite::runtime {
namespace {

using std::chrono::milliseconds;

constexpr std::size_t kMost = 16;

class FetchPacerTest : public ::testing::Test {
 protected:
  // Simulates a request whose response arrives `after` later. Returns true if that was within the timeout.
  bool respond_after(milliseconds after) {
    const auto asked = now;
    now += after;
    return pace.on_response(asked, now);
  }
  // Simulates a request that times out while no other response arrives.
  void time_out() {
    const auto asked = now;
    now += pace.timeout();
    pace.on_timeout(asked);
  }

  FetchPacer pace{kMost};
  FetchPacer::Time now{std::chrono::hours(1)};
};

TEST_F(FetchPacerTest, WindowGrowsWithEachResponseUpToItsLimit) {
  EXPECT_EQ(pace.window(), kInitialWindow);
  for (std::size_t i = 0; i < 3 * kMost; ++i) EXPECT_TRUE(respond_after(milliseconds(5)));
  EXPECT_EQ(pace.window(), kMost);
  EXPECT_EQ(pace.timeout(), milliseconds(kResponseTimeoutMinMs));
  EXPECT_EQ(FetchPacer(2).window(), 2U);
}

TEST_F(FetchPacerTest, TimeoutsHalveTheWindowAndExtendTheTimeout) {
  for (int i = 0; i < 10; ++i) time_out();
  EXPECT_EQ(pace.window(), 2U) << "a single silent peer could explain the timeouts";
  EXPECT_EQ(pace.timeout(), milliseconds(kBackoffTimeoutMaxMs));
  respond_after(milliseconds(5));
  for (int i = 0; i < 10; ++i) time_out();
  EXPECT_EQ(pace.window(), 1U) << "a response showed that the peer is reachable";
  FetchPacer one(1);
  one.on_timeout(now);
  EXPECT_EQ(one.window(), 1U);
}

TEST_F(FetchPacerTest, TimeoutIsTwiceTheMedianLatency) {
  time_out();
  const auto few = pace.window();
  EXPECT_FALSE(respond_after(milliseconds(5'000)));
  EXPECT_EQ(pace.timeout(), milliseconds(10'000));
  EXPECT_EQ(pace.window(), few) << "the response was late";
  EXPECT_TRUE(respond_after(milliseconds(5'000)));
  EXPECT_EQ(pace.window(), few + 1);
  respond_after(milliseconds(60'000));
  respond_after(milliseconds(60'000));
  EXPECT_EQ(pace.timeout(), milliseconds(kResponseTimeoutMaxMs));
}

// Byzantine peers control the latency of a third of the responses.
TEST_F(FetchPacerTest, SlowMinorityDoesNotRaiseTheTimeout) {
  for (int i = 0; i < 30; ++i) {
    respond_after(milliseconds(5));
    respond_after(milliseconds(5));
    respond_after(pace.timeout());
    EXPECT_EQ(pace.timeout(), milliseconds(kResponseTimeoutMinMs)) << i;
  }
}

// If other peers respond promptly, a timeout does not indicate a slow link.
TEST_F(FetchPacerTest, OneUnresponsivePeerDoesNotShrinkTheWindow) {
  for (std::size_t i = 0; i < kMost; ++i) respond_after(milliseconds(5));
  const auto asked = now;
  respond_after(milliseconds(5));
  pace.on_timeout(asked);
  EXPECT_EQ(pace.window(), kMost);
  EXPECT_EQ(pace.timeout(), milliseconds(kResponseTimeoutMinMs));
  time_out();
  EXPECT_EQ(pace.window(), kMost / 2) << "no peer responds any more";
}

// If all responses are slow, a timeout indicates a saturated link even though responses still arrive.
TEST_F(FetchPacerTest, TimeoutOnASlowLinkShrinksTheWindow) {
  for (std::size_t i = 0; i < kMost; ++i) respond_after(milliseconds(3'000));
  ASSERT_EQ(pace.timeout(), milliseconds(6'000));
  const auto before = pace.window();
  const auto asked = now;
  respond_after(milliseconds(3'000));
  pace.on_timeout(asked);
  EXPECT_LT(pace.window(), before);
}

TEST_F(FetchPacerTest, OneFastResponseResetsTheTimeout) {
  for (int i = 0; i < 10; ++i) time_out();
  respond_after(milliseconds(1));
  EXPECT_EQ(pace.timeout(), milliseconds(kResponseTimeoutMinMs));
}

}  // namespace
}  // namespace kimberlite::runtime
