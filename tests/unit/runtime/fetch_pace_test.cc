// Tests of how FetchPacer adapts the request window and the timeout.
#include "node/runtime/sync/fetch_pace.h"

#include <gtest/gtest.h>

namespace kimberlite::runtime {
namespace {

using std::chrono::milliseconds;

constexpr std::size_t kMost = 16;

class FetchPaceTest : public ::testing::Test {
 protected:
  // Simulates a request whose response arrives `after` later. Returns true if that was within the timeout.
  bool answered(milliseconds after) {
    const auto asked = now;
    now += after;
    return pace.answered(asked, now);
  }
  // Simulates a request that times out while no other response arrives.
  void silence() {
    const auto asked = now;
    now += pace.wait();
    pace.passed_over(asked);
  }

  FetchPace pace{kMost};
  FetchPace::Time now{std::chrono::hours(1)};
};

TEST_F(FetchPaceTest, WindowGrowsWithEachResponseUpToItsLimit) {
  EXPECT_EQ(pace.asked_max(), kAskedAtFirst);
  for (std::size_t i = 0; i < 3 * kMost; ++i) EXPECT_TRUE(answered(milliseconds(5)));
  EXPECT_EQ(pace.asked_max(), kMost);
  EXPECT_EQ(pace.wait(), milliseconds(kAnswerWaitMinMs));
  EXPECT_EQ(FetchPace(2).asked_max(), 2U);
}

TEST_F(FetchPaceTest, TimeoutsHalveTheWindowAndExtendTheTimeout) {
  for (int i = 0; i < 10; ++i) silence();
  EXPECT_EQ(pace.asked_max(), 2U) << "one of them may be silent, and not the line slow";
  EXPECT_EQ(pace.wait(), milliseconds(kFirstAnswerWaitMaxMs));
  answered(milliseconds(5));
  for (int i = 0; i < 10; ++i) silence();
  EXPECT_EQ(pace.asked_max(), 1U) << "an answer said that somebody is there";
  FetchPace one(1);
  one.passed_over(now);
  EXPECT_EQ(one.asked_max(), 1U);
}

TEST_F(FetchPaceTest, TimeoutIsTwiceTheMedianLatency) {
  silence();
  const auto few = pace.asked_max();
  EXPECT_FALSE(answered(milliseconds(5'000)));
  EXPECT_EQ(pace.wait(), milliseconds(10'000));
  EXPECT_EQ(pace.asked_max(), few) << "it came late";
  EXPECT_TRUE(answered(milliseconds(5'000)));
  EXPECT_EQ(pace.asked_max(), few + 1);
  answered(milliseconds(60'000));
  answered(milliseconds(60'000));
  EXPECT_EQ(pace.wait(), milliseconds(kAnswerWaitMaxMs));
}

// Byzantine peers control the latency of a third of the responses.
TEST_F(FetchPaceTest, SlowMinorityDoesNotRaiseTheTimeout) {
  for (int i = 0; i < 30; ++i) {
    answered(milliseconds(5));
    answered(milliseconds(5));
    answered(pace.wait());
    EXPECT_EQ(pace.wait(), milliseconds(kAnswerWaitMinMs)) << i;
  }
}

// If other peers respond promptly, a timeout does not indicate a slow link.
TEST_F(FetchPaceTest, OneUnresponsivePeerDoesNotShrinkTheWindow) {
  for (std::size_t i = 0; i < kMost; ++i) answered(milliseconds(5));
  const auto asked = now;
  answered(milliseconds(5));
  pace.passed_over(asked);
  EXPECT_EQ(pace.asked_max(), kMost);
  EXPECT_EQ(pace.wait(), milliseconds(kAnswerWaitMinMs));
  silence();
  EXPECT_EQ(pace.asked_max(), kMost / 2) << "now nobody does";
}

// If all responses are slow, a timeout indicates a saturated link even though responses still arrive.
TEST_F(FetchPaceTest, TimeoutOnASlowLinkShrinksTheWindow) {
  for (std::size_t i = 0; i < kMost; ++i) answered(milliseconds(3'000));
  ASSERT_EQ(pace.wait(), milliseconds(6'000));
  const auto before = pace.asked_max();
  const auto asked = now;
  answered(milliseconds(3'000));
  pace.passed_over(asked);
  EXPECT_LT(pace.asked_max(), before);
}

TEST_F(FetchPaceTest, OneFastResponseResetsTheTimeout) {
  for (int i = 0; i < 10; ++i) silence();
  answered(milliseconds(1));
  EXPECT_EQ(pace.wait(), milliseconds(kAnswerWaitMinMs));
}

}  // namespace
}  // namespace kimberlite::runtime
