#include "proto/base/gzip.h"
#include "tests/world/must.h"

#include <gtest/gtest.h>
#include <rapidcheck.h>

namespace kimberlite {
namespace {

constexpr std::size_t kOpenedBytesMax = 1'000'000;

TEST(Gzip, RoundTrips) {
  EXPECT_TRUE(
      rc::check([](const std::string& bytes) { RC_ASSERT(gunzip(gzip(bytes), kOpenedBytesMax).value() == bytes); }));
  const std::string long_one(kOpenedBytesMax, 'x');
  EXPECT_LT(gzip(long_one).size(), kOpenedBytesMax / 100);
  EXPECT_EQ(gunzip(gzip(long_one), kOpenedBytesMax), long_one);
}

TEST(Gzip, ConcatenatesMembers) {
  EXPECT_EQ(gunzip(gzip("one ") + gzip("") + gzip("two"), kOpenedBytesMax), "one two");
}

TEST(Gzip, RejectsInvalidOrTruncatedInput) {
  const std::string packed = gzip("some text");
  for (std::size_t size = 0; size < packed.size(); ++size)
    EXPECT_EQ(test::error_of(gunzip(packed.substr(0, size), kOpenedBytesMax)).reason, Reason::MALFORMED);
  EXPECT_FALSE(gunzip("some text", kOpenedBytesMax));
  EXPECT_FALSE(gunzip(packed + "x", kOpenedBytesMax));
}

TEST(Gzip, EnforcesTheSizeLimit) {
  const std::string packed = gzip(std::string(1'000, 'x'));
  EXPECT_TRUE(gunzip(packed, 1'000));
  EXPECT_FALSE(gunzip(packed, 999));
}

}  // namespace
}  // namespace kimberlite
