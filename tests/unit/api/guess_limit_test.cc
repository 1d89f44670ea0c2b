// Tests the rate limit on anonymous certificate checks.
#include "node/api/http/guess_limit.h"

#include <gtest/gtest.h>

#include <string>

namespace kimberlite::api {
namespace {

class GuessLimitTest : public testing::Test {
 protected:
  /// Makes `checks` consecutive checks from one address, and returns how many were allowed.
  std::size_t take(std::size_t guesses, const std::string& from) {
    std::size_t taken = 0;
    for (std::size_t i = 0; i < guesses; ++i) taken += limit_.take(boost::asio::ip::make_address(from)) ? 1 : 0;
    return taken;
  }

  GuessLimit::Time now_{std::chrono::hours(1)};
  GuessLimit limit_{[this] { return now_; }};
};

TEST_F(GuessLimitTest, NeverLimitsAnOfficeOfTwoHundredPeople) {
  for (int hour = 0; hour < 24; ++hour) {
    EXPECT_EQ(take(700, "192.0.2.1"), 700U) << "three papers each, in hour " << hour;
    now_ += std::chrono::hours(1);
  }
}

TEST_F(GuessLimitTest, ThrottlesEnumerationOfNumbers) {
  EXPECT_EQ(take(60'000, "192.0.2.1"), kGuessesAtOnceMax);
  now_ += 10 * kGuessEvery;
  EXPECT_EQ(take(60'000, "192.0.2.1"), 10U);
  EXPECT_EQ(take(1, "192.0.2.2"), 1U) << "others are not";
  EXPECT_EQ(take(2'000, "2001:db8::1"), kGuessesAtOnceMax);
  EXPECT_EQ(take(1, "2001:db8::2"), 0U) << "one subscriber has all addresses of a /64";
}

TEST_F(GuessLimitTest, ForgetsAddressesWhenThereAreTooMany) {
  EXPECT_EQ(take(2'000, "10.0.0.1"), kGuessesAtOnceMax);
  for (std::uint32_t each = 0; each < kGuessersMax; ++each)
    EXPECT_TRUE(limit_.take(boost::asio::ip::make_address_v4(0x0b000000 + each)));
  EXPECT_EQ(take(1, "10.0.0.1"), 1U) << "memory is bounded before all else";
}

}  // namespace
}  // namespace kimberlite::api
