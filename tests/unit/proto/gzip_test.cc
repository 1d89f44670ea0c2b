#include "proto/base/gzip.h"
#include "tests/world/must.h"

#include <gtest/gtest.h>

#include <rapidcheck.h>
#include "proto/crypto/digest.h"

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

TEST(Gzip, CompressesAStreamPieceByPiece) {
  std::string noise;  // Each piece of it overflows the output buffer.
  for (int round = 0; noise.size() < 200'000; ++round) noise += sha256(std::to_string(round)).view();
  GzipStream stream;
  std::string packed = stream.add("first");
  EXPECT_FALSE(packed.empty());
  packed += stream.add(noise);
  EXPECT_FALSE(gunzip(packed, 1'000'000)) << "a stream without its end counts as truncated";
  packed += stream.finish();
  EXPECT_EQ(gunzip(packed, 1'000'000).value(), "first" + noise);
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
