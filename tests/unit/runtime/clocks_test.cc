// Tests of clock skew estimation and formatting.
#include "node/runtime/core/clocks.h"

#include <gtest/gtest.h>

namespace kimberlite::runtime {
namespace {

/// One hour.
constexpr std::int64_t kOffMs = 3'600'000;

TEST(ClockSkew, UsesTheMedianClockAsReference) {
  EXPECT_EQ(middle_clock({}), 0);
  EXPECT_EQ(middle_clock({200, -100, kOffMs}), 0) << "one of the others is off";
  EXPECT_EQ(middle_clock({kOffMs, kOffMs, kOffMs + 100}), kOffMs) << "ours is off";
  EXPECT_EQ(middle_clock({-kOffMs}), 0) << "of two nobody knows, and ours counts";
  EXPECT_EQ(middle_clock({kOffMs, kOffMs, 0}), 0) << "two against two";
}

TEST(ClockSkew, SlowClockPreventsVotingSoonerThanFastClock) {
  EXPECT_FALSE(costs_the_vote(-9'000));
  EXPECT_TRUE(costs_the_vote(-11'000));
  EXPECT_FALSE(costs_the_vote(61'000));
  EXPECT_TRUE(costs_the_vote(63'000));
}

TEST(ClockSkew, FormatsOffsets) {
  EXPECT_EQ(clock_in_words(-15'400), "15 s behind");
  EXPECT_EQ(clock_in_words(kOffMs - 20), "60 min ahead");
  EXPECT_EQ(clock_in_words(-5 * kOffMs), "5 h behind");
  EXPECT_EQ(clock_in_words(400 * 24 * kOffMs), "400 days ahead");
}

}  // namespace
}  // namespace kimberlite::runtime
