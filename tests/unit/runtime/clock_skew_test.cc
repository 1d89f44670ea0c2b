// Tests of clock skew estimation and formatting.
#include "node/runtime/core/clock_skew.h"

#include <gtest/gtest.h>

namespace kimberlite::runtime {
namespace {

/// One hour.
constexpr std::int64_t kOffMs = 3'600'000;

TEST(ClockSkew, UsesTheMedianClockAsReference) {
  EXPECT_EQ(median_offset({}), 0);
  EXPECT_EQ(median_offset({200, -100, kOffMs}), 0) << "one peer's clock is wrong";
  EXPECT_EQ(median_offset({kOffMs, kOffMs, kOffMs + 100}), kOffMs) << "the local clock is wrong";
  EXPECT_EQ(median_offset({-kOffMs}), 0) << "with only two clocks, the local clock is the reference";
  EXPECT_EQ(median_offset({kOffMs, kOffMs, 0}), 0) << "in a tie, the local clock is the reference";
}

TEST(ClockSkew, SlowClockPreventsVotingSoonerThanFastClock) {
  EXPECT_FALSE(skew_prevents_voting(-9'000));
  EXPECT_TRUE(skew_prevents_voting(-11'000));
  EXPECT_FALSE(skew_prevents_voting(61'000));
  EXPECT_TRUE(skew_prevents_voting(63'000));
}

TEST(ClockSkew, FormatsOffsets) {
  EXPECT_EQ(format_clock_skew(-15'400), "15 s behind");
  EXPECT_EQ(format_clock_skew(kOffMs - 20), "60 min ahead");
  EXPECT_EQ(format_clock_skew(-5 * kOffMs), "5 h behind");
  EXPECT_EQ(format_clock_skew(400 * 24 * kOffMs), "400 days ahead");
}

}  // namespace
}  // namespace kimberlite::runtime
