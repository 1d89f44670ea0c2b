// Tests the rate limit on anonymous certificate checks.
#include "node/api/http/check_rate_limiter.h"

#include <gtest/gtest.h>

#include <string>

namespace kimberlite::api {
namespace {

class CheckRateLimiterTest : public testing::Test {
 protected:
  /// Makes `checks` consecutive checks from one address, and returns how many were allowed.
  std::size_t count_allowed(std::size_t checks, const std::string& from) {
    std::size_t allowed = 0;
    for (std::size_t i = 0; i < checks; ++i) allowed += limit_.try_acquire(boost::asio::ip::make_address(from)) ? 1 : 0;
    return allowed;
  }

  CheckRateLimiter::Time now_{std::chrono::hours(1)};
  CheckRateLimiter limit_{[this] { return now_; }};
};

TEST_F(CheckRateLimiterTest, NeverLimitsAnOfficeOfTwoHundredPeople) {
  for (int hour = 0; hour < 24; ++hour) {
    EXPECT_EQ(count_allowed(700, "192.0.2.1"), 700U) << "three certificates per person, in hour " << hour;
    now_ += std::chrono::hours(1);
  }
}

TEST_F(CheckRateLimiterTest, ThrottlesEnumerationOfNumbers) {
  EXPECT_EQ(count_allowed(60'000, "192.0.2.1"), kCheckBurstMax);
  now_ += 10 * kCheckRefillInterval;
  EXPECT_EQ(count_allowed(60'000, "192.0.2.1"), 10U);
  EXPECT_EQ(count_allowed(1, "192.0.2.2"), 1U) << "other addresses are not throttled";
  EXPECT_EQ(count_allowed(2'000, "2001:db8::1"), kCheckBurstMax);
  EXPECT_EQ(count_allowed(1, "2001:db8::2"), 0U) << "one subscriber has all addresses of a /64";
}

TEST_F(CheckRateLimiterTest, ForgetsAddressesWhenThereAreTooMany) {
  EXPECT_EQ(count_allowed(2'000, "10.0.0.1"), kCheckBurstMax);
  for (std::uint32_t each = 0; each < kTrackedAddressesMax; ++each)
    EXPECT_TRUE(limit_.try_acquire(boost::asio::ip::make_address_v4(0x0b000000 + each)));
  EXPECT_EQ(count_allowed(1, "10.0.0.1"), 1U) << "the memory bound takes precedence over the rate limit";
}

}  // namespace
}  // namespace kimberlite::api
